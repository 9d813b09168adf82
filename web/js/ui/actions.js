// What the reader can do with the result, whichever button, key or gesture asks for it.

import { inOrder, oldestFirst, similarTogether } from "../collection/order.js";
import { cleanThemeName, isRestOf, OTHER_THEME } from "../collection/themes.js";
import { plural, t } from "../i18n.js";
import { keep, kept, ROWS } from "../insight/kept.js";
import { countText } from "./count-text.js";
import { Dock } from "./dock.js";
import { say } from "./live.js";
import { askTarget, askTheme, askToMerge, newNameOf } from "./move-dialog.js";
import { ALONE, FOLLOWERS, Route, UNUSUAL } from "./route.js";
import { Selection } from "./selection.js";
import { askName } from "./sheet.js";

/**
 * The verbs of a view. Edits are the collection's; here is what goes with them, and action-table.js offers them.
 * Sends `shown` when the view shows other photos.
 */
export class Actions extends EventTarget {
  /** @type {Selection} */
  selection;
  /** @type {() => import("./action-table.js").Shown} */
  shown;
  /** @type {((view: string) => Promise<import("../collection/kept-collection.js").KeptCollection|undefined>)|null} */
  save;
  /** @type {AbortSignal} */
  signal;
  images;
  collection;
  route;
  /** Whether the wall has a row for each group rather than cards. */
  inRows;
  #places = new Map(); // of the groups on the wall, by key
  #keepsPlaces = false; // Moving a photo must not shuffle the rows, although their sizes change.

  /**
   * @param {import("../collection/collection.js").Collection
   *   | import("../collection/kept-collection.js").KeptCollection} collection
   * @param {import("../images/image-store.js").ImageStore
   *   | import("../collection/kept-images.js").KeptImages} images
   * @param {AbortSignal} signal  ends the listening to the collection
   * @param {object} view
   * @param {Actions["shown"]} view.shown
   * @param {object} [view.route]  a Route; by default that of the groups
   * @param {Selection} [view.selection]  by default, the one that the last view left
   * @param {Actions["save"]} [view.save]  makes a collection of a one-off result, and opens that view of it
   */
  constructor(collection, images, signal,
    { shown, route = new Route(signal, collection.groupsAddress), selection, save = null }) {
    super();
    Object.assign(this, { collection, images, signal, shown, route, save, selection: selection ?? new Selection() });
    collection.addEventListener("change", ({ detail: { kind } }) => {
      this.#keepsPlaces = this.inRows && (kind === "move" || (this.#keepsPlaces && ["names", "rename"].includes(kind)));
      this.#forget();
    }, { signal });
    this.inRows = !collection.address || kept(ROWS, "", false);
    this.order = kept(this.#orderKey, collection.id ?? "", collection.byEvent ? "date" : "size");
    if (collection.selected && !selection) {
      const { kind, keys } = collection.selected;
      this.selection.set(keys.length ? kind : null, keys);
      collection.selected = this.selection;
    }
    this.dock = new Dock(this);
  }

  noteShown() {
    this.dispatchEvent(new Event("shown"));
  }

  async selectAll() {
    await this.shown().complete?.();
    this.selection.set("image", this.shown().ids);
  }

  /** "12 photos", or "10 photos, 2 videos". @param {string[]} ids */
  countOf(ids) {
    const { videoIds } = this.collection;
    return countText(ids.length, videoIds?.size ? ids.filter((id) => videoIds.has(id)).length : 0);
  }

  /** Whether the server has yet to make the first groups. */
  get isPending() {
    return this.collection.clusters.length === 0 && Boolean(this.collection.grouping?.due);
  }

  get canEdit() {
    return !this.collection.isReadOnly;
  }

  /** What is known of an image, even of one that no group shows. */
  factsOf(id) {
    return this.collection.image(id) ?? { ...this.images.get(id).record, nearest: null, copies: [] };
  }

  get #orderKey() {
    return this.collection.byEvent ? "event-order" : "order";
  }

