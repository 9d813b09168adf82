// A dialog with a title and a close button, removed when closed.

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
 * Ask for the name of something new.
 * @param {{title: string, submit: string, hint?: string, value?: string, taken?: string[]}} texts a hint says what happens without a name, and
 *   makes it optional
 * @returns {Promise<string|null>} null if the dialog was cancelled
 */
export function askName({ title, submit, hint, value = "", taken = [] }) {
  const field = /** @type {HTMLInputElement} */ (element("input", { className: "input", id: "new-name", type: "text", value,
    required: !hint, pattern: ".*\\S.*", maxLength: MAX_NAME_LENGTH, autocomplete: "off", enterKeyHint: "done" }));
  field.oninput = () => field.setCustomValidity(taken.includes(field.value.trim()) ? t("edit.taken") : "");
  const dialog = openSheet(title, [element("form", { method: "dialog" },
    element("div", { className: "field" }, element("label", { htmlFor: field.id }, t("kept.name")), field,
      hint && element("p", { className: "hint" }, hint)),
    element("p", { className: "sheet-buttons" }, button("button primary", submit, null, { type: "submit" })))]);
  field.focus();
  field.select();
  return new Promise((resolve) => {
    dialog.addEventListener("submit", () => {
      dialog.close();
      resolve(field.value.trim()); // The event "close" may come after the next key press.
    });
    dialog.addEventListener("close", () => resolve(null));
  });
}

/** A line for a dialog that shows why the last attempt failed. */
export function problemLine() {
  const node = element("p", { className: "problem", role: "alert", hidden: true });
  /** @param {() => Promise<unknown>} work */
  async function attempt(work) {
    node.hidden = true;
    await work().catch(({ name, message }) => {
      node.textContent = message || t("error.title.connection");
      node.hidden = name === "AbortError";
    });
  }
  return { node, attempt };
}
