// SPDX-License-Identifier: Apache-2.0
// The images of a saved collection, with the interface of images/image-store.js.

import { originalUrl, previewUrl } from "../api/collections.js";

/** A file on the server, fetched on demand. */
export class RemoteFile {
  /** @param {string} url @param {number} size @param {string} [date] ISO 8601 */
  constructor(url, size, date) {
    this.url = url;
    this.size = size;
    this.lastModified = Date.parse(date ?? ""); // NaN if unknown
  }

  /** @returns {Promise<Blob>} */
  async load() {
    const response = await fetch(this.url);
    if (!response.ok) {
      throw new Error(`HTTP ${response.status}`);
    }
    return response.blob();
  }
}

/** An image on the server. Its `record` is loaded later. */
export class KeptImage {
  state = "ready";
  ground = "";

  /** @param {string} collection @param {string} id */
  constructor(collection, id) {
    this.id = id;
    this.thumbnail = previewUrl(collection, Number(id));
    this.original = originalUrl(collection, Number(id));
    /** @type {import("../api/collections.js").Image|null} */
    this.record = null;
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

  /** Null if there is no thumbnail. @returns {Promise<Blob|null>} */
  get thumbnailBlob() {
    return new RemoteFile(this.thumbnail, 0).load().catch(() => null);
  }

  // The server's thumbnails are always ready, so these do nothing.
  want() {}
  addEventListener() {}
  removeEventListener() {}
}

export class KeptImages {
  /** The total size is unknown. */
  bytes = null;
  /** @type {Map<string, KeptImage>} */
  #images = new Map();
  #collection;

  /** @param {string} collection */
  constructor(collection) {
    this.#collection = collection;
  }

  /** @param {string} id */
  get(id) {
    const image = this.#images.get(id) ?? new KeptImage(this.#collection, id);
    this.#images.set(id, image);
    return image;
  }

  /** @param {import("../api/collections.js").Image[]} records */
  learn(records) {
    for (const record of records) {
      this.get(String(record.id)).record = record;
    }
  }
}
