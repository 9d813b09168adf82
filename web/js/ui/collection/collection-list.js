// <ic-collections>: the saved collections, each with covers of its groups.

import * as api from "../../api/collections.js";
import { plural, t } from "../../i18n.js";
import { element } from "../element.js";
import { keepSharp } from "../sharp-cover.js";

const PICTURES = 4;

/** @param {string} src */
function cover(src) {
  const img = /** @type {HTMLImageElement} */ (element("img", { className: "picture", src, alt: "", loading: "lazy", decoding: "async" }));
  keepSharp(img, (side) => `${src}?size=${side}`);
  return img;
}

export class CollectionList extends HTMLElement {
  /** @type {(api.Summary & {covers?: number[]})[]} */
  #collections = [];

  connectedCallback() {
    document.addEventListener("languagechange", () => this.#draw());
  }

  /** @returns {Promise<boolean>} whether collections are available */
  async update() {
    try {
      this.#collections = (await api.listCollections(PICTURES)).reverse(); // the newest first
    } catch {
      return false; // Forbidden or unreachable; app.js reports the latter.
    }
    this.#draw();
    return true;
  }

  /** @param {string} id */
  has(id) {
    return this.#collections.some((one) => one.id === id);
  }

  #draw() {
    this.replaceChildren(...(this.#collections.length ? [
      element("h2", { id: "collections-title" }, t("kept.yours")),
      element("ul", { className: "collections", "aria-labelledby": "collections-title" },
        ...this.#collections.map((one) => this.#item(one)))] : []));
  }

  /** @param {api.Summary & {covers?: number[], shown_images?: number}} collection */
  #item({ id, name, images, shown_images: shown = images, folder, role, owner, covers = [] }) {
    const facts = [plural("wall.photos", shown), owner?.name, (role === "view" || role === "read") && t("kept.readOnly")];
    return element("li", { className: "collection" },
      element("div", { className: `mosaic of-${covers.length}`, "aria-hidden": "true" },
        ...covers.map((image) => cover(api.previewUrl(id, image)))),
      element("a", { href: `#/c/${encodeURIComponent(id)}` }, name),
      element("p", { className: "hint", title: folder ?? "" }, facts.filter(Boolean).join(" · ")));
  }
}

customElements.define("ic-collections", CollectionList);
