// The bar at the top of the page. A collection's has its tabs and the search, a result's the two ways to go on.

import { t } from "../../i18n.js";
import { button, element, refill } from "../element.js";
import { icon } from "../icons.js";

/** @typedef {"photos"|"groups"|"albums"|"review"} Tab */

const TABS = /** @type {const} */ ([["photos", "image"], ["groups", "alike"], ["albums", "album"], ["review", "check"]]);

const logo = () => element("img", { src: "icon.svg", alt: "", width: 32, height: 32 });

// Loaded before the first result comes, which must be complete even if its server has just shut down.
const resultLogo = logo();

/** @param {() => void} open */
export const settingsButton = (open) => button("icon-button", icon("gear"), open, { "aria-label": t("settings.title"), title: t("settings.title") });

export class LibraryBar {
  title = element("h1", { className: "kept-name", tabIndex: -1 });
  facts = element("p", { className: "hint" });
  names = element("div", { className: "kept-names" }, this.title, this.facts);
  tools = element("div", { className: "kept-tools" });
  #home = element("a", { href: "#" }, logo());
  #tabs = element("nav", { className: "kept-views" });

  /** @param {import("./search-field.js").SearchField} search */
  constructor(search) {
    this.search = search;
    this.node = element("div", { className: "kept-head" }, this.#home, this.names, this.#tabs, search.node, this.tools);
  }

  /** @param {Tab|undefined} current @param {Partial<Record<Tab, string|false>>} addresses of the tabs that this user has */
  draw(current, addresses) {
    refill(this.#tabs, TABS.filter(([tab]) => addresses[tab]).map(([tab, sign]) =>
      element("a", { href: `#${addresses[tab]}`, ...(tab === current && { "aria-current": "page" }) }, icon(sign), t(`tabs.${tab}`))));
    this.#tabs.ariaLabel = t("kept.views");
    this.#home.ariaLabel = this.#home.title = t("kept.all");
    this.search.write();
  }
}

/**
 * @param {HTMLElement} title
 * @param {{restart: () => void, download: () => void, keep: (() => void)|null, settings: () => void}} acts keep: null without collections
 */
export const resultBar = (title, { restart, download, keep, settings }) => element("div", { className: "kept-head result-head" },
  button("icon-button", resultLogo, restart, { "aria-label": t("wall.newProcess"), title: t("wall.newProcess") }), title,
  element("div", { className: "result-actions" },
    button("button primary", [icon("download", 18), t("export.download")], download),
    keep && button("button", [icon("search", 18), t("kept.keepThis")], keep)),
  settingsButton(settings));
