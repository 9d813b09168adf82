// Synchronised zoom and pan for several images.

import { wheelFactor } from "./zoom.js";

/**
 * @typedef {{x: number, y: number}} Point
 * @typedef {{stage: HTMLElement, img: HTMLImageElement}} Held
 */

const MAX_ZOOM = 24;
const DOUBLE = 3; // zoom after a double click
const PAN = 0.2; // share of the unzoomed image per key press

/** @type {(value: number, most: number) => number} */
const clamp = (value, most) => Math.max(-most, Math.min(most, value));

/** @type {(points: Point[]) => number} */
const spread = ([a, b]) => Math.max(1, Math.hypot(a.x - b.x, a.y - b.y));

/** @type {(points: Point[]) => Point} */
const middle = (points) => ({ x: points.reduce((sum, { x }) => sum + x, 0) / points.length,
  y: points.reduce((sum, { y }) => sum + y, 0) / points.length });

/**
 * The largest pan offset, as a share of the image.
 * @type {(space: number, size: number) => number} stage and image size, in px
 */
export const reach = (space, size) => Math.max(0, (1 - space / size) / 2);

/** The size in px of a stage's picture before it is zoomed. @type {(held: Held) => {width: number, height: number}} */
function boxOf({ stage: { clientWidth, clientHeight }, img }) {
  const width = img.naturalWidth || clientWidth || 1;
  const height = img.naturalHeight || clientHeight || 1;
  const fit = Math.min(clientWidth / width, clientHeight / height);
  return { width: width * fit || 1, height: height * fit || 1 };
}

export class LockedZoom {
  /** @type {Held[]} */
  #stages = [];
  #scale = 1;
  #x = 0; // pan offset from the centre, as a share of the image's width
  #y = 0;
  /** @type {Map<number, Point>} */
  #fingers = new Map();
  #onChange;
  #observer = new ResizeObserver(() => this.#apply());

  /** @param {(scale: number) => void} onChange */
  constructor(onChange) {
    this.#onChange = onChange;
  }

  get scale() {
    return this.#scale;
  }

  /** Replace the stages, each of which contains a fitted image. @param {Held[]} stages */
  hold(stages) {
    this.#observer.disconnect();
    this.#fingers.clear();
    this.#stages = stages;
    for (const { stage, img } of stages) {
      stage.addEventListener("wheel", this.#onWheel, { passive: false });
      stage.addEventListener("dblclick", this.#onDouble);
      stage.addEventListener("pointerdown", this.#onDown);
      stage.addEventListener("pointermove", this.#onMove);
      stage.addEventListener("pointerup", this.#onUp);
      stage.addEventListener("pointercancel", this.#onUp);
      img.addEventListener("load", () => this.#apply());
      this.#observer.observe(stage);
    }
    this.reset();
  }

  reset() {
    this.#scale = 1;
    this.#apply();
  }

  /**
   * Zoom around a window point in `stage`, or else the centre.
   * @param {number} factor
   * @param {EventTarget|null} [stage]
   * @param {Point} [point]
   */
  by(factor, stage = null, point = { x: 0, y: 0 }) {
    const scale = Math.max(1, Math.min(MAX_ZOOM, this.#scale * factor));
    const held = this.#stages.find((one) => one.stage === stage);
    if (held) {
      const box = boxOf(held);
      const { left, top, width, height } = held.stage.getBoundingClientRect();
      const shift = 1 / this.#scale - 1 / scale;
      this.#x += (point.x - left - width / 2) / box.width * shift;
      this.#y += (point.y - top - height / 2) / box.height * shift;
    }
    this.#scale = scale;
    this.#apply();
  }

  /** pan(1, 0) moves one step to the right. @type {(x: number, y: number) => void} */
  pan(x, y) {
    this.#x += x * PAN / this.#scale;
    this.#y += y * PAN / this.#scale;
    this.#apply();
  }

  #apply() {
    const boxes = this.#stages.map(boxOf);
    const widths = this.#stages.map(({ stage }, i) =>
      reach(stage.clientWidth, boxes[i].width * this.#scale));
    const heights = this.#stages.map(({ stage }, i) =>
      reach(stage.clientHeight, boxes[i].height * this.#scale));
    this.#x = clamp(this.#x, Math.max(0, ...widths));
    this.#y = clamp(this.#y, Math.max(0, ...heights));
    this.#stages.forEach(({ stage, img }, i) => {
      const x = -this.#x * boxes[i].width * this.#scale;
      const y = -this.#y * boxes[i].height * this.#scale;
      img.style.transform = `translate(${x}px, ${y}px) scale(${this.#scale})`;
      stage.classList.toggle("zoomed", this.#scale > 1);
    });
    this.#onChange(this.#scale);
  }

  #onWheel = (/** @type {WheelEvent} */ event) => {
    event.preventDefault();
    this.by(wheelFactor(event), event.currentTarget, event);
  };

  #onDouble = (/** @type {MouseEvent} */ event) => {
    if (this.#scale > 1) {
      this.reset();
    } else {
      this.by(DOUBLE, event.currentTarget, event);
    }
  };

  #onDown = (/** @type {PointerEvent} */ event) => {
    if (event.button === 0) {
      /** @type {HTMLElement} */ (event.currentTarget).setPointerCapture(event.pointerId);
      this.#fingers.set(event.pointerId, { x: event.x, y: event.y });
    }
  };

  #onMove = (/** @type {PointerEvent} */ event) => {
    const held = this.#stages.find(({ stage }) => stage === event.currentTarget);
    if (!held || !this.#fingers.has(event.pointerId)) {
      return;
    }
    const before = [...this.#fingers.values()];
    this.#fingers.set(event.pointerId, { x: event.x, y: event.y });
    const now = [...this.#fingers.values()];
    const [from, to] = [middle(before), middle(now)];
    const box = boxOf(held);
    this.#x -= (to.x - from.x) / (box.width * this.#scale);
    this.#y -= (to.y - from.y) / (box.height * this.#scale);
    if (now.length === 2) {
      this.by(spread(now) / spread(before), held.stage, to);
    } else {
      this.#apply();
    }
  };

  #onUp = (/** @type {PointerEvent} */ event) => {
    this.#fingers.delete(event.pointerId);
  };
}
