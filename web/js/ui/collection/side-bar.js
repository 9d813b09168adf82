// SPDX-License-Identifier: Apache-2.0
// Beside a collection, where there is room: the way to the others.

import { listCollections, previewUrl } from "../../api/collections.js";
import { t } from "../../i18n.js";
import { element } from "../element.js";

export class SideBar {
  node = element("nav", { className: "kept-side", hidden: true });

  /** @param {string} shown the id of the collection beside it */
  async update(shown) {
    const all = await listCollections(1).catch(() => []); // the page tells when the server is gone
    this.node.hidden = all.length < 2;
    this.node.setAttribute("aria-label", t("kept.yours"));
    this.node.replaceChildren(...all.reverse().map(({ id, name, covers = [] }) =>
      element("a", { href: `#/c/${encodeURIComponent(id)}`, title: name,
        ...(id === shown && { "aria-current": "page" }) },
      ...covers.map((image) => element("img", { src: previewUrl(id, image), alt: "", loading: "lazy" })),
      element("span", {}, name))));
  }
}
