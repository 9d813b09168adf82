// SPDX-License-Identifier: Apache-2.0
// What the page promises about corrections, as a plain list of steps. It shares no code with the page or the server.
// It cannot tell which groups the program finds, so after a regrouping it checks only that the corrections hold, and
// from then on expects those groups whenever the conditions are the same.

import assert from "node:assert/strict";

/**
 * @typedef {{title: string|null, photos: string[]}} Group a null title stands for any that nobody typed
 * @typedef {{groups: Group[], loose: string[]}} Sorting
 * @typedef {Sorting & {aspect: string, stop: number|null, addressedStop: string|null, undo: string|null, canRedo: boolean,
 *   hiddenCount: number}} View `stop` is the slider's, and `undo` the words of that button
 * @typedef {object} Step one action of a user
 * @property {"move"|"group"|"ungroup"|"rename"|"merge"|"hide"|"unhide"} kind
 * @property {string[]} photos
 * @property {string[]} [company] the photos of the group that they join
 * @property {string} [name] the name that their group gets
 */

const UNDO_WORDS = { move: /Moved/, group: /Moved/, ungroup: /Ungrouped/, rename: /Renamed/, merge: /Merged/, hide: /Hid/, unhide: /Unhid/ };

/** A name that the program would never give. @param {number} number */
export const typedName = (number) => `Name ${number}`;

/** A merge may join several names in one title. @param {string|null} [title] */
const typedNamesIn = (title) => title?.match(/Name \d+/g) ?? [];
const isTyped = (title) => typedNamesIn(title).length > 0;

const without = (photos, others) => photos.filter((photo) => !others.includes(photo));
const within = (photos, others) => photos.filter((photo) => others.includes(photo));
const groupOf = ({ groups }, photo) => groups.find(({ photos }) => photos.includes(photo));
const isHiding = ({ kind }) => kind === "hide" || kind === "unhide";

/** The photos that a step may take out of their group. @param {Step} step */
const movedBy = ({ kind, photos, company = [] }) =>
  (kind === "merge" ? [...photos, ...company] : ["move", "group", "ungroup"].includes(kind) ? photos : []);

/** The order of groups and photos is no promise. @param {Sorting} sorting @returns {Sorting} */
export function inOrder({ groups, loose }) {
  return { loose: loose.toSorted(), groups: groups.filter(({ photos }) => photos.length > 0)
    .map((group) => ({ ...group, photos: group.photos.toSorted() })).sort((a, b) => a.photos[0].localeCompare(b.photos[0])) };
}

/** @param {Sorting} sorting */
export const linesOf = ({ groups, loose }) =>
  [...groups.map(({ title, photos }) => `${title}: ${photos.join(" ")}`), `in no group: ${loose.join(" ")}`];

/**
 * What a step makes of the groups that it was taken in.
 * @param {Sorting} before @param {Step} step @param {string[]} given the names that users have given
 * @returns {Sorting}
 */
function after(before, { kind, photos, company = [], name }, given) {
  const kept = ({ title }) => (isTyped(title) ? title : null); // Other names follow their photos.
  const groups = before.groups.map((group) => ({ title: kept(group), photos: without(group.photos, photos) }));
  const loose = without(before.loose, photos);
  if (kind === "move" || kind === "merge") {
    const target = groupOf({ groups }, company[0]);
    const parts = (kind === "merge" ? [company, photos] : [company]).map(([photo]) => groupOf(before, photo));
    target.photos.push(...photos);
    const names = parts.map(({ title }) => title).filter((title) => isTyped(title) || given.includes(title)); // Either may stay, or both.
    target.title = name ?? (parts.some(kept) ? [...names, names.join(" + "), names.toReversed().join(" + ")] : null);
  } else if (kind === "group" || kind === "rename") {
    groups.push({ title: name ?? null, photos });
  } else if (kind === "ungroup") {
    loose.push(...photos);
  }
  return inOrder({ groups, loose });
}

