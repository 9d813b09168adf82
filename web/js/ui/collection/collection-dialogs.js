// SPDX-License-Identifier: Apache-2.0
// What is asked about a kept collection as a whole: its folder, its options, whether to forget it.

import { info } from "../../api/client.js";
import { createCollection, MAX_NAME_LENGTH } from "../../api/collections.js";
import { pick } from "../../collection/criterion.js";
import { plural, t } from "../../i18n.js";
import { ClusterOptions } from "../cluster-options.js";
import { button, element } from "../element.js";
import { openSheet } from "../sheet.js";

/** @typedef {import("../../collection/kept-collection.js").KeptCollection} KeptCollection */

/**
 * Ask for a folder of the server's machine until `use` accepts one.
 * @template T
 * @param {{title: string, hint: string}} texts
 * @param {(folder: string) => Promise<T>} use
 * @returns {Promise<T|null>} what `use` gave; null: never mind
 */
function askPath({ title, hint }, use) {
  const path = /** @type {HTMLInputElement} */ (element("input", { className: "input", type: "text",
    id: "folder-path", required: true, autocomplete: "off", spellcheck: false }));
  const problem = element("p", { className: "problem", role: "alert", hidden: true });
  const form = element("form", {}, element("div", { className: "field" },
    element("label", { htmlFor: path.id }, t("kept.folderPath")), path),
  element("p", { className: "hint" }, hint), problem,
  element("p", { className: "sheet-buttons" },
    button("button primary", t("kept.openFolder"), null, { type: "submit" })));
  const dialog = openSheet(title, [form]);
  /** @type {T|null} */
  let result = null;
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    try {
      result = await use(path.value.trim());
      dialog.close();
    } catch (error) {
      const { message } = /** @type {Error} */ (error);
      problem.textContent = message || t("error.title.connection");
      problem.hidden = false;
      path.focus();
    }
  });
  path.focus();
  return new Promise((resolve) => {
    dialog.addEventListener("close", () => resolve(result));
  });
}

/**
 * Ask for a folder of the server's machine, and make a collection of it.
 * @returns {Promise<string|null>} its id; null: never mind
 */
export function askFolder() {
  return askPath({ title: t("kept.ownFolder"), hint: t("kept.folderWhy") }, async (folder) => {
    const name = folder.split(/[/\\]/).filter(Boolean).at(-1) ?? folder;
    return (await createCollection({ name: name.slice(0, MAX_NAME_LENGTH), folder })).id;
  });
}

/**
 * Ask where the collection's folder is now, and give it that one.
 * @param {KeptCollection} collection
 * @returns {Promise<boolean|null>} true once it has a new one
 */
export function askNewFolder(collection) {
  return askPath({ title: t("kept.relocateTitle"), hint: t("kept.relocateWhy") },
    (folder) => collection.relocate(folder).then(() => true));
}

/**
 * Show the grouping options in a dialog.
 * @param {{title: string, hint: string, submit: string}} texts
 * @param {Record<string, string>} settings shown at first
 * @param {(settings: Record<string, string>) => unknown} use called with those that were chosen
 * @returns {Promise<void>} once the dialog is open
 */
export async function askSettings({ title, hint, submit }, settings, use) {
  const options = new ClusterOptions(() => {}, { sends: false });
  options.offer(await info());
  options.fields = settings;
  options.node.setAttribute("open", "");
  const onsubmit = (/** @type {Event} */ event) => {
    event.preventDefault();
    dialog.close();
    use(Object.fromEntries(Object.entries(options.fields).filter(([, value]) => value !== "")));
  };
  const dialog = openSheet(title, [element("p", { className: "hint" }, hint),
    element("form", { onsubmit }, options.node,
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

/**
 * Ask whether to forget a collection: the photos that were sent are nowhere else.
 * @param {{name: string, folder: string|null, count: number}} collection
 * @returns {Promise<boolean>}
 */
export function askForget({ name, folder, count }) {
  return new Promise((resolve) => {
    let sure = false;
    const why = folder ? t("kept.forgetFolder", { folder }) : plural("kept.forgetSent", count);
    const dialog = openSheet(t("kept.forgetTitle", { name }), [element("p", {}, why),
      element("p", { className: "sheet-buttons" },
        button("button", t("edit.cancel"), () => dialog.close()),
        button("button primary", t("kept.forget"), () => {
          sure = true;
          dialog.close();
        }))]);
    dialog.addEventListener("close", () => resolve(sure));
  });
}
