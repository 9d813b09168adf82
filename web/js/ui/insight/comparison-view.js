// SPDX-License-Identifier: Apache-2.0
// <ic-comparison>: two groupings of a collection side by side: which group became which, and what moved.

import { info } from "../../api/client.js";
import { formatNumber, plural, t } from "../../i18n.js";
import { ClusterOptions } from "../cluster-options.js";
import { CollectionView, titleOf, viewOf } from "../collection/collection-view.js";
import { button, element } from "../element.js";
import { icon } from "../icons.js";
import { showPicture } from "../picture-dialog.js";
import { openSheet } from "../sheet.js";
import { stageText } from "../stage-text.js";
import { VirtualGrid } from "../virtual-grid.js";
import { WorkBar } from "../collection/work-bar.js";

/**
 * @typedef {import("../../api/collections.js").Group} Group
 * @typedef {import("../../api/collections.js").Grouping} Grouping
 * @typedef {import("../../api/collections.js").Image} Image
 * @typedef {{before: number|null, after: number|null, images: number}} Match
 * @typedef {"before"|"after"} Side
 */

const MOVED = 500; // images that are shown, of those that moved
const NARROW = matchMedia("(max-width: 44rem)");
const CAPTION_PX = 44;

/** What a grouping is called, or how it was made. @type {(grouping: Grouping) => string} */
function nameOf({ id, name, settings, groups }) {
  const { strategy = "auto", clusters } = settings;
  const how = [t(`choose.option.strategy.${strategy}`), clusters].filter(Boolean).join(", ");
  return `${id}. ${name || how} (${plural("wall.groupCount", groups)})`;
}

export class ComparisonView extends CollectionView {
  /** @type {Grouping[]} */
  #groupings = [];
  /** @type {Record<Side, number>} ids of the two groupings */
  #sides = { before: 0, after: 0 };
  /** @type {Record<Side, Map<number, Group>>} */
  #groups = { before: new Map(), after: new Map() };
  /** @type {Match[]} */
  #matches = [];
  #movedCount = 0;
  /** @type {{image: Image, before: number|null, after: number|null}[]} */
  #moved = [];
  #work = new WorkBar();
  #pairs = new VirtualGrid();
  #grid = new VirtualGrid();

