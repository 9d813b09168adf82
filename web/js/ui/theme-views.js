// SPDX-License-Identifier: Apache-2.0
// Themes on the wall: their cards, and the heading above the groups of one theme.

import { isRestOf } from "../collection/themes.js";
import { plural, t } from "../i18n.js";
import { cardHeight, coverCard } from "./cluster-card.js";
import { dragFrom, dropOn } from "./drag.js";
import { button, element } from "./element.js";
import { icon } from "./icons.js";
import { renameInPlace } from "./rename-field.js";
import { VirtualGrid } from "./virtual-grid.js";

/**
 * @typedef {import("./actions.js").Actions} Actions
 * @typedef {import("../collection/themes.js").Theme} Theme
 */

const COVERS = 4;
const NAMED_GROUPS = 4;
const NAMES_PX = 20;

/** @param {Theme} theme @param {Actions} actions */
function factsOf(theme, actions) {
  const ids = [...theme.groups.flatMap((group) => group.ids), ...theme.alone];
  return `${actions.countOf(ids)} · ${plural("wall.groupCount", theme.groups.length)}`;
}

/** Everything that a card shows. @param {Theme} theme @param {Actions} actions */
function faceOf(theme, actions) {
  const weight = (/** @type {Theme["groups"][0]} */ group) => (isRestOf(group, theme.name) ? 0 : group.ids.length);
  const largest = [...theme.groups].sort((a, b) => weight(b) - weight(a)).slice(0, NAMED_GROUPS);
  const covers = new Set([...largest.map(({ cover }) => cover), ...largest.flatMap((group) => group.representatives)]);
  return { title: theme.name, covers: [...covers].slice(0, COVERS),
    lines: [factsOf(theme, actions), largest.map(({ key }) => actions.titleOf(key)).join("\u00a0· ")] };
}

/**
 * Let the user type another name for a theme.
 * @param {HTMLElement|null|undefined} label shows the name
 * @param {string} name
 * @param {Actions} actions
 */
async function rename(label, name, actions) {
  if (label && !label.hidden && !actions.collection.isReadOnly) {
    actions.renameTheme(name, await renameInPlace(label, name, t("themes.newName")));
  }
}

export class ThemeCards {
  grid = new VirtualGrid();
  #actions;

  /** @param {Actions} actions @param {object} options grid options */
  constructor(actions, options) {
    const { grid } = this;
    this.#actions = actions;
    grid.className = "themes";
    grid.configure({ ...options,
      label: t("themes.title"),
      rowHeight: (width) => cardHeight(width) + NAMES_PX,
      key: ({ name }) => name,
      version: (theme) => JSON.stringify(faceOf(theme, actions)),
      render: (theme) => this.#card(theme) });
    dragFrom(grid, { kind: "theme", selection: actions.selection });
    dropOn(grid, {
      find: (target) => target.closest(".card"),
      accepts: ({ dataset: { key } }, { kind, keys }) => kind === "theme" && keys[0] !== key,
      drop: ({ dataset: { key } }, { keys }) => actions.renameTheme(keys[0], key),
    });
  }

  /** @param {Theme} theme */
  #card(theme) {
    const actions = this.#actions;
    const place = { theme: theme.name };
    const card = coverCard({ ...faceOf(theme, actions), place, rename: () => this.rename(theme.name) }, actions);
    card.querySelector("a")?.addEventListener("click", (event) => {
      event.preventDefault();
      actions.route.go(place);
    });
    return card;
  }

  /** @param {Theme[]} themes */
  draw(themes) {
    this.grid.hidden = themes.length === 0;
    this.grid.items = themes;
  }

  /** The name of the theme that has the focus, or null. */
  get focused() {
    return this.grid.contains(document.activeElement) ? this.grid.current : null;
  }

  /** @param {string} name */
  rename(name) {
    return rename(this.grid.cell(name)?.querySelector(".card-open"), name, this.#actions);
  }
}

export class ThemeHead {
  title = element("h2", { className: "cluster-title", tabIndex: -1, ondblclick: () => this.rename() });
  #facts = element("p", { className: "hint" });
  #merge;
  #actions;

  /** @param {Actions} actions */
  constructor(actions) {
    this.#actions = actions;
    this.#merge = button("button small edits", [icon("merge", 16), t("edit.mergeWith")],
      () => actions.askMergeTheme(actions.theme.name));
    this.node = element("div", { className: "theme-head" },
      element("div", { className: "cluster-names" }, this.title, this.#facts),
      element("div", { className: "cluster-tools" },
        button("button small edits", [icon("pencil", 16), t("edit.rename")], () => this.rename()), this.#merge));
  }

  /** @param {Theme|null} theme */
  draw(theme) {
    this.node.hidden = !theme;
    this.title.textContent = theme?.name ?? "";
    this.#facts.textContent = theme && factsOf(theme, this.#actions);
    this.#merge.hidden = this.#actions.collection.themes.length < 2;
  }

  rename() {
    return rename(this.title, this.#actions.theme.name, this.#actions);
  }
}
