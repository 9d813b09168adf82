// SPDX-License-Identifier: Apache-2.0
// A one-off result outlives its page, and photos come from other apps.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before } from "node:test";

import { hashesOf, readArchive } from "./support/archive.mjs";
import { assertAccessible, dropFiles, eventually, pageTest } from "./support/browser.mjs";
import { Client, t } from "./support/client.mjs";
import { samples, Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const PHOTOS = samples(3);
const scratch = new Scratch();
const url = () => server.url;
let server;

before(async () => { server = await Server.start(); });
after(async () => {
  assert.equal(await server?.stop(), 0);
  scratch.remove();
});

/** How many records the browser has of results, edits and photos, once all are written. */
const stored = (page) => page.evaluate(async () => {
  const done = (request) => new Promise((resolve) => { request.onsuccess = () => resolve(request.result); });
  const database = await done(indexedDB.open("last-result"));
  return Promise.all(["run", "journal", "photos"].map((name) =>
    done(database.transaction(name).objectStore(name).count())));
});

async function correct(client) {
  await client.cluster(PHOTOS);
  const [a, b, c] = await client.groups();
  await client.rename(a.key, "Mine");
  await client.merge([b.key, c.key]);
  await client.cards.filter({ hasText: / and / }).waitFor(); // the merged group is described again
  return client.groups();
}

pageTest("groups, edits and place are there after a reload and in another tab, until forgotten", url,
  { widths: [1440] }, async (page) => {
    const client = new Client(page);
    const groups = await correct(client);
    const opened = await client.openGroup(0);
    await eventually(async () => assert.deepEqual(await stored(page), [1, 1, 1]));
    await page.reload();
    await client.waitForPhotos(opened.count);
    await client.backToWall();
    await eventually(async () => assert.deepEqual(await client.groups(), groups));
    const originals = hashesOf(PHOTOS);
    assert.equal(readArchive(await client.exportTo("zip")).filter(({ sha256 }) => originals.has(sha256)).length,
      PHOTOS.length);

    const other = new Client(await page.context().newPage());
    await other.page.goto(url());
    await other.button("choose.backToResult").click();
    await other.undo();
    await client.waitForCards(groups.length + 1);

    await other.button("last.discard").click();
    await page.getByText(t("kept.offer")).waitFor();
    await eventually(async () => assert.deepEqual(await stored(other.page), [0, 0, 0]));
  });

pageTest("corrections outlast grouping again, added photos, another aspect, the slider, reloads and Keep", url,
  { widths: [1440] }, async (page) => {
    const client = new Client(page);
    const [onResult, onStartPage] = samples(4).filter((path) => !PHOTOS.includes(path) && !path.includes("candle"));
    const undo = page.locator(".toolbar .undo");
    const assertCorrected = () => eventually(async () =>
      assert.equal((await client.groups()).find(({ title }) => title === "Christmas")?.count, 4));
    const waitForTotal = (count) => client.results.getByRole("heading", { level: 1,
      name: new RegExp(`^${count} photos:.*${t("wall.errors", { count: 2 })}`) }).waitFor();
    await client.startByHand();
    await client.fileInput.setInputFiles([...PHOTOS, scratch.file("notes.pdf", "%PDF"), scratch.file("empty.jpg", "")]);
    await client.startAndWait();
    const rowWith = (name) => client.cards.filter({ has: page.locator(`[data-key^="${name}"]`) }).first();
    await client.rename(await rowWith("candle").getAttribute("data-key"), "Christmas");
    await page.locator('.card .photo[data-key^="balloon"]').first().focus();
    await page.keyboard.press("m");
    await client.moveDialog.getByText("Christmas", { exact: true }).click();
    await assertCorrected();
    const step = await undo.getAttribute("aria-label");

    await Promise.all([page.waitForResponse("**/v1/cluster"), client.useSetting("settings.again")]);
    await waitForTotal(PHOTOS.length);
    await assertCorrected();

    await page.goBack();
    await page.reload();
    await client.waitForChosen(PHOTOS.length);
    await client.choose([onStartPage]);
    await client.start();
    await waitForTotal(PHOTOS.length + 1);
    await client.inSettings((settings) => settings.locator(".starts-at-once").check());
    await dropFiles(page, client.wall, [onResult]);
    await waitForTotal(PHOTOS.length + 2);
    await assertCorrected();

    await client.groupBy(t("groupBy.aspect.colour"));
    await page.reload();
    await client.waitForGrouping(t("groupBy.aspect.colour"));
    await waitForTotal(PHOTOS.length + 2);
    await page.locator(".errors li", { hasText: "notes.pdf" }).getByText(t("choose.why.type")).waitFor();
    await page.goBack();
    await assertCorrected();

    const [suggested, groups] = [Number(await client.slider.inputValue()), await client.groups()];
    await client.setLevel(0);
    await page.reload();
    await client.waitForCards(1);
    await client.groupBy(t("groupBy.aspect.colour"));
    await client.button("kept.keepThis").click();
    await client.button("kept.keep").click();
    await page.locator("ic-collection ic-cluster-wall").waitFor();
    await client.groupBy(t("groupBy.aspect.subject"));
    await client.setLevel(suggested);
    const shapeOf = (list) => list.map(({ title, count }) => `${title} ${count}`).sort();
    await eventually(async () => assert.deepEqual(shapeOf(await client.groups()), shapeOf(groups)));
    for (const text of [step, t("edit.undoWhat", { what: t("edit.renamed", { title: "Christmas" }) })]) {
      await eventually(async () => assert.equal(await undo.getAttribute("aria-label"), text));
      await client.undo();
    }
    await undo.and(page.locator(":disabled")).waitFor();
  });

pageTest("other photos replace a corrected result only if the user agrees", url, { widths: [1440] }, async (page) => {
  const client = new Client(page);
  const groups = await correct(client);
  const startAgain = async (answer) => {
    await client.choose(samples(4).filter((path) => !PHOTOS.includes(path)));
    await client.start();
    await page.getByRole("dialog", { name: t("last.replaceTitle") }).getByRole("button", { name: t(answer) }).click();
  };
  await client.restart();
  await startAgain("edit.cancel");
  await client.button("choose.backToResult").click();
  await eventually(async () => assert.deepEqual(await client.groups(), groups));

  await page.goto("about:blank");
  await page.goto(url());
  await startAgain("last.replace");
  await client.results.getByRole("heading", { level: 1, name: /^6 photos:/ }).waitFor();
});

pageTest("photos that the browser has no room for are chosen again", url, { widths: [360] }, async (page) => {
  const client = new Client(page);
  const protocol = await page.context().newCDPSession(page);
  await protocol.send("Storage.overrideQuotaForOrigin", { origin: new URL(url()).origin, quotaSize: 120_000 });
  const groups = await correct(client);
  await eventually(async () => assert.deepEqual(await stored(page), [1, 1, 0]));
  await page.reload();
  await client.notices.getByText(t("last.needsPhotos")).waitFor();
  await assertAccessible(page, "the offer to go on");
  await client.fileInput.setInputFiles(PHOTOS);
  await client.waitForResults();
  await eventually(async () => assert.deepEqual(await client.groups(), groups));
});

pageTest("a result describes the photo, not the copy that was sent", url, { widths: [1440] }, async (page) => {
  const client = new Client(page);
  const exif = Buffer.concat([Buffer.from("ffe100544578696600004d4d002a000000080002" // two entries:
    + "011200030000000100060000" + "87690004000000010000002600000000" // the orientation; the offset of more tags
    + "0001" + "90030002000000140000003800000000", "hex"), Buffer.from("2024:05:01 10:20:30\0")]);
  const jpeg = Buffer.from(await page.evaluate(async () => {
    const canvas = new OffscreenCanvas(1600, 1200);
    canvas.getContext("2d").fillRect(0, 0, 9, 9);
    return [...new Uint8Array(await (await canvas.convertToBlob({ type: "image/jpeg" })).arrayBuffer())];
  }));
  await client.cluster([scratch.file("large.jpg",
    Buffer.concat([jpeg.subarray(0, 2), exif, jpeg.subarray(2), Buffer.alloc(400_000)]))]);
  const facts = ({ images: [image] }) => [image.width, image.height, image.taken_at];
  assert.deepEqual(facts(client.answer), [640, 853, "2024-05-01T10:20:30"]);
  assert.deepEqual(facts(JSON.parse(readFileSync(await client.exportTo("json")))),
    [1200, 1600, "2024-05-01T10:20:30"]);
});

pageTest("the installed page takes photos that another app shares", url, { widths: [360] }, async (page) => {
  const protocol = await page.context().newCDPSession(page);
  const { errors, data } = await protocol.send("Page.getAppManifest");
  assert.deepEqual(errors, []);
  const { action, method, enctype, params } = JSON.parse(data).share_target;
  await page.evaluate(async (scope) => {
    dispatchEvent(new Event("appinstalled"));
    while (!(await navigator.serviceWorker.getRegistration(scope))?.active) {
      await new Promise((resolve) => { setTimeout(resolve, 20); });
    }
  }, action);
  await page.goto("about:blank");
  await page.setContent(`<form action="${url()}${action}" method="${method}" enctype="${enctype}">
    <input type="file" name="${params.files[0].name}" multiple><button>Share</button></form>`);
  await page.locator("input").setInputFiles(PHOTOS.slice(0, 3));
  await page.locator("button").click();
  await new Client(page).results.getByRole("heading", { level: 1, name: /^3 photos:/ }).waitFor();
  await eventually(async () => assert.deepEqual(await page.evaluate(() => caches.keys()), []));
});
