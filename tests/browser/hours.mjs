// SPDX-License-Identifier: Apache-2.0
// The first hour of a newcomer, a shop and a data team, with thousands of real photos. It takes minutes, so
// it is no part of ./test.sh.
//
//   ICA_TEST_PROGRAM=build/release/bin/image-cluster-ai tests/browser/run.sh browser tests/browser/hours.mjs
//   ICA_TEST_SCREENSHOTS=DIR   where a picture of each step goes, wide and light, and narrow and dark

import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { after, before } from "node:test";

import { foldersOf, readArchive } from "./support/archive.mjs";
import { assertAccessible, assertFits, pageTest } from "./support/browser.mjs";
import { Client, numberIn, plural, t } from "./support/client.mjs";
import { photosOf, Scratch, SHARED } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const OUT = process.env.ICA_TEST_SCREENSHOTS;
const LONG_MS = 600_000; // time to embed all photos
const SETTLE_MS = 700; // time for images to load and fade in
// errors from a restart, or from lacking a text model
const HOW = { widths: [1440], tolerate: /ERR_CONNECTION|Failed to fetch|status of 400/ };
const scratch = new Scratch();
let server;

assert.ok(existsSync(SHARED), `the photos of ${SHARED} are needed`);
before(async () => { server = await Server.start(); });
after(async () => {
  await server?.stop();
  scratch.remove();
});

const photosIn = (set) => readdirSync(join(SHARED, set)).flatMap((kind) => photosOf(join(SHARED, set, kind)));
const evenly = (list, count) => Array.from({ length: count }, (_, i) => list[Math.floor(i * list.length / count)]);
const linesOf = (path) => readFileSync(path, "utf8").trim().split(/\r?\n/);
const imagesOf = (archive) => readArchive(archive).filter(({ name }) => name.endsWith(".jpg"));

/** A user of a collection's page. */
class Visitor extends Client {
  /** Run a step, print its duration, and check the page afterwards. */
  async step(name, act) {
    const { page } = this;
    const start = performance.now();
    const value = await act();
    console.log(`${((performance.now() - start) / 1000).toFixed(1).padStart(6)} s  ${name}`);
    for (const [width, height, colorScheme] of [[360, 740, "dark"], [1440, 900, "light"]]) {
      await page.setViewportSize({ width, height });
      await page.emulateMedia({ colorScheme });
      await page.waitForTimeout(SETTLE_MS);
      await (OUT && page.screenshot({ path: join(OUT, `${name.replace(/\W+/g, "-")}-${width}.png`) }));
      await assertFits(page, name);
    }
    await assertAccessible(page, name);
    return value;
  }

  /** @param {() => Promise<void>} open */
  async visit(open) {
    await open();
    await this.nextFrame();
    await this.page.locator(".kept-body > :not([aria-busy=true])").waitFor();
  }

  async openFolder(name) {
    await this.button("kept.ownFolder").click();
    await this.chooseFolder(join(scratch.path, name));
    await this.waitUntilGrouped();
  }

  waitUntilGrouped(within = "ic-results") {
    return this.page.locator(`${within} .card`).first().waitFor({ timeout: LONG_MS });
  }

  /** Three groups are named, two merged, and one loses a photo. */
  async correct(names) {
    const groups = await this.groups();
    for (const [i, name] of names.entries()) {
      await this.rename(groups[i].key, name);
    }
    await this.merge([groups[3].key, groups[4].key]);
    await this.waitForCards(groups.length - 1);
    const { count } = await this.openGroup(1);
    await this.photos.locator("[data-key]").nth(5).click({ modifiers: ["Control"] });
    await this.act("edit.putAlone");
    await this.waitForPhotos(count - 1);
    await this.backToWall();
  }

  /** Kill and restart the server, and return with an empty browser profile. */
  async comeBack() {
    await server.kill();
    await server.start();
    await this.page.evaluate(() => localStorage.clear());
    await this.page.reload();
  }

  /** Smaller and saved again, as a messenger sends a photo. */
  async copyOf(path) {
    return Buffer.from(await this.page.evaluate(async (base64) => {
      const image = Object.assign(new Image(), { src: `data:image/jpeg;base64,${base64}` });
      await image.decode();
      const canvas = Object.assign(document.createElement("canvas"),
        { width: image.width * 0.8, height: image.height * 0.8 });
      canvas.getContext("2d").drawImage(image, 0, 0, canvas.width, canvas.height);
      return canvas.toDataURL("image/jpeg", 0.7).split(",")[1];
    }, readFileSync(path, "base64")), "base64");
  }
}

pageTest("a shop's hour", () => server.url, HOW, async (page) => {
  const shop = new Visitor(page);
  const photos = photosIn("data/clothing").map((path, i) => scratch.file(`Shop/SKU-${1000 + i}.jpg`, readFileSync(path)));
  const later = evenly(photos, 40);
  await shop.choose(photos.filter((path) => !later.includes(path)));
  await shop.step("shop: 360 products grouped", () => shop.startAndWait());
  await shop.correct(["Bestsellers", "Summer", "Sale"]);
  await shop.step("shop: kept", async () => {
    await shop.button("kept.keepThis").click();
    await page.getByLabel(t("kept.name"), { exact: true }).fill("Shop");
    await shop.button("kept.keep").click();
    await shop.waitUntilGrouped("ic-collection");
  });
  await shop.step("shop: 40 products added", async () => {
    await page.locator("ic-collection input.files").setInputFiles(later);
    await page.locator(".kept-names").getByText(plural("wall.photos", 400)).waitFor();
  });
  await shop.step("shop: one group", () => shop.openGroup(0));
  await shop.step("shop: more like it", async () => {
    await shop.useInGroup("find.moreLikeThis");
    await page.locator(".likeness").waitFor();
  });
  await shop.step("shop: shoes found and downloaded", async () => {
    await page.getByLabel(t("find.words")).fill("shoes");
    await page.locator(".likeness").waitFor({ state: "hidden" });
    const count = numberIn(await page.locator("ic-search:not([aria-busy=true])").getByText(/^\d+ results/).textContent());
    await page.locator(".find-cell a").first().press("Control+a");
    await shop.act("edit.export");
    await shop.pickKind("zip");
    assert.equal(imagesOf(await shop.download(() => shop.confirmExport())).length, count);
  });
  await shop.step("shop: the same on the wall", () => shop.visit(() => shop.openTab("groups")));
  await shop.step("shop: the same on the map", () => shop.visit(() => shop.setLayout("map")));
  await shop.setLayout("cards");
  await shop.comeBack();
  const images = imagesOf(await shop.exportTo("zip"));
  assert.equal(images.length, 400);
  assert.ok([...foldersOf(images).keys()].some((name) => name.endsWith("Bestsellers")));
});

