// SPDX-License-Identifier: Apache-2.0
// From a one-off result to a kept collection: the server groups the images anew, and where its groups
// are not those that the reader saw, decisions make them so.

import * as api from "../api/collections.js";
import { ApiError } from "../api/client.js";
import { sidecarOf } from "../images/companions.js";

/**
 * @typedef {{ids: string[], renamed: boolean, edited?: boolean, title: string, description?: string}} Shown
 *   a group that the reader sees
 * @typedef {{id: number, name?: string|null, theme?: string|null, members: number[]}} Kept a group of the server
 * @typedef {{clusters: Shown[], unclustered: string[], themeEdits: import("./themes.js").ThemeEdit[],
 *   themeOf: (group: Shown) => string|null, byCategory?: boolean}} Result
 * @typedef {{group: number|null, images: number[], name: string|null}} Step `images` go into `group`,
 *   null for a new one, which is called `name` then
 */

/**
 * Pairs of a shown and a kept group, each in one pair at most, those with the most images in common.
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
 * What is to be decided so that the kept groups are those shown, under the names that their user gave.
 * @param {{clusters: Shown[], unclustered: string[], byCategory?: boolean}} shown
 * @param {Map<string, number>} numbers of the images on the server; others are left out
 * @param {Kept[]} kept
 * @returns {{steps: Step[], alone: number[]}} `alone`: images that are to be in no group
 */
export function planDecisions({ clusters, unclustered, byCategory }, numbers, kept) {
  /** @type {(ids: string[]) => number[]} */
  const numbersOf = (ids) => ids.flatMap((id) => numbers.get(id) ?? []);
  const shown = clusters.map(({ ids }) => numbersOf(ids));
  const partners = pairs(shown, kept);
  const steps = clusters.map(({ renamed, edited, title, description }, index) => {
    const partner = byCategory ? kept.find(({ name }) => name === description || name === title) : partners.get(index);
    const there = new Set(partner?.members);
    const needsName = (edited || byCategory) && title // such as "Cats and dogs" after a merge
      && title.toLowerCase() !== partner?.name?.toLowerCase();
    return { group: partner?.id ?? null, images: shown[index].filter((image) => !there.has(image)),
      name: renamed || needsName ? title : null };
  }).filter(({ group, images, name }) => images.length > 0 || (group !== null && name !== null));
  const grouped = new Set(kept.flatMap(({ members }) => members));
  return { steps, alone: numbersOf(unclustered).filter((image) => grouped.has(image)) };
}

/**
 * The decisions that repeat the reader's edits of themes. Renaming comes first, as it also holds for groups
 * that are found later; then the groups that are not yet in the theme that the reader chose are moved.
 * @param {Result} shown
 * @param {Map<string, number>} numbers of the images on the server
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
  const chosen = new Set(shown.themeEdits.map(({ text }) => text));
  const images = shown.clusters.map(({ ids }) => ids.flatMap((id) => numbers.get(id) ?? []));
  for (const [index, { id, theme }] of pairs(images, groups)) {
    const text = shown.themeOf(shown.clusters[index]) ?? "";
    if (text !== theme && chosen.has(text)) {
      decisions.push({ kind: "theme", group: id, text });
    }
  }
  return decisions;
}

/**
 * The options that lead to the groups shown; a level of the slider is a number of groups.
 * @param {{levels: number[], levelIndex: number, chosenLevelIndex: number}} shown
 * @param {Record<string, string>} options as the form has them; `clusters` is there if the strategy
 *   takes a number of groups
 * @returns {Record<string, string>}
 */
export function settingsOf({ levels, levelIndex, chosenLevelIndex }, options) {
  const isCut = levelIndex !== chosenLevelIndex && options.clusters !== undefined;
  const all = { ...options, ...(isCut && { clusters: String(levels[levelIndex]) }) };
  return Object.fromEntries(Object.entries(all).filter(([, value]) => value !== ""));
}

/** @type {(id: string, shown: Result, numbers: Map<string, number>) => Promise<void>} */
async function decideAll(id, shown, numbers) {
  const { groups, revision: first } = await api.allGroups(id);
  const { steps, alone } = planDecisions(shown, numbers, groups);
  let revision = first;
  const decide = async (/** @type {api.Decision} */ decision) => {
    const made = await api.decide(id, revision, decision);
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
  if (shown.themeEdits.length) {
    for (const decision of planThemes(shown, numbers, (await api.allGroups(id)).groups)) {
      await decide(decision);
    }
  }
}

/**
 * The server sorts categories again after each move, so a group may come or go between two decisions.
 * @type {typeof decideAll}
 */
async function decideAllWithRetries(id, shown, numbers) {
  for (let retries = shown.clusters.length; ; retries--) {
    try {
      return await decideAll(id, shown, numbers);
    } catch (error) {
      if (retries === 0 || !(error instanceof ApiError) || !["changed", "missing"].includes(error.code)) {
        throw error;
      }
    }
  }
}

/**
 * Keep a result: its images are sent, and its groups and names become those of a collection. If that
 * fails or is cancelled, nothing is kept.
 * @param {Result} shown
 * @param {{id: string, file: File, companions?: {file: File, path: string}[]}[]} images XMP files go along
 * @param {object} how
 * @param {string} how.name of the collection
 * @param {Record<string, string>} how.settings options of grouping
 * @param {(state: {stage: string, done: number, total: number}) => void} how.onProgress "sending" in
 *   bytes, then the server's stages in images
 * @param {AbortSignal} how.signal
 * @returns {Promise<string>} the collection's id
 */
export async function keep(shown, images, { name, settings, onProgress, signal }) {
  const { id } = await api.createCollection({ name, settings });
  try {
    const sent = await api.sendImages(id,
      images.map((image) => ({ file: image.file, name: image.id, sidecar: sidecarOf(image) })),
      (done, total) => onProgress({ stage: "sending", done, total }), { signal });
    const refused = new Set(sent.errors.map((error) => error.name));
    const numbers = new Map(images.filter((image) => !refused.has(image.id))
      .map((image, i) => [image.id, sent.images[i]]));
    const onlyNamesAreLeft = async (/** @type {api.Job} */ { stage }) =>
      stage === "describing" && !(await api.collection(id)).groupings[0].due;
    const follow = (/** @type {api.Job} */ job) => api.jobEnd(job, { signal, isEnough: onlyNamesAreLeft,
      onProgress: ({ stage, done, total }) => onProgress({ stage: stage ?? "embedding", done, total }) });
    const job = sent.job && await follow(sent.job);
    if (!job || (api.isOver(job) && job.state !== "done")) {
      throw new ApiError("server", job?.message ?? "");
    }
    if (sent.requests > 1) { // the first ones were grouped before the others came
      const { groupings: [grouping], revision } = await api.collection(id);
      await follow((await api.changeGrouping(id, revision, grouping.id,
        { settings: { granularity: "0", ...settings } })).job);
    }
    await decideAllWithRetries(id, shown, numbers);
    return id;
  } catch (error) {
    await api.forgetCollection(id).catch(() => {});
    throw error;
  }
}