/** @param {Sorting} shown @param {Sorting} wanted whose titles may be lists of those that are right */
function assertSorting(shown, wanted, why) {
  const groups = wanted.groups.map(({ title, photos }) => {
    const given = groupOf(shown, photos[0])?.title ?? null;
    const isRight = title === null ? !isTyped(given) : [title].flat().includes(given);
    return { title: isRight ? given : title ?? "(no typed name)", photos };
  });
  const [got, expected] = [linesOf(shown), linesOf({ ...wanted, groups })];
  assert.ok(got.join() === expected.join(), `${why}. Expected:\n  ${expected.join("\n  ")}`);
}

export class Model {
  /** @type {(Step & {aspect: string, id: number, target?: string})[]} */
  done = [];
  undone = [];
  #nSteps = 0;
  #nKept = Infinity; // photos
  #aspectsWithMoves = new Set();
  #hasHidden = false;
  /** @type {Map<string, {sorting: Sorting, why: string}>} by their conditions */
  #expected = new Map();

  /** @param {string[]} photos */
  constructor(photos) {
    this.photos = photos;
  }

  get hidden() {
    return this.done.filter(isHiding).reduce((hidden, { kind, photos }) =>
      (kind === "hide" ? [...new Set([...hidden, ...photos])] : without(hidden, photos)), []).sort();
  }

