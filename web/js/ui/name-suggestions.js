// Turns a text field into a combobox. Unlike a <datalist>, it is open at once and is not filtered by the text.

import { t } from "../i18n.js";
import { element } from "./element.js";

const GAP_PX = 6;

/**
 * A click chooses a name; the arrow keys put one into the field.
 * @param {HTMLInputElement} field
 * @param {string[]} names
 * @param {(name: string) => void} choose
 * @returns {() => void} removes the list
 */
export function offerNames(field, names, choose) {
  const options = names.map((name, index) =>
    element("div", { className: "menu-item", role: "option", id: `suggestion-${index}`, onclick: () => choose(name) }, name));
  const list = element("div", { className: "menu suggested-names", role: "listbox", id: "suggested-names", popover: "manual",
    "aria-label": t("edit.suggestions") }, ...options);
  let typed = field.value;
  let frame = 0;
  const mark = () => {
    const active = options[names.indexOf(field.value)];
    options.forEach((option) => option.setAttribute("aria-selected", String(option === active)));
    field.setAttribute("aria-activedescendant", active?.id ?? "");
  };
  const remove = () => {
    cancelAnimationFrame(frame);
    list.remove();
  };
  const follow = () => { // The field moves when the page scrolls, cards glide or a phone's keyboard opens.
    const { left, top, bottom } = field.getBoundingClientRect();
    const floor = visualViewport ? visualViewport.offsetTop + visualViewport.height : innerHeight;
    const height = list.offsetHeight + GAP_PX;
    list.style.left = `${Math.max(GAP_PX, Math.min(left, innerWidth - list.offsetWidth - GAP_PX))}px`;
    list.style.top = `${bottom + height > floor && top > height ? top - height : bottom + GAP_PX}px`;
    frame = requestAnimationFrame(field.isConnected ? follow : remove);
  };
  list.addEventListener("mousedown", (event) => event.preventDefault()); // Leaving the field would end the renaming.
  field.addEventListener("input", () => {
    typed = field.value;
    mark();
  });
  field.addEventListener("keydown", (event) => {
    if (["ArrowDown", "ArrowUp"].includes(event.key) && !event.isComposing) {
      event.preventDefault();
      const ring = [...new Set([...names, typed])];
      field.value = ring.at((ring.indexOf(field.value) + (event.key === "ArrowUp" ? -1 : 1)) % ring.length) ?? typed;
      mark();
    }
  });
  field.setAttribute("role", "combobox");
  field.setAttribute("aria-expanded", "true");
  field.setAttribute("aria-controls", list.id);
  (field.closest("main") ?? document.body).append(list); // Inside a card, a click would open the group.
  list.showPopover();
  follow();
  return remove;
}
