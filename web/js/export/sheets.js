// Contact sheets, which the server draws.

import { cluster } from "../api/client.js";
import { sheets } from "../api/collections.js";

/**
 * The server keeps nothing of a one-off result, so its photos are sent again with their groups.
 * @param {any} collection @param {any} images @param {import("./export.js").ExportOptions} options
 */
async function sheetsOfResult(collection, images, { only, signal, onProgress, onUnreadable }) {
  const wanted = only && new Set(only);
  /** @type {(ids: string[]) => import("../images/image-store.js").ChosenImage[]} */
  const photosOf = (ids) => ids.filter((id) => wanted?.has(id) ?? true).flatMap((id) => images.get(id) ?? []);
  /** @type {{ids: string[]}[]} */
  const all = collection.clusters;
  const groups = all.map(({ ids }) => photosOf(ids)).filter(({ length }) => length > 0);
  const rest = photosOf(collection.unclustered);
  /** @type {any} */
  const answer = await cluster([...groups.flat(), ...rest], { signal, onProgress: /** @type {any} */ (onProgress),
    options: { sheets: true, describer: "none", effort: "quick", group_sizes: groups.map(({ length }) => length).join(), ungrouped: rest.length } });
  for (const { file, reason } of answer.errors) {
    onUnreadable?.(images.get(file)?.path ?? file, new Error(reason));
  }
  return new Blob([Uint8Array.from(atob(answer.sheets.split(",")[1]), (letter) => letter.charCodeAt(0))], { type: "image/jpeg" });
}

/** @type {(collection: any, images: any, options: import("./export.js").ExportOptions) => Promise<Blob>} */
export function exportSheets(collection, images, options) {
  if (!collection.grouping) {
    return sheetsOfResult(collection, images, options);
  }
  const ids = (options.sections ?? []).flatMap((section) => section.ids);
  return sheets(collection.id, ids.map(Number), { grouping: collection.grouping.id, hidden: ids.some((id) => collection.isHidden(id)) },
    { signal: options.signal });
}
