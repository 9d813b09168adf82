// SPDX-License-Identifier: Apache-2.0
// Saving a one-off result as a collection: the decisions that preserve its groups.

import assert from "node:assert/strict";
import { test } from "node:test";

import { planDecisions, settingsOf } from "../../web/js/collection/keeping.js";
import { stopsOf } from "../../web/js/collection/slider-stops.js";

const group = (ids, title = "") => ({ ids: [...ids], renamed: title !== "", title });
const numbers = new Map([..."abcdefgh"].map((id, i) => [id, i + 1]));
const kept = (...members) => members.map((images, id) => ({ id, members: images }));

/** Where each image is after the plan. */
function applied({ steps, alone }, groups) {
  const places = new Map(groups.flatMap(({ id, members }) => members.map((image) => [image, id])));
  steps.forEach(({ group: to, images }, i) => images.forEach((image) => places.set(image, to ?? `new ${i}`)));
  alone.forEach((image) => places.delete(image));
  const lots = new Map();
  for (const [image, place] of [...places].sort(([a], [b]) => a - b)) {
    lots.set(place, [...lots.get(place) ?? [], image]);
  }
  return [...lots.values()].map((images) => images.join("")).sort();
}

test("where the server groups alike, only names are decided", () => {
  const shown = { clusters: [group("abc", "Zoo"), group("de")], unclustered: ["f"] };
  assert.deepEqual(planDecisions(shown, numbers, kept([4, 5], [1, 2, 3])),
    { steps: [{ group: 1, images: [], name: "Zoo" }], alone: [] });
});

test("merges, moves and images on their own go along", () => {
  const shown = { clusters: [group("abcde"), group("fg", "Two")], unclustered: ["h"] };
  const groups = kept([1, 2, 3], [4, 5, 8], [6], [7]);
  const plan = planDecisions(shown, numbers, groups);
  assert.deepEqual(applied(plan, groups), ["12345", "67"]);
  assert.deepEqual(plan.alone, [8]);
  assert.equal(plan.steps.find(({ name }) => name === "Two").group, 2);
});

test("a group that was split is a new one on the server", () => {
  const shown = { clusters: [group("abc"), group("de")], unclustered: [] };
  const groups = kept([1, 2, 3, 4, 5]);
  const plan = planDecisions(shown, numbers, groups);
  assert.deepEqual(plan.steps, [{ group: null, images: [4, 5], name: null }]);
  assert.deepEqual(applied(plan, groups), ["123", "45"]);
});

test("images that the server refused are left out", () => {
  const shown = { clusters: [group("ax"), group("yz", "Gone")], unclustered: ["w"] };
  assert.deepEqual(planDecisions(shown, numbers, kept([1])), { steps: [], alone: [] });
});

test("the slider keeps its level, and its stops until images are added", () => {
  const cut = { levels: [1, 2, 4, 8, 16], levelIndex: 1, chosenLevelIndex: 2, finestLevelIndex: 3, size: 16 };
  const options = { strategy: "auto", clusters: "", noise: "group" };
  const unmoved = { strategy: "auto", noise: "group", slider: "16 -1 -0.5 0 0.5" };
  assert.deepEqual(settingsOf(cut, options), { ...unmoved, granularity: "-0.5" });
  assert.deepEqual(settingsOf({ ...cut, levelIndex: 2 }, options), unmoved);
  assert.deepEqual(stopsOf(unmoved, 16), [-1, -0.5, 0, 0.5]);
  assert.deepEqual(stopsOf(unmoved, 17), stopsOf({}, 17));
  assert.deepEqual(settingsOf({ ...cut, levelIndex: 3, byEvent: true }, {}), { granularity: "0.5" });
});
