// SPDX-License-Identifier: Apache-2.0
// Covers are cropped around faces.

import assert from "node:assert/strict";
import { test } from "node:test";

import { windowStart } from "../../web/js/ui/face-crop.js";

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
