// SPDX-License-Identifier: Apache-2.0
// Which files are images.

import assert from "node:assert/strict";
import { File } from "node:buffer"; // a global since node 20
import { test } from "node:test";

import { acceptedTypes, isForeignName, isImageName, setFileTypes } from "../../web/js/images/file-types.js";
import { filesOfInput, namePasted, sniff, sortOut } from "../../web/js/images/files.js";

const bytes = (text) => Uint8Array.from(text, (char) => char.charCodeAt(0));
const file = (name, content = "x", type = "") => new File([content], name, { type });
const entry = (path, content, type) => ({ path, file: file(path.split("/").pop(), content, type) });

test("formats are known by their first bytes", () => {
  const heads = {
    "\xff\xd8\xff\xe0": "jpeg", "\x89PNG\r\n\x1a\n": "png", GIF89a: "gif",
    "RIFF\n\0\0\0WEBPVP8 ": "webp",
    "BM\0\0": "bmp", "II*\0": "tiff", "MM\0*": "tiff", "\0\0\0\x18ftypheic": "heif",
    "\0\0\0\x18ftypmif1": "heif", "\0\0\0\x1cftypavif": "avif", "\0\0\0\x18ftypisom": null,
    "%PDF-1.7": null, "": null, "<svg>": null,
  };
  for (const [head, format] of Object.entries(heads)) {
    assert.equal(sniff(bytes(head)), format, JSON.stringify(head));
  }
});

test("images are parted from others, litter is dropped", async () => {
  const { images, others } = await sortOut([
    entry("a.JPG"), entry("trip/b.heic"), entry("c", "x", "image/png"), entry("photo", "GIF89a.."),
    entry("notes.txt"), entry("d.jpg", ""), entry("drawing.svg", "<svg/>", "image/svg+xml"),
    entry("LICENSE"), entry(".DS_Store"), entry("trip/Thumbs.db"), entry("__MACOSX/._a.jpg"),
  ]);
  assert.deepEqual(images.map(({ path }) => path), ["a.JPG", "trip/b.heic", "c", "photo"]);
  assert.deepEqual(others, [{ path: "notes.txt", why: "type" }, { path: "d.jpg", why: "empty" },
    { path: "drawing.svg", why: "type" }, { path: "LICENSE", why: "type" }]);
});

test("photos that Takeout marks as locked or binned are skipped", async () => {
  const long = "x".repeat(47);
  const marked = { "a.jpg": "a.jpg.supplemental-metadata", "a-edited.jpg": "a.jpg", "b(1).jpg": "b.jpg.suppl(1)",
    "c.MP.jpg": "c.MP.jpg.s", "d 10.15.png": "d 10.15", [`${long}.jpg`]: long.slice(1) };
  const kept = ["t/b.jpg", "t/a-2.jpg", "u/a.jpg"];
  const { images, others } = await sortOut([
    ...Object.entries(marked).flatMap(([photo, json], i) =>
      [entry(`t/${photo}`), entry(`t/${json}.json`, i % 2 ? '{"trashed": true}' : '{"inLockedFolder": true}')]),
    ...kept.map((path) => entry(path)), entry("t/b.jpg.json", '{"trashed": false}'), entry("u/a.jpg.json", "null")]);
  assert.deepEqual(images.map(({ path }) => path), kept);
  assert.equal(others.filter(({ why }) => why === "private").length, Object.keys(marked).length);
});

test("a photo stays private when Takeout puts its JSON file into another part, or leaves it out", async () => {
  const kept = ["Takeout 2/Photos/2020/b.jpg", "Takeout 2/Photos/2020/c.jpg", "Takeout 2/Photos/2021/a.jpg", "Trash/e.jpg"];
  const marked = ["Takeout 2/Photos/2020/a.jpg", "Takeout 3/Photos/2020/a-bearbeitet.jpg", "Takeout 2/Photos/Gesperrt/lost.jpg",
    "Takeout/Photos/Locked Folder/d.jpg"];
  const { images } = await sortOut([...[...kept, ...marked].map((path) => entry(path)),
    entry("Takeout/Photos/2020/a.jpg.json", '{"inLockedFolder": true}'), entry("Takeout/Photos/2020/b.jpg.json", '{"photoTakenTime": {}}'),
    entry("Takeout/Photos/Gesperrt/f.jpg.json", '{"inLockedFolder": true}')]);
  assert.deepEqual(images.map(({ path }) => path), kept);
});

test("the server says which names images have", () => {
  assert.ok(!isImageName("a.NEF") && !isForeignName("a.NEF") && isForeignName("trip/a.HEIC"));
  setFileTypes([{ suffixes: ["nef", "cr3"], read: true, foreign: true }, { suffixes: ["mov"], read: false }]);
  assert.ok(isImageName("a.NEF") && isForeignName("a.NEF") && !isImageName("a.mov") && isImageName("a.jpg"));
  assert.match(acceptedTypes(), /^image\/\*,.*\.heic,.*\.cr3$/);
});

test("thumbnails, deleted files and what is not for showing are dropped", async () => {
  const { images, others } = await sortOut([
    entry("trip/@eaDir/a.jpg"), entry("trip/#recycle/a.jpg"), entry("trip/.Trash-1000/a.jpg"), entry("trip/.nomedia"),
    entry("trip/a.jpg"), entry("trip/b/.nomedia"), entry("trip/b/c/a.jpg"), entry("@eaDir/a.jpg")]);
  assert.deepEqual(images.map(({ path }) => path), ["trip/a.jpg", "@eaDir/a.jpg"]);
  assert.deepEqual(others, []);
});

test("what belongs to a photo stays with it", async () => {
  setFileTypes([{ format: "mov", suffixes: ["mov"], read: false, foreign: true }]);
  const { images, others } = await sortOut(["t/IMG_1.JPG", "t/IMG_1.MOV", "t/IMG_1.xmp", "t/IMG_1.JPG.xmp", "t/IMG_1.txt",
    "t/IMG_10.MOV", "u/IMG_1.MOV", "t/IMG_2.heic", "t/IMG_2.AAE"].map((path) => entry(path)));
  assert.deepEqual(images.map(({ path, companions }) => [path, ...companions.map((file) => file.path)]), [
    ["t/IMG_1.JPG", "t/IMG_1.MOV", "t/IMG_1.xmp", "t/IMG_1.JPG.xmp"], ["t/IMG_2.heic", "t/IMG_2.AAE"]]);
  assert.deepEqual(others.map(({ path }) => path), ["t/IMG_1.txt", "t/IMG_10.MOV", "u/IMG_1.MOV"]);
});

test("files of a folder come in the order that a person expects", () => {
  const inFolder = (path) =>
    Object.assign(file(path.split("/").pop()), { webkitRelativePath: path });
  assert.deepEqual(filesOfInput(["t/10.jpg", "t/2.jpg", "t/a/1.jpg"].map(inFolder))
    .map(({ path }) => path), ["t/2.jpg", "t/10.jpg", "t/a/1.jpg"]);
  assert.deepEqual(filesOfInput([file("z.jpg"), file("a.jpg")]).map(({ path }) => path),
    ["z.jpg", "a.jpg"]);
});

test("pasted screenshots are told apart by the time", () => {
  const now = new Date(2026, 1, 3, 4, 5, 6);
  assert.deepEqual(namePasted([entry("image.png"), entry("mug.png")], now).map(({ path }) => path),
    ["pasted-040506.png", "mug.png"]);
});
