// A saved collection, with the interface of a one-off result (Collection). Each edit is sent to the
// server as a decision.

import * as api from "../api/collections.js";
import { ApiError, jobError } from "../api/client.js";
import { nameOfPlace } from "../insight/places.js";
import { criterionOf, isByCategory, isOwn, withCriterion } from "./criterion.js";
import { KeptContents } from "./kept-contents.js";
import { readState } from "./kept-reading.js";
import { actionOf, albumActionOf, lastStep, nextStep, noteOf } from "./kept-state.js";
import { granularityOf, groupingAtStop, settingsAtStop, stopName, stopsOf } from "./slider-stops.js";
import { StepSender } from "./step-sender.js";
import { renameAction } from "./themes.js";

/**
 * @typedef {import("./kept-state.js").Action} Action
 * @typedef {import("./kept-reading.js").State} State
 */

const DEBOUNCE_MS = 350; // slider debounce
const IMPORT_GROWTH = 1.2; // A first import is read again whenever it has grown by this factor.
const CORRECTIONS = ["date", "place"];
const REGROUPING = ["move", "merge", "undo", "redo", ...CORRECTIONS];
const AFTER_GROUPING = ["describing", "mapping"]; // stages of a job in which its groups may be stored

/**
 * A "change" event. `kind` is an edit's kind, "undo", "redo", "level", "grown" after a job, "names"
 * if only descriptions changed, "decided" after a view's own decision, or "elsewhere" after another client's edit.
 * `news` is what an edit has done that the log of decisions does not tell.
 */
class CollectionEvent extends Event {
  /** @param {string} kind @param {Partial<Action>} [news] */
  constructor(kind, news) {
    super("change");
    this.detail = { kind, keys: [], news };
  }
}

/**
 * Events: "change" (groups), "images" (details loaded), "job" and "background" (progress), "trouble"
 * (an edit failed; `detail` is the error), "stranded" (an undo left files away; `detail` is the outcome),
 * "choice" (the user has asked for another grouping), "grouping" (another one is shown).
 */
export class KeptCollection extends KeptContents {
  /** @type {api.Job|null} the current or last job */
  job = null;
  /** @type {Set<string>} the images that this page's last edit has hidden */
  justHidden = new Set();
  /** @type {Promise<unknown>} serialises edits */
  #queue = Promise.resolve();
  sender = new StepSender(this.state);
  /** the sender's mark when the state was read */
  seen = 0;
  /** @type {api.MadeDecision|null} the last decision of others that an event has told of */
  #announced = null;
  /** @type {number|null} the slider's stop while its groups are pending */
  #level = null;
  #timer = 0;
  /** @type {number|null} the id of the stop's grouping, which is shown once it has its groups */
  #awaited = null;
  /** @type {Map<string, number>} the grouping that was shown last for each criterion, so that the slider stays where it was */
  #lastShown = new Map();
  /** @type {{scope: string, index: number}|null} finer stops gave fewer groups */
  #finest = null;
  #isDeleted = false;
  #isStale = false;
  #isPaused = false; // see `withoutReload`

  /**
   * @param {string} id
   * @param {api.How & {grouping?: number}} [how] `grouping` falls back to the chosen one
   * @returns {Promise<KeptCollection>}
   */
  static async open(id, { grouping, ...how } = {}) {
    const { records, ...state } = await readState(id, grouping, how);
    const collection = new KeptCollection(state);
    collection.images.learn(records);
    return collection;
  }

  // ---- Edits ----

  get canUndo() {
    return lastStep(this.state.decisions).length > 0;
  }

  get canRedo() {
    return nextStep(this.state.decisions).length > 0;
  }

  get lastAction() {
    return this.#actionOf(lastStep(this.state.decisions));
  }

  get nextAction() {
    return this.#actionOf(nextStep(this.state.decisions));
  }

