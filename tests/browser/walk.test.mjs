// SPDX-License-Identifier: Apache-2.0
// Random walks through the page, from dropped photos to a collection in two browsers. After each step, the page must
// show what a plain model expects (support/walk-model.mjs). ICA_TEST_SEED chooses the first walk, and ICA_TEST_WALKS how many.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { after, before, test } from "node:test";

import { eventually, IS_LONG } from "./support/browser.mjs";
import { t } from "./support/client.mjs";
import { samples } from "./support/images.mjs";
import { Server } from "./support/server.mjs";
import { inOrder, linesOf, Model, typedName } from "./support/walk-model.mjs";
import { nameOf, Window } from "./support/walk-window.mjs";

const FIRST_SEED = Number(process.env.ICA_TEST_SEED ?? 1);
const N_WALKS = Number(process.env.ICA_TEST_WALKS ?? (IS_LONG ? 200 : 2));
const N_STEPS = IS_LONG ? 30 : 20;
const PHOTOS = samples(3);
const LATER_PHOTOS = samples(4).filter((path) => !PHOTOS.includes(path));
const [SUBJECT, COLOUR, TRIPS] = ["groupBy.aspect.subject", "groupBy.aspect.colour", "byEvent.title"].map((key) => t(key));
let server;

before(async () => { server = await Server.start(); });
after(async () => { assert.equal(await server?.stop(), 0); });

/** Random choices that depend only on the seed. */
class Chance {
  #state;

  constructor(seed) {
    this.#state = String(seed);
  }

  below(limit) {
    this.#state = createHash("sha256").update(this.#state).digest();
    return this.#state.readUInt32BE() % limit;
  }

  pick(items) {
    return items[this.below(items.length)];
  }

  /** One to `most` of the items. */
  some(items, most) {
    return [...new Set(Array.from({ length: 1 + this.below(most) }, () => this.pick(items)))];
  }
}

const groupedIn = ({ groups }) => groups.flatMap(({ photos }) => photos);
const photosIn = (view) => [...groupedIn(view), ...view.loose];
const placeOf = ({ aspect, stop }) => ({ aspect, stop });

class Walk {
  /** The steps so far, in words. */
  log = [];
  /** @type {Window[]} */
  windows = [];
  /** @type {Window} the one that takes the step */
  window;
  /** What the last check has read. */
  lastRead;
  isKept = false;
  model = new Model(PHOTOS.map(nameOf));
  #later = [...LATER_PHOTOS];
  #chance;

  constructor(seed) {
    this.#chance = new Chance(seed);
  }

  /** Each kind of step, with its weight and whether it is possible now. Only edits are tried in an outdated window. */
  get #choices() {
    const { isKept, model, window: { shown, unseen } } = this;
    const nGroups = shown.groups.length;
    const edits = [
      [this.move, 4, nGroups > 1], [this.makeGroup, 2, true], [this.ungroup, 1, nGroups > 0], [this.rename, 3, nGroups > 0],
      [this.merge, 2, nGroups > 1], [this.mergeByName, 2, nGroups > 1], [this.hide, 3, isKept && photosIn(shown).length > 10],
      [this.undo, 4, shown.undo !== null], [this.redo, 6, shown.canRedo]];
    const others = [
      [this.slide, 4, shown.aspect === SUBJECT], // The samples have no dates by which to cut trips.
      [this.chooseAspect, shown.aspect === SUBJECT ? 2 : 6, true], [this.groupAgain, 2, !isKept],
      [this.addPhoto, 2, this.#later.length > 0], [this.reload, 2, true], [this.leaveAndGoBack, 2, true],
      [this.keep, this.log.length / 3, !isKept], [this.sendLink, this.windows.length > 1 ? 1 : 10, isKept],
      [this.visitHidden, 3, model.hidden.length > 0], [this.exportFolders, 1, true], [this.exportGallery, 1, true]];
    return [...edits, ...(unseen.length > 0 ? [] : others)]
      .flatMap(([step, weight, isPossible]) => (isPossible ? Array(Math.floor(weight)).fill(step) : []));
  }

