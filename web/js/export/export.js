// What the reader can take away: folders of images, tables, data, a page to look at.

import { datasetUrl } from "../api/collections.js";
import { RemoteFile } from "../collection/kept-images.js";
import { withThemes } from "../collection/themes.js";
import { t } from "../i18n.js";
import { reasonOf } from "../reason.js";
import { exportContents, knownAbout } from "./contents.js";
import { toCsv } from "./csv.js";
import { canSaveAs, download, removeIfEmpty, saveAs, writeParts } from "./download.js";
import { baseName, fileName, FileNames, titleAsName } from "./folder-names.js";
import { CSV_NAME, folderNames, GROUP_FOLDER } from "./folders.js";
import { galleryFiles } from "./gallery.js";
import { exportSheets } from "./sheets.js";
import { zipParts } from "./zip.js";

// A large Blob is made of pieces, one at a time, so that no step takes long.
const PARTS_PER_PIECE = 256; // of an archive
const SMALL_BYTES = 256 * 2 ** 20; // An archive below this is downloaded without asking for a place.
const BYTE_ORDER_MARK = "\uFEFF"; // without it, Excel shows accents as other letters

/**
 * @typedef {object} ExportOptions
 * @property {(state: {done: number, total: number}) => void} [onProgress] bytes or images
 * @property {string[]} [only] the images to export, if not all
 * @property {import("./contents.js").Section[]} [sections] the images to export, also if they are all
 * @property {string[]} [groups] keys of the groups whose videos go along with `only`
 * @property {{image: number, target: string}[]} [samples] an archive has these images at
 *   these paths instead of the groups
 * @property {string} [title] what the file is called
 * @property {string} [folder] an archive has `only` in one folder of this name, instead of the groups
 * @property {boolean} [isNumbered] the names in that folder begin with their position in `only`; without
 *   `folder`, the groups' folders are named as on the command line
 * @property {import("../api/collections.js").DatasetQuery} [dataset] what a training set leaves out
 * @property {AbortSignal} [signal]
 * @property {(path: string, error: Error) => void} [onUnreadable] a file that cannot be read any more and is left out
 * @property {(path: string, name: string) => void} [onRenamed] a file that has another name in the
 *   archive
 */

/** A title is no path, so what precedes a slash stays. */
const safeName = (title) => fileName(title.replaceAll("/", "_"));

/** Let the page do something else. */
const pause = () => new Promise((resolve) => {
  setTimeout(resolve);
});

/** The table as people open it: programs have `--format csv`, which begins with the first column's name. */
const tableOf = (document) => new Blob([BYTE_ORDER_MARK, toCsv(document)], { type: "text/csv" });

/** What a result document calls these images. */
const namesOf = (collection, ids) => new Set(ids.map((id) => collection.images?.get(id).path ?? id));

/** The result document. That of a part names no other image, so it lacks the measures of the whole. */
function documentOf(collection, only) {
  const whole = collection.toDocument(only);
  if (!only) {
    return whole;
  }
  const names = namesOf(collection, only);
  const clusters = [];
  const numbers = whole.clusters.map(({ name, group, description, theme, unclustered, image_ids: all }) => {
    const ids = all.filter((id) => names.has(id));
    return ids.length && clusters.push({ name, group, description, theme, unclustered, size: ids.length, medoid: ids[0], image_ids: ids }) - 1;
  });
  const images = whole.images.filter(({ id }) => names.has(id))
    .map((image) => ({ ...image, cluster: numbers[image.cluster], nearest_cluster: null, duplicate_set: null }));
  return withThemes({ language: whole.language, clusters, images, errors: [] });
}

/** @returns {Blob} */
export function exportCsv(collection, _images, { only } = {}) {
  const whole = collection.toDocument(only);
  const names = namesOf(collection, only ?? []);
  return tableOf(only ? { ...whole, images: whole.images.filter(({ id }) => names.has(id)), errors: [] } : whole);
}