  /** @param {api.MadeDecision[]} step @returns {Action|null} */
  #actionOf(step) {
    const [decision] = step;
    if (!decision) {
      return null;
    }
    if (decision.kind === "place" && !decision.undone) { // Many towns share a name, so say which one it is.
      const place = this.images.get(String(decision.images[0])).record?.place;
      return { kind: "place", count: decision.images.length, title: place ? nameOfPlace(place) : "", key: null };
    }
    return decision.kind.startsWith("album-") ? albumActionOf(decision, this.state.decisions)
      : actionOf(step, (key) => this.cluster(key)?.title ?? "");
  }

  /** Name a group; "" brings its description back. @param {string} key @param {string} name */
  rename(key, name) {
    const text = name.trim();
    return this.#editGroups("rename", [{ kind: "name", group: Number(key), ...(text && { text }) }]);
  }

  /** @param {string[]} ids @param {string} target key of a group, "new" or "unclustered" */
  move(ids, target) {
    const into = target === "new" ? "new" : target === "unclustered" ? "none" : undefined;
    return this.#editGroups("move", [{ kind: "gather", images: ids.map(Number), ...(into ? { into } : { group: Number(target) }) }]);
  }

  /** @param {string[]} ids @param {string} text */
  makeGroup(ids, text) {
    return this.#editGroups("move", [{ kind: "gather", images: ids.map(Number), into: "new", text }]);
  }

  /**
   * Merge into a group that the user named, or else the largest.
   * @param {string[]} keys @param {string} [into] overrules that @param {string} [text] the name of the result
   */
  merge(keys, into, text) {
    const groups = this.state.groups.filter(({ key }) => keys.includes(key))
      .sort((a, b) => Number(b.renamed) - Number(a.renamed) || b.ids.length - a.ids.length);
    const [group, ...others] = new Set([into ?? groups[0]?.key, ...groups.map(({ key }) => key)].map(Number));
    return this.#editGroups("merge", [{ kind: "gather", group, groups: others }, ...text ? [{ kind: "name", group, text }] : []]);
  }

  /** Using another theme's name merges the two. @param {string} theme @param {string} text */
  renameTheme(theme, text) {
    const action = renameAction(this.themes, text);
    return this.#editGroups(action.kind, [{ kind: "theme", theme, text }], action);
  }

  /** The theme may be a new one. @param {string[]} keys @param {string} text */
  moveToTheme(keys, text) {
    return this.#editGroups("moveToTheme", keys.map((key) => ({ kind: "theme", group: Number(key), text })));
  }

  /**
   * Correct when or where images were taken. Rejects if it fails.
   * @param {string[]} ids @param {"date"|"place"} kind @param {string} text
   */
  correct(ids, kind, text) {
    return this.#decideTyped({ kind, text, images: ids.map(Number) });
  }

  /** @param {string} id */
  setCover(id) {
    const group = Number(this.clusterOf(id));
    return this.#editGroups("cover", [{ kind: "cover", group, images: [Number(id)] }]);
  }

  /** @param {string[]} keys @param {"pin"|"hide"} kind @param {boolean} on */
  mark(keys, kind, on) {
    return this.#editGroups(on ? kind : `un${kind}`, keys.map((key) => ({ kind, group: Number(key), on })));
  }

  /** Identical copies go along, since they show the same. @param {string[]} ids @param {boolean} on */
  hide(ids, on) {
    return this.#edit(on ? "hide" : "unhide", async () =>
      ({ kind: "hide", images: await api.withIdentical(this.id, ids.map(Number)), on }));
  }

  /** Make all of these favourites, or none if all are. @param {string[]} ids */
  toggleFavourite(ids) {
    return this.#edit("favourite",
      () => ({ kind: "favourite", images: ids.map(Number), on: !ids.every((id) => this.isFavourite(id)) }));
  }

  /** @param {"remove"|"cover"} kind @param {number} person @param {number[]} faces */
  correctPerson(kind, person, faces) {
    return this.#edit(`person-${kind}`, () => ({ kind: `person-${kind}`, person, faces }));
  }

  /** @param {number|string} album an id, or a new album's name @param {string[]} ids */
  addToAlbum(album, ids) {
    if (typeof album === "string") {
      return this.#decideTyped({ kind: "album-add", text: album, images: ids.map(Number) });
    }
    return this.#edit("album-add", async () => { // The message counts only those that are new to it.
      const members = new Set((await api.album(this.id, album)).images);
      return { kind: "album-add", album, images: ids.map(Number).filter((image) => !members.has(image)) };
    });
  }

  /** @param {number} album @param {string[]} ids @param {string} [before] without it, they go to the end */
  moveInAlbum(album, ids, before) {
    return this.#editAlbum("album-move", { album, images: ids.map(Number), ...(before && { before: Number(before) }) });
  }

  /** @param {number} album @param {string[]} ids */
  removeFromAlbum(album, ids) {
    return this.#editAlbum("album-remove", { album, images: ids.map(Number) });
  }

  /** @param {number} album @param {string} text */
  renameAlbum(album, text) {
    return this.#decideTyped({ kind: "album-name", album, text });
  }

  /** @param {number} album */
  deleteAlbum(album) {
    return this.#editAlbum("album-delete", { album });
  }

  /** @param {string} kind @param {Omit<api.Decision, "kind">} rest */
  #editAlbum(kind, rest) {
    return this.#edit(kind, () => ({ kind, ...rest }));
  }

  /**
   * Send a decision that names no group.
   * @param {string} kind @param {() => api.Decision|Promise<api.Decision>} make called when it is the decision's turn
   * @param {{rejects?: boolean}} [how]
   */
  #edit(kind, make, how) {
    return this.#change(kind, async (seen) => {
      await this.sender.decide([await make()], seen);
    }, how);
  }

  /** The same for a decision with typed text. It rejects if it fails, so that its dialog can keep the text. @param {api.Decision} decision */
  #decideTyped(decision) {
    return this.#edit(decision.kind, () => decision, { rejects: true });
  }

  /**
   * Send a step about the groups that are shown. It is also refused if a job has changed their members.
   * @param {string} kind @param {api.Decision[]} decisions @param {Partial<Action>} [action] by default, it is told by its group
   */
  #editGroups(kind, decisions, action) {
    const grouping = this.grouping.id;
    const keys = decisions.flatMap(({ group, groups = [] }) => [group, ...groups]).map(String);
    const members = () => JSON.stringify(keys.map((key) => this.cluster(key)?.ids.slice().sort()));
    const isOutdated = async () => {
      const before = members();
      await (this.sender.revision !== this.revision && this.#read());
      return members() !== before;
    };
    return this.#change(kind, async (seen) => {
      const { group, text, kind: lastKind } = decisions[decisions.length - 1];
      const title = text ?? (lastKind === "name" ? undefined : this.cluster(String(group))?.title); // The edit may change it.
      const step = decisions.map((decision, i) => ({ ...decision, grouping, ...(i === 0 && { note: noteOf(action ?? { title }) }) }));
      const { followers } = await this.sender.decide(step, seen, isOutdated);
      return { news: { followers } };
    });
  }

  undo() {
    return this.#change("undo", async (seen) => {
      const made = await this.sender.turn("undo", seen);
      return this.noteStranded(made) ? { shownAs: "decided" } : {}; // If it is not all undone, no message may say that it is.
    });
  }

  redo() {
    return this.#change("redo", async (seen) => {
      await this.sender.turn("redo", seen);
    });
  }

  /** Tell of files that an undo could not move back. @param {api.Decided} made @returns {boolean} whether there are any */
  noteStranded({ files }) {
    return Boolean(files?.failed) && this.dispatchEvent(new CustomEvent("stranded", { detail: files }));
  }

  /**
   * Queue a change, then reload the groups.
   * @param {string} kind
   * @param {(seen: number) => Promise<{news?: Partial<Action>, shownAs?: string}|void>} act shownAs: another kind for the event
   * @param {{rejects?: boolean}} [how] rejects: the caller tells of a failure, in place of the event "trouble"
   */
  #change(kind, act, { rejects = false } = {}) {
    const { seen } = this;
    return this.#enqueue(async () => {
      try {
        const { hidden } = this.state;
        const { news, shownAs = kind } = await act(seen) ?? {};
        await this.#read(this.grouping.id, this.state.boxes);
        this.justHidden = new Set([...this.state.hidden].filter((id) => !hidden.has(id)));
        this.#announce(shownAs, news);
        if (REGROUPING.includes(kind)) {
          this.check().catch(() => {}); // a job may bring better names, or sort categories again
        }
      } catch (error) {
        await this.#showConflict(error);
        if (rejects) {
          throw error;
        }
        this.#reportError(error);
      }
    });
  }

  /** After a conflict, show the current state, so that the user can decide anew. @param {unknown} error */
  async #showConflict(error) {
    if (error instanceof ApiError && error.code === "changed") {
      await this.#read().catch(() => {});
      this.#announce("grown");
    }
  }

  /**
   * Tell of a new state. Undo would take back another's step, so the user hears of that whichever reload brings it.
   * @param {string} kind @param {Partial<Action>} [news]
   */
  #announce(kind, news) {
    const other = this.sender.lastOfOthers;
    const isElsewhere = other !== null && other !== this.#announced;
    this.#announced = other;
    if (!isElsewhere || !["grown", "names"].includes(kind)) {
      this.dispatchEvent(new CollectionEvent(kind, news));
    }
    if (isElsewhere) {
      this.dispatchEvent(new CollectionEvent("elsewhere", { undone: other.undone }));
    }
  }

  /** @template T @param {() => Promise<T>} act @returns {Promise<T>} */
  #enqueue(act) {
    const done = this.#queue.then(act);
    this.#queue = done.catch(() => {});
    return done;
  }

  /** @param {unknown} error */
  #reportError(error) {
    this.dispatchEvent(new CustomEvent("trouble", { detail: error }));
  }

  async #read(grouping = this.grouping.id, boxes = new Map()) {
    const { records, ...state } = await readState(this.id, grouping, { boxes });
    const successor = grouping === this.grouping.id && this.#successorIn(state.collection.groupings);
    if (successor) {
      await this.#read(successor.id);
      return;
    }
    const [before, criterion] = [this.baseGrouping.id, criterionOf(this.grouping.settings)];
    this.images.learn([...records, ...await api.imagesByNumber(this.id, this.#outdatedBy(state))]);
    this.state = state;
    this.sender.learn(state);
    this.seen = this.sender.seen;
    if (this.baseGrouping.id !== before || criterionOf(this.grouping.settings) !== criterion) {
      this.dispatchEvent(new Event("grouping"));
    }
  }

  /**
   * The images to reload after a correction or its undo: its first image, and any already loaded.
   * @param {State} state
   */
  #outdatedBy({ decisions }) {
    const wasUndone = new Map(this.state.decisions.map(({ id, undone }) => [id, undone]));
    return decisions.filter(({ id, kind, undone }) => CORRECTIONS.includes(kind) && undone !== wasUndone.get(id))
      .flatMap(({ images }) => images.filter((image, i) => i === 0 || this.images.get(String(image)).record));
  }

  /** @param {string} name */
  setName(name) {
    return this.#enqueue(async () => {
      await api.renameCollection(this.id, api.ANY_REVISION, name);
      await this.#showWork("grown");
    });
  }

  /** Point the collection to its moved folder. @param {string} folder */
  relocate(folder) {
    return this.#enqueue(async () => {
      await api.relocateCollection(this.id, api.ANY_REVISION, folder);
      await this.#showWork("grown");
    });
  }

  forget() {
    return this.#enqueue(async () => {
      await api.deleteCollection(this.id);
      this.#isDeleted = true;
    });
  }

  // ---- The grouping ----

  // What is shown is this page's own affair. It may add groupings, but only `regroup` changes one that others see.

  /** A pending move of the slider belongs to the previous grouping. */
  #dropCut() {
    clearTimeout(this.#timer);
    this.#timer = 0;
    this.#level = this.#awaited = null;
  }

  /**
   * Show a grouping with that criterion; it is made on first use. Rejects if the server refuses it.
   * @param {import("./criterion.js").Settings} wanted
   */
  async showBy(wanted) {
    this.#dropCut();
    this.#lastShown.set(criterionOf(this.grouping.settings), this.grouping.id);
    try {
      const { id, job } = await this.#enqueue(async () => {
        const criterion = criterionOf(wanted);
        const matches = (await api.collection(this.id)).groupings.filter((one) => criterionOf(one.settings) === criterion);
        const existing = matches.find((one) => one.id === this.#lastShown.get(criterion)) ?? matches[0];
        return existing ? { id: existing.id, job: null }
          : api.createGrouping(this.id, { settings: withCriterion(this.grouping.settings, wanted) });
      });
      this.dispatchEvent(new Event("choice"));
      if (job) {
        this.#noteJob(job);
      }
      await this.#enqueue(() => this.#read(id));
      await (job && this.follow(job));
    } catch (error) {
      if (error instanceof ApiError && error.code === "refused") {
        throw error;
      }
      this.#reportError(error);
    }
  }

  /**
   * Show what an address names, as far as it exists or this user may make it. A stop that has yet to be made follows later.
   * @param {{grouping: string, stop?: string|null}} values
   */
  async showAt({ grouping, stop = null }) {
    this.#dropCut();
    const isMissing = await this.#enqueue(async () => {
      const { groupings } = await api.collection(this.id);
      const base = groupings.find(({ id }) => String(id) === grouping);
      const found = base && (stop === null ? base : groupingAtStop(groupings, base, Number(stop)));
      const [before, { id }] = [this.baseGrouping.id, found ?? base ?? this.grouping];
      if (id !== this.grouping.id) {
        await this.#read(id);
        this.baseGrouping.id === before && this.dispatchEvent(new Event("grouping")); // `#read` tells of no other stop.
      }
      return base && !found;
    });
    if (isMissing && !this.isReadOnly && this.levels.includes(Number(stop))) {
      this.setLevel(this.levels.indexOf(Number(stop)));
    }
  }

  /** The classes that have just replaced the user's own groups, if those are shown. @param {api.Grouping[]} groupings */
  #successorIn(groupings) {
    return isOwn(this.grouping.settings) && groupings.find(({ id, settings }) =>
      settings.classes_from === String(this.grouping.id) && !this.groupings.some((known) => known.id === id));
  }

  /** The found groups that the user's own can start from: those that are shown, or else the subjects. */
  get foundGrouping() {
    return isOwn(this.grouping.settings)
      ? this.groupings.find(({ settings }) => !isByCategory(settings) && settings.strategy !== "events") : this.grouping;
  }

  /**
   * Start the user's own groups, or start them again. The server keeps the confirmed images where they are.
   * Rejects if it refuses the names.
   * @param {{from: "found"|"names"|"folders", names?: string}} start
   */
  async startMine({ from, names = "" }) {
    const { id } = isOwn(this.grouping.settings) ? this.grouping : this.mine ?? this.grouping;
    const byNames = from === "names"
      && await api.createGrouping(this.id, { settings: withCriterion(this.grouping.settings, { into: names }) });
    try {
      await (byNames && this.follow(byNames.job));
      const draft = byNames ? byNames.id : from === "folders" ? "labels" : this.foundGrouping?.id;
      if (!byNames || this.job?.state !== "failed") {
        await this.showBy({ classes_from: String(id), ...(draft !== id && { draft: String(draft) }) });
      }
    } finally {
      await (byNames && api.removeGrouping(this.id, api.ANY_REVISION, byNames.id).then(() => this.catchUp()));
    }
  }

  /** Show the grouping that has this group, for a link that was made in another. @param {string} key */
  async showGroup(key) {
    for (const { id } of this.groupings) {
      const { groups } = this.cluster(key) ? { groups: [] } : await api.allGroups(this.id, { grouping: id, members: 0 });
      await (groups.some((group) => String(group.id) === key) && this.#enqueue(() => this.#read(id)));
    }
  }

  /** Whether the slider waits for its groups. */
  get isCutting() {
    return this.#level !== null;
  }

  get levels() {
    return stopsOf(this.grouping?.settings ?? {}, this.count);
  }

  get chosenLevelIndex() {
    return this.levels.indexOf(0);
  }

  /** The slider's last stop. */
  get finestLevelIndex() {
    return this.#finest?.scope === this.#scope ? Math.max(this.#finest.index, this.levelIndex)
      : this.levels.length - 1;
  }

  /** A key for everything that affects the number of groups at a stop. */
  get #scope() {
    return JSON.stringify([this.count, this.baseGrouping.id, this.baseGrouping.settings]);
  }

  /** Whether the slider's middle cuts events into days. */
  get hasDaysLevel() {
    return this.byEvent;
  }

  get levelIndex() {
    return this.#level ?? this.#storedLevel;
  }

  get #storedLevel() {
    return this.#levelNearest(granularityOf(this.grouping));
  }

  /** @param {number} granularity */
  #levelNearest(granularity) {
    const distance = (/** @type {number} */ value) => Math.abs(value - granularity);
    return this.levels.reduce((best, value, index) =>
      (distance(value) < distance(this.levels[best]) ? index : best), 0);
  }

  /** Coarser or finer groups; the server makes them when the slider rests. @param {number} index */
  setLevel(index) {
    this.#dropCut();
    this.#level = index;
    this.#timer = Number(setTimeout(() => this.cutAt(index), DEBOUNCE_MS));
    this.dispatchEvent(new Event("level"));
  }

  /**
   * Show a stop of the slider. Near the fine end, groups fall apart into ungrouped images, and only
   * the result shows where: a finer stop that has fewer groups is given up for the one before it.
   * @param {number} index
   */
  async cutAt(index) {
    const [from, before, timer] = [this.#storedLevel, this.state.groups.length, this.#timer];
    const own = granularityOf(this.baseGrouping); // It may lie between two stops.
    for (let level = index; ; level--) {
      await this.#showStop(level === this.#levelNearest(own) ? own : this.levels[level], timer);
      const hasMovedOn = timer !== this.#timer || this.#storedLevel !== level;
      if (hasMovedOn || level <= Math.max(from, this.chosenLevelIndex) || this.state.groups.length >= before) {
        return;
      }
      this.#level = level - 1;
      this.#finest = { scope: this.#scope, index: level - 1 };
      this.dispatchEvent(new Event("level"));
    }
  }

  /**
   * Each stop is a grouping of its own, made on first use. It shares the decisions of the one that it is a stop of.
   * @param {number} granularity
   * @param {number} timer of the move that asks for it; a later move overrules it
   */
  async #showStop(granularity, timer) {
    const baseId = this.baseGrouping.id;
    try {
      const { id, job } = await this.#enqueue(async () => {
        const { groupings } = await api.collection(this.id);
        const base = groupings.find((one) => one.id === baseId) ?? this.baseGrouping;
        const [found, settings] = [groupingAtStop(groupings, base, granularity), settingsAtStop(base, granularity)];
        const isCurrent = found === base || Object.keys({ ...found?.settings, ...settings }).every((name) => found?.settings[name] === settings[name]);
        return !found ? api.createGrouping(this.id, { name: stopName(base.id, granularity), settings })
          : isCurrent && !found.due ? { id: found.id, job: null }
            : api.changeGrouping(this.id, api.ANY_REVISION, found.id, isCurrent ? {} : { settings });
      });
      if (timer === this.#timer) {
        this.#awaited = id;
        await (job ? this.follow(job) : this.#enqueue(() => this.#showWork("grown")));
      }
    } catch (error) {
      this.#reportError(error);
    }
    if (timer === this.#timer && this.isCutting) { // It has failed.
      this.#level = this.#awaited = null;
      this.dispatchEvent(new Event("level"));
    }
  }

  /**
   * Regroup all images for everybody, keeping the user's decisions. Rejects if the server refuses the settings.
   * @param {Record<string, string>} settings the complete settings
   * @param {api.Job|null} [replaced] a job to cancel
   */
  async regroup(settings, replaced) {
    const { id } = this.baseGrouping;
    this.#dropCut();
    try {
      const { job } = await this.#enqueue(async () => {
        const revision = replaced ? api.ANY_REVISION : (await api.collection(this.id)).revision;
        return api.changeGrouping(this.id, revision, id,
          { settings: Object.fromEntries(Object.entries(settings).filter(([name]) => name !== "stop_of")) });
      });
      this.#awaited = id === this.grouping.id ? null : id;
      await (replaced && replaced.id !== job.id && api.cancelJob(replaced.id));
      await this.follow(job, "level");
    } catch (error) {
      if (error instanceof ApiError && error.code === "refused") {
        throw error;
      }
      this.#reportError(error);
    }
  }

  /**
   * Report a job's progress, then show its result.
   * @param {api.Job} first
   * @param {string} [kind] the change event's kind
   */
  async follow(first, kind = "grown") {
    let isReading = false;
    const job = await api.waitForJob(first, { onProgress: (now) => {
      this.#noteJob(now);
      const hasNewPhotos = now.stage === "embedding" && this.state.groups.length === 0 && now.done > IMPORT_GROWTH * this.count;
      if (!isReading && !api.isFinished(now) && (hasNewPhotos || AFTER_GROUPING.includes(now.stage ?? ""))) {
        isReading = true;
        this.#enqueue(() => (hasNewPhotos ? this.#showWork(kind) : this.#showInterim(kind)))
          .catch(() => {}) // The final reload follows.
          .finally(() => { isReading = false; });
      }
    } });
    await this.#enqueue(() => this.#showWork(kind));
    if (job.state === "failed") {
      this.#reportError(jobError(job));
    }
  }

  /**
   * Update the collection if files of these images have changed, since the server exports no such file.
   * @param {string[]} ids @param {api.How} how
   * @returns {Promise<boolean>} whether it was updated
   */
  async updateFor(ids, how) {
    const outdated = new Set(this.folder === null || this.isReadOnly ? [] : await api.outdated(this.id, how));
    const isNeeded = ids.some((id) => outdated.has(Number(id)));
    if (isNeeded) {
      await this.follow(await api.waitForJob(await api.updateCollection(this.id, { known_only: true }), how));
    }
    return isNeeded;
  }

  /** A job that waits its turn does not displace the one that runs. @param {api.Job} job */
  #noteJob(job) {
    if (job.state !== "waiting" || !this.isBusy || job.id === this.job?.id) {
      this.job = job;
      this.dispatchEvent(new Event("job"));
    }
  }

  /** A signature of the groups that ignores their names. */
  get #shape() {
    return [this.count, ...this.state.groups.map(({ key, ids }) => `${key} ${ids.length}`)].join();
  }

  /** Groups are stored before their better names, and are shown at once. @param {string} kind */
  async #showInterim(kind) {
    const { revision, groupings } = await api.collection(this.id);
    if (revision !== this.revision && !groupings.find(({ id }) => id === (this.#awaited ?? this.grouping.id))?.due) {
      await this.#showWork(kind);
    }
  }

  /** Load a job's result. @param {string} kind */
  async #showWork(kind) {
    const before = this.#shape;
    const cut = this.#awaited !== null
      && (await api.collection(this.id)).groupings.find(({ id, due }) => id === this.#awaited && !due);
    await this.#read(cut ? cut.id : this.grouping.id);
    if (cut && cut.id === this.#awaited) {
      this.#level = this.#awaited = null;
    }
    this.#announce(cut ? "level" : this.#shape !== before ? kind : "names");
  }

  // ---- Other clients ----

  get isBusy() {
    return this.job !== null && !api.isFinished(this.job);
  }

  /**
   * Queue the requests of a view that decides too often for a reload after each. Until `catchUp`, only the changes of
   * others and of jobs cause one.
   * @template T @param {() => Promise<T>} act
   */
  withoutReload(act) {
    this.#isStale = false; // A reload that is queued already would miss this.
    return this.#enqueue(() => {
      this.#isPaused = true;
      return act().catch(async (error) => {
        await this.#showConflict(error);
        throw error;
      });
    });
  }

  /** Reload after a view's own decision. Calls in quick succession share one reload. */
  catchUp() {
    if (!this.#isStale) {
      this.#isStale = true;
      this.#enqueue(async () => {
        this.#isStale = this.#isPaused = false;
        await this.#read();
        this.#announce("decided");
      }).catch(() => {}); // `check` retries soon.
    }
    return this.#queue;
  }

  /** An export must have the answers that are still on their way. */
  complete() {
    return this.#enqueue(() => super.complete());
  }

  /** Poll for other clients' changes and running jobs. */
  async check() {
    const work = await this.#enqueue(async () => {
      if (this.isBusy || this.#isDeleted) {
        return null;
      }
      const jobs = await api.jobs(this.id);
      const oldest = jobs.filter((job) => !api.isFinished(job)).at(-1);
      // A job that nobody watched may have been given up.
      if (oldest || (jobs[0]?.state === "failed" && jobs[0].message && this.job?.state !== "failed")) {
        return oldest ?? jobs[0];
      }
      const { revision, background } = await api.collection(this.id);
      this.#noteBackground(background);
      if (revision !== (this.#isPaused ? this.sender.revision : this.revision) || this.seen !== this.sender.seen) {
        const shape = this.#shape;
        await this.#read();
        this.#announce(this.#shape === shape ? "names" : "grown");
      }
      return null;
    });
    if (work) {
      await this.follow(work);
    }
  }

  /** The pass advances without a new revision. @param {api.BackgroundPass|null} background */
  #noteBackground(background) {
    if (JSON.stringify(background ?? null) !== JSON.stringify(this.background)) {
      this.state.collection.background = background;
      this.dispatchEvent(new Event("background"));
    }
  }
}
