// SPDX-License-Identifier: Apache-2.0
// <ic-collections>: the kept collections, each with covers of its groups, and the way to one of a folder.

import * as api from "../../api/collections.js";
import { plural, t } from "../../i18n.js";
import { button, element } from "../element.js";
import { icon } from "../icons.js";

const PICTURES = 4;
/** Only who sits at the server's machine may open its folders. */
const IS_HERE = /^(localhost|127\.[\d.]+|\[::1\])$/.test(location.hostname);

export class CollectionList extends HTMLElement {
  /** @type {(api.Summary & {covers?: number[]})[]} */
  #collections = [];

  connectedCallback() {
    document.addEventListener("languagechange", () => this.#draw());
  }

  /**
   * Ask the server anew.
   * @returns {Promise<boolean>} whether it keeps collections for this page
   */
  async update() {
    try {
      this.#collections = (await api.listCollections(PICTURES)).reverse(); // the newest first
    } catch {
      return false; // it keeps none for others, or cannot be reached: app.js tells of that
    }
    this.#draw();
    return true;
  }

  #draw() {
    this.replaceChildren(...(this.#collections.length ? [
      element("h2", { id: "collections-title" }, t("kept.yours")),
      element("ul", { className: "collections", "aria-labelledby": "collections-title" },
        ...this.#collections.map((one) => this.#item(one)))] : []),
    ...(IS_HERE ? [element("p", { className: "own-folder" }, button("button quiet small",
      [icon("folder", 18), t("kept.ownFolder")], () => this.#openFolder()))] : []));
  }

  async #openFolder() {
    const { askFolder } = await import("./collection-dialogs.js");
    const id = await askFolder();
    if (id !== null) {
      location.hash = `/c/${id}`;
    }
  }

  /** @param {api.Summary & {covers?: number[]}} collection */
  #item({ id, name, images, folder, role, owner, covers = [] }) {
    const facts = [plural("wall.images", images), owner?.name, role === "read" && t("kept.readOnly")];
    return element("li", { className: "collection" },
      element("div", { className: "collection-pictures", "aria-hidden": "true" },
        ...covers.map((image) => element("img", { src: api.previewUrl(id, image), alt: "",
          loading: "lazy", decoding: "async" }))),
      element("a", { href: `#/c/${encodeURIComponent(id)}` }, name),
      element("p", { className: "hint", title: folder ?? "" }, facts.filter(Boolean).join(" · ")));
  }
}

customElements.define("ic-collections", CollectionList);
