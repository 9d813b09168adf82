// SPDX-License-Identifier: Apache-2.0
// What the page gives away: tables and data like the program's own, folders, and a page that is
// safe whatever the files are called.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

import { Collection } from "../../web/js/collection/collection.js";
import { toCsv } from "../../web/js/export/csv.js";
import { writeParts } from "../../web/js/export/download.js";
import { exportCsv, exportJson, exportZip, exportZipParts, toJson }
  from "../../web/js/export/export.js";
import { makeAnswer, makeImages } from "./support/answers.mjs";
import { has, inFolder, output } from "./support/tools.mjs";

const data = (name) => readFileSync(
  fileURLToPath(new URL(`../data/reports/${name}`, import.meta.url)), "utf8");

const HOSTILE = ["<script>alert(1)</script>.jpg", `"quotes' & <b>.png`, "../../etc/passwd",
  "CON.jpg", "=HYPERLINK(1).jpg", "a,b\r\nc.jpg", "\u0000\u0001.jpg", "…", ".", "..", "",
  "trailing. . ", "C:\\windows\\x.jpg", "\ud800half.jpg", "]]>--><!--.jpg",
  `${"x".repeat(400)}.jpeg`, "nbsp\u00a0.jpg", "javascript:alert(1)", "\u202egpj.exe", "photo.JPG",
  "PHOTO.jpg", "photo.jpg", "{count}.jpg"];

/** A result whose files and groups have every evil name, and the images for it. */
function hostile() {
  const answer = makeAnswer({ n: 60, groups: 5, alone: 10 });
  const names = new Map(answer.images.map(({ id }, i) => [id, `${HOSTILE[i] ?? "same.jpg"}`]));
  answer.clusters[0].description = `</style><img src=x onerror=alert(1)> & "'`;
  answer.clusters[0].evidence[0].concept = "<i>";
  answer.reason = "<b>because</b>";
  answer.errors = HOSTILE.map((name) => ({ file: name, reason: `${name} <u>`, code: "x" }));
  answer.model.id = "<model>";
  return { collection: new Collection(answer),
    images: makeImages(answer, (id) => `holiday/${names.get(id)}`) };
}