  /** Sort the groups differently from now on. @param {string} order */
  sortBy(order) {
    this.order = order;
    this.#keepsPlaces = false;
    keep(this.#orderKey, this.collection.id ?? "", order);
  }

  /** Themes are headings, unless the groups are sorted across them. */
  get #isByTheme() {
    return ["size", "similar"].includes(this.order) && this.collection.hasThemes;
  }

  /** The groups as the wall has them. */
  get groups() {
    const { collection, order } = this;
    const { byCategory, language } = collection;
    const placeOf = ({ key }) => this.#places.get(key) ?? this.#places.size;
    const clusters = this.#keepsPlaces ? [...collection.clusters].sort((a, b) => placeOf(a) - placeOf(b)) : collection.clusters;
    this.#places = new Map(clusters.map(({ key }, place) => [key, place]));
    const isRest = (group) => (byCategory ? group.title === OTHER_THEME[language] : isRestOf(group, collection.themeOf(group) ?? ""));
    const sorted = order === "similar" ? similarTogether(clusters, collection.themes, collection.similarityRanks())
      : this.#isByTheme ? similarTogether(clusters, collection.themes, isRest)
        : inOrder(clusters, order, (group) => collection.dateOf(group));
    const isLast = (group) => !group.pinned && isRest(group);
    return byCategory ? [...sorted].sort((a, b) => isLast(a) - isLast(b)) : sorted;
  }

  /** What stands above a group on the wall: its theme, or the year of an event. Null if the wall has no headings. */
  headingOf(group) {
    const { collection, order } = this;
    const isByYear = collection.byEvent && order === "date";
    if (!isByYear && !this.#isByTheme) {
      return null;
    }
    return group.pinned ? t("byEvent.pinned")
      : isByYear ? collection.dateOf(group).slice(0, 4) || t("timeline.undated") : collection.themeOf(group) ?? t("wall.alone");
  }

  /** The key of the words for the images that are in no group; with "Why" it explains them. */
  get aloneWords() {
    return this.collection.byEvent ? "byEvent.alone" : "wall.alone";
  }

  /** The name of a group, of the wall's other places, or of a group that has none. */
  titleOf(key) {
    if (key === ALONE) {
      return t(this.aloneWords);
    }
    if (key === UNUSUAL) {
      return t("wall.unusual");
    }
    if (key === FOLLOWERS) {
      return t("review.followed");
    }
    return this.collection.cluster(key)?.title || t("cluster.untitled");
  }

  /** The file name of an image, without its folders. */
  nameOf(id) {
    const path = this.images.get(id)?.path ?? id;
    return path.slice(path.lastIndexOf("/") + 1);
  }

  /** A few words for an image in one of the wall's other places. */
  captionOf(id) {
    const key = this.collection.clusterOf(id);
    if (key !== null) {
      return t("wall.inGroup", { title: this.titleOf(key) });
    }
    if (this.route.place.group === FOLLOWERS) {
      return this.titleOf(ALONE);
    }
    const theme = this.collection.themeOfSingle(id);
    const words = this.collection.image(id).description || this.nameOf(id);
    return theme && theme !== OTHER_THEME[this.collection.language] ? `${theme}: ${words}` : words;
  }

  /** Ids that a place shows, or null where there is no such place any more. */
  idsOf(key) {
    const { collection } = this;
    if (key === ALONE) {
      return collection.unclustered;
    }
    if (key === UNUSUAL) {
      return collection.outliers;
    }
    if (key === FOLLOWERS && collection.followers?.length) {
      return collection.followers.filter((id) => collection.has(id));
    }
    const ids = collection.cluster(key)?.ids ?? null;
    return ids && collection.byEvent
      ? oldestFirst(ids, collection.datesOf(ids), ids.map((id) => this.images.get(id)?.path ?? id)) : ids;
  }

