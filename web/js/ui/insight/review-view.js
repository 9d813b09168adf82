// <ic-review>: asks about the doubtful photos of the grouping that is shown. The user's own groups learn from each
// answer, and can also be checked group by group.

import { criterionName } from "../../collection/criterion.js";
import { Review } from "../../collection/review.js";
import { formatNumber, plural, t } from "../../i18n.js";
import { CollectionView, viewOf } from "../collection/collection-view.js";
import { QueueBar } from "../collection/queue-bar.js";
import { button, element } from "../element.js";
import { tickGrid } from "../export-dialog.js";
import { groupingsOf } from "../group-by.js";
import { icon } from "../icons.js";
import { say } from "../live.js";
import { askClass, askToMerge } from "../move-dialog.js";
import { askMyGroups } from "../my-groups.js";
import { hasFailure, reportFailure } from "../notice-list.js";
import { addressValues, FOLLOWERS, keptPlace, noteInAddress } from "../route.js";
import { askName } from "../sheet.js";
import { listenForKeys } from "../shortcuts.js";
import { storyOf, undoText } from "../undo-bar.js";

/**
 * @typedef {import("../../api/collections.js").ClassQuestion} Question
 * @typedef {import("../../api/collections.js").Decision} Decision
 * @typedef {import("../../collection/review.js").Answer} Answer
 * @typedef {() => (HTMLElement|false)[]} Panel draws one question, with the classes' present names
 */

const TABS = ["images", "grid", "pairs", "unsorted"];
const PRELOADED = 3; // questions
const GRID_IMAGES = 40;
const EXAMPLES = 4;
const PART_EXAMPLES = 12;
/** @type {Record<string, string>} */
const KEY_SIGNS = { ArrowRight: "→", Backspace: "⌫", Enter: "↵", Delete: "Del" };

const tabInAddress = () => TABS.find((tab) => tab === addressValues().get("mode")) ?? TABS[0];

/** An estimate is never 100 %. @param {number} chance */
const formatChance = (chance) => formatNumber(Math.min(chance, 0.99), { style: "percent" });

/** A button that its key presses. @type {(key: string, words: string, act: () => unknown, style?: string) => HTMLElement} */
const keyButton = (key, words, act, style = "edits") => button(`button ${style}`,
  [element("kbd", { "aria-hidden": true }, KEY_SIGNS[key] ?? key), words], act, { "aria-keyshortcuts": key });

/** @param {...(HTMLElement|false)} buttons */
const tools = (...buttons) => element("div", { className: "view-tools" }, ...buttons);

