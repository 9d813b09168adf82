// SPDX-License-Identifier: Apache-2.0
// What an export holds, and why each other file stays out.

import assert from "node:assert/strict";
import { test } from "node:test";

import { exportContents } from "../../web/js/export/contents.js";

const PATHS = { a: "Camera/a.jpg", b: "Camera/b.jpg", raw: "Camera/b.dng", secret: "Camera/secret.jpg", copy: "Best/secret.jpg",
  blurred: "Camera/blurred.jpg", both: "Camera/both.jpg", shot: "Screenshots/1.png", pdf: "Scans/tax.pdf" };
const images = new Map(Object.entries(PATHS).map(([id, path]) => [id, { path }]));
const collection = { errors: [{ file: "pdf" }], image: () => null,
  isHidden: (id) => ["secret", "both"].includes(id), isAside: (id) => ["blurred", "both"].includes(id) };
const sections = [{ title: "Trip", ids: ["a", "b", "raw", "secret", "copy", "blurred", "both"] }, { title: "Screens", ids: ["shot"] }];
const known = { shots: [["b", "raw"], ["secret", "copy"]], twins: new Set(["copy"]) };
const PRIVATE = { secret: "hidden", both: "hidden", copy: "twins", blurred: "aside" };

function decide(kind, choices = {}, more = {}) {
  const { ids, leftOut } = exportContents(collection, images, { kind, sections, choices: new Map(Object.entries(choices)) }, { ...known, ...more });
  assert.deepEqual([...ids, ...leftOut.keys()].sort(), sections.flatMap((section) => section.ids).sort());
  return Object.fromEntries(leftOut);
}

test("no kind has private photos, and only galleries lack screenshots and repeats", () => {
  for (const kind of ["zip", "csv", "json", "training"]) {
    assert.deepEqual(decide(kind), PRIVATE, kind);
  }
  for (const kind of ["gallery", "folder"]) {
    assert.deepEqual(decide(kind), { ...PRIVATE, shot: "strays", raw: "repeats" }, kind);
  }
});

test("a tick overrules only the reason that the user saw", () => {
  assert.deepEqual(decide("zip", { secret: "hidden", blurred: "aside", both: "aside", copy: "strays", a: "unticked" }),
    { both: "hidden", copy: "twins", a: "unticked" });
});

test("another file of a shot stands in for one that is unticked", () => {
  assert.deepEqual(decide("gallery", { b: "unticked", shot: "strays" }), { ...PRIVATE, b: "unticked" });
});

test("a training set has what the server lists, whatever is ticked", () => {
  const samples = ["a", "b", "copy"].map((image) => ({ image }));
  assert.deepEqual(decide("training", { copy: "twins", a: "unticked" }, { samples }), { ...PRIVATE, raw: "unused", shot: "unused" });
});

test("an export of everything names the files that could not be read", () => {
  const unreadable = (isWhole) => exportContents(collection, images, { kind: "zip", sections, isWhole }, known).unreadable;
  assert.deepEqual([unreadable(true), unreadable(false)], [[PATHS.pdf], []]);
});
