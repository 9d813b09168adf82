// The dialog Settings. What every screen has in it is in index.html; a collection or a result adds its own parts.

import { LANGUAGES, language, setLanguage, t } from "../i18n.js";
import { button, element } from "./element.js";

const dialog = /** @type {HTMLDialogElement} */ (document.querySelector("dialog.settings"));

/** An entry that closes the dialog, then acts. @param {string} text @param {() => unknown} act */
export const setting = (text, act) => button("button small", text, () => {
  dialog.close();
  act();
});

/** Nothing if it has no parts. @param {string} title @param {(HTMLElement|false|undefined)[]} parts */
export const settingsSection = (title, parts) => (parts.some(Boolean) ? element("section", {}, element("h3", {}, title), ...parts) : "");

let ownParts = () => /** @type {(HTMLElement|string)[]} */ ([]);
const draw = () => dialog.querySelector(".own-settings")?.replaceChildren(...ownParts());

/** @param {typeof ownParts} [parts] called again when the language changes */
export function openSettings(parts = () => []) {
  ownParts = parts;
  draw();
  dialog.showModal();
}

document.addEventListener("languagechange", () => dialog.open && draw());
dialog.addEventListener("click", ({ target }) => (target === dialog || /** @type {Element} */ (target).closest("[data-closes]")) && dialog.close());

const languages = /** @type {HTMLSelectElement} */ (dialog.querySelector(".language"));
const drawLanguage = () => Object.assign(languages, { value: language, ariaLabel: t("app.language") });
languages.append(...Object.entries(LANGUAGES).map(([value, name]) => element("option", { value, lang: value }, name)));
languages.onchange = () => setLanguage(languages.value, { store: true });
document.addEventListener("languagechange", drawLanguage);
drawLanguage();
