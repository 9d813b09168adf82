// <ic-timeline>: all photos of a collection by capture date, newest first.

import * as api from "../../api/collections.js";
import { withoutDate } from "../../export/event-folders.js";
import { dateLocale, language, t } from "../../i18n.js";
import { keep, kept } from "../../insight/kept.js";
import { formatPeriod, Timeline } from "../../insight/timeline.js";
import { Actions } from "../actions.js";
import { hiddenLink, listsOf } from "../albums/lists.js";
import { titleOf } from "../collection/collection-view.js";
import { element, refill } from "../element.js";
import { icon } from "../icons.js";
import { LightBox } from "../light-box.js";
import { focusedIn, photoGrid } from "../photo-grid.js";
import { Route } from "../route.js";
import { Scrubber } from "./scrubber.js";

/**
 * @typedef {import("../../collection/kept-collection.js").KeptCollection} KeptCollection
 * @typedef {import("../../insight/timeline.js").Day} Day
 * @typedef {{image: string, past: number}} Position the first visible photo, and the window's
 *   offset below its row, in px
 */

const MONTH_PX = 52;
const DAY_PX = 46;
const IDLE_MS = 200; // idle time before the position is saved and file names are fetched
const POSITION = "timeline";

/** @type {(date: string|null, style: "month"|"day"|"full") => string} */
const dateText = (date, style) => (date ? formatPeriod(date, style, dateLocale()) : t("timeline.undated"));

/** @type {(day: Day, style: "day"|"full") => string} */
const dayText = ({ date, isInferred }, style) => (isInferred ? t("timeline.around", { date: dateText(date, style) }) : dateText(date, style));

const EVERYDAY_TITLES = ["Everyday photos", "Dia a dia", "Día a día"]; // less informative than a day's place

/** The parts of the view in one language. */
class TimelineParts {
  #timeline = new Timeline();
  /** @type {Map<number|null, string>} event titles by group */
  #titles = new Map();
  #loads = 0;
  #timer = 0;
  #width = 0;
  /** @type {number|null} the target month of the last jump, until the page scrolls */
  #jumpedTo = null;
  #jumpedY = 0;
  #empty = element("p", { className: "view-empty" }, t("kept.looking"));
  #lists = element("div", { className: "jumps photo-lists" });
  #scrubber = new Scrubber({ toMonth: (month) => this.#jumpTo(month),
    toShare: (share) => this.#grid.scrollToOffset(share * this.#grid.layout.height) });

  #collection;
  #signal;
  #actions;
  /** @type {import("../virtual-grid.js").VirtualGrid} */
  #grid;
  #lightBox;

