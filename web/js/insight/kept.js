// SPDX-License-Identifier: Apache-2.0
// What the page keeps in this browser about a collection: how the reader looked at it.

/** The collection that was open last. It is kept under the empty id. */
export const LAST_COLLECTION = "last-collection";

/** @type {(what: string, collection: string) => string} */
const nameOf = (what, collection) => `${what}:${collection}`;

/**
 * What was kept last.
 * @template T
 * @param {string} what
 * @param {string} collection its id
 * @param {T} otherwise
 * @returns {T}
 */
export function kept(what, collection, otherwise) {
  try {
    return JSON.parse(localStorage.getItem(nameOf(what, collection)) ?? "null") ?? otherwise;
  } catch {
    return otherwise; // storage may be forbidden
  }
}

/**
 * Storage that is full or forbidden makes it last as long as the page.
 * @type {(what: string, collection: string, value: unknown) => void}
 */
export function keep(what, collection, value) {
  try {
    localStorage.setItem(nameOf(what, collection), JSON.stringify(value));
  } catch {
    // as said
  }
}
