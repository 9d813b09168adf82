// Paints the map: regions, points, thumbnails, names. Points are written as pixels, so 100,000 take
// a few milliseconds.

import { MAX_SPREAD, spacingOf } from "../../insight/map-spread.js";

/**
 * @typedef {import("../../insight/map-points.js").MapPoints} MapPoints
 * @typedef {import("../../insight/map-regions.js").Regions} Regions
 * @typedef {import("../../insight/map-points.js").Point} Point
 * @typedef {{x: number, y: number, scale: number}} Camera the centre, and px per map unit
 * @typedef {{left: number, top: number, right: number, bottom: number, group: number}} Label in screen
 *   coordinates
 * @typedef {{points: MapPoints, regions: Regions, names: string[],
 *   selected: Set<number>, isPlain: boolean,
 *   pictureOf: (image: number) => ImageBitmap|null}} Scene `selected` has point indices; `pictureOf` is null until
 *   loaded. `isPlain`: the groups get no hues, which would contradict names such as "Green"
 * @typedef {{dark: boolean, text: string, paper: string, accent: string}} Colours
 */

const HUE_STEP = 137.508; // hue step between groups: the golden angle
const MIN_PICTURE = 22; // smallest thumbnail on a spread map, in px
const PICTURE = 52; // smallest thumbnail on other maps, in px
const MAX_PICTURE = 128;
const NEAR = 4; // most points per thumbnail area at which thumbnails are shown
const FONT = "600 13px system-ui, sans-serif";
const MAX_LABELS = 60;

/** @type {(group: number, dark: boolean) => [number, number, number]} red, green and blue */
function colourOf(group, dark) {
  if (group < 0) {
    return dark ? [150, 158, 160] : [120, 126, 128];
  }
  const hue = group * HUE_STEP % 360 / 30;
  const light = dark ? 0.66 : 0.44;
  const range = 0.55 * Math.min(light, 1 - light);
  return /** @type {[number, number, number]} */ ([0, 8, 4].map((shift) => {
    const k = (shift + hue) % 12;
    return Math.round(255 * (light - range * Math.max(-1, Math.min(k - 3, 9 - k, 1))));
  }));
}

/** The pixels of a disc, as offsets from its centre. @param {number} radius @param {number} width pixels per row */
function disc(radius, width) {
  const steps = [];
  const whole = Math.ceil(radius);
  for (let y = -whole; y <= whole; y++) {
    for (let x = -whole; x <= whole; x++) {
      if (x * x + y * y <= radius * radius) {
        steps.push(y * width + x);
      }
    }
  }
  return steps;
}

/** How far each group extends above its densest point, ignoring outliers. @param {Scene} scene */
function labelOffsetsOf({ points, regions: { peaks } }) {
  const spacing = spacingOf(points);
  const sizes = new Float32Array(points.groups.length);
  const lifts = new Float32Array(points.groups.length).fill(spacing / 2);
  points.group.forEach((group) => group >= 0 && sizes[group]++);
  points.group.forEach((group, i) => {
    const reach = group < 0 ? 0 : Math.sqrt(sizes[group]) * spacing; // about twice the group's radius
    const up = reach && peaks[group].y - points.y[i];
    if (up < reach && Math.abs(points.x[i] - peaks[group].x) < reach) {
      lifts[group] = Math.max(lifts[group], up + spacing / 2);
    }
  });
  return lifts;
}

export class MapPainter {
  #canvas;
  #context;
  #ground = document.createElement("canvas"); // the regions, one pixel a cell
  #dots = document.createElement("canvas");
  #image = new ImageData(1, 1); // the dots' pixels
  /** @type {Scene|null} */
  #scene = null;
  /** @type {Colours} */
  #colours = { dark: false, text: "", paper: "", accent: "" };
  #tones = new Uint32Array();
  /** The height of each group's label above its centre. */
  #labelOffsets = new Float32Array();
  /** @type {number[]} cached label widths, in px */
  #widths = [];
  /** Click targets: visible labels, and thumbnails by point index. */
  /** @type {Label[]} */
  labels = [];
  /** @type {Map<number, Point>} */
  pictures = new Map();
  pictureSize = 0; // px

  /** @param {HTMLCanvasElement} canvas */
  constructor(canvas) {
    this.#canvas = canvas;
    this.#context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
  }

  /** @param {number} group */
  #colourOf(group) {
    return colourOf(this.#scene?.isPlain ? -1 : group, this.#colours.dark);
  }

