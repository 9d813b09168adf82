// SPDX-License-Identifier: Apache-2.0
// The pictures of the README and of docs/search.md, made by the same steps as the tests. Needs ffmpeg.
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
import { Client, t } from "./support/client.mjs";
import { photosOf, samples, Scratch } from "./support/images.mjs";
import { Proxy } from "./support/proxy.mjs";
import { Server } from "./support/server.mjs";

const OUT = process.env.ICA_TEST_SCREENSHOTS
  ?? fileURLToPath(new URL("../../docs/images", import.meta.url));
const PHOTOS = process.env.ICA_TEST_PHOTOS ? photosOf(process.env.ICA_TEST_PHOTOS) : samples();
const DESK = { width: 1440, viewport: { width: 1640, height: 990 } }; // two rows of groups
const GROUP = { width: 1440, viewport: { width: 860, height: 640 }, colorScheme: "dark" };
const SEARCH = { width: 1440, viewport: { width: 1100, height: 780 } };
const QUERY = "surfer at sunset";
const PHONE = { width: 360, viewport: { width: 390, height: 780 } };
const SETTLE_MS = 500; // pictures fade in

const server = await Server.start();
const proxy = await Proxy.start(server);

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

async function atResults(options, then) {
  const page = await openPage(proxy.url, options);
  const client = new Client(page);
  await client.cluster(PHOTOS);
  await client.waitForPictures("ic-results");
  const picture = await then(client, page);
  await page.finish();
  return picture;
}

const wall = (client, page) => shoot(page);

async function group(client, page) {
  await client.openGroup(0);
  await client.waitForPictures("ic-cluster-view");
  return shoot(page);
}

async function chosen() {
  const page = await openPage(proxy.url, PHONE);
  const client = new Client(page);
  await client.choose(PHOTOS);
  await client.waitForPictures();
  const picture = await shoot(page);
  await page.finish();
  return picture;
}

async function working() {
  const page = await openPage(proxy.url, PHONE);
  const client = new Client(page);
  await client.choose(PHOTOS);
  await client.waitForPictures();
  proxy.fault = { bytesPerSecond: 250_000 };
  await client.start();
  await client.button("work.cancel").waitFor();
  await page.waitForTimeout(2500);
  const picture = await shoot(page);
  proxy.fault = {};
  await client.waitForResults();
  await page.finish();
  return picture;
}

/** From a result to a kept collection, a picture for each step. */
async function tour(client, page) {
  const frames = [];
  const keep = async () => {
    await client.button("kept.keepThis").click();
    await client.button("kept.keep").click();
    await page.locator("ic-collection .card").first().waitFor();
    await page.getByRole("link", { name: t("map.title") }).click();
    await page.locator("canvas").waitFor();
  };
  const findAlike = async () => {
    await page.getByRole("link", { name: t("find.title") }).click();
    await page.locator(".find-like").first().click();
  };
  const [{ key }] = await client.groups();
  for (const step of [() => {}, () => client.rename(key, "Favourites"), () => client.setLevel(2),
    () => client.undo().then(() => client.openGroup(1)), () => client.backToWall().then(keep), findAlike]) {
    await step();
    await page.waitForTimeout(SETTLE_MS);
    frames.push(await shoot(page));
  }
  return frames;
}

function animate(name, frames) {
  execFileSync("ffmpeg", ["-y", "-loglevel", "error", "-f", "image2pipe", "-framerate", "1/2", "-i", "-",
    "-vf", "scale=1000:-2", "-c:v", "libwebp_anim", "-quality", "80", "-loop", "0", join(OUT, name)],
  { input: Buffer.concat(frames) });
}

/** A text search in the kept collection, once no candidate is pending. */
async function textSearch(client, page) {
  await client.button("kept.keepThis").click();
  await client.button("kept.keep").click();
  await page.locator("ic-collection .card").first().waitFor();
  await page.getByRole("link", { name: t("find.title") }).click();
  const settled = page.waitForResponse(async (response) =>
    /\/search\?.*text=/.test(response.url()) && (await response.json()).pending === 0, { timeout: 120_000 });
  await page.locator("ic-search").getByLabel(t("find.words")).fill(QUERY);
  await settled;
  await page.locator("ic-search .find-cell").first().waitFor();
  return shoot(page);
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
  await compose("web-results.png", [await atResults(DESK, wall)], { scale: 0.6, colour: "#fff" });
  await compose("web-phone.png", [await chosen(), await working(), await atResults(PHONE, wall)],
    { scale: 0.8, colour: "#fff" });
  await compose("web-group.png", [await atResults(GROUP, group)],
    { scale: 0.75, colour: "#fff" });
  await compose("web-search.png", [await atResults(SEARCH, textSearch)], { scale: 0.75, colour: "#fff" });
  animate("web-tour.webp", await atResults({ width: 1440 }, tour));
  await search("search.png");
} finally {
  await closeBrowser();
  await proxy.stop();
  await server.stop();
}
