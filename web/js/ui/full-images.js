// The photos in full size: made when somebody looks at them or at a neighbour, freed soon after.

/** Holds the few photos that `keep` names; for the others it holds no memory. */
export class FullImages {
  #images;
  #held = new Map(); // id -> {url, loaded}

  /** @param {import("../images/image-store.js").ImageStore} images */
  constructor(images) {
    this.#images = images;
  }

  #hold(id) {
    if (!this.#held.has(id)) {
      const { file, upright } = this.#images.get(id) ?? {};
      this.#held.set(id, { url: upright ?? (file ? URL.createObjectURL(file) : "") });
    }
    return this.#held.get(id);
  }

  /**
   * @returns {Promise<HTMLImageElement>} decoded; rejects where the browser cannot show the file
   */
  load(id) {
    const full = this.#hold(id);
    const { state, duration = null } = this.#images.get(id) ?? {};
    if (!full.url || duration !== null || ["foreign", "failed"].includes(state)) {
      return Promise.reject(new Error("not to be shown"));
    }
    if (!full.loaded) {
      const img = new Image();
      img.src = full.url;
      full.loaded = img.decode().then(() => img);
      full.loaded.catch(() => {}); // who asks hears of it; a neighbour nobody asked for may fail
    }
    return full.loaded;
  }

  /** Free all photos but these. */
  keep(ids) {
    for (const [id, { url }] of this.#held) {
      if (!ids.includes(id)) {
        URL.revokeObjectURL(url);
        this.#held.delete(id);
      }
    }
  }
}
