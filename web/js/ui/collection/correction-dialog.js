// The dialog that corrects when or where photos were taken.

import { ApiError } from "../../api/client.js";
import { failureText, isBecause } from "../../failure.js";
import { plural, t } from "../../i18n.js";
import { button, element } from "../element.js";
import { openSheet } from "../sheet.js";

/** @param {import("../../collection/kept-collection.js").KeptCollection} collection @param {string[]} ids */
export function askCorrection(collection, ids) {
  const what = /** @type {HTMLSelectElement} */ (element("select", { className: "select", id: "correct-what" },
    ...["date", "shift", "place"].map((value) => element("option", { value }, t(`correct.what.${value}`)))));
  const input = /** @type {HTMLInputElement} */ (element("input", { className: "input", type: "text",
    id: "correct-value", required: true, autocomplete: "off", "aria-describedby": "correct-hint" }));
  const label = element("label", { htmlFor: input.id });
  const hint = element("p", { className: "hint", id: "correct-hint" });
  const problem = element("p", { className: "problem", role: "alert" });
  const submit = button("button primary", t("correct.apply"), null, { type: "submit" });

  const explain = () => {
    label.textContent = t(`correct.label.${what.value}`);
    hint.textContent = t(`correct.hint.${what.value}`);
    problem.hidden = true;
    input.value = "";
  };
  const onsubmit = async (/** @type {Event} */ event) => {
    event.preventDefault();
    const text = input.value.trim();
    submit.toggleAttribute("disabled", true); // A double click must not shift twice.
    try {
      await collection.correct(ids, what.value === "place" ? "place" : "date",
        what.value === "shift" ? text.replace(/^\d/, "+$&") : text);
      dialog.close();
    } catch (error) {
      const isRefused = error instanceof ApiError && error.code === "refused" && !isBecause(error, "noDate") && !isBecause(error, "notAllowed");
      problem.textContent = isRefused ? t(`correct.refused.${what.value}`) : failureText(error);
      problem.hidden = false;
      submit.toggleAttribute("disabled", false);
      input.focus();
    }
  };
  const dialog = openSheet(plural("correct.title", ids.length), [element("form", { onsubmit },
    element("div", { className: "field" }, element("label", { htmlFor: what.id }, t("correct.change")), what),
    element("div", { className: "field" }, label, input, hint), problem,
    element("p", { className: "hint" }, t("correct.safe")), element("p", { className: "sheet-buttons" }, submit))]);
  what.addEventListener("change", explain);
  explain();
  input.focus();
}
