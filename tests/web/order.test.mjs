// SPDX-License-Identifier: Apache-2.0
// The sort orders of groups.

import assert from "node:assert/strict";
import { test } from "node:test";

import { inOrder, oldestFirst, ranksOnMap, similarTogether } from "../../web/js/collection/order.js";

test("pinned groups come first in every order, those that lack what it goes by last", () => {
  const groups = [{ key: "p", title: "Zoo", score: 0.1, date: "", pinned: true },
    { key: "a", title: "", score: null, date: "" },
    { key: "b", title: "Éire 10", score: 0.5, date: "2024-05-01T10:00:00" },
    { key: "c", title: "eire 9", score: 0.4, date: "1965-05-01T10:00:00" },
    { key: "d", title: "Farm", score: 0.9, date: "2020-05-01T10:00:00" }];
  for (const [order, keys] of Object.entries({ size: "pabcd", name: "pcbda", date: "pbdca", certainty: "pdbca" })) {
    assert.equal(inOrder(groups, order, ({ date }) => date).map(({ key }) => key).join(""), keys, order);
  }
});

test("in an event, photos of one date are in the order of their files, and undated ones last", () => {
  const paths = ["10.jpg", "3.jpg", "9.jpg", "1.jpg", "2.jpg"];
  assert.deepEqual(oldestFirst(paths, ["2022-07-01T10:00:00", "", "2022-07-01T10:00:00", "2022-07-03T10:00:00", "2022"], paths),
    ["2.jpg", "9.jpg", "10.jpg", "1.jpg", "3.jpg"]);
});

test("similar groups are sorted by theme and then by rank, after the pinned ones", () => {
  const [a, b, c, p] = [{ key: "a", rank: 1 }, { key: "b", rank: 3 }, { key: "c", rank: 2 }, { key: "p", rank: 4, pinned: true }];
  assert.deepEqual(similarTogether([a, b, c, p], [{ groups: [b, c] }, { groups: [a, p] }], ({ rank }) => rank), [p, c, b, a]);
  assert.deepEqual(similarTogether([a, b, c], [], ({ rank }) => rank), [a, c, b]);
});

test("groups whose centres are close on the map get consecutive ranks", () => {
  const places = [[1, -0.1, 1, 7], [2, -1, -1, 8], [3, 0.6, -1, 8], [4, 0.1, 1, 9], [5, -0.1, -1, 6], [6, 0, 0, null]];
  assert.deepEqual([...ranksOnMap(places)], [[2, 0], [3, 0], [5, 1], [1, 2], [4, 3]]);
});
