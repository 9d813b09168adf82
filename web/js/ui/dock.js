// What every view of photos has: the bars at the bottom of the window, and the keys of the actions.

import { download } from "../export/download.js";
import { ACTIONS, inViewOrder, performKey, targetOf, titleOf } from "./action-table.js";
import { element } from "./element.js";
import { openExport } from "./export-dialog.js";
import { ExportProgress } from "./export-progress.js";
import { showPicture } from "./picture-dialog.js";
import { SelectionBar } from "./selection-bar.js";
import { listenForKeys, showShortcuts } from "./shortcuts.js";
import { UndoBar } from "./undo-bar.js";

/** @typedef {import("./action-table.js").Target} Target */

export class Dock {
  exports = new ExportProgress();
  #actions;

  /** @param {import("./actions.js").Actions} actions */
  constructor(actions) {
    this.#actions = actions;
    this.undoBar = new UndoBar(actions);
    /** The viewer borrows these while it covers the page. */
    this.messages = element("div", { className: "dock-messages" }, this.exports.node, this.undoBar);
    this.node = element("div", { className: "dock" }, this.messages, new SelectionBar(actions));
    this.#listenForKeys();
  }

  #listenForKeys() {
    const actions = this.#actions;
    const { selection } = actions;
    const isCovered = () => document.querySelector("dialog[open]") !== null;
    const targets = () => [targetOf(actions, "selection", selection.size > 0 ? selection : actions.shown().focused ?? selection),
      ...(selection.size > 0 ? [] : [targetOf(actions, "view")])];
    /** @type {[string, () => unknown][]} */
    const keys = [
      ["Ctrl+z", () => actions.canEdit && actions.undo()],
      ["Ctrl+Shift+z", () => actions.canEdit && actions.redo()],
      ["Ctrl+y", () => actions.canEdit && actions.redo()],
      ["?", showShortcuts],
      ["Escape", () => !isCovered() && selection.size > 0 && selection.clear()],
    ];
    for (const { key } of ACTIONS) {
      if (key) {
        keys.push([key, () => !isCovered() && performKey(key, targets())]);
      }
    }
    listenForKeys(Object.fromEntries(keys.map(([key, act]) => [key, () => this.node.checkVisibility() && act()])), actions.signal);
  }

  /** Open the export dialog for photos or groups. Albums and searches are sent as galleries at first. @param {Target} target */
  export(target) {
    const { actions, place, ids, groups, shown } = target;
    const contents = groups.length === 0 ? { ids: inViewOrder(ids, shown), album: place === "view" ? shown.album : undefined } : { groups };
    return openExport(actions, this.exports, { title: titleOf(target), ...contents, isSelection: place === "selection",
      kind: place === "view" && groups.length === 0 ? "gallery" : "zip" });
  }

  /** The same for the open group, or else everything. A selection has its own button. */
  exportShown() {
    const actions = this.#actions;
    const { group } = actions.route.place;
    return openExport(actions, this.exports, group === null ? {} : { groups: [group], title: actions.titleOf(group) });
  }

  /** @param {string} id */
  downloadOriginal(id) {
    const { original, file } = /** @type {any} */ (this.#actions.images.get(id));
    const name = this.#actions.nameOf(id);
    original ? element("a", { href: original, download: name }).click() : download(file, name);
  }

  /** @param {string[]} ids */
  playSlideshow(ids) {
    showPicture(this.#actions, ids[0], ids).play();
  }
}
