// The doubtful photos of the grouping that is shown: its likely errors and, if it learns, the server's questions.
// It fetches questions ahead, so that the user never waits for the server.

import * as api from "../api/collections.js";
import { ApiError } from "../api/client.js";
import { capitalised } from "./group.js";
import { noteOf } from "./kept-state.js";

/**
 * @typedef {{decision: api.Decision, words: string, question?: api.ClassQuestion, doubted?: number[]}} Answer
 *   words: what it does; doubted: the images that the user has unticked
 * @typedef {Answer & {receipt?: import("./step-sender.js").Receipt}} Step it has a receipt once it is saved
 */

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
  /** how much of others' work the questions reflect */
  seen = 0;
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
    const all = [...this.urgent, ...asked.filter(({ doubted }) => doubted), ...this.#isDraft ? [...asked, ...errors] : [...errors, ...asked]];
    return all.filter(({ image }) => !answered.has(image) && !this.skipped.has(image) && answered.add(image));
  }

  /** Those of them that are worth the user's time. A draft is sure of itself until answers have tested it. */
  get doubts() {
    const { errors_left: estimate, classes, confirmed } = this.state;
    const owed = this.#isDraft && estimate === null ? Math.max(1, classes.length + TESTS - confirmed - this.waiting.length) - this.skipped.size : 0;
    return this.questions.filter((question, i) => i < owed || question.doubted || (question.likely[0]?.chance ?? 0) < SURE
      || this.urgent.includes(question));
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

  /** Resolves after all earlier answers are saved. @param {{wholly?: boolean}} [how] wholly: the groups may be others now */
  refresh({ wholly = false } = {}) {
    return this.#collection.withoutReload(() => this.load(wholly));
  }

  async load(wholly = false) {
    const { id, sender } = this.#collection;
    const { seen } = sender;
    const othersHaveEdited = seen !== this.seen;
    [this.state, this.#errors] = await Promise.all([
      this.learns ? api.review(id, { grouping: this.#grouping, limit: QUESTIONS + this.skipped.size }) : this.#readGroups(),
      (!wholly && !othersHaveEdited && this.#errors) || this.#readErrors()]);
    this.steps = this.steps.filter(({ receipt }) => !receipt || !sender.isUndone(receipt));
    this.urgent = othersHaveEdited ? [] : this.urgent; // They may be answered; if not, the server has them.
    this.seen = seen;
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
   * Queue an answer. If it fails, its question is open again.
   * @param {Answer} answer @param {number} seen the value of `seen` when its question was shown
   */
  decide(answer, seen) {
    const { sender } = this.#collection;
    /** @type {Step} */
    const step = { ...answer };
    const { decision, question, doubted = [] } = step;
    this.steps.push(step);
    this.waiting.push(step);
    return this.#collection.withoutReload(async () => {
      // An earlier answer may have made the class meanwhile.
      const known = decision.into === "new" && this.state.classes.find(({ name }) => name === decision.text);
      const sent = known ? { kind: "gather", group: known.id, images: decision.images } : decision;
      const follow = (this.learns && this.waiting.length === 1) || "text" in sent;
      const note = noteOf({ title: decision.text ?? this.classOf(decision.group ?? -1)?.name });
      try {
        const made = await sender.decide([...doubted.length > 0 ? [{ kind: "doubt", images: doubted }] : [], { ...sent, follow }]
          .map((one, i) => ({ ...one, grouping: this.#grouping, ...(i === 0 && { note }) })), seen);
        step.receipt = sender.last;
        this.#errors = this.#errors?.filter(({ image }) => !made.followers?.some((one) => one.image === image));
        await (follow && this.load().catch(() => {})); // The answer is saved, and the earlier questions will do.
        return made;
      } catch (error) {
        this.steps = this.steps.filter((other) => other !== step);
        this.urgent.push(...question && !(error instanceof ApiError && error.code === "changed") ? [question] : []);
        throw error;
      } finally {
        this.waiting.shift();
      }
    });
  }

  /** Take back the last step, unless a later decision was made elsewhere. Its question is the next one. */
  undo() {
    const step = /** @type {Step} */ (this.steps.pop());
    const place = this.steps.length;
    this.urgent.unshift(...step.question ? [step.question] : []);
    return this.#collection.withoutReload(async () => {
      try {
        step.receipt && this.#collection.noteStranded(await this.#collection.sender.takeBack(step.receipt));
      } catch (error) {
        this.steps.splice(place, 0, step);
        this.urgent = this.urgent.filter((question) => question !== step.question);
        throw error;
      }
      await this.load().catch(() => {});
    });
  }
}
