// One clean-up item: its shots side by side with a linked zoom, the ways to decide, and its neighbours.

import { t } from "../../i18n.js";
import { button, element } from "../element.js";
import { icon } from "../icons.js";
import { LockedZoom } from "../locked-zoom.js";
import { keyCap, shotCards } from "./shot-cards.js";

/**
 * @typedef {import("../../api/collections.js").Image} Image
 * @typedef {import("../../api/collections.js").Question} Item
 * @typedef {{go: (index: number) => unknown, keep: (stay: Set<number>) => unknown, tellDistinct: () => unknown,
 *   pictureOf: (image: Image) => HTMLImageElement, preview: (image: number) => HTMLElement}} Actions
 */

const STEP = 1.5; // zoom factor per step
const STRIP = 12; // items that the filmstrip shows at once

/** @type {(words: string) => object} */
const named = (words) => ({ "aria-label": t(words), title: t(words) });

export class ItemPanel {
  node = element("section", { className: "copies" });
  #actions;
  /** @type {Item|null} */
  #item = null;
  #index = 0;
  /** @type {Set<number>} the ticked shots */
  #stay = new Set();
  #out = /** @type {HTMLButtonElement} */ (element("button"));
  #zoom = new LockedZoom((scale) => {
    this.#out.disabled = scale <= 1;
  });

  /** @param {Actions} actions */
  constructor(actions) {
    this.#actions = actions;
  }

  get item() {
    return this.#item;
  }

  /** For listenForKeys(). */
  get keys() {
    /** @type {(x: number, y: number) => () => unknown} */
    const arrow = (x, y) => () =>
      (this.#zoom.scale > 1 ? this.#zoom.pan(x, y) : x !== 0 && this.#actions.go(this.#index + x));
    return {
      ...Object.fromEntries(Array.from({ length: 9 }, (_, i) => [i + 1, () => this.#toggle(i)])),
      ArrowLeft: arrow(-1, 0), ArrowRight: arrow(1, 0), ArrowUp: arrow(0, -1), ArrowDown: arrow(0, 1),
      Enter: () => !document.activeElement?.closest("button, a") && this.#actions.keep(this.#stay),
      k: () => this.#keepAll(),
      x: () => this.#item?.section !== "duplicates" && this.#actions.keep(new Set()),
      n: () => this.#item?.section === "duplicates" && this.#actions.tellDistinct(),
      "+": () => this.#zoom.by(STEP), "=": () => this.#zoom.by(STEP),
      "-": () => this.#zoom.by(1 / STEP), 0: () => this.#zoom.reset(),
    };
  }

  /**
   * @param {Item[]} items the section's items
   * @param {number} index the item to show
   * @param {Image[][]} shots its records
   * @param {Set<number>} stay
   */
  show(items, index, shots, stay) {
    const item = items[index];
    [this.#item, this.#index, this.#stay] = [item, index, stay];
    const cards = shotCards(item, shots,
      { stay, pictureOf: this.#actions.pictureOf, onToggle: (i) => this.#toggle(i) });
    const hadFocus = this.node.contains(document.activeElement);
    this.node.replaceChildren(this.#bar(item, items.length), this.#verdicts(item),
      element("ol", { className: `copies-row of-${Math.min(4, cards.length)}` }, ...cards.map(({ node }) => node)),
      this.#strip(items), element("p", { className: "hint keys-hint" }, t("cleanUp.keys")));
    this.#zoom.hold(cards);
    if (hadFocus) {
      /** @type {HTMLElement|null} */ (this.node.querySelector(".primary"))?.focus({ preventScroll: true });
    }
  }

  /** @param {string} text shown instead of an item */
  showNone(text) {
    this.#item = null;
    this.node.replaceChildren(element("p", { className: "view-empty", hidden: !text }, text));
  }

  /** @param {Item} item @param {number} count */
  #bar({ section, decided }, count) {
    const index = this.#index;
    const outcome = section !== "bad_shots" ? "copies.done" : this.#stay.size > 0 ? "cleanUp.isKept" : "cleanUp.isAside";
    this.#out = /** @type {HTMLButtonElement} */ (button("icon-button", icon("zoomOut"),
      () => this.#zoom.by(1 / STEP), named("lightbox.zoomOut")));
    return element("div", { className: "copies-bar" },
      button("icon-button", icon("left"), () => this.#actions.go(index - 1),
        { ...named("cleanUp.previous"), disabled: index === 0 }),
      element("h3", {}, t(`cleanUp.position.${section}`, { index: index + 1, count })),
      button("icon-button", icon("right"), () => this.#actions.go(index + 1),
        { ...named("cleanUp.next"), disabled: index === count - 1 }),
      decided && element("span", { className: "badge" }, icon("check", 14), t(outcome)),
      element("span", { className: "copies-zoom" }, this.#out,
        button("icon-button", icon("zoomIn"), () => this.#zoom.by(STEP), named("lightbox.zoomIn"))));
  }

  /** The decision buttons; Enter triggers the first. @param {Item} item */
  #verdicts({ section }) {
    /** @type {Record<string, [string, string, () => unknown]>} */
    const { ticked, all, none, fine, aside, distinct } = {
      ticked: ["cleanUp.keepTicked", "", () => this.#actions.keep(this.#stay)],
      all: ["cleanUp.keepAll", "K", () => this.#keepAll()],
      none: ["cleanUp.keepNone", "X", () => this.#actions.keep(new Set())],
      fine: ["cleanUp.fine", "K", () => this.#keepAll()],
      aside: ["cleanUp.setAside", "X", () => this.#actions.keep(new Set())],
      distinct: ["copies.distinct", "N", () => this.#actions.tellDistinct()],
    };
    const offered = { duplicates: [ticked, all, distinct], bursts: [ticked, all, none],
      bad_shots: this.#stay.size > 0 ? [fine, aside] : [aside, fine] }[section];
    return element("div", { className: "copies-verdict edits" }, ...offered.map(([words, key, act], i) =>
      button(i === 0 ? "button primary" : "button", [t(words), i === 0 && keyCap("Enter"), key && keyCap(key)], act)));
  }

  /** @param {Item[]} items */
  #strip(items) {
    const first = this.#index - this.#index % STRIP;
    return items.length > 1 ? element("div", { className: "clean-up-strip" },
      ...items.slice(first, first + STRIP).map(({ section, shots, decided }, i) =>
        button("", [this.#actions.preview(shots[0].images[0]), decided && icon("check", 16)], () => this.#actions.go(first + i), {
          tabIndex: -1, "aria-current": String(first + i === this.#index),
          "aria-label": t(`cleanUp.position.${section}`, { index: first + i + 1, count: items.length }) }))) : "";
  }

  #keepAll() {
    return this.#actions.keep(new Set(this.#item?.shots.map(({ images }) => images[0])));
  }

  /** @param {number} index a shot's index */
  #toggle(index) {
    const card = /** @type {HTMLElement|undefined} */ (this.node.querySelectorAll(".copy")[index]);
    const box = card?.querySelector("input");
    if (!card || !box) {
      return false;
    }
    const image = Number(card.dataset.image);
    box.checked = !this.#stay.delete(image);
    if (box.checked) {
      this.#stay.add(image);
    }
    card.classList.toggle("stays", box.checked);
    return true;
  }
}
