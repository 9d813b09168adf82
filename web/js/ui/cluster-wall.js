// <ic-cluster-wall>: the groups as cards or rows, and below them the places of what is in no group.

import { fileReason } from "../failure.js";
import { plural, t } from "../i18n.js";
import { cardHeight, cardVersion, clusterCard, renameOnCard, rowSize, updateCard } from "./cluster-card.js";
import { dragFrom, dropOn } from "./drag.js";
import { button, element } from "./element.js";
import { packed } from "./flow-layout.js";
import { icon } from "./icons.js";
import { photoGrid } from "./photo-grid.js";
import { picture } from "./picture.js";
import { ALONE, UNUSUAL } from "./route.js";
import { selectIn } from "./selection.js";
import { VirtualGrid } from "./virtual-grid.js";

const PREVIEW_ROWS = 2;
const UNGROUPED_ROWS = 6; // In a small set, half of the photos may be here.
const GLIDE_MS = 320;
const HEADING_PX = 40;
const GAP_PX = 14;
const ROW_GAP_PX = 20;

/** One of the places below the wall: a few of its images, and the way to all of them. */
class Place {
  constructor(actions, key) {
    this.key = key;
    this.actions = actions;
    this.hint = element("p", { className: "hint" });
    this.title = element("h3", { id: `place-${key}`, tabIndex: -1 });
    this.all = button("button quiet small", "", () => actions.route.go({ group: key }));
    const size = actions.inRows ? { keepsShapes: true } : { maxRows: key === ALONE ? UNGROUPED_ROWS : PREVIEW_ROWS };
    this.grid = photoGrid(actions, { ...size, captions: true,
      open: (id) => actions.route.go({ image: id }) });
    this.grid.addEventListener("layout", () => {
      this.all.hidden = this.grid.items.length <= this.grid.shown;
    });
    this.node = element("section", { className: "place", "data-place": key,
      "aria-labelledby": this.title.id },
    element("div", { className: "place-head" }, this.title, this.all),
    this.hint, this.grid);
  }

  focus() {
    (this.all.hidden ? this.title : this.all).focus();
  }

  draw() {
    const ids = this.actions.idsOf(this.key);
    this.node.hidden = ids.length === 0 || this.actions.isPending;
    const words = this.key === ALONE ? this.actions.aloneWords : "wall.unusual";
    this.hint.textContent = t(`${words}Why`);
    this.title.replaceChildren(t(words), " ",
      element("small", {}, this.actions.countOf(ids)));
    this.all.replaceChildren(plural("wall.showAll", ids.length), icon("arrow", 16));
    this.grid.items = ids;
    this.all.hidden = ids.length <= this.grid.shown;
    this.grid.setAttribute("aria-label", t(words));
    this.grid.markAll();
  }
}

function errorList(errors, images) {
  return errors.map(({ file, reason, code }) => {
    const image = images.get(file);
    return element("li", {}, picture(image), element("span", {},
      element("b", {}, image?.path ?? file), code === "skipped" ? reason : fileReason(reason))); // the page words its own
  });
}

export class ClusterWall extends HTMLElement {
  #actions;
  #grid = new VirtualGrid();
  #places;
  #arrivals; // all photos, while there are no groups yet
  #touched = new Set(); // keys of the groups that have selected images

  /** @param {import("./actions.js").Actions} actions */
  constructor(actions) {
    super();
    this.#actions = actions;
    const { selection, route } = actions;
    this.#places = [new Place(actions, ALONE), new Place(actions, UNUSUAL)];
    this.#arrivals = photoGrid(actions, { open: (image) => route.go({ image }) });
    this.#setUpGrid();
    selectIn(this.#grid, { kind: "group", selection, open: (key) => route.go({ group: key }),
      order: () => this.#grid.items.map(({ key }) => key) });
    dragFrom(this.#grid, { kind: "group", selection });
    this.#acceptDrops();
    selection.addEventListener("change", () => this.#mark());
  }

  #mark() {
    const { collection, selection: { kind, keys } } = this.#actions;
    this.#touched = new Set(kind === "image" ? keys.map((id) => collection.clusterOf(id)) : []);
    this.#grid.markAll();
  }

  connectedCallback() {
    if (!this.firstChild) {
      const { collection, images } = this.#actions;
      this.append(this.#arrivals, this.#grid, ...this.#places.map(({ node }) => node));
      if (collection.errors.length) {
        this.append(element("section", { className: "place", "data-place": "errors",
          "aria-labelledby": "place-errors" },
        element("h3", { id: "place-errors", tabIndex: -1 },
          plural("wall.errors", collection.errors.length)),
        element("p", { className: "hint" }, t("wall.errorsWhy")),
        element("ul", { className: "errors" }, ...errorList(collection.errors, images))));
      }
    }
  }

  #setUpGrid() {
    const actions = this.#actions;
    const gap = actions.inRows ? ROW_GAP_PX : GAP_PX;
    const rows = (groups, width) => packed(groups.map((group) => rowSize(group, actions.collection, { width, gap })), { width, gap });
    this.#grid.className = actions.inRows ? "wall rows" : "wall";
    this.#grid.configure({
      role: "list",
      label: t("wall.groups"),
      gap,
      minColumn: (width) => (width < 600 ? 136 : 250),
      rowHeight: cardHeight,
      flow: actions.inRows ? rows : null,
      key: ({ key }) => key,
      version: (group) => cardVersion(group, actions),
      headings: (groups) => this.#headings(groups),
      render: (group) => this.#fill(clusterCard(group, actions), group.key),
      mark: (card, group) => {
        updateCard(card, group, actions);
        card.classList.toggle("has-selected", !actions.inRows && this.#touched.has(group.key));
      },
    });
  }

  /** Give a row its photos. */
  #fill(card, key) {
    const photos = card?.querySelector(".photos");
    if (photos) {
      photos.items = this.#actions.idsOf(key);
    }
    return card;
  }

