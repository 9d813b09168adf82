// SPDX-License-Identifier: Apache-2.0
// Saving a one-off result as a collection: its decisions and settings as the server takes them.

import assert from "node:assert/strict";
import { test } from "node:test";

import { requestOf } from "../../web/js/collection/keeping.js";
import { sliderSettings, stopsOf } from "../../web/js/collection/slider-stops.js";

const numbers = new Map([..."abcd"].map((id, i) => [id, i + 1]));
const stored = { grouping: 2, groups: new Map([["first", 0], ["second", 1]]) };
const sent = (decision) => JSON.parse(JSON.stringify(requestOf({ lastImage: 3, ...decision }, stored, numbers, (id) => numbers.get(id))));
const about = (group, ids) => ({ group, groupSize: ids.length, witnesses: [...ids] });

test("a decision is sent with its own witnesses, and without a group that the stored cut lacks", () => {
  assert.deepEqual(sent({ kind: "gather", ...about("first", "ab"), images: [..."abc"], groups: ["second", "other"] }),
    { kind: "gather", grouping: 2, last_image: 3, group: 0, witnesses: [1, 2], group_size: 2, images: [1, 2, 3], groups: [1] });
  assert.deepEqual(sent({ kind: "name", ...about("other", "ac"), text: "Zoo" }),
    { kind: "name", grouping: 2, last_image: 3, witnesses: [1, 3], group_size: 2, text: "Zoo" });
});

test("images that the server refused are left out", () => {
  assert.deepEqual(sent({ kind: "gather", ...about("u0", ""), images: [..."ax"], text: "" }),
    { kind: "gather", grouping: 2, last_image: 3, into: "new", images: [1] });
  assert.equal(sent({ kind: "gather", ...about("first", "ab"), images: ["x"] }), null);
  assert.equal(sent({ kind: "name", ...about("other", "xy"), text: "Gone" }), null);
});

test("the slider keeps its level, and its stops until images are added", () => {
  const cut = { levels: [1, 2, 4, 8, 16], levelIndex: 1, chosenLevelIndex: 2, finestLevelIndex: 3, size: 16 };
  const unmoved = { slider: "16 -1 -0.5 0 0.5" };
  assert.deepEqual(sliderSettings(cut), { ...unmoved, granularity: "-0.5" });
  assert.deepEqual(sliderSettings({ ...cut, levelIndex: 2 }), unmoved);
  assert.deepEqual(stopsOf(unmoved, 16), [-1, -0.5, 0, 0.5]);
  assert.deepEqual(stopsOf(unmoved, 17), stopsOf({}, 17));
  assert.deepEqual(sliderSettings({ ...cut, levelIndex: 3, byEvent: true }), { granularity: "0.5" });
});