test("the table is the one that the program writes", () => {
  assert.equal(toCsv(JSON.parse(data("sample.json"))), data("sample.csv"));
  const described = JSON.parse(data("sample.json"));
  Object.assign(described.images[0], { description: "=red hat", kind: "hat" });
  assert.match(toCsv(described), /^.*,theme,image_description,kind,colour,material,pattern\r\n.*,'=red hat,hat,,,\r\n/);
});

test("a table that is taken away opens in Excel with its accents", async () => {
  const collection = new Collection(makeAnswer({ n: 6, groups: 2, alone: 0 }));
  const bytes = new Uint8Array(await exportCsv(collection).arrayBuffer());
  assert.deepEqual([...bytes.slice(0, 8)], [0xef, 0xbb, 0xbf, ...Buffer.from("path,")]);
});

test("no name is a formula", () => {
  const document = JSON.parse(data("sample.json"));
  for (const first of "=+-@\t\r\n") {
    document.images[0].id = `${first}1+1`;
    assert.match(toCsv(document), /^path,.*\r\n"?'/);
  }
});

test("tables and data carry the edits", async () => {
  const collection = new Collection(makeAnswer({ n: 30, groups: 4, alone: 2 }));
  const [{ key, ids }] = collection.clusters;
  collection.rename(key, '=1+1, "mine"');
  const lines = (await exportCsv(collection).text()).split("\r\n");
  assert.equal(lines.length, 1 + 30 + 1 + 1);
  assert.equal(lines.filter((line) => line.includes(`,"'=1+1, ""mine""",`)).length, ids.length);
  const text = await exportJson(collection).text();
  assert.deepEqual(JSON.parse(text), collection.toDocument());
  assert.match(text, /^ {6}\[\d+, \d+, [\d.]+, \d+\],$/m, "a merge in one line");
});

test("lists of numbers are told from texts that look like them", () => {
  const tricky = { a: ["[\n 1,\n 2\n]", 1], b: [[1, -2.5e-7], []], c: [], d: [1e30, null], e: [7] };
  assert.deepEqual(JSON.parse(toJson(tricky)), tricky);
});

test("the archive: a folder for each group, every image once, names that work anywhere",
  { skip: !has("python3") && "python3 is not installed" }, () => inFolder(async (folder) => {
    const { collection, images } = hostile();
    const renamedTo = "Zürich: 50 % <off> / \\ ... ";
    collection.rename(collection.clusters[1].key, renamedTo);
    const path = join(folder, "a.zip");
    const progress = [];
    const onProgress = (state) => progress.push(state);
    const blob = await exportZip(collection, images, { onProgress });
    writeFileSync(path, Buffer.from(await blob.arrayBuffer()));
    const program = `import json, sys, zipfile
z = zipfile.ZipFile(sys.argv[1])
assert z.testzip() is None
print(json.dumps([[name, z.read(name).decode()] for name in z.namelist()]))`;
    const entries = JSON.parse(output("python3", "-c", program, path));
    assert.equal(entries.length, 61);
    assert.deepEqual(entries.shift(), ["groups.csv", `\uFEFF${await exportCsv(collection).text()}`]);
    const folders = [...new Set(entries.map(([name]) => name.split("/")[0]))];
    assert.deepEqual(folders.slice(1), [
      "Zürich_ 50 % _off_ _ _", "Kind 2", "Kind 3", "Kind 4", "Other photos"]);
    const seen = new Set();
    for (const [name, text] of entries) {
      const parts = name.split("/");
      assert.equal(parts.length, 2, name);
      for (const part of parts) {
        assert.match(part, /^[^\u0000-\u001f\u007f\\:*?"<>|]*[^. \u0000-\u001f\\:*?"<>|]$/);
        assert.ok(Buffer.byteLength(part) < 250);
        assert.doesNotMatch(part, /^(con|nul|aux|prn)(\.|$)/i);
      }
      const form = name.normalize("NFC").toLowerCase();
      assert.ok(!seen.has(form), `${name} is there twice`);
      seen.add(form);
      const id = text.replace("bytes of ", "");
      const key = collection.clusterOf(id);
      assert.equal(folders.indexOf(parts[0]), key === null ? folders.length - 1 : collection.clusters.findIndex((group) => group.key === key));
    }
    assert.deepEqual(progress.pop(), { done: progress[0].total, total: progress[0].total });
    if (has("unzip")) {
      assert.match(output("unzip", "-t", path), /No errors detected/);
    }
  }));

test("an image whose file is gone is left out and told", async () => {
  const { collection, images } = hostile();
  const [{ ids: [id, other] }] = collection.clusters;
  images.get(id).file = { size: 9, lastModified: 0,
    slice: () => ({ arrayBuffer: () => Promise.reject(new Error("gone")) }) };
  images.delete(other); // not known to the page
  const gone = [];
  const blob = await exportZip(collection, images, { onUnreadable: (lost) => gone.push(lost) });
  assert.deepEqual(gone, [other, images.get(id).path]);
  assert.ok(blob.size > 0);
  await assert.rejects(exportZip(collection, images), /gone/);
});

test("the archive of a list has one folder, in which no name repeats", async () => {
  const { collection, images } = hostile();
  const only = [...images.keys()].slice(0, 40);
  const blob = await exportZip(collection, images, { only, folder: "../Best of: 1/2" });
  const names = await inFolder(async (folder) => {
    writeFileSync(join(folder, "a.zip"), new Uint8Array(await blob.arrayBuffer()));
    return JSON.parse(output("python3", "-c",
      "import json, sys, zipfile; print(json.dumps(zipfile.ZipFile(sys.argv[1]).namelist()))", join(folder, "a.zip")));
  });
  assert.equal(new Set(names.map((name) => name.toLowerCase())).size, only.length);
  assert.deepEqual([...new Set(names.map((name) => name.replace(/\/[^/]+$/, "")))], ["_._Best of_ 1_2"]);
});

test("a file on disk is finished or not touched", async () => {
  const { collection, images } = hostile();
  const steps = [];
  const handle = { createWritable: () => ({
    write: async (part) => steps.push(part.size ?? part.length),
    close: async () => steps.push("closed"),
    abort: async () => steps.push("aborted"),
  }) };
  await writeParts(handle, exportZipParts(collection, images));
  assert.equal(steps.pop(), "closed");
  const { size } = await exportZip(collection, images);
  assert.equal(steps.reduce((sum, part) => sum + part, 0), size);
  const abort = new AbortController();
  const parts = exportZipParts(collection, images, { signal: abort.signal,
    onProgress: ({ done, total }) => done > total / 2 && abort.abort() });
  await assert.rejects(writeParts(handle, parts), { name: "AbortError" });
  assert.equal(steps.pop(), "aborted");
});
