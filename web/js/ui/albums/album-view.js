// <ic-album>: the photos of an album, with suggestions for it; or the favourites, the videos or the hidden photos.

import { t } from "../../i18n.js";
import { inViewOrder } from "../action-table.js";
import { CollectionView, viewOf } from "../collection/collection-view.js";
import { dropOn } from "../drag.js";
import { button, element, refill } from "../element.js";
import { icon } from "../icons.js";
import { menuItem } from "../menu.js";
import { focusedIn, photoGrid } from "../photo-grid.js";
import { showPicture } from "../picture-dialog.js";
import { picture } from "../picture.js";
import { renameInPlace } from "../rename-field.js";
import { keptPlace } from "../route.js";
import { useName } from "../sheet.js";
import { undoText } from "../undo-bar.js";
import { checkAlbumName } from "./add-to-album.js";
import { LISTS } from "./lists.js";

const SUGGESTIONS = 12;

export class AlbumView extends CollectionView {
  hasActions = true;
  #key = keptPlace()?.view.split("/")[1] ?? "";
  #list = Object.hasOwn(LISTS, this.#key) ? LISTS[this.#key] : undefined;
  /** @type {string[]} */
  #ids = [];
  /** @type {string[]} */
  #suggested = [];
  #loads = 0;
  #title = element("h2", { className: "cluster-title", tabIndex: -1, ondblclick: () => this.#rename() });
  #facts = element("p", { className: "hint" });
  #unhiding = element("p", { className: "unhiding", hidden: true });
  #empty = element("p", { className: "view-empty" });
  #suggestions = element("section", { className: "place suggested", hidden: true, "aria-labelledby": "suggested-title" });
  /** @type {import("../virtual-grid.js").VirtualGrid|undefined} */
  #grid;

  get #album() {
    return this.whole.albums.find(({ id }) => String(id) === this.#key);
  }

