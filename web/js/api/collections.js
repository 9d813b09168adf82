// The API of saved collections: /v1/collections and /v1/jobs.

import { language } from "../i18n.js";
import { ApiError, info, problem } from "./client.js";

/**
 * An ETag. A change based on an outdated revision rejects with the ApiError code "changed": reload,
 * then retry. See client.js for other codes.
 * @typedef {string} Revision
 */

/** @typedef {{signal?: AbortSignal}} How */

/**
 * Response types; see /openapi.json.
 * @typedef {{id: string, name: string, folder: string|null, created_at: string, images: number,
 *   role?: Role, owner?: {name: string|null}|null}} Summary
 * @typedef {"view"|"read"|"write"|"owner"} Role
 * @typedef {{id: number, name: string|null, settings: Record<string, string>, reason: string|null,
 *   due: boolean, groups: number}} Grouping
 * @typedef {{model: string, done: number, total: number, failed: number}} BackgroundPass
 * @typedef {Summary & {groupings: Grouping[], chosen_grouping: number|null, background: BackgroundPass|null, people: boolean,
 *   videos: {enabled: boolean, available: boolean, skipped: number}, revision: Revision}} Collection
 * @typedef {{id: number, name: string|null, named_by_user: boolean, description: string|null,
 *   images: number, flagged: number, cover: number, hidden: boolean, pinned: boolean, score: number|null,
 *   broad?: boolean,
 *   first_taken_at: string|null, last_taken_at: string|null, theme: string|null, members: number[]}} Group
 * @typedef {{flags: string[], scores: Record<string, number>}} Quality
 * @typedef {{latitude: number, longitude: number}} Position in degrees
 * @typedef {Position & {town?: string|null, region?: string|null, country?: string|null,
 *   town_id?: number|null, region_id?: number|null, country_id?: number|null}} Place unnamed on the open sea
 * @typedef {{id: number, name: string, size: number, format: string|null, width: number,
 *   height: number, taken_at: string|null, inferred_date?: string|null, modified_at: string, camera: string|null, place: Place|null,
 *   date_precision?: "month"|"year", duration?: number|null, tags: string[],
 *   colours: string[], keywords: string[], group: number|null, sharpness: number,
 *   sha256: string, rating: number, quality: Quality|null,
 *   confirmed?: boolean, sidecar: string|null, problem: string|null}} Image
 * @typedef {{name: string, images: number}[]} Facet
 * @typedef {{id: number, name: string, images: number, image: number}[]} PlaceFacet a place with its
 *   image count and one example
 * @typedef {{tags: Facet, colours: Facet, cameras: Facet, towns: PlaceFacet, regions: PlaceFacet,
 *   countries: PlaceFacet}} Facets
 * @typedef {{id: string, collection: string, state: string, stage: string|null, done: number,
 *   total: number, message: string|null}} Job
 * @typedef {{kind: string, group?: number, into?: "new"|"none", groups?: number[],
 *   images?: number[], instead?: number[], theme?: string, text?: string, on?: boolean, grouping?: number,
 *   person?: number, other?: number, faces?: number[], album?: number, before?: number, follow?: boolean,
 *   continues?: boolean, note?: string, last_image?: number, witnesses?: number[], group_size?: number}} Decision
 * @typedef {{id: number, kind: string, group: number|null, images: number[], text: string|null,
 *   groups?: number[], into?: "new"|"none", instead?: number[], album?: number, theme?: string,
 *   undone: boolean, redoable: boolean, holds: boolean, continues: boolean, note?: string}} MadeDecision
 * @typedef {{revision: Revision, group: number|null, followers?: {image: number}[], files?: MoveOutcome}} Decided
 * @typedef {{file: Blob, name: string, sidecar?: {file: Blob, path: string}}} NamedFile an image, and its
 *   XMP file
 * @typedef {(done: number, total: number) => void} OnProgress
 */

