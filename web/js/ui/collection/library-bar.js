// SPDX-License-Identifier: Apache-2.0
// The bar above the photos: name, views, search and tools. Collections and unsaved results share it.

import { t } from "../../i18n.js";
import { button, element } from "../element.js";
import { icon } from "../icons.js";
import { menuItem, menuOf } from "../menu.js";
import { SearchField, suggestGroups } from "./search-field.js";

/** Each view by the last part of its address, with the key of its name and its icon. */
const TABS = /** @type {const} */ ([["", "themes.title", "alike"], ["events", "byEvent.title", "calendar"],
  ["albums", "albums.title", "album"], ["people", "people.title", "person"], ["timeline", "timeline.title", "image"],
  ["clean-up", "cleanUp.title", "bin"]]);
const DATASET_VIEWS = ["review", "labels", "outliers", "compare", "map"];
const WIDE_ONLY = "clean-up"; // A phone has this tab in the last one's menu, which is then called "Tools".

export class LibraryBar {
  title = element("h1", { className: "kept-name", tabIndex: -1 });
  facts = element("p", { className: "hint" });
  names = element("div", { className: "kept-names" }, this.title, this.facts);
  tools = element("div", { className: "kept-tools" });
  #home = element("a", { href: "#" }, element("img", { src: "icon.svg", alt: "", width: 32, height: 32 }));
  #tabs = element("nav", { className: "kept-views" });

  /** @param {SearchField} search */
  constructor(search) {
    this.search = search;
    this.node = element("div", { className: "kept-head" }, this.#home, this.names, this.#tabs, search.node, this.tools);
  }

  /**
   * @param {string|null} current the view that is shown
   * @param {(view: string) => string|(() => void)|null} targetOf the address of a view, or what opens it;
   *   null if it is not available
   */
  draw(current, targetOf) {
    const focused = [...this.#tabs.children].findIndex((tab) => tab === document.activeElement);
    const mark = (/** @type {boolean} */ isCurrent) => (isCurrent ? { "aria-current": "page" } : {});
    const tabs = TABS.flatMap(([view, words, sign]) => {
      const target = targetOf(view);
      const content = [icon(sign), t(words)];
      const properties = { className: view === WIDE_ONLY ? "wide-only" : "", ...mark(view === current) };
      return typeof target === "string" ? element("a", { href: target, ...properties }, ...content)
        : target ? button("", content, target, properties) : [];
    });
    const dataset = /** @type {HTMLButtonElement} */ (button("", [icon("options"), element("span", { className: "wide-only" }, t("kept.dataset")),
      element("span", { className: "narrow-only" }, t("edit.tools"))], null,
      { hidden: !targetOf("map"), ...mark(DATASET_VIEWS.includes(current ?? "")) }));
    const isFolded = () => this.#tabs.querySelector(":scope > .wide-only")?.checkVisibility() === false;
    const items = () => [...(isFolded() ? [WIDE_ONLY] : []), ...DATASET_VIEWS].filter(targetOf).map((view) => menuItem(
      t(view === WIDE_ONLY ? "cleanUp.title" : `${view}.title`), () => {
        const target = targetOf(view);
        typeof target === "string" ? location.assign(target) : target?.();
      }));
    this.#tabs.replaceChildren(...tabs, dataset, menuOf(dataset, { id: "dataset-menu", label: t("kept.dataset"), items }));
    /** @type {HTMLElement|undefined} */ (this.#tabs.children[focused])?.focus();
    this.#tabs.ariaLabel = t("kept.views");
    this.#home.ariaLabel = this.#home.title = t("kept.all");
    this.search.write();
  }
}

/**
 * The bar of an unsaved result. Whatever needs a collection offers to save it first.
 * @param {import("../../collection/collection.js").Collection} result
 * @param {import("../group-by.js").Groupings} groupings
 * @param {((view: string) => void)|null} save saves the result and opens that view; null without collections
 */
export function unsavedBar(result, groupings, save) {
  const bar = new LibraryBar(new SearchField((words) => save?.(`/search?${new URLSearchParams({ words })}`),
    () => [suggestGroups(result, "#")]));
  const current = result.byEvent ? "events" : "";
  bar.title.textContent = t("last.title");
  bar.facts.textContent = save && t("last.savingAdds");
  bar.search.node.hidden = !save;
  if (save) {
    bar.tools.append(button("button small primary", t("kept.keep"), () => save(""), { "aria-label": t("kept.keepThis") }));
  }
  bar.draw(current, (view) => {
    if (view === current) {
      return "#groups";
    }
    if (view === "" || view === "events") {
      return groupings.hasDates ? () => groupings.choose(view ? { strategy: "events" } : {}, false) : null;
    }
    return save && (() => save(`/${view}`));
  });
  return bar.node;
}