/** A result document as indented JSON, with each list of numbers in one line. @param {object} document */
export function toJson(document) {
  // Line ends are escaped within texts, so this meets lists of numbers only.
  const numbers = /\[\n\s+(-?[\d.e+-]+(?:,\n\s+-?[\d.e+-]+)*)\n\s+\]/g;
  const compact = (whole, list) => `[${list.replace(/\s+/g, " ")}]`;
  return `${JSON.stringify(document, null, 2).replace(numbers, compact)}\n`;
}

/** @returns {Blob} */
export function exportJson(collection, _images, { only } = {}) {
  const document = { ...documentOf(collection, only), reason: only ? "" : reasonOf(collection).text };
  return new Blob([toJson(document)], { type: "application/json" });
}

/** @returns {Promise<Blob>} one HTML file with the pictures in it */
async function exportGallery(_collection, images, options) {
  return (await galleryFiles(images, options, false).next()).value.blob;
}

/** The folder of a gallery, as an archive in parts. */
function galleryZipParts(_collection, images, options) {
  async function* files() {
    for await (const file of galleryFiles(images, options, true)) {
      yield { ...file, name: `${safeName(options.title)}/${file.name}` };
    }
  }
  return zipParts(files(), { signal: options.signal });
}

/** An image and what belongs to it. */
const filesOf = ({ id, file, path, companions = [] }) => [{ file, path: path ?? id }, ...companions];

/** The files of a one-off result, folder by folder. */
function* chosenFiles(collection, images, { only, isNumbered, onUnreadable }) {
  const wanted = only && new Set(only);
  for (const [key, name] of folderNames(collection, isNumbered)) {
    const folder = { name, ids: collection.cluster(key)?.ids ?? collection.unclustered };
    const names = new FileNames();
    for (const id of folder.ids.filter((one) => wanted?.has(one) ?? true)) {
      const image = images.get(id);
      if (!image) {
        onUnreadable?.(id, new Error("The page does not have it."));
        continue;
      }
      const files = filesOf(image);
      const given = names.addAll(files.map(({ path }) => path));
      yield* files.flatMap(({ file, path }, i) => (given[i]
        ? { name: `${folder.name}/${given[i]}`, path, blob: file, date: new Date(file.lastModified), owner: id } : []));
    }
  }
}

const idsOf = (collection) => [...collection.clusters.flatMap((group) => group.ids), ...collection.unclustered];

/** The files of a saved collection, as the server lists them. */
async function savedFiles(collection, { only, groups = [], isNumbered, signal, onUnreadable }) {
  const ids = new Set(only ?? idsOf(collection));
  const files = (await collection.exportFiles(only, { signal }))
    .filter(({ image, group }) => (image === null ? !only || groups.includes(String(group)) : ids.has(String(image))));
  files.forEach(({ image }) => ids.delete(String(image)));
  ids.forEach((id) => onUnreadable?.(collection.images.get(id).path, new Error("The server does not list it.")));
  const folders = isNumbered ? new Map() : folderNames(collection, false, only);
  return files.map(({ name, target, url, size, mtime, image, group }) => ({
    name: target.replace(GROUP_FOLDER, (own) => folders.get(group === null ? null : String(group)) ?? own), path: name, owner: image, blob: new RemoteFile(url, size),
    date: new Date((image && collection.images.get(String(image)).record?.taken_at) || mtime * 1000),
  }));
}

/** Moves the files into one folder. Those of one photo keep a common name. */
function inOneFolder(files, { folder, only, isNumbered }) {
  const names = new FileNames();
  const photos = new Map(isNumbered ? only.map((id) => [id, []]) : []);
  files.forEach((file) => photos.set(String(file.owner), [...photos.get(String(file.owner)) ?? [], file]));
  const prefix = (at) => (isNumbered ? `${String(at + 1).padStart(Math.max(3, String(photos.size).length), "0")} ` : "");
  return [...photos.values()].filter((own) => own.length > 0)
    .flatMap((own, at) => names.addAll(own.map(({ path }) => (isNumbered ? prefix(at) + baseName(path) : path)))
      .flatMap((name, i) => (name ? { ...own[i], name: `${titleAsName(folder)}/${name}` } : [])));
}

