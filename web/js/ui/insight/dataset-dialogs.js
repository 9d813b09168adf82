// SPDX-License-Identifier: Apache-2.0
// The dialogs of the Labels view: leaks between splits, and the export of the corrected dataset.

import { RemoteFile } from "../../collection/kept-images.js";
import { download } from "../../export/download.js";
import { BYTE_ORDER_MARK } from "../../export/export.js";
import { plural, t } from "../../i18n.js";
import { button, element } from "../element.js";
import { icon } from "../icons.js";
import { openSheet } from "../sheet.js";

/** @typedef {import("../collection/collection-view.js").CollectionView} View */

const MAX_LEAKS = 200; // sets that are shown; the table has all

/** @type {(words: string, act: () => unknown) => HTMLElement} */
const downloadButton = (words, act) => button("button small", [icon("download", 18), words], act);

/** @param {View} view @param {string} name @param {import("../../api/collections.js").DatasetQuery} query */
const save = (view, name, query) => view.attempt(async () => {
  const file = await new RemoteFile(view.client.datasetUrl(view.collection.id, query), 0).load();
  download(query.format === "csv" ? new Blob([BYTE_ORDER_MARK, file], { type: "text/csv" }) : file, name);
});

/** @param {View} view */
export async function showLeaks(view) {
  const leaks = await view.client.samples(view.collection.id, { rows: "leaks" }, { signal: view.life });
  const sets = [...new Set(leaks.map((leak) => leak.duplicate_set))];
  openSheet(t("labels.leaks"), [
    element("p", {}, plural("labels.leakCount", sets.length)),
    sets.length > 0 && downloadButton(t("copies.csv"), () => save(view, "leaks.csv", { rows: "leaks", format: "csv" })),
    ...sets.slice(0, MAX_LEAKS).map((set) => element("div", { className: "leak" },
      ...leaks.filter((leak) => leak.duplicate_set === set).map(({ image, path }) => element("figure", {},
        view.preview(image, { loading: "lazy" }), element("figcaption", { className: "hint" }, path))))),
  ], { className: "dataset-sheet" });
}

/** @type {WeakMap<View, {drop_leaks: boolean, drop_duplicates: boolean}>} so that all files of one export agree */
const chosenOptions = new WeakMap();

/** @param {View} view @param {boolean} hasSplits */
export function showExport(view, hasSplits) {
  const options = chosenOptions.get(view) ?? { drop_leaks: false, drop_duplicates: false };
  chosenOptions.set(view, options);
  /** @type {(name: keyof typeof options, words: string) => HTMLElement} */
  const check = (name, words) => element("label", { className: "check" },
    element("input", { type: "checkbox", checked: options[name], onchange: () => { options[name] = !options[name]; } }),
    element("span", {}, t(words)));
  const dialog = openSheet(t("labels.export"), [
    element("p", { className: "hint" }, t("labels.exportWhy")),
    hasSplits && check("drop_leaks", "labels.dropLeaks"),
    check("drop_duplicates", "labels.dropDuplicates"),
    element("p", { className: "view-tools" },
      downloadButton(t("labels.folders"), () => {
        dialog.close();
        view.exportDataset(options);
      }),
      downloadButton(t("copies.csv"), () => save(view, "dataset.csv", { ...options, format: "csv" })),
      downloadButton("COCO", () => save(view, "coco.json", { ...options, format: "coco" })),
      downloadButton("FiftyOne", () => save(view, "labels.json", { ...options, format: "fiftyone" })),
      downloadButton(t("labels.changes"), () => save(view, "changes.csv", { ...options, format: "csv", rows: "changes" }))),
  ], { className: "dataset-sheet" });
}
