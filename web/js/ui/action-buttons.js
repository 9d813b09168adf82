// The actions that apply to a target, as a row of buttons and a menu for those that do not fit.

import { t } from "../i18n.js";
import { actionsFor, perform } from "./action-table.js";
import { button, element } from "./element.js";
import { icon } from "./icons.js";
import { menuItem, menuOf } from "./menu.js";

/**
 * @typedef {import("./action-table.js").Action} Action
 * @typedef {import("./action-table.js").Target} Target
 */

const NARROW = matchMedia("(max-width: 62rem)");
let menus = 0; // how many were made, for their ids

export class ActionButtons {
  node = element("div", { className: "action-buttons" });
  #target;
  #how;
  #opener;
  #shape = "";

  /**
   * @param {() => Target} target
   * @param {object} how
   * @param {[number, number]} how.room how many buttons fit on a narrow and on a wide screen
   * @param {AbortSignal} how.signal
   * @param {boolean} [how.iconsOnly]
   * @param {string[]} [how.except] the ids of actions that the view offers elsewhere
   * @param {() => HTMLElement[]} [how.moreItems] the view's own entries of the menu
   */
  constructor(target, how) {
    this.#target = target;
    this.#how = how;
    this.#opener = /** @type {HTMLButtonElement} */ (this.#button("more", t("cluster.actions"), null));
    this.#opener.classList.add("action-more");
    this.node.append(this.#opener, menuOf(this.#opener,
      { id: `actions-${++menus}`, label: t("cluster.actions"), items: () => this.#menuItems() }));
    NARROW.addEventListener("change", () => this.draw(), { signal: how.signal });
  }

  /** The actions that apply now, with their labels, split into buttons and menu. */
  get #offered() {
    const target = this.#target();
    const all = actionsFor(target).filter(({ id }) => !this.#how.except?.includes(id)).map((action) => {
      const isOn = action.isOn?.(target);
      return { action, label: t((isOn && action.offWords) || action.words), isPressed: action.offWords ? undefined : isOn };
    });
    const room = this.#how.room[NARROW.matches ? 0 : 1];
    return { inRow: all.slice(0, room), inMenu: all.slice(room) };
  }

  draw() {
    const { inRow, inMenu } = this.#offered;
    const shape = inRow.map(({ action, label, isPressed }) => [action.id, label, isPressed]).join();
    this.#opener.hidden = inMenu.length + (this.#how.moreItems?.().length ?? 0) === 0;
    if (shape === this.#shape) {
      return;
    }
    this.#shape = shape;
    const focused = this.node.querySelector(":scope > :focus")?.getAttribute("data-action");
    this.node.querySelectorAll(":scope > [data-action]").forEach((node) => node.remove());
    this.node.prepend(...inRow.map(({ action, label, isPressed }) => {
      const node = this.#button(action.icon, label, () => perform(action, this.#target()));
      node.dataset.action = action.id;
      node.ariaPressed = isPressed === undefined ? null : String(isPressed);
      return node;
    }));
    if (focused) {
      /** @type {HTMLElement} */ (this.node.querySelector(`:scope > [data-action="${focused}"]`) ?? this.#opener).focus();
    }
  }

  /** @param {Action["icon"]} sign @param {string} label @param {(() => unknown)|null} act @returns {HTMLElement} */
  #button(sign, label, act) {
    return this.#how.iconsOnly ? button("icon-button", icon(sign), act, { "aria-label": label, title: label })
      : button("button quiet small", [icon(sign, 18), element("span", {}, label)], act);
  }

  #menuItems() {
    return [...this.#offered.inMenu.map(({ action, label }) => {
      const item = menuItem(label, () => perform(action, this.#target()), action.icon);
      item.dataset.action = action.id;
      return item;
    }), ...this.#how.moreItems?.() ?? []];
  }
}
