// The search filters and their facets.

import { formatSize, plural, t } from "../../i18n.js";
import { coordinatesOf, readPlace } from "../../insight/places.js";
import { FLAGS, nameOfFlag } from "../../insight/quality.js";
import { element } from "../element.js";

/**
 * @typedef {import("../../api/collections.js").Facet} Facet
 * @typedef {import("../../api/collections.js").Facets} Facets
 * @typedef {import("../../api/collections.js").PlaceFacet} PlaceFacet
 * @typedef {import("../../api/collections.js").Filters} Filters
 */

/** @type {(filters: Filters) => boolean} */
export const isEmpty = (filters) => Object.values(filters).every((value) => !value);

const MAX_PLACES = 12;
/** @type {["min_size"|"max_size", number][]} */
const SIZES = [["max_size", 1e5], ["max_size", 1e6], ["min_size", 1e6], ["min_size", 1e7]];

export class SearchFilters {
  node = element("div", { className: "panel", hidden: true });
  /** @type {Filters} */
  #values = {};
  #preview;
  #onChange;
  /** @type {Record<"tag"|"camera"|"place", HTMLSelectElement>} */
  #selects = { tag: this.#select("tag"), camera: this.#select("camera"), place: this.#select("place") };
  /** @type {Map<string, string>} by id; the chosen place keeps its name when nothing is found there */
  #placeNames = new Map();
  #colours = element("div", { className: "swatches", role: "group" });
  #places = element("div", { className: "find-places", role: "group" });

  /**
   * @param {(image: number) => HTMLElement} preview makes a thumbnail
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

  draw() {
    /** @type {(words: string, control: HTMLElement) => HTMLElement} */
    const field = (words, control) => element("label", { className: "field" }, t(words), control);
    /** @type {(name: "name"|"taken_from"|"taken_to", type: string) => HTMLElement} */
    const typed = (name, type) => field(`find.${name}`, element("input", { className: "input", type,
      value: this.#values[name] ?? "",
      oninput: (/** @type {any} */ { target }) => this.#change({ [name]: target.value }) }));
    /** @type {(words: string, name: "group"|"copies"|"favourite"|"media", value: string) => HTMLElement} */
    const ticked = (words, name, value) => element("label", { className: "check" },
      element("input", { type: "checkbox", checked: this.#values[name] === value,
        onchange: (/** @type {any} */ { target }) => this.#change({ [name]: target.checked ? value : undefined }) }),
      t(words));
    this.#colours.setAttribute("aria-label", t("find.colour"));
    this.#places.setAttribute("aria-label", t("find.towns"));
    this.node.hidden &&= isEmpty({ ...this.#values, favourite: "" }); // The count names that one.
    this.node.replaceChildren(
      element("div", { className: "filters" }, field("find.tag", this.#selects.tag),
        field("find.place", this.#selects.place), field("find.camera", this.#selects.camera), typed("name", "search"),
        typed("taken_from", "date"), typed("taken_to", "date"), field("lightbox.size", this.#sizes()),
        field("cleanUp.faults", this.#flags()),
        ticked("find.favourites", "favourite", "true"), ticked("albums.videos", "media", "video"),
        ticked("find.alone", "group", "none"), ticked("find.copies", "copies", "only")),
      element("div", { className: "filters-seen" }, this.#colours, this.#places));
  }

  /** Offer the facets of the results. @param {Facets} facets */
  offer({ tags, colours, cameras, countries, regions, towns }) {
    this.#fill("tag", tags);
    this.#fill("camera", cameras);
    this.#fillColours(colours);
    this.#fillPlaceSelect({ countries, regions, towns });
    this.#fillTowns(towns);
  }

  /** @param {Filters} change */
  #change(change) {
    Object.assign(this.#values, change);
    this.#onChange();
  }

  /** @param {"tag"|"camera"|"place"|"flag"} name */
  #select(name) {
    return /** @type {HTMLSelectElement} */ (element("select", { className: "select",
      onchange: (/** @type {any} */ { target }) => this.#change({ [name]: target.value }) }));
  }

  #flags() {
    const select = this.#select("flag");
    select.append(element("option", { value: "" }, t("find.allPhotos")),
      element("option", { value: "any" }, t("find.anyFault")),
      ...FLAGS.map((flag) => element("option", { value: flag }, nameOfFlag(flag))));
    select.value = this.#values.flag ?? "";
    return select;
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

  /** List a facet's values with their counts. @param {"tag"|"camera"} name @param {Facet} facet */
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
   * A button that toggles a filter.
   * @param {"colour"|"near"|"place"} name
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

  /** @param {Record<"towns"|"regions"|"countries", PlaceFacet>} facets */
  #fillPlaceSelect(facets) {
    const select = this.#selects.place;
    const chosen = this.#values.place ?? "";
    const lists = Object.entries(facets).filter(([, facet]) => facet.length > 0);
    const all = lists.flatMap(([, facet]) => facet);
    all.forEach(({ id, name }) => this.#placeNames.set(String(id), name));
    const isListed = !chosen || all.some(({ id }) => String(id) === chosen);
    select.replaceChildren(element("option", { value: "" }, t("find.any")),
      ...(isListed ? [] : [element("option", { value: chosen }, this.#placeNames.get(chosen) ?? chosen)]),
      ...lists.map(([kind, facet]) => element("optgroup", { label: t(`find.${kind}`) },
        ...facet.map(({ id, name, images }) => element("option", { value: String(id) }, `${name} (${images})`)))));
    select.value = chosen;
    const label = select.closest("label");
    if (label) {
      label.hidden = all.length === 0 && !chosen;
    }
  }

  /** The most photographed towns, each with one of its photos. @param {PlaceFacet} towns */
  #fillTowns(towns) {
    const { near } = this.#values;
    const position = near ? t("find.near", { position: coordinatesOf(readPlace(near)) }) : "";
    this.#places.replaceChildren(
      ...(near ? [this.#toggle("near", near, position, { className: "find-place" }, element("span", {}, position))] : []),
      ...towns.slice(0, MAX_PLACES).map(({ id, name, images, image }) =>
        this.#toggle("place", String(id), plural("find.takenAt", images, { place: name }),
          { className: "find-place" }, this.#preview(image), element("span", {}, name))));
  }
}
