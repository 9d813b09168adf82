// <ic-search>: searches a collection by text, similarity and metadata.

import { models } from "../../api/models.js";
import { capitalised } from "../../collection/group.js";
import { formatLength, language, plural, t } from "../../i18n.js";
import { acceptedTypes } from "../../images/file-types.js";
import { filesOfInput } from "../../images/files.js";
import { isRunning, isSameOrder, Refinement } from "../../insight/refinement.js";
import { filtersOf } from "../../insight/words.js";
import { CollectionView, viewOf } from "../collection/collection-view.js";
import { WorkBar } from "../collection/work-bar.js";
import { countText } from "../count-text.js";
import { button, element } from "../element.js";
import { icon } from "../icons.js";
import { say } from "../live.js";
import { disclosure } from "../menu.js";
import { chooseModel } from "../model-dialog.js";
import { focusedIn } from "../photo-grid.js";
import { FilterChips } from "./filter-chips.js";
import { addressWith, keptPlace, viewValues } from "../route.js";
import { isEmpty, SearchFilters } from "./search-filters.js";
import { selectIn } from "../selection.js";
import { VirtualGrid } from "../virtual-grid.js";

/**
 * @typedef {import("../../api/collections.js").Hit} Image
 * @typedef {import("../../api/collections.js").Facet} Facet
 * @typedef {{found: number, total: number, images: Image[], next: string|null,
 *   facets?: import("../../api/collections.js").Facets, unknownWords?: string[], pending?: number,
 *   understood?: import("../../api/collections.js").SearchFilter[], matching?: number, isByDate?: boolean,
 *   content?: string, hasMore?: boolean, hasWeaker?: boolean}} Page
 * @typedef {{name: string, images: number[]}|{name: string, file: File, picture: string}} Example images
 *   of the collection, or a file and its preview URL
 */

const TYPING_MS = 250;
const PAGE = 500;
const HITS_STEP = 200; // results per "Show more"
const MAX_HITS = 10000; // the server's limit
const HEADING_PX = 44;
/** @type {{limit: number, weaker: true|"fill"}} */
const FIRST_REACH = { limit: HITS_STEP, weaker: "fill" };

/** A heading wherever the matches become less certain. @param {Image[]} images */
function headingsOf(images) {
  return images.flatMap(({ match = "confident" }, start) => {
    if (match === (images[start - 1]?.match ?? "confident")) {
      return [];
    }
    const text = t(match === "unfiltered" ? "find.unfiltered" : start > 0 ? "find.weaker" : "find.closest");
    return [{ start, height: HEADING_PX, render: () => element("div", { className: "grid-heading" }, text) }];
  });
}

