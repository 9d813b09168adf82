// <ic-albums>: the covers of all albums.

import { dateLocale, plural, t } from "../../i18n.js";
import { CollectionView, viewOf } from "../collection/collection-view.js";
import { button, element } from "../element.js";
import { icon } from "../icons.js";
import { picture } from "../picture.js";
import { VirtualGrid } from "../virtual-grid.js";
import { makeAlbum } from "./add-to-album.js";

/** @typedef {{key: string, title: string, facts: string, cover: number|null}} Card */

const TEXT_PX = 64; // below a cover, with two lines for the name

/** "Nov 2019", "2019" or "2019–2021". @param {import("../../api/collections.js").Album} album */
function periodOf({ first_taken_at: first, last_taken_at: last }) {
  if (!first || !last) {
    return "";
  }
  const [from, to] = [first, last].map((date) => new Date(`${date.slice(0, "2025-07".length)}-01T00:00Z`));
  const month = from.getTime() === to.getTime() ? "short" : undefined;
  return new Intl.DateTimeFormat(dateLocale(), { month, year: "numeric", timeZone: "UTC" }).formatRange(from, to);
}

export class AlbumsView extends CollectionView {
  hasActions = true;
  #grid = new VirtualGrid();

  connectedCallback() {
    super.connectedCallback();
    this.whole.addEventListener("change", () => this.reload(), { signal: this.life });
    this.selection.clear();
    if (this.whole.lastAction?.kind === "album-delete") { // The album's own view has gone, with its offer to undo.
      this.actions.dock.undoBar.tell("album-delete");
    }
  }

  /** @returns {Card[]} */
  get #cards() {
    return this.whole.albums.map((album) => ({ key: String(album.id), title: album.name, cover: album.cover,
      facts: [plural("wall.photos", album.size), periodOf(album)].filter(Boolean).join(" · ") }));
  }

  draw() {
    const count = this.whole.albums.length;
    const hadFocus = this.#grid.contains(document.activeElement);
    this.#grid.configure({ role: "list", label: t("tabs.albums"), gap: 14, minColumn: (width) => (width < 600 ? 136 : 210),
      rowHeight: (width) => width + TEXT_PX, key: ({ key }) => key, version: (card) => JSON.stringify(card),
      render: (card) => this.#card(card) });
    this.fill(element("div", { className: "view-head album-head" },
      element("h2", { tabIndex: -1 }, t("tabs.albums")),
      this.actions.canEdit && button("button small", [icon("add", 18), t("albums.new")], () => makeAlbum(this.whole, []))),
    this.#grid, count === 0 && element("p", { className: "view-empty" }, t("albums.none"), " ", this.actions.canEdit && t("albums.how")));
    this.#grid.items = this.#cards;
    if (hadFocus) {
      this.#grid.focusItem(this.#grid.current);
    }
  }

  /** @param {Card} card */
  #card({ key, title, facts, cover }) {
    return element("div", { className: "card album-card" },
      element("div", { className: "mosaic of-1", "aria-hidden": "true" }, cover === null
        ? element("span", { className: "picture sign" }, icon("album", 48))
        : picture(/** @type {any} */ (this.whole.images.get(String(cover))), { isCover: true })),
      element("div", { className: "card-text" },
        element("h3", {}, element("a", { className: "card-open", href: `#${this.whole.address}/albums/${key}`, title }, title)),
        element("p", { className: "hint" }, facts)));
  }
}

customElements.define("ic-albums", AlbumsView);
export const show = viewOf(AlbumsView);
