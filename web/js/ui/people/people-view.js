// <ic-people>: the switch for faces, the list of people, and one person's photos.

import { ask, pathOf } from "../../api/collections.js";
import { formatLength, plural, t } from "../../i18n.js";
import { knownDate } from "../../insight/dates.js";
import { CollectionView, viewOf } from "../collection/collection-view.js";
import { button, element } from "../element.js";
import { GroupBy, groupingsOf } from "../group-by.js";
import { icon } from "../icons.js";
import { menuItem, menuOf } from "../menu.js";
import { focusedIn } from "../photo-grid.js";
import { renameInPlace } from "../rename-field.js";
import { selectIn } from "../selection.js";
import { VirtualGrid } from "../virtual-grid.js";
import { askPerson, askQuestions, confirmOff, nameOf, portrait } from "./people-dialogs.js";

/** @typedef {import("./people-dialogs.js").Person} Person */

const POLL_MS = 2000;
const RELOADING = /^(person-|hide|date|undo|redo|elsewhere)/; // changes that concern people or their photos

export class PeopleView extends CollectionView {
  hasActions = true;
  #state = { enabled: false, shared: false, working: false, done: 0, total: 0, people: /** @type {Person[]} */ ([]) };
  /** @type {Person|undefined} the one whose photos are shown */
  #person;
  /** @type {import("../../api/collections.js").Face[]} */
  #faces = [];
  /** @type {import("../../api/collections.js").Image[]} */
  #images = [];
  #showsHidden = false;
  #grid = new VirtualGrid();
  #progress = element("p", { className: "hint" });

