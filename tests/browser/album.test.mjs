// SPDX-License-Identifier: Apache-2.0
// The whole way with 100 real photos: drop them, watch, move the slider, rename, merge, undo, and
// find the right folders in the archive.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { foldersOf, hashesOf, readArchive } from "./support/archive.mjs";
import { assertFits, eventually, pageTest, WIDTHS } from "./support/browser.mjs";
import { Client, t } from "./support/client.mjs";
import { photoFolders, photosOf } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const KINDS = 5; // of twenty photos each; every width has its own, for the server remembers them
const allFolders = photoFolders(KINDS * WIDTHS.length);
let server;

before(async () => { server = allFolders && await Server.start(); });
after(async () => { assert.equal(await server?.stop() ?? 0, 0); });

if (!allFolders) {
  test("100 real photos", { skip: "no reference data at ICA_TEST_PHOTOS" }, () => {});
}

allFolders && pageTest("100 real photos become named folders", () => server.url, {}, async (page, width) => {
  const folders = allFolders.slice(KINDS * WIDTHS.indexOf(width)).slice(0, KINDS);
  const client = new Client(page);
  const photos = folders.flatMap(photosOf);
  await client.startByHand();
  await client.drop(folders);
  await client.waitForChosen(photos.length);

  await client.startAndWait();
  const { answer } = client;
  assert.equal(answer.images.length, photos.length);
  assert.deepEqual(answer.errors, []);
  await client.inSettings((settings) => settings.getByText(answer.reason).waitFor());

  const chosen = Number(await client.slider.inputValue());
  const { levels } = answer.hierarchy;
  const last = await client.finestLevel();
  for (const index of [0, last, Math.max(0, chosen - 1), chosen]) {
    await client.setLevel(index);
    await eventually(async () => assert.equal(await client.partCount(), levels[index], `level ${index}`));
  }
  await assertFits(page, "wall");

  const before = await client.groups();
  const [first, second, third] = before;
  await client.rename(first.key, "My best <photos> & more");
  await client.merge([second.key, third.key]);
  await eventually(async () => {
    const now = await client.groups();
    assert.equal(now.length, before.length - 1);
    assert.ok(now.some(({ count }) => count === second.count + third.count));
  });
  await client.undo();
  await eventually(async () => {
    const undone = await client.groups();
    assert.deepEqual(undone.map(({ key, count }) => [key, count]),
      before.map(({ key, count }) => [key, count]));
    assert.equal(undone[0].title, "My best <photos> & more");
  });
  await client.merge([second.key, third.key]);

  const archive = readArchive(await client.exportTo("zip"));
  const files = hashesOf(photos);
  const images = archive.filter(({ name }) => /\.jpg$/i.test(name));
  assert.equal(images.length, photos.length);
  assert.ok(images.every(({ sha256 }) => files.has(sha256)), "the original bytes");
  const shown = await client.groups();
  const inFolders = foldersOf(images);
  inFolders.delete(t("wall.alone"));
  assert.deepEqual([...inFolders.values()].map((names) => names.length),
    shown.map(({ count }) => count));
  assert.ok(inFolders.has("My best _photos_ & more"), [...inFolders.keys()].join("; "));

  // Nearly all photos of a kind are together: the folders are the right ones.
  const kindOf = (entry) => files.get(entry.sha256).split("/").at(-2);
  const folderOf = ({ name }) => name.split("/")[0];
  const pure = [...inFolders.keys()].reduce((sum, folder) => {
    const kinds = images.filter((entry) => folderOf(entry) === folder).map(kindOf);
    const most = Math.max(...kinds.map((kind) => kinds.filter((one) => one === kind).length));
    return sum + most;
  }, 0);
  const grouped = shown.reduce((sum, { count }) => sum + count, 0);
  assert.ok(pure / grouped > 0.75, `${pure} of ${grouped} photos are with their kind`);
});
