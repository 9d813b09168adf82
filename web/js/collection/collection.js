// The result as the user edits it: groups that are renamed, changed, merged, cut anew, and undone.

import { knownDate, startOf } from "../insight/dates.js";
import { readAnswer } from "./answer.js";
import { Cutter } from "./cuts.js";
import { editedDocument } from "./document.js";
import { cutState, finestLevel, merged, moved, placeOf, relevelled, withName, withThemeEdit } from "./edits.js";
import { cleanName } from "./group.js";
import { History } from "./history.js";
import { Texts } from "./texts.js";
import { listThemes, renameAction, themeOfMost } from "./themes.js";

const OUTLIER_SCORE = 0.6; // from here on an image is unusual in its group
const MAX_OUTLIERS = 200;

/**
 * "change": `kind` is that of the step, undo, redo, or "names" where only descriptions are new; `keys`
 * are the groups that it touched.
 */
class CollectionEvent extends Event {
  constructor(kind, keys) {
    super("change");
    this.detail = { kind, keys };
  }
}

/** @returns {string[]} keys of the groups that differ between two states */
function touched(before, after) {
  const keysOnlyIn = (some, others) => {
    const same = new Set(others.groups);
    return some.groups.filter((group) => !same.has(group)).map(({ key }) => key);
  };
  return [...new Set([...keysOnlyIn(before, after), ...keysOnlyIn(after, before)])];
}

/** Sends "change" after every edit. Each image is in exactly one place at all times. */
export class Collection extends EventTarget {
  /** Whether the groups are categories, which keep their names whichever images they have. */
  byCategory = false;
  #answer;
  #cutter;
  #history;
  #texts;
  #first; // the state as the server gave it
  #made = 0; // groups made by the user
  #outliers = new WeakMap(); // by state
  #themes; // by state
  #finest = new WeakMap(); // by the corrections of a state
  /** Every edit so far as `[method, ...arguments]`, for `replay`. */
  journal = [];

  /**
   * @param {object} document the server's result document
   * @throws {import("./answer.js").AnswerError} where it makes no sense
   */
  constructor(document) {
    super();
    this.#read(document);
    this.#first = cutState(this.#cutter, this.#cutter.chosenIndex);
    this.#history = new History(this.#first);
  }

  #read(document) {
    this.#answer = readAnswer(document);
    this.#cutter = new Cutter(this.#answer);
    this.#themes = new WeakMap();
    this.#texts ??= new Texts(this.#answer.rows);
    document.clusters.forEach((cluster) => this.#texts.set(cluster.image_ids, cluster));
  }

