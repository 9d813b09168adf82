// Descriptions that arrive after their groups, keyed by member images. They overlay any group, so
// they are not edits and undo restores the earlier ones.

import { changed } from "./group.js";

/**
 * @typedef {import("./group.js").Group} Group
 * @typedef {{description?: string, description_note?: string, score?: number, broad?: boolean,
 *   evidence?: {concept: string, weight: number}[], suggestions?: string[]}} Cluster
 * @typedef {Pick<Group, "description"|"note"|"score"|"broad"|"evidence"|"suggestions"> & {round: number}} Text
 * @typedef {{round: number, known: Map<string, Text>}} Saved
 */

/** The finaliser of MurmurHash3. @param {number} number */
function mixBits(number) {
  let hash = Math.imul(number ^ (number >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}

/** A hash of images that ignores their order. @param {number[]} numbers */
export const fingerprint = (numbers) => `${numbers.length} ${numbers.reduce((sum, number) => sum + mixBits(number), 0)}`;

export class Texts {
  #rows;
  #round = 0; // Texts of earlier rounds are outdated.
  /** @type {Map<string, Text>} */
  #known = new Map();
  /** @type {WeakMap<string[], string>} */
  #keys = new WeakMap();

  /** @param {Map<string, number>} rows the number of each image */
  constructor(rows) {
    this.#rows = rows;
  }

  /** @returns {Saved} */
  get saved() {
    return { round: this.#round, known: this.#known };
  }

  set saved({ round, known }) {
    this.#round = round;
    this.#known = known;
  }

  /** @param {string[]} ids @param {Cluster} cluster the server's description */
  set(ids, { description, description_note: note, score, broad = false, evidence, suggestions = [] }) {
    this.#known.set(this.#keyOf(ids), { description: description ?? "", note: note ?? "", score: score ?? null,
      broad, evidence: evidence ?? [], suggestions, round: this.#round });
  }

  /** Add the current texts of the same images that this lacks. @param {Texts} other */
  complete(other) {
    for (const [key, text] of other.#known) {
      if (text.round === other.#round && !this.#known.has(key)) {
        this.#known.set(key, { ...text, round: this.#round });
      }
    }
  }

  /** All texts so far are outdated; they are shown until others replace them. */
  expire() {
    this.#round++;
  }

  /** Moving photos renames no group: only new and merged ones have no basis. @param {Group} group */
  isOutdated({ basis }) {
    return basis.length === 0 || (this.#textOf(basis)?.round ?? 0) < this.#round;
  }

  /** Whether exactly these images have been described. @param {string[]} ids */
  has(ids) {
    return this.#textOf(ids) !== undefined;
  }

  /** The group with its latest text, or the same object if nothing changes. @param {Group} group */
  described(group) {
    const own = this.#textOf(group.ids);
    const text = own ?? this.#textOf(group.basis);
    const basis = own ? group.ids : group.basis;
    if (!text || (text.description === group.description && text.note === group.note && basis === group.basis)) {
      return group;
    }
    return changed(group, own ? { ...own, basis }
      : { description: text.description, note: text.note, suggestions: text.suggestions });
  }

  /** @param {string[]} ids */
  #textOf(ids) {
    return this.#known.get(this.#keyOf(ids));
  }

  /** @param {string[]} ids */
  #keyOf(ids) {
    const key = this.#keys.get(ids) ?? fingerprint(ids.map((id) => 1 + (this.#rows.get(id) ?? 0)));
    this.#keys.set(ids, key);
    return key;
  }
}
