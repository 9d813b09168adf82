// What the reader can take away: folders of images, tables, data, a page to look at.

import { t } from "../i18n.js";
import { reasonOf } from "../reason.js";
import { toCsv } from "./csv.js";
import { canSaveAs, download, saveAs, writeParts } from "./download.js";
import { eventFolderNames } from "./event-folders.js";
import { fileName, FileNames, folderName, UNCLUSTERED } from "./folder-names.js";
import { galleryParts } from "./gallery.js";
import { toJson } from "./json.js";
import { zipParts } from "./zip.js";

// A large Blob is made of pieces, one at a time, so that no step takes long.
const PIECE_LENGTH = 1 << 18; // characters of a page
const PARTS_PER_PIECE = 256; // of an archive
const CSV_NAME = "groups.csv";
export const BYTE_ORDER_MARK = "\uFEFF"; // without it, Excel shows accents as other letters

/**
 * @typedef {object} ExportOptions
 * @property {(state: {done: number, total: number}) => void} [onProgress] bytes or images
 * @property {string[]} [only] the images of an archive, if not all
 * @property {() => Promise<{image: number, target: string}[]>} [samples] an archive has these images at
 *   these paths instead of the groups
 * @property {string} [title] what the file is called
 * @property {AbortSignal} [signal]
 * @property {(id: string, error: Error) => void} [onUnreadable] an image whose file cannot be read
 *   any more; it is left out
 * @property {(path: string, name: string) => void} [onRenamed] a file that has another name in the
 *   archive
 */

/** Let the page do something else. */
const pause = () => new Promise((resolve) => {
  setTimeout(resolve);
});

/** The table as people open it: programs have `--format csv`, which begins with the first column's name. */
const tableOf = (document) => new Blob([BYTE_ORDER_MARK, toCsv(document)], { type: "text/csv" });

/** @returns {Blob} */
export function exportCsv(collection) {
  return tableOf(collection.toDocument());
}

/** @returns {Blob} */
export function exportJson(collection) {
  const document = { ...collection.toDocument(), reason: reasonOf(collection).text };
  return new Blob([toJson(document)], { type: "application/json" });
}

/** @returns {Promise<Blob>} one HTML file, thumbnails and all */
export async function exportGallery(collection, images, { onProgress, signal } = {}) {
  const total = collection.size;
  const pieces = [];
  let text = "";
  let done = 0;
  for await (const part of galleryParts(collection, images)) {
    signal?.throwIfAborted();
    text += part;
    done += part.text.startsWith("<figure>") ? 1 : 0;
    onProgress?.({ done: Math.min(done, total), total });
    if (text.length > PIECE_LENGTH) {
      pieces.push(new Blob([text]));
      text = "";
    }
  }
  return new Blob([...pieces, text], { type: "text/html" });
}

/** One folder for each group, and one for all that are in none: `{name, ids}`. */
function foldersOf(collection, count) {
  const { clusters, unclustered } = collection;
  const titles = clusters.map(({ renamed, title, description }) => (renamed ? title : description) ?? "");
  const photosOf = (ids) => ids.map((id) => collection.image(id) ?? {});
  const numbers = clusters.map((_, index) => collection.numberOf(index));
  const bound = numbers.reduce((most, number) => Math.max(most, number + 1), count);
  const names = collection.byEvent
    ? eventFolderNames(clusters.map(({ ids }, i) => ({ title: titles[i], photos: photosOf(ids) })), photosOf(unclustered))
    : [...titles.map((title, index) => folderName(numbers[index], bound, title)), UNCLUSTERED];
  return [...clusters, { ids: unclustered }].map(({ ids }, i) => ({ name: names[i], ids }));
}

/** The folders and the table with some images alone; those of hidden groups are in the last folder. */
function narrowed(collection, folders, result, only) {
  const left = new Set(only);
  const names = new Set(only.map((id) => collection.image(id)?.id));
  const some = folders.map(({ name, ids }) => ({ name, ids: ids.filter((id) => left.delete(id)) }));
  some.at(-1).ids = some.at(-1).ids.concat([...left]);
  return [some, { ...result, images: result.images.filter(({ id }) => names.has(id)), errors: [] }];
}

/** An image and what belongs to it. */
const filesOf = ({ id, file, path, companions = [] }) => [{ file, path: path ?? id }, ...companions];

