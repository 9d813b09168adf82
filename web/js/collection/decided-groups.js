// Replays decisions over the groups that were found, by the server's rule: see ica_decided_groups_make() in
// src/domain/collection/decided_groups.h. The cases in tests/data/shared-rules keep the two equal.

import { witnessesOf } from "./decision-log.js";

/**
 * @typedef {import("./decision-log.js").Decision} Decision
 * @typedef {{id: string, ids: string[], theme: string|null}} Found
 *
 * @typedef {object} Slot a group that was found, or that a decision refers to
 * @property {string} id
 * @property {number} rank the lower one wins a tie
 * @property {Set<string>} members in the order in which they came
 * @property {string} name the user's; "" if none
 * @property {string|null} theme
 * @property {string[]|null} formedOf its members when the user made it or last merged it
 *
 * @typedef {object} Rules
 * @property {(id: string) => number} numberOf see DecisionLog
 * @property {boolean} byCategory a category is the same whichever images it has, so it is found by its id alone
 * @property {string|null} otherTheme that of a group without one; null if the grouping has no themes
 */

/** The id of a category. @param {string} name */
export const categoryId = (name) => `category ${name}`;

/** The value that occurs most; the earliest in a tie. @template T @param {T[]} values @returns {T|undefined} */
export function commonest(values) {
  /** @type {Map<T, number>} */
  const counts = new Map();
  values.forEach((value) => counts.set(value, (counts.get(value) ?? 0) + 1));
  return [...counts].sort((a, b) => b[1] - a[1])[0]?.[0];
}

class Replay {
  /** @type {Map<string, Slot>} */
  slots = new Map();
  /** @type {Map<string, Slot|null>} by image; the one that was moved last comes last */
  places = new Map();
  /** @type {Set<string>} the images that a decision has placed */
  #decided = new Set();
  #rules;

  /** @param {Found[]} found @param {string[]} ungrouped @param {Rules} rules */
  constructor(found, ungrouped, rules) {
    this.#rules = rules;
    for (const { id, ids, theme } of found) {
      const slot = Object.assign(this.#slot(id), { theme: theme ?? rules.otherTheme });
      ids.forEach((image) => this.#move(image, slot));
    }
    ungrouped.forEach((image) => this.#move(image, null));
  }

  /** @param {Decision} decision */
  apply(decision) {
    const { kind, group, groupSize, theme, text = "" } = decision;
    if (this.#rules.byCategory && group !== null && groupSize > 0 && !this.slots.has(group)) {
      return;
    }
    if (kind === "gather") {
      this.#gather(decision);
    } else if (theme !== undefined) {
      this.#renameTheme(theme, text);
    } else {
      const slot = this.#targetOf(decision);
      if (slot && kind === "name") {
        slot.name = text;
      } else if (slot && this.#rules.otherTheme !== null) {
        slot.theme = text;
      }
    }
  }

  /** @param {string} id */
  #slot(id) {
    const slot = this.slots.get(id)
      ?? { id, rank: this.slots.size, members: new Set(), name: "", theme: this.#rules.otherTheme, formedOf: null };
    this.slots.set(id, slot);
    return slot;
  }

  /** @param {string} image @param {Slot|null} slot */
  #move(image, slot) {
    if (this.places.get(image) !== slot) {
      this.places.get(image)?.members.delete(image);
      slot?.members.add(image);
      this.places.delete(image);
      this.places.set(image, slot);
    }
  }

  /** The group that has most of the witnesses; in a tie, the decision's own. @param {Decision} decision */
  #majority({ witnesses, group }) {
    const present = this.#rules.byCategory ? [] : witnesses.filter((image) => this.places.has(image));
    const homes = present.flatMap((image) => this.places.get(image) ?? [])
      .sort((a, b) => Number(b.id === group) - Number(a.id === group) || a.rank - b.rank);
    const slot = commonest(homes);
    return { slot, nInSlot: homes.filter((home) => home === slot).length, nPresent: present.length };
  }

  /**
   * The grouping has left all witnesses ungrouped. They form their group again, unless the user has taken them out of it.
   * @param {string[]} witnesses @param {Slot} slot
   */
  #reunite(witnesses, slot) {
    witnesses.filter((image) => this.places.get(image) === null && !this.#decided.has(image) && !this.#rules.byCategory)
      .forEach((image) => this.#move(image, slot));
    return slot;
  }

  /** @param {Decision} decision */
  #gather(decision) {
    const { group, groupSize, groups, images = [], text = "" } = decision;
    const slot = group === null ? null : this.#majority(decision).slot ?? this.#reunite(decision.witnesses, this.#slot(group));
    const isNew = groupSize === 0;
    if (slot && isNew) {
      slot.name = text;
      slot.theme = commonest(witnessesOf(images).flatMap((image) => this.places.get(image)?.theme ?? [])) ?? slot.theme;
    }
    const moving = (this.#rules.byCategory && groups ? groups.flatMap((id) => [...this.slots.get(id)?.members ?? []]) : images)
      .filter((image) => this.places.has(image) && this.places.get(image) !== slot);
    moving.forEach((image) => this.#move(image, slot));
    images.forEach((image) => this.#decided.add(image));
    if (slot && (isNew || groups) && moving.length > 0) {
      slot.formedOf = [...slot.members];
    }
  }

  /** @param {string} theme @param {string} text */
  #renameTheme(theme, text) {
    const slots = [...this.slots.values()].filter((slot) => slot.theme === theme);
    if (slots.some(({ members }) => members.size > 0)) {
      slots.forEach((slot) => Object.assign(slot, { theme: text }));
    }
  }

  /**
   * The group that has more than half of the witnesses, unless it is more than twice the size of the
   * original, not counting images that were added later.
   * @param {Decision} decision
   */
  #targetOf(decision) {
    const { group, groupSize, witnesses, lastImage } = decision;
    const own = this.slots.get(group ?? "");
    const { slot, nInSlot, nPresent } = this.#majority(decision);
    if (nPresent === 0) {
      return own;
    }
    if (!slot || 2 * nInSlot <= nPresent) {
      return undefined;
    }
    const shared = groupSize * nInSlot / (slot === own ? nPresent : witnesses.length);
    return 2 * shared >= [...slot.members].filter((image) => this.#rules.numberOf(image) <= lastImage).length ? slot : undefined;
  }
}

/**
 * @param {Found[]} found
 * @param {string[]} ungrouped
 * @param {Decision[]} decisions those of this grouping's scope that are not undone
 * @param {Rules} rules
 * @returns {{slots: Slot[], unclustered: string[]}} the slots that have images
 */
export function decidedGroups(found, ungrouped, decisions, rules) {
  const replay = new Replay(found, ungrouped, rules);
  decisions.forEach((decision) => replay.apply(decision));
  return { slots: [...replay.slots.values()].filter(({ members }) => members.size > 0),
    unclustered: [...replay.places].flatMap(([image, slot]) => (slot ? [] : [image])) };
}