/** In place of a revision, for a change that holds whatever else has changed. */
export const ANY_REVISION = "*";

/** In characters of any script: the server allows 199 bytes. */
export const MAX_NAME_LENGTH = 49;

/** Images below this outlier score fit their group. */
export const OUTLIER_SCORE = 0.3;

const ALL_MEMBERS = 1_000_000;

const PAGE = 1000; // groups per request
const IMAGES_PAGE = 10_000;
const MAX_IMAGE_NUMBERS = 100; // image numbers per request
const POLL_MS = 700; // polling interval
const BATCH_BYTES = 256 * 2 ** 20; // per request, which limits the cost of a failed upload
const BATCH_FILES = 1000;

/** @type {(id: string, ...parts: (string|number)[]) => string} */
export const pathOf = (id, ...parts) => ["v1/collections", encodeURIComponent(id), ...parts].join("/");

/** @type {(path: string, values?: object) => string} */
export function withQuery(path, values = {}) {
  const given = Object.entries(values)
    .filter(([, value]) => value !== undefined && value !== null && value !== "")
    .map(([name, value]) => [name, String(value)]);
  return given.length ? `${path}?${new URLSearchParams(given)}` : path;
}

/**
 * A proxy that compresses an answer makes its ETag weak or adds a suffix; If-Match needs the original.
 * @type {(etag: string) => Revision}
 */
