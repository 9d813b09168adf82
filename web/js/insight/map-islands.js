// Gives each group an island of its own on the map. Categories such as colours cut across the subjects,
// so among similar photos their names would stand over photos of other categories. No DOM.

import { spacingOf } from "./map-spread.js";

/**
 * @typedef {import("./map-points.js").MapPoints} MapPoints
 * @typedef {import("./map-points.js").Point} Point
 */

const LONG_SIDE = 2; // a map is from -1 to 1
const SHAPE = 1.8; // its longer side, in shorter sides
const MIN_GAP = 0.08; // room for a name, however small the photos are

/** The points of each group, and last the ungrouped ones. @param {MapPoints} points */
function membersOf({ group, groups }) {
  const members = Array.from({ length: groups.length + 1 }, () => /** @type {number[]} */ ([]));
  group.forEach((index, i) => members.at(index)?.push(i));
  return members.filter(({ length }) => length > 0);
}

/**
 * Move the points, in place. Within an island, similar photos stay close together.
 * @param {MapPoints} points @param {boolean} isLandscape
 * @returns {Point[]} the middle of each group's top row
 */
export function makeIslands(points, isLandscape) {
  const { x, y } = points;
  const spacing = spacingOf(points);
  const gap = Math.max(spacing, MIN_GAP);
  const islands = membersOf(points).map((members) => {
    const columns = Math.ceil(Math.sqrt(members.length));
    return { members, columns, width: columns * spacing + gap, height: Math.ceil(members.length / columns) * spacing + gap };
  });
  const area = islands.reduce((sum, { width, height }) => sum + width * height, 0);
  const lineWidth = Math.sqrt(area * (isLandscape ? SHAPE : 1 / SHAPE));
  let [left, top, bottom] = [0, 0, 0];
  const heads = islands.map(({ members, columns, width, height }) => {
    if (left + width / 2 > lineWidth) {
      [left, top] = [0, bottom];
    }
    members.sort((a, b) => y[a] - y[b]);
    for (let row = 0; row * columns < members.length; row++) {
      for (const [column, i] of members.slice(row * columns, (row + 1) * columns).sort((a, b) => x[a] - x[b]).entries()) {
        [x[i], y[i]] = [left + column * spacing, top + row * spacing];
      }
    }
    const head = { x: left + (columns - 1) * spacing / 2, y: top };
    [left, bottom] = [left + width, Math.max(bottom, top + height)];
    return head;
  });
  const box = points.boxOf();
  const scale = Math.min(1, LONG_SIDE / Math.max(box.right, box.bottom));
  const centred = (/** @type {number} */ value, /** @type {number} */ end) => (value - end / 2) * scale;
  for (let i = 0; i < points.length; i++) {
    [x[i], y[i]] = [centred(x[i], box.right), centred(y[i], box.bottom)];
  }
  return heads.slice(0, points.groups.length).map((head) => ({ x: centred(head.x, box.right), y: centred(head.y, box.bottom) }));
}
