// A map's images as points, scaling to 100,000. No DOM.

/**
 * @typedef {[number, number, number, number|null]} Place an image, x and y from -1 to 1, its group
 * @typedef {{x: number, y: number}} Point
 * @typedef {{left: number, top: number, right: number, bottom: number}} Box
 */

export class MapPoints {
  /** @param {Place[]} places */
  constructor(places) {
    const { length } = places;
    /** Group numbers, largest first. `group` holds indices into this. */
    this.groups = groupsBySize(places);
    const indices = new Map(this.groups.map((group, index) => [group, index]));
    this.length = length;
    this.images = new Float64Array(length);
    this.x = new Float32Array(length);
    this.y = new Float32Array(length);
    this.group = new Int32Array(length); // -1: ungrouped
    for (let i = 0; i < length; i++) {
      const place = places[i];
      this.images[i] = place[0];
      this.x[i] = place[1];
      this.y[i] = place[2];
      this.group[i] = place[3] === null ? -1 : indices.get(place[3]) ?? -1;
    }
  }

  /** Lay the map's longer side along the window's. @param {boolean} isLandscape */
  turn(isLandscape) {
    const extent = (/** @type {Float32Array} */ values) =>
      values.reduce((a, b) => Math.max(a, b), -Infinity) - values.reduce((a, b) => Math.min(a, b), Infinity);
    if (extent(this.x) > extent(this.y) !== isLandscape) {
      [this.x, this.y] = [this.y, this.x];
    }
  }

  /** Indices of the points in a box; none if there are more than `most`. @param {Box} box @param {number} [most] */
  inBox({ left, top, right, bottom }, most = Infinity) {
    const { x, y, length } = this;
    const found = [];
    for (let i = 0; i < length; i++) {
      if (x[i] >= left && x[i] <= right && y[i] >= top && y[i] <= bottom) {
        if (found.push(i) > most) {
          return [];
        }
      }
    }
    return found;
  }

  /** Indices of the points in a polygon. @param {Point[]} outline */
  inOutline(outline) {
    const xs = outline.map(({ x }) => x);
    const ys = outline.map(({ y }) => y);
    return this.inBox({ left: Math.min(...xs), right: Math.max(...xs), top: Math.min(...ys),
      bottom: Math.max(...ys) }).filter((i) => isInside(outline, this.x[i], this.y[i]));
  }

  /** The nearest point within `reach`, or -1. @param {Point} point @param {number} reach */
  nearest(point, reach) {
    let found = -1;
    let least = reach * reach;
    for (let i = 0; i < this.length; i++) {
      const distance = (this.x[i] - point.x) ** 2 + (this.y[i] - point.y) ** 2;
      if (distance <= least) {
        found = i;
        least = distance;
      }
    }
    return found;
  }

  /** The bounding box of a group, or of all points. @param {number} [group] its index @returns {Box} */
  boxOf(group) {
    const box = { left: Infinity, top: Infinity, right: -Infinity, bottom: -Infinity };
    for (let i = 0; i < this.length; i++) {
      if (group === undefined || this.group[i] === group) {
        box.left = Math.min(box.left, this.x[i]);
        box.right = Math.max(box.right, this.x[i]);
        box.top = Math.min(box.top, this.y[i]);
        box.bottom = Math.max(box.bottom, this.y[i]);
      }
    }
    return box;
  }
}

/** @param {Place[]} places */
function groupsBySize(places) {
  /** @type {Map<number, number>} */
  const sizes = new Map();
  for (const [, , , group] of places) {
    if (group !== null) {
      sizes.set(group, (sizes.get(group) ?? 0) + 1);
    }
  }
  return [...sizes].sort((a, b) => b[1] - a[1] || a[0] - b[0]).map(([group]) => group);
}

/** Whether a ray from the point crosses the outline an odd number of times. @type {(outline: Point[], x: number, y: number) => boolean} */
function isInside(outline, x, y) {
  let inside = false;
  let before = outline[outline.length - 1];
  for (const point of outline) {
    if ((point.y > y) !== (before.y > y)
      && x < (before.x - point.x) * (y - point.y) / (before.y - point.y) + point.x) {
      inside = !inside;
    }
    before = point;
  }
  return inside;
}