/** The files of an archive. With groups, their table comes first. */
async function groupFiles(collection, images, options) {
  const { folder, onRenamed } = options;
  const table = folder ? [] : [{ name: CSV_NAME, blob: exportCsv(collection, images, options), date: new Date() }];
  const grouped = collection.exportFiles ? await savedFiles(collection, options) : [...chosenFiles(collection, images, options)];
  const files = folder ? inOneFolder(grouped, options) : grouped;
  for (const { path, name } of files) {
    if (!(folder && options.isNumbered) && baseName(path) !== baseName(name)) {
      onRenamed?.(path, baseName(name));
    }
  }
  await pause();
  return [...table, ...files];
}

/** The files of an archive of class folders. */
function sampleFiles(samples, images) {
  const date = new Date();
  return samples.map(({ image, target }) =>
    ({ path: images.get(String(image)).path, name: target, blob: images.get(String(image)).file, date }));
}

/** @returns {AsyncGenerator<Uint8Array|Blob>} the archive in parts, files as they were chosen */
export async function* exportZipParts(collection, images, options = {}) {
  const { onProgress, signal, onUnreadable, samples } = options;
  const files = samples ? sampleFiles(samples, images) : await groupFiles(collection, images, options);
  const total = files.reduce((sum, { blob }) => sum + blob.size, 0);
  let done = 0;
  yield* zipParts(files, {
    signal,
    onBytes: (bytes) => {
      done += bytes;
      onProgress?.({ done, total });
    },
    onUnreadable: onUnreadable && (({ path }, error) => onUnreadable(path, error)),
  });
}

/** @returns {Promise<Blob>} made of the files themselves: they are not held in memory */
async function archiveOf(zip) {
  const pieces = [];
  let parts = [];
  for await (const part of zip) {
    parts.push(part);
    if (parts.length === PARTS_PER_PIECE) {
      pieces.push(new Blob(parts));
      parts = [];
    }
  }
  return new Blob([...pieces, ...parts], { type: "application/zip" });
}

/**
 * @param {import("../collection/collection.js").Collection} collection
 * @param {{get(id: string): {file: File, path: string}|undefined}} images
 * @param {ExportOptions} [options]
 */
export const exportZip = (collection, images, options) => archiveOf(exportZipParts(collection, images, options));

/** The server's file of a training set, whose classes are the groups that are shown. */
const datasetFile = (name, query) => ({ name, async make({ id, grouping }, _images, { dataset, signal }) {
  const file = await new RemoteFile(datasetUrl(id, { ...dataset, ...query, grouping: grouping.id }), 0).load(signal);
  return query.format === "csv" ? new Blob([BYTE_ORDER_MARK, file], { type: "text/csv" }) : file;
} });

const KINDS = {
  zip: { extension: "zip", parts: exportZipParts },
  folder: { extension: "zip", parts: galleryZipParts, isGallery: true },
  gallery: { extension: "html", make: exportGallery, isGallery: true },
  sheets: { extension: "jpg", make: exportSheets, readsFiles: true },
  csv: { extension: "csv", make: exportCsv },
  json: { extension: "json", make: exportJson },
  classifier: { extension: "classifier.json", make: (collection) => collection.classifier() },
  training: { name: "dataset.zip", parts: exportZipParts },
  labels: datasetFile("dataset.csv", { format: "csv" }),
  changes: datasetFile("changes.csv", { format: "csv", rows: "changes" }),
  leaks: datasetFile("leaks.csv", { format: "csv", rows: "leaks" }),
  coco: datasetFile("coco.json", { format: "coco" }),
  fiftyone: datasetFile("labels.json", { format: "fiftyone" }),
};