  /** Each aspect has its own corrections. */
  #correctionsIn(aspect) {
    return this.done.filter((step) => step.aspect === aspect && !isHiding(step));
  }

  /** All that the groups may depend on. */
  #conditionsOf({ aspect, stop, addressedStop }) {
    // A collection that has grown has other stops. The groups that it had may lie between two, and only the address tells.
    const cut = this.photos.length > this.#nKept ? addressedStop : stop;
    return JSON.stringify([aspect, cut, this.photos.length, this.hidden, this.#correctionsIn(aspect).map(({ id }) => id)]);
  }

  /**
   * @param {Step} step
   * @param {View} view in which it was taken
   * @param {boolean} isExact whether it changes no other photo, and `view` was up to date
   */
  take(step, view, isExact) {
    this.done.push({ ...step, aspect: view.aspect, id: this.#nSteps++, target: groupOf(view, step.company?.[0])?.title });
    this.undone = [];
    this.#hasHidden ||= isHiding(step);
    if (movedBy(step).length > 0) {
      this.#aspectsWithMoves.add(view.aspect);
    }
    if (isExact && step.kind !== "unhide") {
      this.#expected.set(this.#conditionsOf(view), { sorting: after(view, step, this.done.map(({ name }) => name)), why: "The edit did not do just what it says" });
    }
  }

  /** A step that was taken in an outdated view is not about the photos that were moved since. @param {Step} step @param {Step[]} unseen */
  narrowed(step, unseen) {
    const moved = unseen.flatMap(movedBy);
    const isAboutGroups = step.kind === "merge" || step.kind === "rename";
    return { ...step, photos: isAboutGroups ? without(step.photos, moved) : step.photos, company: without(step.company ?? [], moved) };
  }

  undo() {
    this.undone.push(this.done.pop());
    this.#learnAgain(this.undone.at(-1));
  }

  redo() {
    this.done.push(this.undone.pop());
    this.#learnAgain(this.done.at(-1));
  }

  /** Categories learn at each correction, from the photos that are visible then. After hiding, they may guess otherwise. */
  #learnAgain(step) {
    const mayDiffer = this.#hasHidden && !isHiding(step) && this.#aspectsWithMoves.has(step.aspect);
    for (const [conditions, { sorting }] of mayDiffer ? this.#expected : []) {
      if (sorting.aspect === step.aspect && sorting.stop === null) {
        this.#expected.delete(conditions);
      }
    }
  }

  /**
   * "Keep and search" stores the groups that are shown, and their slider. In the collection, other aspects get sliders with
   * other stops, categories (which have no slider) learn from moves, and the automatic names of edited groups are made anew.
   * @param {View} view
   */
  keep(view) {
    this.#nKept = this.photos.length;
    for (const [conditions, expected] of this.#expected) {
      const { groups, loose, aspect, stop } = expected.sorting;
      const hasMoves = this.#aspectsWithMoves.has(aspect);
      expected.sorting = { loose, groups: groups.map(({ title, photos }) => ({ photos, title: hasMoves && !isTyped(title) ? null : title })) };
      if (stop === null ? hasMoves : aspect !== view.aspect) {
        this.#expected.delete(conditions);
      }
    }
  }

  /** A group that a new photo has left as it was, or has joined, keeps its typed name. @param {View} before @param {View} view */
  checkNamesAfterAdding(before, view) {
    for (const { title, photos } of before.groups.filter((group) => isTyped(group.title))) {
      const now = groupOf(view, photos[0]);
      if (view.aspect === before.aspect && without(now?.photos ?? [], this.photos.slice(-1)).join() === photos.join()) {
        assert.equal(now.title, title, "A name is lost");
      }
    }
  }

  /** Throws unless the view keeps every promise. @param {View} view */
  check(view) {
    const { hidden } = this;
    assert.deepEqual([...view.groups.flatMap(({ photos }) => photos), ...view.loose].sort(), without(this.photos, hidden).sort(),
      "Each photo that is not hidden must be shown once");
    assert.equal(view.hiddenCount, hidden.length, "The number of hidden photos is wrong");
    const corrections = this.#correctionsIn(view.aspect);
    corrections.forEach((step, index) => this.#checkHolds(view, step, corrections.slice(index + 1)));
    const names = view.groups.flatMap(({ title }) => typedNamesIn(title));
    assert.deepEqual(without(names, corrections.flatMap(({ name }) => typedNamesIn(name))), [], "A name is shown that was undone or refused");
    const expected = this.#expected.get(this.#conditionsOf(view));
    if (expected) {
      assertSorting(view, expected.sorting, expected.why);
    }
    const last = this.done.at(-1);
    assert.ok(last ? UNDO_WORDS[last.kind].test(view.undo) : view.undo === null, `Undo must offer ${last?.kind ?? "nothing"}`);
    assert.equal(view.canRedo, this.undone.length > 0, "Redo must be offered just while a step is undone");
  }

  /** Expect a view that has passed `check` whenever its conditions return. @param {View} view */
  remember(view) {
    this.#expected.set(this.#conditionsOf(view), { sorting: view, why: "The groups were others under the same conditions" });
  }

  /** A correction holds for those of its photos that no later one is about. */
  #checkHolds(view, step, later) {
    const { kind, name, company = [] } = step;
    const gone = [...later.flatMap(movedBy), ...this.hidden];
    const photos = without(step.photos, gone);
    const isWhole = (some) => within(some, gone).length === 0;
    const lost = `A correction is lost: ${JSON.stringify(step)}`;
    /** All of `some` are in one group, with at least one of `others` unless any of those has left. */
    const haveJoined = (some, others) => {
      const members = groupOf(view, some[0])?.photos ?? [];
      const hasCompany = others.length === 0 || !isWhole(others) || within(others, members).length > 0;
      return some.length === 0 || (without(some, members).length === 0 && hasCompany);
    };
    if (kind === "ungroup") {
      assert.deepEqual(without(photos, view.loose), [], lost);
    } else if (kind === "merge") { // Which of the two groups joins the other is up to the program.
      // In a collection's categories, a merge confirms no photo, so each may follow the move of a similar one.
      const mayFollow = this.#nKept < Infinity && view.stop === null
        && this.#correctionsIn(view.aspect).some((one) => one.kind !== "merge" && movedBy(one).length > 0);
      assert.ok(mayFollow || haveJoined(photos, company) || haveJoined(without(company, gone), step.photos), lost);
    } else if (kind !== "rename") {
      // A category learns, so the photos that it had before the move may leave it. Its name tells that the move holds.
      const areInCategory = view.stop === null && step.target && photos.every((photo) => groupOf(view, photo)?.title === step.target);
      assert.ok(areInCategory || haveJoined(photos, company), lost);
    }
    const named = movedBy(step).length > 0 ? movedBy(step) : step.photos;
    // A name goes to the group with most of its photos, unless that was over twice as large before the later steps.
    const heir = view.groups.find((group) => within(named, group.photos).length > named.length / 2
      && new Set([...group.photos, ...gone]).size <= 2 * named.length);
    const isReplaced = heir && later.some((one) => (one.name || one.kind === "merge") && within([...one.photos, ...one.company ?? []], heir.photos).length > 0);
    if (name && heir && isWhole(named) && !isReplaced) {
      assert.equal(heir.title, name, lost);
    }
  }
}
