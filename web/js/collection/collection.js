// A one-off result as the user sees it: one cut of the server's answer, with the user's decisions replayed over it.

import { t } from "../i18n.js";
import { knownDate, startOf } from "../insight/dates.js";
import { readAnswer } from "./answer.js";
import { criterionOf, isByCategory } from "./criterion.js";
import { Cutter, largestFirst } from "./cuts.js";
import { categoryId, commonest, decidedGroups } from "./decided-groups.js";
import { DecisionLog, witnessesOf } from "./decision-log.js";
import { editedDocument } from "./document.js";
import { capitalised, changed, cleanName, makeGroup, withMembers } from "./group.js";
import { fingerprint, Texts } from "./texts.js";
import { listThemes, OTHER_THEME, renameAction } from "./themes.js";

const OUTLIER_SCORE = 0.6; // from here on an image is unusual in its group
const MAX_OUTLIERS = 200;

/**
 * @typedef {object} State
 * @property {number} level index into the levels
 * @property {import("./group.js").Group[]} groups the largest first
 * @property {string[]} unclustered
 * @property {Map<string, import("./decided-groups.js").Slot>} slots of the groups, by key
 * @property {Map<string, string>} places the key of each grouped image
 * @property {import("./decision-log.js").Decision[]} decisions those that were replayed
 * @property {boolean} rearranged some of them move images
 */

/** "change": `kind` is that of the step, "undo", "redo", "level", or "names" where only descriptions are new. */
class CollectionEvent extends Event {
  constructor(kind) {
    super("change");
    this.detail = { kind };
  }
}

/** Sends "change" after every edit. Each image is in exactly one place at all times. */
export class Collection extends EventTarget {
  #answer;
  #cutter;
  #texts;
  #level;
  #options;
  #skipped;
  #found; // by level
  #replayed = null; // {decisions, state}: the last replay, and the log's decisions at the time
  #outliers = new WeakMap(); // by state
  #themes = new WeakMap(); // by state
  #finest = new WeakMap(); // by the log's decisions

  /**
   * @param {object} document the server's result document
   * @param {object} [how]
   * @param {DecisionLog} [how.log] shared with the other groupings of these photos
   * @param {Record<string, string>} [how.options] those that the server was given
   * @param {{path: string, why: string}[]} [how.skipped] chosen files that were not sent
   * @throws {import("./answer.js").AnswerError} where it makes no sense
   */
  constructor(document, { log = new DecisionLog(), options = {}, skipped = [] } = {}) {
    super();
    this.log = log;
    /** Which of the log's decisions apply. */
    this.scope = criterionOf(options);
    /** Whether the groups are categories, which keep their names whichever images they have. */
    this.byCategory = isByCategory(options);
    this.#options = options;
    this.#skipped = skipped;
    this.#read(document);
    this.#level = this.#cutter.chosenIndex;
    log.addImages(this.#answer.rows.keys());
  }

  #read(document) {
    this.#answer = readAnswer(document);
    this.#cutter = new Cutter(this.#answer, this.byCategory);
    this.#found = new Map();
    this.#texts ??= new Texts(this.#answer.rows);
    document.clusters.forEach((cluster) => this.#texts.set(cluster.image_ids, cluster));
  }

  // ---- Replaying ----

  /** The groups of a level before any edit. Their ids are the same in each run that finds them. */
  #foundAt(level) {
    if (!this.#found.has(level)) {
      const { groups, unclustered } = this.#cutter.cut(level);
      const isCategory = ({ description }) =>
        this.byCategory && description && groups.filter((other) => other.description === description).length === 1;
      this.#found.set(level, { unclustered, found: groups.map((group) => ({ group, ids: group.ids,
        id: isCategory(group) ? categoryId(group.description) : `f${fingerprint(group.ids.map((id) => this.log.numberOf(id)))}`,
        theme: commonest(group.ids.map((id) => this.#clusterFound(id).theme ?? null)) })) });
    }
    return this.#found.get(level);
  }

  /** The cluster of the server's document that has this image. */
  #clusterFound(id) {
    const { document: { clusters }, home, rows } = this.#answer;
    return clusters[home[rows.get(id)]];
  }

  get #decisions() {
    return this.log.decisions.filter(({ scope, undone }) => scope === this.scope && !undone);
  }

