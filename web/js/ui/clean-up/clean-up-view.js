// <ic-clean-up>: duplicates, bursts and bad shots, decided one after the other by key or by click.

import { asideOf, lastDone } from "../../collection/kept-state.js";
import { download } from "../../export/download.js";
import { formatSize, plural, t } from "../../i18n.js";
import { cullOf, decisionOf, imagesOf, SECTIONS } from "../../insight/clean-up.js";
import { pathOf, toLines, toTable } from "../../insight/lists.js";
import { CollectionView, viewOf } from "../collection/collection-view.js";
import { countSections, QueueBar } from "../collection/queue-bar.js";
import { button, element } from "../element.js";
import { icon } from "../icons.js";
import { say } from "../live.js";
import { showFailure } from "../notice-list.js";
import { addressValues, keptPlace, noteInAddress } from "../route.js";
import { listenForKeys } from "../shortcuts.js";
import { undoText } from "../undo-bar.js";
import { askAcceptAll } from "./accept-dialog.js";
import { findPlaces, reportUnmoved, showFreeSpace } from "./free-space-dialog.js";
import { ItemPanel } from "./item-panel.js";
import { keyCap } from "./shot-cards.js";

/**
 * @typedef {import("../../api/collections.js").Section} Section
 * @typedef {import("../../api/collections.js").Question} Question
 */

const SHOWN_BY_BROWSERS = new Set(["jpeg", "png", "webp", "gif", "avif", "bmp"]);
const OWN_KINDS = ["cull", "fine", "distinct", "keep"]; // decisions that this view can undo

const sectionInAddress = () => SECTIONS.find((one) => one === addressValues().get("section")) ?? "duplicates";

