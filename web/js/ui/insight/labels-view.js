// SPDX-License-Identifier: Apache-2.0
// <ic-labels>: compares folder names with groups, and lists images that may be mislabelled.

import { formatNumber, plural, t } from "../../i18n.js";
import { CollectionView, viewOf } from "../collection/collection-view.js";
import { button, element } from "../element.js";
import { icon } from "../icons.js";
import { askClass } from "../move-dialog.js";
import { listenForKeys } from "../shortcuts.js";
import { VirtualGrid } from "../virtual-grid.js";
import { showExport, showLeaks } from "./dataset-dialogs.js";

/** @typedef {{image: number, path: string, label: string, likely: string, certainty: number, decided: string|null, excluded: boolean}} Row */

const MAX_IMAGES = 2000; // suspect images to show
const NARROW = matchMedia("(max-width: 44rem)"); // as in views.css
const ROW_PX = { wide: 364, narrow: 600 };

/** @param {Row} row */
const isOpen = ({ decided, excluded }) => !decided && !excluded;

/** An estimate is never 100 %. @param {number} chance */
export const formatChance = (chance) => formatNumber(Math.min(chance, 0.99), { style: "percent" });

/** What this view shares with the review of classes. */
export class LabellingView extends CollectionView {
  /** @param {number} id @param {number[]} others those to browse */
  enlarge(id, others = [id]) {
    return this.attempt(async () => {
      const found = await this.imagesOf(others);
      found.filter((one) => one.id === id).forEach((one) => this.showPicture(one, found));
    });
  }

  /** @param {string} title @param {number[]} images */
  examples(title, images) {
    return element("figure", { className: "doubt-examples" }, element("figcaption", { title }, title),
      ...images.map((id, i) => button("", this.preview(id), () => this.enlarge(id, images), { "aria-label": `${title}: ${i + 1}` })));
  }

  /** @param {number} image @param {string} words @param {string[]} classes */
  askClassOf(image, words, classes) {
    return askClass(element("span", { className: "class-question" }, this.preview(image), words), classes);
  }

  /** The way to label images that have no labels yet. @param {string} [why] */
  offerClasses(why) {
    const { whole } = this;
    const start = button("button primary edits", t(whole.byCategory ? "review.title" : "review.use"), () => this.attempt(async () => {
      await (whole.byCategory || whole.showBy(whole.asClasses, false));
      this.isConnected && location.assign(`#${whole.address}/review`);
    }));
    return element("div", { className: "view-empty class-offer" }, why && element("p", {}, why), element("p", {}, t("review.why")), start);
  }
}

export class LabelsView extends LabellingView {
  /** @type {any} the server's response */
  #found = null;
  /** @type {Row[]} */
  #rows = [];
  /** @type {Map<string, number[]>} the typical images of each class */
  #examples = new Map();
  #grid = new VirtualGrid();
  #progress = element("p", { className: "hint", role: "status" });

