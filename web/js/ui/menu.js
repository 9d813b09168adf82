// Buttons that open a menu or a panel.

import { button, element } from "./element.js";
import { icon } from "./icons.js";

const MARGIN_PX = 8; // least distance from the window's edges

/**
 * Give a button a menu, which is filled whenever it opens.
 * @param {HTMLButtonElement} opener
 * @param {{id: string, label: string, items: () => HTMLElement[]}} how
 * @returns {HTMLElement} the menu, to insert after the button
 */
export function menuOf(opener, { id, label, items }) {
  const menu = element("div", { className: "menu", role: "menu", id, "aria-label": label,
    popover: "auto" });
  for (const [name, value] of [["haspopup", "menu"], ["expanded", "false"], ["controls", id]]) {
    opener.setAttribute(`aria-${name}`, value);
  }
  opener.popoverTargetElement = menu;
  menu.addEventListener("beforetoggle", (event) => {
    if (/** @type {ToggleEvent} */ (event).newState === "open") {
      menu.replaceChildren(...items());
    }
  });
  menu.addEventListener("toggle", (event) => {
    const isOpen = /** @type {ToggleEvent} */ (event).newState === "open";
    opener.setAttribute("aria-expanded", String(isOpen));
    if (isOpen) {
      place(menu, opener.getBoundingClientRect());
      /** @type {HTMLElement} */ (menu.querySelector(":scope > :not(p)"))?.focus();
    }
  });
  menu.addEventListener("keydown", (event) => onKey(menu, event));
  return menu;
}

/**
 * An entry that closes its menu, then acts.
 * @param {string} text @param {() => unknown} act @param {Parameters<typeof icon>[0]} [sign]
 */
export function menuItem(text, act, sign) {
  const item = button(sign ? "menu-item with-icon" : "menu-item", [sign && icon(sign, 18), text], () => {
    item.parentElement?.hidePopover();
    act();
  }, { role: "menuitem", tabIndex: -1 });
  return item;
}

/** One of several entries, of which one is ticked. @param {string} text @param {boolean} isOn @param {() => unknown} act */
export const radioItem = (text, isOn, act) => Object.assign(menuItem(text, act, "check"), { role: "menuitemradio", ariaChecked: String(isOn) });

/** @param {HTMLElement} menu @param {DOMRect} below */
function place(menu, { right, top: above, bottom }) {
  const { width, height } = menu.getBoundingClientRect();
  const goesAbove = bottom + height + 2 * MARGIN_PX > innerHeight && above - height >= 2 * MARGIN_PX;
  const top = goesAbove ? above - height - MARGIN_PX : Math.min(bottom + MARGIN_PX, innerHeight - height - MARGIN_PX);
  menu.style.left = `${Math.max(MARGIN_PX, right - width)}px`;
  menu.style.top = `${Math.max(MARGIN_PX, top)}px`;
}

/** @param {HTMLElement} menu @param {KeyboardEvent} event */
function onKey(menu, event) {
  const items = /** @type {HTMLElement[]} */ ([...menu.querySelectorAll(":scope > :not(p)")]);
  const index = items.indexOf(/** @type {HTMLElement} */ (document.activeElement));
  const to = new Map([["ArrowDown", index + 1], ["ArrowUp", index - 1], ["Home", 0],
    ["End", items.length - 1]]).get(event.key);
  if (to !== undefined) {
    event.preventDefault();
    items.at(to % items.length)?.focus();
  } else if (event.key === "Tab") {
    menu.hidePopover();
  }
}

/** A button that shows and hides a panel of options. @param {string} text @param {HTMLElement} panel */
export function disclosure(text, panel) {
  const opener = button("button small disclosure", [icon("options", 18), element("span", {}, text)], () => {
    panel.hidden = !panel.hidden;
    opener.ariaExpanded = String(!panel.hidden);
    panel.scrollIntoView({ block: "nearest" });
  }, { "aria-expanded": !panel.hidden });
  return opener;
}