const revisionOf = (etag) => etag.replace(/^W\//, "").replace(/-\w+"$/, '"');

/**
 * The response body, with its revision if any.
 * @type {(text: string, etag?: string|null) => any}
 */
function parseResponse(text, etag) {
  try {
    const answer = text ? JSON.parse(text) : {};
    return etag ? { ...answer, revision: revisionOf(etag) } : answer;
  } catch {
    throw new ApiError("answer");
  }
}

/**
 * @param {string} path
 * @param {How & {method?: string, revision?: Revision, body?: object, key?: string, isFile?: boolean}} [how]
 *   `body` is sent as JSON unless it is a form; a request that is repeated with the same `key` takes effect once;
 *   with `isFile`, the answer is a Blob
 * @returns {Promise<any>}
 */
export async function ask(path, { method = "GET", revision, body, key, signal, isFile } = {}) {
  const isForm = body instanceof FormData; // The browser sets a form's content type.
  const headers = {
    ...(revision && { "if-match": revision }),
    ...(key && { "idempotency-key": key }),
    ...(body && !isForm && { "content-type": "application/json" }),
  };
  try {
    const response = await fetch(path, { method, headers, signal, cache: "no-cache",
      body: isForm ? body : body && JSON.stringify(body) });
    if (response.ok && isFile) {
      return await response.blob();
    }
    const text = await response.text();
    if (!response.ok) {
      throw problem(text, response.status, response.headers.get("retry-after"));
    }
    return parseResponse(text, response.headers.get("etag"));
  } catch (error) {
    throw error instanceof ApiError || signal?.aborted ? error : new ApiError("connection");
  }
}

// ---- Collections ----

/**
 * Oldest first, each with up to `covers` cover images.
 * @type {(covers?: number, how?: How) => Promise<(Summary & {covers?: number[], shown_images?: number})[]>}
 */
export const listCollections = async (covers, how) =>
  (await ask(withQuery("v1/collections", { covers }), how)).collections;

/** @type {(id: string, how?: How) => Promise<Collection>} */
export const collection = (id, how) => ask(pathOf(id), how);

/**
 * Create a collection for a folder on the server, or for uploads.
 * @type {(wanted: {name: string, folder?: string, settings?: Record<string, string>}, key?: string) =>
 *   Promise<Summary>}
 */
export const createCollection = (wanted, key) => ask("v1/collections", { method: "POST", body: wanted, key });

/** @type {(id: string, revision: Revision, name: string) => Promise<Collection>} */
export const renameCollection = (id, revision, name) =>
  ask(pathOf(id), { method: "PATCH", revision, body: { name } });

/**
 * Point a collection to its moved folder.
 * @type {(id: string, revision: Revision, folder: string) => Promise<Collection>}
 */
export const relocateCollection = (id, revision, folder) =>
  ask(pathOf(id), { method: "PATCH", revision, body: { folder } });

/** @type {(id: string, grouping: number) => Promise<Collection>} */
export const chooseGrouping = (id, grouping) =>
  ask(pathOf(id), { method: "PATCH", revision: ANY_REVISION, body: { chosen_grouping: grouping } });

/** Queues an update that adds the folder's videos. @type {(id: string) => Promise<Collection>} */
export const includeVideos = (id) => ask(pathOf(id), { method: "PATCH", revision: ANY_REVISION, body: { videos: true } });

/**
 * Which images have their text read, and the progress. With `mode`, that is set first.
 * @type {(id: string, mode?: string) => Promise<{mode: string, available: boolean, done: number, total: number}>}
 */
export const textReading = (id, mode) => ask(pathOf(id, "text"), mode ? { method: "PATCH", body: { mode } } : {});

/**
 * Delete a collection, but never the files of its folder.
 * @type {(id: string) => Promise<void>}
 */
export const deleteCollection = (id) => ask(pathOf(id), { method: "DELETE" });

/** @typedef {{role: Role, shared_with: {id: string, name: string|null, role: Role}[]}} Access */

/** The roles of this browser's key and other keys. @type {(id: string, how?: How) => Promise<Access>} */
export const access = (id, how) => ask(pathOf(id, "access"), how);

/** @type {(id: string, key: string, role: string) => Promise<Access>} */
export const share = (id, key, role) => ask(pathOf(id, "access"), { method: "POST", body: { key, role } });

/** @typedef {{images: number, partial: boolean}} ImageCount */

/** @type {(path: string, how?: How) => Promise<ImageCount & {path: string, folders: (ImageCount & {name: string})[]}>} */
export const folders = (path, how) => ask(withQuery("v1/folders", { path }), how);

/** Rescan the collection's folder. @type {(id: string, body?: {known_only?: boolean}) => Promise<Job>} */
export const updateCollection = (id, body = {}) => ask(pathOf(id, "update"), { method: "POST", body });

// ---- Groups ----

/**
 * One page of groups, each with its first `members`; `next` is the cursor of the next page.
 * @type {(id: string, which?: {grouping?: number, cursor?: string|null, hidden?: boolean,
 *   limit?: number, members?: number}, how?: How) =>
 *   Promise<{total: number, groups: Group[], ungrouped: number[], hidden_images?: number[], next: string|null,
 *     revision: Revision}>}
 */
export const groups = (id, which, how) =>
  ask(withQuery(pathOf(id, "groups"), { limit: PAGE, ...which }), how);

/**
 * All groups, including hidden ones, and the ungrouped images.
 * @type {(id: string, how?: How & {members?: number, grouping?: number}) =>
 *   Promise<{groups: Group[], ungrouped: number[], hidden: number[], revision: Revision}>}
 */
export async function allGroups(id, { members = ALL_MEMBERS, grouping, ...how } = {}) {
  const first = await groups(id, { grouping, hidden: true, members }, how);
  const all = first.groups;
  let { next: cursor, revision } = first;
  while (cursor) {
    const page = await groups(id, { grouping, hidden: true, members, cursor }, how);
    all.push(...page.groups);
    ({ next: cursor, revision } = page);
  }
  return { groups: all, ungrouped: first.ungrouped, hidden: first.hidden_images ?? [], revision };
}

/** @type {(id: string, number: number, grouping: number) => Promise<{suggestions: string[]}>} */
export const suggestions = (id, number, grouping) => ask(withQuery(pathOf(id, "groups", number, "suggestions"), { grouping }));

/** @type {(id: string, grouping: number) => Promise<{images: {id: number, description: string, theme: string|null}[]}>} */
export const ungrouped = (id, grouping) => ask(withQuery(pathOf(id, "ungrouped"), { grouping }));

/**
 * Regroup from the stored embeddings with other options. With `groups`, those are stored instead.
 * @type {(id: string, revision: Revision, grouping: number,
 *   change: {name?: string, settings?: Record<string, string>, groups?: object[], reason?: string}) =>
 *   Promise<{id: number, job: Job}>}
 */
export const changeGrouping = (id, revision, grouping, change) =>
  ask(pathOf(id, "groupings", grouping), { method: "PATCH", revision, body: change });

/**
 * @type {(id: string, grouping: {name?: string, settings?: Record<string, string>}) =>
 *   Promise<{id: number, job: Job}>}
 */
export const createGrouping = (id, grouping) =>
  ask(pathOf(id, "groupings"), { method: "POST", body: grouping });

/** @type {(id: string, revision: Revision, grouping: number) => Promise<void>} */
export const removeGrouping = (id, revision, grouping) =>
  ask(pathOf(id, "groupings", grouping), { method: "DELETE", revision });

/** @type {(id: string, revision: Revision, decision: Decision) => Promise<Decided>} */
export const decide = (id, revision, decision) =>
  ask(pathOf(id, "decisions"), { method: "POST", revision, body: decision });

/** Oldest first. @type {(id: string, how?: How) => Promise<MadeDecision[]>} */
export const decisions = async (id, how) => (await ask(pathOf(id, "decisions"), how)).decisions;

/** @type {(id: string, revision: Revision) => Promise<Decided>} */
export const undo = (id, revision) => ask(pathOf(id, "undo"), { method: "POST", revision });

/** @type {(id: string, revision: Revision) => Promise<Decided>} */
export const redo = (id, revision) => ask(pathOf(id, "redo"), { method: "POST", revision });

// ---- Classes ----

/**
 * @typedef {{image: number, likely: {group: number, chance?: number}[], now?: number|null, doubted?: boolean}} ClassQuestion
 *   The page adds `now`, the present group of a likely error.
 * @typedef {{images: number, confirmed: number, errors_left: number|null, unsorted: number, questions: ClassQuestion[],
 *   classes: {id: number, name: string, size: number, confirmed: number, examples: number[]}[], pairs: number[][]}} ClassReview
 */

/** @type {(id: string, which: {grouping: number, group?: number, limit: number}) => Promise<ClassReview>} */
export const review = (id, which) => ask(withQuery(pathOf(id, "review"), { ...which, limit: Math.min(which.limit, PAGE) }));

/**
 * The two branches of a class, or else clusters of the images that fit none.
 * @type {(id: string, which: {grouping: number, group?: number}) => Promise<number[][]>}
 */
export const reviewParts = async (id, which) =>
  (await ask(withQuery(pathOf(id, "review", "parts"), which))).parts.map((/** @type {{images: number[]}} */ part) => part.images);

// ---- Albums ----

/**
 * @typedef {{id: number, name: string, size: number, cover: number|null, first_taken_at: string|null,
 *   last_taken_at: string|null}} Album
 */

/** Newest first. @type {(id: string, how?: How) => Promise<Album[]>} */
export const albums = async (id, how) => (await ask(pathOf(id, "albums"), how)).albums;

/** @type {(id: string, number: number, how?: How) => Promise<Album & {images: number[]}>} */
export const album = (id, number, how) => ask(pathOf(id, "albums", number), how);

/**
 * Similar photos that are not in the album, best first.
 * @type {(id: string, number: number, limit: number, how?: How) => Promise<{images: {id: number}[]}>}
 */
export const albumSuggestions = (id, number, limit, how) =>
  ask(withQuery(pathOf(id, "albums", number, "suggestions"), { limit }), how);

// ---- Images ----

/**
 * One page of images (100 by default) and the total that pass the filters; `facets` adds the filter
 * values. `images` lists up to 100 numbers: "12,15"; `near` is a latitude and a longitude. Place names
 * are in the page's language.
 * @type {(id: string, filters?: {group?: number|string, tag?: string, name?: string, camera?: string,
 *   colour?: string, near?: string, place?: string, taken_from?: string, taken_to?: string, problem?: boolean, person?: number, hidden?: boolean,
 *   flag?: string, images?: string, facets?: boolean, grouping?: number, limit?: number, cursor?: string|null},
 *   how?: How) => Promise<{total: number, found: number, images: Image[], next: string|null,
 *   revision: Revision, facets?: Facets}>}
 */
export const images = (id, filters, how) =>
  ask(withQuery(pathOf(id, "images"), { language, ...filters }), how);

/**
 * All images that pass the filters.
 * @type {(id: string, filters: object, how?: How) => Promise<Image[]>}
 */
export async function allImages(id, filters, how) {
  const all = [];
  /** @type {string|null} */
  let cursor = null;
  do {
    const page = await images(id, { ...filters, limit: IMAGES_PAGE, cursor }, how);
    all.push(...page.images);
    cursor = page.next;
  } while (cursor);
  return all;
}

/** These images, and all others with the same bytes. @type {(id: string, numbers: number[]) => Promise<number[]>} */
export async function withIdentical(id, numbers) {
  const all = new Set(numbers);
  for (let i = 0; i < numbers.length; i += MAX_IMAGE_NUMBERS) {
    const found = await allImages(id, { images: numbers.slice(i, i + MAX_IMAGE_NUMBERS).join(), identical: true });
    found.forEach((image) => all.add(image.id));
  }
  return [...all];
}

/**
 * Unknown numbers are skipped.
 * @type {(id: string, numbers: number[], filters?: {grouping?: number, hidden?: boolean}, how?: How) => Promise<Image[]>}
 */
export async function imagesByNumber(id, numbers, filters, how) {
  const found = [];
  for (let i = 0; i < numbers.length; i += MAX_IMAGE_NUMBERS) {
    const some = numbers.slice(i, i + MAX_IMAGE_NUMBERS).join();
    found.push(...(await images(id, { ...filters, images: some, limit: MAX_IMAGE_NUMBERS }, how)).images);
  }
  return found;
}

/**
 * @typedef {{date: string|null, images: number, group: number|null, place_name: string|null,
 *   members: number[], inferred: number[]}} TimelinePeriod
 */

/**
 * The images by day, newest first.
 * @type {(id: string, which?: {grouping?: number, language?: string, by?: string, members?: number, hidden?: boolean}, how?: How) =>
 *   Promise<{total: number, periods: TimelinePeriod[]}>}
 */
export const timeline = (id, which, how) =>
  ask(withQuery(pathOf(id, "timeline"), { members: ALL_MEMBERS, ...which }), how);

/** URL of a JPEG of up to 320 pixels a side. @type {(id: string, number: number) => string} */
export const previewUrl = (id, number) => pathOf(id, "images", number, "preview");

/** @type {(id: string, number: number) => string} */
export const originalUrl = (id, number) => withQuery(pathOf(id, "images", number, "original"), { upright: true });

/** Split files into one batch per request. @type {(files: NamedFile[], maxFiles: number) => NamedFile[][]} */
function batches(files, maxFiles) {
  const list = [];
  /** @type {NamedFile[]} */
  let batch = [];
  let bytes = Infinity;
  for (const item of files) {
    if (bytes + item.file.size > BATCH_BYTES || batch.length >= maxFiles) {
      batch = [];
      list.push(batch);
      bytes = 0;
    }
    batch.push(item);
    bytes += item.file.size;
  }
  return list;
}

/**
 * Uses XMLHttpRequest, because fetch() reports no upload progress.
 * @type {(path: string, files: NamedFile[], onSent: (bytes: number) => void, signal?: AbortSignal) =>
 *   Promise<any>}
 */
function upload(path, files, onSent, signal) {
  return new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    const form = new FormData();
    for (const { file, name, sidecar } of files) {
      if (sidecar) {
        form.append("sidecars", sidecar.file, sidecar.path); // precedes its image
      }
      form.append("files", file, name);
    }
    const abort = () => request.abort();
    const cancelled = () => reject(new DOMException("Cancelled", "AbortError"));
    request.open("POST", path);
    request.upload.onprogress = ({ loaded }) => onSent(loaded);
    request.onabort = cancelled;
    request.onerror = () => reject(new ApiError("connection"));
    request.onload = () => {
      try {
        if (request.status >= 300) {
          throw problem(request.responseText, request.status,
            request.getResponseHeader("retry-after"));
        }
        resolve(parseResponse(request.responseText));
      } catch (error) {
        reject(error);
      }
    };
    request.onloadend = () => signal?.removeEventListener("abort", abort);
    signal?.addEventListener("abort", abort);
    signal?.aborted ? cancelled() : request.send(form);
  });
}

