// SPDX-License-Identifier: Apache-2.0
// Results that a browser has stored open with their edits. The examples are the records of IndexedDB as JSON, and
// what the page that wrote them showed: its level, and the groups at the suggested level.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { reopen } from "../../web/js/collection/stored-result.js";

for (const format of [1, 2]) {
  test(`a result of format ${format} has its groups, names, themes, level and steps`, () => {
    const { run, journal, shown } = JSON.parse(readFileSync(new URL(`../data/page/last-result-${format}.json`, import.meta.url), "utf8"),
      (name, value) => (name === "known" ? new Map(value) : value));
    const { collection } = reopen({ result: run, edits: journal }).at(-1);
    assert.equal(collection.levelIndex, shown.level);
    collection.setLevel(collection.chosenLevelIndex);
    assert.deepEqual(collection.clusters.map((group) => [group.title, collection.themeOf(group), group.ids.toSorted()]).sort(), shown.groups.sort());
    assert.equal(collection.nextAction.target, "unclustered");
    const kinds = [];
    for (; collection.canUndo; collection.undo()) {
      kinds.unshift(collection.lastAction.kind);
    }
    assert.deepEqual(kinds, ["rename", "move", "move", "move", "merge", "rename", "moveToTheme"]);
  });
}

test("a result whose describer is retired opens with the default one", () => {
  const { run } = JSON.parse(readFileSync(new URL("../data/page/last-result-2.json", import.meta.url), "utf8"));
  const reopenedWith = (describer) => {
    const runs = [{ ...run.runs[0], options: { describer, language: "pt" } }];
    return reopen({ result: { ...run, runs } })[0].options;
  };
  assert.deepEqual(["florence", "blip", "smolvlm"].map(reopenedWith),
    [{ language: "pt" }, { language: "pt" }, { describer: "smolvlm", language: "pt" }]);
});