/**
 * The options that give these photos of a request.
 * @param {import("./contents.js").Request} request @param {Set<string>} held @param {import("./contents.js").Known} known
 */
function optionsFor(collection, { isWhole, sections: all }, held, { samples }) {
  const sections = all.map((section) => ({ ...section, ids: section.ids.filter((id) => held.has(id)) })).filter(({ ids }) => ids.length > 0);
  const shown = idsOf(collection);
  const isAll = isWhole && held.size === shown.length && shown.every((id) => held.has(id));
  return { only: isAll ? undefined : [...held], sections, samples: samples?.filter(({ image }) => held.has(String(image))),
    groups: [...sections.flatMap(({ key }) => key ?? []), ...(isWhole ? ["null"] : [])] }; // The videos that fit no event have the group null.
}

/** Such as "Groups 2026-03-14.zip". */
function suggestedName(kind, title) {
  const now = new Date();
  const day = [now.getFullYear(), now.getMonth() + 1, now.getDate()]
    .map((number) => String(number).padStart(2, "0")).join("-");
  return KINDS[kind].name ?? safeName(`${title ?? t("export.fileName", { day })}.${KINDS[kind].extension}`);
}

/**
 * Bring a saved collection up to date, and decide the contents again: photos may have been hidden since the reader looked.
 * @param {import("./contents.js").Request} request @param {string[]} promised @param {AbortSignal} [signal]
 */
async function settle(request, collection, images, promised, signal) {
  const { parts, isGallery, readsFiles } = KINDS[request.kind];
  if (parts || isGallery || readsFiles) {
    await collection.updateFor?.(promised, { signal });
  }
  if (!isGallery) {
    await collection.complete?.(); // A saved collection loads its images on demand.
  }
  const known = await knownAbout(collection, request);
  const { leftOut } = exportContents(collection, images, request, known);
  return { contents: optionsFor(collection, request, new Set(promised.filter((id) => !leftOut.has(id))), known),
    withheld: new Map(promised.filter((id) => leftOut.has(id)).map((id) => [id, leftOut.get(id)])) };
}

/**
 * Make a file of the result and give it to the reader. Call it straight from a click: where the
 * browser can ask for a place to save, a large archive is written there piece by piece.
 * @param {import("./contents.js").Request} request its kind is one of KINDS; "folder" is a gallery's folder in an archive
 * @param {ExportOptions & Partial<import("./gallery.js").GalleryOptions> & {promised: string[]}} how promised: the
 *   photos that the reader expects; the file has no others
 * @returns {Promise<{name: string, withheld: Map<string, import("./contents.js").Reason>, leftOut: string[], renamed: string[],
 *   stills: string[]}|null>} null if the reader closed the dialog; withheld are promised photos that may not leave any more,
 *   leftOut the files that could not be read, renamed such as "a:b.jpg → a_b.jpg", stills the videos that could not be converted
 */
export async function exportAs(request, collection, images, { promised, ...how }) {
  const { parts, make } = KINDS[request.kind];
  const name = suggestedName(request.kind, how.title);
  const handle = parts && canSaveAs() && (images.bytes ?? Infinity) > SMALL_BYTES ? await saveAs(name, { "application/zip": [".zip"] }) : undefined;
  if (handle === null) {
    return null;
  }
  try {
    const { contents, withheld } = await settle(request, collection, images, promised, how.signal);
    const made = { name: handle?.name ?? name, withheld, leftOut: [], renamed: [], stills: [] };
    const options = { ...how, ...contents, dataset: request.dataset, onUnreadable: (path) => made.leftOut.push(path),
      onStill: (path) => made.stills.push(path), onRenamed: (path, given) => made.renamed.push(`${path} → ${given}`) };
    if (handle) {
      await writeParts(handle, parts(collection, images, options));
    } else {
      download(await (parts ? archiveOf(parts(collection, images, options)) : make(collection, images, options)), name);
    }
    return made;
  } catch (error) {
    await (handle && removeIfEmpty(handle));
    throw error;
  }
}