  async run() {
    this.window = this.windows[0] = await Window.open("A", server.url);
    await this.window.fileInput.setInputFiles(PHOTOS);
    await this.window.waitForResults();
    await this.#check({ aspect: SUBJECT });
    for (let i = 0; i < N_STEPS; i++) {
      this.window = this.#chance.pick(this.windows);
      if (this.window.unseen.length > 0 && this.#chance.below(3) > 0) {
        await this.#catchUp(this.window);
      }
      await this.#chance.pick(this.#choices).call(this);
    }
    await this.#catchUp(this.window);
    while (this.model.done.length > 0) { // This counts the steps that Undo has.
      await this.undo();
    }
  }

  #note(words, window = this.window) {
    this.log.push(`${window.label}: ${words}`);
  }

  /**
   * The window comes to show what the model expects.
   * @param {object} [wanted] further members of its view; by default, that aspect and slider are as they were
   */
  async #check(wanted = placeOf(this.window.shown), window = this.window) {
    const view = await eventually(async () => {
      const read = this.lastRead = await window.read();
      assert.ok(!read.hasFailure && !read.hasConflict, `The page complains: ${read.messages}`);
      Object.entries(wanted).forEach(([member, value]) => assert.deepEqual(read[member], value, `The ${member} must be ${value}`));
      this.model.check(read);
      return read;
    });
    this.model.remember(view);
    Object.assign(window, { shown: view, unseen: [], offered: { done: this.model.done.at(-1), undone: this.model.undone.at(-1) } });
  }

  /** Nothing has changed, not even the words of Undo. */
  #checkSame(window = this.window) {
    const { shown } = this.window;
    return this.#check({ ...placeOf(shown), undo: shown.undo }, window);
  }

  async #catchUp(window) {
    this.#note("catches up", window);
    await window.catchUp();
    await this.#check(placeOf(window.shown), window);
  }

  get #other() {
    return this.windows.find((window) => window !== this.window);
  }

  /** Looking changes nothing for the other browser. */
  async #checkOther() {
    await (this.#other && this.#catchUp(this.#other));
  }

  // ---- Edits ----

  /** Whether the window has refused what was just done, which only an outdated one may. It is up to date afterwards. */
  async #isRefused() {
    const { window } = this;
    if (window.unseen.length === 0 || !(await window.read()).hasConflict) {
      return false;
    }
    this.#note("gets the conflict message");
    await window.dismissFailure();
    await this.#check();
    return true;
  }

  /** @param {import("./support/walk-model.mjs").Step} step @param {() => Promise<void>} act */
  async #edit(step, act) {
    const { model, window: { shown, unseen } } = this;
    this.#note(`${unseen.length > 0 ? "outdated, " : ""}${JSON.stringify(step)}`);
    await act();
    if (!await this.#isRefused()) {
      const learns = this.isKept && shown.aspect === COLOUR; // Similar photos follow a correction.
      model.take(model.narrowed(step, unseen), shown, unseen.length === 0 && !learns);
      this.#other?.unseen.push(step);
      await this.#check();
    }
  }

  #twoGroups() {
    const { groups } = this.window.shown;
    const one = this.#chance.pick(groups);
    return [one, this.#chance.pick(groups.filter((group) => group !== one))];
  }

  move() {
    const { key, photos: company } = this.#chance.pick(this.window.shown.groups);
    const photos = this.#chance.some(photosIn(this.window.shown).filter((photo) => !company.includes(photo)), 2);
    return this.#edit({ kind: "move", photos, company }, () => this.window.move(photos, key));
  }

  makeGroup() {
    const { shown } = this.window;
    const photos = this.#chance.some(photosIn(shown), 3);
    const name = this.#chance.pick([typedName(this.log.length), undefined]);
    const isGroup = shown.groups.some((group) => group.photos.join() === photos.toSorted().join());
    return isGroup ? this.rename() : this.#edit({ kind: "group", photos, name }, () => this.window.makeGroup(photos, name));
  }

  ungroup() {
    const photos = this.#chance.some(groupedIn(this.window.shown), 2);
    return this.#edit({ kind: "ungroup", photos }, () => this.window.move(photos, "unclustered"));
  }

  rename() {
    const { key, photos } = this.#chance.pick(this.window.shown.groups);
    const name = typedName(this.log.length);
    return this.#edit({ kind: "rename", photos, name }, () => this.window.rename(key, name));
  }

  merge() {
    const [one, other] = this.#twoGroups();
    return this.#edit({ kind: "merge", photos: one.photos, company: other.photos }, () => this.window.merge([one.key, other.key]));
  }

  mergeByName() {
    const [one, { title: name, photos: company }] = this.#twoGroups();
    const isClear = name !== t("cluster.untitled") && this.window.shown.groups.filter(({ title }) => title === name).length === 1;
    return isClear ? this.#edit({ kind: "merge", photos: one.photos, company, name }, () => this.window.mergeByName(one.key, name)) : this.merge();
  }

  hide() {
    const photos = this.#chance.some(photosIn(this.window.shown), 2);
    return this.#edit({ kind: "hide", photos }, () => this.window.hide(photos));
  }

  undo() {
    return this.#travel("undo", "done");
  }

  redo() {
    return this.#travel("redo", "undone");
  }

  /** An outdated button must not take another step than the one that it was shown for. */
  async #travel(direction, list) {
    const { model, window } = this;
    const step = model[list].at(-1);
    this.#note(`${window.unseen.length > 0 ? "outdated, " : ""}${direction}`);
    await window[direction]();
    if (!await this.#isRefused()) {
      assert.ok(step && step === window.offered[list], `An outdated ${direction} must get the conflict message`);
      model[direction]();
      this.#other?.unseen.push(step);
      await this.#check();
    }
  }

  async visitHidden() {
    const { model, window } = this;
    const { hidden } = model;
    const step = { kind: "unhide", photos: this.#chance.pick([[], this.#chance.some(hidden, 2)]) };
    this.#note(`looks at the hidden photos, and unhides [${step.photos}]`);
    assert.deepEqual(await window.visitHidden(step.photos), hidden, "Just the hidden photos must be listed");
    if (step.photos.length > 0) {
      model.take(step, window.shown, false);
      this.#other?.unseen.push(step);
    }
    await this.#check();
  }

  // ---- Regrouping ----

  async slide() {
    const { aspect, stop, lastStop } = this.window.shown;
    const next = this.#chance.pick([stop - 2, stop - 1, stop + 1, stop + 2].filter((one) => one >= 0 && one <= lastStop));
    this.#note(`moves the slider from ${stop} to ${next}`);
    await this.window.setLevel(next);
    await this.#check(this.isKept && next > stop ? { aspect } : { aspect, stop: next }); // A collection gives up a stop that is too fine.
    await this.#checkOther();
  }

  async chooseAspect() {
    const aspect = this.#chance.pick([SUBJECT, SUBJECT, SUBJECT, COLOUR, COLOUR, TRIPS].filter((one) => one !== this.window.shown.aspect));
    this.#note(`groups by ${aspect}`);
    await this.window.pickGrouping(aspect);
    await this.#check({ aspect });
    await this.#checkOther();
  }

  async groupAgain() {
    this.#note("groups again");
    await this.window.groupAgain();
    await (this.window.shown.aspect === SUBJECT ? this.#checkSame() : this.#check({ aspect: SUBJECT })); // The options in Settings name no aspect.
  }

  async addPhoto() {
    const { model, window } = this;
    const [path, { shown }] = [this.#later.shift(), window];
    const goesBack = !this.isKept && this.#chance.below(3) === 0;
    this.#note(`${goesBack ? "goes back to the start, and " : ""}drops ${nameOf(path)}`);
    await (goesBack && window.backToStart());
    await window.addPhotos([path]);
    model.photos.push(nameOf(path));
    await this.#check({ aspect: goesBack ? SUBJECT : shown.aspect });
    model.checkNamesAfterAdding(shown, window.shown);
    if (this.#other) {
      await this.#other.catchUp();
      await this.#check({ aspect: this.#other.shown.aspect }, this.#other); // The slider has other stops now.
    }
  }

  // ---- Steps that change nothing ----

  async reload() {
    this.#note("reloads");
    await this.window.reload();
    await this.#checkSame();
  }

  async keep() {
    this.#note("keeps the result");
    await this.window.keep();
    this.isKept = true;
    this.model.keep(this.window.shown);
    await this.#checkSame();
  }

  async sendLink() {
    const url = this.window.page.url();
    this.#note(`sends the other browser ${new URL(url).hash}`);
    if (this.#other) {
      await this.#other.load(url);
    } else {
      this.windows.push(await Window.open("B", url));
    }
    await this.#checkSame(this.#other);
  }

  async leaveAndGoBack() {
    const { window, window: { shown } } = this;
    const group = this.#chance.pick([...shown.groups, null]);
    const [words, leave] = this.#chance.pick([
      [`opens ${group?.title ?? "a photo"}`, () => window.press(group ? `.card[data-key="${group.key}"] .card-open` : "ic-cluster-wall .photo")],
      ...(this.isKept ? [["opens the tab Photos", () => window.openTab("photos")], ["opens the map", () => window.setLayout("map")],
        ["chooses another aspect", () => window.pickGrouping(shown.aspect === SUBJECT ? COLOUR : SUBJECT)]] : [])]);
    this.#note(`${words}, and goes back`);
    await leave();
    await window.settle();
    await window.page.goBack();
    await this.#checkSame();
    await this.#checkOther();
  }

  async exportFolders() {
    this.#note("exports folders");
    await this.#checkExport(await this.window.exportFolders(), t(this.window.shown.aspect === TRIPS ? "byEvent.alone" : "wall.alone"));
  }

  async exportGallery() {
    this.#note("exports a gallery");
    await this.#checkExport(await this.window.exportGallery(), "Other photos");
  }

  /** An export has the groups that are shown, which `#check` has found to be without hidden photos. */
  async #checkExport(parts, looseTitle) {
    const { groups, loose } = this.window.shown;
    const wanted = inOrder({ groups: [...groups, { title: looseTitle, photos: loose }], loose: [] });
    const named = parts.map(({ title, photos }) => {
      const shown = wanted.groups.find((group) => group.photos.includes(photos[0]))?.title;
      return { photos, title: (title ?? shown) === shown ? shown : title.replace(/ \(\d+\)$/, "") }; // Folders cannot share a name.
    });
    assert.deepEqual(linesOf(inOrder({ groups: named, loose: [] })), linesOf(wanted));
    await this.#checkSame();
  }
}

for (let seed = FIRST_SEED; seed < FIRST_SEED + N_WALKS; seed++) {
  test(`the page keeps its word on the walk with seed ${seed}`, async () => {
    const walk = new Walk(seed);
    try {
      await walk.run();
      for (const window of walk.windows) {
        await window.page.finish();
      }
    } catch (error) {
      const { lastRead: read } = walk;
      throw new Error([error.message, `${IS_LONG ? "ICA_TEST_LONG=1 " : ""}ICA_TEST_SEED=${seed} ICA_TEST_WALKS=1 repeats these steps:`,
        ...walk.log.map((line) => `  ${line}`), `Last read: ${read?.aspect}, stop ${read?.stop}, ${read?.undo}`,
        ...(read ? linesOf(read) : []).map((line) => `  ${line}`)].join("\n"), { cause: error });
    } finally {
      await Promise.all(walk.windows.map(({ page }) => page.context().close()));
    }
  });
}