/**
 * Upload images in batches. `onProgress` counts bytes.
 * @param {string} id
 * @param {NamedFile[]} files
 * @param {OnProgress} [onProgress]
 * @param {How} [how]
 * @returns {Promise<{images: number[], errors: {name: string, reason: string}[], job: Job|null}>}
 *   `images` are the new images' numbers in the order of the files, without those in `errors`
 */
export async function uploadImages(id, files, onProgress = () => {}, { signal } = {}) {
  const sizeOf = (/** @type {NamedFile[]} */ some) => some.reduce((sum, { file }) => sum + file.size, 0);
  const total = sizeOf(files);
  const answers = [];
  let before = 0;
  const maxImages = (await info({ signal }).catch(() => null))?.limits?.max_images ?? BATCH_FILES;
  for (const batch of batches(files, Math.min(maxImages, BATCH_FILES))) {
    answers.push(await upload(pathOf(id, "images"), batch,
      (bytes) => onProgress(Math.min(before + bytes, total), total), signal));
    before += sizeOf(batch);
  }
  return { images: answers.flatMap((answer) => answer.images),
    errors: answers.flatMap(({ errors }) => errors), job: answers.at(-1)?.job ?? null };
}

// ---- Jobs ----

/** @type {(number: string, how?: How) => Promise<Job>} */
export const job = (number, how) => ask(`v1/jobs/${encodeURIComponent(number)}`, how);