  constructor() {
    super();
    this.#grid.className = "photos";
    this.#grid.ariaMultiSelectable = "true";
    selectIn(this.#grid, { kind: "image", selection: this.selection, order: () => this.#grid.items,
      open: (/** @type {string} */ key) => this.showPicture(this.#images[this.#grid.items.indexOf(key)], this.#images) });
    this.selection.addEventListener("change", () => this.#grid.markAll());
  }

  shown() {
    const person = this.#person;
    const facesIn = (/** @type {string[]} */ ids) => {
      const wanted = new Set(ids);
      return this.#faces.filter(({ image }) => wanted.has(String(image))).map(({ id }) => id);
    };
    return { ids: this.#images.map(({ id }) => String(id)), focused: focusedIn(this.#grid),
      ...(person && { title: person.name ?? undefined, person: { id: person.id, facesIn } }) };
  }

  connectedCallback() {
    super.connectedCallback();
    const signal = this.life;
    addEventListener("hashchange", () => location.hash.includes("/people") && this.reload().then(() => scrollTo(0, 0)), { signal });
    this.whole.addEventListener("change", (event) => {
      const { kind } = /** @type {CustomEvent} */ (event).detail;
      return RELOADING.test(kind) && this.reload();
    }, { signal });
    const timer = setInterval(() => this.#state.working && !this.#person && this.#poll().catch(() => {}), POLL_MS);
    signal.addEventListener("abort", () => clearInterval(timer));
  }

  /** Redraw only for new people, and never under the user's hands. */
  async #poll() {
    const before = JSON.stringify(this.#state.people);
    if (!this.querySelector("input, :popover-open")) {
      await this.load();
      before === JSON.stringify(this.#state.people) && this.#state.working ? this.#writeProgress() : this.draw();
    }
  }

  async load() {
    const { id } = this.collection;
    const how = { signal: this.life };
    this.#state = await ask(`${pathOf(id, "people")}?hidden=true`, how);
    const person = Number(new URLSearchParams(location.hash.split("?")[1]).get("person"));
    this.#person = this.#state.people.find((one) => one.id === person);
    [{ faces: this.#faces }, this.#images] = !this.#person ? [{ faces: [] }, []]
      : await Promise.all([ask(`${pathOf(id, "faces")}?person=${person}`, how), this.client.allImages(id, { person }, how)]);
    this.#images = this.#images.filter((image) => this.whole.has(String(image.id)))
      .sort((a, b) => knownDate(b).localeCompare(knownDate(a)));
    const shown = new Set(this.shown().ids);
    this.selection.keep((/** @type {string} */ key) => shown.has(key));
  }

  draw() {
    if (this.#person) {
      this.#drawPerson(this.#person);
    } else if (this.#state.enabled) {
      this.#drawPeople();
    } else {
      this.fill(this.#toolbar(), element("div", { className: "view-empty" }, element("h2", {}, t("people.offer")), element("p", {}, t("people.offerWhy")),
        element("div", { className: "view-tools" }, button("button primary", t("people.on"), () => this.#switch({ enabled: true })))));
    }
  }

  /** @param {...(HTMLElement|false)} parts */
  #toolbar(...parts) {
    const groupings = groupingsOf(this.whole, () => this.isConnected && location.assign(`#${this.whole.groupsAddress}`));
    return element("div", { className: "toolbar" }, new GroupBy(groupings, { isPeople: true }).node, ...parts);
  }

  /** @param {{enabled?: boolean, shared?: boolean}} body */
  #switch(body) {
    return this.attempt(async () => {
      await ask(pathOf(this.collection.id, "people"), { method: "PATCH", body });
      await Promise.all([this.reload(), this.whole.catchUp()]);
    });
  }

  /** @param {Person} person @param {string} kind @param {object} more */
  #correct({ id }, kind, more) {
    return this.attempt(async () => {
      await this.decide({ kind: `person-${kind}`, person: id, ...more });
      if (this.#person) {
        history.replaceState(history.state, "", this.#addressOf(id));
      }
      await this.reload();
      this.tell(t(`people.did.${kind}`), { label: t("edit.undo"), act: () => this.undo() });
      /** @type {HTMLElement|null} */ (this.querySelector(`[data-person="${id}"]`))?.focus({ preventScroll: true });
    });
  }

  /** @param {number} person */
  #addressOf(person) {
    return `#${this.whole.address}/people?person=${person}`;
  }

  /** The name, which can be edited. Typing another person's name merges the two. @param {Person} person */
  #name(person) {
    const node = button(person.name ? "person-name" : "person-name hint", person.name ?? t("people.addName"), async () => {
      const text = (await renameInPlace(node, person.name ?? "", t("people.addName")))?.trim();
      const namesake = this.#state.people.find(({ name }) => name === text);
      if (text !== undefined && text !== (person.name ?? "")) {
        await (namesake ? this.#correct(namesake, "merge", { other: person.id }) : this.#correct(person, "name", text ? { text } : {}));
      }
    }, { "data-person": person.id });
    return this.whole.isReadOnly ? nameOf(person) : node;
  }

  #writeProgress() {
    const { working, done, total, people } = this.#state;
    this.#progress.textContent = working ? t("people.working", { done, total })
      : plural("people.count", people.filter(({ hidden }) => !hidden).length);
  }

  #drawPeople() {
    const { people, shared } = this.#state;
    const more = /** @type {HTMLButtonElement} */ (button("icon-button", icon("more"), null, { "aria-label": t("people.options") }));
    const items = () => [
      menuItem(t(this.#showsHidden ? "people.withoutHidden" : "people.withHidden"), () => {
        this.#showsHidden = !this.#showsHidden;
        this.draw();
      }),
      ...this.whole.role === "owner" ? [menuItem(t(shared ? "people.unshare" : "people.share"), () => this.#switch({ shared: !shared })),
        menuItem(t("people.off"), () => confirmOff(() => this.#switch({ enabled: false })))] : []];
    this.#writeProgress();
    this.fill(element("h2", { className: "visually-hidden" }, t("people.title")),
      this.#toolbar(this.#progress, element("div", { className: "toolbar-actions" },
        people.length > 0 && button("button small edits", t("people.question"), () => askQuestions(this)),
        more, menuOf(more, { id: "people-menu", label: t("people.options"), items }))),
      element("ul", { className: "people" }, ...people.filter(({ hidden }) => this.#showsHidden || !hidden).map((person) =>
        element("li", { className: "person" },
          element("a", { href: this.#addressOf(person.id), "aria-label": nameOf(person) }, portrait(this, person.cover)),
          this.#name(person),
          element("p", { className: "hint" }, plural("wall.photos", person.images), person.hidden && ` · ${t("kept.hidden")}`)))));
  }

  /** @param {Person} person */
  #drawPerson(person) {
    const faces = new Map(this.#faces.map(({ id, image }) => [String(image), id]));
    const images = new Map(this.#images.map((image) => [String(image.id), image]));
    this.#grid.configure({ role: "listbox", label: t("cluster.photos"), gap: 4, minColumn: (width) => (width < 480 ? 110 : 180),
      rowHeight: (width) => width, key: (key) => key,
      render: (key) => element("div", { className: "photo", "aria-label": images.get(key)?.name },
        element("span", { className: "picture", "data-length": formatLength(images.get(key)?.duration) }, this.preview(Number(key))),
        portrait(this, faces.get(key) ?? person.cover),
        element("span", { className: "tick", "aria-hidden": "true" }, icon("check", 18))),
      mark: (cell, key) => cell.setAttribute("aria-selected", String(cell.classList.toggle("selected", this.selection.has(key)))) });
    this.fill(element("div", { className: "view-head album-head" },
      element("div", { className: "person-head" },
        element("a", { className: "icon-button", href: `#${this.whole.address}/people`, "aria-label": t("people.title") }, icon("back")),
        portrait(this, person.cover), element("div", {}, element("h2", {}, this.#name(person)),
          element("p", { className: "hint" }, this.actions.countOf([...images.keys()])))),
      this.viewButtons({ room: [1, 3], moreItems: () => this.#personItems() })), this.#grid);
    this.#grid.items = [...images.keys()];
    this.#grid.refresh();
    this.actions.noteShown();
  }

  #personItems() {
    const person = this.#person;
    const others = this.#state.people.filter((other) => other !== person && !other.hidden);
    return person && this.actions.canEdit ? [
      menuItem(t("edit.mergeWith"), () => askPerson(this, others, (into) => this.#correct(into, "merge", { other: person.id })), "merge"),
      menuItem(t(person.hidden ? "people.unhide" : "people.hide"), () => this.#correct(person, "hide", { on: !person.hidden }), "hide"),
    ] : [];
  }
}

customElements.define("ic-people", PeopleView);

export const show = viewOf(PeopleView);