  get #state() {
    return this.#texts.shown(this.#history.state);
  }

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

  /** @returns {{file: string, reason: string, code: string}[]} files that could not be read */
  get errors() {
    return this.answer.errors ?? [];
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
    return this.#state.level;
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
    const { corrections, level } = this.#state;
    if (!this.#finest.has(corrections)) {
      this.#finest.set(corrections, finestLevel(this.#state, this.#cutter));
    }
    return Math.max(this.#finest.get(corrections), level);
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
    return placeOf(this.#first, id) === null ? this.themeOf({ ids: [id] }) : null;
  }

  /** @returns {string|null} the theme that most images of a group have, at any level and after any edit */
  themeOf({ ids }) {
    return this.#themeAfter(this.themeEdits, ids);
  }

  #themeAfter(edits, ids) {
    const { document: { clusters }, home, rows } = this.#answer;
    return themeOfMost(ids, (id) => clusters[home[rows.get(id)]].theme ?? null, edits);
  }

  get themeEdits() {
    return this.#state.themeEdits;
  }

  /** @returns {string[]} ids of the images that are in no group */
  get unclustered() {
    return this.#state.unclustered;
  }

  /** @returns {string[]} ids of the least typical members of groups, the strangest first; none that the user put there */
  get outliers() {
    const state = this.#state;
    if (!this.#outliers.has(state)) {
      const moved = new Set(state.corrections.flatMap(({ ids, isMerge }) => (isMerge ? [] : ids)));
      this.#outliers.set(state, this.answer.images
        .filter(({ outlier_score: score }) => score >= OUTLIER_SCORE)
        .filter(({ id }) => placeOf(state, id) !== null && !moved.has(id))
        .sort((a, b) => b.outlier_score - a.outlier_score)
        .slice(0, MAX_OUTLIERS)
        .map(({ id }) => id));
    }
    return this.#outliers.get(state);
  }

  /** Whether anything differs from what the server gave. */
  get edited() {
    return this.#history.state !== this.#first;
  }

  /** Whether images were moved or groups merged. */
  get rearranged() {
    return this.#state.rearranged;
  }

  /** @returns {import("./edits.js").State} what the server gave */
  get suggested() {
    return this.#texts.shown(this.#first);
  }

  /** @returns {(import("./group.js").Group & {theme: string|null, labelKey?: string})[]} this level's groups before any edit */
  get uneditedGroups() {
    return this.#texts.shown(cutState(this.#cutter, this.levelIndex)).groups
      .map((group) => ({ ...group, theme: this.#themeAfter([], group.ids), labelKey: this.#labelKeyOf(group.ids) }));
  }

  /** A group that a finer or coarser level has changed has no label. */
  #labelKeyOf(ids) {
    const { document: { clusters }, home, rows } = this.#answer;
    const cluster = clusters[home[rows.get(ids[0])]];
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
    return placeOf(this.#state, id);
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
      description: own.image_ids.length === 1 ? own.description ?? "" : "",
    };
  }

  get canUndo() {
    return this.#history.canUndo;
  }

  get canRedo() {
    return this.#history.canRedo;
  }

  /** The step that `undo` takes back, `{kind, count, title, key}`; null if there is none. */
  get lastAction() {
    return this.#history.last;
  }

  /** The step that `redo` takes again, or null. */
  get nextAction() {
    return this.#history.next;
  }

  /**
   * Cut the hierarchy into levels[index] groups. Moves, merges and names stay.
   * @param {number} index
   * @param {{continued?: boolean}} [options] continued: goes on with the level step just made, as
   *   while a slider is dragged; one `undo` takes back all of it
   */
  setLevel(index, { continued = false } = {}) {
    const amend = continued && this.lastAction?.kind === "level";
    this.#take(["setLevel", index, { continued }], relevelled(this.#state, this.#cutter, index), amend);
  }

  /** @returns {Promise<string[]>} names to offer for a group */
  async suggestionsFor(key) {
    const { description, suggestions } = this.cluster(key);
    return [description, ...suggestions];
  }

  /** Name a group; "" brings its description back. */
  rename(key, name) {
    this.#take(["rename", key, name], withName(this.#state, key, name));
  }

  /**
   * Put images into a group, into a new one, or on their own.
   * @param {Iterable<string>} ids
   * @param {string} target a key, "new" or "unclustered"
   * @param {string} [name] of a new group
   * @returns {string|null} where they are now, a key or "unclustered"; null if nothing moved
   */
  move(ids, target, name = "") {
    const known = new Set([...ids].filter((id) => this.#answer.rows.has(id)));
    const step = moved(this.#state, known, target, { key: `u${this.#made}`, name: cleanName(name) });
    this.#made += step && target === "new" ? 1 : 0;
    return this.#take(["move", [...known], target, name], step)?.key ?? null;
  }

  makeGroup(ids, name) {
    if (this.move(ids, "new", name) === null) { // They are a group already.
      this.rename(this.clusterOf(ids[0]), name);
    }
  }

  /**
   * Make one group of several.
   * @param {Iterable<string>} keys
   * @returns {string|null} the key of the group: that of the largest; null if nothing was done
   */
  merge(keys) {
    const parts = new Set(keys);
    return this.#take(["merge", [...parts]], merged(this.#state, this.#cutter, parts))?.key ?? null;
  }

  /** Give a theme another name; that of another theme merges the two. */
  renameTheme(theme, text) {
    this.#take(["renameTheme", theme, text],
      withThemeEdit(this.#state, { theme, text }, renameAction(this.themes, text)));
  }

  /** Move groups to the theme of this name, which may be a new one. */
  moveToTheme(keys, text) {
    const ids = new Set(keys.flatMap((key) => this.cluster(key)?.ids ?? []));
    this.#take(["moveToTheme", keys, text],
      withThemeEdit(this.#state, { ids, text }, { kind: "moveToTheme", count: keys.length, title: text }));
  }

  /** @returns {boolean} whether there was a step to take back */
  undo() {
    return this.#travel("undo");
  }

  /** @returns {boolean} whether there was a step to take again */
  redo() {
    return this.#travel("redo");
  }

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

  /** @returns {import("./texts.js").Saved} the descriptions, to be saved beside the journal */
  get texts() {
    return this.#texts.saved;
  }

  set texts(saved) {
    this.#texts.saved = saved;
  }

  /** @param {[string[], import("./texts.js").Cluster][]} texts images, and what the server says of them */
  describe(texts) {
    this.#retitle(() => texts.forEach(([ids, cluster]) => this.#texts.set(ids, cluster)));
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
    const before = this.#state;
    act();
    this.dispatchEvent(new CollectionEvent("names", touched(before, this.#state)));
  }

  /** Make the edits of a journal of the same answer that were not made here yet. */
  replay(journal) {
    for (const [method, ...values] of journal.slice(this.journal.length)) {
      this[method](...values);
    }
  }

  /** @returns {object} the result with the edits in it, in the form of the server's */
  toDocument() {
    const isAsAnswered = !this.edited && this.texts.round === 0;
    return isAsAnswered ? this.answer : editedDocument(this.answer, this.#state, (ids) => this.themeOf({ ids }));
  }

  /** @param {?import("./edits.js").Step} step null: nothing to do */
  #take(entry, step, amend = false) {
    if (!step) {
      return null;
    }
    const before = this.#state;
    this.journal.push(entry);
    this.#history[amend ? "amend" : "push"](step.state, step.action);
    this.dispatchEvent(new CollectionEvent(step.action.kind, touched(before, this.#state)));
    return step.action;
  }

  #travel(direction) {
    const before = this.#state;
    const moved = this.#history[direction]() !== null;
    if (moved) {
      this.journal.push([direction]);
      this.dispatchEvent(new CollectionEvent(direction, touched(before, this.#state)));
    }
    return moved;
  }
}
