// SPDX-License-Identifier: Apache-2.0
// Rules that both the page and the program implement, checked on the cases that the C tests use.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { corrected } from "../../web/js/collection/corrections.js";
import { makeGroup } from "../../web/js/collection/group.js";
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
  const group = (key, ids) => makeGroup({ key, ids: [...ids] });
  const edits = {
    merge: { ids: [..."123456"], group: group("a", "123456") },
    move: { ids: ["4"], group: group("a", "1234") },
    split: { ids: ["1", "2"], group: group("z", "12"), isApart: true },
    ungroup: { ids: ["3"], group: null },
  };
  // The page and the server may choose different keys, so compare only which images are together.
  const partition = (keys) => [...keys].map((key) => (key === "-" ? -1 : keys.indexOf(key)));
  for (const [edit, before, expected] of readCases("corrections.txt", / +/)) {
    const membersOf = (key) => images.filter((_, i) => before[i] === key);
    const groups = [...new Set(before.replaceAll("-", ""))].map((key) => group(key, membersOf(key)));
    const after = corrected({ groups, unclustered: membersOf("-") }, edits[edit]);
    const keys = images.map((id) => after.groups.find(({ ids }) => ids.includes(id))?.key ?? "-");
    assert.deepEqual(partition(keys), partition(expected), `${edit} on ${before}`);
  }
});
