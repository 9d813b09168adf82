// What the user can do to a result. Each edit makes a new state of an old one and shares with it
// all that stays the same.

import { corrected, takenOut } from "./corrections.js";
import { largestFirst } from "./cuts.js";
import { changed, makeGroup, renamed, united, withMore } from "./group.js";

/**
 * @typedef {object} State
 * @property {number} level index into the levels
 * @property {import("./group.js").Group[]} groups the largest first
 * @property {string[]} unclustered
 * @property {Map<string, string>} names that the user gave at this and other levels, by key
 * @property {import("./corrections.js").Correction[]} corrections moves and merges, in their order
 * @property {boolean} rearranged there are some
 * @property {import("./themes.js").ThemeEdit[]} themeEdits in their order
 */

/**
 * @typedef {object} Step
 * @property {State} state
 * @property {{kind: string, count: number, title?: string, key?: string}} action what was done, for
 *   texts; `count` is of images, for merges of groups, for levels of clusters
 */

const places = new WeakMap(); // state -> Map id -> key

/** @returns {string|null} the key of the group that an image is in */
export function placeOf(state, id) {
  if (!places.has(state)) {
    const keys = new Map();
    for (const group of state.groups) {
      group.ids.forEach((member) => keys.set(member, group.key));
    }
    places.set(state, keys);
  }
  return places.get(state).get(id) ?? null;
}

/** @returns {State} a level before any edit */
export function cutState(cutter, level) {
  return { level, ...cutter.cut(level), names: new Map(), corrections: [], rearranged: false, themeEdits: [] };
}

const givenName = (group) => (group.renamed ? group.title : "");

/** Another level, with the moves and merges made so far; a name comes back with its group. */
export function relevelled(state, cutter, level) {
  if (level === state.level || !(level in cutter.levels)) {
    return null;
  }
  const present = new Map(state.groups.map((group) => [group.key, group]));
  const names = new Map([...state.names, ...state.groups.map((group) => [group.key, givenName(group)])]);
  const { groups, unclustered } = state.corrections.reduce(corrected, cutter.cut(level));
  const named = groups.map((group) => {
    const same = present.get(group.key);
    const name = names.get(group.key) ?? "";
    return same && !same.edited && !group.edited ? same
      : name === givenName(group) ? group : changed(group, { name });
  });
  return {
    state: { ...state, level, groups: largestFirst(named), unclustered, names },
    action: { kind: "level", count: cutter.levels[level] },
  };
}

/**
 * The last level before the number of groups falls again, as they break up into ungrouped images.
 * @param {State} state whose moves and merges count
 */
export function finestLevel({ corrections }, cutter) {
  const countAt = (level) => corrections.reduce(corrected, cutter.cut(level)).groups.length;
  let level = cutter.chosenIndex;
  for (let count = countAt(level); level + 1 < cutter.levels.length; level++) {
    const finer = countAt(level + 1);
    if (finer < count) {
      break;
    }
    count = finer;
  }
  return level;
}

/** Another name for a group; "" brings its description back. */
export function withName(state, key, name) {
  const group = state.groups.find((one) => one.key === key);
  const named = group && renamed(group, name);
  if (!named || (named.title === group.title && named.renamed === group.renamed)) {
    return null;
  }
  const groups = state.groups.map((one) => (one === group ? named : one));
  return {
    state: { ...state, groups },
    action: { kind: "rename", count: group.ids.length, title: named.title, key },
  };
}

/** @param {import("./themes.js").ThemeEdit} edit */
export function withThemeEdit(state, edit, action) {
  return { state: { ...state, themeEdits: [...state.themeEdits, edit] }, action };
}

const isWholeGroup = (state, ids) => state.groups.some((group) =>
  group.ids.length === ids.size && group.ids.every((id) => ids.has(id)));

/**
 * Images to another place.
 * @param {Set<string>} ids
 * @param {string} target key of a group, "unclustered", or "new"
 * @param {{key: string, name: string}} made what a new group is called
 */
export function moved(state, ids, target, made) {
  const here = target === "unclustered" ? null : target;
  const moving = new Set([...ids].filter((id) => placeOf(state, id) !== here));
  if (moving.size === 0 || (target === "new" && isWholeGroup(state, moving))) {
    return null;
  }
  const list = [...moving];
  let { groups, unclustered } = takenOut(state, moving);
  const key = target === "new" ? made.key : target;
  if (target === "unclustered") {
    unclustered = [...unclustered, ...list];
  } else if (target === "new") {
    groups = [...groups, makeGroup({ ...made, ids: list, basis: [], edited: true, flagged: state.groups[0]?.flagged })];
  } else if (groups.some((group) => group.key === key)) {
    groups = groups.map((group) => (group.key === key ? withMore(group, list) : group));
  } else {
    return null; // no such group
  }
  const group = groups.find((one) => one.key === key) ?? null;
  const title = group?.title ?? "";
  return {
    state: { ...state, groups: largestFirst(groups), unclustered, rearranged: true,
      corrections: [...state.corrections, { ids: list, group, isApart: target === "new" }] },
    action: { kind: "move", count: list.length, title, key, target: made.name ? key : target },
  };
}

/**
 * Several groups as one, which keeps the key of the largest.
 * @param {Set<string>} keys
 */
export function merged(state, cutter, keys) {
  const parts = state.groups.filter((group) => keys.has(group.key));
  if (parts.length < 2) {
    return null;
  }
  let whole = united(parts);
  const node = cutter.nodeOf(whole.ids);
  if (node >= 0) { // the server has words and a face for exactly these images
    const { description, ids, representatives } = cutter.group(node);
    whole = changed(whole, { ids, representatives, description: description || whole.description,
      basis: description && cutter.namesAllLevels ? ids : [] });
  }
  const others = state.groups.filter((group) => !keys.has(group.key));
  return {
    state: { ...state, groups: largestFirst([whole, ...others]), rearranged: true,
      corrections: [...state.corrections, { ids: whole.ids, group: whole, isApart: false, isMerge: true }] },
    action: { kind: "merge", count: parts.length, title: whole.title, key: whole.key },
  };
}