export class SearchView extends CollectionView {
  hasActions = true;
  #words = "";
  /** @type {Example|null} the query of a similarity search */
  #example = null;
  /** @type {Page} */
  #page = { found: 0, total: 0, images: [], next: null };
  #isStale = false; // the results are those of an earlier query
  #address = ""; // the URL of the current results
  #asked = new AbortController();
  #timer = 0;
  #refinement = new Refinement();
  #refreshTimer = 0;
  /** @type {Page|null} improved results, held back while the user interacts */
  #better = null;
  #hasTextModel = true; // assumed until the server refuses
  #offersTextModel = false; // whether the server offers a text model
  /** @type {{tags: Facet, colours: Facet}|undefined} facets of all images, loaded for text search */
  #facets;
  #reach = FIRST_REACH;
  #showMore = button("button", "", () => this.#loadMoreHits(), { hidden: true });
  #takesWeaker = /** @type {HTMLInputElement} */ (element("input", { type: "checkbox", onchange: () => this.actions.noteShown() }));
  #weakerLine = element("label", { className: "check hint find-weaker", hidden: true });
  #count = element("p", { className: "found", role: "status" });
  #note = element("p", { className: "hint find-note" });
  #unknown = element("p", { className: "hint find-unknown" });
  #pending = element("span", { className: "hint find-pending" });
  #showBetter = button("button small", "", () => this.#takeBetter(), { hidden: true });
  #empty = element("p", { className: "view-empty", hidden: true });
  #progress = new WorkBar();
  #likeness = element("p", { className: "likeness", hidden: true });
  #chips = new FilterChips((words) => {
    this.findWords(words);
    this.querySelector("h2")?.focus();
  });
  #more = element("div", { className: "more find-more" }, this.#showMore);
  #grid = new VirtualGrid();
  #filters = new SearchFilters((image) => this.preview(image), () => this.#later());
  #observer = new IntersectionObserver(([{ isIntersecting }]) => isIntersecting && this.#loadNextPage(),
    { rootMargin: "800px" });

  #field;

  /** @param {HTMLInputElement} field the search field of the bar */
  constructor(field) {
    super();
    this.#field = field;
    const order = () => this.#grid.items.map(({ id }) => String(id));
    selectIn(this.#grid, { kind: "image", selection: this.selection, order,
      open: (id) => this.#open(Number(id)), selectAll: () => this.actions.selectAll() });
    this.selection.addEventListener("change", () => this.#grid.markAll());
  }

  shown() {
    const images = this.#isStale ? [] : this.#page.images;
    const idsOf = (/** @type {Image[]} */ some) => some.map(({ id }) => String(id));
    return { ids: idsOf(images), matches: idsOf(images.filter(({ match }) => match !== "weak" || this.#takesWeaker.checked)),
      title: capitalised(this.#words), focused: focusedIn(this.#grid), complete: () => this.#loadAll() };
  }

  connectedCallback() {
    super.connectedCallback();
    this.#observer.observe(this.#more);
    this.#field.addEventListener("input", () => this.#type(this.#field.value), { signal: this.life });
    addEventListener("hashchange", () => {
      const place = keptPlace();
      if (place?.id === this.collection.id && place.view === "search" && location.hash !== this.#address) {
        clearTimeout(this.#timer);
        this.reload();
      }
    }, { signal: this.life });
    this.whole.addEventListener("change", (event) => {
      if (this.#isAffectedBy(/** @type {CustomEvent} */ (event).detail.kind)) {
        this.#repeat();
      } else if (this.whole.count !== this.collection.images) { // An import has brought more photos.
        this.collection.images = this.whole.count;
        this.#refresh();
      }
    }, { signal: this.life });
    this.whole.addEventListener("background", () => {
      this.#writeStatus();
      if (!this.#page.pending) { // Pending results refresh themselves.
        this.#refresh();
      }
    }, { signal: this.life });
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.#observer.disconnect();
    this.#asked.abort();
    clearTimeout(this.#timer);
    clearTimeout(this.#refreshTimer);
  }

  /** Search by an image of the collection. @param {number} image */
  async findLike(image) {
    const [{ name }] = await this.imagesOf([image]);
    return this.#findLike({ name, images: [image] });
  }

  /**
   * Search by the first chosen, pasted or dropped file.
   * @param {Promise<{files: {file: File, path: string}[]}>} found
   */
  async takeFiles(found) {
    const [first] = (await found).files;
    return first && this.#findLike({ name: first.path, file: first.file,
      picture: URL.createObjectURL(first.file) });
  }

  /** @param {Example} example */
  async #findLike(example) {
    this.#setExample(example);
    this.#field.value = this.#words = "";
    this.draw();
    const searched = this.#search();
    const { signal } = this.#asked;
    if (!await searched && !signal.aborted && "file" in example) { // The file may not be an image.
      this.#setExample(null);
      await this.#search();
    }
    this.querySelector("h2")?.focus();
    scrollTo(0, 0);
  }

  /** @param {Example|null} example */
  #setExample(example) {
    if (this.#example && "picture" in this.#example) {
      URL.revokeObjectURL(this.#example.picture);
    }
    this.#example = example;
  }

  /** The query is in the URL, so that reloads, bookmarks and links work. */
  async load() {
    const { like: numbers = "", words = "", ...filters } = viewValues();
    if (this.#address || !this.#field.value || !this.#field.matches(":focus")) { // Keep what was typed while the view loaded.
      this.#field.value = words;
    }
    this.#address = location.hash;
    this.#words = this.#field.value.trim();
    this.#filters.values = filters;
    const like = await this.imagesOf(numbers.split(",").map(Number).filter(Boolean));
    const group = like.length > 1 ? this.whole.cluster(String(like[0].group)) : null;
    this.#setExample(like.length === 0 ? null
      : { name: group?.title || like[0].name, images: like.map(({ id }) => id) });
    await this.#loadFirstPage();
  }

  #keepAddress() {
    const like = this.#example && "images" in this.#example ? this.#example.images.join() : "";
    const values = { like, words: this.#words, ...this.#filters.values };
    history.replaceState(history.state, "", addressWith(Object.fromEntries(Object.entries(values).filter(([, value]) => value))));
    this.#address = location.hash;
  }

  draw() {
    const file = element("input", { type: "file", accept: acceptedTypes(), hidden: true,
      onchange: (/** @type {any} */ { target }) =>
        this.takeFiles(Promise.resolve({ files: filesOfInput(target.files) })) });
    this.#filters.draw();
    this.#grid.className = "photos finds";
    this.#grid.configure({ role: "list", label: t("find.results"), gap: 4,
      minColumn: (/** @type {number} */ width) => (width < 480 ? 104 : 168),
      rowHeight: (/** @type {number} */ width) => width,
      key: ({ id }) => String(id), version: ({ line }) => line ?? "", render: (image) => this.#cell(image),
      headings: headingsOf,
      mark: (cell, { id }) => {
        const selected = this.selection.has(String(id));
        cell.classList.toggle("selected", selected);
        cell.querySelector(".tick")?.setAttribute("aria-checked", String(selected));
      } });
    this.#weakerLine.replaceChildren(this.#takesWeaker, t("find.withWeaker"));
    this.fill(
      element("h2", { className: "visually-hidden", tabIndex: -1 }, t("find.title")),
      element("div", { className: "find-status" }, this.#chips.node, this.#likeness, this.#count, this.#pending, this.#weakerLine,
        this.#showBetter, element("span", { className: "toolbar-actions" },
          this.viewButtons({ room: [0, 2] }),
          button("icon-button", icon("camera"), () => file.click(),
            { "aria-label": t("find.byPicture"), title: t("find.byPicture") }), file,
          disclosure(t("find.filters"), this.#filters.node))),
      this.#filters.node, this.#note, this.#unknown,
      this.#empty, this.#grid, this.#more, this.#progress.node);
    this.#write();
  }

  // ---- Requests ----

  /** @param {string} words */
  #type(words) {
    this.#words = words.trim();
    this.#setExample(null);
    this.#later();
  }

  /** Search at once, with the same filters. @param {string} words */
  findWords(words) {
    this.#field.value = this.#words = words;
    this.#setExample(null);
    this.#search();
  }

  /** Until its own results are there, a query offers nothing to act on. @param {boolean} isStale */
  #setStale(isStale) {
    this.#isStale = this.#grid.inert = this.#more.inert = this.#showBetter.inert = isStale;
    this.ariaBusy = String(isStale);
    if (isStale) {
      this.#count.textContent = t("find.searching");
      this.#count.classList.remove("visually-hidden");
      this.#empty.hidden = true;
      this.actions.noteShown();
    }
  }

  #later() {
    this.#setStale(true);
    this.#asked.abort();
    clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => this.#search(), TYPING_MS);
  }

  /** @returns {Promise<boolean>} whether the search succeeded */
  async #search() {
    clearTimeout(this.#timer);
    this.#keepAddress();
    return await this.attempt(async () => {
      await this.#loadFirstPage();
      this.contains(this.#grid) ? this.#write() : this.draw(); // Typing may have cancelled the first load.
      say(this.#count.textContent ?? "");
      return true;
    }) ?? false;
  }

  /** Read the first page, cancelling any earlier request. */
  async #loadFirstPage() {
    this.#asked.abort();
    this.#asked = new AbortController();
    const { signal } = this.#asked;
    this.#better = null;
    this.#reach = FIRST_REACH;
    this.#refinement = new Refinement();
    this.#setStale(true);
    try {
      await this.#ask(signal);
      this.#setStale(signal.aborted);
    } catch (error) {
      if (!signal.aborted) {
        this.ariaBusy = "false";
        this.#count.textContent = "";
      }
      throw error;
    }
  }

  /** @param {AbortSignal} signal */
  async #ask(signal) {
    if (this.#example || this.#words) { // Dates and places need no text model.
      try {
        this.#page = await this.#findAlike(signal);
        this.#hasTextModel = true;
        this.#refreshLater(this.#page.pending ?? 0);
        return;
      } catch (error) {
        if (this.#example || /** @type {{code?: string}} */ (error).code !== "refused") {
          throw error;
        }
        if (this.#hasTextModel) {
          const { offered = [] } = await models({ signal });
          this.#offersTextModel = offered.some((one) => one.reads_words);
        }
        this.#hasTextModel = false;
      }
    }
    this.#page = await this.#list(null, signal);
  }

  /** Whether an edit may change the results. @param {string} kind */
  #isAffectedBy(kind) {
    return kind === "favourite" ? Boolean(this.#filters.values.favourite)
      : !kind.startsWith("album-") && !["names", "grown", "cover"].includes(kind);
  }

  /** Ask again for as many results as are shown, so that the user stays where they are. */
  async #repeat() {
    const { signal } = this.#asked;
    const page = await this.attempt(() => (this.#example || this.#isTextSearch ? this.#findAlike(signal)
      : this.#list(null, signal, Math.min(MAX_HITS, Math.max(PAGE, this.#page.images.length)))));
    if (page) {
      this.#show(page);
    }
  }

  /** Load the rest of a list. A ranking has no end, so it stays as it is shown. */
  async #loadAll() {
    const { signal } = this.#asked;
    if (this.#page.isByDate && this.#page.hasMore) {
      this.#reach = { ...this.#reach, limit: MAX_HITS };
      await this.#repeat();
    }
    await this.attempt(async () => {
      while (this.#page.next) {
        await this.#append(this.#page.next, signal, MAX_HITS);
      }
    });
  }

  /** Add the page at a cursor, unless another request was faster. @param {string} next @param {AbortSignal} signal */
  async #append(next, signal, limit = PAGE) {
    const page = await this.#list(next, signal, limit);
    if (next === this.#page.next) {
      const images = [...this.#page.images, ...page.images];
      this.#page = { ...page, images, found: page.next ? page.found : images.length };
      this.#grid.items = this.#page.images;
    }
  }

  // ---- Results that improve ----

  get #isTextSearch() {
    return !this.#example && this.#words !== "" && this.#hasTextModel;
  }

  /** Whether reordering the results would disturb the user. */
  get #isInUse() {
    return this.#page.images.length > 0 && (this.selection.size > 0 || this.#count.getBoundingClientRect().top < 0
      || this.#grid.contains(document.activeElement) || document.querySelector("dialog[open]") !== null
      || (matchMedia("(hover: hover)").matches && this.#grid.querySelector(".find-cell:hover") !== null));
  }

  /** @param {number} pending */
  #refreshLater(pending) {
    const waitMs = this.#refinement.next(pending);
    clearTimeout(this.#refreshTimer);
    if (waitMs !== null) {
      this.#refreshTimer = window.setTimeout(() => this.#refresh(), waitMs);
    }
  }

  /** Repeat a text search, without announcing it or its failure: the results shown still stand. */
  async #refresh() {
    const { signal } = this.#asked;
    if (!this.#isTextSearch || this.#page.isByDate || signal.aborted) {
      return;
    }
    const reach = this.#reach;
    const page = await this.#findAlike(signal).catch(() => null);
    if (signal.aborted || reach !== this.#reach) {
      return;
    }
    if (page && this.#isInUse && !isSameOrder(page.images, this.#page.images)) {
      this.#better = page;
      this.#page.pending = page.pending;
      this.#writeStatus();
    } else if (page) {
      this.#show(page);
    }
    this.#refreshLater(this.#page.pending ?? 0);
  }

  #takeBetter() {
    this.#show(this.#better ?? this.#page);
    this.querySelector("h2")?.focus();
    scrollTo(0, 0);
  }

  /** @param {Page} page */
  #show(page) {
    const isSame = isSameOrder(page.images, this.#page.images) && page.found === this.#page.found;
    this.#page = page;
    this.#better = null;
    if (isSame) {
      this.#writeStatus(); // an open list of filters stays as it is
    } else {
      this.#write();
    }
  }

  /** Switch the server to a text model, which embeds all images again. */
  async #chooseTextModel() {
    if (await chooseModel({ onlyWords: true })) {
      this.ariaBusy = "true";
      await this.attempt(async () => {
        const { id } = this.collection;
        await this.client.waitForJob(await this.client.updateCollection(id), { signal: this.life });
        this.collection = await this.client.collection(id);
      });
      this.#hasTextModel = true;
      await this.#search();
      this.ariaBusy = "false";
    }
  }

  /** @param {string|null} cursor @param {AbortSignal} signal @returns {Promise<Page>} */
  async #list(cursor, signal, limit = PAGE) {
    const instead = this.#words ? filtersOf(this.#words, await this.#known(signal)) : {};
    const { id } = this.collection;
    const query = { ...this.#query, ...instead, cursor };
    const page = await this.client.images(id, { ...query, limit: query.copies ? MAX_HITS : limit }, { signal });
    if (query.copies) { // Duplicates are shown side by side.
      const { sets } = await this.client.duplicates(id, { signal });
      const places = new Map(sets.flatMap((set) => set.images).map((image, place) => [image, place]));
      page.images.sort((a, b) => (places.get(a.id) ?? 0) - (places.get(b.id) ?? 0));
    }
    const [images, total] = [this.#withoutAside(page.images), page.total - this.whole.withheld.length];
    const isUnfiltered = page.found >= page.total - this.whole.hiddenCount;
    return { ...page, images, total, found: isUnfiltered ? total : page.found - (page.images.length - images.length) };
  }

  /** The server finds set-aside photos too, but the user is done with them. @param {Image[]} images */
  #withoutAside(images) {
    return images.filter(({ id }) => !this.whole.isAside(String(id)));
  }

  /** The parameters that lists and searches share. */
  get #query() {
    const { values } = this.#filters;
    return { ...values, copies: values.copies && "true", grouping: this.whole.grouping.id, facets: true, language };
  }

  /** @param {AbortSignal} signal @returns {Promise<import("../../insight/words.js").Known>} */
  async #known(signal) {
    this.#facets ??= (await this.client.images(this.collection.id, { facets: true, limit: 1 }, { signal })).facets;
    const { tags = [], colours = [] } = this.#facets ?? {};
    return { tags, groups: this.whole.clusters,
      colours: colours.map(({ name }) => ({ name, word: t(`find.colours.${name}`) })) };
  }

  /** @param {AbortSignal} signal @returns {Promise<Page>} */
  async #findAlike(signal) {
    const { id, shownCount: total } = this.whole;
    const { limit, weaker } = this.#reach;
    const query = { ...this.#query, limit };
    const example = this.#example;
    const answer = example && "file" in example
      ? await this.client.searchByFile(id, example.file, query, { signal })
      : await this.client.search(id,
        { ...query, ...(example ? { images: example.images } : { text: this.#words, weaker }) }, { signal });
    const { facets, pending, content = this.#words, matching = 0 } = answer;
    const images = this.#withoutAside(answer.images);
    const isByDate = answer.content === "";
    const found = isByDate ? matching - (answer.images.length - images.length) : images.filter(({ match }) => match !== "weak").length;
    return { found, total, images, facets, pending, matching, content, isByDate, next: null, understood: answer.filters,
      unknownWords: answer.unknown_words, hasMore: answer.has_more, hasWeaker: answer.has_weaker };
  }

  /** Search again for more results, since their order may have improved meanwhile. */
  async #loadMoreHits() {
    const { images, hasMore, isByDate } = this.#page;
    const limit = Math.min(isByDate && hasMore ? 4 * images.length : images.length + HITS_STEP, MAX_HITS);
    this.#reach = { limit, weaker: hasMore ? this.#reach.weaker : true };
    const page = await this.attempt(() => this.#findAlike(this.#asked.signal));
    if (page) {
      this.#show(page);
      this.#refreshLater(page.pending ?? 0);
    }
  }

  /** Load the next page as the user nears the end. */
  async #loadNextPage() {
    const { next, isByDate, hasMore } = this.#page;
    if (isByDate && hasMore && this.#reach.limit < MAX_HITS) {
      await this.#loadMoreHits();
    } else if (next) {
      await this.attempt(async () => {
        await this.#append(next, this.#asked.signal);
        this.#observer.unobserve(this.#more);
        this.#observer.observe(this.#more); // The list's end may still be visible.
      });
    }
  }

  // ---- Showing ----

  #write() {
    const { found, total, images, facets, understood = [], isByDate } = this.#page;
    const isByLikeness = this.#example || (this.#isTextSearch && !isByDate);
    this.#chips.show(understood);
    this.#note.hidden = !this.#words || this.#hasTextModel;
    this.#note.replaceChildren(t("find.noWords"),
      ...(this.#offersTextModel ? [" ", button("button small", t("models.get"), () => this.#chooseTextModel())] : []));
    const videos = this.whole.videoIds.size;
    const count = found === 0 ? t("find.none")
      : isByLikeness ? plural("find.alike", found)
        : found === total ? countText(total, videos) : plural(videos ? "find.countItems" : "find.count", found, { total });
    this.#count.textContent = this.#filters.values.favourite ? `${t("find.favourites")}: ${count}` : count;
    this.#writeStatus();
    this.#grid.items = images;
    this.#grid.markAll();
    this.actions.noteShown();
    if (facets) {
      this.#filters.offer(facets);
    }
    this.#likeness.hidden = !this.#example;
    if (this.#example) {
      const { name } = this.#example;
      const picture = "images" in this.#example ? this.preview(this.#example.images[0])
        : element("img", { alt: "", src: this.#example.picture });
      this.#likeness.replaceChildren(picture, element("span", {}, t("find.like", { name })),
        button("icon-button", icon("close", 18), () => {
          this.#setExample(null);
          this.#search();
        }, { "aria-label": t("find.noLike"), title: t("find.noLike") }));
    }
  }

  /** Show the status of a text search and of the background pass. */
  #writeStatus() {
    const { found, unknownWords = [], pending = 0, understood = [], matching, hasMore, hasWeaker } = this.#page;
    const { background } = this.whole;
    if (isRunning(background)) {
      const { done, total } = background;
      this.#progress.show(t("find.background", { done, total }), done, total);
    } else {
      this.#progress.hide();
    }
    this.#weakerLine.hidden = !this.#page.images.some(({ match }) => match === "weak");
    this.#unknown.hidden = unknownWords.length === 0;
    this.#unknown.textContent = t("find.unknown", { words: unknownWords.join(", ") });
    this.#pending.textContent = pending > 0 ? plural("find.pending", pending) : "";
    this.#showMore.hidden = !(hasMore || hasWeaker) || this.#page.images.length >= MAX_HITS;
    this.#showMore.textContent = t("find.more");
    this.#showBetter.hidden = !this.#better;
    this.#showBetter.textContent = t("find.better");
    this.#empty.hidden = found > 0 || !this.#isTextSearch;
    this.#count.classList.toggle("visually-hidden", !this.#empty.hidden);
    const unmatched = understood.filter(({ images }) => images === 0);
    const labels = (unmatched.length > 0 ? unmatched : understood).map(({ label }) => label).join(" + ");
    const hasClosest = this.#page.images.length > 0;
    const none = !isEmpty(this.#filters.values) ? "find.emptyFiltered" : hasClosest ? "find.unsure" : "find.empty";
    this.#empty.className = hasClosest ? "hint" : "view-empty";
    this.#empty.textContent = labels && matching === 0 ? t("find.emptyThere", { labels })
      : t(pending > 0 ? "find.emptyYet" : none, { words: this.#words });
  }

  /** @param {Image} image */
  #cell({ id, name, duration, line }) {
    const short = name.split("/").at(-1) ?? name;
    return element("div", { className: "photo find-cell" },
      element("a", { className: "picture", href: this.client.originalUrl(this.collection.id, id),
        "aria-label": name, "data-length": formatLength(duration), draggable: false }, this.preview(id)),
      button("tick", icon("check", 18), null, { role: "checkbox",
        "aria-label": t("find.select", { name: short }) }),
      element("span", { className: line ? "caption find-line" : "caption", title: name }, line || short),
      button("icon-button find-like", icon("alike", 18), () => this.findLike(id),
        { "aria-label": t("find.moreLike", { name: short }), title: t("find.moreLikeThis") }));
  }

  /** @param {number} id */
  #open(id) {
    const image = this.#page.images.find((one) => one.id === id);
    if (image) {
      this.showPicture(image, this.#page.images, this.#page.content);
    }
  }
}

customElements.define("ic-search", SearchView);
export const show = viewOf(SearchView);
