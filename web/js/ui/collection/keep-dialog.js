// The dialog that saves a result as a collection.

import { MAX_NAME_LENGTH } from "../../api/collections.js";
import { keep } from "../../collection/keeping.js";
import { fileReason } from "../../failure.js";
import { formatSize, language, plural, t } from "../../i18n.js";
import { isSidecar } from "../../images/companions.js";
import { button, element } from "../element.js";
import { showFailure } from "../notice-list.js";
import { openSheet, problemLine } from "../sheet.js";
import { stageText } from "../stage-text.js";
import { WorkBar } from "./work-bar.js";

/** @typedef {Awaited<ReturnType<typeof keep>>} Kept */

/** The folder that the images came from, or today. @param {{path: string}[]} images */
function suggestedName(images) {
  const folders = new Set(images.map(({ path }) => path.split("/").slice(0, -1)[0] ?? ""));
  const [folder] = folders;
  return folders.size === 1 && folder ? folder
    : t("kept.defaultName",
      { day: new Intl.DateTimeFormat(language, { dateStyle: "medium" }).format(new Date()) });
}

/** Name the photos that the dialog promised and the collection lacks. @param {Kept["leftOut"]} leftOut */
export function tellLeftOut(leftOut) {
  const lines = () => leftOut.map(({ path, reason }) => `${path}: ${fileReason(reason)}`);
  if (leftOut.length > 0) {
    showFailure(() => ({ text: plural("kept.leftOut", leftOut.length, { file: lines()[0] }), list: leftOut.length > 1 ? lines : undefined }));
  }
}

/**
 * @param {import("../../collection/last-result.js").Run[]} runs the result's groupings; the one that is shown comes last
 * @param {import("../../images/image-store.js").ImageStore} store
 * @param {{max_file_bytes?: number}} [limits] the server's
 * @returns {Promise<Kept|null>} null if not saved
 */
export function askToKeep(runs, store, { max_file_bytes: maxBytes = Infinity } = {}) {
  const shown = [...store].filter(({ id }) => runs[runs.length - 1].collection.image(id));
  // The result was made of smaller copies, whereas a collection takes the originals.
  const tooLarge = shown.filter(({ file }) => file.size > maxBytes);
  const images = shown.filter(({ file }) => file.size <= maxBytes);
  const name = /** @type {HTMLInputElement} */ (element("input", { className: "input", id: "keep-name",
    type: "text", required: true, maxLength: MAX_NAME_LENGTH, autocomplete: "off",
    value: suggestedName(images).slice(0, MAX_NAME_LENGTH) }));
  const start = /** @type {HTMLButtonElement} */ (button("button primary", t("kept.keep"), null,
    { type: "submit", disabled: images.length === 0 }));
  const work = new WorkBar();
  const problem = problemLine(t("kept.keepFailed"));
  const form = element("form", {}, element("div", { className: "field" },
    element("label", { htmlFor: name.id }, t("kept.name")), name),
  element("p", { className: "hint" }, plural("kept.what", images.length,
    { size: formatSize(images.reduce((sum, { file }) => sum + file.size, 0)) })),
  tooLarge.length > 0 && element("p", { className: "notice warn" }, plural("kept.tooLarge", tooLarge.length,
    { limit: formatSize(maxBytes), names: tooLarge.map(({ path }) => path).join(", ") })),
  images.some(({ companions }) => !companions.every(isSidecar))
    && element("p", { className: "hint" }, t("kept.noCompanions")),
  problem.node, work.node, element("p", { className: "sheet-buttons" }, start));
  /** @type {AbortController|null} */
  let abort = null;
  /** @type {Kept|null} */
  let outcome = null;
  const dialog = openSheet(t("kept.keepTitle"), [form], { canClose: () => abort === null });
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    abort = new AbortController();
    start.disabled = name.readOnly = true;
    problem.show();
    try {
      outcome = await keep(runs, images, { name: name.value.trim(), signal: abort.signal,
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
      resolve(outcome);
    });
  });
}
