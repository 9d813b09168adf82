// SPDX-License-Identifier: Apache-2.0
// Videos and the text in images, with the real ffmpeg and Tesseract.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { after, before } from "node:test";

import { has } from "../web/support/tools.mjs";
import { assertAccessible, assertFits, browser, eventually, pageTest } from "./support/browser.mjs";
import { Client, plural, t } from "./support/client.mjs";
import { samples, Scratch, SHARED } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const PHONE_CLIPS = join(SHARED, "data", "phone-clips");
const RECEIPT = ["CORNER MARKET", "Sourdough bread 3.20", "Marmalade <b>jar</b> 4.10", "Total 7.30"];
const ONE_WIDTH = { widths: [1440] };
const scratch = new Scratch();
let server;

before(async () => {
  server = await Server.start("--models-dir", scratch.path);
});
after(async () => {
  assert.equal(await server?.stop(), 0);
  scratch.remove();
});

/** A new folder with a sample of each kind. */
function photoFolder(name) {
  samples(1).forEach((path) => scratch.file(join(name, basename(path)), readFileSync(path)));
  return join(scratch.path, name);
}

/** Write a clip with sound that shows a sample of each kind for 20 seconds. */
function writeClip(path, kinds, codec) {
  const stills = kinds.flatMap((kind) => ["-loop", "1", "-r", "2", "-t", "20", "-i", samples().findLast((one) => one.includes(`/${kind}-`))]);
  execFileSync("ffmpeg", ["-v", "error", ...stills, "-filter_complex", `concat=n=${kinds.length},format=yuv420p;anullsrc=d=1`,
    "-c:v", codec, "-g", "2", "-c:a", "aac", path]);
}

const ask = async (path, method, body) => (await fetch(`${server.api}/v1/${path}`,
  { method, body: JSON.stringify(body), headers: { "content-type": "application/json", "if-match": "*" } })).json();

/** Make a collection of a folder, wait for its import, and open its timeline. Returns its path in the API. */
async function open(page, folder, change) {
  const { id } = await ask("collections", "POST", { name: basename(folder), folder });
  await (change && ask(`collections/${id}`, "PATCH", change));
  await eventually(async () => assert.ok((await ask(`jobs?collection=${id}`)).jobs.every(({ state }) => state === "done")));
  await page.goto(`${server.url}#/c/${id}/timeline`);
  await page.locator("ic-timeline").waitFor();
  return `collections/${id}`;
}

async function search(page, words) {
  await page.getByLabel(t("find.words")).fill(words);
  await page.keyboard.press("Enter");
}

const tile = (page, name) => page.locator(`.photo[aria-label^="${name}"], .photo:has([aria-label="${name}"])`).locator("visible=true");
const assertLength = (page, name, length) => tile(page, name).locator(`[data-length="${length}"]`).waitFor();
const untilVideo = (page, condition) => eventually(async () => assert.ok(await page.locator("video").evaluate(condition), String(condition)));
const untilPlayed = (page) => untilVideo(page, (video) => video.played.length > 0 && video.videoWidth > 0);

async function untilFrames(page) {
  await page.getByText(t("videos.unplayable")).waitFor();
  await eventually(async () => assert.ok(await page.locator(".lb-photo").evaluate((img) => img.currentSrc.endsWith("/frames") && img.naturalWidth > 0)));
}

async function closeViewer(page) {
  await page.keyboard.press("Escape");
  await page.locator(".lightbox[open]").waitFor({ state: "detached" });
}

