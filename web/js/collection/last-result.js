// The last one-off result, kept in this browser (IndexedDB) so that a reload or a crash loses nothing:
// the server's answers, the user's decisions and, where there is room, the photos.

// The records have a format of their own, because a new version of the database would wait for every older tab to close.
const DATABASE_VERSION = 1;
const FORMAT = 2; // stored-result.js reads it, and the first one, which has no number.
const MAX_PHOTO_BYTES = 2e9; // The browser stores copies.
const BATCH = 200; // photos per transaction

/**
 * @typedef {import("./collection.js").Collection} Collection
 * @typedef {import("../images/image-store.js").ImageStore} ImageStore
 * @typedef {{id: string, file: File, path: string, companions: {file: File, path: string}[]}} Photo
 * @typedef {{options: Record<string, string>, seconds: number, isPreview: boolean}} How
 * @typedef {How & {collection: Collection}} Run one grouping of the photos
 * @typedef {How & {answer: object}} StoredRun
 * @typedef {{id: number, files: {id: string, path: string, size: number}[], skipped?: {path: string, why: string}[]}
 *   & ({format: 2, runs: StoredRun[]} | {format: undefined} & StoredRun)} Result
 * @typedef {{level?: number, texts?: import("./texts.js").Saved}} View
 * @typedef {{format: 2, log: import("./decision-log.js").Saved, views: Record<string, View>}
 *   | {format: undefined, journal: unknown[][]} & View} Edits `views` are by scope
 * @typedef {{result: Result, edits?: Edits, photos: Photo[]|null}} Found has all photos or none
 * @typedef {{id: number, runs: Run[], images: ImageStore}} Held the last run is shown
 */

/** @type {Promise<IDBDatabase>|undefined} */
let opened;

function open() {
  opened ??= new Promise((resolve, reject) => {
    const request = indexedDB.open("last-result", DATABASE_VERSION);
    request.onupgradeneeded = () => ["run", "journal", "photos"].forEach((name) =>
      request.result.createObjectStore(name));
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
  return opened;
}

/**
 * Run `work` in one transaction.
 * @template T
 * @param {string[]} names the stores passed to `work`
 * @param {(...stores: IDBObjectStore[]) => T} work
 * @returns {Promise<T>}
 */
async function transact(names, work) {
  const transaction = (await open()).transaction(names, "readwrite");
  const value = work(...names.map((name) => transaction.objectStore(name)));
  return new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve(value);
    transaction.onabort = () => reject(transaction.error);
  });
}

/** The record of the decisions, and of each grouping's level and later descriptions. @param {Held} held */
const editsOf = ({ id, runs }) => ({ format: FORMAT, id, log: runs[0].collection.log.saved,
  views: Object.fromEntries(runs.map(({ collection: { scope, levelIndex, texts } }) => [scope, { level: levelIndex, texts }])) });

/** Sends "change" when `holds` may have changed. Windows that show the same result share their decisions. */
export class LastResult extends EventTarget {
  /** @type {Held|null} */
  #held = null;
  #following = new AbortController();
  #windows = new BroadcastChannel("last-result");
  /** @type {unknown} the decisions that all windows have */
  #shared;

