// View preferences per collection, stored in the browser.

/** The last open collection, stored under the empty id. */
export const LAST_COLLECTION = "last-collection";

/** Whether groups are rows rather than cards, stored under the empty id. */
export const ROWS = "rows";

/** @type {(what: string, collection: string) => string} */
const nameOf = (what, collection) => `${what}:${collection}`;

/**
 * @template T
 * @param {string} what
 * @param {string} collection
 * @param {T} otherwise
 * @returns {T}
 */
export function kept(what, collection, otherwise) {
  try {
    return JSON.parse(localStorage.getItem(nameOf(what, collection)) ?? "null") ?? otherwise;
  } catch {
    return otherwise; // Storage may be blocked.
  }
}

/** @type {(what: string, collection: string, value: unknown) => void} */
export function keep(what, collection, value) {
  try {
    localStorage.setItem(nameOf(what, collection), JSON.stringify(value));
  } catch {
    // Storage may be full or blocked.
  }
}
