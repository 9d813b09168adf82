// Where in the results the reader is, kept in the address: #group=KEY&image=ID, and for a kept
// collection #/c/COLLECTION?group=KEY&image=ID. With theme=NAME, the wall opens at that heading.

/** Places of the wall that are no groups; they have keys like groups. */
export const ALONE = "unclustered";
export const UNUSUAL = "unusual";
export const FOLLOWERS = "followers";

/**
 * @typedef {{theme: string|null, group: string|null, image: string|null}} Place  all null: the wall
 */

const depth = () => history.state?.depth ?? 0;

/** The kept collection, and the view of it, that the address names: "#/c/ID/VIEW?..."; or null. */
export function keptPlace(hash = location.hash) {
  const [, id, view = ""] = /^#\/c\/([^/?]+)(?:\/([^?]*))?/.exec(hash) ?? [];
  return id === undefined ? null : { id: decodeURIComponent(id), view };
}

function write(base, { group = null, image = null }) {
  const values = new URLSearchParams(Object.entries({ group, image }).filter(([, value]) => value !== null));
  const place = `${base}${base && values.size ? "?" : ""}${values}`;
  return `${location.pathname}${location.search}${place && `#${place}`}`;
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
    const values = new URLSearchParams(this.#base ? location.hash.split("?")[1] : location.hash.slice(1));
    return { theme: values.get("theme"), group: values.get("group"), image: values.get("image") };
  }

  /** The address of a place, for links. */
  addressOf(place) {
    return write(this.#base, place);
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
