// SPDX-License-Identifier: Apache-2.0
// The review of a grouping by category. It keeps questions in hand, so that the user never waits for the server.

import * as api from "../api/collections.js";
import { ApiError } from "../api/client.js";
import { lastDone } from "./kept-state.js";

/** @typedef {{decision: api.Decision, question?: api.ClassQuestion, hasFailed?: boolean}} Step */

/** Sends "change" when it has heard from the server. */
export class Review extends EventTarget {
  state = /** @type {api.ClassReview} */ ({});
  /** @type {Set<number|string>} images and pairs that the user has passed over */
  skipped = new Set();
  /** @type {api.ClassQuestion[]} asked before those of the server */
  urgent = [];
  /** @type {Step[]} not yet saved */
  waiting = [];
  /** @type {Step[]} what can be undone */
  steps = [];
  #collection;
  #grouping;

  /** @param {import("./kept-collection.js").KeptCollection} collection */
  constructor(collection) {
    super();
    this.#collection = collection;
    this.#grouping = collection.grouping.id;
  }

  /** The open questions, the most useful first. */
  get questions() {
    const answered = new Set(this.steps.flatMap(({ decision }) => (decision.kind === "gather" && decision.images) || []));
    return [...this.urgent, ...this.state.questions].filter(({ image }) => !answered.has(image) && !this.skipped.has(image));
  }

  /** The classes' names, with those that the server has yet to hear of. */
  get names() {
    return [...new Set([...this.state.classes.map(({ name }) => name), ...this.waiting.flatMap(({ decision }) => decision.text ?? [])])];
  }

  /** @param {number} group */
  classOf(group) {
    return this.state.classes.find(({ id }) => id === group);
  }

  /** Resolves after all earlier answers are saved. */
  refresh() {
    return this.#collection.withoutReload(() => this.#read());
  }

  async #read() {
    this.state = await api.review(this.#collection.id, { grouping: this.#grouping, limit: 50 + this.skipped.size });
    this.dispatchEvent(new Event("change"));
  }

  /**
   * Queue a decision. If it fails, its question is open again.
   * @param {api.Decision} decision @param {api.ClassQuestion} [question]
   */
  decide(decision, question) {
    /** @type {Step} */
    const step = { decision, question };
    this.steps.push(step);
    this.waiting.push(step);
    return this.#collection.withoutReload(async () => {
      // An earlier answer may have made the class meanwhile.
      const known = decision.into === "new" && this.state.classes.find(({ name }) => name === decision.text);
      const sent = known ? { kind: "gather", group: known.id, images: decision.images } : decision;
      const follow = this.waiting.length === 1 || "text" in sent;
      try {
        const made = await api.decide(this.#collection.id, api.ANY_REVISION, { ...sent, grouping: this.#grouping, follow });
        await (follow && this.#read().catch(() => {})); // The answer is saved, and the questions in hand will do.
        return made;
      } catch (error) {
        step.hasFailed = true;
        this.steps = this.steps.filter((other) => other !== step);
        this.urgent.push(...question ? [question] : []);
        throw error;
      } finally {
        this.waiting.shift();
      }
    });
  }

  /** Take back the last step, unless a later decision was made elsewhere. Its question is the next one. */
  undo() {
    const { id } = this.#collection;
    const step = /** @type {Step} */ (this.steps.pop());
    const { kind, images } = step.decision;
    this.urgent.unshift(...step.question ? [step.question] : []);
    return this.#collection.withoutReload(async () => {
      if (!step.hasFailed) {
        const last = lastDone(await api.decisions(id));
        if (last?.kind !== kind || (images && !last.images.includes(images[0]))) {
          throw new ApiError("changed");
        }
        await api.undo(id, api.ANY_REVISION);
        await this.#read();
      }
    });
  }
}
