// <ic-results>: the result as a whole, and its keys.

import { plural, t } from "../i18n.js";
import { Actions } from "./actions.js";
import { hiddenLink } from "./albums/lists.js";
import { ClusterView } from "./cluster-view.js";
import { ClusterWall } from "./cluster-wall.js";
import { resultBar } from "./collection/library-bar.js";
import { DropTray } from "./drop-tray.js";
import { button, element, refill } from "./element.js";
import { GroupsBar, summaryOf } from "./groups-bar.js";
import { icon } from "./icons.js";
import { LightBox } from "./light-box.js";
import { MyGroupsLine } from "./my-groups.js";
import { ALONE } from "./route.js";
import { listenForKeys } from "./shortcuts.js";

const WALL = { group: null, image: null };

/** Sends `restart` when the user starts over, and `settings` for the Settings of a result. */
export class Results extends HTMLElement {
  #actions = null;
  #how = {};
  #life = new AbortController(); // of what is made for the collection shown
  #place = WALL;
  #scroll = 0; // where the reader left the wall
  #title = null; // of a result; a collection's page has its own
  #bar;
  #mine;
  #back;
  #jumps;
  #wall;
  #group;
  #lightBox;

  connectedCallback() {
    document.addEventListener("languagechange", this.#rebuild);
    if (this.#place.image !== null && !this.#life.signal.aborted) {
      this.#go(); // the lightbox can open only in the document
    }
  }

  disconnectedCallback() {
    document.removeEventListener("languagechange", this.#rebuild);
    this.#leave();
  }

  /**
   * @param {import("../collection/collection.js").Collection
   *   | import("../collection/kept-collection.js").KeptCollection} collection
   * @param {import("../images/image-store.js").ImageStore
   *   | import("../collection/kept-images.js").KeptImages} images
   * @param {object} how
   * @param {() => HTMLElement[]} [how.notes] what stands below the groups
   * @param {((view: string) => void)|null} [how.save] makes a collection of an unsaved result
   * @param {() => import("./group-by.js").Groupings} how.groupings what the photos can be grouped by
   */
  show(collection, images, how) {
    this.#leave();
    this.#how = how;
    this.#life = new AbortController();
    this.#place = WALL;
    const { signal } = this.#life;
    this.#actions = new Actions(collection, images, signal, { shown: () => this.#shown, save: how.save });
    this.#build();
    collection.addEventListener("change", ({ detail }) => this.#edited(detail.kind), { signal });
    collection.addEventListener("images", () => this.#learned(), { signal });
    collection.addEventListener("level", () => this.#bar.draw(), { signal });
    collection.addEventListener("grouping", () => this.#regrouped(), { signal });
    this.#actions.route.addEventListener("change", () => this.#go());
    this.addEventListener("click", (event) => this.#clearIfBeside(event), { signal });
    this.addEventListener("relayout", () => {
      this.#rebuild();
      this.querySelector(".layouts [aria-pressed=true]").focus();
    }, { signal });
    listenForKeys({ Escape: () => !this.hidden && !document.querySelector("dialog[open]") && !this.#back.hidden && this.#actions.route.up() }, signal);
  }

  focusGroupBy() {
    this.#bar?.groupBy.focus();
  }

  focusTitle() {
    (this.#title ?? this.#bar.title).focus({ preventScroll: true });
  }

  #leave() {
    this.#lightBox?.close();
    this.#life.abort();
  }

  #rebuild = () => {
    if (this.#actions) {
      this.#lightBox.close();
      const { collection, images } = this.#actions;
      this.show(collection, images, this.#how);
    }
  };

  #regrouped() {
    const hadFocus = this.#bar.groupBy.hasFocus;
    const { selection } = this.#actions;
    selection.keep(() => selection.kind === "image"); // Groups that leave the wall must not stay selected.
    this.#rebuild();
    if (hadFocus) {
      this.focusGroupBy();
    }
  }

  #build() {
    const actions = this.#actions;
    const { collection } = actions;
    const groupings = this.#how.groupings();
    const unused = (collection.answer.warnings ?? []).map(({ option }) =>
      element("p", { className: "hint" }, t("wall.unused", { option: t(`choose.option.${option}.label`) })));
    this.#wall = new ClusterWall(actions);
    this.#group = new ClusterView(actions);
    this.#group.hidden = true;
    this.#lightBox = new LightBox(actions);
    this.#back = button("button quiet back", [icon("back", 18), element("span", {}, t("tabs.groups"))], () => actions.route.up());
    this.#bar = new GroupsBar(actions, groupings,
      { back: this.#back, tools: this.#group.tools, redraw: () => this.#wall.draw({ glide: true }) });
    this.#mine = new MyGroupsLine(collection, groupings);
    this.#jumps = element("div", { className: "jumps" });
    this.replaceChildren(collection.address ? "" : this.#makeResultBar(), this.#bar.node, this.#mine.node, ...unused, this.#wall,
      this.#group, this.#jumps, ...this.#how.notes?.() ?? [], actions.dock.node, new DropTray(actions), this.#lightBox.node);
    this.#draw();
    this.#go();
  }

  #makeResultBar() {
    const { save, dock } = this.#actions;
    const send = (type) => () => this.dispatchEvent(new Event(type));
    this.#title = element("h1", { className: "kept-name", tabIndex: -1 });
    return resultBar(this.#title, { restart: send("restart"), settings: send("settings"), download: () => dock.exportShown(),
      keep: save && (() => save("")) });
  }

  // ---- What is shown ----

  #edited(kind) {
    const { place } = this.#actions.route;
    const field = kind === "names" && this.querySelector("input.rename");
    if (field) { // drawing would take it away from under the reader's hands
      field.addEventListener("blur", () => setTimeout(() => this.#edited(kind)), { once: true, signal: this.#life.signal });
      return;
    }
    this.#draw({ glide: kind === "level" || kind === "undo" || kind === "redo" });
    if (place.image !== null && this.#lightBox.isOpen) {
      this.#lightBox.update(this.#idsAround(place));
    }
  }

  /** More is known of images that are shown already. */
  #learned() {
    const { place } = this.#actions.route;
    this.#wall.draw();
    if (this.#place.group !== null) {
      this.#group.draw();
    }
    if (this.#lightBox.isOpen && place.image !== null) {
      this.#lightBox.update(this.#idsAround(place));
    }
  }

  #draw({ glide = false } = {}) {
    const { collection, isPending, inRows } = this.#actions;
    this.#arrange();
    this.classList.toggle("pending", isPending);
    this.#title?.replaceChildren(summaryOf(this.#actions), " ",
      collection.errors.length ? element("small", {}, plural("wall.errors", collection.errors.length)) : "");
    refill(this.#jumps, [hiddenLink(collection),
      collection.asideCount > 0 && collection.role !== "view" && button("jump", plural("kept.asideCount", collection.asideCount),
        () => location.assign(`#${collection.address}/clean-up`)),
    ]);
    this.#bar.draw();
    this.#mine.draw();
    this.#wall.draw({ glide });
    if (this.#place.group !== null) {
      this.#group.draw();
    }
    if (inRows && !isPending) {
      collection.learnAll?.();
    }
  }

  /** Show the parts that belong to the place: the wall, or a group. */
  #arrange() {
    const inGroup = this.#place.group !== null;
    this.classList.toggle("in-group", inGroup);
    this.#back.hidden = this.#group.hidden = !inGroup;
    this.#wall.hidden = inGroup;
  }

  /** Ids that the lightbox leafs through at a place. */
  #idsAround({ group, image }) {
    const { collection } = this.#actions;
    if (group !== null) {
      return this.#actions.idsOf(group) ?? [];
    }
    return collection.clusterOf(image) === null && !this.#actions.inRows ? collection.unclustered
      : [...this.#actions.groups, { key: ALONE }].flatMap(({ key }) => this.#actions.idsOf(key));
  }

  /** Follow the address. */
  #go() {
    const { route, selection, collection } = this.#actions;
    if (this.hidden) {
      this.#lightBox.close();
      return;
    }
    const before = this.#place;
    let now = { ...route.place };
    if (now.group !== null && !this.#actions.idsOf(now.group)) {
      now = { ...now, group: null, image: null }; // an address from another result
    }
    if (now.image !== null && !collection.image(now.image)) {
      now = { ...now, image: null };
    }
    this.#place = now;
    if (now.group !== before.group) {
      if (before.group !== null || !selection.keys.some((id) =>
        selection.kind === "image" && collection.clusterOf(id) === now.group)) {
        selection.clear(); // unless the group is opened to see what is selected in it
      }
      this.#enter(before, now);
    }
    if (now.theme && now.group === null && now.image === null) {
      requestAnimationFrame(() => requestAnimationFrame(() => this.#wall.reveal(now.theme))); // after layout
    }
    if (now.image !== null && this.isConnected) {
      this.#lightBox.show(now.image, this.#idsAround(now));
    } else if (this.#lightBox.isOpen) {
      this.#lightBox.close();
      if (now.group !== null) {
        this.#group.focusImage(this.#lightBox.image);
      }
    }
  }

  /** Go from the wall to a group, to another, or back. */
  #enter(from, to) {
    if (from.group === null) {
      this.#scroll = scrollY;
    }
    if (to.group !== null) {
      this.#arrange();
      this.#actions.collection.learn?.(to.group);
      this.#group.show(to.group);
      scrollTo(0, 0);
      this.#group.focusTitle();
      return;
    }
    this.#draw(); // what was edited meanwhile; a hidden grid draws nothing
    scrollTo(0, this.#scroll);
    if (!this.#wall.focusPlace(from.group)) {
      this.focusTitle();
    }
  }

  // ---- Keys ----

  /** @returns {import("./action-table.js").Shown} */
  get #shown() {
    const actions = this.#actions;
    const { group } = this.#place;
    const image = group === null ? this.#wall.focusedImage : this.#group.focusedImage;
    const card = this.#wall.focusedGroup;
    return { ids: (group !== null && actions.idsOf(group)) || [], rename: (key) => this.#rename(key),
      ...(group !== null && { title: actions.titleOf(group), group: actions.collection.cluster(group)?.key }),
      focused: image !== null ? { kind: "image", keys: [image] } : card !== null ? { kind: "group", keys: [card] } : undefined };
  }

  #rename(key) {
    this.#place.group === null ? this.#wall.rename(key) : this.#group.rename();
  }

  /** A click beside everything lets go of the selection. */
  #clearIfBeside({ target }) {
    if (target === this.#wall || target === this.#group || target.matches("ic-virtual-grid:not(.card > *)")) {
      this.#actions.selection.clear();
    }
  }
}

customElements.define("ic-results", Results);
