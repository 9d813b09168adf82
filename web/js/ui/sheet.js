// SPDX-License-Identifier: Apache-2.0
// A dialog with a title and a close button, removed when closed.

import { t } from "../i18n.js";
import { button, element } from "./element.js";
import { icon } from "./icons.js";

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