export class CleanUpView extends CollectionView {
  /** @type {Record<Section, Question[]>} */
  #items = { duplicates: [], bursts: [], bad_shots: [] };
  /** @type {import("../../api/collections.js").MadeDecision[]} */
  #decisions = [];
  /** @type {Set<number>} undecided images suggested for setting aside */
  #suggested = new Set();
  /** @type {Map<number, import("../../api/collections.js").Image>} */
  #records = new Map();
  /** @type {Promise<boolean|undefined>} true once the image records are loaded */
  #recordsLoaded = Promise.resolve(false);
  /** @type {Section} */
  #section = sectionInAddress();
  #index = 0;
  /** Keys may come faster than the server answers. */
  #isDeciding = false;
  #summary = element("div", { className: "view-lead" });
  #tools = element("div", { className: "view-tools" });
  #done = element("div");
  /** @type {QueueBar} */
  #queues = new QueueBar(this, (queue) => queue !== "doubtful" && this.#open(queue));
  /** @type {ItemPanel} */
  #panel = new ItemPanel({
    go: (index) => this.#go(this.#section, index),
    keep: (stay) => this.#keep(stay),
    tellDistinct: () => this.#markDistinct(),
    preview: (image) => this.preview(image),
    pictureOf: (image) => (SHOWN_BY_BROWSERS.has(image.format ?? "") && !this.#item?.shots.some(({ changed }) => changed)
      ? this.photo(image) : this.preview(image.id, { alt: image.name })),
  });

  /** @returns {import("../../api/collections.js").Question|undefined} */
  get #item() {
    return this.#items[this.#section][this.#index];
  }

  get #canUndo() {
    return OWN_KINDS.includes(lastDone(this.#decisions)?.kind ?? "");
  }

  connectedCallback() {
    super.connectedCallback();
    addEventListener("hashchange", () => keptPlace()?.view === "clean-up" && this.#open(sectionInAddress()), { signal: this.life });
    listenForKeys({ ...this.#panel.keys, a: () => this.#acceptAll(), f: () => this.#showFreeSpace(),
      u: () => this.#undo(), "Ctrl+z": () => this.#undo(),
      s: () => this.#open(SECTIONS[(SECTIONS.indexOf(this.#section) + 1) % SECTIONS.length]) }, this.life);
  }

  async load() {
    const undone = lastDone(this.#decisions);
    this.#queues.countOthers("doubtful").then(() => this.#drawDone());
    await this.#read();
    this.#resume(new Set(undone?.images));
  }

  /** The server checks the files each time. */
  async #read() {
    const { id } = this.collection;
    const how = { signal: this.life };
    const [review, decisions] = await Promise.all([this.client.cleanUpReview(id, how), this.client.decisions(id, how)]);
    this.#decisions = decisions;
    this.#suggested = new Set(review.suggested);
    this.#items = { duplicates: [], bursts: [], bad_shots: [] };
    for (const question of review.questions) { // The best shot comes first, so that it is always visible.
      question.shots.sort((a, b) => Number(b.images[0] === question.best) - Number(a.images[0] === question.best));
      this.#items[question.section].push(question);
    }
    this.#recordsLoaded = this.attempt(() => this.#loadRecords([...review.suggested, ...asideOf(decisions)]));
    return review;
  }

  /** @param {number[]} numbers */
  async #loadRecords(numbers) {
    const images = await this.imagesOf([...new Set(numbers)].filter((number) => !this.#records.has(number)));
    images.forEach((image) => this.#records.set(image.id, image));
    return true;
  }

  /** Go to the item that has one of these images, or else to the first open one. @param {Set<number>} images */
  #resume(images) {
    /** @type {((item: import("../../api/collections.js").Question) => boolean)[]} */
    const tests = [({ decided, shots }) => !decided && images.has(shots[0].images[0]),
      ({ shots }) => images.has(shots[0].images[0]), ({ decided }) => !decided, () => true];
    for (const isWanted of tests) {
      for (const section of [this.#section, ...SECTIONS]) {
        const index = this.#items[section].findIndex(isWanted);
        if (index >= 0) {
          [this.#section, this.#index] = [section, index];
          return;
        }
      }
    }
  }

  // ---- Drawing ----

  draw() {
    this.fill(element("h2", { className: "visually-hidden", tabIndex: -1 }, t("tabs.review")),
      element("div", { className: "review-head" }, this.#queues.node, this.#tools), this.#summary, this.#done, this.#panel.node);
    this.#refresh();
  }

  #refresh() {
    const hadFocus = [this.#queues.node, this.#tools].some((part) => part.contains(document.activeElement));
    const undo = this.#canUndo ? undoText({ kind: lastDone(this.#decisions)?.kind }) : t("edit.undo");
    this.#queues.draw(countSections(Object.values(this.#items).flat()), this.#section);
    if (keptPlace()?.view === "clean-up") { // A late answer may find another view in the address.
      noteInAddress({ section: this.#section });
    }
    this.#drawDone();
    this.#tools.replaceChildren(
      button("button small edits", [icon("undo", 18), t("edit.undo"), keyCap("U")], () => this.#undo(),
        { disabled: !this.#canUndo, title: undo }),
      button("button small edits", [icon("check", 18), t("cleanUp.acceptAll"), keyCap("A")], () => this.#acceptAll()),
      button("button small", [icon("folder", 18), t("cleanUp.free"), keyCap("F")], () => this.#showFreeSpace()));
    if (hadFocus) {
      this.querySelector("h2")?.focus({ preventScroll: true }); // so that Enter decides
    }
    this.#summarize();
    this.#drawItem();
  }

  /** The last question stays below, so that an answer can still be changed. */
  #drawDone() {
    const isDone = Object.values(this.#items).flat().every(({ decided }) => decided);
    this.#done.replaceChildren(isDone ? this.#queues.donePanel(t("cleanUp.allDecided")) : "");
  }

  /** Set-aside images that are still in the collection. */
  get #asideImages() {
    return [...asideOf(this.#decisions)].filter((image) => this.#records.has(image));
  }

  /** @param {Iterable<number>} images */
  #bytesOf(images) {
    return [...images].reduce((sum, image) => sum + (this.#records.get(image)?.size ?? 0), 0);
  }

  #asideText() {
    const aside = this.#asideImages;
    return plural("cleanUp.aside", aside.length, { size: formatSize(this.#bytesOf(aside)) });
  }

  async #summarize() {
    if (await this.#recordsLoaded) {
      const gained = this.#bytesOf(this.#asideImages);
      const total = gained + this.#bytesOf(this.#suggested);
      this.#summary.replaceChildren(
        element("p", {}, element("b", {}, this.#asideText()), " ", t("cleanUp.total", { size: formatSize(total) })),
        element("progress", { max: total || 1, value: gained, "aria-label": t("cleanUp.progress") }));
    }
  }

  async #drawItem() {
    const item = this.#item;
    if (!item) {
      this.#panel.showNone(this.#done.firstElementChild ? "" : t(`cleanUp.none.${this.#section}`));
    } else if (await this.attempt(() => this.#loadRecords(imagesOf(item))) && item === this.#item) {
      const shots = item.shots.map(({ images }) => images.flatMap((image) => this.#records.get(image) ?? []));
      this.#panel.show(this.#items[this.#section], this.#index, shots.filter(({ length }) => length > 0),
        new Set(item.shots.filter(({ keep }) => keep).map(({ images }) => images[0])));
    }
  }

  // ---- Navigation ----

  /** @param {Section} section @param {number} index */
  #go(section, index) {
    const count = this.#items[section].length;
    if (index < 0 || index >= Math.max(1, count)) {
      return false;
    }
    [this.#section, this.#index] = [section, index];
    this.#refresh();
    say(t(count > 0 ? `cleanUp.position.${section}` : `cleanUp.none.${section}`, { index: index + 1, count }));
    return true;
  }

  /** @param {Section} section */
  #open(section) {
    return this.#go(section, Math.max(0, this.#items[section].findIndex(({ decided }) => !decided)));
  }

  /** Go to the next open item, wrapping within the section before trying the others. */
  #advance() {
    const items = this.#items[this.#section];
    const next = items.findIndex(({ decided }, index) => index >= this.#index && !decided);
    const section = [this.#section, ...SECTIONS].find((one) => this.#items[one].some(({ decided }) => !decided));
    if (next >= 0) {
      this.#go(this.#section, next);
    } else if (section) {
      this.#open(section);
    } else {
      this.#go(this.#section, Math.max(0, Math.min(this.#index, items.length - 1)));
      say(`${t("review.done")}. ${t("cleanUp.allDecided")}`);
    }
  }

  // ---- Deciding: each decision is one step for Undo ----

  /** @param {() => Promise<unknown>} work sends a decision */
  async #step(work) {
    if (this.#isDeciding) {
      return;
    }
    this.#isDeciding = true;
    await this.attempt(async () => {
      await work();
      this.#advance();
    });
    this.#isDeciding = false;
  }

  /** @param {() => Promise<unknown>} decide changes many questions at once */
  #decideAndRead(decide) {
    return this.#step(() => decide().then(() => this.#read()));
  }

  /**
   * An answer can reveal further questions. They are fetched at the end of a section, so that keys stay quick.
   * @param {Question} item @param {import("../../insight/clean-up.js").Decision} decision
   */
  async #answer(item, decision) {
    await this.decide(decision);
    this.#decisions.push({ id: 0, text: null, undone: false, redoable: false, holds: true, continues: false, ...decision, group: null });
    const aside = asideOf(this.#decisions);
    item.decided = true;
    for (const shot of item.shots) {
      shot.keep = !aside.has(shot.images[0]);
    }
    decision.images.forEach((image) => this.#suggested.delete(image));
    if (decision.kind === "distinct") {
      this.#items.duplicates = this.#items.duplicates.filter((other) => other !== item);
    }
    if (this.#items[item.section].every(({ decided }) => decided)) {
      await this.#read();
    }
  }

  /** @param {Set<number>} stay shots of the current item */
  #keep(stay) {
    const item = this.#item;
    if (!item || item !== this.#panel.item) {
      return false;
    }
    if (item.section === "duplicates" && stay.size === 0) {
      return this.tell(t("copies.keepOne"));
    }
    return this.#step(() => this.#answer(item, decisionOf(item, stay, asideOf(this.#decisions))));
  }

  #markDistinct() {
    const item = this.#item;
    if (item?.decided && item.shots.some(({ keep }) => !keep)) {
      return this.tell(t("cleanUp.keepAllFirst"));
    }
    return item && item === this.#panel.item
      && this.#step(() => this.#answer(item, { kind: "distinct", images: imagesOf(item) }));
  }

  async #acceptAll() {
    if (this.#isDeciding) {
      return;
    }
    this.#isDeciding = true;
    this.#summary.append(element("p", { className: "hint", role: "status" }, t("cleanUp.verifying")));
    const counts = await this.attempt(() => this.client.cleanUp(this.collection.id, { signal: this.life }));
    this.#isDeciding = false;
    this.#summarize();
    if (counts && SECTIONS.every((section) => counts.suggested[section].images === 0)) {
      this.tell(t("cleanUp.noSuggestions"));
      return;
    }
    const sections = counts && await askAcceptAll(counts);
    if (sections) {
      await this.#decideAndRead(() => this.change((id, revision) => this.client.acceptCleanUp(id, revision, sections)));
    }
  }

  async #undo() {
    if (this.#canUndo && !this.#isDeciding) {
      this.#isDeciding = true;
      await this.undo(lastDone(this.#decisions)?.id);
      this.#isDeciding = false;
    }
  }

  // ---- Freeing space ----

  async #showFreeSpace() {
    const aside = await this.#recordsLoaded ? this.#asideImages : [];
    const places = await this.attempt(() => findPlaces(this));
    if (places === undefined || document.querySelector("dialog[open]")) {
      return;
    }
    if (aside.length === 0 && !places) {
      this.tell(t("cleanUp.nothingAside"));
      return;
    }
    showFreeSpace(this.collection, { summary: this.#asideText(), count: aside.length, places,
      move: (order) => this.#move(order), attempt: (work) => this.attempt(work),
      save: (kind) => this.attempt(() => this.#save(kind)),
      restore: () => this.#decideAndRead(() => this.decide(cullOf(aside.map((image) => [image, image])))) });
  }

  /** Move the set-aside photos out of the folder, or back. @param {import("../../api/collections.js").MoveOrder} order */
  async #move(order) {
    const { id } = this.collection;
    this.#summary.append(element("p", { className: "hint", role: "status" }, t("cleanUp.moving")));
    // The server checks each file itself, so background work must not make the request fail.
    const outcome = await this.client.movePhotos(id, "*", order).finally(() => this.#summarize());
    if (outcome.job) {
      await this.client.waitForJob(await this.client.job(outcome.job));
    }
    this.#records.clear();
    this.forgetImages();
    this.whole.catchUp();
    await this.reload();
    const words = order.back ? "movedBack" : order.place === "bin" ? "movedToBin" : "movedToFolder";
    this.tell(plural(`cleanUp.${words}`, outcome.photos, { folder: order.place }), order.back || !outcome.photos ? {}
      : { label: t("cleanUp.moveBack"), act: () => this.attempt(() => this.#move({ ...order, back: true })) });
    if (outcome.failed > 0) {
      reportUnmoved(outcome, "cleanUp.notMoved");
    }
  }

  /** Export the set-aside images whose files are unchanged. @param {"csv"|"txt"|"zip"} kind */
  async #save(kind) {
    const { questions, removable: rows } = await this.#read();
    await this.#loadRecords(rows.flatMap(({ image, instead }) => [image, instead || image]));
    const heldBack = this.#asideImages.length - rows.length;
    this.#resume(new Set(questions.filter(({ shots }) => shots.some(({ changed }) => changed)).flatMap(imagesOf)));
    this.#refresh();
    if (heldBack > 0) {
      showFailure(() => ({ text: plural("cleanUp.heldBack", heldBack) }));
    }
    if (rows.length === 0) {
      return;
    }
    if (kind === "zip") {
      await this.exportImages(rows.map(({ image }) => String(image)), t("cleanUp.fileName"));
      return;
    }
    /** @type {(id: number) => string} */
    const path = (id) => (id ? pathOf(this.collection, this.#records.get(id) ?? { name: "" }) : "");
    const text = kind === "txt" ? toLines(rows.map(({ image }) => path(image)))
      : toTable(["path", "size_bytes", "kept_instead"],
        rows.map(({ image, instead }) => [path(image), this.#bytesOf([image]), path(instead)]));
    download(new Blob([text], { type: kind === "txt" ? "text/plain" : "text/csv" }), `${t("cleanUp.fileName")}.${kind}`);
  }
}

customElements.define("ic-clean-up", CleanUpView);
export const show = viewOf(CleanUpView);
