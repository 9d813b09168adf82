// <ic-results>: the result as a whole, and its keys.

import { ORDERS } from "../collection/order.js";
import { formatDuration, plural, t } from "../i18n.js";
import { reasonOf } from "../reason.js";
import { Actions } from "./actions.js";
import { ClusterView } from "./cluster-view.js";
import { ClusterWall } from "./cluster-wall.js";
import { unsavedBar } from "./collection/library-bar.js";
import { DropTray } from "./drop-tray.js";
import { button, element } from "./element.js";
import { ExportMenu } from "./export-menu.js";
import { GranularitySlider } from "./granularity-slider.js";
import { GroupBy } from "./group-by.js";
import { icon } from "./icons.js";
import { LightBox } from "./light-box.js";
import { disclosure } from "./menu.js";
import { ALL_GROUPS, ALONE, UNUSUAL } from "./route.js";
import { listenForKeys, showShortcuts } from "./shortcuts.js";
import { ThemeHead } from "./theme-views.js";

const WALL = { theme: null, group: null, image: null };

const named = (words) => ({ "aria-label": t(words), title: t(words) });

/** Sends `restart` when the reader wants to begin anew. */
export class Results extends HTMLElement {
  #actions = null;
  #how = {};
  #life = new AbortController(); // of what is made for the collection shown
  #place = WALL;
  #scrolls = new Map(); // where the reader left the wall, by theme
  #title;
  #reason;
  #jumps;
  #panel;
  #groupBy;
  #themeHead;
  #themeSwitch;
  #order;
  #back;
  #undo;
  #redo;
  #slider;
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
   * @param {number} [how.seconds] how long it took
   * @param {() => HTMLElement[]} [how.notes] what stands below the groups
   * @param {() => HTMLElement[]} [how.offers] what the panel "Adjust" also offers
   * @param {((view: string) => void)|null} [how.save] makes a collection of an unsaved result
   * @param {import("./group-by.js").Groupings} how.groupings what the menu "Group by" offers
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
    collection.addEventListener("themes", () => this.#draw(), { signal });
    collection.addEventListener("level", () => this.#slider.draw(), { signal });
    collection.addEventListener("grouping", () => this.#regrouped(), { signal });
    this.#actions.route.addEventListener("change", () => this.#go());
    this.addEventListener("click", (event) => this.#clearIfBeside(event), { signal });
    listenForKeys(this.#keys(), signal);
  }

  focusGroupBy() {
    this.#groupBy?.focus();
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
    const hadFocus = this.#groupBy.hasFocus;
    this.#deselectGroups();
    this.#rebuild();
    if (hadFocus) {
      this.focusGroupBy();
    }
  }

  #build() {
    const actions = this.#actions;
    const { collection } = actions;
    this.#title = element("h2", { tabIndex: -1 });
    this.#jumps = element("div", { className: "jumps" });
    this.#themeHead = new ThemeHead(actions);
    this.#themeSwitch = button("button small theme-switch", "",
      () => actions.route.go({ theme: actions.showsThemes ? ALL_GROUPS : null }));
    this.#order = this.#makeOrder();
    this.#reason = element("p", { className: "reason" });
    const unused = (collection.answer.warnings ?? []).map(({ option, message }) =>
      element("p", { className: "hint", title: message },
        t("wall.unused", { option: t(`choose.option.${option}.label`) })));
    this.#groupBy = new GroupBy(this.#how.groupings);
    this.#slider = new GranularitySlider(collection);
    this.#panel = element("div", { className: "panel", hidden: this.#panel?.hidden ?? true },
      element("div", { className: "wall-bar" }, this.#slider, this.#themeSwitch, this.#order,
        button("icon-button keys-button", icon("keyboard"), showShortcuts, named("edit.keys"))),
      this.#reason, this.#jumps, ...this.#how.offers?.() ?? []);
    this.#wall = new ClusterWall(actions);
    this.#group = new ClusterView(actions);
    this.#group.hidden = true;
    this.#lightBox = new LightBox(actions);
    const exports = new ExportMenu(actions);
    const bar = collection.address ? "" : unsavedBar(collection, this.#how.groupings, this.#how.save);
    this.replaceChildren(bar, this.#makeToolbar(exports), this.#panel, this.#groupBy.categories,
      ...unused, this.#wall, this.#group, ...this.#how.notes?.() ?? [], actions.dock.node, new DropTray(actions), this.#lightBox.node);
    if (actions.showsThemes) {
      this.#deselectGroups();
    }
    this.#draw();
    this.#go();
  }

  #makeToolbar(exports) {
    const actions = this.#actions;
    this.#back = button("button quiet back", [icon("back", 18), element("span")], () => actions.route.up());
    this.#undo = button("icon-button edits", icon("undo"), () => actions.undo(), named("edit.undo"));
    this.#redo = button("icon-button edits redo", icon("redo"), () => actions.redo(), named("edit.redo"));
    return element("div", { className: "toolbar", role: "group", "aria-label": t("edit.tools") },
      this.#back, this.#title, this.#themeHead.node, element("div", { className: "toolbar-actions" },
        this.#undo, this.#redo, this.#groupBy.node, this.#makeRowsSwitch(), disclosure(t("wall.adjust"), this.#panel),
        this.#group.tools, exports,
        this.#actions.collection.suggested && button("button restart",
          [icon("refresh", 18), element("span", {}, t("wall.newProcess"))],
          () => this.dispatchEvent(new Event("restart")))));
  }

  #makeRowsSwitch() {
    const actions = this.#actions;
    return button("button rows-switch", [icon("rows", 18), t("wall.rows")], ({ currentTarget }) => {
      actions.toggleRows();
      currentTarget.ariaPressed = actions.inRows;
      this.#order.value = actions.order;
      if (actions.showsThemes) {
        this.#deselectGroups();
      }
      this.#draw();
    }, { "aria-pressed": actions.inRows, title: t("wall.rowsWhy") });
  }

