// The dates and places that a search understood, as chips that can be removed.

import { t } from "../../i18n.js";
import { button, element } from "../element.js";
import { icon } from "../icons.js";

/** @typedef {import("../../api/collections.js").SearchFilter} SearchFilter */

export class FilterChips {
  node = element("div", { className: "filter-chips", role: "group", hidden: true });
  #onRemove;

  /** @param {(words: string) => void} onRemove gets the words to search for instead */
  constructor(onRemove) {
    this.#onRemove = onRemove;
  }

  /** @param {SearchFilter[]} filters */
  show(filters) {
    this.node.hidden = filters.length === 0;
    this.node.setAttribute("aria-label", t("find.understood"));
    this.node.replaceChildren(...filters.map(({ kind, label, images, text_without: rest }) => {
      const remove = t("find.removeFilter", { label });
      return element("span", { className: images > 0 ? "filter-chip" : "filter-chip unmatched" },
        element("span", { className: "filter-kind" }, t(`find.kinds.${kind}`)),
        element("span", { className: "filter-label" }, label),
        button("icon-button", icon("close", 16), () => this.#onRemove(rest), { "aria-label": remove, title: remove }));
    }));
  }
}
