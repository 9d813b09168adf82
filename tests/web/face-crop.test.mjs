// SPDX-License-Identifier: Apache-2.0
// Covers are cropped around faces, and as sharp as the screen.

import assert from "node:assert/strict";
import { test } from "node:test";

import { windowStart } from "../../web/js/ui/face-crop.js";
import { sideFor } from "../../web/js/ui/sharp-cover.js";

test("the window is centred on the faces, within the picture", () => {
  assert.ok(Math.abs(windowStart([[0.3, 0.1], [0.5, 0.1]], 0.5) - 0.2) < 1e-9);
  assert.equal(windowStart([[0.85, 0.1]], 0.5), 0.5);
});

test("of faces that do not fit together, the larger is shown and the other is not cut", () => {
  const start = windowStart([[0.15, 0.1], [0.6, 0.2]], 0.5);
  assert.ok(start >= 0.3 && start <= 0.5, String(start));
});

test("a face that is wider than the window forbids cropping", () => {
  assert.equal(windowStart([[0.1, 0.8]], 0.5), null);
});

test("a cover gets more pixels only where its crop or the screen would stretch it", () => {
  const side = (naturalWidth, naturalHeight, frame, density) =>
    sideFor({ naturalWidth, naturalHeight, clientWidth: frame, clientHeight: frame }, density);
  assert.deepEqual([1, 2, 3].map((density) => side(320, 240, 244, density)), [0, 640, 960]);
  assert.deepEqual([side(320, 144, 244, 1), side(144, 320, 244, 3), side(320, 20, 244, 3)], [640, 2048, 2048]);
  assert.deepEqual([side(32, 32, 244, 2), side(0, 0, 244, 2), side(320, 240, 0, 2)], [0, 0, 0]);
});
