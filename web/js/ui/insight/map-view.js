// <ic-map>: a map of a collection, on which similar images lie together.

import { isByCategory } from "../../collection/criterion.js";
import { plural, t } from "../../i18n.js";
import { makeIslands } from "../../insight/map-islands.js";
import { MapPoints } from "../../insight/map-points.js";
import { regionsOf } from "../../insight/map-regions.js";
import { spacingOf, spread } from "../../insight/map-spread.js";
import { pause } from "../../insight/slices.js";
import { CollectionView, titleOf, viewOf } from "../collection/collection-view.js";
import { button, element } from "../element.js";
import { groupingsOf } from "../group-by.js";
import { GroupsBar } from "../groups-bar.js";
import { icon } from "../icons.js";
import { say } from "../live.js";
import { addressValues, keptPlace, noteInAddress } from "../route.js";
import { listenForGestures } from "./map-gestures.js";
import { MapPainter } from "./map-painter.js";

/**
 * @typedef {import("../../insight/map-points.js").Point} Point
 * @typedef {import("../../insight/map-points.js").Box} Box
 */

const STEP = 1.6; // zoom factor per step
const PAN_PX = 90; // per key press
const MAX_ZOOM = 4000; // largest zoom in px per map unit; dense maps allow more
const HIT_RADIUS_PX = 14; // hit radius
const NAME_PX = 28; // room for labels at the top
const PICTURES = 1500; // cached thumbnails
const PICTURE_PX = 128;
const MAX_DOWNLOADS = 12; // concurrent downloads
const REST_MS = 150; // Browsers limit how often the address may change.
const REDRAWING = ["move", "hide", "unhide", "undo", "redo", "elsewhere", "level", "grown"]; // changes that move or remove points
const DARK = matchMedia("(prefers-color-scheme: dark)");

