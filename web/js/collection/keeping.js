// Saves a one-off result as a collection: the server stores the groups as they were found, and the
// user's edits become decisions.

import * as api from "../api/collections.js";
import { ApiError } from "../api/client.js";
import { sidecarOf } from "../images/companions.js";
import { reasonOf } from "../reason.js";
import { sliderSettings } from "./slider-stops.js";

/** Groups found during the upload are replaced, so skip SigLIP and captioners. */
const INTERIM_SETTINGS = { effort: "quick", describer: "concepts" };
const ATTEMPTS = 3;

/**
 * @typedef {{ids: string[], renamed: boolean, edited?: boolean, title: string, description?: string}} Shown
 *   a group on the page
 * @typedef {{id: number, name?: string|null, theme?: string|null, members: number[]}} Kept a group on the server
 * @typedef {{clusters: Shown[], unclustered: string[], themeEdits: import("./themes.js").ThemeEdit[],
 *   themeOf: (group: Shown) => string|null, byCategory?: boolean}} Result
 * @typedef {{group: number|null, images: number[], name: string|null}} Step moves `images` into
 *   `group` (null: a new one) and names it
 */

/**
 * Match shown and stored groups one to one, largest overlap first.
 * @type {(shown: number[][], kept: Kept[]) => Map<number, Kept>} by index of `shown`
 */
function pairs(shown, kept) {
  const home = new Map(kept.flatMap((group) => group.members.map((image) => [image, group])));
  const common = shown.flatMap((images, index) => {
    /** @type {Map<Kept, number>} */
    const counts = new Map();
    for (const group of images.map((image) => home.get(image))) {
      if (group) {
        counts.set(group, (counts.get(group) ?? 0) + 1);
      }
    }
    return [...counts].map(([group, count]) => ({ index, group, count }));
  });
  const found = new Map();
  const taken = new Set();
  for (const { index, group } of common.sort((a, b) => b.count - a.count)) {
    if (!found.has(index) && !taken.has(group)) {
      found.set(index, group);
      taken.add(group);
    }
  }
  return found;
}

/**
 * The steps that give the stored groups the members and names shown.
 * @param {{clusters: Shown[], unclustered: string[], byCategory?: boolean}} shown
 * @param {Map<string, number>} numbers image numbers on the server; other images are skipped
 * @param {Kept[]} kept
 * @returns {{steps: Step[], alone: number[]}} `alone`: images to ungroup
 */
export function planDecisions({ clusters, unclustered, byCategory }, numbers, kept) {
  /** @type {(ids: string[]) => number[]} */
  const numbersOf = (ids) => ids.flatMap((id) => numbers.get(id) ?? []);
  const shown = clusters.map(({ ids }) => numbersOf(ids));
  const partners = pairs(shown, kept);
  const steps = clusters.map(({ renamed, edited, title, description }, index) => {
    const partner = byCategory ? kept.find(({ name }) => name === description || name === title) : partners.get(index);
    const there = new Set(partner?.members);
    // The server would rename an edited group, but never a category.
    const needsName = title && (byCategory ? title.toLowerCase() !== partner?.name?.toLowerCase() : edited);
    return { group: partner?.id ?? null, images: shown[index].filter((image) => !there.has(image)),
      name: renamed || needsName ? title : null };
  }).filter(({ group, images, name }) => images.length > 0 || (group !== null && name !== null));
  const grouped = new Set(kept.flatMap(({ members }) => members));
  return { steps, alone: numbersOf(unclustered).filter((image) => grouped.has(image)) };
}

/**
 * The decisions that replay the user's theme edits. Renames come first, as they also apply to groups found
 * later; groups still in the wrong theme are then moved.
 * @param {Result} shown
 * @param {Map<string, number>} numbers image numbers on the server
 * @param {Kept[]} kept the groups after `planDecisions`
 * @returns {api.Decision[]} none if the server found no themes
 */
export function planThemes(shown, numbers, kept) {
  const decisions = [];
  let groups = kept.filter(({ theme }) => theme);
  for (const { theme, text } of shown.themeEdits) {
    if (groups.some((group) => group.theme === theme)) {
      decisions.push({ kind: "theme", theme, text });
      groups = groups.map((group) => (group.theme === theme ? { ...group, theme: text } : group));
    }
  }
  const images = shown.clusters.map(({ ids }) => ids.flatMap((id) => numbers.get(id) ?? []));
  for (const [index, { id, theme }] of pairs(images, groups)) {
    const text = shown.themeOf(shown.clusters[index]) ?? "";
    if (text !== theme && text) {
      decisions.push({ kind: "theme", group: id, text });
    }
  }
  return decisions;
}

/**
 * The options that lead to the groups shown.
 * @param {Parameters<typeof sliderSettings>[0]} shown
 * @param {Record<string, string>} options the form's values
 * @returns {Record<string, string>}
 */
