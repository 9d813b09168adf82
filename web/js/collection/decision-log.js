// The user's corrections to a one-off result: one list of decisions in the server's form
// (src/domain/collection/decision.h), shared by all groupings of its photos.

const MAX_WITNESSES = 256; // ICA_MAX_WITNESSES

/**
 * @typedef {{kind: string, count?: number, title?: string, target?: string}} Action a step, as undo-bar.js words it
 *
 * @typedef {object} Edit
 * @property {"gather"|"name"|"theme"} kind
 * @property {string|null} group the id that its group had at the time; null ungroups the images
 * @property {number} groupSize at the time; 0 makes a new group
 * @property {string[]} witnesses a sample of the group's images, by which it is found in any grouping
 * @property {string[]} [images] those that are gathered
 * @property {string[]} [groups] the ids of the groups that a merge emptied
 * @property {string} [text] the name of a group or theme
 * @property {string} [theme] the theme to rename
 *
 * @typedef {object} Logged
 * @property {string} scope the criterion of the groupings that it applies to
 * @property {number} lastImage the highest number of an image at the time
 * @property {boolean} undone
 * @property {Action} [action] only the first decision of a step has one
 *
 * @typedef {Edit & Logged} Decision
 * @typedef {{images: (string|null)[], decisions: Decision[], made: number}} Saved
 */

/** An even sample of images. @param {string[]} ids */
export function witnessesOf(ids) {
  const length = Math.min(MAX_WITNESSES, ids.length);
  return Array.from({ length }, (_, index) => ids[Math.floor(index * ids.length / length)]);
}

export class DecisionLog {
  /** @type {Decision[]} Replaced on each change, so that its identity tells whether a replay is still valid. */
  decisions = [];
  /** @type {(string|null)[]} all images so far, in the order in which they came */
  #images = [];
  /** @type {Map<string|null, number>} */
  #numbers = new Map();
  #made = 0; // how many groups the user has made

  /** @returns {Saved} */
  get saved() {
    return { images: this.#images, decisions: this.decisions, made: this.#made };
  }

  set saved({ images, decisions, made }) {
    this.#images = [...images];
    this.#numbers = new Map(images.map((id, index) => [id, index + 1]));
    this.decisions = decisions;
    this.#made = made;
  }

  /** Give numbers to the images that have none. @param {Iterable<string>} ids */
  addImages(ids) {
    for (const id of ids) {
      if (!this.#numbers.has(id)) {
        this.#numbers.set(id, this.#images.push(id));
      }
    }
  }

  /** Later images have higher numbers. @param {string} id */
  numberOf(id) {
    return this.#numbers.get(id) ?? 0;
  }

  /** A copy that says nothing about these ids, which now stand for other files. @param {Set<string>} ids */
  without(ids) {
    const others = (/** @type {string[]} */ list) => list.filter((id) => !ids.has(id));
    const copy = new DecisionLog();
    copy.saved = { made: this.#made, images: this.#images.map((id) => (id !== null && ids.has(id) ? null : id)),
      decisions: this.decisions.map((one) =>
        ({ ...one, witnesses: others(one.witnesses), ...(one.images && { images: others(one.images) }) })) };
    return copy;
  }

  /** The id for a group that the user makes. */
  newGroup() {
    return `u${this.#made++}`;
  }

  /**
   * Add one step. What was undone can no longer be redone.
   * @param {string} scope @param {Edit[]} edits @param {Action} action
   */
  add(scope, edits, action) {
    this.decisions = [...this.decisions.filter(({ undone }) => !undone), ...edits.map((edit, index) =>
      ({ ...edit, scope, lastImage: this.#images.length, undone: false, ...(index === 0 && { action }) }))];
  }

  /** The first decision of the step that `undo` takes back. */
  get last() {
    return this.decisions.filter(({ action, undone }) => action && !undone).at(-1);
  }

  /** The first decision of the step that `redo` takes again. */
  get next() {
    return this.decisions.find(({ undone }) => undone);
  }

  /** @returns {boolean} whether there was a step to take back */
  undo() {
    return this.#toggle(this.last);
  }

  /** @returns {boolean} whether there was a step to take again */
  redo() {
    return this.#toggle(this.next);
  }

  /** @param {Decision|undefined} first of its step */
  #toggle(first) {
    if (!first) {
      return false;
    }
    let isInStep = false;
    this.decisions = this.decisions.map((one) => {
      isInStep = one.action ? one === first : isInStep;
      return isInStep ? { ...one, undone: !one.undone } : one;
    });
    return true;
  }
}
