// The read side of a saved collection: queries on its last loaded state, image details that are
// loaded on demand, and exports. KeptCollection adds everything that changes it.

import * as api from "../api/collections.js";
import { knownDate } from "../insight/dates.js";
import { isByCategory, isOwn } from "./criterion.js";
import { KeptImages } from "./kept-images.js";
import { narrow } from "./kept-reading.js";
import { favouritesOf, groupKeysOf } from "./kept-state.js";
import { ranksOnMap } from "./order.js";
import { listThemes, OTHER_THEME, withThemes } from "./themes.js";

/**
 * @typedef {import("./kept-state.js").KeptGroup} KeptGroup
 * @typedef {import("./kept-reading.js").State} State
 */

const PRELOADED_UNGROUPED = 100; // ungrouped images whose names are loaded
const VOTERS = 50; // images whose nearest groups order the targets of a move

export class KeptContents extends EventTarget {
  answer = {}; // Only one-off results have measures.
  errors = /** @type {{file: string, reason: string}[]} */ ([]);
  outliers = /** @type {string[]} */ ([]);
  /** @type {string[]} the images that followed the move that the user last asked about */
  followers = [];
  suggested = null;
  /** @type {{kind: string|null, keys: string[]}} the selection, shared by all views */
  selected = { kind: null, keys: [] };
  /** @type {Set<string>} loaded after the groups */
  videoIds = new Set();
  #videosKey = ""; // what they were loaded for
  #allKey = ""; // the same for the details of all images
  /** @type {Set<number>} */
  #favourites = new Set();
  #state = /** @type {State} */ ({});
  /** @type {Map<string, string|null>|null} */
  #groupKeysCache = null;
  /** @type {Map<string, string|null>} cache of each image's most similar other group */
  #nearest = new Map();
  /** @type {Set<string|null>} keys of the groups being loaded */
  #loading = new Set();
  /** The descriptions and themes of the ungrouped images, and what they were requested for. */
  #described = { key: "", loaded: Promise.resolve(),
    images: /** @type {Map<string, {description: string, theme: string|null}>} */ (new Map()) };
  /** Each image's rank by similarity, and what the map was requested for. */
  #ranked = { key: "", ranks: /** @type {Map<number, number>} */ (new Map()) };

  /** @param {State} state */
  constructor(state) {
    super();
    this.images = new KeptImages(state.collection.id);
    this.state = state;
  }

  get state() {
    return this.#state;
  }

  /** @param {State} state */
  set state(state) {
    this.#state = state;
    this.#groupKeysCache = null;
    this.#nearest = new Map();
    this.errors = state.problems;
    this.images.hidden = state.hidden;
    this.learn(null, PRELOADED_UNGROUPED);
    this.#describeUngrouped();
    this.#favourites = favouritesOf(state.decisions);
    this.#learnVideos();
  }

  get id() {
    return this.#state.collection.id;
  }

  get name() {
    return this.#state.collection.name;
  }

  /** The folder on the server, or null. */
  get folder() {
    return this.#state.collection.folder;
  }

  /** The role of the user's key. */
  get role() {
    return this.#state.role;
  }

  get isReadOnly() {
    return this.role === "view" || this.role === "read";
  }

  /** The collection's route. */
  get address() {
    return `/c/${encodeURIComponent(this.id)}`;
  }

  /** The route of the current grouping. */
  get groupsAddress() {
    return this.address + (this.byEvent ? "/events" : "");
  }

  get revision() {
    return this.#state.collection.revision;
  }

  /** The number of images, including unprocessed ones. */
  get count() {
    return this.#state.collection.images;
  }

  /** The number that totals give: it leaves out the hidden and set-aside images. */
  get shownCount() {
    return this.count - this.withheld.length;
  }

  /** The grouping that is shown. */
  get grouping() {
    return this.#state.grouping;
  }

  get byEvent() {
    return this.grouping?.settings.strategy === "events";
  }

  get byCategory() {
    return isByCategory(this.grouping?.settings ?? {});
  }

  /** Whether the groups are classes that were made from another grouping. */
  get hasClasses() {
    return Boolean(this.grouping.settings.classes_from);
  }

  /** The user's own grouping, whichever is shown: the newest classes, or else the newest list of names. */
  get mine() {
    const own = this.groupings.filter(({ settings }) => isOwn(settings));
    return own.filter(({ settings }) => settings.classes_from).at(-1) ?? own.at(-1);
  }

  /** The grouping whose slider leads to the one that is shown. */
  get baseGrouping() {
    return this.groupings.find(({ id }) => String(id) === this.grouping.settings.stop_of) ?? this.grouping;
  }

  /** What the address says of the groups that are shown. */
  get groupingValues() {
    const { id } = this.baseGrouping;
    return { grouping: String(id), stop: id === this.grouping.id ? null : this.grouping.settings.granularity };
  }

  /** The id of the grouping that "Keep" or an API client has set the collection to open on, or null. */
  get chosenGrouping() {
    return this.#state.collection.chosen_grouping ?? null;
  }

  /** Whether the groups learn, and this user may see their questions and classifier. */
  get canReview() {
    return this.byCategory && this.role !== "view";
  }

  get groupings() {
    return this.#state.collection.groupings;
  }

  /** Progress of SigLIP's background pass, or null. */
  get background() {
    return this.#state.collection.background ?? null;
  }

  get videos() {
    return this.#state.collection.videos;
  }

  get reason() {
    return this.grouping?.reason ?? "";
  }

  get language() {
    return this.grouping?.settings.language ?? "en";
  }

  get clusters() {
    return this.#state.groups.filter(({ hidden }) => !hidden);
  }

  /** Empty if the grouping has none. */
  get themes() {
    return listThemes(this.clusters, this.themeOf);
  }

  get hasThemes() {
    return this.#state.groups.some(this.themeOf);
  }

  /** @param {KeptGroup} group */
  themeOf({ theme }) {
    return theme;
  }

  /** Null until it is loaded; the event "images" follows. @param {string} id */
  themeOfSingle(id) {
    return this.#described.images.get(id)?.theme ?? null;
  }

  get hiddenCount() {
    return this.#state.hidden.size;
  }

  /** @param {string} id */
  isHidden(id) {
    return this.#state.hidden.has(id);
  }

  /** @param {string} id */
  isAside(id) {
    return this.#state.aside.has(id);
  }

  /** Whether the groups leave an image out, because it is hidden or set aside. @param {string} id */
  isWithheld(id) {
    return this.isHidden(id) || this.isAside(id);
  }

  /** The images that are hidden or set aside. */
  get withheld() {
    return this.#state.withheld;
  }

  /** The groups as they would be if they also showed these images. @param {string[]} [ids] */
  showing(ids = []) {
    const added = new Set(ids.filter((id) => this.isWithheld(id)));
    if (added.size === 0) {
      return { clusters: this.clusters, unclustered: this.unclustered };
    }
    const { groups, loose } = narrow(this.#state.listed, this.grouping, (id) => added.has(id) || !this.isWithheld(id));
    return { clusters: groups, unclustered: loose };
  }

  /** The hidden images of an album, which it does not list. @param {number} album */
  async hiddenIn(album) {
    const records = this.hiddenCount > 0 ? await api.allImages(this.id, { album, hidden: true }) : [];
    this.images.learn(records);
    return records.map(({ id }) => String(id)).filter((id) => this.isHidden(id));
  }

  /** @param {string} id */
  isFavourite(id) {
    return this.#favourites.has(Number(id));
  }

  /** Newest first. */
  get albums() {
    return this.#state.albums;
  }

  /**
   * Sort images as the timeline does. Undated ones come last.
   * @param {string[]} ids @param {"oldest"|"newest"} first
   */
  async byDate(ids, first) {
    const { periods } = await api.timeline(this.id, { hidden: ids.some((id) => this.isWithheld(id)) });
    const dated = periods.filter(({ date }) => date).flatMap(({ members }) => members.map(String));
    const wanted = new Set(ids);
    return [...new Set([...(first === "oldest" ? dated.reverse() : dated).filter((id) => wanted.has(id)), ...ids])];
  }

  /** Whether faces are on, and this user may see the people. */
  get hasPeople() {
    return this.#state.collection.people;
  }

  /** The boxes of the faces on a cover. @param {string} id */
  boxesOf(id) {
    return this.#state.boxes.get(Number(id));
  }

  /** @param {string} id */
  facesOf(id) {
    return api.facesIn(this.id, [Number(id)]);
  }

  /** How many images are set aside; no group shows them. */
  get asideCount() {
    return this.#state.aside.size;
  }

  get unclustered() {
    return this.#state.loose;
  }

  /** Includes the members of selected groups. @returns {string[]} */
  get selectedImages() {
    const { kind, keys } = this.selected;
    return kind === "group" ? keys.flatMap((key) => this.cluster(key)?.ids ?? []) : keys;
  }

  /** The number of images shown. */
  get size() {
    return this.clusters.reduce((sum, { ids }) => sum + ids.length, this.unclustered.length);
  }

  /** Whether moves or merges have outdated the server's reason. Categories get a new one after each. */
  get rearranged() {
    return !this.byCategory && this.#state.decisions.some(({ kind, undone, holds }) => kind === "gather" && !undone && holds);
  }

  get edited() {
    return this.rearranged;
  }

  /** Each image's group, computed on first use. */
  get #groupKeys() {
    const { groups, loose, problems } = this.#state;
    this.#groupKeysCache ??= groupKeysOf(groups, [...loose, ...problems.map(({ file }) => file)]);
    return this.#groupKeysCache;
  }

  /** @param {string} key */
  cluster(key) {
    return this.#state.groups.find((group) => group.key === key) ?? null;
  }

  /** @param {string} id */
  clusterOf(id) {
    return this.#groupKeys.get(id) ?? null;
  }

  /** Whether the page shows this image. @param {string} id */
  has(id) {
    return this.#groupKeys.has(id);
  }

  /** The images that the page shows now, for `addedSince`. */
  get imageIds() {
    return new Set(this.#groupKeys.keys());
  }

  /**
   * Counts the new images per group, most first. A null title means ungrouped.
   * @param {Set<string>} known
   * @returns {{title: string|null, count: number}[]}
   */
  addedSince(known) {
    return [...this.#state.groups, { title: null, ids: this.unclustered }]
      .map(({ title, ids }) => ({ title, count: ids.filter((/** @type {string} */ id) => !known.has(id)).length }))
      .filter(({ count }) => count > 0).sort((a, b) => b.count - a.count);
  }

  /** When an event began, or the date of another group's newest photo; or "". @param {KeptGroup} group */
  dateOf({ began, date }) {
    return this.byEvent ? began : date;
  }

  /** Capture dates; "" if unknown or not loaded. @param {string[]} ids */
  datesOf(ids) {
    return ids.map((id) => knownDate(this.images.get(id).record ?? {}));
  }

  /** What the server has said of an image, or null. @param {string} id */
  recordOf(id) {
    return this.images.get(id).record;
  }

  /** An image's details, or null. @param {string} id */
  image(id) {
    return this.#groupKeys.has(id) ? this.#detailsOf(id) : null;
  }

  /** @param {string} id */
  #detailsOf(id) {
    const record = this.images.get(id).record;
    return { id: record?.name ?? id, format: record?.format,
      taken_at: record?.taken_at, date_precision: record?.date_precision, inferred_date: record?.inferred_date,
      width: record?.width, height: record?.height,
      duration: record?.duration ?? undefined, camera: record?.camera, place: record?.place, quality: record?.quality,
      nearest: this.#nearest.get(id) ?? null, copies: [], description: this.#described.images.get(id)?.description ?? "" };
  }

  /** Names to offer for a group. @param {string} key */
  async suggestionsFor(key) {
    return (await api.suggestions(this.id, Number(key), this.grouping.id)).suggestions;
  }

  /**
   * Similar groups have close ranks. The first call loads the map, and "images" is sent when it is there.
   * @returns {(group: {cover: string}) => number}
   */
  similarityRanks() {
    this.#learnRanks();
    return ({ cover }) => this.#ranked.ranks.get(Number(cover)) ?? this.count;
  }

  // ---- Image details ----

  /** Edits load no new ranks, so that the groups stay where they are. */
  async #learnRanks() {
    const { id, settings, due } = this.grouping;
    const ranked = this.#ranked;
    const key = JSON.stringify([id, settings, this.count]);
    if (due || key === ranked.key) {
      return;
    }
    ranked.key = key;
    const { places } = await api.map(this.id, { grouping: id }).catch(() => ({ places: [] }));
    if (places.length === 0) {
      ranked.key = ""; // An import makes the map after the groups, so the next call asks again.
    } else if (key === ranked.key) {
      ranked.ranks = ranksOnMap(places);
      this.dispatchEvent(new Event("images"));
    }
  }

  async #learnVideos() {
    const key = [this.count, this.hiddenCount, this.asideCount].join();
    if (!this.videos || key === this.#videosKey) {
      return;
    }
    this.#videosKey = key;
    try {
      const records = await api.allImages(this.id, { media: "video" });
      if (key === this.#videosKey && records.length + this.videoIds.size > 0) {
        this.images.learn(records);
        this.videoIds = new Set(records.map(({ id }) => String(id)).filter((id) => !this.isAside(id)));
        this.dispatchEvent(new Event("images"));
      }
    } catch {
      this.#videosKey = ""; // Videos count as images until the next attempt.
    }
  }

  #describeUngrouped() {
    const { grouping, groups, loose, decisions } = this.#state;
    const described = this.#described;
    const themes = [...new Set(groups.filter(({ hidden }) => !hidden).map(this.themeOf))].sort();
    const edits = decisions.filter(({ kind, group, undone }) => ["theme", "gather"].includes(kind) && group === null && !undone);
    const key = JSON.stringify([grouping?.settings, loose, themes, edits.map(({ id }) => id)]);
    if (loose.length === 0 || grouping.due || key === described.key) {
      return;
    }
    described.key = key;
    described.loaded = described.loaded.then(async () => {
      if (key === described.key) {
        const { images } = await api.ungrouped(this.id, grouping.id);
        described.images = new Map(images.map((image) => [String(image.id), image]));
        this.dispatchEvent(new Event("images"));
      }
    }).catch(() => {
      described.key = ""; // File names are shown until the next attempt.
    });
  }

  /**
   * Load the details of a group's images; null means the ungrouped ones.
   * @param {string|null} key
   * @param {number} [limit]
   */
  async learn(key, limit) {
    const group = key === null ? null : this.cluster(key);
    const ids = (group?.ids ?? this.unclustered).slice(0, limit);
    if (this.#loading.has(key) || ids.every((id) => this.images.get(id).record)) {
      return;
    }
    this.#loading.add(key);
    const filters = { grouping: this.grouping.id, hidden: group?.hidden ?? false,
      group: group ? Number(key) : /** @type {const} */ ("none") };
    try {
      this.images.learn(limit ? (await api.images(this.id, { ...filters, limit })).images
        : await api.allImages(this.id, filters));
      this.dispatchEvent(new Event("images"));
    } catch {
      // The images are shown without names.
    }
    this.#loading.delete(key);
  }

  /** Load the details of all images, once for each set of them. Rows need their shapes. */
  async learnAll() {
    const key = [this.count, this.hiddenCount].join();
    if (key !== this.#allKey) {
      this.#allKey = key;
      this.images.learn(await api.allImages(this.id, {}).catch(() => {
        this.#allKey = "";
        return [];
      }));
      this.dispatchEvent(new Event("images"));
    }
  }

  /** How many classes the folders or a table give, and whether there are splits. @returns {Promise<{labels: number, has_splits: boolean}>} */
  folderLabels() {
    return api.labels(this.id, { limit: 1 }).catch(() => ({ labels: 0, has_splits: false }));
  }

  /** Other ways to sort the photos, from the captioning server. */
  async suggestedBy() {
    return (await api.suggestedBy(this.id)).suggested_by;
  }

  /** Load missing image details. @param {string[]} ids */
  async loadImages(ids) {
    const unknown = ids.filter((id) => !this.images.get(id).record);
    this.images.learn(await api.imagesByNumber(this.id, unknown.map(Number), { hidden: this.hiddenCount > 0 }));
  }

  /**
   * Load the most similar other group, if the image is an outlier.
   * @param {string} id
   * @returns {Promise<boolean>} whether one was newly found
   */
  async learnNearest(id) {
    const nearest = this.#nearest;
    if (nearest.has(id)) {
      return false;
    }
    nearest.set(id, null); // prevents a second request
    const { images: [image] } = await api.outliers(this.id,
      { images: id, grouping: this.grouping.id, threshold: api.OUTLIER_SCORE }).catch(() => ({ images: [] }));
    nearest.set(id, typeof image?.nearest === "number" ? String(image.nearest) : null);
    return nearest === this.#nearest && nearest.get(id) !== null;
  }

  /** Where images may go: the nearest other group of each, and the empty classes. @param {string[]} ids */
  async targetsFor(ids) {
    const grouping = this.grouping.id;
    const [near, review] = await Promise.all([
      api.outliers(this.id, { images: ids.slice(0, VOTERS).join(), grouping }).catch(() => null),
      this.byCategory ? api.review(this.id, { grouping, limit: 1 }).catch(() => null) : null]);
    // The classifier has learnt to tell a class from its twin, so the twin is seldom its second guess.
    const home = String(this.clusterOf(ids[0]));
    const twin = review?.pairs.find((pair) => pair.includes(Number(home)) && this.cluster(home)?.ids.length === ids.length)
      ?.find((group) => group !== Number(home));
    return { nearest: near?.images.map(({ nearest }) => String(twin ?? nearest)), empty: review?.classes.filter(({ size }) => size === 0) };
  }

  /** @param {{image: number}[]} followers */
  showFollowers(followers) {
    this.followers = followers.map(({ image }) => String(image));
    this.loadImages(this.followers).then(() => this.dispatchEvent(new Event("images")), () => {});
  }

  // ---- Exports ----

  /** Load all image details, for exports. */
  async complete() {
    await this.#described.loaded;
    this.images.learn(await api.allImages(this.id, { grouping: this.grouping.id, hidden: this.hiddenCount > 0 }));
  }

  /** The file that `--like` takes. */
  async classifier() {
    const file = await api.ask(api.withQuery(api.pathOf(this.id, "classifier"), { grouping: this.grouping.id }));
    return new Blob([JSON.stringify({ ...file, revision: undefined }, null, 2)], { type: "application/json" });
  }

  /** The shots with several files, and the visible images whose shot has a hidden one. */
  async shots() {
    const { shots, hidden_twins: twins } = await api.shots(this.id);
    return { shots: shots.map((shot) => shot.map(String)), twins: new Set(twins.map(String)) };
  }

  /**
   * The files that `--copy-to` would make, and those of any hidden or set-aside images among `ids`.
   * @param {string[]} [ids] @param {api.How} [how]
   */
  async exportFiles(ids = [], how = {}) {
    const list = (/** @type {boolean} */ all) => api.exportFiles(this.id, { grouping: this.grouping.id, all }, how);
    const added = new Set(ids.filter((id) => this.isWithheld(id)));
    const usual = await list(false);
    const names = new Set(usual.map(({ name }) => name));
    // The full list also has the videos and sidecars of other hidden images, which must stay out.
    return added.size === 0 ? usual : (await list(true)).filter(({ name, image }) => names.has(name) || added.has(String(image)));
  }

  /**
   * The groups in the form of the server's result documents, for exports; see `complete`.
   * @param {string[]} [also] images to list even if they are hidden or set aside
   */
  toDocument(also) {
    const other = this.themes.length > 0 ? OTHER_THEME[this.language] : null;
    const { clusters, unclustered } = this.showing(also);
    const parts = [...clusters.map((group) => ({ ...group, group: Number(group.key), loose: false })),
      ...unclustered.map((id) => ({ ids: [id], title: this.#described.images.get(id)?.description ?? "", cover: id,
        group: null, loose: true, theme: this.themeOfSingle(id) ?? other }))];
    const nameOf = (/** @type {string} */ id) => this.images.get(id).path;
    return withThemes({
      language: this.language,
      clusters: parts.map(({ ids, title, cover, group, loose, theme }, name) => ({ name, group, description: title, theme,
        size: ids.length, medoid: nameOf(cover), unclustered: loose, image_ids: ids.map(nameOf) })),
      images: parts.flatMap(({ ids, group }, cluster) => ids.map((/** @type {string} */ id) =>
        ({ ...this.#detailsOf(id), cluster, group, nearest: undefined, copies: undefined, description: undefined,
          ...(this.byCategory && { confirmed: Boolean(this.images.get(id).record?.confirmed) }) }))),
      errors: this.errors.map(({ file, reason }) => ({ file: nameOf(file), reason })),
    });
  }
}