pageTest("videos are offered, appear, play, fall back and are found", () => server.url, ONE_WIDTH, async (page, _, context) => {
  if (!has("ffmpeg")) {
    context.skip("there is no ffmpeg");
    return;
  }
  const folder = photoFolder("videos");
  writeClip(join(folder, "tour.mp4"), ["mug", "clock"], "libx264");
  writeClip(join(folder, "sound-only.mp4"), ["candle"], "mpeg4"); // Chromium plays its sound alone,
  writeClip(join(folder, "unknown.avi"), ["balloon"], "mpeg4"); // and nothing of this.
  const loadedAsImages = [];
  page.on("request", (request) => request.resourceType() === "image" && loadedAsImages.push(request.url()));
  await open(page, folder, { videos: false });
  await page.getByLabel(plural("videos.skipped", 3)).waitFor();
  await page.getByRole("button", { name: t("videos.include") }).click();
  await assertLength(page, "tour.mp4", "0:40");
  await assertLength(page, "mug-1.jpg", "");

  await tile(page, "tour.mp4").click();
  await untilPlayed(page);
  await page.keyboard.press("Space");
  await untilVideo(page, (video) => video.paused);
  await page.locator("video").press("End");
  await untilVideo(page, (video) => video.currentTime > 39 && !video.seeking);
  await page.locator("video").click();
  await untilVideo(page, (video) => video.currentTime < 39 && !video.paused);
  await assertFits(page, "the player");
  await assertAccessible(page, "the player");
  const player = await page.locator("video").elementHandle();
  const original = await player.evaluate((video) => video.src.split("#")[0]);
  await closeViewer(page);
  await eventually(async () => assert.ok(await player.evaluate((video) => video.networkState === video.NETWORK_EMPTY)));

  await page.clock.install();
  await tile(page, "tour.mp4").click();
  await untilPlayed(page);
  await page.keyboard.press("s");
  await page.clock.fastForward("00:10"); // A slideshow waits for the end of a video.
  const slide = await page.locator("video[src]").elementHandle();
  assert.equal(await slide.evaluate((video) => video.src.split("#")[0]), original);
  await slide.evaluate((video) => { video.currentTime = video.duration - 0.1; });
  await eventually(async () => assert.equal(await slide.evaluate((video) => video.isConnected), false));
  await closeViewer(page);

  for (const name of ["sound-only.mp4", "unknown.avi"]) {
    await tile(page, name).click();
    await untilFrames(page);
    const [download] = await Promise.all([page.waitForEvent("download"), page.locator(".lb-note a").click()]);
    assert.ok(readFileSync(await download.path()).equals(readFileSync(join(folder, name))));
    await closeViewer(page);
  }

  await search(page, "clock");
  await assertLength(page, "tour.mp4", "0:40");
  await page.locator("ic-search").getByRole("link", { name: "tour.mp4" }).click();
  await untilPlayed(page);
  await untilVideo(page, (video) => video.played.start(0) >= 20);
  assert.ok(!loadedAsImages.includes(original));
});

pageTest("clips of an iPhone and of Android phones appear, play and are found", () => server.url, ONE_WIDTH, async (page, _, context) => {
  if (!has("ffmpeg") || !existsSync(PHONE_CLIPS)) {
    context.skip(has("ffmpeg") ? "no phone clips at ICA_TEST_PHOTOS" : "there is no ffmpeg");
    return;
  }
  const folder = photoFolder("phones");
  cpSync(PHONE_CLIPS, folder, { recursive: true, dereference: true });
  await open(page, folder);
  for (const name of ["pixel7_videoOnly_cleaned.mp4", "portrait_4k60.mp4"]) {
    await assertLength(page, name, "0:01");
    await tile(page, name).click();
    await untilPlayed(page);
    await closeViewer(page);
  }
  const playsHevc = await page.evaluate(() => document.createElement("video").canPlayType('video/mp4; codecs="hvc1.2.4.L93"'));
  for (const [words, name, until] of [["sunset", "sample_android_slow_motion.mp4", untilPlayed],
    ["Israel in July 2019", "with-gps.mov", untilPlayed],
    ["London in May 2023", "dolbyVision-hdr.MOV", playsHevc ? untilPlayed : untilFrames]]) {
    await search(page, words);
    await eventually(async () => assert.equal(await page.locator(".find-cell a").first().getAttribute("aria-label"), name));
    await page.locator(".find-cell a").first().click();
    await until(page);
    await closeViewer(page);
  }
});

pageTest("a receipt is found by a word on it, and its text is copied", () => server.url,
  { widths: [360], permissions: ["clipboard-read", "clipboard-write"] }, async (page, _, context) => {
    if (!has("tesseract")) {
      context.skip("there is no Tesseract");
      return;
    }
    const paper = await (await browser()).newPage({ viewport: { width: 600, height: 800 } });
    await paper.setContent(`<pre style="margin: 40px; font: 28px/2 sans-serif">${RECEIPT.join("\n").replaceAll("<", "&lt;")}</pre>`);
    scratch.file("text/receipt.png", await paper.screenshot());
    await paper.close();
    const chooseMode = async (mode) => {
      await new Client(page).useSetting("text.title");
      await page.getByLabel(t(`text.modes.${mode}`)).check();
      await assertAccessible(page, "the choice of images to read");
      await page.keyboard.press("Escape");
    };
    const path = await open(page, photoFolder("text"));
    const reading = () => ask(`${path}/text`);
    await chooseMode("all");
    await eventually(async () => assert.deepEqual(await reading(), { mode: "all", available: true, done: 7, total: 7 }));

    await search(page, "marmalade");
    await eventually(async () => assert.equal(await page.locator(".find-cell .caption").first().textContent(), RECEIPT[2]));
    await page.getByRole("link", { name: "receipt.png" }).click();
    await page.getByRole("button", { name: t("lightbox.details") }).click();
    await page.getByRole("button", { name: t("text.copy") }).click();
    await page.getByRole("button", { name: t("text.copied") }).waitFor();
    assert.equal(await page.evaluate(() => navigator.clipboard.readText()), RECEIPT.join("\n"));
    await page.locator(".lightbox dl div", { hasText: t("lightbox.description") }).waitFor(); // it is shown only with a text
    await assertFits(page, "the text");
    await assertAccessible(page, "the text");
    await closeViewer(page);

    await chooseMode("off");
    await eventually(async () => assert.equal((await reading()).mode, "off"));
  });
