// <ic-selection-bar>: how much is selected, and what can be done with it.

import { plural, t } from "../i18n.js";
import { ActionButtons } from "./action-buttons.js";
import { targetOf } from "./action-table.js";
import { button, element } from "./element.js";
import { icon } from "./icons.js";

export class SelectionBar extends HTMLElement {
  #actions;
  #text = element("span", { className: "dock-text" });
  #tools;

  /** @param {import("./actions.js").Actions} actions */
  constructor(actions) {
    super();
    const { selection, collection, signal } = actions;
    this.#actions = actions;
    this.#tools = new ActionButtons(() => targetOf(actions, "selection", selection), { room: [4, 6], signal });
    this.className = "dock-bar";
    this.setAttribute("role", "region");
    this.setAttribute("aria-label", t("edit.selection"));
    this.hidden = true;
    for (const source of [selection, collection]) {
      source.addEventListener("change", () => this.#draw(), { signal });
    }
    actions.addEventListener("shown", () => this.#draw(), { signal });
  }

  connectedCallback() {
    if (!this.firstChild) {
      this.#draw();
      this.append(this.#text, this.#tools.node, button("icon-button", icon("close", 18),
        () => this.#actions.selection.clear(),
        { "aria-label": t("edit.clearSelection"), title: t("edit.clearSelection") }));
    }
  }

  #draw() {
    const { kind, size } = this.#actions.selection;
    this.hidden = size === 0;
    if (size > 0) {
      this.#text.textContent = plural(kind === "image" ? "edit.imagesSelected" : "edit.groupsSelected", size);
      this.#tools.draw();
    }
  }
}

customElements.define("ic-selection-bar", SelectionBar);