  /** Short parts share a row of cards. */
  #headings(groups) {
    const names = groups.map((group) => this.#actions.headingOf(group));
    return names.flatMap((name, start) => (!name || name === names[start - 1] ? []
      : [{ start, height: HEADING_PX, inline: true, render: () => this.#heading(name) }]));
  }

  /** For the mouse; the groups' actions offer the same to the keyboard. */
  #heading(name) {
    const actions = this.#actions;
    const select = () => actions.selection.set("group", actions.groups.filter((group) => actions.headingOf(group) === name).map(({ key }) => key));
    const isTheme = actions.collection.themes.some((theme) => theme.name === name);
    return element("div", { className: "grid-heading", ...(isTheme && { "data-theme": name }) },
      element("span", { className: "heading-name", title: t("edit.selectGroup", { title: name }), onclick: select }, name),
      isTheme && element("span", { className: "icon-button heading-rename edits", title: t("themes.rename"),
        onclick: () => actions.askRenameTheme(name) }, icon("pencil", 16)));
  }

  /** Scroll to a heading. */
  reveal(name) {
    const index = this.#grid.items.findIndex((group) => this.#actions.headingOf(group) === name);
    if (index >= 0) {
      this.#grid.focusItem(this.#grid.items[index].key);
      this.#grid.scrollToOffset(this.#grid.layout.cellOf(index).top);
    }
  }

  #acceptDrops() {
    const actions = this.#actions;
    dropOn(this.#grid, {
      find: (target) => target.closest(".card, [data-theme]"),
      accepts: ({ dataset: { key } }, { kind, keys }) => (kind === "group" ? !keys.includes(key)
        : key && keys.some((id) => actions.collection.clusterOf(id) !== key)),
      drop: ({ dataset: { key, theme } }, { kind, keys }) => (theme ? actions.moveToTheme(keys, theme)
        : kind === "group" ? actions.merge([key, ...keys]) : actions.move(keys, key)),
    });
    dropOn(this.#places[0].node, {
      find: () => this.#places[0].node,
      accepts: (_, { kind, keys }) => kind === "image" && keys.some((id) => actions.collection.clusterOf(id) !== null),
      drop: (_, { keys }) => actions.move(keys, ALONE),
    });
  }

  /** Show the collection as it is now; cards that stay glide to their new places if `glide`. */
  draw({ glide = false } = {}) {
    const grid = this.#grid;
    if (glide) {
      grid.classList.add("gliding");
      setTimeout(() => grid.classList.remove("gliding"), GLIDE_MS);
    }
    const { isPending, groups, collection } = this.#actions;
    this.#arrivals.hidden = !isPending;
    this.#arrivals.items = isPending ? collection.unclustered : [];
    grid.items = groups;
    groups.forEach(({ key }) => this.#fill(grid.cell(key), key));
    this.#mark();
    for (const place of this.#places) {
      place.draw();
    }
  }

  /** Begin to rename a group on its card. */
  rename(key) {
    this.#grid.reveal(key);
    const card = this.#grid.cell(key);
    if (card) {
      renameOnCard(card, key, this.#actions);
    }
  }

  /** Key of the group that has the focus, or null. */
  get focusedGroup() {
    return this.#grid.contains(document.activeElement) ? this.#grid.current : null;
  }

  /** Id of the photo that has the focus, or null. */
  get focusedImage() {
    return this.querySelector(".photo:focus")?.dataset.key ?? null;
  }

  /**
   * Go to what leads to a group or one of the other places.
   * @returns {boolean} whether that is still there
   */
  focusPlace(group) {
    const place = this.#places.find((one) => one.key === group);
    place ? place.focus() : this.#grid.focusItem(group);
    return this.contains(document.activeElement);
  }
}

customElements.define("ic-cluster-wall", ClusterWall);
