// Saves a one-off result as a collection: its photos, the groups as they were found, and its list of decisions.

import * as api from "../api/collections.js";
import { ApiError, jobError } from "../api/client.js";
import { sidecarOf } from "../images/companions.js";
import { reasonOf } from "../reason.js";
import { criterionSettings, withCriterion } from "./criterion.js";
import { categoryId } from "./decided-groups.js";
import { noteOf } from "./kept-state.js";
import { settingsAtStop, sliderSettings, stopName } from "./slider-stops.js";

/** Groups found during the upload are replaced, so skip SigLIP and captioners. */
const INTERIM_SETTINGS = { effort: "quick", describer: "concepts" };
const ATTEMPTS = 3;
const UNFINISHED = "unfinished-collection"; // in sessionStorage

/**
 * @typedef {import("./last-result.js").Run} Run
 * @typedef {import("./decision-log.js").Decision} Decision
 * @typedef {{id: string, path: string, file: File, companions?: {file: File, path: string}[]}} Photo
 * @typedef {{path: string, reason: string}} LeftOut `reason` is in the server's words
 * @typedef {{onProgress: (state: {stage: string, done: number, total: number}) => void, signal: AbortSignal}} Watch
 *   progress is "sending" in bytes, then the server's stages in images
 * @typedef {{grouping: number, stop?: string, groups: Map<string, number>}} Stored a grouping, where its slider
 *   was moved to, and the server's number for each id of a group
 */

/** The server's numbers, without repeats; images that it lacks are skipped. @type {(ids: string[], numbers: Map<string, number>) => number[]} */
const numbersOf = (ids, numbers) => [...new Set(ids.flatMap((id) => numbers.get(id) ?? []))];

/**
 * A decision as the API takes it; null if the server has none of its images.
 * @param {Decision} decision
 * @param {Stored} stored
 * @param {Map<string, number>} numbers of the images on the server
 * @param {(id: string) => number} numberInLog
 * @returns {api.Decision|null}
 */
export function requestOf(decision, { grouping, groups }, numbers, numberInLog) {
  const { kind, group, groupSize, text, theme } = decision;
  const [images, witnesses] = [decision.images ?? [], decision.witnesses].map((ids) => numbersOf(ids, numbers));
  const isAboutGroup = group !== null && groupSize > 0;
  if (kind === "gather" ? images.length === 0 : isAboutGroup && witnesses.length === 0 && !groups.has(group)) {
    return null;
  }
  const lastImage = [...numbers].reduce((last, [id, number]) => (numberInLog(id) <= decision.lastImage ? Math.max(last, number) : last), 1);
  return { kind, grouping, last_image: lastImage, theme, text: text || undefined,
    ...(isAboutGroup ? { group: groups.get(group), witnesses, group_size: groupSize }
      : kind === "gather" && { into: group === null ? "none" : "new" }),
    ...(kind === "gather" && { images, groups: decision.groups?.flatMap((id) => groups.get(id) ?? []) }) };
}

/** @param {api.Job|null} first @param {Watch} watch */
async function finishJob(first, { onProgress, signal }) {
  const job = first && await api.waitForJob(first, { signal,
    onProgress: ({ stage, done, total }) => onProgress({ stage: stage ?? "embedding", done, total }) });
  if (job?.state !== "done") {
    throw job ? jobError(job) : new ApiError("server");
  }
}

/**
 * @param {string} id @param {Photo[]} photos @param {Watch} watch
 * @returns {Promise<{numbers: Map<string, number>, leftOut: LeftOut[]}>} the server's number for each photo that it can show
 */
async function storePhotos(id, photos, watch) {
  const sent = await api.uploadImages(id, photos.map((photo) => ({ file: photo.file, name: photo.id, sidecar: sidecarOf(photo) })),
    (done, total) => watch.onProgress({ stage: "sending", done, total }), watch);
  await finishJob(sent.job, watch);
  const refused = new Map(sent.errors.map(({ name, reason }) => [name, reason]));
  const problems = new Map((await api.allImages(id, { problem: true }, watch)).map((image) => [image.id, image.problem]));
  const [numbers, leftOut] = [new Map(), /** @type {LeftOut[]} */ ([])];
  let next = 0;
  for (const { id: name, path } of photos) {
    const number = refused.has(name) ? 0 : sent.images[next++];
    const reason = refused.get(name) ?? problems.get(number);
    if (reason) {
      leftOut.push({ path, reason });
    } else {
      numbers.set(name, number);
    }
  }
  return { numbers, leftOut };
}

