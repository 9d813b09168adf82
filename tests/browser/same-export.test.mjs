// SPDX-License-Identifier: Apache-2.0
// The page's archives and galleries have the folders and files that the command line makes.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { after, before, test } from "node:test";

import { readArchive } from "./support/archive.mjs";
import { pageTest } from "./support/browser.mjs";
import { writeCameraRoll } from "./support/camera-roll.mjs";
import { Client, t } from "./support/client.mjs";
import { samples, Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const photos = new Scratch();
const scratch = new Scratch();
const STORE = ["--collections", join(scratch.path, "store")];
let roll;
let server;
let id;

const run = (...words) => execFileSync(process.env.ICA_TEST_PROGRAM, [...words, "--quiet"], { maxBuffer: Infinity });

before(async () => {
  roll = writeCameraRoll(photos.path);
  photos.file(roll.original.replace(/\.\w+$/, ".AAE"), "edits");
  photos.file("what?.jpg", readFileSync(join(photos.path, roll.original)));
  run("collections", "add", photos.path, "--name", "Roll", "--strategy", "events", ...STORE);
  server = await Server.start(...STORE);
  ({ collections: [{ id }] } = await (await fetch(`${server.api}/v1/collections`)).json());
});

after(async () => {
  assert.equal(await server?.stop(), 0);
  photos.remove();
  scratch.remove();
});

/** The path and hash of each file that a command copies. */
function copiedBy(name, ...words) {
  const target = join(scratch.path, name, "Albums");
  run(...words, "--copy-to", target);
  return readdirSync(target, { recursive: true }).filter((path) => statSync(join(target, path)).isFile())
    .map((path) => `${path} ${createHash("sha256").update(readFileSync(join(target, path))).digest("hex")}`).sort();
}

/** The same for the page's archive. `naming` is the key of the checkbox that gives the command line's names. */
async function archivedBy(client, naming) {
  await client.previewExport("zip");
  await client.exportDialog.getByRole("checkbox", { name: t(naming) }).check();
  return readArchive(await client.download(() => client.confirmExport()))
    .filter(({ name }) => name !== "groups.csv").map(({ name, sha256 }) => `${name} ${sha256}`).sort();
}

/** The heading of each section of a gallery, and its number of pictures. */
function contentsOf(path) {
  const sections = readFileSync(path, "utf8").split("<h2>").slice(1);
  return sections.map((section) => [section.split("<")[0], section.split("<figure").length - 1]);
}

pageTest("a collection is exported alike, with its video", () => `${server.url}#/c/${id}`, { widths: [1440] }, async (page) => {
  const client = new Client(page);
  const gallery = join(scratch.path, "gallery.html");
  const copied = copiedBy("saved", "collections", "show", "Roll", "--gallery", gallery, ...STORE);
  await client.waitForResults();
  assert.deepEqual(await archivedBy(client, "export.datedFolders"), copied);
  assert.ok(copied.some((file) => file.includes(`Lisbon/${roll.video}`)));
  assert.ok(contentsOf(gallery).length > 1);
  assert.deepEqual(contentsOf(await client.exportTo("gallery")), contentsOf(gallery));
  assert.ok(String(run("collections", "show", "Roll", "--format", "html", ...STORE)).includes(`Lisbon/${roll.video}`));
});

test("a table that is made without the describer is the same", () => {
  run("collections", "add", dirname(samples()[0]), "--name", "Samples", ...STORE);
  const tableWith = (...flags) => String(run("collections", "show", "Samples", "--format", "csv", ...flags, ...STORE));
  assert.equal(tableWith(), tableWith("--gallery", join(scratch.path, "samples.html")));
});

pageTest("a one-off result is exported alike", () => `${server.url}#/`, { widths: [1440] }, async (page) => {
  const client = new Client(page);
  const files = readdirSync(photos.path).filter((name) => name !== roll.video).map((name) => join(photos.path, name));
  const images = files.filter((path) => !path.endsWith(".AAE"));
  await client.startByHand();
  await client.fileInput.setInputFiles(files);
  await client.waitForChosen(images.length);
  await client.startAndWait();
  // The archive has the names that the page shows. Later runs sort into the command's folders, so those have broader ones.
  const archived = (await archivedBy(client, "export.numberedFolders"))
    .map((line) => line.replace("00 coffee mugs/", "00 cups and mugs/")).sort();
  assert.deepEqual(archived, copiedBy("subjects", "cluster", ...images));
  await client.groupBy(t("byEvent.title"));
  assert.deepEqual(await archivedBy(client, "export.datedFolders"), copiedBy("events", "cluster", "--strategy", "events", ...images));
});
