// SPDX-License-Identifier: Apache-2.0
// The layout of virtual grids, and the timeline's days and months that it is given.

import assert from "node:assert/strict";
import { test } from "node:test";

import { formatPeriod, Timeline } from "../../web/js/insight/timeline.js";
import { GridLayout } from "../../web/js/ui/grid-layout.js";

const day = (start) => ({ start, height: 10, inline: true });
const month = (start) => ({ start, height: 30 });

test("without headings, rows follow one another", () => {
  const layout = new GridLayout({ count: 10, columns: 4, rowStep: 100 });
  assert.equal(layout.height, 300);
  assert.deepEqual(layout.cellOf(6), { column: 2, y: 100, top: 100 });
  assert.deepEqual(layout.itemsBetween(150, 900), [4, 10]);
  assert.deepEqual([layout.itemsBetween(-50, -1), layout.itemsBetween(300, 400)], [[0, 0], [0, 0]]);
  assert.deepEqual([layout.itemBelow(7, 1), layout.itemBelow(9, 1), layout.itemBelow(9, -5)], [9, 9, 1]);
  assert.deepEqual(new GridLayout({ count: 0, columns: 4, rowStep: 100 }).itemsBetween(0, 100), [0, 0]);
});

test("short days share a row, but not across months", () => {
  const layout = new GridLayout({ count: 10, columns: 4, rowStep: 100,
    headings: [month(0), day(0), day(1), day(3), day(8), month(9), day(9)] });
  assert.deepEqual(layout.headingsBetween(0, layout.height).map(({ column, span, y }) => [column, span, y]),
    [[0, 4, 0], [0, 1, 30], [1, 3, 30], [0, 4, 140], [0, 4, 350], [0, 4, 460], [0, 4, 490]]);
  assert.deepEqual(layout.cellOf(2), { column: 2, y: 40, top: 0 });
  assert.equal(layout.itemBelow(2, 1), 5);
});

test("in random layouts nothing overlaps, and each item is found where it lies", () => {
  let seed = 1;
  const random = (below) => (seed = seed * 48271 % 2147483647) % below;
  for (let round = 0; round < 200; round++) {
    const headings = [];
    let count = random(3);
    for (let days = random(20); days > 0; days--) {
      headings.push(...(random(4) ? [] : [month(count)]), day(count));
      count += 1 + random(9);
    }
    const columns = 1 + random(6);
    const layout = new GridLayout({ count, columns, rowStep: 100, headings });
    const cells = Array.from({ length: count }, (_, index) => layout.cellOf(index));
    const placed = layout.headingsBetween(0, layout.height);
    const boxes = [...cells.map(({ column, y }) => ({ column, span: 1, y, height: 100 })),
      ...placed.map(({ column, span, y, heading }) => ({ column, span, y, height: heading.height }))];
    assert.equal(placed.length, headings.length);
    boxes.forEach((a, i) => {
      assert.ok(a.column + a.span <= columns && a.y + a.height <= layout.height);
      assert.ok(boxes.slice(0, i).every((b) => a.y >= b.y + b.height || b.y >= a.y + a.height
        || a.column >= b.column + b.span || b.column >= a.column + a.span));
    });
    cells.forEach(({ column, y, top }, index) => {
      assert.deepEqual([layout.rowAt(top)[0], layout.rowAt(y + 99)[0]], [index - column, index - column]);
    });
  }
});

test("days are joined into months, and undated images come last", () => {
  const timeline = new Timeline([["2025-07-14", 5, 4], ["2025-07-01", 3], ["2025-01-01", 7], ["2024-07-31", 9], [null, 1]]
    .map(([date, ...members]) => ({ date, members, group: null, place_name: null })), (id) => id !== "7");
  assert.deepEqual(timeline.ids, ["5", "4", "3", "9", "1"]);
  assert.deepEqual(timeline.months.map(Object.values), [["2025-07", 0, 3], ["2024-07", 3, 4], [null, 4, 5]]);
  assert.deepEqual([timeline.dayOf(1).date, timeline.dayOf(2).date, timeline.monthOf(3)], ["2025-07-14", "2025-07-01", 1]);
});

test("photos that only their folder dates stand apart from the day's others", () => {
  const { ids, days, months } = new Timeline([{ date: "2025-07-14", members: [5, 4, 3], inferred: [4], group: null, place_name: null }]);
  assert.deepEqual([ids, days.map(({ end, isInferred }) => [end, isInferred]), months.length], [["5", "3", "4"], [[2, false], [3, true]], 1]);
});

test("dates do not move with the reader's time zone", () => {
  process.env.TZ = "America/Los_Angeles";
  assert.equal(formatPeriod("2025-01", "month", "pt"), "Janeiro de 2025");
  assert.equal(formatPeriod("2025-01-01", "full", "en-GB"), "1 January 2025");
});