  connectedCallback() {
    super.connectedCallback();
    /** @type {(act: (row: Row) => unknown) => () => unknown} */
    const withFocused = (act) => () => {
      const row = this.#rows.find(({ image }) => String(image) === this.#grid.current);
      return row && act(row);
    };
    /** @type {(act: (row: Row) => unknown) => () => unknown} */
    const thenNext = (act) => withFocused((row) => {
      act(row);
      this.#focusAfter(row);
    });
    listenForKeys({ r: thenNext((row) => this.#label(row, row.label)), w: thenNext((row) => this.#label(row, row.likely)),
      x: thenNext((row) => this.#exclude(row, true)), c: withFocused((row) => this.#choose(row)) }, this.life);
  }

  async load() {
    this.#found = await this.client.labels(this.collection.id, { limit: MAX_IMAGES }, { signal: this.life });
    this.#rows = this.#found.doubts;
    /** @type {{label: string, images: number[]}[]} */
    const examples = this.#found.examples;
    this.#examples = new Map(examples.map(({ label, images }) => [label, images]));
  }

  draw() {
    const heading = element("h2", { className: "visually-hidden", tabIndex: -1 }, t("labels.title"));
    if (this.#found.labels < 2) {
      this.fill(heading, this.offerClasses(t("labels.none")));
      return;
    }
    this.#grid.configure({ role: "list", label: t("labels.list"), gap: 12, minColumn: 900,
      rowHeight: () => ROW_PX[NARROW.matches ? "narrow" : "wide"],
      key: ({ image }) => String(image), render: (row) => this.#card(row) });
    this.fill(heading,
      element("div", { className: "view-head" },
        element("div", {}, element("p", { className: "view-lead" }, this.#sentence()), this.#progress),
        element("div", { className: "view-tools" },
          this.#found.has_splits && button("button small", t("labels.leaks"), () => this.attempt(() => showLeaks(this))),
          button("button small", [icon("download", 18), t("labels.export")], () => showExport(this, this.#found.has_splits)))),
      this.#rows.length > 0 && element("p", { className: "hint keys-hint edits" }, t("labels.keys")),
      this.#grid);
    this.#grid.items = this.#rows;
    this.#grid.refresh();
    this.#count();
    this.#resume();
  }

  /** Go to the first undecided image, so that a key cannot overwrite an earlier choice. */
  #resume() {
    const index = this.#rows.findIndex(isOpen);
    if (index > 0) { // The grid learns its size in the next frame.
      requestAnimationFrame(() => requestAnimationFrame(() => this.#grid.focusItem(String(this.#rows[index].image))));
    }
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
    const done = this.#rows.filter((row) => !isOpen(row)).length;
    this.#progress.textContent = this.#rows.length === 0 ? ""
      : plural("labels.judged", this.#rows.length, { done });
  }

  /** @param {Row} row */
  #card(row) {
    const { image, path, label, likely, excluded } = row;
    const decided = excluded ? null : row.decided;
    const chance = formatChance(row.certainty);
    const isOther = decided !== null && decided !== label && decided !== likely;
    /** @type {(text: string, isPressed: boolean, act: () => unknown) => HTMLElement} */
    const choice = (text, isPressed, act) => button("button small", element("span", {}, text), act,
      { title: text, "aria-pressed": String(isPressed), "aria-label": `${text}: ${path}` });
    /** A second click takes the choice back. @type {(words: string, name: string) => HTMLElement} */
    const classChoice = (words, name) =>
      choice(t(words, { label: name }), decided === name, () => this.#label(row, decided === name ? null : name));
    const typical = (/** @type {string} */ name) => this.examples(t("labels.typical", { label: name }), this.#examples.get(name) ?? []);
    return element("div", { className: "doubt with-examples" },
      button("doubt-picture", this.photo({ id: image, name: "" }), () => this.enlarge(image), { "aria-label": path }),
      element("div", { className: "doubt-words" },
        element("p", { className: "doubt-name", title: path }, t("labels.chance", { chance }), " · ", path.slice(path.lastIndexOf("/") + 1)),
        element("p", { className: "doubt-groups" }, t("labels.doubt", { label, likely }))),
      typical(label), typical(likely),
      element("div", { className: "doubt-choices edits" },
        classChoice("labels.right", label), classChoice("labels.wrong", likely),
        choice(isOther ? t("labels.wrong", { label: decided }) : t("labels.another"), isOther, () => this.#choose(row)),
        choice(t("labels.exclude"), excluded, () => this.#exclude(row, !excluded))));
  }

  /** @param {Row} row */
  async #choose(row) {
    const { classes } = this.#found;
    const name = await this.askClassOf(row.image, t("labels.choose", { name: row.path }), classes);
    if (name !== null) {
      this.#found.classes = [...new Set([...classes, name])];
      this.#label(row, name);
      this.#focusAfter(row);
    }
  }

  /** Give the image a class, which also brings it back if it is excluded. @param {Row} row @param {string|null} name */
  async #label(row, name) {
    const text = name === row.label ? "right" : `class:${name}`;
    await this.#save(row, { kind: "label", ...(name !== null && { text }) }, { decided: name });
    if (row.excluded && row.decided === name) {
      await this.#exclude(row, false);
    }
  }

  /** @param {Row} row @param {boolean} excluded */
  #exclude(row, excluded) {
    return this.#save(row, { kind: "cull", instead: [excluded ? 0 : row.image] }, { excluded });
  }

  /** @param {Row} row @param {import("../../api/collections.js").Decision} decision @param {Partial<Row>} outcome */
  #save(row, decision, outcome) {
    return this.attempt(async () => {
      await this.decide({ ...decision, images: [row.image] });
      Object.assign(row, outcome);
      this.#grid.refresh([String(row.image)]);
      this.#count();
    });
  }

  /** @param {Row} row */
  #focusAfter(row) {
    const next = this.#rows.slice(this.#rows.indexOf(row) + 1).find(isOpen);
    this.#grid.focusItem(String((next ?? row).image));
  }
}

customElements.define("ic-labels", LabelsView);

export const show = viewOf(LabelsView);
