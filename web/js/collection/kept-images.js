// The images of a saved collection, with the interface of images/image-store.js.

import { ask, pathOf, withQuery } from "../api/collections.js";
import { language } from "../i18n.js";

const MAX_BLOB_BYTES = 64 * 2 ** 20;

/** A file on the server, fetched on demand. */
export class RemoteFile {
  /** @param {string} url @param {number} size @param {string} [date] ISO 8601 */
  constructor(url, size, date) {
    this.url = url;
    this.size = size;
    this.lastModified = Date.parse(date ?? ""); // NaN if unknown
  }

  /** Whether it should be read with `pieces`, since `load` may hold it all in memory. */
  get isLarge() {
    return this.size > MAX_BLOB_BYTES;
  }

  /** @param {AbortSignal} [signal] @returns {Promise<Blob>} */
  async load(signal) {
    return (await this.#fetch(signal)).blob();
  }

  /** Each call downloads the file again. @returns {AsyncGenerator<Uint8Array>} */
  async* pieces() {
    const reader = /** @type {ReadableStream<Uint8Array>} */ ((await this.#fetch()).body).getReader();
    let size = 0;
    try {
      for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
        size += piece.value.length;
        yield piece.value;
      }
    } finally {
      await reader.cancel();
    }
    if (size !== this.size) {
      throw new Error("The file has changed.");
    }
  }

  /** @param {AbortSignal} [signal] */
  async #fetch(signal) {
    const response = await fetch(this.url, { signal });
    if (!response.ok) {
      throw new Error(`HTTP ${response.status}`);
    }
    return response;
  }
}

/** An image on the server. Its `record` is loaded later; a video then sends "picture". */
export class KeptImage extends EventTarget {
  ground = "";
  #images;

  /** @param {KeptImages} images @param {string} id */
  constructor(images, id) {
    super();
    this.#images = images;
    this.id = id;
    /** @type {import("../api/collections.js").Image|null} */
    this.record = null;
  }

  /** The server sends a hidden image only on request. @param {string} part @param {object} [query] */
  #url(part, query) {
    const { collection, hidden } = this.#images;
    return withQuery(pathOf(collection, "images", this.id, part), { ...query, hidden: hidden.has(this.id) || null });
  }

  get state() {
    return this.record?.problem ? "failed" : "ready";
  }

  /** "" for an unreadable file. */
  get thumbnail() {
    return this.state === "failed" ? "" : this.#url("preview");
  }

  /** @param {number} size of its longer side */
  largerThumbnail(size) {
    return this.#url("preview", { size });
  }

  /** The original for showing: browsers do not see a sidecar's orientation. */
  get upright() {
    return this.#url("original", { upright: true });
  }

  /** Unlike a thumbnail, this is never older than the file. @param {number} size */
  galleryPicture(size) {
    return this.#url("picture", { size });
  }

  get original() {
    return this.#url("original");
  }

  /** Of a video, in seconds; otherwise null. */
  get duration() {
    return this.record?.duration ?? null;
  }

  /** A video as an MP4 file without metadata. */
  get clip() {
    return this.#url("clip");
  }

  /** A few frames of a video in one picture. */
  get frames() {
    return this.#url("frames");
  }

  /**
   * The second of a video that best matches the words.
   * @param {string} text @param {import("../api/collections.js").How} how @returns {Promise<number>}
   */
  async momentOf(text, how) {
    return (await ask(this.#url("moment", { text, language }), how)).time;
  }

  /** The text in the image; "" if none was read. @returns {Promise<string>} */
  async text() {
    return (await ask(this.#url("text"))).lines.join("\n");
  }

  /** What the image shows; "" if nothing is recognised, or if it is hidden. @returns {Promise<string>} */
  async describe() {
    return this.#images.hidden.has(this.id) ? "" : (await ask(this.#url("description"))).description;
  }

  get path() {
    return this.record?.name ?? this.id;
  }

  get width() {
    return this.record?.width ?? 0;
  }

  get height() {
    return this.record?.height ?? 0;
  }

  get #date() {
    return this.record?.taken_at ?? this.record?.modified_at;
  }

  get file() {
    return new RemoteFile(this.original, this.record?.size ?? 0, this.#date);
  }

  want() {} // The server's thumbnails are always ready.
}

export class KeptImages {
  /** The total size is unknown. */
  bytes = null;
  /** @type {Map<string, KeptImage>} */
  #images = new Map();
  /** @type {Set<string>} */
  hidden = new Set();

  /** @param {string} collection */
  constructor(collection) {
    this.collection = collection;
  }

  /** @param {string} id */
  get(id) {
    const image = this.#images.get(id) ?? new KeptImage(this, id);
    this.#images.set(id, image);
    return image;
  }

  /** @param {import("../api/collections.js").Image[]} records */
  learn(records) {
    for (const record of records) {
      const image = this.get(String(record.id));
      image.record = record;
      if (image.duration !== null) {
        image.dispatchEvent(new Event("picture"));
      }
    }
  }
}
