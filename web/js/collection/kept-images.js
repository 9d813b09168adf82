// SPDX-License-Identifier: Apache-2.0
// The images of a kept collection, with what pages ask of a chosen one (images/image-store.js).

import { originalUrl, previewUrl } from "../api/collections.js";

/** A file on the server, which is fetched only by who wants its bytes. */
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

/** An image whose pictures the server has; what it is called comes later. */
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

  /** The small picture's bytes, or null where there is none. @returns {Promise<Blob|null>} */
  get thumbnailBlob() {
    return new RemoteFile(this.thumbnail, 0).load().catch(() => null);
  }

  // Pictures follow chosen images while their thumbnails are made; here they are there already.
  want() {}
  addEventListener() {}
  removeEventListener() {}
}

export class KeptImages {
  /** How large all files are is not known. */
  bytes = null;
  /** @type {Map<string, KeptImage>} */
  #images = new Map();
  #collection;

  /** @param {string} collection its id */
  constructor(collection) {
    this.#collection = collection;
  }

  /** @param {string} id */
  get(id) {
    const image = this.#images.get(id) ?? new KeptImage(this.#collection, id);
    this.#images.set(id, image);
    return image;
  }

  /** Take over what the server says of images. @param {import("../api/collections.js").Image[]} records */
  learn(records) {
    for (const record of records) {
      this.get(String(record.id)).record = record;
    }
  }
}