pageTest("a data team's hour", () => server.url, HOW, async (page) => {
  const team = new Visitor(page);
  const photos = photosIn("data/objects");
  const isWrong = (i) => i % 20 === 7;
  photos.forEach((path, i) => scratch.file(`Training set/${
    basename(dirname(isWrong(i) ? photos[(i + 140) % photos.length] : path))}/${i}.jpg`, readFileSync(path)));
  await team.step("team: 600 images opened", () => team.openFolder("Training set"));
  await team.correct(["Class A", "Class B", "Class C"]);
  await team.step("team: 30 labels judged", async () => {
    await team.pickGrouping(t("mine.short"));
    await page.getByLabel(t("mine.from.folders")).check();
    await team.button("mine.start").click();
    await page.getByRole("link", { name: t("mine.review") }).click({ timeout: LONG_MS });
    const id = /#\/c\/(\w+)/.exec(page.url())[1];
    const { images } = await (await fetch(`${server.api}/v1/collections/${id}/images?limit=600`)).json();
    for (let i = 0; i < 30; i++) {
      const question = page.locator(".review-question:not(:has([inert]))");
      const image = await question.getAttribute("data-image");
      const { name } = images.find((one) => String(one.id) === image);
      await page.keyboard.type(`${basename(dirname(photos[parseInt(basename(name), 10)]))}\n`);
      await page.locator(`[data-image="${image}"]`).waitFor({ state: "detached" });
    }
    await page.getByText(t("review.confirmed", { confirmed: 31, images: 600 })).waitFor(); // with the photo moved before
    await team.openTab("groups");
  });
  await team.comeBack();
  const changed = linesOf(await team.exportTo("changes")).filter((line) => line.includes(",relabelled,"));
  const wrong = changed.filter((line) => isWrong(Number(/(\d+)\.jpg/.exec(line)[1])));
  assert.ok(wrong.length >= 25, `${wrong.length} of 30 wrong labels`);
  await team.step("team: two groupings", async () => {
    await team.visit(() => team.useSetting("compare.title"));
    await team.button("compare.add").click();
    await page.getByRole("dialog").getByLabel(t("choose.option.clusters.label")).fill("20");
    await team.button("compare.group").click();
    await page.locator(".pair").first().waitFor();
  });
  await team.visit(() => team.openTab("groups"));
  assert.equal(linesOf(await team.exportTo("csv")).length, 601);
  assert.equal(imagesOf(await team.exportTo("zip")).length, 600);
});

pageTest("a newcomer's hour", () => server.url, HOW, async (page) => {
  const user = new Visitor(page);
  const photos = evenly(photosIn("concepts/photos"), 2780);
  photos.forEach((path, i) => scratch.file(`Holidays/IMG_${1000 + i}.jpg`, readFileSync(path)));
  for (const [i, path] of evenly(photos, 220).entries()) {
    scratch.file(`Holidays/Messenger/WA${1000 + i}.jpg`, await user.copyOf(path));
  }
  await user.step("newcomer: 3,000 photos grouped", async () => {
    await user.drop([join(scratch.path, "Holidays")]);
    await user.waitUntilGrouped();
  });
  await user.correct(["Lisbon", "With Anna", "Evenings"]);
  await user.step("newcomer: reloaded", async () => {
    await page.reload();
    await user.wall.getByText("With Anna", { exact: true }).waitFor();
  });
  await user.step("newcomer: kept", async () => {
    await page.locator(".keep button", { hasText: /\d/ }).click();
    await user.button("kept.keep").click();
    await page.locator(".copy").first().waitFor({ timeout: LONG_MS });
  });
  const open = page.locator("[data-section=duplicates]");
  const count = numberIn(await open.textContent());
  await user.step("newcomer: 200 duplicates decided", async () => {
    for (let index = 2; index <= 201; index++) {
      await page.keyboard.press("Enter");
      await page.locator(".copies-bar").getByText(t("cleanUp.position.duplicates", { index, count })).waitFor();
    }
  });
  await user.step("newcomer: after a restart", async () => {
    await user.comeBack();
    await page.locator(".copies-bar").getByText(t("cleanUp.position.duplicates", { index: 201, count })).waitFor();
  });
  await user.button("cleanUp.free").click();
  const spare = imagesOf(await user.download(() => user.button("edit.zip").click())).length;
  await page.keyboard.press("Escape");
  await user.visit(() => user.openTab("groups"));
  await user.step("newcomer: the map", () => user.visit(() => user.setLayout("map")));
  await user.setLayout("cards");
  const images = imagesOf(await user.step("newcomer: exported", () => user.exportTo("zip")));
  assert.equal(images.length, 3000 - spare);
  assert.ok([...foldersOf(images).keys()].some((name) => name.endsWith("With Anna")));
});