  async load() {
    const { groupings, revision } = await this.client.collection(this.collection.id, { signal: this.life });
    this.#groupings = groupings;
    this.collection.revision = revision;
    const ids = groupings.map(({ id }) => id);
    const { before, after } = this.#sides;
    this.#sides = { before: ids.includes(before) ? before : ids[0],
      after: ids.includes(after) ? after : ids[ids.length - 1] };
    if (ids.length > 1) {
      await this.#compare();
    }
  }

  async #compare() {
    const { id } = this.collection;
    const how = { signal: this.life };
    const sides = /** @type {Side[]} */ (["before", "after"]);
    const [found, ...lists] = await Promise.all([this.client.comparison(id,
      /** @type {{before: number, after: number}} */ (this.#sides), how),
    ...sides.map((side) => this.client.groups(id,
      { grouping: this.#sides[side], hidden: true, members: 0 }, how))]);
    sides.forEach((side, i) => {
      this.#groups[side] = new Map(lists[i].groups.map((group) => [group.id, group]));
    });
    this.#matches = found.groups.sort((/** @type {Match} */ a, /** @type {Match} */ b) => b.images - a.images);
    this.#movedCount = found.moved.length;
    const images = await this.imagesOf(found.moved.slice(0, MOVED));
    const [before, after] = await Promise.all(sides.map((side) => this.#placesOf(images, this.#sides[side])));
    this.#moved = images.map((image) => ({ image, before: before.get(image.id) ?? null,
      after: after.get(image.id) ?? null }));
  }

  /** The groups of images in a grouping. @param {Image[]} images @param {number} grouping */
  async #placesOf(images, grouping) {
    const records = await this.client.imagesByNumber(this.collection.id, images.map(({ id }) => id),
      { grouping }, { signal: this.life });
    return new Map(records.map(({ id, group }) => [id, group]));
  }

  draw() {
    const heading = element("h2", { className: "visually-hidden", tabIndex: -1 }, t("compare.title"));
    const add = button("button small", [icon("add", 18), t("compare.add")], () => this.#ask());
    if (this.#groupings.length < 2) {
      this.fill(heading, element("div", { className: "view-empty" }, element("p", {}, t("compare.none")),
        element("p", { className: "view-tools" }, add), this.#work.node));
      return;
    }
    this.fill(heading, element("div", { className: "view-head" },
      element("div", { className: "compare-sides" }, this.#choice("before"), icon("arrow"), this.#choice("after")),
      element("div", { className: "view-tools" }, add, this.#removal())),
    this.#work.node, element("p", { className: "view-lead found", role: "status" }, this.#sentence()),
    this.#pairs, this.#moved.length > 0 && element("h3", { className: "compare-moved" },
      plural("compare.movedTitle", this.#movedCount)), this.#grid);
    this.#drawPairs();
    this.#drawMoved();
  }

  #sentence() {
    const { before, after } = this.#groups;
    const total = [...after.values()].reduce((sum, { images }) => sum + images, 0);
    return this.#movedCount === 0 && before.size === after.size ? t("compare.same")
      : `${t("compare.counts", { before: plural("wall.groupCount", before.size),
        after: plural("wall.groupCount", after.size) })} ${plural("compare.moved", this.#movedCount, { total })}`;
  }

  /** @param {Side} side */
  #choice(side) {
    const select = element("select", { className: "select", "aria-label": t(`compare.${side}`),
      onchange: (/** @type {any} */ { target }) => {
        this.#sides[side] = Number(target.value);
        this.reload();
      } }, ...this.#groupings.map((grouping) =>
      element("option", { value: grouping.id, selected: grouping.id === this.#sides[side] }, nameOf(grouping))));
    return select;
  }

  /** The first grouping is that of the page; others can go. */
  #removal() {
    const { after } = this.#sides;
    return after !== this.#groupings[0].id && button("button quiet small", t("compare.remove"), () =>
      this.attempt(async () => {
        await this.client.removeGrouping(this.collection.id, this.collection.revision, after);
        await this.reload();
      }));
  }

  // ---- What became of what ----

  #drawPairs() {
    this.#pairs.configure({ role: "list", label: t("compare.pairs"), gap: 12, minColumn: 440,
      rowHeight: () => (NARROW.matches ? 152 : 96), key: ({ before, after }) => `${before}-${after}`,
      render: (match) => this.#pair(match) });
    this.#pairs.items = this.#matches;
    this.#pairs.refresh();
  }

  /** @param {Match} match */
  #pair({ before, after, images }) {
    /** @type {(side: Side, id: number|null) => HTMLElement} */
    const half = (side, id) => {
      const group = id === null ? undefined : this.#groups[side].get(id);
      return element("div", { className: "pair-group" }, group && this.preview(group.cover),
        element("div", {}, group ? element("b", {}, titleOf(group)) : t(`compare.no-${side}`),
          group && element("span", { className: "hint" }, plural("wall.images", group.images))));
    };
    return element("div", { className: "pair" }, half("before", before),
      element("span", { className: "pair-shared", title: plural("compare.shared", images) }, icon("arrow", 18),
        images > 0 && formatNumber(images)), half("after", after));
  }

  #drawMoved() {
    this.#grid.className = "photos finds";
    this.#grid.configure({ role: "list", label: plural("compare.movedTitle", this.#movedCount), gap: 10,
      minColumn: (/** @type {number} */ width) => (width < 480 ? 104 : 168),
      rowHeight: (/** @type {number} */ width) => width + CAPTION_PX,
      key: ({ image }) => String(image.id), render: ({ image, before, after }) => {
        const way = ["before", "after"].map((side, i) => {
          const id = [before, after][i];
          return id === null ? t("wall.alone") : titleOf(this.#groups[/** @type {Side} */ (side)].get(id));
        });
        return element("div", { className: "photo" },
          button("picture", this.preview(image.id), () => showPicture(this, image), { "aria-label": image.name }),
          element("span", { className: "caption way" }, way[0], element("br"), `→ ${way[1]}`));
      } });
    this.#grid.items = this.#moved;
    this.#grid.refresh();
  }

  // ---- Another grouping ----

  /** Ask how to group, and do so beside what there is: no image is looked at again. */
  async #ask() {
    const options = new ClusterOptions(() => {}, { sends: false });
    const server = await this.attempt(() => info());
    if (!server) {
      return;
    }
    options.offer(server);
    options.node.setAttribute("open", "");
    const dialog = openSheet(t("compare.add"), [element("p", { className: "hint" }, t("compare.why")),
      options.node, element("p", { className: "sheet-buttons" },
        button("button primary", t("compare.group"), () => {
          dialog.close();
          this.#add(Object.fromEntries(Object.entries(options.fields).filter(([, value]) => value !== "")));
        }))]);
  }

  /** @param {Record<string, string>} settings */
  async #add(settings) {
    await this.attempt(async () => {
      const { id, job } = await this.client.createGrouping(this.collection.id, { settings });
      const { state, message } = await this.client.jobEnd(job, { signal: this.life,
        onProgress: ({ stage, done, total }) => this.#work.show(
          stageText(stage, done, total, this.collection.images), done, total) });
      if (state === "failed") {
        throw Object.assign(new Error(message ?? ""), { code: "server" });
      }
      this.#sides.after = id;
      await this.reload();
    });
    this.#work.hide();
  }
}

customElements.define("ic-comparison", ComparisonView);
export const show = viewOf(ComparisonView);