/**
 * A job may change the collection between two requests.
 * @template T @param {() => Promise<T>} act @returns {Promise<T>}
 */
async function withRetries(act) {
  for (let retries = ATTEMPTS - 1; ; retries--) {
    try {
      return await act();
    } catch (error) {
      if (retries === 0 || !(error instanceof ApiError) || error.code !== "changed") {
        throw error;
      }
    }
  }
}

/**
 * Replace a grouping's groups with those that a level had before the user's edits.
 * @param {string} id @param {number} grouping @param {Map<string, number>} numbers
 * @param {{found: ReturnType<Run["collection"]["uneditedGroups"]>, settings: Record<string, string>, reason: string}} level
 * @returns {Promise<Map<string, number>>} the server's number for each id of a group
 */
async function storeGroups(id, grouping, numbers, { found: all, settings, reason }) {
  const found = all.map((group) => ({ ...group, images: numbersOf([group.cover, ...group.ids], numbers) }))
    .filter(({ images }) => images.length > 0);
  const groups = found.map(({ description, theme, score, broad, labelKey, images }) =>
    ({ name: description, theme: theme ?? undefined, score: score ?? undefined, broad, label_key: labelKey, images }));
  await withRetries(() => api.changeGrouping(id, api.ANY_REVISION, grouping, { settings, groups, reason: reason || undefined }));
  const homes = new Map((await api.allGroups(id, { grouping })).groups.flatMap((group) => group.members.map((image) => [image, group.id])));
  return new Map(found.flatMap((group) => {
    const home = homes.get(group.images[0]);
    return home === undefined ? [] : [[group.id, home]];
  }));
}

/** @param {string} id @param {Parameters<typeof api.createGrouping>[1]} wanted @param {Watch} watch */
async function addGrouping(id, wanted, watch) {
  const made = await api.createGrouping(id, wanted);
  await finishJob(made.job, watch);
  return made.id;
}

/**
 * Store a run's suggested groups in `grouping`, and those at its slider's stop, if that was moved, in another.
 * @param {string} id @param {number} grouping @param {Run} run @param {Map<string, number>} numbers @param {Watch} watch
 * @returns {Promise<Stored>}
 */
async function storeRun(id, grouping, { collection, options }, numbers, watch) {
  const { granularity: stop, ...slider } = sliderSettings(collection);
  const settings = Object.fromEntries(Object.entries({ ...options, ...slider }).filter(([, value]) => value !== ""));
  const groups = await storeGroups(id, grouping, numbers,
    { found: collection.uneditedGroups(collection.chosenLevelIndex), settings, reason: collection.reason });
  if (stop === undefined) {
    return { grouping, groups };
  }
  const ofStop = await addGrouping(id, { name: stopName(grouping, Number(stop)), settings: INTERIM_SETTINGS }, watch);
  const others = await storeGroups(id, ofStop, numbers, { found: collection.uneditedGroups(),
    settings: settingsAtStop({ id: grouping, settings }, Number(stop)), reason: collection.rearranged ? "" : reasonOf(collection).text });
  return { grouping, stop, groups: new Map([...others, ...groups]) };
}

/**
 * Store the grouping that is shown, and each other one that the user has corrected.
 * @param {string} id @param {Run[]} runs @param {Map<string, number>} numbers @param {Watch} watch
 * @returns {Promise<Map<string, Stored>>} by scope; the one that is shown comes first
 */
async function storeGroupings(id, runs, numbers, watch) {
  const shown = runs[runs.length - 1];
  const { groupings: [first] } = await api.collection(id);
  const stored = new Map([[shown.collection.scope, await storeRun(id, first.id, shown, numbers, watch)]]);
  await api.chooseGrouping(id, first.id); // Dated photos must not open on their events now.
  for (const { scope } of shown.collection.log.decisions) {
    const run = runs.find(({ collection }) => collection.scope === scope);
    if (run && !stored.has(scope)) {
      stored.set(scope, await storeRun(id, await addGrouping(id, { settings: INTERIM_SETTINGS }, watch), run, numbers, watch));
    } else if (!stored.has(scope)) { // Photos have joined since it was last shown, so the server groups them.
      const grouping = await addGrouping(id, { settings: withCriterion(shown.options, criterionSettings(scope)) }, watch);
      const { groups } = await api.allGroups(id, { grouping, members: 0 });
      stored.set(scope, { grouping, groups: new Map(groups.map((group) => [categoryId(group.name ?? ""), group.id])) });
    }
  }
  return stored;
}

