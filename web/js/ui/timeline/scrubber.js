// The timeline's scrubber: a vertical slider with the years on it, for mouse, touch and keyboard.

import { t } from "../../i18n.js";
import { element } from "../element.js";

/** @typedef {{label: string, year: string, at: number}} Month `at`: where it begins, from 0 to 1 */

const YEAR_PX = 22; // least distance between two labels
const SNAP_PX = 3; // a press on a year that moves less than this stays on that year
const BUBBLE_MS = 1200;

export class Scrubber {
  /** @type {Month[]} */
  #months = [];
  #current = 0;
  #timer = 0;
  /** @type {number|null} where a year was pressed */
  #pressedAt = null;
  #years = element("div", { className: "scrubber-years" });
  #bubble = element("span", { className: "scrubber-bubble" });
  #thumb = element("div", { className: "scrubber-thumb" }, this.#bubble);
  #jump;

  node = element("div", { className: "scrubber", role: "slider", tabIndex: 0, "aria-orientation": "vertical",
    "aria-valuemin": 0 }, this.#years, this.#thumb);

  /** @param {{toMonth: (month: number) => void, toShare: (share: number) => void}} jump scrolls the timeline */
  constructor(jump) {
    this.#jump = jump;
    this.node.addEventListener("pointerdown", (event) => this.#press(event));
    this.node.addEventListener("pointermove", (event) =>
      this.node.hasPointerCapture(event.pointerId) && this.#drag(event));
    this.node.addEventListener("keydown", (event) => this.#onKey(event));
  }

  /** @param {Month[]} months newest first */
  draw(months) {
    this.#months = months;
    this.node.ariaLabel = t("timeline.scrubber");
    this.node.ariaValueMax = String(months.length - 1);
    const height = this.node.clientHeight;
    let free = 0;
    this.#years.replaceChildren(...months.flatMap(({ year, at }, index) => {
      if (year === months[index - 1]?.year || at * height < free) {
        return [];
      }
      free = at * height + YEAR_PX;
      const label = element("span", { "data-month": index }, year);
      label.style.top = `${100 * at}%`;
      return [label];
    }));
  }

  /** Follow the timeline. @param {number} month an index @param {number} share from 0 to 1 */
  show(month, share) {
    const { label } = this.#months[month];
    this.#current = month;
    this.#thumb.style.top = `${(100 * share).toFixed(1)}%`; // rounded, so that few frames need a layout
    this.node.ariaValueNow = String(this.#months.length - 1 - month); // up is later
    if (this.node.ariaValueText !== label) {
      this.node.ariaValueText = this.#bubble.textContent = label;
    }
    this.node.classList.toggle("moving", share > 0);
    clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => this.node.classList.remove("moving"), BUBBLE_MS);
  }

  /** @param {PointerEvent} event */
  #press(event) {
    if (event.button !== 0) {
      return;
    }
    const { month } = /** @type {HTMLElement} */ (event.target).dataset;
    this.node.setPointerCapture(event.pointerId);
    this.#pressedAt = month === undefined ? null : event.clientY;
    if (month === undefined) {
      this.#drag(event);
    } else {
      this.#jump.toMonth(Number(month));
    }
  }

  /** @param {PointerEvent} event */
  #drag({ clientY }) {
    if (this.#pressedAt === null || Math.abs(clientY - this.#pressedAt) > SNAP_PX) {
      const { top, height } = this.node.getBoundingClientRect();
      this.#pressedAt = null;
      this.#jump.toShare(Math.min(1, Math.max(0, (clientY - top) / height)));
    }
  }

  /** Arrows go by month, Page Up and Page Down by year. @param {KeyboardEvent} event */
  #onKey(event) {
    const [months, now] = [this.#months, this.#current];
    const startOfYear = (/** @type {number} */ index) => months.findIndex(({ year }) => year === months[index].year);
    const nextYear = months.findIndex(({ year }, index) => index > now && year !== months[now].year);
    /** @type {Record<string, number|undefined>} */
    const targets = { ArrowUp: now - 1, ArrowRight: now - 1, ArrowDown: now + 1, ArrowLeft: now + 1,
      PageUp: startOfYear(Math.max(0, now - 1)), PageDown: nextYear < 0 ? months.length : nextYear,
      Home: 0, End: months.length };
    const target = targets[event.key];
    if (target !== undefined && !event.altKey && !event.ctrlKey && !event.metaKey) {
      event.preventDefault();
      this.#jump.toMonth(Math.min(months.length - 1, Math.max(0, target)));
    }
  }
}