  /** @param {string} to  key of a group, "new" or "unclustered" */
  move(ids, to) {
    if (to === "new") {
      this.#askNewGroup(ids);
      return;
    }
    const moving = ids.filter((id) => this.collection.clusterOf(id) !== (to === ALONE ? null : to));
    if (this.canEdit && moving.length) {
      this.selection.clear();
      this.collection.move(moving, to);
    }
  }

  async #askNewGroup(ids) {
    const name = await askName({ title: t("edit.newGroup"), submit: t("edit.makeIt"), hint: t("edit.newGroupWhy") });
    if (name !== null) {
      this.#makeGroup(ids, name);
    }
  }

  #makeGroup(ids, name) {
    this.selection.clear();
    name ? this.collection.makeGroup(ids, name) : this.collection.move(ids, "new");
  }

  merge(keys) {
    if (keys.length > 1) {
      this.selection.clear();
      this.collection.merge(keys);
    }
  }

  /** Another group's name offers to merge the two. Only categories cannot share a name. */
  async rename(key, name) {
    const { collection } = this;
    if (name === null || name.trim() === collection.cluster(key)?.title) {
      return;
    }
    const twin = collection.clusters.find((one) => one.key !== key && one.title && one.title.toLowerCase() === name.trim().toLowerCase());
    const merges = twin ? await askToMerge(twin.title, !collection.canReview) : false;
    if (merges) { // A typed name outlasts the merge; a class keeps its name anyway.
      collection.merge([key, twin.key], twin.key, collection.canReview ? undefined : twin.title);
    } else if (merges !== null) {
      await collection.rename(key, name);
    }
  }

  /** The name of another theme merges the two. */
  async askRenameTheme(theme) {
    const typed = await askName({ title: t("themes.rename"), submit: t("edit.rename"), value: theme });
    const text = cleanThemeName(typed ?? "");
    if (text && text !== theme) {
      this.collection.renameTheme(theme, text);
    }
  }

  undo() {
    this.collection.canUndo ? this.collection.undo() : say(t("edit.nothingToUndo"));
  }

  redo() {
    this.collection.canRedo ? this.collection.redo() : say(t("edit.nothingToRedo"));
  }

  /** Ask where to, then move the images. Resolves to whether they were moved. */
  async askMove(ids) {
    const to = this.canEdit && await askTarget(this, { kind: "image", keys: ids });
    const name = to ? newNameOf(to) : null;
    if (name) {
      this.#makeGroup(ids, name);
    } else if (to) {
      this.move(ids, to);
    }
    return Boolean(to);
  }

  /** Ask for the group to merge these with, then do so. */
  async askMerge(keys) {
    const to = this.canEdit && await askTarget(this, { kind: "group", keys });
    if (to) {
      this.merge([...new Set([to, ...keys])]);
    }
  }

  /** Ask for a theme, then move the groups there. */
  async askMoveToTheme(keys) {
    const { collection } = this;
    const homes = new Set(keys.map((key) => collection.themeOf(collection.cluster(key))));
    const to = await askTheme(this, plural("themes.moveTitle", keys.length, { title: this.titleOf(keys[0]) }),
      homes.size === 1 ? [...homes][0] : null);
    if (to) {
      this.moveToTheme(keys, to);
    }
  }

  moveToTheme(keys, theme) {
    const { collection } = this;
    const moving = keys.filter((key) => collection.cluster(key) && collection.themeOf(collection.cluster(key)) !== theme);
    if (moving.length > 0) {
      this.selection.clear();
      collection.moveToTheme(moving, theme);
    }
  }

  /** What is gone can be neither selected nor shown. */
  #forget() {
    const { collection, selection, route } = this;
    selection.keep((key) => (selection.kind === "group"
      ? collection.cluster(key) : collection.image(key)));
    if (route.place.group !== null && !this.idsOf(route.place.group)) {
      route.replace({});
    }
  }
}
