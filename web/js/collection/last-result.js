// The last one-off result, kept in this browser (IndexedDB) so that a reload or a crash loses nothing:
// the server's answer, the journal of edits and, where there is room, the photos.

const FORMAT = 1; // the database's version
const MAX_PHOTO_BYTES = 2e9; // The browser stores copies.
const BATCH = 200; // photos per transaction

/**
 * @typedef {import("./collection.js").Collection} Collection
 * @typedef {{id: string, file: File, path: string, companions: {file: File, path: string}[]}} Photo
 * @typedef {{id: number, answer: object, options: Record<string, string>, seconds: number, isPreview?: boolean,
 *   files: {id: string, path: string, size: number}[]}} Run
 * @typedef {Run & {journal: unknown[][], texts?: import("./texts.js").Saved, photos: Photo[]|null}} Found
 *   has all photos or none
 */

/** @type {Promise<IDBDatabase>|undefined} */
let opened;

function open() {
  opened ??= new Promise((resolve, reject) => {
    const request = indexedDB.open("last-result", FORMAT);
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

/** Sends "change" when `holds` may have changed. Windows that show the same result share their edits. */
export class LastResult extends EventTarget {
  /** @type {{id: number, collection: Collection}|null} */
  #held = null;
  #windows = new BroadcastChannel("last-result");
  #isReplaying = false;

  constructor() {
    super();
    this.#windows.onmessage = ({ data: { id, journal } }) => {
      if (this.#held && id === this.#held.id) {
        this.#isReplaying = true;
        this.#held.collection.replay(journal);
        this.#isReplaying = false;
      } else {
        this.#hold(null);
      }
    };
  }

  /** Whether this result would survive a reload. @param {Collection} collection */
  holds(collection) {
    return this.#held?.collection === collection;
  }

  /** @returns {Promise<Found|null>} null if absent, or if storage is blocked */
  async find() {
    const requests = await transact(["run", "journal", "photos"],
      (...stores) => stores.map((store) => store.getAll())).catch(() => []);
    const [[run] = [], journals, parts] = requests.map(({ result }) => result);
    if (!run) {
      return null;
    }
    const own = (/** @type {Run} */ { id }) => id === run.id; // Another window may still have been writing.
    const photos = parts.filter(own).flatMap((part) => part.photos);
    const { journal = [], texts } = journals.find(own) ?? {};
    return { ...run, journal, texts, photos: photos.length === run.files.length ? photos : null };
  }

  /**
   * Replace the stored result.
   * @param {Collection} collection
   * @param {Photo[]} photos
   * @param {{options: Record<string, string>, seconds: number, isPreview: boolean}} how
   */
  async save(collection, photos, how) {
    const run = { ...how, id: Math.random(), answer: collection.answer,
      files: photos.map(({ id, path, file }) => ({ id, path, size: file.size })) };
    this.forget();
    this.follow(run.id, collection);
    await transact(["run", "journal"], (runs, journals) => {
      runs.put(run, run.id);
      if (collection.journal.length > 0) {
        journals.put({ id: run.id, journal: collection.journal, texts: collection.texts }, run.id);
      }
    }).catch(() => this.#hold(null));
    await this.#savePhotos(run.id, photos)
      .catch(() => transact(["photos"], (store) => store.clear())) // no room: the user must choose the photos again
      .catch(() => {});
  }

  /** Save the final answer of a result that was saved as a preview. @param {Collection} collection */
  async finish(collection) {
    const id = this.holds(collection) ? this.#held?.id : undefined;
    if (id !== undefined) {
      await transact(["run"], (store) => {
        const request = store.get(id);
        request.onsuccess = () => request.result
          && store.put({ ...request.result, answer: collection.answer, isPreview: false }, id);
      }).catch(() => {}); // The preview stays stored.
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

  /** Store further edits of a saved result. @param {number} id @param {Collection} collection */
  follow(id, collection) {
    this.#hold({ id, collection });
    collection.addEventListener("change", () => {
      if (this.#held?.id === id && this.holds(collection) && !this.#isReplaying) {
        const record = { id, journal: collection.journal };
        this.#windows.postMessage(record);
        transact(["journal"], (store) => {
          store.put({ ...record, texts: collection.texts }, id);
          store.transaction.commit(); // the page may be closed in a moment
        }).catch(() => this.#hold(null));
      }
    });
  }

  async forget() {
    this.#hold(null);
    this.#windows.postMessage({});
    await transact(["run", "journal", "photos"], (...stores) => stores.forEach((store) => store.clear()))
      .catch(() => {}); // Storage may be blocked.
  }

  /** @param {{id: number, collection: Collection}|null} held */
  #hold(held) {
    this.#held = held;
    this.dispatchEvent(new Event("change"));
  }
}

/**
 * Find a result's photos among files chosen again; null if any is missing.
 * @type {(run: Run, chosen: Photo[]) => Photo[]|null}
 */
export function photosOf({ files }, chosen) {
  const byName = new Map(chosen.map((photo) => [`${photo.file.size} ${photo.path}`, photo]));
  const found = files.flatMap(({ id, path, size }) => {
    const photo = byName.get(`${size} ${path}`);
    return photo ? [{ id, path, file: photo.file, companions: photo.companions }] : [];
  });
  return found.length === files.length ? found : null;
}