  /** @param {Scene} scene @param {Colours} colours */
  take(scene, colours) {
    const { points, regions: { size, owner, strength } } = scene;
    const { groups } = points;
    this.#scene = scene;
    this.#colours = colours;
    // Packed RGBA, assuming little-endian.
    this.#tones = Uint32Array.from({ length: groups.length + 1 }, (_, i) => {
      const [red, green, blue] = this.#colourOf(i - 1);
      return (255 << 24 | blue << 16 | green << 8 | red) >>> 0;
    });
    this.#labelOffsets = labelOffsetsOf(scene);
    this.#widths = [];
    const image = new ImageData(size, size);
    owner.forEach((group, cell) => {
      const [red, green, blue] = this.#colourOf(group);
      image.data.set([red, green, blue, group < 0 ? 0 : 70 * strength[cell]], 4 * cell);
    });
    this.#ground.width = size;
    this.#ground.height = size;
    this.#ground.getContext("2d")?.putImageData(image, 0, 0);
  }

  /** @param {Camera} camera @param {Point[]} lasso in screen coordinates @param {boolean} hasCross */
  paint(camera, lasso, hasCross) {
    const { clientWidth: width, clientHeight: height } = this.#canvas;
    const ratio = Math.min(2, devicePixelRatio);
    const context = this.#context;
    if (!this.#scene || width === 0) {
      return;
    }
    if (this.#canvas.width !== Math.round(width * ratio)
      || this.#canvas.height !== Math.round(height * ratio)) {
      this.#canvas.width = Math.round(width * ratio);
      this.#canvas.height = Math.round(height * ratio);
    }
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    context.clearRect(0, 0, width, height);
    const { extent } = this.#scene.regions;
    context.imageSmoothingQuality = "high";
    context.drawImage(this.#ground, width / 2 + (-extent - camera.x) * camera.scale,
      height / 2 + (-extent - camera.y) * camera.scale, 2 * extent * camera.scale,
      2 * extent * camera.scale);
    this.#paintPoints(camera, ratio);
    this.#paintPictures(camera, width, height);
    this.#paintNames(camera, width, height);
    this.#paintMarks(lasso, hasCross && { x: width / 2, y: height / 2 });
  }

  /** @param {Camera} camera @param {number} ratio */
  #paintPoints(camera, ratio) {
    const { points, selected } = /** @type {Scene} */ (this.#scene);
    const { width, height } = this.#canvas;
    if (this.#image.width !== width || this.#image.height !== height) {
      this.#image = new ImageData(width, height);
      this.#dots.width = width;
      this.#dots.height = height;
    }
    const pixels = new Uint32Array(this.#image.data.buffer).fill(0);
    const radius = ratio * Math.max(1.1, Math.min(5, camera.scale / Math.sqrt(points.length) / 9));
    const steps = disc(radius, width);
    const larger = disc(radius + 2 * ratio, width);
    const room = Math.ceil(radius + 2 * ratio);
    const scale = camera.scale * ratio;
    const left = width / 2 - camera.x * scale;
    const top = height / 2 - camera.y * scale;
    const tone = selected.size > 0 ? this.#accent() : 0;
    /** @type {(i: number, shape: number[], colour: number) => void} */
    const dot = (i, shape, colour) => {
      const x = Math.round(left + points.x[i] * scale);
      const y = Math.round(top + points.y[i] * scale);
      if (x >= room && x < width - room && y >= room && y < height - room) {
        const middle = y * width + x;
        for (let s = 0; s < shape.length; s++) {
          pixels[middle + shape[s]] = colour;
        }
      }
    };
    for (let i = 0; i < points.length; i++) {
      dot(i, steps, this.#tones[points.group[i] + 1]);
    }
    selected.forEach((i) => dot(i, larger, tone));
    this.#dots.getContext("2d")?.putImageData(this.#image, 0, 0);
    this.#context.drawImage(this.#dots, 0, 0, width / ratio, height / ratio);
  }

  /** The accent as a pixel. */
  #accent() {
    const context = this.#context;
    context.fillStyle = this.#colours.accent;
    const [, red, green, blue] = /#(..)(..)(..)/.exec(String(context.fillStyle)) ?? [];
    return (255 << 24 | parseInt(blue, 16) << 16 | parseInt(green, 16) << 8 | parseInt(red, 16)) >>> 0;
  }

  /** Draw thumbnails instead of points where they fit without overlap. */
  /** @param {Camera} camera @param {number} width @param {number} height */
  #paintPictures({ x, y, scale }, width, height) {
    const { points, selected, pictureOf } = /** @type {Scene} */ (this.#scene);
    const context = this.#context;
    const isSpread = points.length <= MAX_SPREAD;
    const size = Math.max(isSpread ? MIN_PICTURE : PICTURE,
      Math.min(MAX_PICTURE, 0.82 * spacingOf(points) * scale));
    const margin = size / scale;
    this.pictureSize = size;
    const seen = points.inBox({ left: x - width / 2 / scale - margin, right: x + width / 2 / scale + margin,
      top: y - height / 2 / scale - margin, bottom: y + height / 2 / scale + margin },
    NEAR * width * height / size / size);
    this.pictures.clear();
    /** @type {Map<string, Point>} keyed by thumbnail-sized cell */
    const taken = new Map();
    for (const i of seen) {
      const place = { x: width / 2 + (points.x[i] - x) * scale, y: height / 2 + (points.y[i] - y) * scale };
      const column = Math.floor(points.x[i] * scale / size);
      const row = Math.floor(points.y[i] * scale / size);
      const isFree = isSpread || [-1, 0, 1].every((dy) => [-1, 0, 1].every((dx) => {
        const other = taken.get(`${column + dx} ${row + dy}`);
        return !other || Math.abs(other.x - place.x) >= 0.9 * size || Math.abs(other.y - place.y) >= 0.9 * size;
      }));
      const picture = isFree ? pictureOf(points.images[i]) : null;
      if (isFree) {
        taken.set(`${column} ${row}`, place);
      }
      if (picture) {
        const [red, green, blue] = this.#colourOf(points.group[i]);
        const half = size / 2 - 1.5;
        context.fillStyle = selected.has(i) ? this.#colours.accent : `rgb(${red} ${green} ${blue})`;
        const edge = selected.has(i) ? 3 : 1;
        context.fillRect(place.x - half - edge, place.y - half - edge, 2 * (half + edge), 2 * (half + edge));
        context.drawImage(picture, place.x - half, place.y - half, 2 * half, 2 * half);
        this.pictures.set(i, place);
      }
    }
  }

  /** Label the largest groups first, skipping labels that would overlap. */
  /** @param {Camera} camera @param {number} width @param {number} height */
  #paintNames(camera, width, height) {
    const { names, regions } = /** @type {Scene} */ (this.#scene);
    const context = this.#context;
    context.font = FONT;
    context.textAlign = "center";
    context.textBaseline = "middle";
    this.labels = [];
    for (let group = 0; group < names.length && this.labels.length < MAX_LABELS; group++) {
      const peak = width / 2 + (regions.peaks[group].x - camera.x) * camera.scale;
      const middle = height / 2 + (regions.peaks[group].y - camera.y) * camera.scale;
      if (peak < 0 || peak > width || middle < 0 || middle > height) {
        continue;
      }
      const y = Math.max(14, middle - this.#labelOffsets[group] * camera.scale - 12);
      this.#widths[group] ??= context.measureText(names[group]).width;
      const half = this.#widths[group] / 2 + 9;
      const x = Math.max(half + 2, Math.min(width - half - 2, peak)); // no name is cut off
      const label = { left: x - half, right: x + half, top: y - 12, bottom: y + 12, group };
      if (this.labels.some((other) => label.left < other.right + 6 && label.right > other.left - 6
        && label.top < other.bottom + 4 && label.bottom > other.top - 4)) {
        continue;
      }
      const [red, green, blue] = this.#colourOf(group);
      context.beginPath();
      context.roundRect(label.left, label.top, 2 * half, 24, 12);
      context.fillStyle = this.#colours.paper;
      context.fill();
      context.lineWidth = 1.5;
      context.strokeStyle = `rgb(${red} ${green} ${blue})`;
      context.stroke();
      context.fillStyle = this.#colours.text;
      context.fillText(names[group], x, y + 0.5);
      this.labels.push(label);
    }
  }

  /** @param {Point[]} lasso @param {Point|false} cross */
  #paintMarks(lasso, cross) {
    const context = this.#context;
    context.strokeStyle = this.#colours.accent;
    context.lineWidth = 2;
    if (lasso.length > 1) {
      context.beginPath();
      lasso.forEach(({ x, y }) => context.lineTo(x, y));
      context.closePath();
      context.globalAlpha = 0.15;
      context.fillStyle = this.#colours.accent;
      context.fill();
      context.globalAlpha = 1;
      context.stroke();
    }
    if (cross) {
      context.beginPath();
      context.arc(cross.x, cross.y, 14, 0, 2 * Math.PI);
      context.stroke();
    }
  }
}