/** Newest first. @type {(id: string, how?: How) => Promise<Job[]>} */
export const jobs = async (id, how) => (await ask(withQuery("v1/jobs", { collection: id }), how)).jobs;

/** @type {(number: string) => Promise<unknown>} */
export const cancelJob = (number) => ask(`v1/jobs/${number}`, { method: "DELETE" });

/** @type {(job: Job) => boolean} */
export const isFinished = ({ state }) => state !== "waiting" && state !== "running";

/**
 * Poll a job until it ends, and return its final state.
 * @type {(first: Job, how?: How & {onProgress?: (job: Job) => void}) => Promise<Job>}
 */
export async function waitForJob(first, { onProgress = () => {}, signal } = {}) {
  let now = first;
  onProgress(now);
  while (!isFinished(now)) {
    await new Promise((resolve) => {
      setTimeout(resolve, POLL_MS);
    });
    signal?.throwIfAborted();
    now = await job(first.id, { signal });
    onProgress(now);
  }
  return now;
}

// ---- Search and analysis ----

/**
 * @typedef {{kind: "date"|"place"|"media", text: string, label: string, images: number, text_without: string}} SearchFilter
 *   a date or place in the words of a search
 * @typedef {{tag?: string, colour?: string, camera?: string, near?: string, place?: string, name?: string,
 *   taken_from?: string, taken_to?: string, min_size?: string, max_size?: string, group?: string,
 *   flag?: string, copies?: string, favourite?: string, media?: string}} Filters as the image list and searches take them
 * @typedef {Filters & {language?: string, grouping?: number, facets?: boolean, limit?: number, offset?: number,
 *   threshold?: number, filter?: string}} SearchOptions
 * @typedef {Image & {score?: number, match?: "confident"|"unfiltered"|"weak", line?: string}} Hit
 * @typedef {{images: (Hit & {score: number})[], unknown_words: string[], pending: number, has_more: boolean,
 *   has_weaker: boolean, facets?: Facets, filters?: SearchFilter[], content?: string, matching?: number}} Hits
 */

