// The dialog that accepts the clean-up's suggestions in one step.

import { formatSize, plural, t } from "../../i18n.js";
import { SECTIONS } from "../../insight/clean-up.js";
import { button, element } from "../element.js";
import { openSheet } from "../sheet.js";

/** @typedef {import("../../api/collections.js").Section} Section */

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
    `${t(`review.queues.${section}`)}: ${plural("cleanUp.offer", count, { size: formatSize(bytes) })}`;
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
