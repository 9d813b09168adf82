// Decides what an export holds. Every kind of file, of a result or of a collection, gets its photos from here.

import { samples as listSamples } from "../api/collections.js";
import { screenshotsAmong, straysAmong } from "./strays.js";

export const GALLERY_KINDS = ["gallery", "folder"];
export const DATASET_KINDS = ["training", "labels", "changes", "coco", "fiftyone"];

/**
 * Why a photo stays out. The first that applies counts, so asking for the set-aside photos brings no hidden one.
 * "twins" are other files of a hidden photo's shot, "strays" screenshots and documents, "repeats" further files of
 * one shot, and "unused" the photos that a training set does not take.
 */
export const REASONS = /** @type {const} */ (["hidden", "twins", "aside", "unused", "strays", "repeats", "unticked"]);

/**
 * @typedef {typeof REASONS[number]} Reason
 * @typedef {{key?: string, title: string, ids: string[]}} Section a group, or a list. It includes the photos that the
 *   page does not show, so that they are accounted for.
 *
 * @typedef {object} Request
 * @property {string} kind
 * @property {Section[]} sections
 * @property {Map<string, Reason>} [choices] "unticked", or the reason that the user has overruled for that photo. A tick
 *   thus lapses if the photo is hidden afterwards.
 * @property {boolean} [isWhole] whether it is about all that was imported, including the files that could not be read
 * @property {import("../api/collections.js").DatasetQuery} [dataset]
 *
 * @typedef {{shots: string[][], twins: Set<string>, samples?: import("../api/collections.js").Sample[]}} Known
 *
 * @typedef {object} Contents each photo of the request is either in `ids` or in `leftOut`
 * @property {string[]} ids
 * @property {Map<string, Reason>} leftOut
 * @property {string[]} unreadable the names of the files that never became photos
 */

/** @type {Known} */
export const NOTHING_KNOWN = { shots: [], twins: new Set() };

/** What only the server knows. @param {any} collection @param {Request} request @returns {Promise<Known>} */
export async function knownAbout(collection, { kind, dataset }) {
  const [shots, samples] = await Promise.all([collection.shots?.() ?? NOTHING_KNOWN,
    DATASET_KINDS.includes(kind) ? listSamples(collection.id, { ...dataset, grouping: collection.grouping.id }) : undefined]);
  return { ...shots, samples };
}

/** The screenshots and documents that do not belong in a gallery. @type {(collection: any, images: any, groups: string[][]) => Set<string>} */
function straysIn(collection, images, groups) {
  const listed = groups.map((ids) => ids.map((id) => ({ id, path: images.get(id)?.path ?? id,
    tags: images.get(id)?.record?.tags ?? collection.image(id)?.tags?.map((/** @type {{name: string}} */ tag) => tag.name) ?? [] })));
  return new Set([...straysAmong(listed), ...screenshotsAmong(listed.flat())].map(({ id }) => id));
}

/**
 * @param {any} collection a saved one or a result
 * @param {any} images
 * @param {Request} request
 * @param {Known} known
 * @returns {Contents}
 */
export function exportContents(collection, images, { kind, sections, choices, isWhole }, { shots, twins, samples }) {
  const all = sections.flatMap(({ ids }) => ids);
  const chosen = DATASET_KINDS.includes(kind) ? undefined : choices; // The server writes these, by their own options.
  /** @type {Map<string, Reason>} */
  const reasons = new Map();
  /** @type {(reason: Reason, applies: (id: string) => unknown) => void} */
  const mark = (reason, applies) => all.forEach((id) => !reasons.has(id) && applies(id) && reasons.set(id, reason));
  const isIn = (/** @type {string} */ id) => chosen?.get(id) !== "unticked" && (!reasons.has(id) || reasons.get(id) === chosen?.get(id));

  mark("hidden", (id) => collection.isHidden?.(id));
  mark("twins", (id) => twins.has(id));
  mark("aside", (id) => collection.isAside?.(id));
  if (samples) {
    const used = new Set(samples.map(({ image }) => String(image)));
    mark("unused", (id) => !used.has(id));
  }
  if (GALLERY_KINDS.includes(kind)) {
    const strays = straysIn(collection, images, sections.map(({ ids }) => ids.filter((id) => !reasons.has(id))));
    mark("strays", (id) => strays.has(id));
    const rest = new Set(all.filter(isIn));
    const repeats = new Set(shots.flatMap((shot) => shot.filter((id) => rest.has(id)).slice(1)));
    mark("repeats", (id) => repeats.has(id));
  }
  return {
    ids: all.filter(isIn),
    leftOut: new Map(all.filter((id) => !isIn(id)).map((id) => [id, reasons.get(id) ?? "unticked"])),
    unreadable: isWhole ? collection.errors.map((/** @type {{file: string}} */ { file }) => images.get(file)?.path ?? file) : [],
  };
}

/** @type {(leftOut: Contents["leftOut"]) => {why: Reason, ids: string[]}[]} only the reasons that occur */
export const byReason = (leftOut) => REASONS.map((why) => ({ why, ids: [...leftOut.keys()].filter((id) => leftOut.get(id) === why) }))
  .filter(({ ids }) => ids.length > 0);