class ReviewView extends CollectionView {
  #review = /** @type {Review} */ (/** @type {unknown} */ (null)); // until there are groups
  #tab = tabInAddress();
  #group = -1; // the class of the grid
  /** @type {Panel|null} null while it is loading */
  #panel = null;
  /** @type {number|null} the image that the panel asks about, if it is a single one */
  #asked = null;
  #seen = 0; // how much of others' work the panel reflects
  #turn = 0; // counts the panels, so that a late one is dropped
  /** @type {Map<number, HTMLImageElement>} */
  #photos = new Map();
  #asksAll = false; // The user goes on after the doubtful photos.
  /** @type {QueueBar} */
  #queues = new QueueBar(this, (queue) => {
    queue === "doubtful" && this.#next("images");
    return queue === "doubtful";
  });
  #tabs = element("div", { className: "review-modes", role: "group" });
  #undoButton = element("span");
  #progress = element("p", { className: "review-progress" });
  #last = element("p", { className: "hint review-last success" });
  #body = element("div", { className: "review-body", tabIndex: -1 });

  connectedCallback() {
    super.connectedCallback();
    const signal = this.life;
    listenForKeys({ "Ctrl+z": () => !document.querySelector("dialog[open]") && this.#undo() }, signal);
    addEventListener("keydown", (event) => this.#onKey(event), { signal });
    addEventListener("hashchange", () => keptPlace()?.view === "review" && this.#review?.learns && this.#tab !== tabInAddress()
      && this.#next(tabInAddress()), { signal });
    addEventListener("beforeunload", (event) => this.#review?.waiting.length && event.preventDefault(), { signal });
    // The second click of a double click would answer the next question, which the user has not seen.
    this.#body.addEventListener("click", (event) => {
      if (event.detail > 1 && /** @type {Element} */ (event.target).closest("button, a")) {
        event.preventDefault();
        event.stopPropagation();
      }
    }, { signal, capture: true });
    this.whole.addEventListener("change", (event) => this.#follow(/** @type {CustomEvent} */ (event).detail), { signal });
    this.whole.addEventListener("grouping", () => this.reload(), { signal });
    signal.addEventListener("abort", () => this.whole.catchUp());
  }

  async load() {
    const { whole } = this;
    const counted = this.#queues.countOthers("sections");
    if (whole.grouping.due) {
      this.#review = /** @type {Review} */ (/** @type {unknown} */ (null));
      return;
    }
    const review = await new Review(whole).refresh();
    review.addEventListener("change", () => this.#drawState(), { signal: this.life });
    [this.#review, this.#panel] = [review, null];
    this.#tab = review.learns ? this.#tab : TABS[0]; // Only groups that learn have the others.
    if (review.doubts.length === 0 && !review.learns) {
      await counted;
      this.life.throwIfAborted();
      this.#queues.next && location.replace(this.#queues.addressOf(this.#queues.next));
    }
  }

  draw() {
    const heading = element("h2", { className: "visually-hidden" }, t("tabs.review"));
    if (!this.#review) {
      this.fill(heading, element("p", { className: "view-empty" }, t("kept.comes")));
      return;
    }
    this.#tabs.replaceChildren(...TABS.map((tab) => button("jump", "", () => this.#next(tab))));
    this.#undoButton = keyButton("Backspace", t("edit.undo"), () => this.#undo(), "small edits");
    this.fill(heading, element("div", { className: "review-head" }, this.#queues.node, this.#progress, this.#tabs, this.#undoButton),
      this.#body, this.#last);
    this.#panel ? this.#show(this.#panel) : this.#next();
  }

  /** @param {number} id @param {number[]} others those to browse */
  #enlarge(id, others = [id]) {
    return this.attempt(async () => {
      const found = await this.imagesOf(others);
      found.filter((one) => one.id === id).forEach((one) => this.showPicture(one, found));
    });
  }

  /** @param {string} title @param {number[]} images */
  #examples(title, images) {
    return element("figure", { className: "doubt-examples" }, element("figcaption", { title }, title),
      ...images.map((id, i) => button("", this.preview(id), () => this.#enlarge(id, images), { "aria-label": `${title}: ${i + 1}` })));
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const { key, target, ctrlKey, metaKey, altKey, repeat, defaultPrevented } = event;
    const ownsKey = `select, input:not([type=checkbox])${key === "Enter" ? ", a, button" : ""}`;
    if (ctrlKey || metaKey || altKey || repeat || defaultPrevented || /** @type {Element} */ (target).closest(ownsKey)
      || document.querySelector("dialog[open], :popover-open")) {
      return;
    }
    const isTyping = /^[\p{L}4-9]$/u.test(key); // The letter goes on into the field that it opens.
    const control = [...this.querySelectorAll("button")].find(({ ariaKeyShortcuts }) => ariaKeyShortcuts === (isTyping ? "/" : key));
    if (control?.checkVisibility() && !control.closest("[inert]")) {
      control.click();
      isTyping || event.preventDefault();
    }
  }

  // ---- From one question to the next ----

  /** Show what has changed outside this view. The question stays if it is still open. @param {{kind: string, news?: object}} change */
  #follow({ kind, news }) {
    const review = this.#review;
    if (!review) {
      this.ariaBusy !== "true" && this.reload();
      return;
    }
    if (kind === "decided") {
      this.#drawState();
      return;
    }
    const story = ["undo", "elsewhere"].includes(kind) && storyOf(this.whole, kind, news);
    story && this.#note(story.text);
    const turn = this.#turn;
    this.attempt(async () => {
      await review.refresh({ wholly: true });
      const isTicking = this.#body.querySelector("ic-virtual-grid") && review.classOf(this.#group) !== undefined;
      if (turn !== this.#turn || review !== this.#review || !this.#panel || (isTicking && !hasFailure())) {
        return;
      }
      const open = this.#tab === "images" && review.questions.find(({ image }) => image === this.#asked);
      open ? this.#show(this.#imagePanel(open) ?? null) : this.#next();
    });
  }

  /** Update what surrounds the question, and preload the pictures of the next ones. */
  #drawState() {
    const { state: { images, confirmed, pairs, unsorted }, doubts, learns, steps } = this.#review;
    const questions = this.#questions;
    const step = steps.at(-1);
    const undo = step ? t("edit.undoWhat", { what: step.words }) : undoText(this.whole.lastAction);
    this.#queues.draw({ doubtful: doubts.length }, "doubtful");
    this.#progress.textContent = [t("review.of", { name: criterionName(this.whole.grouping.settings) }),
      learns && t("review.confirmed", { confirmed, images })].filter(Boolean).join("\n");
    this.#tabs.hidden = !learns;
    if (keptPlace()?.view === "review" && !this.life.aborted) {
      noteInAddress({ mode: this.#tab === TABS[0] ? null : this.#tab });
    }
    [null, null, pairs.length, unsorted].forEach((count, i) => Object.assign(this.#tabs.children[i], { hidden: count === 0 && TABS[i] !== this.#tab,
      textContent: t(`review.tab.${TABS[i]}`) + (count ? ` (${count})` : ""), ariaPressed: TABS[i] === this.#tab }));
    Object.assign(this.#undoButton, { disabled: !step && !this.whole.canUndo, title: undo });
    this.#photos = new Map(questions.slice(0, PRELOADED + 1).map(({ image }) => [image, this.#photoOf(image)]));
  }

  get #questions() {
    return this.#asksAll ? this.#review.questions : this.#review.doubts;
  }

  /** @param {number} id */
  #photoOf(id) {
    return this.#photos.get(id) ?? Object.assign(this.photo({ id, name: "" }), { loading: "eager" });
  }

  /** @param {Panel|null} panel */
  #show(panel) {
    const wasChoosing = this.#body.querySelector("select:focus");
    this.#seen = panel === this.#panel ? this.#seen : this.#review.seen;
    this.#panel = panel;
    this.ariaBusy = String(!panel);
    if (panel) {
      this.#body.replaceChildren(...panel().filter((node) => node !== false));
      ((wasChoosing && this.#body.querySelector("select")) || this.#body).focus({ preventScroll: true });
    } else {
      this.#body.querySelectorAll("button, ic-virtual-grid").forEach((node) => node.setAttribute("inert", ""));
    }
    this.#drawState();
  }

  /** Show the next question of a tab; at once if it is in hand. */
  #next(tab = this.#tab) {
    this.#tab = tab;
    this.#turn++;
    const panel = tab === "images" && this.#imagePanel();
    panel ? this.#show(panel) : this.#fetchNext();
  }

  /** Show a question once the server has learnt from all answers. @param {() => Promise<Panel|undefined>} [load] */
  #fetchNext(load = () => this.#load()) {
    const turn = ++this.#turn;
    this.#show(null);
    this.attempt(async () => {
      await this.#review.refresh();
      const panel = turn === this.#turn && await load();
      if (turn === this.#turn && this.isConnected) {
        this.#show(panel || (() => this.#nothingLeft()));
        scrollTo(0, 0);
      }
    });
  }

  async #load() {
    return this.#tab === "images" ? this.#imagePanel() : this.#tab === "grid" ? this.#gridPanel()
      : this.#tab === "pairs" ? this.#pairPanel() : this.#unsortedPanel();
  }

  /** Resolves when it is saved or has failed. @param {Answer} answer */
  async #save(answer) {
    const { words } = answer;
    const note = this.#note(words);
    try {
      const { followers = [] } = await this.#review.decide(answer, this.#seen);
      if (followers.length > 0) {
        note.append(". ", element("a", { href: `#${this.whole.address}?group=${FOLLOWERS}`,
          onclick: () => this.whole.showFollowers(followers) }, plural("review.followers", followers.length)));
      }
    } catch (error) {
      note.remove();
      reportFailure(error, { what: t("review.failed", { what: words }) });
    }
  }

  /** @param {string} words */
  #note(words) {
    const note = element("span", {}, words);
    this.#last.replaceChildren(note);
    say(words);
    return note;
  }

  /** @param {Decision} decision @param {string} words @param {Question} [question] */
  #answer(decision, words, question) {
    this.#save({ decision, words, question });
    question ? this.#next() : this.#fetchNext();
  }

  /** Before the steps of this visit come those of the collection, as in "Groups". */
  async #undo() {
    const { whole } = this;
    const step = this.#review?.steps.at(-1);
    if (!step) {
      whole.canUndo && !whole.isReadOnly ? whole.undo() : this.#note(t("edit.nothingToUndo"));
      return;
    }
    this.#last.replaceChildren();
    const undone = this.#review.undo();
    this.#review.steps.length === 0 && whole.catchUp(); // Its last step may be the one that is undone now.
    step.question ? this.#next("images") : this.#fetchNext();
    try {
      await undone;
      this.#last.hasChildNodes() || this.#note(t("review.undone"));
    } catch (error) {
      reportFailure(error, { what: t("review.failed", { what: t("edit.undo") }) });
      step.question?.image === this.#asked && this.#next();
    }
  }

  /** @param {number|string} key */
  #skipButton(key) {
    return keyButton("ArrowRight", t("review.skip"), () => {
      this.#review.skipped.add(key);
      this.#next();
    }, "");
  }

  #nothingLeft() {
    const { skipped, questions, learns } = this.#review;
    const { whole } = this;
    /** @type {(words: string, act: () => void) => HTMLElement} */
    const goOn = (words, act) => button("button", t(words), () => {
      act();
      this.#next();
    });
    const again = skipped.size > 0 && goOn("review.again", () => skipped.clear());
    if (this.#tab !== "images" && (again || this.#questions.length > 0)) {
      return [element("p", { className: "view-empty" }, t("review.nothingHere"), " ", again)];
    }
    this.#tab = "images";
    return [this.#queues.donePanel(t("review.doneWhy"), again, questions.length > 0 && goOn("review.goOn", () => { this.#asksAll = true; }),
      !learns && !whole.mine && !whole.isReadOnly && !whole.byEvent && button("button", t("mine.take"), () => askMyGroups(groupingsOf(whole).starts)),
      whole.asideCount > 0 && element("a", { className: "button", href: `#${whole.address}/clean-up` }, plural("kept.asideCount", whole.asideCount)))];
  }

  // ---- Classes ----

  /** @param {number} group */
  #nameOf(group) {
    return this.#review.classOf(group)?.name || t("cluster.untitled");
  }

  /** @param {number} group @param {boolean} hasKey */
  #renameButton(group, hasKey) {
    const title = t("edit.renameGroup", { title: this.#nameOf(group) });
    return button("icon-button edits", icon("pencil", 18), async () => {
      const text = await askName({ title, submit: t("edit.rename"), value: this.#nameOf(group) });
      const twin = this.#review.state.classes.find(({ id, name }) => id !== group && name.toLowerCase() === text?.toLowerCase());
      const turn = this.#turn;
      if (twin) {
        await askToMerge(twin.name) && this.#merge(twin.id, group);
      } else if (text && text !== this.#nameOf(group)) {
        await this.#save({ decision: { kind: "name", group, text }, words: t("edit.renamed", { title: text }) });
        turn === this.#turn && this.#show(this.#panel);
      }
    }, { title, "aria-label": title, ...(hasKey && { "aria-keyshortcuts": "F2" }) });
  }

  /** @param {number} group keeps its name @param {number} other */
  #merge(group, other) {
    this.#answer({ kind: "gather", group, groups: [other] }, plural("edit.merged", 1, { title: this.#nameOf(group) }));
  }

  /**
   * A class with its examples, on a number key.
   * @param {number} group @param {number} index @param {string} detail @param {() => unknown} choose @param {number} [asked] no example
   */
  #classCard(group, index, detail, choose, asked) {
    const label = this.#nameOf(group);
    const choice = Object.assign(keyButton(String(index + 1), "", choose, "review-choice"), { disabled: this.whole.isReadOnly });
    choice.append(element("b", {}, label), " ", element("span", { className: "hint" }, detail));
    return element("div", { className: "review-class" }, choice, this.#renameButton(group, index === 0),
      this.#examples(t("review.typical", { label }), this.#review.classOf(group)?.examples.filter((id) => id !== asked).slice(0, EXAMPLES) ?? []));
  }

  /** Images to untick, and a button that takes the rest. @param {number[]} images @param {string} words @param {(ticked: number[]) => unknown} take */
  async #ticks(images, words, take) {
    const leftOut = new Set();
    const ticked = () => images.filter((id) => !leftOut.has(String(id)));
    const submit = keyButton("Enter", words, () => take(ticked()), "primary edits");
    const count = () => {
      submit.lastChild?.replaceWith(plural(words, ticked().length));
      submit.toggleAttribute("disabled", ticked().length === 0);
    };
    await this.whole.loadImages(images.map(String));
    const grid = tickGrid(this.whole.images, leftOut, count);
    grid.configure({ label: t("cluster.photos"), minColumn: (width) => (width < 600 ? 100 : 150) });
    grid.items = images.map(String);
    count();
    return { grid, submit };
  }

  /** @param {number[]} images */
  async #makeClass(images) {
    const text = await askName({ title: plural("review.makeClass", images.length), submit: t("edit.makeIt"), taken: this.#review.names });
    text && this.#answer({ kind: "split", text, images }, plural("edit.moved", images.length, { title: text }));
  }

  // ---- The kinds of questions ----

  /** @param {Question} [question] @returns {Panel|undefined} */
  #imagePanel(question = this.#questions[0]) {
    this.#asked = question?.image ?? null;
    if (!question) {
      return undefined;
    }
    const { image, now } = question;
    const likely = question.likely.filter(({ group }) => this.#review.classOf(group));
    const photo = this.#photoOf(image);
    /** @type {(one: Question["likely"][0]) => string} */
    const detailOf = ({ group, chance }) => (chance === undefined ? t(group === now ? "review.now" : "review.closer") : formatChance(chance));
    /** @type {(where: Partial<Decision>, title: string) => void} */
    const answer = (where, title) => this.#answer({ kind: where.group === (now ?? -1) && !this.#review.learns ? "fits" : "gather", images: [image], ...where },
      t("review.answered", { title }), question);
    const type = async () => {
      const text = await askClass(element("span", { className: "class-question" }, this.preview(image), t("review.which")), this.#review.names);
      text && answer({ into: "new", text }, text);
    };
    say(`${t("review.which")} ${likely.map((one, i) => `${i + 1}: ${this.#nameOf(one.group)}, ${detailOf(one)}.`).join(" ")}`, { also: true });
    return () => {
      const choices = element("div", { className: "review-choices", inert: !photo.complete && !photo.naturalWidth },
        element("h3", {}, t("review.which")),
        ...likely.map(({ group }, i) => this.#classCard(group, i, detailOf(likely[i]), () => answer({ group }, this.#nameOf(group)), image)),
        tools(keyButton("/", t("review.another"), type), keyButton("0", t("review.none"), () => answer({ into: "none" }, t("review.none"))),
          keyButton("Delete", t("cleanUp.setAside"), () => answer({ kind: "cull" }, t("cleanUp.setAside"))), this.#skipButton(image)),
        element("p", { className: "hint keys-hint edits" }, t("review.keys")));
      photo.onload = photo.onerror = () => choices.removeAttribute("inert"); // Nobody can judge a picture before it shows.
      return [element("div", { className: "review-question", "data-image": image },
        button("doubt-picture", photo, () => this.#enlarge(image), { "aria-label": t("review.enlarge") }), choices)];
    };
  }

  /** @returns {Promise<Panel|undefined>} */
  async #gridPanel() {
    const review = this.#review;
    const group = (review.classOf(this.#group) ?? review.state.classes[0])?.id;
    if (group === undefined) {
      return undefined;
    }
    this.#group = group;
    const members = (await this.client.review(this.whole.id, { grouping: this.whole.grouping.id, group, limit: GRID_IMAGES }))
      .questions.map(({ image }) => image);
    const { grid, submit } = await this.#ticks(members, "review.confirm", (images) => {
      this.#save({ decision: { kind: "gather", group, images }, doubted: members.filter((image) => !images.includes(image)),
        words: t("review.answered", { title: `${this.#nameOf(group)} (${images.length})` }) });
      this.#fetchNext();
    });
    const open = (/** @type {number} */ id) => {
      this.#group = id;
      this.#next();
    };
    const ids = review.state.classes.map(({ id }) => id);
    return () => [
      tools(element("select", { className: "select", "aria-label": t("lightbox.group"), onchange: (/** @type {any} */ { target }) => open(Number(target.value)) },
        ...review.state.classes.map(({ id, size, confirmed }) =>
          element("option", { value: id, selected: id === group }, `${this.#nameOf(id)} (${confirmed}/${size})`))),
      this.#renameButton(group, true),
      Number(review.classOf(group)?.size) > 1 && button("button edits", t("review.split"), () => this.#fetchNext(() => this.#splitPanel(group)))),
      element("p", { className: "hint" }, t(members.length > 0 ? "review.untick" : "review.nothingHere")), grid,
      tools(members.length > 0 && submit, keyButton("ArrowRight", t("review.nextClass"), () => open(ids[ids.indexOf(group) + 1] ?? ids[0]), ""))];
  }

  /** @param {number} group @returns {Promise<Panel|undefined>} */
  async #splitPanel(group) {
    const [stay, leave] = await this.client.reviewParts(this.whole.id, { grouping: this.whole.grouping.id, group });
    /** @type {(title: string, images: number[]) => HTMLElement} */
    const part = (title, images) => this.#examples(`${title} (${images.length})`, images.slice(0, PART_EXAMPLES));
    return leave && (() => [element("div", { className: "review-pair" }, part(this.#nameOf(group), stay), part(t("edit.newGroup"), leave)),
      tools(keyButton("Enter", plural("review.makeClass", leave.length), () => this.#makeClass(leave), "primary"),
        button("button", t("edit.cancel"), () => this.#next()))]);
  }

  /** @returns {Panel|undefined} */
  #pairPanel() {
    const review = this.#review;
    const pair = review.state.pairs.find((one) => !review.skipped.has(one.join()));
    pair && say(`${t("review.same")} ${pair.map((group, i) => `${i + 1}: ${this.#nameOf(group)}.`).join(" ")}`, { also: true });
    return pair && (() => [element("p", {}, t("review.same")),
      element("div", { className: "review-pair" }, ...pair.map((group, i) =>
        this.#classCard(group, i, plural("wall.photos", review.classOf(group)?.size), () => this.#merge(group, pair[1 - i])))),
      tools(keyButton("0", t("review.differ"), () => this.#answer({ kind: "differ", group: pair[0], groups: [pair[1]] }, t("kept.noted.differ"))),
        this.#skipButton(pair.join()))]);
  }

  /** @returns {Promise<Panel|undefined>} */
  async #unsortedPanel() {
    const parts = await this.client.reviewParts(this.whole.id, { grouping: this.whole.grouping.id });
    const part = parts.find(([first]) => !this.#review.skipped.has(`part ${first}`));
    if (!part) {
      return undefined;
    }
    const { grid, submit } = await this.#ticks(part, "review.makeClass", (images) => this.#makeClass(images));
    return () => [element("p", {}, t("review.unsorted")), grid, tools(submit, this.#skipButton(`part ${part[0]}`))];
  }
}

customElements.define("ic-review", ReviewView);

export const show = viewOf(ReviewView);