/** The table, then the images that the page has and what belongs to them, folder by folder. */
function* archiveFiles(table, folders, images, onRenamed) {
  yield table;
  for (const folder of folders) {
    const names = new FileNames();
    for (const image of folder.ids.map((id) => images.get(id)).filter(Boolean)) {
      const files = filesOf(image);
      const given = names.addAll(files.map(({ path }) => path));
      for (const [i, { file, path }] of files.entries()) {
        if (given[i]) {
          if (!`/${path}`.endsWith(`/${given[i]}`)) {
            onRenamed?.(path, given[i]);
          }
          const date = Number.isNaN(file.lastModified) ? table.date : new Date(file.lastModified);
          yield { name: `${folder.name}/${given[i]}`, blob: file, date, id: image.id };
        }
      }
    }
  }
}

/** The files of an archive of groups, and their size. */
async function groupFiles(collection, images, { onRenamed, only }) {
  const whole = collection.toDocument(); // as it is now: the reader may go on editing
  const all = foldersOf(collection, whole.clusters.length);
  const [folders, result] = only ? narrowed(collection, all, whole, only) : [all, whole];
  const ids = folders.flatMap((folder) => folder.ids);
  await pause();
  const table = { name: CSV_NAME, blob: tableOf(result), date: new Date() };
  const total = ids.map((id) => images.get(id)).filter(Boolean).flatMap(filesOf)
    .reduce((sum, { file }) => sum + file.size, table.blob.size);
  return { files: archiveFiles(table, folders, images, onRenamed), total };
}

/** The files of an archive of class folders, and their size. */
function sampleFiles(samples, images) {
  const date = new Date();
  const files = samples.map(({ image, target }) =>
    ({ id: String(image), name: target, blob: images.get(String(image)).file, date }));
  return { files, total: files.reduce((sum, { blob }) => sum + blob.size, 0) };
}

/** @returns {AsyncGenerator<Uint8Array|Blob>} the archive in parts, files as they were chosen */
export async function* exportZipParts(collection, images, options = {}) {
  const { onProgress, signal, onUnreadable, samples } = options;
  const { files, total } = samples ? sampleFiles(await samples(), images) : await groupFiles(collection, images, options);
  let done = 0;
  yield* zipParts(files, {
    signal,
    onBytes: (bytes) => {
      done += bytes;
      onProgress?.({ done, total });
    },
    onUnreadable: onUnreadable && (({ id }, error) => onUnreadable(id, error)),
  });
}

/**
 * @param {import("../collection/collection.js").Collection} collection
 * @param {{get(id: string): {file: File, path: string}|undefined}} images
 * @param {ExportOptions} [options]
 * @returns {Promise<Blob>} made of the files themselves: they are not held in memory
 */
export async function exportZip(collection, images, options) {
  const pieces = [];
  let parts = [];
  for await (const part of exportZipParts(collection, images, options)) {
    parts.push(part);
    if (parts.length === PARTS_PER_PIECE) {
      pieces.push(new Blob(parts));
      parts = [];
    }
  }
  return new Blob([...pieces, ...parts], { type: "application/zip" });
}

const KINDS = {
  zip: { extension: "zip", make: exportZip },
  csv: { extension: "csv", make: exportCsv },
  json: { extension: "json", make: exportJson },
  gallery: { extension: "html", make: exportGallery },
};

/** Such as "Groups 2026-03-14.zip". */
function suggestedName(kind, title) {
  const now = new Date();
  const day = [now.getFullYear(), now.getMonth() + 1, now.getDate()]
    .map((number) => String(number).padStart(2, "0")).join("-");
  return fileName(`${title ?? t("export.fileName", { day })}.${KINDS[kind].extension}`);
}

/**
 * Make a file of the result and give it to the reader. Call it straight from a click: where the
 * browser can ask for a place to save, an archive is written there piece by piece.
 * @param {"zip"|"csv"|"json"|"gallery"} kind
 * @param {ExportOptions} [options]
 * @returns {Promise<{name: string, leftOut: string[], renamed: string[]}|null>} null if the reader
 *   closed the dialog; leftOut are paths of images that could not be read any more, renamed such as
 *   "a:b.jpg → a_b.jpg"
 */
export async function exportAs(kind, collection, images, { onProgress, signal, only, samples, title } = {}) {
  const name = suggestedName(kind, title);
  const leftOut = [];
  const renamed = [];
  const options = { onProgress, signal, only, samples, onUnreadable: (id) => leftOut.push(images.get(id).path),
    onRenamed: (path, given) => renamed.push(`${path} → ${given}`) };
  if (kind === "zip" && canSaveAs()) {
    const handle = await saveAs(name, { "application/zip": [".zip"] });
    if (!handle) {
      return null;
    }
    await collection.complete?.();
    await writeParts(handle, exportZipParts(collection, images, options));
    return { name: handle.name, leftOut, renamed };
  }
  await collection.complete?.(); // of a kept one not all is here yet
  download(await KINDS[kind].make(collection, images, options), name);
  return { name, leftOut, renamed };
}
