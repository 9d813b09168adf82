// SPDX-License-Identifier: Apache-2.0
// The pictures of the README and of docs/search.md, made by the same steps as the tests.
//
//   ICA_TEST_PROGRAM=build/release/bin/image-cluster-ai tests/browser/run.sh browser screenshots.mjs
//   ICA_TEST_PHOTOS=DIR        the JPEG files that they show, else the project's samples
//   ICA_MODELS_DIR=DIR         a model store with SigLIP
//   ICA_TEST_SCREENSHOTS=DIR   where they go, else docs/images/

import { execFileSync } from "node:child_process";
import { statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";

import { browser, closeBrowser, openPage } from "./support/browser.mjs";
import { Client } from "./support/client.mjs";
import { photosOf, samples, Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const OUT = process.env.ICA_TEST_SCREENSHOTS
  ?? fileURLToPath(new URL("../../docs/images", import.meta.url));
const PHOTOS = process.env.ICA_TEST_PHOTOS ? photosOf(process.env.ICA_TEST_PHOTOS) : samples();
const DESK = { width: 1440, viewport: { width: 1500, height: 760 } }; // four rows
const SEARCH = { width: 1440, viewport: { width: 1200, height: 500 } };
const PHONE = { width: 360, viewport: { width: 390, height: 780 }, colorScheme: "dark" };
const QUERY = "snowboarder in the air";
const SETTLE_MS = 1500; // pictures load and fade in
const PATIENCE_MS = 600_000;

const server = await Server.start();

async function shoot(page) {
  await page.mouse.move(2, 2);
  await page.waitForTimeout(SETTLE_MS);
  return page.screenshot();
}

/** Pages in a row on one picture, each with a frame, at `scale` of their size. */
async function compose(name, pictures, { scale, colour }) {
  const page = await (await browser()).newPage({ viewport: { width: 1600, height: 1000 } });
  const images = pictures.map((picture) =>
    `<img src="data:image/png;base64,${picture.toString("base64")}">`);
  await page.setContent(`<style>
    body { margin: 0; display: inline-flex; gap: 20px; padding: 20px; background: ${colour}; }
    img { zoom: ${scale}; border-radius: 14px; box-shadow: 0 2px 14px #0003; }
  </style>${images.join("")}`);
  await page.locator("img").last().evaluate((image) => image.decode());
  const path = join(OUT, name);
  await page.locator("body").screenshot({ path });
  await page.close();
  console.log(`${path}: ${Math.round(statSync(path).size / 1000)} kB`);
}

/** Open the photos as a collection; `story` returns the pictures. */
async function inLibrary(options, story) {
  const page = await openPage(server.url, options);
  const client = new Client(page);
  await client.button("kept.ownFolder").click();
  await client.chooseFolder(dirname(PHOTOS[0]));
  await client.cards.first().waitFor({ timeout: PATIENCE_MS });
  const pictures = await story(client, page);
  await page.finish();
  return pictures;
}

async function rows(client, page) {
  await client.setLayout("rows");
  return [await shoot(page)];
}

async function textSearch(client, page) {
  await client.searchField.fill(QUERY);
  await page.keyboard.press("Enter");
  await page.locator(".find-cell").first().waitFor();
  return [await shoot(page)];
}

async function tour(client, page) {
  const pictures = [await shoot(page), ...await textSearch(client, page)];
  await client.openTab("groups");
  await client.cards.first().click();
  pictures.push(await shoot(page));
  await client.backToWall();
  await client.setLayout("map");
  await page.locator("canvas").waitFor();
  return [...pictures, await shoot(page)];
}

/** The page that a search writes: what looks like the last photo. */
async function search(name) {
  const scratch = new Scratch();
  const gallery = join(scratch.path, "search.html");
  const photo = PHOTOS.at(-1);
  const folder = basename(dirname(photo));
  execFileSync(process.env.ICA_TEST_PROGRAM, ["search", "--image", join(folder, basename(photo)),
    "--limit", "8", "--index", join(scratch.path, "index.db"), "--gallery", gallery, folder],
  { cwd: join(dirname(photo), "..") });
  const page = await (await browser()).newPage({ viewport: { width: 1000, height: 640 } });
  await page.goto(pathToFileURL(gallery).href);
  await page.screenshot({ path: join(OUT, name) });
  await page.close();
  scratch.remove();
}

try {
  await compose("sorted.jpg", await inLibrary(DESK, rows), { scale: 0.7, colour: "#fff" });
  await compose("web-search.png", await inLibrary(SEARCH, textSearch), { scale: 0.75, colour: "#fff" });
  await compose("web-phone.png", await inLibrary(PHONE, tour), { scale: 0.6, colour: "#fff" });
  await search("search.png");
} finally {
  await closeBrowser();
  await server.stop();
}
