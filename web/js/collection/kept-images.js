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
  #images;

  /** @param {KeptImages} images @param {string} id */
  constructor(images, id) {
    this.#images = images;
    this.id = id;
    /** @type {import("../api/collections.js").Image|null} */
    this.record = null;
  }

  /** The server sends a hidden image only on request. @param {typeof previewUrl} urlOf */
  #url(urlOf) {
    return urlOf(this.#images.collection, Number(this.id)) + (this.#images.hidden.has(this.id) ? "?hidden=true" : "");
  }

  get thumbnail() {
    return this.#url(previewUrl);
  }

  get original() {
    return this.#url(originalUrl);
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
      this.get(String(record.id)).record = record;
    }
  }
}
