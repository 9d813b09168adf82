// SPDX-License-Identifier: Apache-2.0
// One image of a collection in full, with what is known about it.

import { formatSize, t } from "../i18n.js";
import { knownDate } from "../insight/dates.js";
import { nameOfPlace } from "../insight/places.js";
import { flagsWithScores } from "../insight/quality.js";
import { button, element } from "./element.js";
import { icon } from "./icons.js";
import { openSheet } from "./sheet.js";

/**
 * Show an image above the page.
 * @param {import("./collection/collection-view.js").CollectionView} view
 * @param {import("../api/collections.js").Image} image
 * @param {{label: string, act: () => void}[]} [actions] the dialog closes when one is taken
 */
export function showPicture(view, image, actions = []) {
  const { id, name, width, height, size, camera, place, tags } = image;
  const dialog = openSheet(name, [
    view.photo(image),
    element("p", { className: "hint" }, [`${width} × ${height}`, formatSize(size),
      knownDate(image).replace("T", " "), place && nameOfPlace(place), camera, tags.join(", "),
      flagsWithScores(image.quality)].filter(Boolean).join(" · ")),
    element("div", { className: "view-tools" },
      ...actions.map(({ label, act }) => button("button small", label, () => {
        dialog.close();
        act();
      })),
      element("a", { className: "button small", href: view.client.originalUrl(view.collection.id, id),
        download: name.split("/").at(-1) }, icon("download", 18), t("edit.download"))),
  ], { className: "picture-sheet" });
}
