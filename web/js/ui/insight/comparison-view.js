// <ic-comparison>: two groupings of a collection side by side: which group became which, and what moved.

import { jobError } from "../../api/client.js";
import { criterionName, isByCategory } from "../../collection/criterion.js";
import { formatNumber, plural, t } from "../../i18n.js";
import { askSettings } from "../collection/collection-dialogs.js";
import { CollectionView, titleOf, viewOf } from "../collection/collection-view.js";
import { button, element } from "../element.js";
import { icon } from "../icons.js";
import { stageText } from "../stage-text.js";
import { VirtualGrid } from "../virtual-grid.js";
import { WorkBar } from "../collection/work-bar.js";

/**
 * @typedef {import("../../api/collections.js").Group} Group
 * @typedef {import("../../api/collections.js").Grouping} Grouping
 * @typedef {import("../../api/collections.js").Image} Image
 * @typedef {{before: number|null, after: number|null, images: number, merged_into: number|null,
 *   merged_images: number}} Match
 * @typedef {"before"|"after"} Side
 */

const MOVED = 500; // moved images to show
const NARROW = matchMedia("(max-width: 44rem)");
const CAPTION_PX = 44;

/** A grouping's name, or else its settings. @type {(grouping: Grouping) => string} */
function nameOf({ id, name, settings, groups }) {
  const { strategy = "auto", clusters } = settings;
  const how = isByCategory(settings) ? criterionName(settings)
    : [t(`choose.option.strategy.${strategy}`), clusters].filter(Boolean).join(", ");
  return `${id}. ${name || how} (${plural("wall.groupCount", groups)})`;
}

/** The largest first, each followed by the groups that were merged into it. @type {(matches: Match[]) => Match[]} */
function inOrder(matches) {
  const sorted = [...matches].sort((a, b) => b.images - a.images || b.merged_images - a.merged_images);
  const rankOf = new Map(sorted.map(({ after }, rank) => [after, rank]));
  /** @type {(match: Match) => number} */
  const rank = ({ after, merged_into: into }) => rankOf.get(into ?? after) ?? 0;
  return sorted.sort((a, b) => rank(a) - rank(b));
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
    this.#matches = inOrder(found.groups);
    const merged = new Set(found.merged); // Images of merged groups do not count as moved.
    const moved = found.moved.filter((/** @type {number} */ image) => !merged.has(image));
    this.#movedCount = moved.length;
    const images = await this.imagesOf(moved.slice(0, MOVED));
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
    const heading = element("h2", { className: "view-head", tabIndex: -1 }, t("compare.title"));
    const add = button("button small edits", [icon("add", 18), t("compare.add")], () => this.#ask());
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
    const total = this.collection.images;
    const merges = this.#matches.filter((match) => match.merged_into !== null).length;
    if (this.#movedCount === 0 && merges === 0 && before.size === after.size) {
      return t("compare.same");
    }
    return [t("compare.counts", { before: plural("wall.groupCount", before.size),
      after: plural("wall.groupCount", after.size) }),
    merges > 0 && plural("compare.merged", merges),
    this.#movedCount > 0 && plural("compare.moved", this.#movedCount, { total })].filter(Boolean).join(" ");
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

  /** Any grouping but the first can be deleted. */
  #removal() {
    const { after } = this.#sides;
    return after !== this.#groupings[0].id && button("button quiet small edits", t("compare.remove"), () =>
      this.attempt(async () => {
        await this.client.removeGrouping(this.collection.id, this.collection.revision, after);
        await Promise.all([this.reload(), this.whole.catchUp()]);
      }));
  }

  // ---- Matched groups ----

  #drawPairs() {
    this.#pairs.configure({ role: "list", label: t("compare.pairs"), gap: 12, minColumn: 440,
      rowHeight: () => (NARROW.matches ? 172 : 104), key: ({ before, after }) => `${before}-${after}`,
      render: (match) => this.#pair(match) });
    this.#pairs.items = this.#matches;
    this.#pairs.refresh();
  }

  /** @param {Match} match */
  #pair({ before, after, images: shared, merged_into: into, merged_images: merged }) {
    const images = into === null ? shared : merged;
    /** @type {(side: Side, id: number|null) => HTMLElement} */
    const half = (side, id) => {
      const group = id === null ? undefined : this.#groups[side].get(id);
      return element("div", { className: "pair-group" }, group && this.preview(group.cover),
        element("div", {},
          side === "after" && into !== null && element("span", { className: "hint" }, t("compare.mergedInto")),
          group ? element("b", {}, titleOf(group)) : t(`compare.no-${side}`),
          group && element("span", { className: "hint" }, plural("wall.photos", group.images))));
    };
    return element("div", { className: "pair" }, half("before", before),
      element("span", { className: "pair-shared", title: plural("compare.shared", images) }, icon("arrow", 18),
        images > 0 && formatNumber(images)), half("after", into ?? after));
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
          button("picture", this.preview(image.id), () => this.showPicture(image), { "aria-label": image.name }),
          element("span", { className: "caption way" }, way[0], element("br"), `→ ${way[1]}`));
      } });
    this.#grid.items = this.#moved;
    this.#grid.refresh();
  }

  // ---- Another grouping ----

  /** Ask for options, and add a grouping from the stored embeddings. */
  #ask() {
    const texts = { title: t("compare.add"), hint: t("compare.why"), submit: t("compare.group") };
    return this.attempt(() => askSettings(texts, {}, (settings) => this.#add(settings)));
  }

  /** Rejects if it fails, so that the dialog returns with the options. @param {Record<string, string>} settings */
  async #add(settings) {
    try {
      const { id, job } = await this.client.createGrouping(this.collection.id, { settings });
      const ended = await this.client.waitForJob(job, { signal: this.life,
        onProgress: ({ stage, done, total }) => this.#work.show(
          stageText(stage, done, total, this.collection.images), done, total) });
      if (ended.state === "failed") {
        throw jobError(ended);
      }
      this.#sides.after = id;
      await this.reload();
    } finally {
      this.#work.hide();
    }
  }
}

customElements.define("ic-comparison", ComparisonView);
export const show = viewOf(ComparisonView);
