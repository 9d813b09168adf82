// SPDX-License-Identifier: Apache-2.0
// The metadata of a photo's smaller copy.

import assert from "node:assert/strict";
import { test } from "node:test";

import { describePhotos, withMetadata } from "../../web/js/images/metadata.js";

const ORDERS = { "4d4d002a00000008 0001 0112000300000001": ["0006", "0001"],
  "49492a0008000000 0100 1201030001000000": ["0600", "0100"] };
const bytes = (hex) => Buffer.from(hex.replaceAll(" ", ""), "hex");
const exif = (tiff, orientation) => `ffe10022 457869660000 ${tiff} ${orientation}0000 00000000`;
const copyOf = async (photo) =>
  Buffer.from(await (await withMetadata(new Blob([bytes("ffd8 ffd9")]), new Blob([photo]))).arrayBuffer());

test("EXIF goes along, upright, in both byte orders", async () => {
  for (const [tiff, [turned, upright]] of Object.entries(ORDERS)) {
    assert.deepEqual(await copyOf(bytes(`ffd8 ffe000040000 ${exif(tiff, turned)} ffda`)),
      bytes(`ffd8 ${exif(tiff, upright)} ffd9`));
  }
});

test("EXIF of PNG, WebP and HEIF files goes along too", async () => {
  const tiff = Object.keys(ORDERS)[0];
  const block = `${tiff} 00060000 00000000`;
  const files = [
    [bytes(`89504e47 0000001a 65584966 ${block} 12345678`)],
    [bytes("52494646"), Buffer.alloc(1 << 20), bytes(`45584946 1a000000 ${block} 584d5020`)],
    [bytes(`00000018 66747970 00000006 457869660000 ${block}`)],
  ];
  for (const parts of files) {
    assert.deepEqual(await copyOf(Buffer.concat(parts)), bytes(`ffd8 ${exif(tiff, "0001")} ffd9`));
  }
  assert.deepEqual(await copyOf(bytes("89504e47 65584966 0000")), bytes("ffd8 ffd9"));
});

test("whatever byte is damaged or missing, the copy has whole segments", async () => {
  const photo = bytes(`ffd8 ${exif(Object.keys(ORDERS)[0], "0006")} ffda`);
  for (const at of photo.keys()) {
    const damaged = [0, 1, 0x7f, 0xff].map((value) => Buffer.from(photo).fill(value, at, at + 1));
    for (const file of [photo.subarray(0, at), ...damaged]) {
      const copy = await copyOf(file);
      assert.ok(copy.length === 4 || copy.length === 6 + copy.readUInt16BE(4), file.toString("hex"));
    }
  }
});

test("the answer has the photos' own sizes, and the largest duplicate is the best", () => {
  const seen = (id) => ({ id, width: 853, height: 640, format: "jpeg", sha256: id });
  const answer = { images: [seen("a"), seen("b")], near_duplicates: [["a", "b"]],
    best_copies: [{ id: "a", because: [] }] };
  const photo = { width: 4000, height: 3000, format: "png" };
  describePhotos(answer, (id) => (id === "b" ? photo : null));
  assert.deepEqual(answer.images, [seen("a"), { id: "b", ...photo, sha256: null }]);
  assert.deepEqual(answer.best_copies, [{ id: "b", because: ["resolution"] }]);
});
