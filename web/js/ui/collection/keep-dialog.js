// The dialog that saves a result as a collection.

import { MAX_NAME_LENGTH } from "../../api/collections.js";
import { keep, settingsOf } from "../../collection/keeping.js";
import { formatSize, language, plural, t } from "../../i18n.js";
import { isSidecar } from "../../images/companions.js";
import { button, element } from "../element.js";
import { openSheet, problemLine } from "../sheet.js";
import { stageText } from "../stage-text.js";
import { WorkBar } from "./work-bar.js";

/** The folder that the images came from, or today. @param {{path: string}[]} images */
function suggestedName(images) {
  const folders = new Set(images.map(({ path }) => path.split("/").slice(0, -1)[0] ?? ""));
  const [folder] = folders;
  return folders.size === 1 && folder ? folder
    : t("kept.defaultName",
      { day: new Intl.DateTimeFormat(language, { dateStyle: "medium" }).format(new Date()) });
}

/**
 * @param {import("../../collection/collection.js").Collection} collection
 * @param {import("../../images/image-store.js").ImageStore} store
 * @param {Record<string, string>} options the result's grouping options
 * @returns {Promise<string|null>} the collection's id; null if not saved
 */
export function askToKeep(collection, store, options) {
  const images = [...store].filter(({ id }) => collection.image(id));
  const name = /** @type {HTMLInputElement} */ (element("input", { className: "input", id: "keep-name",
    type: "text", required: true, maxLength: MAX_NAME_LENGTH, autocomplete: "off",
    value: suggestedName(images).slice(0, MAX_NAME_LENGTH) }));
  const start = /** @type {HTMLButtonElement} */ (button("button primary", t("kept.keep"), null,
    { type: "submit" }));
  const work = new WorkBar();
  const problem = problemLine(t("kept.keepFailed"));
  const form = element("form", {}, element("div", { className: "field" },
    element("label", { htmlFor: name.id }, t("kept.name")), name),
  element("p", { className: "hint" }, plural("kept.what", images.length,
    { size: formatSize(images.reduce((sum, { file }) => sum + file.size, 0)) })),
  images.some(({ companions }) => !companions.every(isSidecar))
    && element("p", { className: "hint" }, t("kept.noCompanions")),
  problem.node, work.node, element("p", { className: "sheet-buttons" }, start));
  /** @type {AbortController|null} */
  let abort = null;
  /** @type {string|null} */
  let id = null;
  const dialog = openSheet(t("kept.keepTitle"), [form], { canClose: () => abort === null });
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    abort = new AbortController();
    start.disabled = name.readOnly = true;
    problem.show();
    try {
      id = await keep(collection, images, { name: name.value.trim(),
        settings: settingsOf(collection, options), signal: abort.signal,
        onProgress: ({ stage, done, total }) =>
          work.show(stageText(stage, done, total, images.length), done, total) });
      dialog.close();
    } catch (error) {
      problem.show(error);
    }
    abort = null;
    start.disabled = name.readOnly = false;
    work.hide();
  });
  name.select();
  return new Promise((resolve) => {
    dialog.addEventListener("close", () => {
      abort?.abort();
      resolve(id);
    });
  });
}
