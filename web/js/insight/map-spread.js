// Moves overlapping images of a small map apart until each is visible. No DOM.

import { Slices } from "./slices.js";

/** @typedef {import("./map-points.js").MapPoints} MapPoints */

const ROUNDS = 80;
const GOLDEN_ANGLE = 2.4; // radians between the directions of coincident points

/** Larger maps are not spread, and start as dots. */
export const MAX_SPREAD = 4000;

/** The distance between neighbours on an evenly filled map. @param {{length: number}} points */
export const spacingOf = ({ length }) => 1.1 / Math.sqrt(Math.max(1, length));

/** Bucket the points into grid cells of width `distance`. @param {MapPoints} points @param {number} distance */
function cellsOf({ x, y, length }, distance) {
  /** @type {Map<number, number[]>} */
  const cells = new Map();
  for (let i = 0; i < length; i++) {
    const key = Math.floor(x[i] / distance) * 100_003 + Math.floor(y[i] / distance);
    const cell = cells.get(key);
    if (cell) {
      cell.push(i);
    } else {
      cells.set(key, [i]);
    }
  }
  return cells;
}

/**
 * Push two points apart, each by half of their overlap.
 * @param {MapPoints} points @param {number} i @param {number} j @param {number} distance
 */
function pushApart({ x, y }, i, j, distance) {
  let dx = x[j] - x[i];
  let dy = y[j] - y[i];
  let apart = Math.hypot(dx, dy);
  if (apart >= distance) {
    return false;
  }
  if (apart < 1e-6) {
    dx = Math.cos(GOLDEN_ANGLE * j);
    dy = Math.sin(GOLDEN_ANGLE * j);
    apart = 1;
  }
  const push = (distance - Math.min(apart, distance)) / 2 / apart || distance / 4;
  x[i] -= dx * push;
  y[i] -= dy * push;
  x[j] += dx * push;
  y[j] += dy * push;
  return true;
}

/** Move points apart, in place. @param {MapPoints} points */
export async function spread(points) {
  const slices = new Slices();
  const distance = spacingOf(points);
  let moved = points.length <= MAX_SPREAD;
  for (let round = 0; round < ROUNDS && moved; round++) {
    const cells = cellsOf(points, distance);
    await slices.rest();
    moved = false;
    for (const [key, cell] of cells) {
      for (const step of [0, 1, 100_002, 100_003, 100_004]) { // each pair of cells once
        const others = step === 0 ? cell : cells.get(key + step) ?? [];
        for (const i of cell) {
          for (const j of others) {
            if (step !== 0 || j > i) {
              moved = pushApart(points, i, j, distance) || moved;
            }
          }
        }
      }
    }
  }
}