export function settingsOf(shown, options) {
  const all = { ...options, ...sliderSettings(shown) };
  return Object.fromEntries(Object.entries(all).filter(([, value]) => value !== ""));
}

/** @type {(id: string, shown: Result, numbers: Map<string, number>) => Promise<void>} */
async function decideAll(id, shown, numbers) {
  const { groups, revision: first } = await api.allGroups(id);
  const { steps, alone } = planDecisions(shown, numbers, groups);
  let revision = first;
  const decide = async (/** @type {api.Decision} */ decision) => {
    // Nobody else edits the new collection, so only the sorting of categories can outdate the plan.
    const made = await api.decide(id, shown.byCategory ? revision : api.ANY_REVISION, decision);
    ({ revision } = made);
    return made.group;
  };
  for (const { group, images, name } of steps) {
    const place = group === null ? { into: /** @type {const} */ ("new") } : { group };
    const now = images.length ? await decide({ kind: "gather", images, ...place }) : group;
    if (name !== null && now !== null) {
      await decide({ kind: "name", group: now, text: name });
    }
  }
  if (alone.length) {
    await decide({ kind: "gather", images: alone, into: "none" });
  }
  if (shown.themeEdits.length || steps.length) {
    for (const decision of planThemes(shown, numbers, (await api.allGroups(id)).groups)) {
      await decide(decision);
    }
  }
}

/**
 * Replace the collection's groups with those that the result had before the user's edits.
 * @param {string} id
 * @param {import("./collection.js").Collection} shown
 * @param {Map<string, number>} numbers image numbers on the server
 * @param {Record<string, string>} settings
 */
async function storeGroups(id, shown, numbers, settings) {
  const groups = shown.uneditedGroups.map(({ ids, cover, description, theme, score, broad, labelKey }) => ({
    name: description, theme: theme ?? undefined, score: score ?? undefined, broad, label_key: labelKey,
    images: [...new Set([cover, ...ids])].flatMap((image) => numbers.get(image) ?? []),
  })).filter(({ images }) => images.length > 0);
  const reason = shown.levelIndex === shown.chosenLevelIndex ? shown.reason : !shown.rearranged && reasonOf(shown).text;
  const { groupings: [grouping] } = await api.collection(id);
  await api.changeGrouping(id, api.ANY_REVISION, grouping.id, { settings, groups, reason: reason || undefined });
  await api.chooseGrouping(id, grouping.id); // Dated photos must not open on their events now.
}

/**
 * A job may change the collection between two requests: categories, for one, are sorted again after each move.
 * @type {(attempts: number, act: () => Promise<void>) => Promise<void>}
 */
async function withRetries(attempts, act) {
  for (let retries = attempts - 1; ; retries--) {
    try {
      return await act();
    } catch (error) {
      if (retries === 0 || !(error instanceof ApiError) || !["changed", "missing"].includes(error.code)) {
        throw error;
      }
    }
  }
}

/**
 * Upload a result's images, and store its groups and names as a collection. A failure or
 * cancellation leaves nothing behind.
 * @param {import("./collection.js").Collection} shown
 * @param {{id: string, file: File, companions?: {file: File, path: string}[]}[]} images uploaded with
 *   their XMP files
 * @param {object} how
 * @param {string} how.name
 * @param {Record<string, string>} how.settings grouping options
 * @param {(state: {stage: string, done: number, total: number}) => void} how.onProgress "sending" in
 *   bytes, then the server's stages in images
 * @param {AbortSignal} how.signal
 * @returns {Promise<string>} the collection's id
 */
export async function keep(shown, images, { name, settings, onProgress, signal }) {
  const { id } = await api.createCollection({ name, settings: INTERIM_SETTINGS });
  try {
    const sent = await api.uploadImages(id,
      images.map((image) => ({ file: image.file, name: image.id, sidecar: sidecarOf(image) })),
      (done, total) => onProgress({ stage: "sending", done, total }), { signal });
    const refused = new Set(sent.errors.map((error) => error.name));
    const numbers = new Map(images.filter((image) => !refused.has(image.id))
      .map((image, i) => [image.id, sent.images[i]]));
    const job = sent.job && await api.waitForJob(sent.job, { signal,
      onProgress: ({ stage, done, total }) => onProgress({ stage: stage ?? "embedding", done, total }) });
    if (job?.state !== "done") {
      throw new ApiError("server", job?.message ?? "");
    }
    await withRetries(ATTEMPTS, () => storeGroups(id, shown, numbers, settings));
    await withRetries(ATTEMPTS + shown.clusters.length, () => decideAll(id, shown, numbers));
    return id;
  } catch (error) {
    await api.deleteCollection(id).catch(() => {});
    throw error;
  }
}
