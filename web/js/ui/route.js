// The address says what is shown. It is #VALUES for a result, and #/c/COLLECTION/VIEW?VALUES for a kept collection.
//
//   by=colour, by=trips, into=NAMES   what a result is grouped by
//   grouping=ID                       the same for a collection
//   stop=NUMBER                       the slider's stop
//   group=KEY, image=ID               the open group and photo
//   theme=NAME                        the heading at which the wall opens
//
// A view may add values of its own, such as the words of a search.

/** Places of the wall that are no groups; they have keys like groups. */
export const ALONE = "unclustered";
export const UNUSUAL = "unusual";
export const FOLLOWERS = "followers";

/**
 * @typedef {{theme: string|null, group: string|null, image: string|null}} Place  all null: the wall
 */

/** The values that say which groups are shown. They stay when the reader goes to another place. */
const GROUPING_VALUES = ["by", "into", "grouping", "stop"];

/** @typedef {Record<string, string|number|null|undefined>} Values  null and undefined are left out */

const depth = () => history.state?.depth ?? 0;

/** The kept collection, and the view of it, that the address names: "#/c/ID/VIEW?..."; or null. */
export function keptPlace(hash = location.hash) {
  const [, id, view = ""] = /^#\/c\/([^/?]+)(?:\/([^?]*))?/.exec(hash) ?? [];
  return id === undefined ? null : { id: decodeURIComponent(id), view };
}

/** The part of the address before its values: "/c/ID/VIEW", or "" for a result. */
const pathInAddress = () => /^#(\/[^?]*)/.exec(location.hash)?.[1] ?? "";

export const addressValues = () => new URLSearchParams(location.hash.slice(1 + pathInAddress().length));

/** The values that are the view's own. */
export const viewValues = () => Object.fromEntries([...addressValues()].filter(([name]) => !GROUPING_VALUES.includes(name)));

/** @param {string} path @param {Values} values */
function write(path, values) {
  const query = new URLSearchParams(Object.entries(values).flatMap(([name, value]) => (value === null || value === undefined ? [] : [[name, String(value)]])));
  const hash = `${path}${path && query.size ? "?" : ""}${query}`;
  return `${location.pathname}${location.search}${hash && `#${hash}`}`;
}

/** The address of a view of the same groups. @param {Values} [values] the view's own @param {string} [path] */
export function addressWith(values = {}, path = pathInAddress()) {
  const now = addressValues();
  return write(path, { ...Object.fromEntries(GROUPING_VALUES.map((name) => [name, now.get(name)])), ...values });
}

/** Change some values in the present entry of the history. @param {Values} values @param {string} [path] */
export function noteInAddress(values, path = pathInAddress()) {
  history.replaceState(history.state, "", write(path, { ...Object.fromEntries(addressValues()), ...values }));
}

/**
 * The address of a result's wall.
 * @param {import("../collection/criterion.js").Settings} settings what it is grouped by
 * @param {number} [stop] the slider's distance from the suggested stop; negative for fewer groups
 */
export const resultAddress = ({ strategy, by, into }, stop = 0) =>
  write("", { by: strategy === "events" ? "trips" : by || (into ? null : "subject"), into: into || null, stop: stop || null });

/**
 * The inverse of `resultAddress`; null if the address names no grouping.
 * @returns {{wanted: import("../collection/criterion.js").Settings, stop: number}|null}
 */
export function resultGrouping() {
  const { by, into, stop } = Object.fromEntries(addressValues());
  const wanted = by === "trips" ? { strategy: "events" } : { ...(by && by !== "subject" && { by }), ...(into && { into }) };
  return by || into ? { wanted: /** @type {Record<string, string>} */ (wanted), stop: Math.trunc(Number(stop)) || 0 } : null;
}

/** Sends `change` whenever the place is another one, by Back and Forward too. */
export class Route extends EventTarget {
  #base;

  /**
   * @param {AbortSignal} signal  ends the listening to the browser's history
   * @param {string} [base]  what the address begins with, such as "/c/ID"
   */
  constructor(signal, base = "") {
    super();
    this.#base = base;
    addEventListener("popstate", () => this.#changed(), { signal });
  }

  /** @returns {Place} */
  get place() {
    const values = addressValues();
    return { theme: values.get("theme"), group: values.get("group"), image: values.get("image") };
  }

  /** The address of a place, for links. */
  addressOf({ group = null, image = null }) {
    return addressWith({ group, image }, this.#base);
  }

  /** @param {Partial<Place>} place  becomes a new entry of the history */
  go(place) {
    history.pushState({ view: "results", depth: depth() + 1 }, "", this.addressOf(place));
    this.#changed();
  }

  /** As `go`, in place of the present entry. */
  replace(place) {
    history.replaceState({ view: "results", depth: depth() }, "", this.addressOf(place));
    this.#changed();
  }

  #changed() {
    this.dispatchEvent(new Event("change"));
  }

  /** One step up: the lightbox closes, or the group gives way to the wall. */
  up() {
    const { group, image } = this.place;
    if (depth() > 0) {
      history.back(); // so that Forward opens it again, and Back does not
    } else {
      this.replace(image !== null ? { group } : {});
    }
  }
}
