// SPDX-License-Identifier: Apache-2.0
// The preview of an export, and the gallery that it makes: opened offline, without scripts, and on a plain web server.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { after, before } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";

import { has } from "../web/support/tools.mjs";
import { readArchive } from "./support/archive.mjs";
import { assertAccessible, assertFits, eventually, openPage, pageTest } from "./support/browser.mjs";
import { Client, plural, t } from "./support/client.mjs";
import { Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

if (!has("ffmpeg")) {
  console.log("skipped: there is no ffmpeg");
  process.exit(77);
}

const HOSTILE = `</title><img src=x onerror=alert(1)> a/b & "{{body}}"`;
const STRAY = "Screenshots/Screenshot_20250712-123000.png";
const SHAPES = [1.5, 0.67, 3, 1, 1.33]; // the aspect ratios of the trip's own images, by date
const PHONE = { width: 360, viewport: { width: 390, height: 844 } };
const photos = new Scratch();
const scratch = new Scratch();
const STORE = ["--collections", join(scratch.path, "store")];
let server;
let id;

before(async () => {
  execFileSync("python3", ["-B", fileURLToPath(new URL("../integration/trip_folder.py", import.meta.url)), photos.path]);
  execFileSync(process.env.ICA_TEST_PROGRAM, ["collections", "add", photos.path, "--name", "Roll", "--strategy", "events", "--quiet", ...STORE]);
  server = await Server.start(...STORE);
  ({ collections: [{ id }] } = await (await fetch(`${server.api}/v1/collections`)).json());
});

after(async () => {
  assert.equal(await server?.stop(), 0);
  photos.remove();
  scratch.remove();
});

const position = (page, text) => page.locator("dialog p").getByText(text).waitFor();
const rounded = (ratios) => ratios.map((ratio) => Math.round(100 * ratio) / 100);

/** The pictures have their own shapes on the screen, so none is cropped. */
const assertShapes = (page) => eventually(async () => {
  await page.locator("main img").last().scrollIntoViewIfNeeded();
  const shapes = await page.locator("main img").evaluateAll((all) => all.map((img) =>
    [img.naturalWidth / img.naturalHeight, img.getBoundingClientRect().width / img.getBoundingClientRect().height]));
  assert.deepEqual(shapes.map(rounded), SHAPES.map((shape) => [shape, shape]));
});

async function swipe(page, across, down = 0) {
  const session = await page.context().newCDPSession(page);
  const touch = (type, share) => session.send("Input.dispatchTouchEvent",
    { type, touchPoints: type === "touchEnd" ? [] : [{ x: 195 + share * across, y: 300 + share * down }] });
  await touch("touchStart", 0);
  await touch("touchMove", 0.5);
  await touch("touchMove", 1);
  await touch("touchEnd");
}

async function checkFile(path) {
  const text = readFileSync(path, "utf8");
  assert.doesNotMatch(text, /secret|Screenshot|VID_/);
  for (const [, picture] of text.matchAll(/base64,([^"]+)/g)) {
    assert.ok(!Buffer.from(picture, "base64").includes("Exif"));
  }
  const page = await openPage(pathToFileURL(path).href, { ...PHONE, offline: true });
  assert.deepEqual([await page.title(), await page.locator("h1").textContent()], [HOSTILE, HOSTILE]);
  await assertShapes(page);
  await assertFits(page, "the gallery");
  await assertAccessible(page, "the gallery");
  await page.getByRole("button", { name: "Photo 2" }).tap();
  await position(page, "2 / 5");
  await assertAccessible(page, "the viewer");
  for (const [key, shown] of [["ArrowRight", 3], ["End", 5], ["ArrowRight", 5], ["ArrowLeft", 4], ["Home", 1]]) {
    await page.keyboard.press(key);
    await position(page, `${shown} / 5`);
  }
  for (const [across, shown] of [[-120, 2], [-120, 3], [120, 2]]) {
    await swipe(page, across);
    await position(page, `${shown} / 5`);
  }
  await swipe(page, 0, 200);
  await page.locator("dialog").waitFor({ state: "hidden" });
  await eventually(async () => assert.equal(await page.locator(":focus").getAttribute("alt"), "Photo 2"));
  await page.keyboard.press("Enter");
  await position(page, "2 / 5");
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "hidden" });
  await page.finish();

  const preview = await openPage(pathToFileURL(path).href, { javaScriptEnabled: false });
  await assertShapes(preview);
  await preview.finish();
}

async function checkFolder(archive) {
  const target = join(scratch.path, "unpacked");
  execFileSync("python3", ["-m", "zipfile", "-e", archive, target]);
  const site = join(target, readdirSync(target)[0]);
  const media = readdirSync(join(site, "media")).sort();
  assert.deepEqual(media, ["0001.jpg", "0002.jpg", "0003.jpg", "0004.jpg", "0005.jpg", "0005.mp4"]);
  media.forEach((name) => assert.doesNotMatch(readFileSync(join(site, "media", name), "latin1"), /Exif|secret|loci/, name));
  const host = createServer(({ url }, response) => response.end(readFileSync(join(site, url)))).listen(0, "127.0.0.1").unref();
  await once(host, "listening");
  for (const base of [pathToFileURL(site).href, `http://127.0.0.1:${host.address().port}`]) {
    const page = await openPage(`${base}/index.html`, PHONE);
    await assertShapes(page);
    await page.getByText("secret-a.jpg").waitFor();
    await page.getByRole("link", { name: "Photo 5" }).tap();
    await eventually(async () => assert.ok(await page.locator("video").evaluate((video) => video.currentTime > 0)));
    if (base.startsWith("file:")) {
      assert.equal(Math.round(await page.locator("video").evaluate((video) => video.seekable.end(0))), 20);
    }
    await swipe(page, 120);
    await position(page, "4 / 5");
    assert.equal(await page.locator("video").count(), 0);
    await page.finish();
  }
  host.close();
}

pageTest("a trip is previewed and sent", () => `${server.url}#/c/${id}`, { widths: [360], viewport: PHONE.viewport }, async (page, _, context) => {
  const client = new Client(page);
  const dialog = page.locator("dialog.export");
  const stray = dialog.getByRole("checkbox", { name: STRAY });
  const beside = dialog.getByRole("checkbox", { name: "Lisbon/Screenshot_20250712-133000.png" });
  const count = (ticked) => dialog.getByText(plural("export.ticked", 6, { ticked })).waitFor();
  const preview = async (kind) => {
    await client.previewExport(kind);
    await (kind === "zip" ? count(6) : dialog.getByText(plural("export.left.strays", 2)).waitFor());
  };
  const download = () => client.download(() => client.confirmExport());
  await client.waitForResults();

  await context.test("the whole collection, in one file and by date", async () => {
    await preview("gallery");
    await count(4);
    assert.equal(await stray.isChecked(), false);
    await client.pickKind("zip");
    await count(6);
    await client.pickKind("gallery");
    await beside.check();
    await count(5);
    await dialog.getByText(plural("export.stills", 1)).waitFor();
    await assertFits(page, "the preview");
    await assertAccessible(page, "the preview");
    await dialog.getByLabel(t("export.title")).fill(HOSTILE);
    await checkFile(await download());
  });

  await page.locator(".card-open").first().click();
  await context.test("the event, as a folder with file names", async () => {
    await preview("gallery");
    assert.match(await dialog.getByLabel(t("export.title")).inputValue(), /^Lisbon/);
    await beside.check();
    await client.pickKind("folder");
    await dialog.getByLabel(t("export.showNames")).check();
    await checkFolder(await download());
  });

  await context.test("an archive has what is ticked", async () => {
    const archived = async () => readArchive(await download()).map(({ name }) => name.split("/").pop());
    await preview("zip");
    assert.ok((await archived()).some((name) => STRAY.endsWith(name)));
    await preview("zip");
    await dialog.getByRole("checkbox", { name: "Lisbon/secret-a.jpg" }).uncheck();
    await count(5);
    assert.deepEqual((await archived()).sort(), ["Screenshot_20250712-123000.png", "Screenshot_20250712-133000.png",
      "VID_20250712_140000.mp4", "groups.csv", "secret-b.jpg", "secret-c.jpg"]);
  });
});