  /** @param {KeptCollection} collection @param {AbortSignal} signal */
  constructor(collection, signal) {
    this.#collection = collection;
    this.#signal = signal;
    collection.selected = { kind: "image", keys: collection.selectedImages };
    const actions = new Actions(collection, collection.images, signal, { route: new Route(signal, `${collection.address}/timeline`),
      shown: () => ({ ids: this.#timeline.ids, focused: focusedIn(this.#grid) }) });
    this.#actions = actions;
    this.#lightBox = new LightBox(actions);
    this.#grid = photoGrid(actions, { open: (image) => actions.route.go({ image }),
      describe: (id) => this.#describe(id) });
    this.#grid.configure({ label: t("tabs.photos"), headings: () => this.#headings() });
    this.#scrubber.node.hidden = true;
    this.nodes = [element("h2", { className: "visually-hidden", tabIndex: -1 }, t("tabs.photos")),
      this.#lists, this.#empty, element("div", { className: "timeline-body" }, this.#grid, this.#scrubber.node),
      actions.dock.node, this.#lightBox.node];
    this.#listen();
    this.#load();
  }

  #listen() {
    const [actions, signal] = [this.#actions, this.#signal];
    actions.route.addEventListener("change", () => this.#go(), { signal });
    this.#collection.addEventListener("change", () => this.#load(), { signal });
    this.#collection.addEventListener("images", () => this.#drawLists(), { signal });
    addEventListener("scroll", () => this.#scrolled(), { signal, passive: true });
    addEventListener("pagehide", () => this.#savePosition(), { signal });
    const resized = new ResizeObserver(() => this.#resized());
    resized.observe(this.#grid);
    resized.observe(this.#scrubber.node);
    signal.addEventListener("abort", () => {
      resized.disconnect();
      clearTimeout(this.#timer);
      this.#lightBox.close();
    });
  }

  // ---- Loading ----

  async #load() {
    const collection = this.#collection;
    const turn = ++this.#loads;
    this.#drawLists();
    const grouping = collection.groupings.find(({ settings }) => settings.strategy === "events")?.id;
    const how = { signal: this.#signal };
    try {
      const [{ periods }, events] = await Promise.all([api.timeline(collection.id, { grouping, language }, how),
        grouping ? api.allGroups(collection.id, { ...how, grouping, members: 0 }) : null]);
      if (turn === this.#loads && !this.#signal.aborted) {
        this.#titles = new Map(events?.groups.filter(({ name }) => name).map((group) => [group.id, titleOf(group)]));
        this.#draw(new Timeline(periods, (id) => collection.has(id)));
      }
    } catch (error) {
      this.#fail(error);
    }
  }

  /** @param {unknown} error */
  #fail(error) {
    if (!this.#signal.aborted) {
      this.#empty.hidden = true;
      this.#collection.dispatchEvent(new CustomEvent("trouble", { detail: error }));
    }
  }

  // ---- Drawing ----

  /** The ways to the favourites, the videos and the hidden photos. */
  #drawLists() {
    const collection = this.#collection;
    const links = listsOf(collection)
      .map(([key, { sign, words }]) => element("a", { className: "jump", href: `#${collection.address}/albums/${key}` }, icon(sign, 16), t(words)));
    refill(this.#lists, [...links, hiddenLink(collection)]);
  }

  /** @param {Timeline} timeline */
  #draw(timeline) {
    const isFirst = this.#timeline.ids.length === 0;
    const position = isFirst ? kept(POSITION, this.#collection.id, null) : this.#position;
    this.#timeline = timeline;
    this.#empty.textContent = t("timeline.empty");
    this.#empty.hidden = timeline.ids.length > 0;
    this.#grid.hidden = timeline.ids.length === 0;
    this.#scrubber.node.hidden = timeline.months.length < 2;
    this.#grid.items = timeline.ids;
    this.#actions.noteShown();
    this.#restore(position);
    this.#drawScrubber();
    if (this.#lightBox.isOpen) {
      this.#lightBox.update(timeline.ids);
    } else {
      this.#go();
    }
  }

  #headings() {
    const { days, months } = this.#timeline;
    const ofMonths = months.map(({ date, start }) => ({ start, height: MONTH_PX,
      render: () => element("div", { className: "grid-heading" }, dateText(date, "month")) }));
    const ofDays = days.filter(({ date }) => date).map((day) =>
      ({ start: day.start, height: DAY_PX, inline: true, render: () => this.#dayHeading(day) }));
    return [...ofMonths, ...ofDays].sort((a, b) => a.start - b.start);
  }

  /** The event's title without its date, or else the place. @param {Day} day */
  #captionOf({ date, group, place, isInferred }) {
    if (isInferred) {
      return t("lightbox.inferred");
    }
    const title = date ? withoutDate(this.#titles.get(group) ?? "", date) : "";
    return (date && ((!EVERYDAY_TITLES.includes(title) && title) || place)) || "";
  }

  /** A click selects the day's photos, or deselects them. @param {Day} day */
  #dayHeading(day) {
    const { selection } = this.#actions;
    const onclick = () => {
      const ids = new Set(this.#timeline.ids.slice(day.start, day.end));
      const others = selection.keys.filter((id) => !ids.has(id));
      const keys = selection.size - others.length === ids.size ? others : [...others, ...ids];
      selection.set(keys.length ? "image" : null, keys);
    };
    const caption = this.#captionOf(day);
    return element("div", { className: "day-heading" },
      element("b", { title: t("timeline.selectDay"), onclick }, dayText(day, "day"), icon("check", 16)),
      element("span", { title: caption }, caption));
  }

  /** What the headings say, for screen readers. @param {string} id */
  #describe(id) {
    const day = this.#timeline.dayOf(this.#grid.indexOf(id));
    return [dayText(day, "full"), this.#captionOf(day)].filter(Boolean).join(", ");
  }

  // ---- Scrolling ----

  /** @returns {Position|null} null at the top of the page */
  get #position() {
    const { layout, offset } = this.#grid;
    const [index] = layout.rowAt(offset + 1); // scrolling is rounded to pixels
    return offset > 0 ? { image: this.#timeline.ids[index], past: offset - layout.cellOf(index).y } : null;
  }

  /** @param {Position|null} position */
  #restore(position) {
    const index = position ? this.#grid.indexOf(position.image) : -1;
    if (position && index >= 0) {
      this.#grid.scrollToOffset(this.#grid.layout.cellOf(index).y + position.past);
    }
  }

  /** The same photos stay in sight when the columns change, as when a phone is turned. */
  #resized() {
    const width = this.#grid.clientWidth;
    if (this.#width > 0 && width !== this.#width) {
      this.#restore(kept(POSITION, this.#collection.id, null));
    }
    this.#width = width;
    this.#drawScrubber();
  }

  #drawScrubber() {
    const { layout } = this.#grid;
    this.#scrubber.draw(this.#timeline.months.map(({ date, start }) => ({ label: dateText(date, "month"),
      year: date?.slice(0, 4) ?? "?", at: layout.cellOf(start).top / layout.height })));
    this.#scrolled();
  }

  /** @param {number} month */
  #jumpTo(month) {
    this.#grid.scrollToOffset(this.#grid.layout.cellOf(this.#timeline.months[month].start).top);
    this.#jumpedTo = month; // the last months cannot reach the top of the window
    this.#jumpedY = scrollY;
    this.#scrolled();
  }

  #scrolled() {
    if (this.#timeline.ids.length === 0) {
      return;
    }
    const { layout, offset } = this.#grid;
    if (scrollY !== this.#jumpedY) {
      this.#jumpedTo = null;
    }
    const jumped = this.#timeline.months[this.#jumpedTo ?? -1];
    const y = jumped ? layout.cellOf(jumped.start).top : Math.max(0, offset);
    this.#scrubber.show(this.#timeline.monthOf(layout.rowAt(y + 1)[0]), y / layout.height);
    clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => this.#onIdle(), IDLE_MS);
  }

  #savePosition() {
    if (this.#timeline.ids.length > 0) {
      keep(POSITION, this.#collection.id, this.#position);
    }
  }

  async #onIdle() {
    const { layout, offset } = this.#grid;
    this.#savePosition();
    const [from, to] = layout.itemsBetween(offset, offset + innerHeight);
    await this.#collection.loadImages(this.#timeline.ids.slice(from, to)).catch(() => {}); // names can wait
    this.#grid.markAll();
  }

  // ---- The viewer ----

  /** Show the current route. */
  async #go() {
    const { route } = this.#actions;
    const { group, image } = route.place;
    const { ids } = this.#timeline;
    const index = image === null ? -1 : this.#grid.indexOf(image);
    if (group !== null) { // "Show" after a move
      location.replace(`#${this.#collection.groupsAddress}?${new URLSearchParams({ group })}`);
    } else if (image !== null && index >= 0) {
      await this.#collection.loadImages(ids.slice(Math.max(0, index - 1), index + 2))
        .catch((error) => this.#fail(error));
      if (route.place.image === image && !this.#signal.aborted) {
        this.#lightBox.show(image, ids);
      }
    } else if (this.#lightBox.isOpen) {
      this.#lightBox.close();
      requestAnimationFrame(() => this.#grid.focusItem(this.#lightBox.image)); // after the browser restores its scroll
    }
  }
}

/** @param {KeptCollection} collection @param {AbortSignal} signal */
export function show(collection, signal) {
  const view = element("ic-timeline", { className: "view" });
  let life = new AbortController();
  const build = () => {
    life.abort();
    life = new AbortController();
    view.replaceChildren(...new TimelineParts(collection, life.signal).nodes);
  };
  document.addEventListener("languagechange", build, { signal });
  signal.addEventListener("abort", () => life.abort());
  build();
  return view;
}
