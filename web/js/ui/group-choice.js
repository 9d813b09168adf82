// SPDX-License-Identifier: Apache-2.0
// Actions on a collection's selected images, shared by its views.

import { albumDecisions, inGroup } from "../collection/themes.js";
import { plural, t } from "../i18n.js";
import { titleOf } from "./collection/collection-view.js";
import { button, element } from "./element.js";
import { icon } from "./icons.js";
import { albumOf, askTarget } from "./move-dialog.js";
import { ALONE } from "./route.js";

/**
 * @typedef {import("./collection/collection-view.js").CollectionView} CollectionView
 * @typedef {import("../api/collections.js").Group} Group
 */

/** Adapts a collection to the interface that the move dialog expects. */
class Choices {
  /** @param {CollectionView} view @param {Group[]} groups */
  constructor({ client, collection: { id } }, groups) {
    const byKey = new Map(groups.map((group) => [String(group.id), group]));
    const still = () => {}; // The server's thumbnails are always ready.
    this.collection = {
      clusters: groups.map((group) =>
        ({ key: String(group.id), cover: group.cover, ids: { length: group.images } })),
      clusterOf: () => "", // never null, so that ungrouping is offered
      image: () => ({ nearest: null }),
    };
    this.images = { get: (/** @type {number} */ cover) => ({ state: "ready", path: "", want: still,
      thumbnail: client.previewUrl(id, cover), addEventListener: still, removeEventListener: still }) };
    this.titleOf = (/** @type {string} */ key) => titleOf(byKey.get(key));
  }
}

/**
 * Move images into a group, and report it.
 * @param {CollectionView} view
 * @param {number[]} images
 * @param {string} target key of a group, "new" or ALONE
 * @param {string} [title] the target's title
 */
async function gather(view, images, target, title = "") {
  const into = target === "new" ? "new" : target === ALONE ? "none" : null;
  const decided = await view.attempt(() => view.decide({ kind: "gather", images, grouping: view.whole.grouping.id,
    ...(into ? { into } : { group: Number(target) }) }));
  if (decided) {
    await view.reload();
    const words = into ? { new: "edit.movedToNew", none: "edit.movedAway" }[into] : "edit.moved";
    view.tell(plural(words, images.length, { title }),
      { label: t("edit.undo"), act: () => view.undo() });
  }
}

/** @type {(view: CollectionView, images: number[], name: string, theme: string|null) => Promise<void>} */
async function makeAlbum(view, images, name, theme) {
  const decisions = albumDecisions(images, name, theme);
  const isDone = await view.attempt(async () => {
    let made = null;
    for (const decision of decisions) {
      made = (await view.decide({ ...inGroup(decision, made), grouping: view.whole.grouping.id })).group ?? made;
    }
    return true;
  });
  if (isDone) {
    await view.reload();
    view.tell(plural("edit.moved", images.length, { title: name }),
      { label: t("edit.undo"), act: () => view.undo(decisions.length) });
  }
}

/**
 * Ask for a group, and move the selected images there.
 * @param {CollectionView} view
 * @param {import("./selection.js").Selection} selection
 */
async function move(view, selection) {
  const images = selection.keys.map(Number);
  const all = await view.attempt(() =>
    view.client.allGroups(view.collection.id, { signal: view.life, grouping: view.whole.grouping.id, members: 0 }));
  if (all) {
    const choices = new Choices(view, all.groups);
    const target = await askTarget(/** @type {any} */ (choices),
      { kind: "image", keys: images.map(String) });
    if (target !== null) {
      selection.clear();
      const name = albumOf(target);
      await (name ? makeAlbum(view, images, name, all.groups.some(({ theme }) => theme) ? t("themes.albums") : null)
        : gather(view, images, target, choices.titleOf(target)));
    }
  }
}

/** <ic-pick-bar>: the selection's count and actions. */
export class PickBar extends HTMLElement {
  #text = element("span", { className: "dock-text" });
  #selection;

  /** @param {CollectionView} view @param {import("./selection.js").Selection} selection */
  constructor(view, selection) {
    super();
    /** @type {(act: (images: number[]) => unknown) => () => void} */
    const take = (act) => () => {
      const images = selection.keys.map(Number);
      selection.clear();
      act(images);
    };
    /** @type {(sign: string, words: string, act: () => void) => HTMLElement} */
    const tool = (sign, words, act) => button(`button quiet small${sign === "download" ? "" : " edits"}`,
      [icon(/** @type {any} */ (sign), 18), element("span", {}, t(words))], act);
    this.content = () => [this.#text, element("span", { className: "dock-tools" },
      tool("move", "edit.moveTo", () => move(view, selection)),
      tool("add", "edit.newGroup", take((images) => gather(view, images, "new"))),
      tool("alone", "edit.putAlone", take((images) => gather(view, images, ALONE))),
      tool("download", "edit.download", () => view.exportImages(selection.keys))),
    button("icon-button", icon("close", 18), () => selection.clear(),
      { "aria-label": t("edit.clearSelection"), title: t("edit.clearSelection") })];
    this.#selection = selection;
    selection.addEventListener("change", () => this.#count());
  }

  #count() {
    this.hidden = this.#selection.size === 0;
    this.#text.textContent = plural("edit.imagesSelected", this.#selection.size);
  }

  connectedCallback() {
    this.className = "dock-bar pick-bar";
    this.setAttribute("role", "region");
    this.setAttribute("aria-label", t("edit.selection"));
    this.#count();
    this.replaceChildren(...this.content());
  }
}

customElements.define("ic-pick-bar", PickBar);
