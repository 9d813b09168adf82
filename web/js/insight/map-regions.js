// Divides the map into regions: each grid cell belongs to the group that is densest there. No DOM.

import { Slices } from "./slices.js";

/**
 * @typedef {import("./map-points.js").MapPoints} MapPoints
 * @typedef {{size: number, extent: number, owner: Int32Array, strength: Float32Array,
 *   peaks: {x: number, y: number}[]}} Regions `size` cells a side, from -extent to extent. Each cell has a
 *   group index or -1, and a confidence from 0 to 1; `peaks` are the groups' densest points
 */

const SIZE = 180;
const EXTENT = 1.4;
const MAX_RADIUS = 11; // largest kernel radius
const FULL_DENSITY = 0.5; // density for full confidence

/** A radial kernel, row by row. @param {number} reach */
function radialKernel(reach) {
  const side = 2 * reach + 1;
  return Float32Array.from({ length: side * side }, (_, i) => {
    const x = i % side - reach;
    const y = Math.floor(i / side) - reach;
    return Math.exp(-3 * (x * x + y * y) / (reach * reach));
  });
}

/** The points in the order of their groups, and where each group begins. @param {MapPoints} points */
function byGroup({ group, groups, length }) {
  const starts = new Int32Array(groups.length + 2);
  for (let i = 0; i < length; i++) {
    starts[group[i] + 2]++;
  }
  for (let g = 1; g < starts.length; g++) {
    starts[g] += starts[g - 1];
  }
  const order = new Int32Array(length);
  const next = starts.slice();
  for (let i = 0; i < length; i++) {
    order[next[group[i] + 1]++] = i;
  }
  return { order, starts }; // Group g spans starts[g + 1] to starts[g + 2].
}

/** @param {MapPoints} points @returns {Promise<Regions>} */
export async function regionsOf(points) {
  const slices = new Slices();
  const reach = Math.round(Math.min(MAX_RADIUS, Math.max(2, 1.6 * SIZE / EXTENT / 2 / Math.sqrt(points.length || 1))));
  const weights = radialKernel(reach);
  const owner = new Int32Array(SIZE * SIZE).fill(-1);
  const strength = new Float32Array(SIZE * SIZE);
  const density = new Float32Array(SIZE * SIZE); // reused for each group
  const { order, starts } = byGroup(points);
  const cellOf = (/** @type {number} */ at) =>
    Math.max(0, Math.min(SIZE - 1, Math.floor((at / EXTENT + 1) / 2 * SIZE)));
  const placeOf = (/** @type {number} */ cell) => ((cell + 0.5) / SIZE * 2 - 1) * EXTENT;

  const peaks = [];
  for (let group = 0; group < points.groups.length; group++) {
    await slices.rest();
    /** @type {number[]} */
    const touched = [];
    for (let k = starts[group + 1]; k < starts[group + 2]; k++) {
      const column = cellOf(points.x[order[k]]);
      const row = cellOf(points.y[order[k]]);
      for (let dy = -reach, w = 0; dy <= reach; dy++) {
        for (let dx = -reach; dx <= reach; dx++, w++) {
          const x = column + dx;
          const y = row + dy;
          if (x >= 0 && x < SIZE && y >= 0 && y < SIZE) {
            const cell = y * SIZE + x;
            if (density[cell] === 0) {
              touched.push(cell);
            }
            density[cell] += weights[w];
          }
        }
      }
    }
    let peak = touched[0];
    for (const cell of touched) {
      if (density[cell] > density[peak]) {
        peak = cell;
      }
      if (density[cell] > strength[cell]) {
        strength[cell] = density[cell];
        owner[cell] = group;
      }
    }
    peaks.push({ x: placeOf(peak % SIZE), y: placeOf(Math.floor(peak / SIZE)) });
    touched.forEach((cell) => {
      density[cell] = 0;
    });
  }
  return { size: SIZE, extent: EXTENT, owner, peaks,
    strength: strength.map((value) => Math.min(1, value / FULL_DENSITY)) };
}
