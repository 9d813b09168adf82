// Crops a cover so that it cuts no face.

const HAIR = 0.2; // room around a face, in sides of its box

/**
 * Where a window of `size` begins on a side of length 1, so that it cuts none of the spans and shows most.
 * @param {number[][]} spans start and length of each face
 * @param {number} size
 * @returns {number|null} null if every window cuts a face or shows none
 */
export function windowStart(spans, size) {
  const ends = spans.map(([start, length]) => [Math.max(start - HAIR * length, 0), Math.min(start + (1 + HAIR) * length, 1)]);
  const middle = (Math.min(...ends.flat()) + Math.max(...ends.flat()) - size) / 2;
  const shownFrom = (/** @type {number} */ from) => spans.reduce((sum, [start, length]) => {
    const inside = Math.min(start + length, from + size) - Math.max(start, from);
    return sum + (inside <= 1e-6 ? 0 : inside >= length - 1e-6 ? length : -Infinity);
  }, 0);
  const best = [middle, ...ends.flat().flatMap((end) => [end, end - size])].map((from) => Math.min(Math.max(from, 0), 1 - size))
    .reduce((a, b) => (shownFrom(b) > shownFrom(a) ? b : a));
  return shownFrom(best) > 0 ? best : null;
}

/** @param {HTMLElement} frame holds the picture @param {{width: number, height: number}} image @param {number[][]} boxes */
export function keepFacesWhole(frame, image, boxes) {
  new ResizeObserver(([{ contentRect: { width, height } }]) => {
    const ratio = (width / height) / (image.width / image.height);
    const axis = ratio < 1 ? 0 : 1;
    const size = Math.min(ratio, 1 / ratio);
    const start = windowStart(boxes.map((box) => [box[axis], box[axis + 2]]), size);
    frame.style.setProperty("--fit", start === null ? "contain" : "cover");
    frame.style.setProperty("--crop", `${start === null || size === 1 ? 50 : 100 * start / (1 - size)}%`);
  }).observe(frame);
}
