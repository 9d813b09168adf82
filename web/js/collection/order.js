// Sort orders for groups, and for an event's photos.

import { language } from "../i18n.js";

/** @typedef {import("./group.js").Group & {pinned?: boolean}} Group */

export const ORDERS = ["size", "similar", "name", "date", "certainty"];

/**
 * Pinned groups stay first; those without a name, date or score come last, the larger ones first.
 * @param {Group[]} groups the largest first
 * @param {string} order one of ORDERS, except "similar"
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
 * Pinned groups first, then theme by theme, and within a theme by rank.
 * @param {Group[]} groups
 * @param {{groups: Group[]}[]} themes
 * @param {(group: Group) => number} rankOf
 */
export function similarTogether(groups, themes, rankOf) {
  const homes = new Map(themes.flatMap((theme, index) => theme.groups.map(({ key }) => [key, index])));
  const homeOf = (/** @type {Group} */ { key, pinned }) => (pinned ? -1 : homes.get(key) ?? themes.length);
  return [...groups].sort((a, b) => homeOf(a) - homeOf(b) || rankOf(a) - rankOf(b));
}

/**
 * Walk over the similarity map from its leftmost group, always to the nearest one that is left.
 * @param {import("../insight/map-points.js").Place[]} places
 * @returns {Map<number, number>} for each grouped image, the step that reaches its group
 */
export function ranksOnMap(places) {
  /** @type {Map<number|null, {x: number, y: number, images: number[]}>} */
  const centres = new Map();
  for (const [image, x, y, group] of places) {
    const centre = centres.get(group) ?? { x: 0, y: 0, images: [] };
    const count = centre.images.push(image);
    centre.x += (x - centre.x) / count;
    centre.y += (y - centre.y) / count;
    centres.set(group, centre);
  }
  centres.delete(null);
  const rest = [...centres.values()].sort((a, b) => a.x - b.x);
  const ranks = new Map();
  for (let step = 0, next = 0; rest.length > 0; step++) {
    const [{ x, y, images }] = rest.splice(next, 1);
    images.forEach((image) => ranks.set(image, step));
    const distances = rest.map((other) => (other.x - x) ** 2 + (other.y - y) ** 2);
    next = distances.reduce((best, distance, index) => (distance < distances[best] ? index : best), 0);
  }
  return ranks;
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
