// <ic-cluster-wall>: the themes or the groups as covers or rows, and below them the places of what is in no group.

import { isOtherTheme } from "../collection/themes.js";
import { plural, t } from "../i18n.js";
import { cardHeight, cardVersion, clusterCard, renameOnCard, rowCovers, rowHeight } from "./cluster-card.js";
import { dragFrom, dropOn } from "./drag.js";
import { button, element } from "./element.js";
import { icon } from "./icons.js";
import { photoGrid } from "./photo-grid.js";
import { picture } from "./picture.js";
import { ALONE, UNUSUAL } from "./route.js";
import { selectIn } from "./selection.js";
import { ThemeCards } from "./theme-views.js";
import { VirtualGrid } from "./virtual-grid.js";

const PREVIEW_ROWS = 2;
const UNGROUPED_ROWS = 6; // In a small set, half of the photos may be here.
const GLIDE_MS = 320;
const HEADING_PX = 40;
const LAYOUT = { role: "list", minColumn: (width) => (width < 600 ? 136 : 270), gap: 14 };
const CARDS = { ...LAYOUT, rowHeight: cardHeight };
const ROWS = { minColumn: 560, gap: 6, rowHeight };

/** One of the places below the wall: a few of its images, and the way to all of them. */
class Place {
  constructor(actions, key) {
    this.key = key;
    this.actions = actions;
    this.hint = element("p", { className: "hint" });
    this.title = element("h3", { id: `place-${key}`, tabIndex: -1 });
    this.all = button("button quiet small", "", () => actions.route.go({ group: key }));
    this.grid = photoGrid(actions, { captions: true, maxRows: key === ALONE ? UNGROUPED_ROWS : PREVIEW_ROWS,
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

  /** A theme shows its own ungrouped images. The rest end the wall, unless it has the theme "Other photos". */
  #belongsHere() {
    const { collection, showsThemes, theme } = this.actions;
    return this.key === ALONE ? !(showsThemes && collection.themes.some(isOtherTheme)) : !theme;
  }

  draw() {
    const ids = this.actions.idsOf(this.key);
    this.node.hidden = ids.length === 0 || this.actions.isPending || !this.#belongsHere();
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
  return errors.map(({ file, reason }) => {
    const image = images.get(file);
    return element("li", {}, picture(image), element("span", {},
      element("b", {}, image?.path ?? file), reason));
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
    this.themes = new ThemeCards(actions, { ...LAYOUT,
      mark: (card, { groups }) => card.classList.toggle("has-selected", groups.some(({ key }) => this.#touched.has(key))) });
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
    this.themes.grid.markAll();
  }

  connectedCallback() {
    if (!this.firstChild) {
      const { collection, images } = this.#actions;
      this.append(this.#arrivals, this.themes.grid, this.#grid, ...this.#places.map(({ node }) => node));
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
    const { selection, route } = this.#actions;
    const asShown = (group) =>
      (this.#actions.inRows ? { ...group, representatives: rowCovers(group, this.#grid.columnWidth) } : group);
    this.#grid.className = "wall";
    this.#grid.configure({
      ...CARDS,
      label: t("wall.groups"),
      key: ({ key }) => key,
      version: (group) => cardVersion(asShown(group), this.#actions) + route.place.theme, // which is in its link
      headings: (groups) => this.#headings(groups),
      render: (group) => clusterCard(asShown(group), this.#actions),
      mark: (card, { key }) => {
        const selected = selection.kind === "group" && selection.has(key);
        card.classList.toggle("selected", selected);
        card.classList.toggle("has-selected", this.#touched.has(key));
        card.querySelector(".tick").setAttribute("aria-checked", selected);
      },
    });
  }

  /** Events in the order of their dates are divided by year, and similar groups by theme. Short parts share a row. */
  #headings(groups) {
    const { collection, order, theme } = this.#actions;
    const byYear = collection.byEvent && order === "date";
    const byTheme = order === "similar" && !theme && collection.themes.length > 0;
    const nameOf = (group) => (byYear ? collection.dateOf(group).slice(0, 4) || t("timeline.undated")
      : collection.themeOf(group) ?? t("wall.alone"));
    const names = byYear || byTheme ? groups.map((group) => (group.pinned ? t("byEvent.pinned") : nameOf(group))) : [];
    return names.flatMap((name, start) => (name === names[start - 1] ? []
      : [{ start, height: HEADING_PX, inline: true, render: () => element("div", { className: "grid-heading" }, name) }]));
  }

  #acceptDrops() {
    const actions = this.#actions;
    dropOn(this.#grid, {
      find: (target) => target.closest(".card"),
      accepts: ({ dataset: { key } }, { kind, keys }) => (kind === "group" ? !keys.includes(key)
        : keys.some((id) => actions.collection.clusterOf(id) !== key)),
      drop: ({ dataset: { key } }, { kind, keys }) => (kind === "group"
        ? actions.merge([key, ...keys]) : actions.move(keys, key)),
    });
    dropOn(this.#places[0].node, {
      find: () => this.#places[0].node,
      accepts: (_, { kind, keys }) => kind === "image" && !actions.isInNamedTheme // They would leave the theme.
        && keys.some((id) => actions.collection.clusterOf(id) !== null),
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
    const { showsThemes, isPending, inRows, collection } = this.#actions;
    this.#arrivals.hidden = !isPending;
    this.#arrivals.items = isPending ? collection.unclustered : [];
    grid.hidden = showsThemes;
    if (inRows !== grid.classList.contains("rows")) {
      grid.classList.toggle("rows", inRows);
      grid.configure(inRows ? ROWS : CARDS);
    }
    grid.items = showsThemes ? [] : this.#actions.groups;
    this.themes.draw(showsThemes ? collection.themes : []);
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
    const grid = this.#places.map((place) => place.grid)
      .find((one) => one.contains(document.activeElement));
    return grid?.current ?? null;
  }

  /**
   * Go to what leads to a theme, a group or one of the other places.
   * @returns {boolean} whether that is still there
   */
  focusPlace({ theme, group }) {
    const place = this.#places.find((one) => one.key === group);
    if (place) {
      place.focus();
    } else {
      this.#grid.focusItem(group);
      const { collection } = this.#actions;
      const left = collection.cluster(group);
      this.themes.grid.focusItem(theme ?? (left && collection.themeOf(left)));
    }
    return this.contains(document.activeElement);
  }
}

customElements.define("ic-cluster-wall", ClusterWall);
