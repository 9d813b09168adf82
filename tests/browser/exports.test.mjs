// SPDX-License-Identifier: Apache-2.0
// Taking the result away: archive, table, data, and a page to look at.

import assert from "node:assert/strict";
import { mkdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { after, before } from "node:test";
import { pathToFileURL } from "node:url";

import { foldersOf, hashesOf, readArchive } from "./support/archive.mjs";
import { assertAccessible, assertFits, eventually, openPage, pageTest } from "./support/browser.mjs";
import { Client, names, numberIn, plural, t } from "./support/client.mjs";
import { fixture, samples, Scratch } from "./support/images.mjs";
import { answerPicker, closePicker, takeSaved } from "./support/save-picker.mjs";
import { Server } from "./support/server.mjs";

const chosen = [...samples(), fixture("colour.heic")];
const scratch = new Scratch();
let server;

before(async () => { server = await Server.start(); });
after(async () => {
  scratch.remove();
  assert.equal(await server?.stop(), 0);
});

/** Records of a table (RFC 4180). */
function readCsv(text) {
  return text.trimEnd().split("\r\n").map((line) =>
    [...line.matchAll(/("(?:[^"]|"")*"|[^,]*)(?:,|$)/g)].slice(0, -1)
      .map(([, field]) => field.replace(/^"|"$/g, "").replace(/""/g, "\"")));
}

const sizes = (groups) => groups.map(({ count }) => count);

async function checkArchive(path, groups) {
  const entries = readArchive(path);
  const images = entries.filter(({ name }) => name !== "groups.csv");
  assert.equal(images.length, entries.length - 1);
  assert.deepEqual(images.map(({ sha256 }) => sha256).sort(), [...hashesOf(chosen).keys()].sort());
  const folders = foldersOf(images);
  folders.delete(t("wall.alone"));
  assert.deepEqual([...folders.values()].map((list) => list.length), sizes(groups));
  assert.deepEqual([...folders.keys()], ["=Mine_ _1_", ...groups.slice(1).map(({ title }) => title)]);
}

function checkTable(path) {
  const [head, ...lines] = readCsv(readFileSync(path, "utf8"));
  assert.equal(lines.length, chosen.length);
  assert.ok(lines.every((line) => Math.abs(line.length - head.length) <= 1));
  const text = lines.flat().join("\n");
  for (const name of names(chosen)) {
    assert.ok(text.includes(name), name);
  }
  assert.doesNotMatch(text, /^=/m); // a table program would take it for a formula
  assert.match(text, /=Mine: <1>/);
}

function checkData(path, groups) {
  const { clusters } = JSON.parse(readFileSync(path, "utf8"));
  assert.deepEqual(clusters.flatMap(({ image_ids: ids }) => ids).sort(), names(chosen).sort());
  assert.deepEqual(clusters.filter(({ unclustered }) => !unclustered)
    .map(({ image_ids: ids }) => ids.length), sizes(groups));
  assert.match(JSON.stringify(clusters[0]), /=Mine: <1>/);
}

/** The page opens from the disk, and asks for nothing (openPage sees to that). */
async function checkGallery(path, groups, width) {
  assert.doesNotMatch(readFileSync(path, "utf8"), /https?:\/\/|url\((?!data:)/i);
  const gallery = await openPage(pathToFileURL(path).href, { width });
  const shown = await gallery.evaluate(async () => {
    for (const image of document.images) {
      image.loading = "eager";
      await image.decode();
    }
    return { images: document.images.length, text: document.body.innerText };
  });
  assert.ok(shown.images >= chosen.length);
  for (const { title } of groups) {
    assert.ok(shown.text.includes(title), title);
  }
  await assertFits(gallery, "gallery");
  await assertAccessible(gallery, "gallery");
  await gallery.finish();
}

/** Only large results ask where to save. Sending 256 MiB would take too long, so the photos just claim that size. */
const makeLarge = (page) => page.evaluate(async () => {
  const { ImageStore } = await import("./js/images/image-store.js");
  Object.defineProperty(ImageStore.prototype, "bytes", { get: () => 256 * 2 ** 20 + 1 });
});

pageTest("a drop and two clicks give folders that are named as on the page and in the dialog", () => server.url, {}, async (page) => {
  const client = new Client(page);
  const files = samples(3).filter((path) => !/balloon-[23]/.test(path)); // One balloon is in no group.
  await client.drop(files);
  await client.waitForResults();
  await page.locator(".work-bar:visible").waitFor({ state: "hidden" }); // The names are final.
  const onPage = [...(await client.groups()).map(({ title, count }) => [title, count]),
    [t("wall.alone"), await client.placeCount("unclustered")]].sort();
  await client.button("export.download").click();
  await eventually(async () => {
    const listed = await client.exportDialog.locator(".export-folder").evaluateAll((folders) =>
      folders.map((folder) => [".move-title", ".hint"].map((part) => folder.querySelector(part).textContent)));
    assert.deepEqual(listed.map(([name, count]) => [name, numberIn(count)]).sort(), onPage);
  });
  const images = readArchive(await client.download(() => client.confirmExport())).filter(({ name }) => name !== "groups.csv");
  assert.deepEqual([...foldersOf(images)].map(([name, { length }]) => [name, length]).sort(), onPage);
  assert.deepEqual(images.map(({ sha256 }) => sha256).sort(), [...hashesOf(files).keys()].sort());
});

pageTest("the result is taken away", () => server.url, {}, async (page, width, context) => {
  const client = new Client(page);
  await client.cluster(chosen);
  const [first] = await client.groups();
  await client.rename(first.key, "=Mine: <1>");
  const groups = await client.groups();
  await context.test("as a small archive, downloaded without asking for a place", async () => {
    await checkArchive(await client.download(async () => {
      await answerPicker(page);
      await client.chooseExport("zip");
    }), groups);
  });
  await makeLarge(page);
  await context.test("as a large archive, downloaded where the browser cannot ask", async () =>
    checkArchive(await client.exportTo("zip"), groups));
  await context.test("as a table", async () => checkTable(await client.exportTo("csv")));
  await context.test("as data", async () => checkData(await client.exportTo("json"), groups));
  await context.test("as a page to look at", async () =>
    checkGallery(await client.exportTo("gallery"), groups, width));
  await assertFits(page, "after exports");
});

pageTest("a large archive is written to the place that the user picks, whole or not at all", () => server.url,
  { widths: [1440], tolerate: /quota/i }, async (page, _, context) => {
    const client = new Client(page);
    const bar = page.locator(".export-bar");
    await client.cluster(chosen);
    await client.rename((await client.groups())[0].key, "=Mine: <1>");
    await makeLarge(page);

    await context.test("the picker is closed", async () => {
      await closePicker(page);
      await client.chooseExport("zip");
      await bar.waitFor({ state: "hidden" });
      assert.equal(await page.locator(".failures .notice").count(), 0);
    });

    await answerPicker(page);
    await context.test("the export is cancelled after its first bytes", async () => {
      await page.evaluate(() => {
        const { write } = FileSystemWritableFileStream.prototype;
        FileSystemWritableFileStream.prototype.write = async function (part) {
          FileSystemWritableFileStream.prototype.write = write;
          await write.call(this, part);
          await new Promise((resume) => { window.resume = resume; });
        };
      });
      await client.chooseExport("zip");
      await page.waitForFunction(() => window.resume);
      await bar.getByRole("button", { name: t("edit.cancel") }).click();
      await page.evaluate(() => window.resume());
      await bar.getByText(t("edit.exportCancelled")).waitFor();
      assert.deepEqual(await takeSaved(page), []);
    });

    await context.test("it is written", async () => {
      await client.chooseExport("zip");
      await bar.getByText(".zip").waitFor();
      const [saved] = await takeSaved(page);
      await checkArchive(scratch.file("saved.zip", saved), await client.groups());
    });

    await context.test("the disk fills up", async () => {
      const { usage } = await page.evaluate(() => navigator.storage.estimate());
      const browser = await page.context().newCDPSession(page);
      await browser.send("Storage.overrideQuotaForOrigin", { origin: new URL(server.url).origin, quotaSize: usage + 50_000 });
      await client.chooseExport("zip");
      await page.locator(".failures .notice").getByText(t("edit.exportFailed")).waitFor();
      assert.ok(await bar.isHidden());
      assert.deepEqual(await takeSaved(page), []);
    });
  });

pageTest("the header's button gives every folder, and the dialog accounts for the rest", () => server.url, { widths: [390] }, async (page) => {
  const client = new Client(page);
  const files = samples(2);
  const all = [...files.map((path) => [`Camera/${names([path])[0]}`, readFileSync(path)]),
    ["Screenshots/Screenshot_1.png", readFileSync(fixture("colour.png"))], ["Scans/damaged.jpg", readFileSync(files[0]).subarray(0, 40)],
    ["Scans/tax.pdf", "%PDF-1.4"], ["Scans/empty.jpg", ""]];
  for (const [name, bytes] of all) {
    mkdirSync(dirname(join(scratch.path, "mixed", name)), { recursive: true });
    scratch.file(`mixed/${name}`, bytes);
  }
  await page.locator("input.folder").first().setInputFiles(join(scratch.path, "mixed"));
  await client.waitForResults();
  await page.locator("ic-cluster-wall .photo .tick").first().dispatchEvent("click");
  await client.act("edit.export");
  await client.exportDialog.getByRole("heading", { name: t("export.ofSelection") }).waitFor();
  await page.keyboard.press("Escape");
  await client.button("export.download").dispatchEvent("click"); // On a phone, the selection's bar covers it.
  await client.exportDialog.getByText(plural("export.tickedFiles", all.length, { ticked: all.length - 3 })).waitFor();
  for (const [name] of all.slice(-3)) {
    await client.exportDialog.getByText(name).waitFor();
  }
  await assertFits(page, "the dialog");
  const found = readArchive(await client.download(() => client.confirmExport())).map(({ name }) => name.split("/").pop());
  assert.deepEqual(found.sort(), [...names(files), "Screenshot_1.png", "groups.csv"].sort());
});

pageTest("what belongs to a photo comes along, and new names are reported", () => server.url, { widths: [1440] }, async (page) => {
  const client = new Client(page);
  const [photo, other] = samples();
  await client.startByHand();
  await client.fileInput.setInputFiles([scratch.file("12:30.jpg", readFileSync(photo)),
    scratch.file("12:30.xmp", "<x/>"), scratch.file("12:30.MOV", "film"), other]);
  await client.waitForChosen(2);
  await client.startAndWait();
  const found = readArchive(await client.exportTo("zip")).map(({ name }) => name.split("/").pop()).sort();
  assert.deepEqual(found, ["12_30.MOV", "12_30.jpg", "12_30.xmp", "groups.csv", ...names([other])].sort());
  await page.getByText("12:30.jpg → 12_30.jpg").first().waitFor();
  await assertFits(page, "a new name");
});