/**
 * Search by text or by example images, best first.
 * @type {(id: string, wanted: SearchOptions & {text?: string, images?: number[], weaker?: boolean|"fill"},
 *   how?: How) => Promise<Hits>}
 */
export const search = (id, { images: examples, ...wanted }, how) =>
  ask(withQuery(pathOf(id, "search"), { ...wanted, images: examples?.join(",") }), how);

/**
 * Search by an image file, which the server does not store.
 * @type {(id: string, file: Blob, wanted?: SearchOptions, how?: How) => Promise<Hits>}
 */
export async function searchByFile(id, file, wanted, how) {
  const form = new FormData();
  form.append("files", file);
  const { images: [{ embedding }] } = await ask("v1/embed", { ...how, method: "POST", body: form });
  const { limit, threshold, filter, ...query } = wanted ?? {};
  return ask(withQuery(pathOf(id, "search"), query),
    { ...how, method: "POST", body: { vector: embedding, limit, threshold, filter } });
}

/**
 * The images that fit their groups least, or the given ones; `nearest` is the most similar other
 * group.
 * @type {(id: string, which?: {images?: string, limit?: number, threshold?: number, grouping?: number}, how?: How) =>
 *   Promise<{images: (Image & {score: number, nearest: number|null})[]}>}
 */
