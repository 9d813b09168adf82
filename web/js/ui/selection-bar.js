// <ic-selection-bar>: how much is selected, and what can be done with it.

import { plural, t } from "../i18n.js";
import { button, element } from "./element.js";
import { icon } from "./icons.js";
import { ALONE } from "./route.js";

export class SelectionBar extends HTMLElement {
  #actions;
  #rename;
  #download;
  #text = element("span", { className: "dock-text" });
  #tools = element("span", { className: "dock-tools" });

  /**
   * @param {import("./actions.js").Actions} actions
   * @param {(key: string) => void} rename  begins to rename a group
   * @param {() => void} download  saves the files of what is selected
   */
  constructor(actions, rename, download) {
    super();
    this.#actions = actions;
    this.#rename = rename;
    this.#download = button("button quiet small",
      [icon("download", 18), element("span", {}, t("edit.download"))], download);
    this.className = "dock-bar";
    this.setAttribute("role", "region");
    this.setAttribute("aria-label", t("edit.selection"));
    this.hidden = true;
    actions.selection.addEventListener("change", () => this.#draw());
  }

  connectedCallback() {
    if (!this.firstChild) {
      this.#draw();
      this.append(this.#text, this.#tools, button("icon-button", icon("close", 18),
        () => this.#actions.selection.clear(),
        { "aria-label": t("edit.clearSelection"), title: t("edit.clearSelection") }));
    }
  }

  #draw() {
    const { selection } = this.#actions;
    this.hidden = selection.size === 0;
    if (this.hidden) {
      return;
    }
    const images = selection.kind === "image";
    this.#text.textContent = plural(images ? "edit.imagesSelected" : "edit.groupsSelected",
      selection.size);
    const marked = !images && this.#actions.collection.mark ? selection.keys.join() : this.#isHidden;
    const shape = `${selection.kind} ${selection.size > 1} ${marked} ${this.#actions.collection.themes.length > 0}`;
    if (this.#tools.dataset.shape !== shape) { // else a focused button would be lost
      this.#tools.dataset.shape = shape;
      this.#tools.replaceChildren(...(images ? this.#forImages() : this.#forGroups()), ...this.#forBoth(), this.#download);
    }
  }

  get #isHidden() {
    const { collection, selection } = this.#actions;
    return selection.keys.every((id) => collection.isHidden?.(id));
  }

  #forBoth() {
    const { collection } = this.#actions;
    return collection.correct ? [button("button quiet small edits", [icon("calendar", 18), element("span", {}, t("correct.open"))],
      async () => (await import("./collection/correction-dialog.js")).askCorrection(collection))] : [];
  }

  #forImages() {
    const actions = this.#actions;
    const tool = (sign, words, act) =>
      button("button quiet small edits", [icon(sign, 18), element("span", {}, t(words))], act);
    return [
      tool("move", "edit.moveTo", () => actions.askMove(actions.selection.keys)),
      tool("add", "edit.newGroup", () => actions.move(actions.selection.keys, "new")),
      tool("alone", "edit.putAlone", () => actions.move(actions.selection.keys, ALONE)),
      ...actions.collection.hide ? [tool("hide", this.#isHidden ? "kept.unhide" : "kept.hide", () => {
        actions.collection.hide(actions.selection.keys, !this.#isHidden);
        actions.selection.clear();
      })] : [],
    ];
  }

  #forGroups() {
    const { selection } = this.#actions;
    const more = this.#actions.marksFor(selection.keys, "button quiet small edits");
    if (this.#actions.collection.themes.length > 0) {
      more.unshift(button("button quiet small edits", [icon("move", 18), element("span", {}, t("themes.moveTo"))],
        () => this.#actions.askMoveToTheme(selection.keys)));
    }
    if (selection.size === 1) {
      return [
        button("button quiet small edits", [icon("pencil", 18), element("span", {}, t("edit.rename"))],
          () => this.#rename(selection.keys[0])),
        button("button quiet small edits", [icon("merge", 18), element("span", {}, t("edit.mergeWith"))],
          () => this.#actions.askMerge(selection.keys)), ...more,
      ];
    }
    return [button("button quiet small edits", [icon("merge", 18), element("span", {}, t("edit.merge"))],
      () => this.#actions.merge(selection.keys)), ...more];
  }
}

customElements.define("ic-selection-bar", SelectionBar);
