// <ic-granularity>: from coarse to fine; each stop cuts the hierarchy anew.

import { plural, t } from "../i18n.js";
import { button, element } from "./element.js";

export class GranularitySlider extends HTMLElement {
  #collection;
  #range;
  #words = element("output", { className: "granularity-count" });
  #suggested = element("span", { className: "hint" }, t("wall.suggested"));
  #back;
  #stops = []; // level indices, by position
  #frame = 0;
  #continued = false; // within one pull of the slider

  /** @param {import("../collection/collection.js").Collection} collection */
  constructor(collection) {
    super();
    this.#collection = collection;
    const first = collection.byEvent ? collection.chosenLevelIndex : 0; // nothing is coarser than a trip
    this.#range = element("input", { type: "range", id: "granularity", min: first, step: 1,
      "aria-label": t(collection.byEvent ? "byEvent.granularity" : "wall.granularity") });
    this.#words.htmlFor = "granularity";
    this.#range.addEventListener("input", () => {
      this.#frame ||= requestAnimationFrame(() => this.#apply());
    });
    this.#range.addEventListener("change", () => {
      this.#apply();
      this.#continued = false;
    });
    this.#back = button("granularity-back", t("wall.suggestedBack"),
      () => collection.setLevel(collection.chosenLevelIndex));
  }

  connectedCallback() {
    if (this.firstChild) {
      return;
    }
    const { levels, byEvent, hasDaysLevel } = this.#collection;
    this.hidden = levels.length < 2;
    this.classList.add("edits");
    const track = element("span", { className: "granularity-track" }, this.#range,
      element("span", { className: "granularity-mark", title: t("wall.suggested"),
        "aria-hidden": "true" }));
    const end = (words) =>
      element("span", { className: "granularity-end", "aria-hidden": "true" }, t(words));
    if (byEvent) {
      track.append(element("span", { className: "granularity-stops", "aria-hidden": "true" },
        ...["byEvent.trips", hasDaysLevel && "byEvent.days", "byEvent.moments"]
          .map((words) => element("span", {}, words && t(words)))));
    }
    this.append(element("span", { className: "granularity-words" }, this.#words, this.#suggested,
      this.#back), ...(byEvent ? [track] : [end("wall.coarse"), track, end("wall.fine")]));
    this.draw();
  }

  #apply() {
    cancelAnimationFrame(this.#frame);
    this.#frame = 0;
    const level = this.#stops[Number(this.#range.value)];
    if (level !== this.#collection.levelIndex) {
      this.#collection.setLevel(level, { continued: this.#continued });
      this.#continued = true;
    }
  }

  /** Write what the collection says now. */
  draw() {
    const { levelIndex, chosenLevelIndex, finestLevelIndex, skippedLevels, clusters, byEvent } = this.#collection;
    const words = plural(byEvent ? "byEvent.count" : "wall.groupCount", clusters.length);
    const suggested = levelIndex === chosenLevelIndex;
    this.#suggested.hidden = !suggested || this.#collection.rearranged;
    this.#stops = Array.from({ length: finestLevelIndex + 1 }, (_, level) => level)
      .filter((level) => byEvent || level === levelIndex || !skippedLevels?.has(level));
    const last = this.#stops.length - 1;
    this.#range.max = last;
    this.#range.value = this.#stops.indexOf(levelIndex);
    this.style.setProperty("--mark", byEvent ? 0 : this.#stops.indexOf(chosenLevelIndex) / Math.max(1, last));
    this.#range.setAttribute("aria-valuetext",
      this.#suggested.hidden ? words : `${words}, ${t("wall.suggested")}`);
    this.#words.value = words;
    if (suggested && document.activeElement === this.#back) {
      this.#range.focus();
    }
    this.#back.hidden = suggested;
  }
}

customElements.define("ic-granularity", GranularitySlider);