  shown() {
    return { ids: this.#ids, title: this.#list ? t(this.#list.words) : this.#album?.name, album: this.#album?.id,
      focused: focusedIn(this.#grid) };
  }

  connectedCallback() {
    super.connectedCallback();
    this.selection.clear();
    this.whole.addEventListener("change", () => this.#follow(), { signal: this.life });
    this.whole.addEventListener("images", () => this.#grid && this.#write(), { signal: this.life });
  }

  /** Show a change without rebuilding the view, which would lose the focus. */
  async #follow() {
    if (!this.#list && !this.#album) { // It was deleted; the list of albums offers Undo.
      location.replace(`#${this.whole.address}/albums`);
      return;
    }
    await this.attempt(() => this.load());
    this.#write();
  }

  async load() {
    const turn = ++this.#loads;
    const ids = await this.#read();
    if (turn === this.#loads) {
      const members = new Set(ids);
      this.#ids = ids;
      this.selection.keep((/** @type {string} */ id) => members.has(id));
      this.#loadExtras(turn).catch(() => {}); // The photos are shown without names and suggestions.
    }
  }

  async #read() {
    const [{ id }, how, album] = [this.collection, { signal: this.life }, this.#album];
    if (!this.#list) {
      return album ? (await this.client.album(id, album.id, how)).images.map(String) : [];
    }
    const records = await this.client.allImages(id, this.#list.filter, how);
    this.whole.images.learn(records);
    const ids = records.map((image) => String(image.id));
    return this.whole.byDate(ids.filter((image) => (this.#key === "hidden" ? this.whole.isHidden(image) : this.whole.has(image))), "newest");
  }

  /** @param {number} turn */
  async #loadExtras(turn) {
    const [{ id }, how, album] = [this.collection, { signal: this.life }, this.#album];
    if (album && this.#ids.some((image) => !this.whole.images.get(image).record)) {
      this.whole.images.learn(await this.client.allImages(id, { album: album.id }, how));
      this.#grid?.markAll();
    }
    const suggested = album && album.size > 0 && this.actions.canEdit
      ? (await this.client.albumSuggestions(id, album.id, SUGGESTIONS, how)).images.map((image) => String(image.id)) : [];
    await this.whole.loadImages(suggested);
    if (turn === this.#loads) {
      this.#suggested = suggested;
      this.#drawSuggestions();
    }
  }

  draw() {
    const { actions } = this;
    this.#grid = photoGrid(actions, { open: (id) => showPicture(actions, id, this.#ids) });
    dropOn(this.#grid, {
      find: (target) => target.closest(".photo"),
      accepts: ({ dataset: { key = "" } }, { kind, keys }) => kind === "image" && Boolean(this.#album) && actions.canEdit
        && !keys.includes(key),
      drop: ({ dataset: { key = "" } }, { keys }) => this.#dropOn(key, keys),
    });
    this.fill(element("div", { className: "view-head album-head" },
      element("a", { className: "icon-button", href: `#${this.whole.address}/${this.#list ? "timeline" : "albums"}`,
        "aria-label": t(this.#list ? "tabs.photos" : "tabs.albums") }, icon("back")),
      element("div", { className: "cluster-names" }, this.#title, this.#facts),
      this.viewButtons({ room: [1, 3], moreItems: () => this.#menuItems() })),
    this.#unhiding, this.#empty, this.#grid, this.#suggestions);
    this.#write();
    this.#drawSuggestions();
  }

  #write() {
    const { ids, title } = this.shown();
    this.#title.textContent = title ?? t("error.title.missing");
    this.#facts.textContent = this.actions.countOf(ids);
    this.#empty.textContent = t(this.#list?.empty ?? (this.#album ? "albums.empty" : "error.text.missing"));
    this.#empty.hidden = ids.length > 0;
    if (this.#grid) {
      this.#grid.hidden = ids.length === 0;
      this.#grid.items = ids;
      this.#grid.markAll();
    }
    this.#drawUnhiding();
    this.actions.noteShown();
  }

  /** Single photos are unhidden by selecting them; a hidden group has no card to select. */
  #drawUnhiding() {
    const { whole } = this;
    this.#unhiding.hidden = this.#key !== "hidden" || !this.actions.canEdit || this.#ids.length === 0;
    refill(this.#unhiding, this.#unhiding.hidden ? [] : [
      button("button small", t("albums.unhideAll"), () => whole.hide(this.#ids, false)),
      ...whole.state.groups.filter(({ hidden }) => hidden).map(({ key }) =>
        button("button small", t("albums.unhideGroup", { title: this.actions.titleOf(key) }), () => whole.mark([key], "hide", false)))]);
  }

  #drawSuggestions() {
    const ids = this.#suggested;
    const add = (/** @type {string[]} */ some) => this.#album && this.whole.addToAlbum(this.#album.id, some);
    const buttons = () => [...this.#suggestions.querySelectorAll("button")];
    const focused = buttons().findIndex((node) => node === document.activeElement);
    this.#suggestions.hidden = ids.length === 0;
    this.#suggestions.replaceChildren(
      element("div", { className: "place-head" }, element("h3", { id: "suggested-title" }, t("albums.suggested")),
        button("button quiet small", t("albums.addAll"), () => add(ids))),
      element("ul", {}, ...ids.map((id) => {
        const name = this.actions.nameOf(id);
        return element("li", {},
          button("suggested-photo", picture(/** @type {any} */ (this.whole.images.get(id))),
            () => showPicture(this.actions, id, ids), { "aria-label": name }),
          button("tick", icon("add", 18), () => add([id]), { "aria-label": t("albums.addOne", { name }), title: t("albums.add") }));
      })));
    buttons()[focused]?.focus({ preventScroll: true });
  }

  /** The dragged photos take the place of the one that they are dropped on. @param {string} target @param {string[]} keys */
  #dropOn(target, keys) {
    const ids = inViewOrder(keys, this.shown());
    const index = this.#ids.indexOf(target);
    const from = this.#ids.indexOf(ids[0]) < index ? index + 1 : index;
    const moving = new Set(ids);
    this.whole.moveInAlbum(Number(this.#key), ids, this.#ids.slice(from).find((id) => !moving.has(id)));
  }

  #menuItems() {
    const album = this.#album;
    if (!album || !this.actions.canEdit) {
      return [];
    }
    const sort = (/** @type {"oldest"|"newest"} */ first) => menuItem(t(`albums.${first}`), () =>
      this.attempt(async () => this.whole.moveInAlbum(album.id, await this.whole.byDate(this.#ids, first))), "calendar");
    return [menuItem(t("edit.rename"), () => this.#rename(), "pencil"),
      ...(this.#ids.length > 1 ? [sort("oldest"), sort("newest")] : []),
      ...(this.whole.canUndo ? [menuItem(undoText(this.whole.lastAction), () => this.actions.undo(), "undo")] : []),
      menuItem(t("albums.delete"), () => this.whole.deleteAlbum(album.id), "bin")];
  }

  async #rename() {
    const album = this.#album;
    if (album && this.actions.canEdit && !this.#title.hidden) {
      const name = (await renameInPlace(this.#title, album.name, t("kept.name")))?.trim();
      if (name && name !== album.name) {
        await useName(name, { title: t("edit.rename"), submit: t("edit.rename"),
          use: (text) => checkAlbumName(this.whole, text, album.id).then(() => this.whole.renameAlbum(album.id, text)) });
      }
    }
  }
}

customElements.define("ic-album", AlbumView);
export const show = viewOf(AlbumView);
