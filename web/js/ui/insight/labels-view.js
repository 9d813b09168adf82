// SPDX-License-Identifier: Apache-2.0
// <ic-labels>: folder names taken for labels: how far the groups agree, and which images may lie in the
// wrong folder, each to be judged.

import { download } from "../../export/download.js";
import { plural, t } from "../../i18n.js";
import { pathOf, toTable } from "../../insight/lists.js";
import { CollectionView, viewOf } from "../collection/collection-view.js";
import { button, element } from "../element.js";
import { icon } from "../icons.js";
import { showPicture } from "../picture-dialog.js";
import { listenForKeys } from "../shortcuts.js";
import { VirtualGrid } from "../virtual-grid.js";

/**
 * @typedef {import("../../api/collections.js").Image} Image
 * @typedef {{image: number, label: string|null, likely: string|null, certainty: number}} Doubt
 * @typedef {"right"|"wrong"} Verdict whether the image lies in the right folder
 * @typedef {{doubt: Doubt, image: Image}} Row
 */

const MOST = 2000; // doubtful images, the surest first
const ROW_PX = 164;

/** @type {(label: string|null) => string} */
const nameOf = (label) => label || t("labels.top");

export class LabelsView extends CollectionView {
  /** @type {any} as the server answers it */
  #found = null;
  /** @type {Row[]} */
  #rows = [];
  /** @type {Record<string, string|null>} by the number of the image */
  #verdicts = {};
  #grid = new VirtualGrid();
  #progress = element("p", { className: "hint", role: "status" });

  connectedCallback() {
    super.connectedCallback();
    /** @type {(verdict: Verdict) => () => unknown} */
    const judge = (verdict) => () => {
      const row = this.#rows.find(({ image }) => String(image.id) === this.#grid.current);
      return row && this.#judge(row, verdict, true);
    };
    listenForKeys({ r: judge("right"), w: judge("wrong") }, this.life);
  }

  async load() {
    const { id } = this.collection;
    this.#found = await this.client.labels(id, { limit: MOST }, { signal: this.life });
    this.#verdicts = await this.decidedOfImages("label", ({ text }) => text);
    /** @type {Doubt[]} */
    const doubts = this.#found.doubts;
    const images = new Map((await this.imagesOf(doubts.map(({ image }) => image)))
      .map((image) => [image.id, image]));
    this.#rows = doubts.flatMap((doubt) => {
      const image = images.get(doubt.image);
      return image ? [{ doubt, image }] : [];
    });
  }

  draw() {
    const heading = element("h2", { className: "visually-hidden", tabIndex: -1 }, t("labels.title"));
    if (this.#found.labels < 2) {
      this.fill(heading, element("p", { className: "view-empty" }, t("labels.none")));
      return;
    }
    this.#grid.configure({ role: "list", label: t("labels.list"), gap: 12, minColumn: 330,
      rowHeight: () => ROW_PX, key: ({ image }) => String(image.id),
      version: ({ image }) => this.#verdicts[image.id], render: (row) => this.#card(row) });
    this.fill(heading,
      element("div", { className: "view-head" },
        element("div", {}, element("p", { className: "view-lead" }, this.#sentence()), this.#progress),
        this.#rows.length > 0 && element("div", { className: "view-tools" },
          button("button small", [icon("download", 18), t("copies.csv")], () => this.#export()))),
      this.#rows.length > 0 && element("p", { className: "hint keys-hint" }, t("labels.keys")),
      this.#grid);
    this.#grid.items = this.#rows;
    this.#grid.refresh();
    this.#count();
  }

  /** How far groups and folders agree, and how many images are doubtful. */
  #sentence() {
    /** @type {{images: number, alike: number}[]} */
    const groups = this.#found.groups;
    const total = groups.reduce((sum, { images }) => sum + images, 0);
    const alike = groups.reduce((sum, group) => sum + group.alike, 0);
    return `${plural("labels.agreement", alike, { total, labels: this.#found.labels })} ${
      this.#found.doubtful === 0 ? t("labels.noDoubts") : plural("labels.doubts", this.#found.doubtful)}`;
  }

  #count() {
    const done = this.#rows.filter(({ image }) => this.#verdicts[image.id]).length;
    this.#progress.textContent = this.#rows.length === 0 ? ""
      : plural("labels.judged", this.#rows.length, { done });
  }

  /** @param {Row} row */
  #card(row) {
    const { doubt, image } = row;
    const verdict = this.#verdicts[image.id];
    const short = image.name.split("/").at(-1) ?? image.name;
    /** @type {(value: Verdict, label: string|null) => HTMLElement} */
    const choice = (value, label) => {
      const text = t(`labels.${value}`, { label: nameOf(label) });
      return button(`button small verdict-${value}`, element("span", {}, text), () => this.#judge(row, value),
        { title: text, "aria-pressed": String(verdict === value), "aria-label": `${text}: ${short}` });
    };
    return element("div", { className: `doubt ${verdict ?? ""}` },
      button("doubt-picture", this.preview(image.id), () => showPicture(this, image),
        { "aria-label": image.name }),
      element("div", { className: "doubt-words" },
        element("p", { className: "doubt-name", title: image.name }, short),
        element("p", { className: "doubt-groups" }, t("labels.doubt",
          { label: nameOf(doubt.label), likely: nameOf(doubt.likely) }))),
      element("div", { className: "doubt-choices" }, choice("right", doubt.label), choice("wrong", doubt.likely)));
  }

  /** Judge, or take the same judgement back. @param {Row} row @param {Verdict} verdict @param {boolean} [goesOn] */
  #judge({ image }, verdict, goesOn = false) {
    const text = this.#verdicts[image.id] === verdict ? null : verdict;
    this.attempt(async () => {
      await this.decide({ kind: "label", images: [image.id], ...(text && { text }) });
      this.#verdicts[image.id] = text;
      this.#grid.refresh([String(image.id)]);
      this.#count();
    });
    const next = this.#rows[this.#rows.findIndex((row) => row.image === image) + 1];
    if (goesOn && next) {
      this.#grid.focusItem(String(next.image.id));
    }
    return true;
  }

  #export() {
    const rows = this.#rows.map(({ doubt, image }) => [pathOf(this.collection, image), doubt.label,
      doubt.likely, Number(doubt.certainty.toPrecision(4)), this.#verdicts[image.id] ?? ""]);
    download(new Blob([toTable(["path", "label", "likely", "certainty", "verdict"], rows)],
      { type: "text/csv" }), `${t("labels.fileName")}.csv`);
  }
}

customElements.define("ic-labels", LabelsView);

export const show = viewOf(LabelsView);
