// SPDX-License-Identifier: Apache-2.0
// <ic-outliers>: images that are probably misplaced, each to be moved, ungrouped, kept or excluded.

import { plural, t } from "../../i18n.js";
import { CollectionView, titleOf, viewOf } from "../collection/collection-view.js";
import { flagsWithScores } from "../../insight/quality.js";
import { button, element } from "../element.js";
import { listenForKeys } from "../shortcuts.js";
import { VirtualGrid } from "../virtual-grid.js";

/**
 * @typedef {import("../../api/collections.js").Group} Group
 * @typedef {import("../../api/collections.js").Image & {nearest: number|null}} Outlier
 */

const MAX_IMAGES = 500;
const ROW_PX = 208;

export class OutliersView extends CollectionView {
  /** @type {Outlier[]} the worst first */
  #images = [];
  /** @type {Map<number|null, Group>} */
  #groups = new Map();
  #count = element("p", { className: "view-lead", role: "status" });
  #grid = new VirtualGrid();

  connectedCallback() {
    super.connectedCallback();
    /** @type {(act: (image: Outlier) => unknown) => () => unknown} */
    const withFocused = (act) => () => {
      const image = this.#images.find(({ id }) => String(id) === this.#grid.current);
      return image && act(image);
    };
    listenForKeys({ m: withFocused((image) => image.nearest !== null && this.#move(image, image.nearest)),
      a: withFocused((image) => image.group !== null && this.#move(image, null)),
      x: withFocused((image) => this.#exclude(image)),
      f: withFocused((image) => this.#accept(image)) }, this.life);
  }

  async load() {
    const { id } = this.collection;
    const { id: grouping, settings } = this.contentGrouping;
    const how = { signal: this.life };
    const [{ images }, { groups }] = await Promise.all([
      this.client.outliers(id, { limit: MAX_IMAGES, grouping }, how),
      this.client.allGroups(id, { ...how, grouping, members: 0 })]);
    this.#groups = new Map(groups.map((group) => [group.id, group]));
    this.#images = images.filter(({ score }) => score >= this.client.OUTLIER_SCORE)
      .map((image) => (settings.strategy === "events" ? { ...image, nearest: null } : image));
  }

  draw() {
    this.#grid.configure({ role: "list", label: t("outliers.list"), gap: 12, minColumn: 330,
      rowHeight: () => ROW_PX, key: ({ id }) => String(id), render: (image) => this.#card(image) });
    this.fill(element("h2", { className: "visually-hidden", tabIndex: -1 }, t("outliers.title")),
      element("div", { className: "view-head" }, this.#count),
      this.#images.length > 0 && element("p", { className: "hint keys-hint edits" }, t("outliers.keys")),
      this.#grid);
    this.#write();
    this.#grid.refresh();
  }

  #write() {
    this.#count.textContent = this.#images.length === 0 ? t("outliers.none")
      : plural("outliers.count", this.#images.length);
    this.#grid.items = this.#images;
  }

  /** @param {Outlier} image */
  #card(image) {
    const { id, name, group, nearest } = image;
    const short = name.split("/").at(-1) ?? name;
    const other = this.#groups.get(nearest);
    const where = group === null ? t("outliers.ungrouped") : t(other ? "outliers.doubt" : "outliers.doubtAlone",
      { group: titleOf(this.#groups.get(group)), other: titleOf(other) });
    /** @type {(words: string, act: () => unknown) => HTMLElement} */
    const choice = (words, act) => button("button small", element("span", {}, words), act,
      { title: words, "aria-label": `${words}: ${short}` });
    return element("div", { className: "doubt" },
      button("doubt-picture", this.preview(id), () => this.showPicture(image, this.#images), { "aria-label": name }),
      element("div", { className: "doubt-words" },
        element("p", { className: "doubt-name", title: name }, short),
        element("p", { className: "doubt-groups" }, [flagsWithScores(image.quality), where].filter(Boolean).join(" · "))),
      element("div", { className: "doubt-choices edits" },
        other && choice(t("outliers.move", { group: titleOf(other) }), () => this.#move(image, nearest)),
        group !== null && choice(t("outliers.alone"), () => this.#move(image, null)),
        choice(t("outliers.fits"), () => this.#accept(image)),
        choice(t("labels.exclude"), () => this.#exclude(image))));
  }

  /** @param {Outlier} image */
  async #exclude(image) {
    if (await this.attempt(() => this.decide({ kind: "cull", images: [image.id] }))) {
      this.#dismiss(image);
      this.tell(t("outliers.excluded", { name: image.name }), { label: t("edit.undo"), act: () => this.undo() });
    }
  }

  /** Move an image into a group, or ungroup it. @param {Outlier} image @param {number|null} group */
  async #move(image, group) {
    const place = group === null ? { into: /** @type {const} */ ("none") } : { group };
    const images = [image.id];
    if (await this.attempt(() => this.decide({ kind: "gather", images, grouping: this.contentGrouping.id, ...place }))) {
      this.#dismiss(image);
      this.tell(plural(group === null ? "edit.movedAway" : "edit.moved", 1,
        { title: titleOf(this.#groups.get(Number(group))) }),
      { label: t("edit.undo"), act: () => this.undo() });
    }
  }

  /** Accept the image where it is. @param {Outlier} image */
  #accept(image) {
    return this.attempt(async () => {
      const about = { images: [image.id], grouping: this.contentGrouping.id };
      await this.decide(image.group === null ? { kind: "gather", into: "none", ...about }
        : { kind: "fits", group: image.group, ...about });
      this.#dismiss(image);
    });
  }

  /** Remove an image from the list, and focus the next one. @param {Outlier} image */
  #dismiss(image) {
    const index = this.#images.indexOf(image);
    this.#images = this.#images.filter((other) => other !== image);
    this.#write();
    const next = this.#images[index] ?? this.#images.at(-1);
    if (next) {
      this.#grid.focusItem(String(next.id));
    }
  }
}

customElements.define("ic-outliers", OutliersView);

export const show = viewOf(OutliersView);