export const outliers = (id, which, how) => ask(withQuery(pathOf(id, "outliers"), which), how);

/**
 * @typedef {{images: number[], best: number, because: string[], kept: number[], suggested: number[],
 *   changed: number[]}} CopySet
 */

/** @type {(id: string, how?: How) => Promise<{sets: CopySet[], revision: Revision}>} */
export const duplicates = (id, how) => ask(pathOf(id, "duplicates"), how);

/**
 * @typedef {"duplicates"|"bursts"|"bad_shots"} Section
 * @typedef {{images: number[], keep: boolean, changed: boolean, album: boolean, traits: string[],
 *   differences: string[]}} Shot
 *   identified by its first image
 * @typedef {{section: Section, shots: Shot[], best: number, because: string[], decided: boolean}} Question
 * @typedef {{questions: Question[], suggested: number[], removable: {image: number, instead: number}[]}} Review
 * @typedef {Record<"suggested"|"certain", Record<Section, {images: number, size_bytes: number}>>} CleanUp
 */

/** @type {(id: string, how?: How) => Promise<Review>} */
export const cleanUpReview = (id, how) => ask(pathOf(id, "clean-up", "review"), how);

/** @type {(id: string, how?: How) => Promise<{suggested_by: string[]}>} */
export const suggestedBy = (id, how) => ask(pathOf(id, "suggested-by"), how);

/** @type {(id: string, how?: How) => Promise<CleanUp>} */
export const cleanUp = (id, how) => ask(pathOf(id, "clean-up"), how);

/** Accept what is certain, and all suggestions of `sections`. @type {(id: string, revision: Revision, sections: Section[]) => Promise<Decided>} */
export const acceptCleanUp = (id, revision, sections) => ask(pathOf(id, "clean-up"),
  { method: "POST", revision, body: Object.fromEntries(sections.map((section) => [section, true])) });

