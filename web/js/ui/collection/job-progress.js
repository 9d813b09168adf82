// The progress of a collection's job as three steps that only go forward. No DOM.
//
// The server's stages repeat, and each counts its own units from zero. How long a later step takes depends
// on the models and the machine, so a time is given only for the current one.

import { formatDuration, formatNumber, t } from "../../i18n.js";
import { LONG_WAIT_S } from "../progress-plan.js";

const STEPS = ["embedding", "clustering", "finishing"];
const STARTS = [0, 0.45, 0.9, 1]; // of the steps on the bar
const STEADY_S = 3; // A count that has risen for this long is worth showing, and gives a rate.

export class JobProgress {
  /** Of the whole job, 0 to 1. */
  share = 0;
  text = "";
  /** Whether a long wait for the groups has been predicted. */
  isLong = false;
  #step = 0;
  /** The count that is followed: `first` at the time `since`, and `done` at the time `until`. */
  #count = { done: 0, total: 0, first: 0, since: 0, until: 0 };
  #isShown = false;
  #isOver = false; // The step's count has ended; a second one would look like a setback.

  /** @param {string} id of the job */
  constructor(id) {
    this.id = id;
  }

  /** @param {{stage: string|null, done: number, total: number}} job @param {number} now in seconds */
  update({ stage, done: reported, total }, now) {
    if (!stage || stage === "finding") {
      this.text = this.#isShown || this.#step > 0 ? this.text : t(stage ? "kept.finding" : "work.stage.preparing");
      return;
    }
    const step = Math.max(this.#step, stage === "clustering" ? 1 : stage === "embedding" && this.#step === 0 ? 0 : 2);
    // With several workers, the count of images can dip.
    const done = step === 0 && total === this.#count.total ? Math.max(reported, this.#count.done) : reported;
    if (step > this.#step || total !== this.#count.total || done < this.#count.done) {
      this.#isOver = step === this.#step && this.#isShown;
      this.#isShown &&= step === this.#step;
      this.#count = { done, total, first: done, since: now, until: now };
    } else if (done > this.#count.done) { // The time until the first rise includes loading a model.
      this.#count = { ...this.#count, done, until: now, ...(this.#count.done === 0 && { first: done, since: now }) };
    }
    this.#step = step;
    const { first, since, until } = this.#count;
    const isSteady = until - since >= STEADY_S;
    const counts = step < 2 && total > 0 && !this.#isOver && (step === 0 || isSteady);
    const seconds = (total - done) * (until - since) / (done - first);
    const unit = seconds < 60 ? 10 : 60;
    this.isLong ||= counts && isSteady && seconds > LONG_WAIT_S;
    this.#isShown ||= counts;
    this.share = Math.max(this.share, STARTS[step] + (counts ? (STARTS[step + 1] - STARTS[step]) * done / total : 0));
    this.text = t(`work.stage.${STEPS[step]}`) + (counts ? ` ${formatNumber(done)}/${formatNumber(total)}` : " …")
      + (counts && isSteady && done < total ? ` · ${t("work.next", { time: formatDuration(Math.ceil(seconds / unit) * unit) })}` : "");
  }
}
