// <ic-granularity>: from coarse to fine; each stop cuts the hierarchy anew.

import { plural, t } from "../i18n.js";
import { button, element } from "./element.js";
import { icon } from "./icons.js";

export class GranularitySlider extends HTMLElement {
  #collection;
  #range;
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
    this.#range.addEventListener("input", () => {
      this.#frame ||= requestAnimationFrame(() => this.#apply());
    });
    this.#range.addEventListener("change", () => {
      this.#apply();
      this.#continued = false;
    });
    this.#back = button("icon-button granularity-back", icon("refresh", 16), () => collection.setLevel(collection.chosenLevelIndex),
      { "aria-label": t("wall.suggestedBack"), title: t("wall.suggestedBack") });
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
    this.append(...(byEvent ? [track] : [end("wall.coarse"), track, end("wall.fine")]), this.#back);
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
    const words = plural("wall.groupCount", clusters.length);
    const suggested = levelIndex === chosenLevelIndex;
    this.#stops = Array.from({ length: finestLevelIndex + 1 }, (_, level) => level)
      .filter((level) => byEvent || level === levelIndex || !skippedLevels?.has(level));
    const last = this.#stops.length - 1;
    this.#range.max = last;
    this.#range.value = this.#stops.indexOf(levelIndex);
    this.style.setProperty("--mark", byEvent ? 0 : this.#stops.indexOf(chosenLevelIndex) / Math.max(1, last));
    this.#range.setAttribute("aria-valuetext",
      !suggested || this.#collection.rearranged ? words : `${words}, ${t("wall.suggested")}`);
    if (suggested && document.activeElement === this.#back) {
      this.#range.focus();
    }
    this.#back.style.visibility = suggested ? "hidden" : ""; // It keeps its room, so that the track stays as it is.
  }
}

customElements.define("ic-granularity", GranularitySlider);
