// SPDX-License-Identifier: Apache-2.0
// Themes of a one-off result: their order, edits and exports.

import assert from "node:assert/strict";
import { test } from "node:test";

import { Collection } from "../../web/js/collection/collection.js";
import { actionOf } from "../../web/js/collection/kept-state.js";
import { cleanThemeName, listThemes } from "../../web/js/collection/themes.js";
import { toCsv } from "../../web/js/export/csv.js";
import { makeAnswer } from "./support/answers.mjs";

const THEMES = ["Other photos", "Dogs", "Dogs", "Food", "Food", "Sports"]; // one per group, largest group first

function themedAnswer(themes = THEMES) {
  const answer = makeAnswer({ n: 120, groups: themes.length, alone: 2 });
  answer.clusters.forEach((cluster, c) => { cluster.theme = themes[c] ?? "Other photos"; });
  return answer;
}

const contents = ({ themes }) => themes.map(({ name, groups }) => `${name} ${groups.length}`);
const groupsOf = ({ themes }, theme) => themes.find(({ name }) => name === theme).groups;

test("the largest theme comes first, and other photos last in any language", () => {
  assert.deepEqual(contents(new Collection(themedAnswer())), ["Dogs 2", "Food 2", "Sports 1", "Other photos 1"]);
  const groups = [{ ids: [1, 2], theme: "Outras fotos" }, { ids: [3], theme: "Cães" }];
  assert.deepEqual(listThemes(groups, ({ theme }) => theme).map(({ name }) => name), ["Cães", "Outras fotos"]);
});

test("a single photo has a theme, but one that the user ungroups has none", () => {
  const answer = themedAnswer();
  const [dog, boat] = ["Dogs", "Boats"].map((theme, i) => Object.assign(answer.clusters[THEMES.length + i], { theme }).image_ids[0]);
  const collection = new Collection(answer);
  const [ungrouped] = groupsOf(collection, "Dogs")[0].ids;
  collection.move([ungrouped], "unclustered");
  collection.renameTheme("Dogs", "Pets");
  assert.deepEqual([dog, boat, ungrouped].map((id) => collection.themeOfSingle(id)), ["Pets", "Boats", null]);
});

test("a result without themes gets none by editing", () => {
  const collection = new Collection(makeAnswer({ n: 30 }));
  collection.move(collection.clusters[0].ids.slice(0, 2), "new");
  assert.deepEqual(collection.themes, []);
  const document = collection.toDocument();
  assert.ok(!("themes" in document) && document.clusters.every(({ theme }) => theme === null));
});

test("a group is saved with the label that it was sorted by", () => {
  const answer = makeAnswer({ n: 30, groups: 2 });
  answer.clusters[0].label_key = "dogs/dog/";
  assert.deepEqual(new Collection(answer).uneditedGroups().map(({ labelKey }) => labelKey), ["dogs/dog/", undefined]);
});

test("a theme that is not a string is refused", () => {
  assert.throws(() => new Collection(themedAnswer([7, "Dogs"])), /theme of clusters\[0\]/);
});

test("themes are renamed and merged, groups are moved, and all of it is undone and replayed", () => {
  const collection = new Collection(themedAnswer());
  const first = contents(collection);
  collection.renameTheme("Dogs", "Pets");
  assert.equal(collection.lastAction.kind, "rename");
  collection.renameTheme("Sports", "Pets");
  assert.equal(collection.lastAction.kind, "mergeThemes");
  collection.moveToTheme([groupsOf(collection, "Food")[0].key], "Dogs");
  assert.deepEqual(contents(collection), ["Pets 3", "Dogs 1", "Food 1", "Other photos 1"]);

  const again = new Collection(themedAnswer(), { log: collection.log });
  assert.deepEqual(again.toDocument(), collection.toDocument());
  while (collection.undo());
  assert.deepEqual(contents(collection), first);
});

test("a new or merged group has the theme of most of its images", () => {
  const collection = new Collection(themedAnswer());
  const [dogs] = groupsOf(collection, "Dogs");
  const [sports] = groupsOf(collection, "Sports");
  collection.renameTheme("Sports", "Games");
  const made = collection.move([dogs.ids[0], ...sports.ids.slice(0, 2)], "new");
  assert.equal(collection.themeOf(collection.cluster(made)), "Games");
  const whole = collection.merge([made, dogs.key]);
  assert.equal(collection.themeOf(collection.cluster(whole)), "Dogs");
});

test("at every level of the slider each group is in one theme, and edits stay", () => {
  const collection = new Collection(themedAnswer());
  collection.renameTheme("Dogs", "Pets");
  const first = contents(collection);
  for (const level of collection.levels.keys()) {
    collection.setLevel(level);
    assert.equal(collection.themes.flatMap(({ groups }) => groups).length, collection.clusters.length);
    assert.ok(collection.themes.every(({ name }) => name !== "Dogs"));
  }
  collection.setLevel(collection.chosenLevelIndex);
  assert.deepEqual(contents(collection), first);
});

test("the final result's themes replace the preview's", () => {
  const collection = new Collection(themedAnswer(["Animals", "Animals"]));
  assert.deepEqual(contents(collection), ["Animals 2"]);
  collection.takeNames(themedAnswer(["Dogs", "Cats"]));
  assert.deepEqual(contents(collection), ["Dogs 1", "Cats 1"]);
});

test("exports carry the edited themes, and a name is never a formula", () => {
  const collection = new Collection(themedAnswer());
  collection.renameTheme("Dogs", "=1, 2");
  const document = collection.toDocument();
  assert.deepEqual(document.themes, [{ description: "=1, 2", clusters: [1, 2] }, { description: "Food", clusters: [3, 4] },
    { description: "Sports", clusters: [5] }, { description: "Other photos", clusters: [0, 6, 7] }]);
  const [header, ...lines] = toCsv(document).split("\r\n");
  assert.match(header, /,theme$/);
  assert.equal(lines.filter((line) => line.endsWith(`,"'=1, 2"`)).length, collection.themes[0].size);
});

test("a typed name fits the server's limit and ends with a whole character", () => {
  assert.equal(cleanThemeName(" Our\n dogs "), "Our dogs");
  assert.equal(cleanThemeName("🐕".repeat(40)), "🐕".repeat(31));
});

test("a collection's decisions about themes are told like the page's own edits", () => {
  const told = (group) => actionOf([{ kind: "theme", group, images: [], text: "Pets" }], () => "Poodles");
  assert.deepEqual([told(null).kind, told(null).title], ["rename", "Pets"]);
  assert.deepEqual([told(3).kind, told(3).title, told(3).count], ["moveToTheme", "Pets", 1]);
});
