// Near-duplicates: how the copies of a set differ. No DOM.

/** @typedef {import("../api/collections.js").Image} Image */

// These thresholds match the server's suggestion.
const SMALLER = 0.97; // ratio of pixels
const LIGHTER = 0.8; // ratio of bytes
const ENLARGED = 0.6; // sharpness relative to a smaller copy
const BLURRED = 0.4; // sharpness relative to a copy of equal size

/** @type {(image: Image) => number} */
const pixels = ({ width, height }) => width * height;

/**
 * Mark the images with the highest measure, unless all tie.
 * @type {(images: Image[], measure: (image: Image) => number, share?: number) => boolean[]}
 */
function best(images, measure, share = 1) {
  const values = images.map(measure);
  const most = Math.max(...values);
  const isBest = values.map((value) => value >= most * share);
  return isBest.every(Boolean) ? isBest.fill(false) : isBest;
}

/**
 * Whether each copy is blurred, and in which respects it is best.
 * @param {Image[]} images
 */
export function compareCopies(images) {
  const most = {
    pixels: best(images, pixels, SMALLER),
    size: best(images, ({ size }) => size, LIGHTER),
    date: best(images, ({ taken_at: date }) => (date ? 1 : 0)),
  };
  return images.map((image, i) => ({
    blurred: Boolean(image.quality?.flags.includes("blurred")) || images.some((other) =>
      pixels(other) <= pixels(image)
      && image.sharpness < (pixels(other) < pixels(image) ? ENLARGED : BLURRED) * other.sharpness),
    best: { pixels: most.pixels[i], size: most.size[i], date: most.date[i] },
  }));
}
