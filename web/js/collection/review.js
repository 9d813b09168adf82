// The doubtful photos of the grouping that is shown: its likely errors and, if it learns, the server's questions.
// It fetches questions ahead, so that the user never waits for the server.

import * as api from "../api/collections.js";
import { ApiError } from "../api/client.js";
import { capitalised } from "./group.js";
import { lastDone } from "./kept-state.js";

/** @typedef {{decision: api.Decision, words: string, question?: api.ClassQuestion, hasFailed?: boolean}} Step */

const MAX_ERRORS = 500;
const QUESTIONS = 50; // asked for at a time
const EXAMPLES = 4;
const SURE = 0.7; // A question with such a chance is no longer doubtful.
const TESTS = 10; // answers beyond one per class, before the server trusts its own chances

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
  /** @type {api.ClassQuestion[]|undefined} the photos that are likely in the wrong group, the likeliest first */
  #errors;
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
    const answered = new Set(this.steps.flatMap(({ decision }) => (decision.kind !== "split" && decision.images) || []));
    const [errors, asked] = [this.#errors ?? [], this.state.questions];
    const all = [...this.urgent, ...this.#isDraft ? [...asked, ...errors] : [...errors, ...asked]];
    return all.filter(({ image }) => !answered.has(image) && !this.skipped.has(image) && answered.add(image));
  }

  /** Those of them that are worth the user's time. A draft is sure of itself until answers have tested it. */
  get doubts() {
    const { errors_left: estimate, classes, confirmed } = this.state;
    const owed = this.#isDraft && estimate === null ? Math.max(1, classes.length + TESTS - confirmed - this.waiting.length) - this.skipped.size : 0;
    return this.questions.filter((question, i) => i < owed || (question.likely[0]?.chance ?? 0) < SURE || this.urgent.includes(question));
  }

  /** Whether the groups learn, and began as the program's guess rather than as the user's folders. */
  get #isDraft() {
    return this.learns && this.#collection.grouping.settings.draft !== "labels";
  }

  /** Whether similar photos follow the answers. */
  get learns() {
    return this.#collection.byCategory;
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
    return this.#collection.withoutReload(() => this.load());
  }

  async load() {
    const { id } = this.#collection;
    [this.state, this.#errors] = await Promise.all([
      this.learns ? api.review(id, { grouping: this.#grouping, limit: QUESTIONS + this.skipped.size }) : this.#readGroups(),
      this.#errors ?? this.#readErrors()]);
    this.dispatchEvent(new Event("change"));
    return this;
  }

  /** Groups that do not learn, in the form of a review. @returns {Promise<api.ClassReview>} */
  async #readGroups() {
    const { groups } = await api.allGroups(this.#collection.id, { grouping: this.#grouping, members: EXAMPLES + 1 });
    const classes = groups.filter(({ hidden }) => !hidden).map(({ id, name, named_by_user: isOwn, images, members }) =>
      ({ id, name: isOwn ? name ?? "" : capitalised(name ?? ""), size: images, confirmed: 0, examples: members }));
    return { images: this.#collection.size, confirmed: 0, errors_left: null, unsorted: 0, questions: [], classes, pairs: [] };
  }

  /** A photo belongs to its event whatever it shows. */
  async #readErrors() {
    const { id, byEvent } = this.#collection;
    const { images } = byEvent ? { images: [] } : await api.outliers(id, { limit: MAX_ERRORS, grouping: this.#grouping });
    const misplaced = images.filter(({ score }) => score >= api.OUTLIER_SCORE && score < 1);
    const unusual = images.filter(({ score }) => score === 1); // These are often in the right group.
    return [...misplaced, ...unusual].map(({ id: image, group: now, nearest }) =>
      ({ image, now, likely: [now, nearest].flatMap((group) => (group === null ? [] : { group })) }));
  }

  /**
   * Queue a decision. If it fails, its question is open again.
   * @param {api.Decision} decision @param {string} words what it does @param {api.ClassQuestion} [question]
   */
  decide(decision, words, question) {
    /** @type {Step} */
    const step = { decision, words, question };
    this.steps.push(step);
    this.waiting.push(step);
    return this.#collection.withoutReload(async () => {
      // An earlier answer may have made the class meanwhile.
      const known = decision.into === "new" && this.state.classes.find(({ name }) => name === decision.text);
      const sent = known ? { kind: "gather", group: known.id, images: decision.images } : decision;
      const follow = (this.learns && this.waiting.length === 1) || "text" in sent;
      try {
        const made = await api.decide(this.#collection.id, api.ANY_REVISION, { ...sent, grouping: this.#grouping, follow });
        this.#errors = this.#errors?.filter(({ image }) => !made.followers?.some((one) => one.image === image));
        await (follow && this.load().catch(() => {})); // The answer is saved, and the earlier questions will do.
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
        await this.load();
      }
    });
  }
}
