// SPDX-License-Identifier: Apache-2.0
// Cells of different sizes: how they break into lines, and where each one lies.

import assert from "node:assert/strict";
import { test } from "node:test";

import { FlowLayout, justified, LEAST_SCALE, packed } from "../../web/js/ui/flow-layout.js";

const ROOM = { width: 430, gap: 10, height: 100 };
const squares = (count) => Array(count).fill(1);

test("photos keep their shapes, and fill every line but the last", () => {
  const shapes = Array.from({ length: 200 }, (_, i) => [1.5, 0.75, 1, 5, 0.2, 1.78, 1.33][i * i % 13 % 7]);
  for (const width of [150, 328, 1400]) {
    const lineFrom = justified(shapes, { ...ROOM, width });
    for (let start = 0; start < shapes.length;) {
      const { widths, height } = lineFrom(start, shapes.length);
      assert.ok(widths.length > 0);
      widths.forEach((one, i) => assert.equal(Math.round(one / shapes[start + i]), height));
      start += widths.length;
      const spare = width - widths.reduce((sum, one) => sum + ROOM.gap + one);
      assert.ok(spare > -1e-6 && (spare < 1e-6 || start === shapes.length), `${spare} px of ${width} are spare`);
    }
  }
});

test("a last line is not stretched, and shrinks if that saves another", () => {
  assert.deepEqual(justified(squares(2), { ...ROOM, below: 20 })(0, 2), { widths: [100, 100], height: 120 });
  assert.deepEqual(justified(squares(5), ROOM)(0, 5), { widths: Array(5).fill(78), height: 78 });
  assert.ok((ROOM.width - 5 * ROOM.gap) / 6 < LEAST_SCALE * ROOM.height);
  assert.deepEqual(justified(squares(6), ROOM)(0, 6), { widths: Array(4).fill(100), height: 100 });
});

test("a line takes the boxes that fit, at least one, and is as high as the highest", () => {
  const lineFrom = packed([[200, 50], [220, 80], [1, 90], [900, 30]].map(([width, height]) => ({ width, height })), ROOM);
  assert.deepEqual(lineFrom(0, 4), { widths: [200, 220], height: 80 });
  assert.deepEqual(lineFrom(0, 1), { widths: [200], height: 50 });
  assert.deepEqual(lineFrom(3, 4), { widths: [900], height: 30 });
});

test("a heading begins a line; cells are found by index, by height and from the cell above", () => {
  const heading = { start: 6, height: 40 };
  const layout = new FlowLayout({ ...ROOM, count: 9, headings: [heading], lineFrom: justified(squares(9), ROOM) }); // 4, 2 and 3
  assert.equal(layout.height, 370);
  assert.deepEqual(layout.cellOf(7), { x: 110, y: 260, top: 220, width: 100, height: 100 });
  assert.deepEqual([[-50, -1], [-50, 0], [110, 219], [100, 999], [370, 999]].map((range) => layout.itemsBetween(...range)),
    [[0, 0], [0, 4], [4, 6], [0, 9], [0, 0]]);
  assert.deepEqual(layout.headingsBetween(0, 219), []);
  assert.deepEqual(layout.headingsBetween(0, 220), [{ heading, x: 0, y: 220, width: 430 }]);
  assert.deepEqual([[1, 1], [3, 1], [2, 2], [8, -9], [7, 1]].map((step) => layout.itemBelow(...step)), [5, 5, 8, 2, 7]);
});

test("a layout without cells is empty", () => {
  const layout = new FlowLayout({ ...ROOM, count: 0, lineFrom: justified([], ROOM) });
  assert.deepEqual([layout.height, layout.itemsBetween(0, 900), layout.headingsBetween(0, 900)], [0, [0, 0], []]);
});
