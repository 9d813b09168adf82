// SPDX-License-Identifier: Apache-2.0
// Rules that both the page and the program implement, checked on the cases that the C tests use.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { decidedGroups } from "../../web/js/collection/decided-groups.js";
import { fileName } from "../../web/js/export/folder-names.js";

function readCases(name, separator) {
  const lines = readFileSync(new URL(`../data/shared-rules/${name}`, import.meta.url), "utf8")
    .split("\n").filter((line) => line && !line.startsWith("#"));
  assert.ok(lines.length > 0);
  return lines.map((line) => line.split(separator));
}

test("file names are made portable as the program does", () => {
  for (const [name, expected] of readCases("file-names.tsv", "\t")) {
    assert.equal(fileName(name), expected);
  }
});

test("edits are replayed on other groupings as the server does", () => {
  const images = [..."12345678"];
  const aboutA = { group: "a", groupSize: 3, witnesses: [..."123"], lastImage: 8 };
  const edits = {
    merge: { kind: "gather", ...aboutA, images: [..."123456"] },
    move: { kind: "gather", ...aboutA, images: ["4"] },
    split: { kind: "gather", group: "z", groupSize: 0, witnesses: [], images: ["1", "2"] },
    ungroup: { kind: "gather", group: null, groupSize: 0, witnesses: [], images: ["3"] },
    name: { kind: "name", ...aboutA, text: "Mine" },
  };
  for (const [edit, before, expected] of readCases("corrections.txt", / +/)) {
    const membersOf = (id) => images.filter((_, i) => before[i] === id);
    const found = [...new Set(before.replaceAll("-", ""))].sort().map((id) => ({ id, ids: membersOf(id), theme: null }));
    const { slots } = decidedGroups(found, membersOf("-"), [edits[edit]], { numberOf: Number, byCategory: false, otherTheme: null });
    const letters = images.map((image) => slots.find(({ members }) => members.has(image)) ?? { id: "-" })
      .map(({ id, name }) => (name ? id.toUpperCase() : id));
    assert.equal(letters.join(""), expected, `${edit} on ${before}`);
  }
});