  #replay(level) {
    const { found, unclustered } = this.#foundAt(level);
    return decidedGroups(found, unclustered, this.#decisions, { numberOf: (id) => this.log.numberOf(id),
      byCategory: this.byCategory, otherTheme: found.some(({ theme }) => theme) ? OTHER_THEME[this.language] : null });
  }

  /** @returns {State} */
  get #state() {
    if (this.#replayed?.decisions !== this.log.decisions || this.#replayed.state.level !== this.#level) {
      const found = new Map(this.#foundAt(this.#level).found.map(({ id, group }) => [id, group]));
      const { slots, unclustered } = this.#replay(this.#level);
      const groups = slots.map((slot) => this.#texts.described(this.#groupOf(slot, found)));
      const decisions = this.#decisions;
      this.#replayed = { decisions: this.log.decisions, state: { level: this.#level, unclustered, decisions,
        slots: new Map(groups.map(({ key }, index) => [key, slots[index]])),
        places: new Map(groups.flatMap(({ key, ids }) => ids.map((id) => [id, key]))),
        groups: largestFirst(groups), rearranged: decisions.some(({ kind }) => kind === "gather") } };
    }
    return this.#replayed.state;
  }

  /** A new or merged group needs a description, unless it has had one or the server has one for exactly these images. */
  #groupOf({ id, members, name, formedOf }, found) {
    let group = found.get(id)
      ?? makeGroup({ key: id, ids: [...members], basis: [], edited: true, flagged: [...found.values()][0]?.flagged });
    if (formedOf) {
      const node = found.has(id) ? this.#cutter.nodeOf(formedOf) : -1;
      const whole = node >= 0 ? this.#cutter.group(node) : null;
      const covers = [group, ...found.values()].map(({ cover }) => cover).filter((cover) => !group.flagged.has(cover));
      const isNamed = this.#texts.has(formedOf) || (whole?.description && this.#cutter.namesAllLevels);
      const parts = withMembers(group, new Set(formedOf), whole?.representatives ?? covers);
      group = changed(parts, { description: whole?.description || group.description, basis: isNamed ? parts.ids : [] });
    }
    group = withMembers(group, members);
    return name ? changed(group, { name }) : group;
  }

  // ---- What is shown ----

  /** The server's document, untouched. */
  get answer() {
    return this.#answer.document;
  }

  /** Why the server grouped like this, in its `language`. */
  get reason() {
    return this.answer.reason ?? "";
  }

  /** The language that the server answered in. */
  get language() {
    return this.answer.language ?? "en";
  }

  get byEvent() {
    return this.answer.strategy === "events";
  }

  get model() {
    return this.answer.model ?? null;
  }

  get timings() {
    return this.answer.timings ?? {};
  }

  /** @returns {{file: string, reason: string, code: string}[]} files that could not be read, or were not sent */
  get errors() {
    return [...this.answer.errors ?? [],
      ...this.#skipped.map(({ path, why }) => ({ file: path, reason: t(`choose.why.${why}`), code: "skipped" }))];
  }

  /** How many images there are. */
  get size() {
    return this.#answer.rows.size;
  }

  /** @returns {number[]} numbers of clusters that the images can be cut into, ascending */
  get levels() {
    return this.#cutter.levels;
  }

  get levelIndex() {
    return this.#level;
  }

  /** The level that the server chose. */
  get chosenLevelIndex() {
    return this.#cutter.chosenIndex;
  }

  /** Levels that the slider leaves out, so that a coarser stop never has more groups. */
  get skippedLevels() {
    return this.#cutter.crowdedLevels;
  }

  /** The slider's last stop: finer levels have fewer groups. */
  get finestLevelIndex() {
    const { decisions } = this.log;
    if (!this.#finest.has(decisions)) {
      let level = this.chosenLevelIndex;
      for (let count = this.#replay(level).slots.length; level + 1 < this.levels.length; level++) {
        const finer = this.#replay(level + 1).slots.length;
        if (finer < count) {
          break;
        }
        count = finer;
      }
      this.#finest.set(decisions, level);
    }
    return Math.max(this.#finest.get(decisions), this.#level);
  }

  /** @returns {import("./group.js").Group[]} the largest first */
  get clusters() {
    return this.#state.groups;
  }

  /** @returns {import("./themes.js").Theme[]} empty if the result has none */
  get themes() {
    const state = this.#state;
    if (!this.#themes.has(state)) {
      this.#themes.set(state, listThemes(state.groups, (group) => this.themeOf(group)));
    }
    return this.#themes.get(state);
  }

  get hasThemes() {
    return this.themes.length > 0;
  }

  /** @returns {string|null} the theme of an image that the server left without a group */
  themeOfSingle(id) {
    const { image_ids: ids, unclustered } = this.#clusterFound(id);
    return unclustered || (ids.length === 1 && !this.byEvent && !this.byCategory) ? this.#themeOfUngrouped(id) : null;
  }

  #themeOfUngrouped(id) {
    return this.#state.decisions.reduce((now, { theme, text }) => (theme === now ? text : now), this.#clusterFound(id).theme ?? null);
  }

  /** @returns {string|null} */
  themeOf({ key }) {
    return this.#state.slots.get(key)?.theme ?? null;
  }

  /** @returns {string[]} ids of the images that are in no group */
  get unclustered() {
    return this.#state.unclustered;
  }

  /** @returns {string[]} ids of the least typical members of groups, the strangest first; none that the user put there */
  get outliers() {
    const state = this.#state;
    if (!this.#outliers.has(state)) {
      const moved = new Set(state.decisions.flatMap(({ images = [], groups }) => (groups ? [] : images)));
      this.#outliers.set(state, this.answer.images
        .filter(({ outlier_score: score }) => score >= OUTLIER_SCORE)
        .filter(({ id }) => state.places.has(id) && !moved.has(id))
        .sort((a, b) => b.outlier_score - a.outlier_score)
        .slice(0, MAX_OUTLIERS)
        .map(({ id }) => id));
    }
    return this.#outliers.get(state);
  }

  /** Whether anything differs from what the server gave. */
  get edited() {
    return this.#level !== this.chosenLevelIndex || this.#state.decisions.length > 0;
  }

  /** Whether images were moved or groups merged. */
  get rearranged() {
    return this.#state.rearranged;
  }

  /** @returns {import("./cuts.js").Cut} what the server gave */
  get suggested() {
    const { found, unclustered } = this.#foundAt(this.chosenLevelIndex);
    return { groups: found.map(({ group }) => group), unclustered };
  }

  /**
   * A level's groups before any edit. `id` is what decisions call one.
   * @returns {(import("./group.js").Group & {id: string, theme: string|null, labelKey?: string})[]}
   */
  uneditedGroups(level = this.#level) {
    return this.#foundAt(level).found.map(({ id, group, theme }) =>
      ({ ...this.#texts.described(group), id, theme, labelKey: this.#labelKeyOf(group.ids) }));
  }

  /** A group that a finer or coarser level has changed has no label. */
  #labelKeyOf(ids) {
    const cluster = this.#clusterFound(ids[0]);
    return cluster.image_ids.length === ids.length ? cluster.label_key : undefined;
  }

  /** @returns {import("./group.js").Group|null} */
  cluster(key) {
    return this.clusters.find((group) => group.key === key) ?? null;
  }

  /** @returns {string} when an event began, or the newest photo of another group was taken; "" if none says */
  dateOf({ ids }) {
    return this.byEvent ? startOf(ids.map((id) => this.recordOf(id)))
      : this.datesOf(ids).reduce((last, date) => (date > last ? date : last));
  }

  /** @returns {(group: import("./group.js").Group) => number} similar groups have close ranks */
  similarityRanks() {
    const { tree, rows } = this.#answer;
    return ({ cover }) => tree?.hierarchy.placeOf(rows.get(cover)) ?? 0;
  }

  /** @returns {string|null} the key of the group that an image is in */
  clusterOf(id) {
    return this.#state.places.get(id) ?? null;
  }

  /**
   * @returns {object|null} what the server says of an image; `nearest` is the next group's key,
   *   `copies` the ids of its near-duplicates,
   *   `best` which of them all is to be kept, `{id, because}`
   */
  image(id) {
    const row = this.#answer.rows.get(id);
    if (row === undefined) {
      return null;
    }
    const { clusters, images, near_duplicates: sets = [], best_copies: best = [] } = this.answer;
    const own = clusters[this.#answer.home[row]];
    const near = clusters[images[row].nearest_cluster ?? -1];
    const nearest = near ? this.clusterOf(near.medoid ?? near.image_ids[0]) : null;
    return {
      ...images[row],
      nearest: nearest === this.clusterOf(id) ? null : nearest,
      copies: (sets[images[row].duplicate_set ?? -1] ?? []).filter((other) => other !== id),
      best: best[images[row].duplicate_set ?? -1],
      ownDescription: images[row].description,
      description: own.image_ids.length === 1 ? own.description ?? "" : "",
    };
  }

  // ---- Edits ----

  get canUndo() {
    return this.log.last !== undefined;
  }

  get canRedo() {
    return this.log.next !== undefined;
  }

  /** The step that `undo` takes back, or null. `key` says where the images of a move are now. */
  get lastAction() {
    const { action, scope, images = [] } = this.log.last ?? {};
    const isShown = scope === this.scope && this.#answer.rows.has(images[0]);
    return action ? { ...action, key: isShown ? this.clusterOf(images[0]) ?? "unclustered" : null } : null;
  }

  /** The step that `redo` takes again, or null. */
  get nextAction() {
    return this.log.next?.action ?? null;
  }

  /** Show the cut into levels[index] groups. That is a view, and no step of Undo. */
  setLevel(index) {
    if (index !== this.#level && index in this.levels) {
      this.#level = index;
      this.dispatchEvent(new CollectionEvent("level"));
    }
  }

  /** @returns {Promise<string[]>} names to offer for a group */
  async suggestionsFor(key) {
    const { description, suggestions } = this.cluster(key);
    return [description, ...suggestions];
  }

  /** Name a group; "" brings its description back. */
  rename(key, name) {
    const group = this.cluster(key);
    const text = cleanName(name) === capitalised(group?.description ?? "") ? "" : cleanName(name);
    if (group && text !== (group.renamed ? group.title : "")) {
      this.#decide([{ kind: "name", ...this.#about(group), text }],
        { kind: "rename", count: group.ids.length, title: text || capitalised(group.description) });
    }
  }

  /**
   * Put images into a group, into a new one, or on their own.
   * @param {Iterable<string>} ids
   * @param {string} target a key, "new" or "unclustered"
   * @param {string} [name] of a new group
   * @returns {string|null} where they are now, a key or "unclustered"; null if nothing moved
   */
  move(ids, target, name = "") {
    const [isNew, isAway, group] = [target === "new", target === "unclustered", this.cluster(target)];
    const images = [...new Set(ids)].filter((id) => this.#answer.rows.has(id) && this.clusterOf(id) !== (isAway ? null : target));
    const home = this.cluster(this.clusterOf(images[0]));
    const isWholeGroup = home?.ids.length === images.length && images.every((id) => this.clusterOf(id) === home.key);
    if (images.length === 0 || (isNew ? isWholeGroup : !isAway && !group)) {
      return null;
    }
    const text = isNew ? cleanName(name) : "";
    const place = group ? this.#about(group) : { group: isNew ? this.log.newGroup() : null, groupSize: 0, witnesses: [] };
    this.#decide([{ kind: "gather", ...place, images, text }],
      { kind: "move", count: images.length, title: group?.title ?? text, ...(!text && { target }) });
    return this.clusterOf(images[0]) ?? target;
  }

  makeGroup(ids, name) {
    if (this.move(ids, "new", name) === null) { // They are a group already.
      this.rename(this.clusterOf(ids[0]), name);
    }
  }

  /**
   * Merge groups into one that the user named, or else the largest. All names that the user gave stay.
   * @param {Iterable<string>} keys
   * @param {string} [into] the key of the group that takes the others
   * @param {string} [name] of the whole
   * @returns {string|null} its key; null if nothing was done
   */
  merge(keys, into, name) {
    const wanted = new Set(keys);
    const parts = this.clusters.filter(({ key }) => wanted.has(key))
      .sort((a, b) => (b.key === into) - (a.key === into) || b.renamed - a.renamed);
    if (parts.length < 2) {
      return null;
    }
    const [first, ...others] = parts;
    const images = parts.flatMap(({ ids }) => ids); // The target's own are listed too, so that no finer level splits it.
    const text = cleanName(name ?? [...new Set(parts.filter(({ renamed }) => renamed).map(({ title }) => title))].join(" + "));
    const needsName = text !== (first.renamed ? first.title : "");
    this.#decide([{ kind: "gather", ...this.#about(first), images, groups: others.map((group) => this.#about(group).group) },
      ...(needsName ? [{ kind: "name", ...this.#about({ key: first.key, ids: images }), text }] : [])],
    { kind: "merge", count: parts.length, title: text || first.title });
    return first.key;
  }

  /** Give a theme another name; that of another theme merges the two. */
  renameTheme(theme, text) {
    this.#decide([{ kind: "theme", group: null, groupSize: 0, witnesses: [], theme, text }], renameAction(this.themes, text));
  }

  /** Move groups to the theme of this name, which may be a new one. */
  moveToTheme(keys, text) {
    const edits = keys.flatMap((key) => this.cluster(key) ?? []).map((group) => ({ kind: "theme", ...this.#about(group), text }));
    this.#decide(edits, { kind: "moveToTheme", count: keys.length, title: text });
  }

  /** How a decision refers to a group. */
  #about({ key, ids }) {
    return { group: this.#state.slots.get(key).id, groupSize: ids.length, witnesses: witnessesOf(ids) };
  }

  #decide(edits, action) {
    this.log.add(this.scope, edits, action);
    this.dispatchEvent(new CollectionEvent(action.kind));
  }

  /** @returns {boolean} whether there was a step to take back */
  undo() {
    return this.log.undo() && this.dispatchEvent(new CollectionEvent("undo"));
  }

  /** @returns {boolean} whether there was a step to take again */
  redo() {
    return this.log.redo() && this.dispatchEvent(new CollectionEvent("redo"));
  }

  /**
   * Take over the decisions of another window.
   * @param {import("./decision-log.js").Saved} saved
   * @param {string} kind of its last change
   */
  takeLog(saved, kind) {
    this.log.saved = saved;
    this.dispatchEvent(new CollectionEvent(kind));
  }

  // ---- Descriptions ----

  /** @returns {import("./group.js").Group[]} the groups that need a new description */
  get outdated() {
    const days = (ids) => this.datesOf(this.endsOf(ids)).map((date) => date.slice(0, 10)).join();
    const nameable = this.byCategory ? this.clusters.filter(({ description }) => !description) : this.clusters;
    return this.answer.describer === "none" ? [] : nameable.filter((group) => this.#texts.isOutdated(group)
      || (group.basis !== group.ids && days(group.basis) !== days(group.ids)));
  }

  /** The first and the last photo of an event, which its title depends on; none for other groups. */
  endsOf(ids) {
    const dates = this.answer.strategy === "events" ? ids.map((id) => this.recordOf(id).taken_at) : [];
    const sorted = dates.filter(Boolean).sort();
    return sorted.length > 0 ? [sorted[0], sorted.at(-1)].map((date) => ids[dates.indexOf(date)]) : [];
  }

  /** @returns {string[]} when each image was taken; "" where it does not say */
  datesOf(ids) {
    return ids.map((id) => knownDate(this.recordOf(id)));
  }

  /** @returns {object} the image as the server's document has it */
  recordOf(id) {
    return this.answer.images[this.#answer.rows.get(id)];
  }

  /** @returns {import("./texts.js").Saved} the descriptions, to be saved beside the decisions */
  get texts() {
    return this.#texts.saved;
  }

  set texts(saved) {
    this.#texts.saved = saved;
    this.#replayed = null;
  }

  /** @param {[string[], import("./texts.js").Cluster][]} texts images, and what the server says of them */
  describe(texts) {
    this.#retitle(() => texts.forEach(([ids, cluster]) => this.#texts.set(ids, cluster)));
  }

  /** Where this run only repeats an earlier one, edited groups keep the names that they were given there. @param {Collection} earlier */
  keepNamesOf(earlier) {
    const input = (/** @type {Collection} */ run) => JSON.stringify([run.#options, run.answer.describer, [...run.#answer.rows.keys()]]);
    if (input(this) === input(earlier)) {
      this.#retitle(() => this.#texts.complete(earlier.#texts));
    }
  }

  /** Make all groups `outdated`: the server has a better describer now. */
  expireDescriptions() {
    this.#retitle(() => this.#texts.expire());
  }

  /** Take the names of the final result, where this collection was made of its preview. Edits stay. */
  takeNames({ clusters, themes, hierarchy, describer, timings }) {
    this.#retitle(() => this.#read({ ...this.answer, clusters, themes, hierarchy, describer, timings }));
  }

  #retitle(act) {
    act();
    this.#replayed = null;
    this.dispatchEvent(new CollectionEvent("names"));
  }

  /** A copy that later edits and descriptions do not reach, so that an export is what its dialog showed. */
  snapshot() {
    const copy = new Collection(this.answer, { log: this.log.without(new Set()), options: this.#options, skipped: this.#skipped });
    copy.texts = structuredClone(this.texts);
    copy.setLevel(this.#level);
    return copy;
  }

  /** @returns {object} the result with the edits in it, in the form of the server's */
  toDocument() {
    const answer = this.#skipped.length > 0 ? { ...this.answer, errors: this.errors } : this.answer;
    const themeOf = ([id]) => (this.clusterOf(id) === null ? this.#themeOfUngrouped(id) : this.themeOf({ key: this.clusterOf(id) }));
    return !this.edited && this.texts.round === 0 ? answer : editedDocument(answer, this.#state, themeOf);
  }
}
