// When to repeat a text search whose best candidates the server is still embedding.

const FIRST_MS = 700;
const LONGEST_MS = 10000;

export class Refinement {
  #pending = 0;
  #waitMs = FIRST_MS;

  /**
   * The time until the next search, which doubles while the server makes no progress.
   * @param {number} pending from the latest response
   * @returns {number|null} null: there is nothing to wait for
   */
  next(pending) {
    this.#waitMs = pending === this.#pending ? Math.min(2 * this.#waitMs, LONGEST_MS) : FIRST_MS;
    this.#pending = pending;
    return pending > 0 ? this.#waitMs : null;
  }
}

/** @type {(a: {id: number}[], b: {id: number}[]) => boolean} */
export const isSameOrder = (a, b) => a.length === b.length && a.every(({ id }, index) => id === b[index].id);

/** @typedef {import("../api/collections.js").BackgroundPass} BackgroundPass */

/** @type {(pass: BackgroundPass|null) => pass is BackgroundPass} */
export const isRunning = (pass) => pass !== null && pass.done < pass.total;
