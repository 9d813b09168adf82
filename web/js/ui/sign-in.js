// The dialog that asks for an API key.

import { ApiError } from "../api/client.js";
import { signIn } from "../api/session.js";
import { failureText } from "../failure.js";
import { t } from "../i18n.js";
import { button, element } from "./element.js";
import { openSheet } from "./sheet.js";

/** @returns {Promise<boolean>} whether the server accepted a key */
export function askForKey() {
  const key = /** @type {HTMLInputElement} */ (element("input", { className: "input", id: "sign-in-key",
    type: "password", required: true, autocomplete: "current-password" }));
  const problem = element("p", { className: "problem", role: "alert", hidden: true });
  const form = element("form", {}, element("p", { className: "hint" }, t("account.how")),
    element("div", { className: "field" }, element("label", { htmlFor: key.id }, t("account.key")), key),
    problem, element("p", { className: "sheet-buttons" },
      button("button primary", t("account.signIn"), null, { type: "submit" })));
  const dialog = openSheet(t("account.title"), [form]);
  let isIn = false;
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    problem.hidden = true;
    try {
      await signIn(key.value.trim());
      isIn = true;
      dialog.close();
    } catch (error) {
      problem.textContent = error instanceof ApiError && error.code === "key"
        ? t("account.wrong") : failureText(error);
      problem.hidden = false;
      key.select();
    }
  });
  key.focus();
  return new Promise((resolve) => {
    dialog.addEventListener("close", () => resolve(isIn));
  });
}
