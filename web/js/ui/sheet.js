// A dialog with a title and a close button, removed when closed.

import { failureText, isCancellation, logFailure } from "../failure.js";
import { t } from "../i18n.js";
import { button, element } from "./element.js";
import { icon } from "./icons.js";

const MAX_NAME_LENGTH = 200;

/**
 * @param {string} title
 * @param {(HTMLElement|string|false)[]} content
 * @param {{canClose?: () => boolean, className?: string}} [how] canClose: whether a click beside it and
 *   Escape may close it
 * @returns {HTMLDialogElement} the open dialog
 */
export function openSheet(title, content, { canClose = () => true, className = "" } = {}) {
  const dialog = /** @type {HTMLDialogElement} */ (element("dialog",
    { className: `sheet ${className}`, "aria-labelledby": "sheet-title" }));
  dialog.append(element("div", { className: "sheet-head" },
    element("h2", { id: "sheet-title" }, title),
    button("icon-button", icon("close"), () => dialog.close(),
      { "aria-label": t("edit.close"), title: t("edit.close") })),
  ...content.filter((part) => part !== false));
  dialog.addEventListener("cancel", (event) => canClose() || event.preventDefault());
  dialog.addEventListener("click", (event) => event.target === dialog && canClose() && dialog.close());
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

/**
 * Ask before something that cannot be undone.
 * @param {string} title @param {string} consequence @param {string} submit
 * @returns {Promise<boolean>}
 */
export function askIfSure(title, consequence, submit) {
  const dialog = openSheet(title, [element("p", {}, consequence),
    element("p", { className: "sheet-buttons" },
      button("button", t("edit.cancel"), () => dialog.close()),
      button("button primary", submit, () => dialog.close("sure")))]);
  return new Promise((resolve) => dialog.addEventListener("close", () => resolve(dialog.returnValue === "sure")));
}

/**
 * @typedef {object} NameQuestion
 * @property {string} title
 * @property {string} submit
 * @property {string} [hint] says what happens without a name, and makes it optional
 * @property {string} [value]
 * @property {string[]} [taken]
 * @property {(name: string) => Promise<unknown>} [use] if it rejects, the dialog stays open with its text and says why
 * @property {unknown} [refusal] why `value` could not be used
 */

/**
 * Ask for the name of something new.
 * @param {NameQuestion} question
 * @returns {Promise<string|null>} null if the dialog was cancelled
 */
export function askName({ title, submit, hint, value = "", taken = [], use, refusal }) {
  const field = /** @type {HTMLInputElement} */ (element("input", { className: "input", id: "new-name", type: "text", value,
    required: !hint, pattern: ".*\\S.*", maxLength: MAX_NAME_LENGTH, autocomplete: "off", enterKeyHint: "done" }));
  field.oninput = () => field.setCustomValidity(taken.includes(field.value.trim()) ? t("edit.taken") : "");
  const problem = problemLine();
  const dialog = openSheet(title, [element("form", {},
    element("div", { className: "field" }, element("label", { htmlFor: field.id }, t("kept.name")), field,
      hint && element("p", { className: "hint" }, hint)), problem.node,
    element("p", { className: "sheet-buttons" }, button("button primary", submit, null, { type: "submit" })))]);
  problem.show(refusal);
  field.focus();
  field.select();
  return new Promise((resolve) => {
    dialog.addEventListener("submit", async (event) => {
      event.preventDefault();
      if (field.readOnly) {
        return; // A second Enter must not make a second album.
      }
      const name = field.value.trim();
      field.readOnly = true;
      if (!use || await problem.attempt(() => use(name))) {
        dialog.close();
        resolve(name); // The event "close" may come after the next key press.
      }
      field.readOnly = false;
    });
    dialog.addEventListener("close", () => resolve(null));
  });
}

/**
 * Use a name that was typed elsewhere. If that fails, the name is not lost: a dialog offers it again, with the reason.
 * @param {string} name
 * @param {NameQuestion & Required<Pick<NameQuestion, "use">>} question
 * @returns {Promise<string|null>} the name that was used; null if the user gave up
 */
export const useName = (name, question) =>
  question.use(name).then(() => name, (refusal) => askName({ ...question, value: name, refusal }));

/** A line for a dialog that shows why the last attempt failed. @param {string} [what] a sentence that says what failed */
export function problemLine(what) {
  const node = element("p", { className: "problem", role: "alert", hidden: true });
  /** @param {unknown} [error] without one, the line is hidden */
  function show(error) {
    node.hidden = !error || isCancellation(error);
    if (!node.hidden) {
      logFailure(error);
      node.textContent = failureText(error, what);
    }
  }
  /** @param {() => Promise<unknown>} work @returns {Promise<boolean>} whether it succeeded */
  async function attempt(work) {
    show();
    try {
      await work();
      return true;
    } catch (error) {
      show(error);
      return false;
    }
  }
  return { node, show, attempt };
}