/**
 * Store the decisions in their order and steps. Those that can be redone are made and then undone.
 * @param {string} id @param {import("./decision-log.js").DecisionLog} log @param {Map<string, Stored>} groupings
 * @param {Map<string, number>} numbers @param {Watch} watch
 */
async function storeDecisions(id, log, groupings, numbers, { signal }) {
  let [continues, nUndone] = [false, 0];
  for (const decision of log.decisions) {
    signal.throwIfAborted();
    const stored = /** @type {Stored} */ (groupings.get(decision.scope));
    const request = requestOf(decision, stored, numbers, (image) => log.numberOf(image));
    continues &&= !decision.action;
    if (request) {
      const note = decision.action && noteOf(decision.action);
      const { group } = await withRetries(() => api.decide(id, api.ANY_REVISION, { ...request, continues, note }));
      if (decision.group !== null && group !== null) {
        stored.groups.set(decision.group, group);
      }
      nUndone += Number(decision.undone && !continues);
      continues = true;
    }
  }
  for (; nUndone > 0; nUndone--) {
    await withRetries(() => api.undo(id, api.ANY_REVISION));
  }
}

/**
 * A collection that an attempt has asked for and not completed. It outlasts a reload.
 * @typedef {{key: string, name: string, id?: string, images: number, decisions: number}} Unfinished
 *   with the request's idempotency key, and how much the attempt may have stored
 */

/** @type {Unfinished|null} */
let unfinished = null;

/** @param {Unfinished|null} attempt */
function noteUnfinished(attempt) {
  unfinished = attempt;
  try {
    sessionStorage.setItem(UNFINISHED, JSON.stringify(attempt));
  } catch {
    // Storage may be blocked.
  }
}

/** @returns {Unfinished|null} */
function findUnfinished() {
  try {
    return unfinished ?? JSON.parse(sessionStorage.getItem(UNFINISHED) ?? "null");
  } catch {
    return null;
  }
}

/** If the server has seen the key before, it answers with the collection that it made then. @param {Unfinished} attempt */
const create = async ({ key, name }) => (await api.createCollection({ name, settings: INTERIM_SETTINGS }, key)).id;

/** Delete what a failed attempt has left, unless somebody has added to it since. */
async function discardUnfinished() {
  const attempt = findUnfinished();
  try {
    if (attempt) {
      const id = attempt.id ?? await create(attempt);
      const [{ images }, decisions] = await Promise.all([api.collection(id), api.decisions(id)]);
      await (images <= attempt.images && decisions.length <= attempt.decisions && api.deleteCollection(id));
    }
  } catch (error) {
    if (!(error instanceof ApiError) || !["missing", "refused"].includes(error.code)) {
      throw error;
    }
  }
  noteUnfinished(null);
}

/**
 * Store a result as a collection. A failure or cancellation leaves nothing behind; if the server is out of reach
 * then, the next attempt cleans up first.
 * @param {Run[]} runs its groupings; the one that is shown comes last
 * @param {Photo[]} photos uploaded with their XMP files
 * @param {Watch & {name: string}} how
 * @returns {Promise<{id: string, query: string, leftOut: LeftOut[]}>} the collection, the end of the address that shows
 *   the same groups, and the photos that it lacks
 */
export async function keep(runs, photos, { name, ...watch }) {
  const { log } = runs[0].collection;
  await discardUnfinished();
  const attempt = { key: crypto.getRandomValues(new Uint32Array(4)).join("-"), name, images: photos.length, decisions: log.decisions.length };
  noteUnfinished(attempt);
  try {
    const id = await create(attempt);
    noteUnfinished({ ...attempt, id });
    const { numbers, leftOut } = await storePhotos(id, photos, watch);
    const groupings = await storeGroupings(id, runs, numbers, watch);
    await storeDecisions(id, log, groupings, numbers, watch);
    noteUnfinished(null);
    const [{ grouping, stop }] = groupings.values();
    return { id, query: stop === undefined ? "" : `?grouping=${grouping}&stop=${stop}`, leftOut };
  } catch (error) {
    await discardUnfinished().catch(() => {});
    throw error;
  }
}
