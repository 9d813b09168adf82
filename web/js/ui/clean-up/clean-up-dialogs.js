// SPDX-License-Identifier: Apache-2.0
// The dialogs of the clean-up view: accepting all suggestions, and how to free the space.

import { formatSize, plural, t } from "../../i18n.js";
import { SECTIONS } from "../../insight/clean-up.js";
import { button, element } from "../element.js";
import { icon } from "../icons.js";
import { openSheet } from "../sheet.js";

/** @typedef {import("../../api/collections.js").Section} Section */

/** Quote a word for a POSIX shell. @type {(text: string) => string} */
const quoted = (text) => (/^[\w./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);

/**
 * Confirm the certain suggestions, and ask in which sections to accept the others too.
 * @param {import("../../api/collections.js").CleanUp} counts
 * @returns {Promise<Section[]|null>} null if the user cancels
 */
export function askAcceptAll({ suggested, certain }) {
  /** @type {Section[]|null} */
  let accepted = null;
  /** @type {(section: Section, count: number, bytes: number) => string} */
  const offer = (section, count, bytes) =>
    `${t(`cleanUp.sections.${section}`)}: ${plural("cleanUp.offer", count, { size: formatSize(bytes) })}`;
  const sure = SECTIONS.filter((section) => certain[section].images > 0);
  const unsure = SECTIONS.filter((section) => suggested[section].images > certain[section].images);
  const boxes = unsure.map(() => /** @type {HTMLInputElement} */ (element("input", { type: "checkbox" })));
  const accept = button("button primary", t("cleanUp.accept"), () => {
    accepted = unsure.filter((_, i) => boxes[i].checked);
    dialog.close();
  });
  const dialog = openSheet(t("cleanUp.acceptTitle"), [
    element("div", { className: "clean-up-offers" },
      element("b", {}, t(sure.length > 0 ? "cleanUp.certain" : "cleanUp.noneCertain")),
      ...sure.map((section) => element("span", {}, offer(section, certain[section].images, certain[section].size_bytes))),
      unsure.length > 0 && element("b", {}, t("cleanUp.uncertain")),
      ...unsure.map((section, i) => element("label", { className: "check" }, boxes[i], element("span", {}, offer(section,
        suggested[section].images - certain[section].images, suggested[section].size_bytes - certain[section].size_bytes))))),
    element("p", { className: "hint" }, t("cleanUp.acceptWhy")),
    element("p", { className: "sheet-buttons" }, button("button", t("edit.cancel"), () => dialog.close()), accept)]);
  accept.focus();
  return new Promise((resolve) => {
    dialog.addEventListener("close", () => resolve(accepted));
  });
}

/**
 * Explain how to free the space of set-aside images.
 * @param {{folder: string|null}} collection
 * @param {{summary: string, save: (kind: "csv"|"txt"|"zip") => void, restore: () => void}} how
 */
export function showFreeSpace({ folder }, { summary, save, restore }) {
  /** @type {(content: (Node|string)[], act: () => void, more?: string) => HTMLElement} */
  const closing = (content, act, more = "") => button(`button small ${more}`, content, () => {
    dialog.close();
    act();
  });
  /** @type {(words: string, option: string) => HTMLElement[]} */
  const command = (words, option) => [element("p", {}, t(words)), element("code", { className: "clean-up-command" },
    `image-cluster-ai collections clean-up ${quoted(folder ?? "")} ${option} ~/set-aside`)];
  const dialog = openSheet(t("cleanUp.free"), [element("p", {}, element("b", {}, summary)),
    ...folder === null ? [element("p", {}, t("cleanUp.freeSent"))]
      : [...command("cleanUp.freeMove", "--move-to"), ...command("cleanUp.freeBack", "--move-back")],
    element("p", { className: "view-tools" },
      closing([icon("download", 18), t("copies.text")], () => save("txt")),
      closing([icon("download", 18), t("copies.csv")], () => save("csv")),
      closing([icon("download", 18), t("edit.zip")], () => save("zip")),
      closing([icon("undo", 18), t("cleanUp.restore")], restore, "edits"))], { className: "clean-up-sheet" });
}
