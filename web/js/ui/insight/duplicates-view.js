// SPDX-License-Identifier: Apache-2.0
// <ic-duplicates>: copies of one picture side by side; which to keep is decided by key or by click.

import { download } from "../../export/download.js";
import { formatSize, language, plural, t } from "../../i18n.js";
import { compareCopies, isDecided, spareOf } from "../../insight/copies.js";
import { pathOf, toLines, toTable } from "../../insight/lists.js";
import { CollectionView, viewOf } from "../collection/collection-view.js";
import { button, element } from "../element.js";
import { icon } from "../icons.js";
import { say } from "../live.js";
import { LockedZoom } from "../locked-zoom.js";
import { listenForKeys } from "../shortcuts.js";

/**
 * @typedef {import("../../api/collections.js").Image} Image
 * @typedef {import("../../insight/copies.js").CopySet} CopySet
 */

const STEP = 1.5; // of the zoom buttons and keys
const SHOWN_BY_BROWSERS = new Set(["jpeg", "png", "webp", "gif", "avif", "bmp"]);

/** @type {(words: string) => object} */
const named = (words) => ({ "aria-label": t(words), title: t(words) });

/** "12 May 2024, 10:20" of the camera's local time. @type {(date: string) => string} */
const dateText = (date) => new Date(`${date.slice(0, 19)}Z`).toLocaleString(language,
  { dateStyle: "medium", timeStyle: "short", timeZone: "UTC" });

/** @type {(name: string) => HTMLElement} */
const key = (name) => element("kbd", { "aria-hidden": "true" }, name);

/** Why a copy is suggested, or left alone. @type {(set: CopySet, id: number) => string|false} */
function noteOn({ best, because, suggested, changed }, id) {
  if (changed.includes(id)) {
    return t("copies.changed");
  }
  const why = because.map((merit) => t(`lightbox.merits.${merit}`)).join(", ");
  return best === id ? t("copies.suggested", { why: why || t("copies.first") })
    : suggested.includes(id) && t("copies.suggestedToo");
}

