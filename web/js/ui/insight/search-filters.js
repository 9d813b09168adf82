// SPDX-License-Identifier: Apache-2.0
// What narrows a search down, and what there is to choose from among the images found.

import { formatSize, plural, t } from "../../i18n.js";
import { isEmpty } from "../../insight/filters.js";
import { isNear, nameOfPlace, readPlace, writePlace } from "../../insight/places.js";
import { element } from "../element.js";

/**
 * @typedef {import("../../api/collections.js").Facet} Facet
 * @typedef {import("../../api/collections.js").Facets} Facets
 * @typedef {import("../../insight/filters.js").Filters} Filters
 */

const WIDE = matchMedia("(min-width: 44rem)"); // room for filters above the images
const MOST_PLACES = 12;
/** @type {["min_size"|"max_size", number][]} */
const SIZES = [["max_size", 1e5], ["max_size", 1e6], ["min_size", 1e6], ["min_size", 1e7]];

export class SearchFilters {
  node = /** @type {HTMLDetailsElement} */ (element("details"));
  /** @type {Filters} */
  #values = {};
  #preview;
  #onChange;
  /** @type {Record<"tag"|"camera", HTMLSelectElement>} */
  #selects = { tag: this.#select("tag"), camera: this.#select("camera") };
  #colours = element("div", { className: "swatches", role: "group" });
  #places = element("div", { className: "find-places", role: "group" });

  /**
   * @param {(image: number) => HTMLElement} preview makes the small picture of an image
   * @param {() => void} onChange
   */
  constructor(preview, onChange) {
    this.#preview = preview;
    this.#onChange = onChange;
  }

  get values() {
    return this.#values;
  }

  /** @param {Filters} values */
  set values(values) {
    this.#values = values;
  }

  /** Write all of it, in the page's language. */
  draw() {
    /** @type {(words: string, control: HTMLElement) => HTMLElement} */
    const field = (words, control) => element("label", { className: "field" }, t(words), control);
    /** @type {(name: "name"|"taken_from"|"taken_to", type: string) => HTMLElement} */
    const typed = (name, type) => field(`find.${name}`, element("input", { className: "input", type,
      value: this.#values[name] ?? "",
      oninput: (/** @type {any} */ { target }) => this.#change({ [name]: target.value }) }));
    /** @type {(words: string, name: "group"|"copies", value: string) => HTMLElement} */
    const ticked = (words, name, value) => element("label", { className: "check" },
      element("input", { type: "checkbox", checked: this.#values[name] === value,
        onchange: (/** @type {any} */ { target }) => this.#change({ [name]: target.checked ? value : undefined }) }),
      t(words));
    this.#colours.setAttribute("aria-label", t("find.colour"));
    this.#places.setAttribute("aria-label", t("find.place"));
    this.node.open = this.node.open || WIDE.matches || !isEmpty(this.#values);
    this.node.replaceChildren(element("summary", {}, t("find.filters")),
      element("div", { className: "filters" }, field("find.tag", this.#selects.tag),
        field("find.camera", this.#selects.camera), typed("name", "search"),
        typed("taken_from", "date"), typed("taken_to", "date"), field("lightbox.size", this.#sizes()),
        ticked("find.alone", "group", "none"), ticked("find.copies", "copies", "only")),
      element("div", { className: "filters-seen" }, this.#colours, this.#places));
  }

  /** Let the reader choose from what the images found have. @param {Facets} facets */
  offer({ tags, colours, cameras, places }) {
    this.#fill("tag", tags);
    this.#fill("camera", cameras);
    this.#fillColours(colours);
    this.#fillPlaces(places);
  }

  /** @param {Filters} change */
  #change(change) {
    Object.assign(this.#values, change);
    this.#onChange();
  }

  /** @param {"tag"|"camera"} name */
  #select(name) {
    return /** @type {HTMLSelectElement} */ (element("select", { className: "select",
      onchange: (/** @type {any} */ { target }) => this.#change({ [name]: target.value }) }));
  }

  #sizes() {
    const onchange = (/** @type {any} */ { target }) => {
      const [name, bytes] = SIZES[target.selectedIndex - 1] ?? [];
      this.#change({ min_size: undefined, max_size: undefined, ...(name && { [name]: String(bytes) }) });
    };
    return element("select", { className: "select", onchange }, element("option", {}, t("find.any")),
      ...SIZES.map(([name, bytes]) => element("option", { selected: this.#values[name] === String(bytes) },
        t(`find.${name}`, { size: formatSize(bytes) }))));
  }

  /** Also how many images have it. @param {"tag"|"camera"} name @param {Facet} facet */
  #fill(name, facet) {
    const select = this.#selects[name];
    const chosen = this.#values[name] ?? "";
    const others = facet.some((one) => one.name === chosen) || !chosen ? []
      : [{ name: chosen, images: 0 }];
    select.replaceChildren(element("option", { value: "" }, t("find.any")),
      ...[...others, ...facet].map((one) =>
        element("option", { value: one.name }, `${one.name} (${one.images})`)));
    select.value = chosen;
    const label = select.closest("label");
    if (label) {
      label.hidden = facet.length === 0 && !chosen;
    }
  }

  /**
   * A button that sets a filter, or takes it back where it is set.
   * @param {"colour"|"near"} name
   * @param {string} value
   * @param {string} words
   * @param {object} properties
   * @param {...Node} content
   */
  #toggle(name, value, words, properties, ...content) {
    const isOn = this.#values[name] === value;
    return element("button", { type: "button", title: words, "aria-label": words,
      "aria-pressed": String(isOn), ...properties,
      onclick: () => this.#change({ [name]: isOn ? undefined : value }) }, ...content);
  }

  /** @param {Facet} facet */
  #fillColours(facet) {
    const chosen = this.#values.colour;
    const shown = chosen && !facet.some(({ name }) => name === chosen)
      ? [{ name: chosen, images: 0 }, ...facet] : facet;
    this.#colours.replaceChildren(...shown.map(({ name, images }) => this.#toggle("colour", name,
      `${t(`find.colours.${name}`)} (${images})`, { className: "swatch", "data-colour": name })));
  }

  /** One of its photos says more of a place than its degrees. @param {import("../../api/collections.js").Places} facet */
  #fillPlaces(facet) {
    const near = this.#values.near;
    const chosen = near ? readPlace(near) : null;
    const others = chosen ? facet.filter((place) => !isNear(place, chosen)) : facet;
    const here = chosen && facet.find((place) => isNear(place, chosen));
    const shown = [...(chosen ? [{ images: 0, image: 0, ...here, ...chosen }] : []), ...others];
    this.#places.replaceChildren(...shown.slice(0, MOST_PLACES).map((place) =>
      this.#toggle("near", writePlace(place), plural("find.takenAt", place.images, { place: nameOfPlace(place) }),
        { className: "find-place" }, ...(place.image ? [this.#preview(place.image)] : []),
        element("span", {}, nameOfPlace(place)))));
  }
}