  #makeOrder() {
    const actions = this.#actions;
    const onchange = ({ target }) => {
      actions.sortBy(target.value);
      this.#wall.draw({ glide: true });
    };
    return element("select", { className: "select", "aria-label": t("wall.order"), onchange },
      ...ORDERS.map((value) =>
        element("option", { value, selected: value === actions.order }, t(`wall.orders.${value}`))));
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
    const { collection, showsThemes, isPending } = this.#actions;
    const { seconds } = this.#how;
    const { clusters, themes } = collection;
    const unclustered = this.#actions.idsOf(ALONE);
    this.#arrange();
    const grouped = [...clusters.flatMap(({ ids }) => ids), ...(showsThemes ? themes.flatMap(({ alone }) => alone) : [])];
    this.classList.toggle("pending", isPending);
    const words = clusters.length
      ? t("wall.title", { images: this.#actions.countOf(grouped),
        groups: showsThemes ? plural("themes.count", themes.length)
          : plural(collection.byEvent ? "byEvent.count" : "wall.groupCount", clusters.length) })
      : t(isPending ? "kept.comes" : collection.edited ? "wall.noGroupsHere" : "wall.noGroups");
    this.#title.replaceChildren(words, " ",
      collection.errors.length ? element("small", {}, plural("wall.errors", collection.errors.length)) : "");
    const { text, lang } = reasonOf(collection);
    this.#reason.replaceChildren(element("span", { lang }, text), seconds === undefined ? "" : ` (${formatDuration(seconds)})`);
    const jump = (place, count, text) => count > 0
      && button("jump", text, () => this.#jump(place));
    this.#jumps.replaceChildren(...[
      jump(ALONE, unclustered.length,
        plural(collection.byEvent ? "byEvent.jumpAlone" : "wall.jumpAlone", unclustered.length)),
      jump(UNUSUAL, collection.outliers.length,
        plural("wall.jumpUnusual", collection.outliers.length)),
      collection.hiddenCount > 0 && this.#hiddenSwitch(collection),
      collection.asideCount > 0 && collection.role !== "view" && button("jump", plural("kept.asideCount", collection.asideCount),
        () => location.assign(`#${collection.address}/clean-up`)),
      jump("errors", collection.errors.length, plural("wall.errors", collection.errors.length)),
    ].filter(Boolean));
    this.#undo.disabled = !collection.canUndo;
    this.#redo.disabled = !collection.canRedo;
    this.#undo.hidden = this.#redo.hidden = !collection.canUndo && !collection.canRedo;
    this.#slider.draw();
    this.#wall.draw({ glide });
    if (this.#place.group !== null) {
      this.#group.draw();
    }
  }

  /** Show the parts that belong to the place: the wall, the groups of a theme, or a group. */
  #arrange() {
    const { collection, theme, showsThemes, inRows } = this.#actions;
    const inGroup = this.#place.group !== null;
    const isInside = inGroup || theme !== null;
    this.classList.toggle("in-group", inGroup);
    this.classList.toggle("in-theme", theme !== null);
    this.#slider.classList.toggle("away", isInside);
    this.#title.hidden = isInside;
    this.#back.hidden = !isInside;
    this.#back.lastChild.textContent = t((inGroup ? showsThemes : theme) ? "themes.title"
      : collection.byEvent ? "byEvent.title" : "wall.groups");
    this.#wall.hidden = inGroup;
    this.#group.hidden = !inGroup;
    this.#order.hidden = showsThemes;
    this.#themeSwitch.hidden = isInside || inRows || collection.themes.length === 0;
    this.#themeSwitch.textContent = t(showsThemes ? "themes.showGroups" : "themes.show");
    this.#themeHead.draw(inGroup ? null : theme);
  }

  /** Hidden images can be looked at, to show them again. */
  #hiddenSwitch(collection) {
    return button("jump", plural("kept.hiddenCount", collection.hiddenCount), async () => {
      await collection.toggleHidden();
      this.#jumps.querySelector("[aria-pressed]").focus();
    }, { "aria-pressed": collection.showsHidden });
  }

  #jump(place) {
    const section = this.#wall.querySelector(`[data-place="${place}"]`);
    if (section.hidden) {
      this.#actions.route.go({ group: place });
      return;
    }
    section.scrollIntoView({ block: "start", behavior: "smooth" });
    section.querySelector("h3").focus({ preventScroll: true });
  }

  /** Ids that the lightbox leafs through at a place. */
  #idsAround({ group, image }) {
    const { collection } = this.#actions;
    if (group !== null) {
      return this.#actions.idsOf(group) ?? [];
    }
    const own = collection.clusterOf(image);
    const alone = this.#actions.idsOf(ALONE);
    return alone.includes(image) ? alone : own === null ? collection.unclustered : collection.outliers;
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
    if (now.theme && !this.#actions.theme) {
      now.theme = null;
    }
    const { theme } = this.#actions;
    const only = theme?.groups.length === 1 && theme.alone.length === 0 && !collection.isDescribing && theme.groups[0];
    if (only && now.group === null && now.theme !== before.theme) { // its one card would only cost a click
      route.replace({ theme: null, group: only.key });
      now = { ...WALL, group: only.key };
      if (this.#place !== before) {
        return; // the change of the address has been followed
      }
    }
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
    } else if (now.group === null && now.theme !== before.theme) {
      this.#deselectGroups();
      this.#enter(before, now);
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

  /** Groups that leave the wall must not stay selected. */
  #deselectGroups() {
    const { selection } = this.#actions;
    selection.keep(() => selection.kind === "image");
  }

  /** Go from one place to another: the wall, a theme or a group. */
  #enter(from, to) {
    if (from.group === null) {
      this.#scrolls.set(from.theme, scrollY);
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
    const isReturn = from.group !== null || to.theme === null;
    scrollTo(0, isReturn ? this.#scrolls.get(to.theme) ?? 0 : 0);
    if (document.activeElement !== this.#themeSwitch && !this.#wall.focusPlace(from)) {
      (to.theme ? this.#themeHead.title : this.#title).focus({ preventScroll: true });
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

  /** The keys of themes and of the way back; dock.js has the others. */
  #keys() {
    const actions = this.#actions;
    const theme = () => this.#wall.themes.focused;
    const keys = {
      m: () => theme() !== null && actions.askMergeTheme(theme()),
      F2: () => this.#rename(null),
      Escape: () => !this.#back.hidden && actions.route.up(),
    };
    const guarded = ([name, act]) => [name, () => !this.hidden && !document.querySelector("dialog[open]") && act()];
    return Object.fromEntries(Object.entries(keys).map(guarded));
  }

  #rename(key) {
    if (this.#place.group !== null) {
      this.#group.rename();
    } else if (key !== null) {
      this.#wall.rename(key);
    } else if (this.#wall.themes.focused !== null) {
      this.#wall.themes.rename(this.#wall.themes.focused);
    } else if (this.#actions.theme) {
      this.#themeHead.rename();
    } else {
      return false;
    }
    return true;
  }

  /** A click beside everything lets go of the selection. */
  #clearIfBeside({ target }) {
    if (target === this.#wall || target === this.#group || target.matches("ic-virtual-grid")) {
      this.#actions.selection.clear();
    }
  }
}

customElements.define("ic-results", Results);