export class DuplicatesView extends CollectionView {
  /** @type {CopySet[]} */
  #sets = [];
  #index = 0;
  /** @type {import("../../api/collections.js").Group|undefined} the hidden group that copies were put into */
  #away;
  /** @type {CopySet|null} the set in sight, while it waits for a decision: keys may come faster than sets */
  #open = null;
  /** @type {Set<number>} images of the shown set that are to be kept */
  #stay = new Set();
  #summary = element("p", { className: "view-lead" });
  #panel = element("section", { className: "copies" });
  #out = /** @type {HTMLButtonElement} */ (element("button"));
  #zoom = new LockedZoom((scale) => {
    this.#out.disabled = scale <= 1;
  });

  connectedCallback() {
    super.connectedCallback();
    const onControl = () => document.activeElement?.closest("button, a");
    /** @type {(x: number, y: number) => () => unknown} */
    const arrow = (x, y) => () => {
      if (this.#zoom.scale > 1) {
        return this.#zoom.pan(x, y);
      }
      return x !== 0 && this.#go(this.#index + x);
    };
    listenForKeys({
      ...Object.fromEntries(Array.from({ length: 9 }, (_, i) => [i + 1, () => this.#toggle(i)])),
      ArrowLeft: arrow(-1, 0), ArrowRight: arrow(1, 0), ArrowUp: arrow(0, -1), ArrowDown: arrow(0, 1),
      Enter: () => !onControl() && this.#accept(),
      n: () => this.#tellDistinct(),
      "+": () => this.#zoom.by(STEP), "=": () => this.#zoom.by(STEP),
      "-": () => this.#zoom.by(1 / STEP), 0: () => this.#zoom.reset(),
    }, this.life);
  }

  async load() {
    const { id } = this.collection;
    const how = { signal: this.life };
    const [{ sets }, { groups }] = await Promise.all([
      this.client.duplicates(id, how), this.client.allGroups(id, { ...how, members: 0 })]);
    this.#away = groups.find(({ hidden, name }) => hidden && name === t("copies.awayName"));
    this.#sets = sets;
    this.#index = Math.max(0, this.#sets.findIndex((set) => !isDecided(set)));
  }

  draw() {
    const count = this.#sets.length;
    const heading = element("h2", { className: "visually-hidden", tabIndex: -1 }, t("copies.title"));
    this.fill(
      element("div", { className: "view-head" }, element("div", {}, heading, this.#summary)),
      count > 0 ? this.#panel : element("p", { className: "view-empty" },
        this.#away ? plural("copies.areAway", this.#away.images) : t("copies.none")),
      count > 0 && this.#tools());
    this.#summarize();
    this.#drawSet();
  }

  #tools() {
    return element("div", { className: "view-tools" },
      this.#sets.some((set) => !isDecided(set))
        && button("button quiet small", t("copies.acceptAll"), () => this.#acceptAll()),
      button("button small", [icon("hide", 18), t("copies.putAway")], () => this.#putAway()),
      button("button small", [icon("download", 18), t("copies.csv")], () => this.#export("csv")),
      button("button small", [icon("download", 18), t("copies.text")], () => this.#export("txt")),
      button("button small", [icon("download", 18), t("edit.zip")], () => this.#export("zip")));
  }

  /** How far one is, and what can go. */
  async #summarize() {
    const spare = spareOf(this.#sets).map(({ image }) => image);
    const images = await this.attempt(() => this.imagesOf(spare)) ?? [];
    const size = formatSize(images.reduce((sum, image) => sum + image.size, 0));
    const done = this.#sets.filter((set) => isDecided(set)).length;
    this.#summary.textContent = this.#sets.length === 0 ? "" : [
      plural("copies.decided", this.#sets.length, { done }),
      spare.length > 0 && plural("copies.spare", spare.length, { size }),
      t("copies.nothingDeleted"),
    ].filter(Boolean).join(" ");
  }

  // ---- One set ----

  async #drawSet() {
    const set = this.#sets[this.#index];
    const images = set && await this.attempt(() => this.imagesOf(set.images));
    if (!images || set !== this.#sets[this.#index]) {
      return; // gone on meanwhile
    }
    this.#stay = new Set(isDecided(set) ? set.kept : set.suggested);
    this.#open = set;
    const facts = compareCopies(images);
    const copies = images.map((image, i) => this.#copy(set, image, facts[i], i));
    const hadFocus = this.#panel.contains(document.activeElement);
    const accept = button("button primary", [t("copies.keepMarked"), key("Enter")],
      () => this.#accept());
    this.#panel.replaceChildren(this.#setBar(),
      element("div", { className: "copies-verdict" }, accept,
        button("button", [t("copies.distinct"), key("N")], () => this.#tellDistinct())),
      element("ol", { className: `copies-row of-${Math.min(4, copies.length)}` },
        ...copies.map(({ node }) => node)),
      element("p", { className: "hint keys-hint" }, t("copies.keys")));
    this.#zoom.hold(copies);
    if (hadFocus) {
      accept.focus({ preventScroll: true });
    }
    this.imagesOf(this.#sets[this.#index + 1]?.images ?? [])
      .catch(() => {}); // asked for again when they are shown
  }

  #setBar() {
    const count = this.#sets.length;
    this.#out = /** @type {HTMLButtonElement} */ (button("icon-button", icon("zoomOut"),
      () => this.#zoom.by(1 / STEP), named("lightbox.zoomOut")));
    return element("div", { className: "copies-bar" },
      button("icon-button", icon("left"), () => this.#go(this.#index - 1),
        { ...named("copies.previous"), disabled: this.#index === 0 }),
      element("h3", {}, t("copies.position", { index: this.#index + 1, count })),
      button("icon-button", icon("right"), () => this.#go(this.#index + 1),
        { ...named("copies.next"), disabled: this.#index === count - 1 }),
      isDecided(this.#sets[this.#index])
        && element("span", { className: "badge" }, icon("check", 14), t("copies.done")),
      element("span", { className: "copies-zoom" }, this.#out,
        button("icon-button", icon("zoomIn"), () => this.#zoom.by(STEP), named("lightbox.zoomIn"))));
  }

  /**
   * @param {CopySet} set
   * @param {Image} image
   * @param {ReturnType<typeof compareCopies>[0]} facts
   * @param {number} index
   */
  #copy(set, image, facts, index) {
    const { id, name, format } = image;
    const img = format && SHOWN_BY_BROWSERS.has(format) && !set.changed.includes(id)
      ? this.photo(image) : this.preview(id, { alt: name });
    const stage = element("div", { className: "copy-stage" }, img);
    const stays = this.#stay.has(id);
    const note = noteOn(set, id);
    const node = element("li", { className: `copy ${stays ? "stays" : ""}`, "data-image": id }, stage,
      element("label", { className: "check copy-keep" },
        element("input", { type: "checkbox", checked: stays, onchange: () => this.#toggle(index) }),
        element("span", {}, t("copies.keep"), " ", key(String(index + 1)),
          element("span", { className: "copy-name" }, name))),
      this.#facts(image, facts),
      note && element("p", { className: "badge" }, note));
    return { node, stage, img };
  }

  /** @param {Image} image @param {ReturnType<typeof compareCopies>[0]} facts */
  #facts({ width, height, size, taken_at: date }, { best, blurred }) {
    /** @type {(words: string, value: string, isBest?: boolean) => HTMLElement} */
    const fact = (words, value, isBest = false) =>
      element("div", { className: isBest ? "best" : "" }, element("dt", {}, t(words)),
        element("dd", {}, value, isBest && icon("check", 14),
          isBest && element("span", { className: "visually-hidden" }, t("copies.better"))));
    return element("dl", { className: "facts" },
      fact("lightbox.pixels", `${width} × ${height}`, best.pixels),
      fact("lightbox.size", formatSize(size), best.size),
      fact("copies.sharpness", t(blurred ? "copies.blurred" : "copies.sharp")),
      fact("lightbox.taken", date ? dateText(date) : "–", best.date));
  }

  // ---- What one does: each answers whether there was something to do ----

  /** @param {number} index */
  #go(index) {
    if (index < 0 || index >= this.#sets.length) {
      return false;
    }
    this.#index = index;
    this.#drawSet();
    say(t("copies.position", { index: index + 1, count: this.#sets.length }));
    return true;
  }

  /** To the next set that is undecided, round the end if need be. */
  #goOn() {
    const count = this.#sets.length;
    const next = this.#sets.map((_, i) => (this.#index + 1 + i) % count)
      .find((i) => !isDecided(this.#sets[i]));
    this.#summarize();
    if (next === undefined) {
      this.draw();
      this.tell(t("copies.allDecided"), { label: t("copies.putAway"), act: () => this.#putAway() });
    } else {
      this.#go(next);
    }
  }

  /** @param {number} index of a copy in its set */
  #toggle(index) {
    const copy = /** @type {HTMLElement|undefined} */ (
      this.#panel.querySelectorAll(".copy")[index]);
    const box = copy?.querySelector("input");
    if (!copy || !box) {
      return false;
    }
    const image = Number(copy.dataset.image);
    const stays = !this.#stay.delete(image);
    if (stays) {
      this.#stay.add(image);
    }
    copy.classList.toggle("stays", stays);
    box.checked = stays;
    return true;
  }

  /**
   * Decide about the set in sight.
   * @param {(set: CopySet) => import("../../api/collections.js").Decision} decisionOf
   * @param {(set: CopySet, images: number[]) => void} then when the server has it
   */
  async #decideOpen(decisionOf, then) {
    const set = this.#open;
    if (set && set === this.#sets[this.#index]) {
      const decision = decisionOf(set);
      this.#open = null;
      await this.attempt(async () => {
        await this.decide(decision);
        then(set, decision.images ?? []);
      });
      this.#open ??= set;
    }
  }

  #accept() {
    if (this.#open && this.#stay.size === 0) {
      return this.tell(t("copies.keepOne"));
    }
    return this.#decideOpen(() => ({ kind: "keep", images: [...this.#stay] }), (set, images) => {
      set.kept = images;
      this.#goOn();
    });
  }

  #acceptAll() {
    const open = this.#sets.filter((set) => !isDecided(set));
    return this.attempt(async () => {
      await this.decide({ kind: "keep", images: open.flatMap(({ suggested }) => suggested) });
      for (const set of open) {
        set.kept = set.suggested;
      }
      this.draw();
      this.tell(plural("copies.acceptedAll", open.length), { label: t("edit.undo"), act: () => this.undo() });
    });
  }

  #tellDistinct() {
    return this.#decideOpen(({ images }) => ({ kind: "distinct", images }), (set) => {
      this.#sets = this.#sets.filter((one) => one !== set);
      this.#index = Math.min(this.#index, Math.max(0, this.#sets.length - 1));
      this.draw();
      this.tell(t("copies.notedDistinct"), { label: t("edit.undo"), act: () => this.undo() });
    });
  }

  /** What can go, by the files as they are now; says so if nothing can. */
  async #checkedSpare() {
    const answer = await this.attempt(() =>
      this.client.duplicates(this.collection.id, { signal: this.life, cache: "reload" }));
    if (!answer) {
      return [];
    }
    const spare = spareOf(answer.sets);
    if (JSON.stringify(spare) !== JSON.stringify(spareOf(this.#sets))) {
      this.#sets = answer.sets;
      this.#index = Math.max(0, this.#sets.findIndex(({ changed }) => changed.length > 0));
      this.draw();
    }
    if (spare.length === 0) {
      this.tell(t("copies.nothingSpare"));
    }
    return spare;
  }

  /** What need not be kept goes into a hidden group: out of sight, and out of what is exported. */
  async #putAway() {
    const images = (await this.#checkedSpare()).map(({ image }) => image);
    if (images.length === 0) {
      return;
    }
    const away = this.#away?.id;
    if (await this.attempt(async () => {
      if (away === undefined) {
        const { group } = await this.decide({ kind: "gather", images, into: "new" });
        await this.decide({ kind: "name", group: Number(group), text: t("copies.awayName") });
        await this.decide({ kind: "hide", group: Number(group), on: true });
      } else {
        await this.decide({ kind: "gather", images, group: away });
      }
      return true;
    })) {
      await this.reload();
      this.tell(plural("copies.areAway", images.length), { label: t("edit.undo"), 
        act: () => this.undo(away === undefined ? 3 : 1) });
    }
  }

  /** What need not be kept, to take along: nothing is deleted here. @param {"csv"|"txt"|"zip"} kind */
  async #export(kind) {
    const spare = await this.#checkedSpare();
    if (spare.length === 0) {
      return;
    }
    if (kind === "zip") {
      await this.exportImages(spare.map(({ image }) => String(image)), t("copies.fileName"));
      return;
    }
    await this.attempt(async () => {
      const images = new Map((await this.imagesOf(spare.flatMap(({ image, instead }) =>
        [image, instead]))).map((image) => [image.id, image]));
      /** @type {(id: number) => string} */
      const path = (id) => pathOf(this.collection, images.get(id) ?? { name: "" });
      const text = kind === "txt" ? toLines(spare.map(({ image }) => path(image)))
        : toTable(["path", "size_bytes", "set", "kept_instead"], spare.map((one) =>
          [path(one.image), images.get(one.image)?.size ?? 0, one.set, path(one.instead)]));
      download(new Blob([text], { type: kind === "txt" ? "text/plain" : "text/csv" }),
        `${t("copies.fileName")}.${kind}`);
    });
  }
}

customElements.define("ic-duplicates", DuplicatesView);
export const show = viewOf(DuplicatesView);
