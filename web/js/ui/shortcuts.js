// The keys of the results page, and the dialog that lists them.

import { t } from "../i18n.js";
import { ACTIONS } from "./action-table.js";
import { element } from "./element.js";
import { openSheet } from "./sheet.js";

const MODIFIER = /Mac|iP(hone|ad|od)/.test(navigator.platform) ? "⌘" : "Ctrl";

/** What the dialog lists besides the keys of the actions: keys (alternatives in a list), and the key of the words. */
const LIST = [
  [["←", "→", "↑", "↓"], "edit.keyMove"],
  [["Enter"], "edit.keyOpen"],
  [["Esc"], "edit.keyBack"],
  [["Space"], "edit.keySelect"],
  [["Shift + ←", "→"], "edit.keyExtend"],
  [[`${MODIFIER} + Z`], "edit.undo"],
  [[`${MODIFIER} + Shift + Z`], "edit.redo"],
  [["+", "−", "0"], "edit.keyZoom"],
  [["I"], "edit.keyDetails"],
  [["?"], "edit.keyHelp"],
];

/** Each key of the table of actions, with the labels of all that it may do. */
function actionKeys() {
  const keys = new Set(ACTIONS.flatMap(({ key }) => key ?? []));
  return [...keys].map((key) => [[key.replace("Ctrl+", `${MODIFIER} + `).replace(/\b[a-z]$/, (letter) => letter.toUpperCase())],
    ACTIONS.filter((one) => one.key === key).map(({ words }) => t(words)).join(" · ")]);
}

/** Show all keys. */
export function showShortcuts() {
  openSheet(t("edit.keys"), [element("dl", { className: "keys" },
    ...[...LIST.map(([keys, words]) => [keys, t(words)]), ...actionKeys()].map(([keys, text]) => element("div", {},
      element("dt", {}, ...keys.map((key) => element("kbd", {}, key))),
      element("dd", {}, text))))]);
}

/** Name of a pressed key together with Ctrl (or Command) and, where it matters, Shift. */
function nameOf({ key, ctrlKey, metaKey, shiftKey }) {
  const letter = key.length === 1 ? key.toLowerCase() : key;
  const command = ctrlKey || metaKey;
  return `${command ? "Ctrl+" : ""}${command && shiftKey ? "Shift+" : ""}${letter}`;
}

/**
 * Listen for keys wherever the focus is, but not while something is typed or a dialog is open.
 * @param {Record<string, () => unknown>} keys  by name, such as "Ctrl+z"; false: not handled
 * @param {AbortSignal} signal  ends the listening
 */
export function listenForKeys(keys, signal) {
  addEventListener("keydown", (event) => {
    const { target } = event;
    const typing = target instanceof Element
      && target.closest("textarea, select, input:not([type=checkbox], [type=range])");
    if (event.defaultPrevented || event.altKey || event.isComposing || typing
      || document.querySelector("dialog[open]:not(.lightbox), :popover-open")) {
      return;
    }
    const act = keys[nameOf(event)];
    if (act && act() !== false) {
      event.preventDefault();
    }
  }, { signal });
}
