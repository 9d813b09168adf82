// Dialogs for a collection's folder, options, text reading, sharing and deletion.

import { info } from "../../api/client.js";
import * as api from "../../api/collections.js";
import { pick } from "../../collection/criterion.js";
import { isCancellation } from "../../failure.js";
import { language, plural, t } from "../../i18n.js";
import { ClusterOptions } from "../cluster-options.js";
import { button, element } from "../element.js";
import { reportFailure } from "../notice-list.js";
import { askIfSure, openSheet, problemLine } from "../sheet.js";
import { browseFolders, folderName } from "./folder-browser.js";

/** @typedef {import("../../collection/kept-collection.js").KeptCollection} KeptCollection */

/** Make a collection named after a folder. @type {(path: string, isLinked: boolean) => Promise<string>} */
export const createNamed = async (path, isLinked) => (await api.createCollection({ settings: { language },
  name: [...folderName(path)].slice(0, api.MAX_NAME_LENGTH).join(""), ...(isLinked && { folder: path }) })).id;

/**
 * Ask for a folder on the server, and create its collection if needed.
 * @returns {Promise<string|null>} the collection's id; null if cancelled
 */
export function askFolder() {
  return browseFolders({ title: t("kept.ownFolder"), hint: t("kept.folderWhy") }, async (folder) =>
    (await api.listCollections()).find((one) => one.folder === folder)?.id ?? createNamed(folder, true));
}

/**
 * Ask where the collection's folder has moved.
 * @param {KeptCollection} collection
 * @returns {Promise<boolean|null>} whether the folder was changed
 */
export function askNewFolder(collection) {
  return browseFolders({ title: t("kept.relocateTitle"), hint: t("kept.relocateWhy") },
    (folder) => collection.relocate(folder).then(() => true));
}

/**
 * Show the grouping options in a dialog.
 * @param {{title: string, hint: string, submit: string}} texts
 * @param {Record<string, string>} settings initial values
 * @param {(settings: Record<string, string>) => Promise<unknown>} use receives the chosen settings. Its work shows on the page,
 *   so the dialog closes, and returns with them if it rejects
 * @param {unknown} [refusal] why `settings` could not be used
 * @returns {Promise<void>} once the dialog is open
 */
export async function askSettings(texts, settings, use, refusal) {
  const { title, hint, submit } = texts;
  const problem = problemLine();
  problem.show(refusal);
  const options = new ClusterOptions(() => {}, { sends: false });
  options.offer(await info());
  options.fields = settings;
  options.node.setAttribute("open", "");
  const names = /** @type {HTMLTextAreaElement} */ (element("textarea", { className: "input", id: "vocabulary", rows: 3,
    value: settings.vocabulary ?? "", spellcheck: false, "aria-describedby": "vocabulary-hint" }));
  const onsubmit = (/** @type {Event} */ event) => {
    event.preventDefault();
    dialog.close();
    const vocabulary = /^$|[,\n]/.test(names.value) ? names.value : `${names.value}\n`; // a list of one
    const chosen = Object.fromEntries(Object.entries({ ...options.fields, vocabulary }).filter(([, value]) => value !== ""));
    use(chosen).catch((error) => (isCancellation(error) ? undefined : askSettings(texts, chosen, use, error))).catch(reportFailure);
  };
  const dialog = openSheet(title, [element("p", { className: "hint" }, hint),
    element("form", { onsubmit }, options.node,
      element("p", { className: "field" }, element("label", { htmlFor: names.id }, t("kept.vocabulary")), names,
        element("span", { className: "hint", id: "vocabulary-hint" }, t("kept.vocabularyWhy"))), problem.node,
      element("p", { className: "sheet-buttons" }, button("button primary", submit, null, { type: "submit" })))]);
}

/**
 * Ask how to regroup.
 * @param {KeptCollection} collection
 * @returns {Promise<void>}
 */
export function askOptions(collection) {
  const { settings } = collection.grouping;
  return askSettings({ title: t("kept.options"), hint: t("kept.optionsWhy"), submit: t("kept.group") }, settings,
    (chosen) => collection.regroup({ ...chosen, ...pick(settings, ["granularity", "embeddings"]),
      ...(chosen.strategy === "auto" && pick(settings, ["by", "into"])) }));
}

/** Choose which images have their text read. @param {KeptCollection} collection */
export async function askTextReading({ id }) {
  const { mode, available, done, total } = await api.textReading(id);
  const problem = problemLine();
  const status = element("p", { className: "hint" }, !available ? t("text.install") : total > 0 && t("text.progress", { done, total }));
  const choices = ["off", "auto", "all"].map((value) => element("label", { className: "check" },
    element("input", { type: "radio", name: "text-mode", checked: value === mode, disabled: !available && value !== "off",
      onchange: () => problem.attempt(() => api.textReading(id, value).then(() => status.remove())) }),
    t(`text.modes.${value}`)));
  openSheet(t("text.title"), [element("p", { className: "hint" }, t("text.why")), ...choices, status, problem.node],
    { className: "text-reading" });
}

/**
 * Confirm deleting a collection, which also deletes its uploads.
 * @param {{name: string, folder: string|null, count: number}} collection
 * @returns {Promise<boolean>}
 */
export function askForget({ name, folder, count }) {
  const why = folder ? t("kept.forgetFolder", { folder }) : plural("kept.forgetSent", count);
  return askIfSure(t("kept.forgetTitle", { name }), why, t("kept.forget"));
}

/** Show which keys share a collection, and let its owner change that. @param {KeptCollection} collection */
export async function askSharing({ id, name }) {
  const members = element("ul");
  const problem = problemLine();
  /** @type {(roles: string[], properties: object, chosen?: string) => HTMLSelectElement} */
  const roleSelect = (roles, properties, chosen) => /** @type {HTMLSelectElement} */ (element("select",
    { className: "select", ...properties },
    ...roles.map((value) => element("option", { value, selected: value === chosen }, t(`share.${value}`)))));
  /** @param {api.Access} access */
  const draw = ({ shared_with: keys }) => members.replaceChildren(...keys.map((one) => element("li", {},
    element("label", {}, element("span", {}, one.name ?? one.id), roleSelect(["view", "read", "write", "none"],
      { onchange: (/** @type {any} */ { target }) => problem.attempt(() => api.share(id, one.id, target.value)) }, one.role)))));
  const key = /** @type {HTMLInputElement} */ (element("input", { className: "input", required: true, autocomplete: "off",
    placeholder: t("share.key"), "aria-label": t("share.key") }));
  const role = roleSelect(["view", "read", "write"], { "aria-label": t("share.role") });
  const onsubmit = (/** @type {Event} */ event) => {
    event.preventDefault();
    problem.attempt(async () => {
      draw(await api.share(id, key.value.trim(), role.value));
      key.value = "";
    });
  };
  draw(await api.access(id));
  openSheet(t("share.title", { name }), [element("p", { className: "hint" }, t("share.why")),
    element("form", { onsubmit }, key, role, button("button primary", t("share.add"), null, { type: "submit" })),
    problem.node, members, element("p", { className: "hint" }, t("share.hidden"))], { className: "sharing" });
  key.focus();
}