export class MapView extends CollectionView {
  hasActions = true;
  #points = new MapPoints([]);
  /** @type {import("../../insight/map-regions.js").Regions|null} */
  #regions = null;
  /** @type {string[]} group names, indexed like the points' groups */
  #names = [];
  #camera = { x: 0, y: 0, scale: 1 };
  #isWhole = true; // Fit the whole map until the user moves it.
  #hasIslands = false;
  #grouping = 0; // the id of the one that is drawn, whatever its stop
  /** @type {string|null} the grouping and the position that the camera and the address last agreed on */
  #noted = null;
  #timer = 0;
  #canvas = /** @type {HTMLCanvasElement} */ (element("canvas", { className: "map", tabIndex: 0,
    role: "application" }));
  #painter = new MapPainter(this.#canvas);
  /** @type {Map<number, ImageBitmap|null>} LRU cache, newest last; null while loading */
  #pictures = new Map();
  /** @type {Set<number>} images whose thumbnails were requested */
  #requested = new Set();
  #loading = 0;
  /** @type {Point[]} */
  #lasso = [];
  #draws = false;
  #frame = 0;
  /** @type {GroupsBar|undefined} */
  #bar;
  #peek = element("img", { className: "map-peek", alt: "", hidden: true });
  #observer = new ResizeObserver(() => {
    if (this.#isWhole) {
      this.#showAll();
    }
    this.#paint();
  });

  constructor() {
    super();
    this.selection.addEventListener("change", () => this.#takeScene());
    this.#canvas.addEventListener("keydown", (event) => this.#onKey(event));
    this.#canvas.addEventListener("focus", () => this.#paint());
    this.#canvas.addEventListener("blur", () => this.#paint());
    listenForGestures(this.#canvas, () => this.#draws, {
      pan: (dx, dy) => this.#pan(dx, dy),
      zoom: (factor, at) => this.#zoom(factor, at),
      tap: (at, adds) => this.#tap(at, adds),
      hover: (at) => this.#peekAt(at),
      draw: (outline) => {
        this.#lasso = outline;
        this.#paint();
      },
      drawn: (outline, adds) => {
        const found = this.#points.inOutline(outline.map((at) => this.#onMap(at)));
        this.#lasso = [];
        this.#pick(found, adds);
      },
    });
  }

  shown() {
    return { ids: Array.from(this.#points.images, String) };
  }

  connectedCallback() {
    super.connectedCallback();
    this.whole.addEventListener("change", (event) =>
      (REDRAWING.includes(/** @type {CustomEvent} */ (event).detail.kind) ? this.reload() : this.#bar?.draw()), { signal: this.life });
    this.whole.addEventListener("grouping", () => this.reload(), { signal: this.life });
    this.whole.addEventListener("level", () => this.#bar?.draw(), { signal: this.life });
    addEventListener("hashchange", () => this.#followAddress(), { signal: this.life });
    this.#observer.observe(this.#canvas);
    DARK.addEventListener("change", () => this.#takeScene(), { signal: this.life });
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.#observer.disconnect();
    clearTimeout(this.#timer);
    cancelAnimationFrame(this.#frame);
    this.#frame = 0;
  }

  async load() {
    const { id } = this.collection;
    const { id: grouping, settings } = this.whole.grouping;
    const how = { signal: this.life };
    const [{ places }, { groups }] = await Promise.all([
      this.client.map(id, { grouping }, how), this.client.allGroups(id, { ...how, grouping, members: 0 })]);
    const byNumber = new Map(groups.map((group) => [group.id, group]));
    const points = new MapPoints(places.filter(([, , , group]) => !byNumber.get(group ?? -1)?.hidden)
      .map(([image, x, y, group]) => [image, x, y, settings.strategy === "events" ? null : group])); // Events have no regions.
    points.turn(innerWidth > innerHeight);
    const heads = isByCategory(settings) && makeIslands(points, innerWidth > innerHeight);
    await (heads || spread(points));
    const regions = await regionsOf(points);
    await pause();
    if (grouping !== this.whole.grouping.id) {
      return; // The load of the other grouping has begun.
    }
    this.#regions = { ...regions, peaks: heads || regions.peaks };
    this.#hasIslands = Boolean(heads);
    this.#grouping = this.whole.baseGrouping.id;
    this.#points = points;
    this.#names = points.groups.map((group) => titleOf(byNumber.get(group)));
  }

  draw() {
    const count = this.#points.length;
    this.#canvas.setAttribute("aria-label", t("map.label", { images: plural("wall.photos", count),
      groups: plural("wall.groupCount", this.#names.length) }));
    const focused = [...this.#bar?.node.querySelectorAll("button, input") ?? []].findIndex((node) => node === document.activeElement);
    this.#bar = new GroupsBar(this.actions, groupingsOf(this.whole), {});
    this.fill(this.#bar.node, ...(count === 0 ? [element("p", { className: "view-empty" }, t("map.none"))]
      : [element("div", { className: "map-frame" }, this.#canvas, this.#peek),
        element("div", { className: "map-foot" }, this.#tools(),
          element("p", { className: "hint" }, t("map.lead"), " ", element("span", { className: "keys-hint" }, t("map.keys"))))]));
    this.#bar.draw();
    /** @type {HTMLElement|undefined} */ (this.#bar.node.querySelectorAll("button, input")[focused])?.focus();
    this.actions.noteShown();
    this.#takeScene();
    this.#followAddress();
  }

  #tools() {
    /** @type {(sign: any, words: string, act: () => void) => HTMLElement} */
    const tool = (sign, words, act) => button("icon-button", icon(sign), act,
      { "aria-label": t(words), title: t(words) });
    const lasso = button("button small", [icon("lasso", 18), t("map.lasso")], () => {
      this.#draws = !this.#draws;
      lasso.setAttribute("aria-pressed", String(this.#draws));
      this.#canvas.classList.toggle("draws", this.#draws);
    }, { "aria-pressed": String(this.#draws) });
    const goTo = element("select", { className: "select", "aria-label": t("map.goTo"), hidden: this.#names.length === 0,
      onchange: (/** @type {any} */ { target }) => {
        this.#goTo(Number(target.value));
        target.value = "";
      } }, element("option", { value: "" }, t("map.goTo")));
    goTo.addEventListener("focus", () => // Filled lazily: there may be thousands of groups.
      goTo.append(...this.#names.map((name, group) => element("option", { value: group }, name))),
    { once: true });
    return element("div", { className: "view-tools map-tools" }, goTo, lasso,
      tool("zoomOut", "lightbox.zoomOut", () => this.#zoom(1 / STEP)),
      tool("zoomIn", "lightbox.zoomIn", () => this.#zoom(STEP)),
      tool("whole", "map.whole", () => this.#goToWhole()));
  }

  // ---- Painting ----

  /** Pass the current scene to the painter. */
  #takeScene() {
    if (!this.#regions) {
      return;
    }
    const style = getComputedStyle(document.documentElement);
    const selected = new Set(this.selection.keys);
    /** @type {Set<number>} */
    const indices = new Set();
    if (selected.size > 0) {
      this.#points.images.forEach((image, i) => selected.has(String(image)) && indices.add(i));
    }
    this.#painter.take({ points: this.#points, regions: this.#regions, names: this.#names, isPlain: this.#hasIslands,
      selected: indices, pictureOf: (image) => this.#pictureOf(image) },
    { dark: DARK.matches, text: style.getPropertyValue("--text"),
      paper: style.getPropertyValue("--paper"), accent: style.getPropertyValue("--accent") });
    this.#paint();
  }

  #paint() {
    this.#frame ||= requestAnimationFrame(() => {
      this.#frame = 0;
      this.#painter.paint(this.#camera, this.#lasso, this.#canvas.matches(":focus-visible"));
    });
  }

  /** An image's cropped thumbnail, or null until loaded. @param {number} image */
  #pictureOf(image) {
    const known = this.#pictures.get(image) ?? null;
    if (known || !this.#pictures.has(image)) {
      this.#pictures.delete(image);
      this.#pictures.set(image, known);
    }
    if (!known && this.#loading < MAX_DOWNLOADS && !this.#requested.has(image)) { // The rest wait for the next frame.
      this.#requested.add(image);
      this.#fetchPicture(image);
    }
    for (const [oldest, picture] of this.#pictures) {
      if (this.#pictures.size <= PICTURES) {
        break;
      }
      picture?.close();
      this.#pictures.delete(oldest);
      this.#requested.delete(oldest);
    }
    return known;
  }

  /** Decode and shrink ahead of time, so that painting never waits. @param {number} image */
  async #fetchPicture(image) {
    const picture = this.preview(image);
    this.#loading++;
    try {
      await picture.decode();
      const { naturalWidth: width, naturalHeight: height } = picture;
      const side = Math.min(width, height);
      const small = await createImageBitmap(picture, (width - side) / 2, (height - side) / 2, side, side,
        { resizeWidth: PICTURE_PX, resizeHeight: PICTURE_PX, resizeQuality: "medium" });
      if (this.#requested.has(image)) {
        this.#pictures.set(image, small);
      } else {
        small.close();
      }
    } catch {
      // The image stays a dot.
    }
    this.#loading--;
    this.#paint();
  }

  // ---- Moving ----

  /** Convert stage coordinates to map coordinates. @param {Point} at @returns {Point} */
  #onMap(at) {
    const { x, y, scale } = this.#camera;
    return { x: x + (at.x - this.#canvas.clientWidth / 2) / scale,
      y: y + (at.y - this.#canvas.clientHeight / 2) / scale };
  }

  /** @param {number} dx @param {number} dy in px */
  #pan(dx, dy) {
    const { x, y, scale } = this.#camera;
    this.#camera.x = Math.max(-1, Math.min(1, x - dx / scale));
    this.#camera.y = Math.max(-1, Math.min(1, y - dy / scale));
    this.#moved();
  }

  /** @param {number} factor @param {Point} [at] the fixed point */
  #zoom(factor, at = { x: this.#canvas.clientWidth / 2, y: this.#canvas.clientHeight / 2 }) {
    const before = this.#onMap(at);
    this.#camera.scale = this.#allowed(this.#camera.scale * factor);
    const after = this.#onMap(at);
    this.#camera.x += before.x - after.x;
    this.#camera.y += before.y - after.y;
    this.#moved();
  }

  /** The canvas's shorter side, in px. */
  get #side() {
    return Math.min(this.#canvas.clientWidth, this.#canvas.clientHeight);
  }

  /** @param {number} scale */
  #allowed(scale) {
    return Math.max(this.#side / 3, Math.min(MAX_ZOOM * Math.max(1, Math.sqrt(this.#points.length) / 30), scale));
  }

  #moved(isWhole = false) {
    this.#isWhole = isWhole;
    this.#paint();
    clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => this.#notePosition(), REST_MS);
  }

  /** Show a part of the map as large as it fits, with room for names. @param {Box} box */
  #fit({ left, top, right, bottom }) {
    const { clientWidth, clientHeight } = this.#canvas;
    const room = 2 * spacingOf(this.#points);
    const scale = Math.min(clientWidth / (right - left + room),
      (clientHeight - NAME_PX) / (bottom - top + room));
    this.#camera = { x: (left + right) / 2, y: (top + bottom - NAME_PX / scale) / 2, scale };
    this.#paint();
  }

  #showAll() {
    this.#fit(this.#points.boxOf());
    this.#isWhole = true;
  }

  /** @param {number} group index of a name */
  #goTo(group) {
    this.#fit(this.#points.boxOf(group));
    this.#moved();
    say(this.#names[group]);
  }

  #goToWhole() {
    this.#showAll();
    this.#moved(true);
  }

  // ---- The address ----
  // "at=IMAGE_DX_DY_SPAN" is a photo, the centre's distance from it, and how much of the map is in sight. It is
  // relative to a photo because the map lies differently on an upright screen.

  get #positionInAddress() {
    return `${this.#grouping} ${addressValues().get("at")}`;
  }

  #notePosition() {
    const { x, y, scale } = this.#camera;
    const points = this.#points;
    const i = this.#isWhole ? -1 : points.nearest({ x, y }, Infinity);
    if (keptPlace()?.view === "map") {
      noteInAddress({ at: i < 0 ? null
        : [points.images[i], x - points.x[i], y - points.y[i], this.#side / scale].map((value) => Number(value.toFixed(4))).join("_") });
      this.#noted = this.#positionInAddress;
    }
  }

  #followAddress() {
    const points = this.#points;
    if (keptPlace()?.view !== "map" || this.#side === 0) {
      return;
    }
    const [image, dx, dy, span] = (addressValues().get("at") ?? "").split("_").map(Number);
    const i = points.images.indexOf(image);
    if (this.#noted === this.#positionInAddress) {
      this.#isWhole && this.#showAll(); // An edit may have changed the map's size.
    } else if (i >= 0 && Number.isFinite(dx + dy) && span > 0) {
      this.#camera = { x: points.x[i] + dx, y: points.y[i] + dy, scale: this.#allowed(this.#side / span) };
      this.#isWhole = false;
      this.#paint();
    } else {
      this.#showAll();
    }
    this.#noted = this.#positionInAddress;
  }

  // ---- Selecting ----

  /** The point at a stage position, or -1. @param {Point} at */
  #pointAt(at) {
    const half = this.#painter.pictureSize / 2;
    for (const [i, { x, y }] of this.#painter.pictures) {
      if (Math.abs(x - at.x) <= half && Math.abs(y - at.y) <= half) {
        return i;
      }
    }
    return this.#points.nearest(this.#onMap(at), HIT_RADIUS_PX / this.#camera.scale);
  }

  /** @param {Point} at @param {boolean} adds */
  #tap(at, adds) {
    const label = this.#painter.labels.find(({ left, right, top, bottom }) =>
      at.x >= left && at.x <= right && at.y >= top && at.y <= bottom);
    const point = this.#pointAt(at);
    if (label && (adds || this.#draws)) {
      this.#pick([...this.#points.group.keys()].filter((i) =>
        this.#points.group[i] === label.group), true);
    } else if (label) {
      this.#goTo(label.group);
    } else if (point >= 0 && (adds || this.#draws || this.selection.size > 0)) {
      this.selection.toggle("image", String(this.#points.images[point]));
    } else if (point >= 0) {
      this.#open(this.#points.images[point]);
    }
  }

  /** @param {number[]} points @param {boolean} adds whether to extend the selection */
  #pick(points, adds) {
    this.selection.set("image", [...(adds ? this.selection.keys : []),
      ...points.map((i) => String(this.#points.images[i]))]);
    say(plural("edit.imagesSelected", this.selection.size));
  }

  /** @param {number} number */
  async #open(number) {
    const [image] = await this.attempt(() => this.imagesOf([number])) ?? [];
    if (image) {
      this.showPicture(image);
    }
  }

  /** Preview the image under the mouse while points are dots. @param {Point|null} at */
  #peekAt(at) {
    const point = at ? this.#pointAt(at) : -1;
    this.#peek.hidden = !at || point < 0 || this.#painter.pictures.has(point);
    this.#canvas.style.cursor = point >= 0 && !this.#draws ? "pointer" : "";
    if (at && !this.#peek.hidden) {
      const url = this.client.previewUrl(this.collection.id, this.#points.images[point]);
      if (this.#peek.getAttribute("src") !== url) {
        this.#peek.setAttribute("src", url);
      }
      const isRight = at.x > this.#canvas.clientWidth / 2;
      this.#peek.style.transform = `translate(${at.x}px, ${at.y}px) translate(${
        isRight ? "calc(-100% - 16px)" : "16px"}, -50%)`;
    }
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const middle = { x: this.#canvas.clientWidth / 2, y: this.#canvas.clientHeight / 2 };
    /** @type {(act: (image: number) => unknown) => () => void} */
    const withImage = (act) => () => {
      const point = this.#pointAt(middle);
      if (point >= 0) {
        act(this.#points.images[point]);
      }
    };
    /** @type {Record<string, () => unknown>} */
    const keys = {
      ArrowLeft: () => this.#pan(PAN_PX, 0), ArrowRight: () => this.#pan(-PAN_PX, 0),
      ArrowUp: () => this.#pan(0, PAN_PX), ArrowDown: () => this.#pan(0, -PAN_PX),
      "+": () => this.#zoom(STEP), "=": () => this.#zoom(STEP), "-": () => this.#zoom(1 / STEP),
      0: () => this.#goToWhole(),
      Enter: withImage((image) => this.#open(image)),
      " ": withImage((image) => this.selection.toggle("image", String(image))),
    };
    const act = event.ctrlKey || event.metaKey || event.altKey ? null : keys[event.key];
    if (act) {
      event.preventDefault();
      act();
    }
  }
}

customElements.define("ic-map", MapView);
export const show = viewOf(MapView);
