// Where the cells and headings of a virtual grid lie. No DOM; all lengths are in px.

/**
 * @typedef {object} Heading
 * @property {number} start index of the first item below it
 * @property {number} height
 * @property {boolean} [inline] its items may share a row with those before them, if they all fit.
 *   Where two headings have the same start, the inline one comes second.
 */

/**
 * Whole rows of consecutive items. `top` is above its headings, `y` at its first row.
 * @template H
 * @typedef {{start: number, end: number, top: number, y: number,
 *   headings: {heading: H, column: number, span: number, y: number}[]}} Band
 */

/** Browsers cap the height of an element: Chromium at 33.5 million device pixels. */
export const MAX_HEIGHT = 10_000_000;

/**
 * The index of the last item that passes, or 0. Those that pass must come first.
 * @type {<T>(items: T[], passes: (item: T) => boolean) => number}
 */
export function lastPassing(items, passes) {
  let [low, high] = [0, items.length];
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    [low, high] = passes(items[middle]) ? [middle, high] : [low, middle];
  }
  return low;
}

/** @template {Heading} H */
export class GridLayout {
  /** @type {Band<H>[]} */
  #bands = [{ start: 0, end: 0, top: 0, y: 0, headings: [] }];
  #columns;
  #rowStep;

  /** @param {{count: number, columns: number, rowStep: number, headings?: H[]}} grid headings by start */
  constructor({ count, columns, rowStep, headings = [] }) {
    this.#columns = columns;
    this.#rowStep = rowStep;
    this.#bands[0].end = headings[0]?.start ?? count;
    headings.forEach((heading, i) => this.#add(heading, headings[i + 1]?.start ?? count));
    this.height = this.#bottomOf(this.#bands[this.#bands.length - 1]);
  }

  /** @param {Band<H>} band */
  #bottomOf({ start, end, y }) {
    return y + Math.ceil((end - start) / this.#columns) * this.#rowStep;
  }

  /** @param {H} heading @param {number} end the index after the last item */
  #add(heading, end) {
    let band = this.#bands[this.#bands.length - 1];
    const left = band.headings.at(-1);
    const column = band.end - band.start;
    if (column > 0 && heading.inline && left?.heading.inline && end - band.start <= this.#columns) {
      left.span = column - left.column;
      band.headings.push({ heading, column, span: this.#columns - column, y: left.y });
    } else {
      if (column > 0) {
        const top = this.#bottomOf(band);
        band = { start: heading.start, end, top, y: top, headings: [] };
        this.#bands.push(band);
      }
      band.headings.push({ heading, column: 0, span: this.#columns, y: band.y });
      band.y += heading.height;
    }
    band.end = end;
  }

  /** @param {number} y */
  #bandAt(y) {
    return lastPassing(this.#bands, ({ top }) => top <= y);
  }

  /** Where an item lies; `top` includes the headings right above its row. @param {number} index */
  cellOf(index) {
    const band = this.#bands[lastPassing(this.#bands, ({ start }) => start <= index)];
    const row = Math.floor((index - band.start) / this.#columns);
    const y = band.y + row * this.#rowStep;
    return { column: (index - band.start) % this.#columns, y, top: row === 0 ? band.top : y };
  }

  /** The items of the row at a height, or of the nearest row, as [from, to). @param {number} y */
  rowAt(y) {
    const { start, end, y: first } = this.#bands[this.#bandAt(y)];
    const rows = Math.ceil((end - start) / this.#columns);
    const row = Math.max(0, Math.min(rows - 1, Math.floor((y - first) / this.#rowStep)));
    const from = start + row * this.#columns;
    return [from, Math.min(end, from + this.#columns)];
  }

  /** The items of the rows between two heights, as [from, to). @param {number} top @param {number} bottom */
  itemsBetween(top, bottom) {
    return bottom < 0 || top >= this.height ? [0, 0] : [this.rowAt(top)[0], this.rowAt(bottom)[1]];
  }

  /** @param {number} top @param {number} bottom */
  headingsBetween(top, bottom) {
    return this.#bands.slice(this.#bandAt(top), this.#bandAt(bottom) + 1).flatMap(({ headings }) => headings)
      .filter(({ heading, y }) => y + heading.height > top && y <= bottom);
  }

  /**
   * The item `rows` below another (above if negative), clamped to the grid.
   * @param {number} index @param {number} rows
   */
  itemBelow(index, rows) {
    const { column } = this.cellOf(index);
    let found = index;
    for (let left = Math.abs(rows); left > 0; left--) {
      const { y, top } = this.cellOf(found);
      const next = rows > 0 ? y + this.#rowStep + 1 : top - 1;
      if (next < 0 || next >= this.height) {
        break;
      }
      const [from, to] = this.rowAt(next);
      found = Math.min(from + column, to - 1);
    }
    return found;
  }
}
