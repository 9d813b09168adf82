// Mouse, touch and wheel gestures on the map. Points are in px, relative to the stage.

import { wheelFactor } from "../zoom.js";

/**
 * @typedef {import("../../insight/map-points.js").Point} Point
 * @typedef {{pan: (dx: number, dy: number) => void, zoom: (factor: number, at: Point) => void,
 *   tap: (at: Point, adds: boolean) => void, hover: (at: Point|null) => void,
 *   draw: (outline: Point[]) => void, drawn: (outline: Point[], adds: boolean) => void}} Doing
 */

const TAP_SLOP_PX = 5; // largest movement that counts as a tap

/**
 * @param {HTMLElement} stage
 * @param {() => boolean} draws whether a single pointer draws an outline rather than moves the map
 * @param {Doing} handlers
 */
export function listenForGestures(stage, draws, handlers) {
  /** @type {Map<number, Point>} */
  const pointers = new Map();
  /** @type {Point[]} */
  let outline = [];
  /** @type {Point|null} */
  let start = null; // the start of a possible tap

  /** @type {(event: MouseEvent) => Point} */
  const placeOf = (event) => {
    const { left, top } = stage.getBoundingClientRect();
    return { x: event.clientX - left, y: event.clientY - top };
  };

  stage.addEventListener("pointerdown", (event) => {
    if (event.button !== 0) {
      return;
    }
    const at = placeOf(event);
    stage.setPointerCapture(event.pointerId);
    pointers.set(event.pointerId, at);
    const isFirst = pointers.size === 1;
    start = isFirst ? at : null;
    outline = isFirst && (draws() || event.shiftKey) ? [at] : [];
    handlers.draw([]); // a second finger zooms
    handlers.hover(null);
  });

  stage.addEventListener("pointermove", (event) => {
    const now = placeOf(event);
    const before = pointers.get(event.pointerId);
    if (!before) {
      handlers.hover(event.pointerType === "mouse" ? now : null);
      return;
    }
    if (start && Math.hypot(now.x - start.x, now.y - start.y) <= TAP_SLOP_PX) {
      return;
    }
    start = null;
    const other = [...pointers].find(([id]) => id !== event.pointerId)?.[1];
    pointers.set(event.pointerId, now);
    if (other) {
      const distance = (/** @type {Point} */ { x, y }) => Math.max(1, Math.hypot(x - other.x, y - other.y));
      handlers.zoom(distance(now) / distance(before), { x: (now.x + other.x) / 2, y: (now.y + other.y) / 2 });
      handlers.pan((now.x - before.x) / 2, (now.y - before.y) / 2);
    } else if (outline.length) {
      outline.push(now);
      handlers.draw(outline);
    } else {
      handlers.pan(now.x - before.x, now.y - before.y);
    }
  });

  /** @type {(event: PointerEvent) => void} */
  const end = (event) => {
    const adds = event.ctrlKey || event.metaKey;
    pointers.delete(event.pointerId);
    if (event.type === "pointercancel") {
      handlers.draw([]);
    } else if (start) {
      handlers.tap(start, adds || event.shiftKey);
    } else if (outline.length > 2) {
      handlers.drawn(outline, adds);
    }
    start = null;
    outline = [];
  };
  stage.addEventListener("pointerup", end);
  stage.addEventListener("pointercancel", end);
  stage.addEventListener("pointerleave", () => handlers.hover(null));

  stage.addEventListener("wheel", (event) => {
    event.preventDefault();
    handlers.zoom(wheelFactor(event), placeOf(event));
  }, { passive: false });
}
