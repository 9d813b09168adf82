// The part of the export dialog for training sets: their options, and the photos that are in several splits.

import * as api from "../api/collections.js";
import { plural, t } from "../i18n.js";
import { button, element } from "./element.js";
import { icon } from "./icons.js";
import { openSheet, problemLine } from "./sheet.js";

/** @typedef {import("../collection/kept-collection.js").KeptCollection} KeptCollection */

const MAX_LEAKS = 200; // sets that are shown; the table has all

/** @param {KeptCollection} collection @param {() => void} saveTable */
async function showLeaks({ id }, saveTable) {
  const leaks = await api.samples(id, { rows: "leaks" });
  const sets = [...new Set(leaks.map((leak) => leak.duplicate_set))];
  const dialog = openSheet(t("export.leaks"), [
    element("p", {}, plural("export.leakCount", sets.length)),
    sets.length > 0 && button("button small", [icon("download", 18), t("export.kind.csv")], () => {
      dialog.close();
      saveTable();
    }),
    ...sets.slice(0, MAX_LEAKS).map((set) => element("div", { className: "leak" },
      ...leaks.filter((leak) => leak.duplicate_set === set).map(({ image, path }) => element("figure", {},
        element("img", { src: api.previewUrl(id, image), alt: "", loading: "lazy" }), element("figcaption", { className: "hint" }, path))))),
  ], { className: "dataset-sheet" });
}

/** @type {WeakMap<KeptCollection, {drop_leaks: boolean, drop_duplicates: boolean, drop_hidden: boolean}>} so that all files of one export agree */
const chosenOptions = new WeakMap();

/**
 * @param {KeptCollection} collection
 * @param {(kind: string) => void} run closes the dialog, and exports
 * @param {() => void} onChange
 * @returns {{node: HTMLElement, options: api.DatasetQuery, prepare: () => void}} `prepare` is for when the node is first shown
 */
export function datasetOptions(collection, run, onChange) {
  const options = chosenOptions.get(collection) ?? { drop_leaks: false, drop_duplicates: false, drop_hidden: true };
  chosenOptions.set(collection, options);
  /** @type {(name: keyof typeof options, words: string) => HTMLElement} */
  const check = (name, words) => element("label", { className: "check" },
    element("input", { type: "checkbox", checked: options[name], onchange: () => {
      options[name] = !options[name];
      onChange();
    } }), t(words));
  const problem = problemLine();
  const node = element("div", { className: "export-options" }, check("drop_duplicates", "export.dropDuplicates"));
  /** @type {Promise<unknown>|undefined} */
  let asked;
  const prepare = () => {
    asked ??= collection.folderLabels().then(({ has_splits: hasSplits }) => hasSplits && node.append(check("drop_leaks", "export.dropLeaks"),
      button("button small", t("export.leaks"), () => problem.attempt(() => showLeaks(collection, () => run("leaks")))), problem.node));
  };
  return { node, options, prepare };
}
