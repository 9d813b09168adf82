// SPDX-License-Identifier: Apache-2.0
// The decisions that answers in the clean-up view lead to.

import assert from "node:assert/strict";
import { test } from "node:test";

import { asideOf, favouritesOf } from "../../web/js/collection/kept-state.js";
import { cullOf, decisionOf } from "../../web/js/insight/clean-up.js";

const burst = (changed) => ({ section: "bursts", shots: [{ images: [2, 3] }, { images: [1] }, { images: [4], changed }] });

test("all files of a shot go together, and come back together", () => {
  const first = decisionOf(burst(false), new Set([4]), new Set());
  assert.deepEqual(first, cullOf([[2, 4], [3, 4], [1, 4], [4, 4]]));
  assert.deepEqual(decisionOf(burst(false), new Set([2]), asideOf([first])), cullOf([[2, 2], [3, 3], [1, 2], [4, 2]]));
});

test("a changed file stays, and nothing goes in its favour", () => {
  assert.deepEqual(asideOf([decisionOf(burst(true), new Set([4]), new Set())]), new Set());
  assert.deepEqual(asideOf([decisionOf(burst(true), new Set([2]), new Set())]), new Set([1]));
});

test("keeping a bad shot restores it, unless that is undone", () => {
  const question = { section: "bad_shots", shots: [{ images: [7] }] };
  const [aside, fine] = [[], [7]].map((stay) => decisionOf(question, new Set(stay), new Set()));
  assert.deepEqual(asideOf([aside, fine]), new Set());
  assert.deepEqual(asideOf([aside, { ...fine, undone: true }]), new Set([7]));
});

test("a favourite comes back from being set aside, and the last mark counts", () => {
  const [on, off] = ["yes", null].map((text) => ({ kind: "favourite", images: [7], text }));
  const aside = { kind: "cull", images: [7] };
  assert.deepEqual([on, off].map((mark) => asideOf([aside, mark]).has(7)), [false, true]);
  assert.deepEqual([[on], [on, off], [on, { ...off, undone: true }]].map((log) => favouritesOf(log).has(7)), [true, false, true]);
  assert.equal(favouritesOf([on]).has(8), false);
});
