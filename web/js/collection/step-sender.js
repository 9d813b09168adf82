// Sends a page's steps to a saved collection, and refuses those that somebody else's edit contradicts.
//
// The revision alone cannot tell, since jobs raise it too, and since two people may well label different photos at
// once. So each request first looks at the log of decisions, and is then sent on the revision at which it looked.

import * as api from "../api/collections.js";
import { ApiError } from "../api/client.js";
import { isOwn } from "./criterion.js";
import { undoable } from "./kept-reading.js";
import { lastDone, lastStep, nextStep } from "./kept-state.js";

/**
 * @typedef {Omit<Partial<api.Decision>, "group"|"text"> & Pick<api.Decision, "kind"> & {group?: number|null}} Edit
 * @typedef {{changes: string[], needs: string[]}} Reach what an edit alters, and what it only relies on
 * @typedef {{id?: number}} Receipt gets the id of a step's last decision when the log is next read
 */

const MAX_ATTEMPTS = 8; // for one request, while the revision keeps rising

/** @type {(kind: string, ...values: unknown[]) => string[]} */
const named = (kind, ...values) => values.flat().filter((value) => value !== undefined && value !== null).map((value) => `${kind} ${value}`);

/** The log does not say which person a decision is about, so any two about people meet. @type {(edit: Edit) => Reach} */
function reachOf({ kind, images, group, groups = [], album, theme, grouping }) {
  const target = [...named("group", group), ...named("album", album)];
  const onlyAdds = ["fits", "album-add"].includes(kind) || (kind === "gather" && groups.length === 0);
  return {
    changes: [...named("image", images), ...named("group", groups), ...named("theme", theme),
      ...kind.startsWith("person-") ? ["people"] : [], ...onlyAdds ? [] : target],
    needs: [...named("grouping", grouping), ...target],
  };
}

/** @type {(one: Reach, other: Reach) => boolean} */
function disturbs(one, other) {
  const changed = new Set(one.changes);
  return [...other.changes, ...other.needs].some((subject) => changed.has(subject));
}

/** Its requests must be made one at a time. Each rejects with the code "changed" if it is contradicted. */
export class StepSender {
  /** @type {Receipt} of this page's last step */
  last = {};
  /** @type {api.MadeDecision|null} the last that was made, undone or redone, if somebody else did that */
  lastOfOthers = null;
  /** @type {Reach[]} what others have done since the page was opened */
  #others = [];
  /** @type {Receipt|null} the next new decision in the log is this page's */
  #expected = null;
  /** @type {api.Collection} as it was last read */
  #collection;
  /** @type {api.Role} */
  #role;
  /** @type {api.MadeDecision[]} */
  #log;

  /** @param {import("./kept-reading.js").State} state */
  constructor({ collection, decisions, role }) {
    [this.#collection, this.#log, this.#role] = [collection, decisions, role];
    /** The newest revision that the page has heard of. */
    this.revision = collection.revision;
  }

  /** Marks how much of the others' work is known now. An edit passes the mark of what the user was looking at. */
  get seen() {
    return this.#others.length;
  }

  /** @param {Receipt} receipt */
  isUndone({ id }) {
    return this.#log.some((one) => one.id === id && one.undone);
  }

  /** @param {{collection: api.Collection, decisions: api.MadeDecision[]}} state just read */
  learn({ collection, decisions }) {
    const wasUndone = new Map(this.#log.map(({ id, undone }) => [id, undone]));
    for (const decision of decisions) {
      if (this.#expected && !wasUndone.has(decision.id)) {
        this.#expected.id = decision.id;
        this.#expected = null;
        wasUndone.set(decision.id, false);
      }
      if (wasUndone.get(decision.id) !== decision.undone) {
        this.#others.push(reachOf(decision));
        this.lastOfOthers = decision;
      }
    }
    const { groupings: known } = this.#collection;
    if (collection.groupings.some(({ id, settings }) => settings.classes_from && !known.some((one) => one.id === id))) {
      // New classes replace the user's own groups.
      this.#others.push({ changes: named("grouping", known.filter(({ settings }) => isOwn(settings)).map(({ id }) => id)), needs: [] });
    }
    [this.#collection, this.#log, this.revision] = [collection, decisions, collection.revision];
  }

  async look() {
    const collection = await api.collection(this.#collection.id);
    const isKnown = collection.revision === this.#collection.revision;
    this.learn({ collection, decisions: isKnown ? this.#log : undoable(await api.decisions(collection.id), collection, this.#role) });
  }

  /**
   * Send the decisions of one action, as one undo step.
   * @param {api.Decision[]} decisions
   * @param {number} seen
   * @param {() => Promise<boolean>} [isOutdated] a further reason to refuse it, asked before it begins
   * @returns {Promise<api.Decided>} the answer to the last one
   */
  async decide(decisions, seen, isOutdated) {
    const reaches = decisions.map(reachOf);
    const receipt = {};
    let [made, before] = [/** @type {api.Decided} */ ({}), -1];
    for (const [i, decision] of decisions.entries()) {
      const isContradicted = async () => (i === 0 && await isOutdated?.()) || this.#others.slice(seen)
        .some((other) => reaches.slice(i).some((own) => disturbs(other, own) || disturbs(own, other)));
      // If somebody else's decision has come between, the rest is a step of its own.
      made = await this.#send(isContradicted, (id, revision) =>
        api.decide(id, revision, { ...decision, ...(before === this.seen && { continues: true }) }));
      before = this.seen;
      this.last = this.#expected = receipt;
    }
    return made;
  }

  /**
   * Send a request by which the server decides about any images, so that any edit of others contradicts it.
   * @param {(id: string, revision: api.Revision) => Promise<api.Decided>} request @param {number} seen
   */
  async delegate(request, seen) {
    const made = await this.#send(() => seen !== this.seen, request);
    if (made.revision !== this.#collection.revision) {
      this.last = this.#expected = {};
    }
    return made;
  }

  /** Undo or redo a step, if it is still the one that the user saw. @param {"undo"|"redo"} direction @param {number} seen */
  turn(direction, seen) {
    return this.#turn(direction, () => seen !== this.seen);
  }

  /** Undo this step, if it is still the last. @param {Receipt} receipt */
  takeBack(receipt) {
    return this.#turn("undo", () => lastDone(this.#log)?.id !== receipt.id);
  }

  /** @param {"undo"|"redo"} direction @param {() => boolean} isContradicted */
  async #turn(direction, isContradicted) {
    const made = await this.#send(isContradicted, api[direction]);
    const undone = direction === "undo";
    const step = new Set((undone ? lastStep : nextStep)(this.#log));
    this.#log = this.#log.map((one) => (step.has(one) ? { ...one, undone, redoable: undone } : one));
    return made;
  }

  /**
   * @param {() => boolean|Promise<boolean>} isContradicted
   * @param {(id: string, revision: api.Revision) => Promise<api.Decided>} request
   */
  async #send(isContradicted, request) {
    for (let attempt = 1; ; attempt++) {
      await this.look();
      if (await isContradicted()) {
        throw new ApiError("changed");
      }
      try {
        const made = await request(this.#collection.id, this.revision);
        [this.revision, this.lastOfOthers] = [made.revision, null];
        return made;
      } catch (error) {
        if (!(error instanceof ApiError && error.code === "changed") || attempt === MAX_ATTEMPTS) {
          throw error;
        }
      }
    }
  }
}
