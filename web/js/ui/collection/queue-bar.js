// The queues of the tab Review, with their counts. Two views serve them: one the doubtful photos, one the others.

import * as api from "../../api/collections.js";
import { asideOf } from "../../collection/kept-state.js";
import { Review } from "../../collection/review.js";
import { formatNumber, t } from "../../i18n.js";
import { SECTIONS } from "../../insight/clean-up.js";
import { button, element, refill } from "../element.js";
import { icon } from "../icons.js";

/** @typedef {"doubtful"|api.Section} Queue */

/** @type {Queue[]} */
const QUEUES = ["doubtful", ...SECTIONS];

/** The open questions of each section. @param {api.Question[]} questions */
export const countSections = (questions) => Object.fromEntries(SECTIONS.map((section) =>
  [section, questions.filter((one) => one.section === section && !one.decided).length]));

export class QueueBar {
  node = element("div", { className: "switch queues", role: "group" });
  /** @type {Partial<Record<Queue, number>>} */
  #counts = {};
  /** @type {Queue|undefined} */
  #current;
  #view;
  #open;

  /**
   * @param {import("./collection-view.js").CollectionView} view
   * @param {(queue: Queue) => boolean} open false if the other view has that queue
   */
  constructor(view, open) {
    this.#view = view;
    this.#open = open;
  }

  /** Count the other view's queues. Without an answer, they stay hidden. @param {"doubtful"|"sections"} which */
  async countOthers(which) {
    const { whole, life: signal } = this.#view;
    const counting = which === "sections" ? api.cleanUpReview(whole.id, { signal }).then(({ questions }) => countSections(questions))
      : new Review(whole).load().then(({ doubts }) => ({ doubtful: doubts.length }));
    this.draw(await counting.catch(() => ({})));
  }

  /** The first other queue that has entries. */
  get next() {
    return QUEUES.find((queue) => queue !== this.#current && this.#counts[queue]);
  }

  /** @param {Queue} queue */
  addressOf(queue) {
    return `#${this.#view.whole.address}/${queue === "doubtful" ? "review" : `clean-up?section=${queue}`}`;
  }

  /** @param {Queue} queue */
  go(queue) {
    this.#open(queue) || location.assign(this.addressOf(queue));
  }

  /** @param {Partial<Record<Queue, number>>} counts those that have changed @param {Queue} [current] */
  draw(counts, current = this.#current) {
    Object.assign(this.#counts, counts);
    this.#current = current;
    this.node.ariaLabel = t("tabs.review");
    refill(this.node, [...QUEUES.filter((queue) => this.#counts[queue]).map((queue) => button("",
      [t(`review.queues.${queue}`), " ", element("span", { className: "badge" }, formatNumber(this.#counts[queue]))],
      () => this.go(queue), { "aria-pressed": queue === current, "data-section": queue })), this.#wayToAside()]);
    this.node.hidden = !this.node.firstChild;
  }

  /** When no queue leads to the clean-up any more, its "Free up space" and "Move back" must stay in reach. */
  #wayToAside() {
    const { address, state } = this.#view.whole;
    return this.#current === "doubtful" && SECTIONS.every((section) => this.#counts[section] === 0) && asideOf(state.decisions).size > 0
      && button("", t("cleanUp.fileName"), () => location.assign(`#${address}/clean-up`), { "data-section": "aside" });
  }

  /** The end of a queue: the way to the next one, or else to the export. @param {string} why @param {...(HTMLElement|false)} more */
  donePanel(why, ...more) {
    const { next } = this;
    return element("div", { className: "view-empty review-done" }, element("h3", {}, t("review.done")), element("p", {}, why),
      element("div", { className: "view-tools" },
        next && button("button primary", t("review.next", { queue: t(`review.queues.${next}`) }), () => this.go(next)),
        button(next ? "button" : "button primary", [icon("download", 18), t("edit.export")], () => this.#view.exportAll()), ...more));
  }
}
