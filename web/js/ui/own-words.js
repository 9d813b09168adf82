// The dialog for grouping by the user's own words, with the ways that the captioning server suggests.

import { t } from "../i18n.js";
import { button, element } from "./element.js";
import { openSheet, problemLine } from "./sheet.js";

/**
 * @param {Pick<import("./group-by.js").Groupings, "choose"|"suggest">} groupings
 * @param {{words?: string, refusal?: unknown}} [first] what the dialog opens with
 */
export function askOwnWords(groupings, { words = "", refusal } = {}) {
  const field = /** @type {HTMLInputElement} */ (element("input", { className: "input", value: words, required: true, maxLength: 60,
    enterKeyHint: "go", autocapitalize: "off", placeholder: t("groupBy.words.example"), "aria-label": t("groupBy.words.label") }));
  const suggestions = element("p", { className: "hint suggested-by", role: "status" }, t("groupBy.words.asking"));
  const problem = problemLine();
  const form = element("form", { onsubmit: (/** @type {Event} */ event) => {
    event.preventDefault();
    start(field.value.trim());
  } }, field, suggestions, problem.node,
  element("p", { className: "sheet-buttons" }, button("button primary", t("groupBy.words.start"), null, { type: "submit" })));
  const dialog = openSheet(t("groupBy.title"), [element("p", {}, t("groupBy.words.why")), form]);

  /** The work shows its progress on the page, so the dialog closes, and returns with a refusal. @param {string} by */
  function start(by) {
    dialog.close();
    groupings.choose({ by }).catch((error) => askOwnWords(groupings, { words: by, refusal: error }));
  }

  problem.show(refusal);
  field.focus();
  groupings.suggest().catch(() => []).then((ways) => { // The field works without them.
    suggestions.replaceChildren(...ways.flatMap((by) => [button("button small", by, () => start(by)), " "]));
  });
}