/**
 * @typedef {{place: string, back?: boolean}} MoveOrder place: "bin", or a folder of the server
 * @typedef {{photos: number, failed: number, failures: {path: string, reason: string}[], job: string|null}} MoveOutcome
 */

/** @type {(id: string, folder?: string) => Promise<{in_folder: number|null, in_bin: number|null}>} */
export const movedPhotos = (id, folder) => ask(withQuery(pathOf(id, "clean-up", "moves"), { folder }));

/** Move the set-aside photos out, or back. @type {(id: string, revision: Revision, order: MoveOrder) => Promise<MoveOutcome>} */
export const movePhotos = (id, revision, body) => ask(pathOf(id, "clean-up", "moves"), { method: "POST", revision, body });

/**
 * Compare folder names with groups.
 * @type {(id: string, which?: {grouping?: number, limit?: number}, how?: How) => Promise<any>}
 */
export const labels = (id, which, how) => ask(withQuery(pathOf(id, "labels"), which), how);

/**
 * @typedef {{grouping?: number, format?: string, rows?: string, drop_leaks?: boolean, drop_duplicates?: boolean,
 *   drop_hidden?: boolean}} DatasetQuery
 * @typedef {{image: number, path: string, duplicate_set: number|null, target: string|null}} Sample
 */

/** URL of the corrected dataset. @type {(id: string, which: DatasetQuery) => string} */
export const datasetUrl = (id, which) => withQuery(pathOf(id, "dataset"), which);

/** @type {(id: string, which: DatasetQuery, how?: How) => Promise<Sample[]>} */
export const samples = async (id, which, how) => (await ask(datasetUrl(id, which), how)).images;

/**
 * Contact sheets of these images, as a JPEG.
 * @type {(id: string, images: number[], which: {grouping: number, hidden: boolean}, how?: How) => Promise<Blob>}
 */
export const sheets = (id, images, which, how) =>
  ask(withQuery(pathOf(id, "sheets"), which), { ...how, method: "POST", body: { images }, isFile: true });

/**
 * @typedef {{kind: "image"|"video"|"related", name: string, target: string, url: string, image: number|null,
 *   group: number|null, size: number, mtime: number}} ExportFile
 */

/** @type {(id: string, which: {grouping: number, all: boolean}, how?: How) => Promise<ExportFile[]>} */
export const exportFiles = async (id, which, how) => (await ask(withQuery(pathOf(id, "files"), which), how)).files;

/** The shots with several files, each with its best first. @type {(id: string) => Promise<{shots: number[][], hidden_twins: number[]}>} */
export const shots = (id) => ask(pathOf(id, "shots"));

/** The images whose files have changed or are gone. @type {(id: string, how?: How) => Promise<number[]>} */
export const outdated = async (id, how) => (await ask(pathOf(id, "outdated"), how)).images;

/** Compare two groupings. @type {(id: string, which: {before: number, after: number}, how?: How) => Promise<any>} */
export const comparison = (id, which, how) => ask(withQuery(pathOf(id, "comparison"), which), how);

/**
 * Each place is an image's number, x and y, from -1 to 1, and its group.
 * @type {(id: string, which: {grouping: number}, how?: How) =>
 *   Promise<{places: [number, number, number, number|null][], revision: Revision}>}
 */
export const map = (id, which, how) => ask(withQuery(pathOf(id, "map"), which), how);

/** @typedef {{id: number, image: number, box: number[], person: number, name: string|null}} Face */

/** @type {(id: string, numbers: number[], how?: How) => Promise<Face[]>} */
export async function facesIn(id, numbers, how) {
  const found = [];
  for (let i = 0; i < numbers.length; i += MAX_IMAGE_NUMBERS) {
    found.push(...(await ask(withQuery(pathOf(id, "faces"), { images: numbers.slice(i, i + MAX_IMAGE_NUMBERS).join() }), how)).faces);
  }
  return found;
}
