// SPDX-License-Identifier: Apache-2.0
// Sort orders for groups, and for an event's photos.

import { language } from "../i18n.js";

/** @typedef {import("./group.js").Group & {pinned?: boolean}} Group */

export const ORDERS = ["size", "name", "date", "certainty"];

/**
 * Pinned groups stay first; those without a name, date or score come last, the larger ones first.
 * @param {Group[]} groups the largest first
 * @param {string} order one of ORDERS
 * @param {(group: Group) => string} dateOf ISO 8601, or ""
 */
export function inOrder(groups, order, dateOf) {
  if (order === "size") {
    return groups;
  }
  const { compare } = new Intl.Collator(language, { numeric: true });
  const values = new Map(groups.map((group) =>
    [group, (order === "date" ? Date.parse(dateOf(group)) : group.score) || -Number.MAX_VALUE]));
  /** @type {(a: Group, b: Group) => number} */
  const before = order === "name"
    ? (a, b) => Number(!a.title) - Number(!b.title) || compare(a.title, b.title)
    : (a, b) => Number(values.get(b)) - Number(values.get(a));
  return [...groups].sort((a, b) => Number(!a.pinned) - Number(!b.pinned) || before(a, b));
}

/**
 * Photos of the same date are in the order of their files, and undated ones come last, as on the timeline.
 * @param {string[]} ids
 * @param {string[]} dates ISO 8601, or ""
 * @param {string[]} paths
 */
export function oldestFirst(ids, dates, paths) {
  /** @type {(path: string) => string} */
  const padded = (path) => path.replace(/\d+/g, (digits) => digits.padStart(20, "0"));
  return ids.map((id, index) => ({ id, key: `${dates[index] || "~"} ${padded(paths[index])}` }))
    .sort((a, b) => Number(a.key > b.key) - Number(a.key < b.key)).map(({ id }) => id);
}
