// The search field of the bar, with its list of suggestions.

import * as api from "../../api/collections.js";
import { language, t } from "../../i18n.js";
import { formatPeriod } from "../../insight/timeline.js";
import { listsOf } from "../albums/lists.js";
import { element } from "../element.js";
import { icon } from "../icons.js";

/** @typedef {{sign: "image"|"place"|"calendar"|"heart"|"hide"|"play"|"album"|"options", text: string, open?: () => void}} Suggestion */

const PER_KIND = 3;

/** Lower case without accents, with a space before each word. @param {string} text */
const folded = (text) => ` ${text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase()}`;

/**
 * The headings and groups that are shown.
 * @param {{themes: {name: string}[], clusters: {key: string, title: string}[]}} collection
 * @param {string} prefix the start of their URLs
 * @returns {Suggestion[]}
 */
export function suggestGroups({ themes, clusters }, prefix) {
  /** @type {(text: string, place: Record<string, string>) => Suggestion} */
  const link = (text, place) => ({ sign: "image", text, open: () => location.assign(prefix + new URLSearchParams(place)) });
  return [...themes.map(({ name }) => link(name, { theme: name })),
    ...clusters.filter(({ title }) => title).map(({ key, title }) => link(title, { group: key }))];
}

/** The favourites, the videos and the albums. @param {import("../../collection/kept-collection.js").KeptCollection} collection */
export function suggestAlbums({ address, albums, videoIds }) {
  /** @type {(sign: Suggestion["sign"], text: string, key: string|number) => Suggestion} */
  const link = (sign, text, key) => ({ sign, text, open: () => location.assign(`#${address}/albums/${key}`) });
  return [...listsOf({ videoIds })
    .map(([key, { sign, words }]) => link(sign, t(words), key)), ...albums.map(({ id, name }) => link("album", name, id))];
}

/** The places, years and months that a collection has photos of. @type {(id: string) => Promise<Suggestion[]>} */
export async function suggestPlacesAndDates(id) {
  const [{ facets }, { periods }] = await Promise.all([api.images(id, { facets: true, limit: 1 }),
    api.timeline(id, { by: "month", members: 0 })]);
  const places = facets ? [...facets.towns, ...facets.countries, ...facets.regions] : [];
  const months = periods.flatMap(({ date }) => date ?? []);
  const dates = [...months.map((date) => date.slice(0, 4)), ...months.map((date) => formatPeriod(date, "month", language))];
  /** @type {(sign: Suggestion["sign"], texts: string[]) => Suggestion[]} */
  const each = (sign, texts) => [...new Set(texts)].map((text) => ({ sign, text }));
  return [...each("place", places.map(({ name }) => name)), ...each("calendar", dates)];
}

export class SearchField {
  input = /** @type {HTMLInputElement} */ (element("input", { className: "input", type: "search", role: "combobox",
    enterKeyHint: "search", autocomplete: "off", "aria-autocomplete": "list", "aria-controls": "suggestions" }));
  #list = element("ul", { className: "menu suggestions", id: "suggestions", role: "listbox",
    onmousedown: (/** @type {Event} */ event) => event.preventDefault() }); // The focus stays in the field.
  node = element("div", { className: "search-field", role: "search" }, icon("search", 18), this.input, this.#list);
  /** @type {Suggestion[][]} one list for each source */
  #known = [];
  /** @type {Suggestion[]} */
  #shown = [];
  #active = -1;
  #isOpen = false;
  #search;

  /**
   * @param {(words: string) => void} search
   * @param {() => (Suggestion[]|Promise<Suggestion[]>)[]} sources asked whenever the field gets the focus
   */
  constructor(search, sources) {
    this.#search = search;
    this.input.addEventListener("focus", () => {
      const known = this.#known = /** @type {Suggestion[][]} */ ([]);
      this.#draw(true);
      sources().forEach((source, i) => Promise.resolve(source).then((suggestions) => {
        known[i] = suggestions;
        this.#draw(this.#isOpen, this.#active);
      }, () => {})); // Searching works without suggestions.
    });
    this.input.addEventListener("input", () => this.#draw(this.input.value !== ""));
    this.input.addEventListener("blur", () => this.#draw(false));
    this.input.addEventListener("keydown", (event) => event.isComposing || this.#onKey(event));
    this.#draw(false);
  }

  /** Write the labels in the page's language. */
  write() {
    this.input.placeholder = t("find.title");
    this.input.ariaLabel = t("find.words");
    this.#list.ariaLabel = t("find.suggestions");
  }

  /** @returns {Suggestion[]} */
  #matches() {
    const typed = folded(this.input.value.trim());
    const found = this.#known.flat().filter(({ text }) => folded(text).includes(typed));
    const best = ["heart", "play", "album", "image", "place", "calendar"].flatMap((kind) => found.filter(({ sign }) => sign === kind).slice(0, PER_KIND));
    return typed.trim() ? best : [...best, { sign: "options", text: t("find.all"), open: () => this.#search("") }];
  }

  /** @param {boolean} isOpen */
  #draw(isOpen, active = -1) {
    this.#isOpen = isOpen;
    this.#active = active;
    this.#shown = isOpen ? this.#matches() : [];
    this.#list.hidden = this.#shown.length === 0;
    this.#list.replaceChildren(...this.#shown.map((one, i) => element("li", { className: "menu-item", id: `suggestion-${i}`,
      role: "option", "aria-selected": i === active, onclick: () => this.#take(one) }, icon(one.sign, 18), one.text)));
    this.input.ariaExpanded = String(!this.#list.hidden);
    this.input.setAttribute("aria-activedescendant", this.#list.children[active]?.id ?? "");
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const last = this.#shown.length - 1;
    if (event.key === "Enter") {
      this.#take(this.#shown[this.#active] ?? { text: this.input.value.trim() });
    } else if (event.key === "ArrowDown") {
      this.#draw(true, this.#active < last ? this.#active + 1 : -1);
    } else if (event.key === "ArrowUp") {
      this.#draw(true, this.#active < 0 ? last : this.#active - 1);
    } else if (event.key === "Escape" && last >= 0) {
      this.#draw(false);
    } else {
      return;
    }
    event.preventDefault();
  }

  /** @param {Omit<Suggestion, "sign">} suggestion */
  #take({ text, open }) {
    this.#draw(false);
    this.input.value = open ? "" : text;
    this.input.blur(); // Keys such as Ctrl+A now act on the results, and no on-screen keyboard covers them.
    open ? open() : this.#search(text);
  }
}
