// Where the cells of a virtual grid lie if they differ in size. No DOM; all lengths are in px.

import { lastPassing } from "./grid-layout.js";

/**
 * @typedef {{widths: number[], height: number}} Line the cells that lie side by side
 * @typedef {(start: number, end: number) => Line} LineMaker takes at least one of the items from `start` to before `end`
 */

/** Photos may shrink to this share of their height, if that saves a line. */
export const LEAST_SCALE = 0.72;

/**
 * Lines of photos that keep their shapes and fill the width, each as near to the wanted height as it can be.
 * The last line is not stretched.
 * @param {number[]} shapes width by height
 * @param {{width: number, gap: number, height: number, below?: number}} room `below` each photo, for a caption
 * @returns {LineMaker}
 */
export const justified = (shapes, { width, gap, height: wanted, below = 0 }) => (start, end) => {
  let [next, sum, height] = [start, 0, Infinity];
  const heightWith = (/** @type {number} */ last, /** @type {number} */ all) => (width - gap * (last - start)) / all;
  const endsHere = end - start < width / gap && heightWith(end - 1, shapes.slice(start, end).reduce((a, b) => a + b)) >= LEAST_SCALE * wanted;
  while (next < end && (endsHere || height > wanted)) {
    const lower = heightWith(next, sum + shapes[next]);
    if (!endsHere && lower < wanted && wanted / lower > height / wanted) {
      break;
    }
    [sum, height] = [sum + shapes[next++], lower];
  }
  height = next === end ? Math.min(height, wanted) : height;
  return { widths: shapes.slice(start, next).map((shape) => shape * height), height: Math.round(height) + below };
};

/**
 * Lines with as many boxes as fit.
 * @param {{width: number, height: number}[]} boxes
 * @param {{width: number, gap: number}} room
 * @returns {LineMaker}
 */
export const packed = (boxes, { width, gap }) => (start, end) => {
  let [next, used] = [start + 1, boxes[start].width];
  while (next < end && used + gap + boxes[next].width <= width) {
    used += gap + boxes[next++].width;
  }
  const taken = boxes.slice(start, next);
  return { widths: taken.map((box) => box.width), height: Math.max(...taken.map((box) => box.height)) };
};

/**
 * It answers the same questions as a GridLayout.
 * @template {import("./grid-layout.js").Heading} H
 */
export class FlowLayout {
  /** @type {(Line & {start: number, top: number, y: number, heading?: H})[]} `top` is above the heading, `y` below */
  #lines = [];
  #width;
  #gap;
  /** With the gap below the last line. */
  height = 0;

  /** @param {{count: number, width: number, gap: number, headings?: H[], lineFrom: LineMaker}} flow headings by start */
  constructor({ count, width, gap, headings = [], lineFrom }) {
    this.#width = width;
    this.#gap = gap;
    for (let start = 0, next = 0; start < count;) {
      const heading = headings[next]?.start === start ? headings[next++] : undefined;
      const line = lineFrom(start, headings[next]?.start ?? count);
      const y = this.height + (heading?.height ?? 0);
      this.#lines.push({ ...line, start, top: this.height, y, heading });
      this.height = y + line.height + gap;
      start += line.widths.length;
    }
  }

  /** @param {number} y */
  #lineAt(y) {
    return lastPassing(this.#lines, ({ top }) => top <= y);
  }

  /** @param {number} index */
  #lineOf(index) {
    return lastPassing(this.#lines, ({ start }) => start <= index);
  }

  /** @param {number} index */
  cellOf(index) {
    const { start, widths, height, y, top } = this.#lines[this.#lineOf(index)];
    const x = widths.slice(0, index - start).reduce((sum, width) => sum + width + this.#gap, 0);
    return { x, y, top, width: widths[index - start], height };
  }

  /** The items of the lines between two heights, as [from, to). @param {number} top @param {number} bottom */
  itemsBetween(top, bottom) {
    const [first, last] = [top, bottom].map((y) => this.#lines[this.#lineAt(y)]);
    return bottom < 0 || top >= this.height || !last ? [0, 0] : [first.start, last.start + last.widths.length];
  }

  /** @param {number} top @param {number} bottom */
  headingsBetween(top, bottom) {
    return this.#lines.slice(this.#lineAt(top), this.#lineAt(bottom) + 1)
      .flatMap(({ heading, top: y }) => (heading ? { heading, x: 0, y, width: this.#width } : []));
  }

  /** The item `lines` below another (above if negative), clamped to the grid. @param {number} index @param {number} lines */
  itemBelow(index, lines) {
    const from = this.cellOf(index);
    const { start, widths } = this.#lines[Math.max(0, Math.min(this.#lines.length - 1, this.#lineOf(index) + lines))];
    return start + lastPassing([...widths.keys()], (i) => this.cellOf(start + i).x <= from.x + from.width / 2);
  }
}