  constructor() {
    super();
    this.#windows.onmessage = ({ data: { result, log, kind } }) => {
      if (this.#held && result === this.#held.id) {
        this.#shared = log.decisions;
        this.#held.runs.at(-1)?.collection.takeLog(log, kind);
      } else {
        this.#hold(null);
      }
    };
  }

  /** Whether this result would survive a reload. @param {Collection} collection */
  holds(collection) {
    return this.#held?.runs.some((run) => run.collection === collection) ?? false;
  }

  /** @returns {Promise<Found|null>} null if absent, or if storage is blocked */
  async find() {
    const requests = await transact(["run", "journal", "photos"],
      (...stores) => stores.map((store) => store.getAll())).catch(() => []);
    const [[result] = [], edits, parts] = requests.map((request) => request.result);
    if (!result) {
      return null;
    }
    const own = (/** @type {{id: number}} */ { id }) => id === result.id; // Another window may still have been writing.
    const photos = parts.filter(own).flatMap((part) => part.photos);
    return { result, edits: edits.find(own), photos: photos.length === result.files.length ? photos : null };
  }

  /**
   * Replace the stored result. Photos that are stored already are not written again.
   * @param {Run[]} runs the one that is shown comes last
   * @param {ImageStore} images
   */
  async save(runs, images) {
    const known = this.#held?.images === images ? this.#held.id : null;
    const held = { id: known ?? Math.random(), runs, images };
    const photos = /** @type {Photo[]} */ ([...images]);
    const result = { format: FORMAT, id: held.id, skipped: images.skipped,
      files: photos.map(({ id, path, file }) => ({ id, path, size: file.size })),
      runs: runs.map(({ collection: { answer }, options, seconds, isPreview }) => ({ answer, options, seconds, isPreview })) };
    if (known === null) {
      this.forget();
    }
    this.follow(held);
    await transact(["run", "journal"], (results, edits) => {
      results.put(result, held.id);
      edits.put(editsOf(held), held.id);
    }).catch(() => this.#hold(null));
    if (known === null) {
      await this.#savePhotos(held.id, photos)
        .catch(() => transact(["photos"], (store) => store.clear())) // no room: the user must choose the photos again
        .catch(() => {});
    }
  }

  /** @param {number} run @param {Photo[]} all */
  async #savePhotos(run, all) {
    const bytes = all.flatMap((photo) => [photo, ...photo.companions]).reduce((sum, { file }) => sum + file.size, 0);
    for (let at = 0; at < all.length && bytes <= MAX_PHOTO_BYTES && this.#held?.id === run; at += BATCH) {
      const photos = all.slice(at, at + BATCH).map(({ id, file, path, companions }) => ({ id, file, path, companions }));
      await transact(["photos"], (store) => store.put({ id: run, photos }, [run, at]));
    }
  }

  /** Store further changes of a saved result. @param {Held} held */
  follow(held) {
    this.#hold(held);
    const { collection } = held.runs[held.runs.length - 1];
    this.#shared = collection.log.decisions;
    collection.addEventListener("change", (event) => {
      const edits = editsOf(held);
      const { kind } = /** @type {CustomEvent} */ (event).detail;
      if (edits.log.decisions !== this.#shared) {
        this.#shared = edits.log.decisions;
        this.#windows.postMessage({ result: held.id, log: edits.log, kind });
      } else if (kind !== "level" && kind !== "names") {
        return; // The window that decided has stored it, and may be further on by now.
      }
      transact(["journal"], (store) => {
        store.put(edits, held.id);
        store.transaction.commit(); // the page may be closed in a moment
      }).catch(() => this.#hold(null));
    }, { signal: this.#following.signal });
  }

  async forget() {
    this.#hold(null);
    this.#windows.postMessage({});
    await transact(["run", "journal", "photos"], (...stores) => stores.forEach((store) => store.clear()))
      .catch(() => {}); // Storage may be blocked.
  }

  /** @param {Held|null} held */
  #hold(held) {
    this.#following.abort();
    this.#following = new AbortController();
    this.#held = held;
    this.dispatchEvent(new Event("change"));
  }
}

/**
 * Find a result's photos among files chosen again; null if any is missing.
 * @type {(result: Result, chosen: Photo[]) => Photo[]|null}
 */
export function photosOf({ files }, chosen) {
  const byName = new Map(chosen.map((photo) => [`${photo.file.size} ${photo.path}`, photo]));
  const found = files.flatMap(({ id, path, size }) => {
    const photo = byName.get(`${size} ${path}`);
    return photo ? [{ id, path, file: photo.file, companions: photo.companions }] : [];
  });
  return found.length === files.length ? found : null;
}
