// SPDX-License-Identifier: Apache-2.0
// The editable result: levels, edits, undo, and what holds after any number of them.

import assert from "node:assert/strict";
import { test } from "node:test";

import { Collection } from "../../web/js/collection/collection.js";
import { below, makeAnswer, randomFrom, shuffled } from "./support/answers.mjs";

const fresh = (options = {}) =>
  new Collection(makeAnswer({ n: 40, groups: 6, alone: 4, seed: 3, ...options }));
const keysOf = (collection) => collection.clusters.map(({ key }) => key);
const sorted = (list) => [...list].sort();

/** What must hold whatever the user did. */
function check(collection) {
  const { clusters, unclustered, answer } = collection;
  const placed = [...clusters.flatMap(({ ids }) => ids), ...unclustered];
  assert.deepEqual(sorted(placed), sorted(answer.images.map(({ id }) => id)));
  assert.equal(new Set(keysOf(collection)).size, clusters.length);
  clusters.forEach((group, i) => {
    assert.ok(group.ids.length > 0);
    assert.ok(i === 0 || group.ids.length <= clusters[i - 1].ids.length, "largest first");
    assert.ok(group.ids.includes(group.cover));
    assert.equal(group.representatives[0], group.cover);
    assert.equal(group.representatives.length, Math.min(4, group.ids.length));
    assert.equal(new Set(group.representatives).size, group.representatives.length);
    assert.ok(group.representatives.every((id) => group.ids.includes(id)));
    assert.equal(collection.cluster(group.key), group);
    group.ids.forEach((id) => assert.equal(collection.clusterOf(id), group.key));
  });
  unclustered.forEach((id) => assert.equal(collection.clusterOf(id), null));
}

test("at first it is what the server gave", () => {
  const collection = fresh();
  check(collection);
  const { clusters } = collection.answer;
  assert.deepEqual(collection.clusters.map(({ ids }) => ids),
    clusters.filter(({ unclustered }) => !unclustered).map(({ image_ids }) => image_ids));
  assert.deepEqual(collection.unclustered,
    clusters.filter(({ unclustered }) => unclustered).flatMap(({ image_ids }) => image_ids));
  assert.equal(collection.levels[collection.chosenLevelIndex], clusters.length);
  assert.equal(collection.clusters[0].title, "Kind 0");
  assert.equal(collection.clusters[0].description, "kind 0");
  assert.equal(collection.toDocument(), collection.answer);
  assert.ok(!collection.edited && !collection.canUndo && !collection.canRedo);
});

test("one last group for all that is alone counts as no group, at finer levels too", () => {
  const collection = fresh({ noise: "group", alone: 7 });
  const alone = new Set(collection.unclustered);
  assert.equal(alone.size, 7);
  for (const index of collection.levels.keys()) {
    collection.setLevel(index);
    check(collection);
    if (index > collection.chosenLevelIndex) {
      assert.ok([...alone].every((id) => collection.clusterOf(id) === null));
    }
  }
  collection.setLevel(collection.chosenLevelIndex);
  assert.deepEqual(collection.toDocument().clusters.pop().image_ids, [...alone]);
});

test("every level cuts the hierarchy, with the server's words for its nodes", () => {
  const collection = fresh();
  const { nodes } = collection.answer.hierarchy;
  collection.levels.forEach((count, index) => {
    collection.setLevel(index);
    check(collection);
    assert.equal(collection.levelIndex, index);
    assert.equal(collection.clusters.length + collection.unclustered.length, count);
    assert.ok(collection.clusters.every(({ ids }) => ids.length > 1));
    if (index !== collection.chosenLevelIndex) {
      collection.clusters.filter(({ persistence }) => persistence === null).forEach((group) => {
        const node = nodes.find((one) => `n${one.node}` === group.key);
        assert.equal(group.description, node.description);
        assert.equal(group.cover, node.medoid);
        assert.equal(group.ids[0], node.medoid);
      });
    }
  });
});

test("representatives of a coarser group come from different groups of the server's", () => {
  const collection = fresh({ n: 60, groups: 4, alone: 0 });
  collection.setLevel(0);
  const [all] = collection.clusters;
  const homes = all.representatives.map((id) =>
    collection.answer.images.find((image) => image.id === id).cluster);
  assert.equal(new Set(homes).size, 4);
});

test("the slider ends where finer levels start to have fewer groups, also after corrections", () => {
  for (let seed = 1; seed <= 20; seed++) {
    const collection = fresh({ n: 120, seed });
    if (seed % 2) {
      collection.merge(keysOf(collection).slice(0, 2));
    }
    const { chosenLevelIndex, finestLevelIndex } = collection;
    const counts = collection.levels.map((_, level) => {
      collection.setLevel(level);
      return collection.clusters.length;
    });
    const offered = counts.slice(chosenLevelIndex, finestLevelIndex + 1);
    assert.deepEqual(offered, offered.toSorted((a, b) => a - b), `seed ${seed}`);
    assert.ok(counts[finestLevelIndex + 1] < counts[finestLevelIndex], `seed ${seed}`);
  }
});

test("the slider skips coarser levels that have more groups", () => {
  let skipped = 0;
  for (let seed = 1; seed <= 20; seed++) {
    const collection = fresh({ n: 120, alone: 90, seed });
    const counts = [...collection.levels.keys()].slice(0, collection.chosenLevelIndex + 1)
      .filter((level) => !collection.skippedLevels.has(level)).map((level) => {
        collection.setLevel(level);
        return collection.clusters.length;
      });
    assert.deepEqual(counts, counts.toSorted((a, b) => a - b), `seed ${seed}`);
    assert.ok(!collection.skippedLevels.has(collection.chosenLevelIndex));
    skipped += collection.skippedLevels.size;
  }
  assert.ok(skipped > 0);
});

test("without a hierarchy there is one level", () => {
  const collection = new Collection({ ...makeAnswer({ n: 20, alone: 2 }), hierarchy: null });
  assert.deepEqual(collection.levels, [collection.answer.clusters.length]);
  collection.setLevel(1);
  assert.ok(!collection.canUndo);
  collection.merge(keysOf(collection).slice(0, 2));
  check(collection);
  assert.equal(collection.clusters[0].description, "kind 0");
});

test("names: cleaned, taken back by an empty one, kept through levels and moves", () => {
  const collection = fresh();
  const [{ key, ids }] = collection.clusters;
  collection.rename(key, "  iPhone\n\tphotos \u0000 ");
  assert.equal(collection.cluster(key).title, "iPhone photos");
  assert.ok(collection.cluster(key).renamed);
  assert.ok(!collection.cluster(key).edited);
  collection.setLevel(0);
  collection.setLevel(collection.chosenLevelIndex);
  assert.equal(collection.cluster(key).title, "iPhone photos");
  collection.move([ids[1]], "unclustered");
  assert.equal(collection.cluster(key).title, "iPhone photos");
  collection.move([ids[1]], key);
  collection.setLevel(0);
  collection.setLevel(collection.chosenLevelIndex);
  assert.equal(collection.cluster(key).title, "iPhone photos", "the same images as before");
  collection.rename(key, " ");
  assert.equal(collection.cluster(key).title, "Kind 0");
  assert.ok(!collection.cluster(key).renamed);
  const { decisions } = collection.log;
  collection.rename(key, "Kind 0");
  collection.rename("nobody", "x");
  assert.equal(collection.log.decisions, decisions, "nothing was done");
  collection.setLevel(0);
  collection.setLevel(collection.chosenLevelIndex);
  assert.equal(collection.cluster(key).title, "Kind 0");
  collection.rename(key, "x".repeat(5000));
  assert.equal(collection.cluster(key).title.length, 200);
});

test("moves: to a group, to a new one, on their own", () => {
  const collection = fresh();
  const [a, b] = collection.clusters;
  assert.equal(collection.move([a.ids[0], b.ids[0]], a.key), a.key);
  check(collection);
  assert.equal(collection.cluster(a.key).ids.length, a.ids.length + 1);
  assert.deepEqual(collection.lastAction,
    { kind: "move", count: 1, title: a.title, key: a.key, target: a.key });
  assert.ok(collection.cluster(b.key).edited);

  const made = collection.move([a.ids[1], collection.unclustered[0]], "new");
  check(collection);
  assert.equal(collection.cluster(made).ids.length, 2);
  assert.equal(collection.cluster(made).title, "");
  assert.equal(collection.move(collection.cluster(made).ids, "new"), null);

  assert.equal(collection.move(collection.cluster(made).ids, "unclustered"), "unclustered");
  assert.equal(collection.cluster(made), null, "an emptied group is gone");
  assert.notEqual(collection.move([a.ids[1]], "new"), made, "keys are not given twice");
  check(collection);

  const { decisions } = collection.log;
  assert.equal(collection.move([], "new"), null);
  assert.equal(collection.move(["who.jpg"], "new"), null);
  assert.equal(collection.move([a.ids[2]], "nobody"), null);
  assert.equal(collection.move([a.ids[2]], a.key), null);
  assert.equal(collection.log.decisions, decisions);
});

test("merges: the server's words where it has some, the user's names always", () => {
  const collection = fresh();
  const [left, right] = collection.answer.hierarchy.merges[collection.answer.hierarchy.chosen];
  const pair = [`n${left}`, `n${right}`].filter((key) => collection.cluster(key));
  const others = keysOf(collection).filter((key) => !pair.includes(key));
  if (pair.length === 2) {
    const node = collection.answer.hierarchy.nodes
      .find((one) => one.node === collection.size + collection.answer.hierarchy.chosen);
    const key = collection.merge(pair);
    assert.equal(collection.cluster(key).description, node?.description ?? "");
    collection.undo();
  }
  const three = collection.clusters.slice(0, 3);
  const key = collection.merge(three.map((group) => group.key).reverse());
  check(collection);
  assert.equal(key, three[0].key);
  assert.equal(collection.cluster(key).ids.length,
    three.reduce((sum, { ids }) => sum + ids.length, 0));
  assert.deepEqual(collection.outdated, [collection.cluster(key)]);
  collection.undo();
  collection.rename(three[1].key, "Bea");
  assert.equal(collection.cluster(collection.merge([three[0].key, three[1].key])).title, "Bea");
  collection.undo();
  collection.rename(three[0].key, "Ana");
  collection.merge([three[0].key, three[1].key]);
  assert.equal(collection.cluster(key).title, "Ana + Bea");
  collection.undo();
  assert.deepEqual(three.slice(0, 2).map((group) => collection.cluster(group.key).title), ["Ana", "Bea"], "it was one step");
  assert.equal(collection.merge([others[0], others[0]]), null);
  assert.equal(collection.merge(["nobody", key]), null);
});

test("moves and merges hold at every level, and are as they were back at their own", () => {
  const collection = fresh();
  const [a, b, c, d] = collection.clusters;
  collection.rename(collection.merge([a.key, d.key]), "Mine");
  collection.move([b.ids[1]], c.key);
  collection.move([b.ids[2]], "unclustered");
  const own = collection.move([b.ids[3], c.ids[3]], "new");
  const shown = () => sorted(collection.clusters.map(({ key, title, ids }) => `${key} ${title} ${ids}`));
  const before = shown();
  for (const level of collection.levels.keys()) {
    collection.setLevel(level);
    check(collection);
    assert.equal(new Set([...a.ids, ...d.ids].map((id) => collection.clusterOf(id) ?? id)).size, 1);
    const homes = c.ids.filter((id) => id !== c.ids[3]).flatMap((id) => collection.clusterOf(id) ?? []);
    assert.ok(homes.length === 0 || homes.includes(collection.clusterOf(b.ids[1])), "it follows its group, if that is one");
    assert.equal(collection.clusterOf(b.ids[2]), null);
    assert.deepEqual(collection.cluster(own).ids, [b.ids[3], c.ids[3]]);
    if (level > collection.chosenLevelIndex) {
      assert.equal(collection.cluster(collection.clusterOf(a.ids[0])).title, "Mine");
    }
  }
  collection.setLevel(collection.chosenLevelIndex);
  assert.deepEqual(shown(), before);
});

test("decisions hold in another run with more photos, and only for their criterion", () => {
  const collection = fresh();
  const [a, b] = collection.clusters;
  collection.rename(a.key, "Christmas");
  collection.move([b.ids[0]], a.key);
  const grown = { ...structuredClone(collection.answer), hierarchy: null };
  const added = Array.from({ length: 3 * a.ids.length }, (_, i) => `new ${i}.jpg`);
  grown.clusters[0].image_ids.push(...added);
  grown.images.push(...added.map((id) => ({ id })));
  const { log } = collection;
  const again = new Collection(grown, { log, options: { strategy: "kmeans" } });
  assert.deepEqual([again.clusters[0].title, sorted(again.clusters[0].ids)], ["Christmas", sorted([...a.ids, ...added, b.ids[0]])]);

  const byColour = new Collection(collection.answer, { log, options: { by: "colour" } });
  assert.ok(!byColour.edited && byColour.lastAction.kind === "move");
  byColour.rename(b.key, "Warm");
  const otherColours = new Collection(makeAnswer({ n: 40, groups: 6, seed: 4 }), { log, options: { by: "colour" } });
  assert.equal(otherColours.clusters.find(({ renamed }) => renamed).description, b.description, "a category is known by its name");
  assert.equal(again.cluster("c1").title, b.title);

  const replaced = new Collection(collection.answer, { log: log.without(new Set([b.ids[0]])) });
  assert.deepEqual([replaced.clusterOf(b.ids[0]), replaced.cluster(a.key).title], [b.key, "Christmas"]);
});

test("the slider is no step of Undo", () => {
  const collection = fresh();
  collection.rename(keysOf(collection)[0], "mine");
  collection.setLevel(0);
  assert.ok(collection.undo() && !collection.canUndo);
  collection.setLevel(1);
  assert.ok(collection.redo());
  assert.equal(collection.levelIndex, 1);
});

test("every change is told", () => {
  const collection = fresh();
  const heard = [];
  collection.addEventListener("change", ({ detail }) => heard.push(detail.kind));
  const [a, b, c] = keysOf(collection);
  collection.rename(a, "mine");
  collection.move([collection.cluster(b).ids[0]], a);
  collection.merge([b, c]);
  collection.undo();
  collection.redo();
  collection.setLevel(0);
  assert.deepEqual(heard, ["rename", "move", "merge", "undo", "redo", "level"]);
});

test("an image knows its near-duplicates", () => {
  const answer = makeAnswer({ n: 6, groups: 2 });
  const [a, b, c, d] = answer.images.map(({ id }) => id);
  answer.near_duplicates = [[b, a, d]];
  for (const row of [0, 1, 3]) {
    answer.images[row].duplicate_set = 0;
  }
  answer.best_copies = [{ id: b, because: ["date"] }];
  const collection = new Collection(answer);
  assert.deepEqual(collection.image(a).copies, [b, d]);
  assert.equal(collection.image(a).best.id, b);
  assert.equal(collection.image(c).best, undefined);
  assert.deepEqual(collection.image(c).copies, []);
});

test("outliers are members of groups, the strangest first; images know what is near", () => {
  const collection = fresh();
  const scores = collection.outliers.map((id) => collection.image(id).outlier_score);
  assert.ok(scores.length > 0 && scores.every((score, i) =>
    score >= 0.6 && (i === 0 || score <= scores[i - 1])));
  const [id] = collection.outliers;
  assert.ok(collection.cluster(collection.image(id).nearest));
  collection.move([id], "unclustered");
  assert.ok(!collection.outliers.includes(id));
  collection.setLevel(0);
  const inside = collection.clusters[0].ids[0];
  assert.equal(collection.image(inside).nearest, null, "the own group is not the next one");
  assert.equal(collection.image("who.jpg"), null);
  assert.match(fresh().image(fresh().unclustered[0]).description, /^kind/);
});

function randomEdit(collection, random) {
  const keys = keysOf(collection);
  const pick = () => keys[below(random, keys.length)];
  const some = shuffled(collection.answer.images, random).slice(0, 1 + below(random, 8))
    .map(({ id }) => id);
  switch (below(random, 8)) {
    case 0: return collection.setLevel(below(random, collection.levels.length));
    case 1: return collection.rename(pick(), ["", "Ana", "Bea", "=1"][below(random, 4)]);
    case 2: return collection.move(some, "new");
    case 3: return collection.move(some, "unclustered");
    case 4: return collection.merge(shuffled(keys, random).slice(0, 1 + below(random, 3)));
    case 5: return collection.move(collection.cluster(pick())?.ids ?? [], pick());
    default: return collection.move(some, pick());
  }
}

const stateOf = ({ clusters, unclustered, levelIndex }) => ({ clusters, unclustered, levelIndex });

test("after any edits each image is in one place; undo and redo are exact", () => {
  for (let seed = 1; seed <= 30; seed++) {
    const random = randomFrom(seed);
    const collection = fresh({ n: 5 + below(random, 60), groups: 1 + below(random, 6),
      alone: below(random, 5), noise: seed % 2 ? "group" : "singletons", seed });
    const steps = [];
    while (steps.length < 40) {
      const [before, { decisions }] = [stateOf(collection), collection.log];
      const copy = JSON.stringify(before);
      randomEdit(collection, random);
      assert.equal(JSON.stringify(before), copy, "old states never change");
      check(collection);
      if (collection.log.decisions !== decisions) {
        steps.push({ before, after: stateOf(collection) });
        new Collection(collection.toDocument()); // is a sound document itself
      }
    }
    for (const { before } of steps.toReversed()) {
      collection.setLevel(before.levelIndex);
      assert.ok(collection.undo());
      assert.deepEqual(stateOf(collection), before);
    }
    assert.ok(!collection.undo());
    for (const { after } of steps) {
      collection.setLevel(after.levelIndex);
      assert.ok(collection.redo());
      assert.deepEqual(stateOf(collection), after);
    }
    assert.ok(!collection.redo());
    collection.undo();
    collection.move([collection.answer.images[0].id], "new");
    check(collection);
  }
});

test("an edit does exactly what was asked, whatever came before", () => {
  for (let seed = 1; seed <= 30; seed++) {
    const [random, collection] = [randomFrom(seed), fresh({ seed })];
    for (let step = 0; step < 20; step++) {
      randomEdit(collection, random);
      const [target] = shuffled(collection.clusters, random);
      const { id } = collection.answer.images[step];
      if (target) {
        collection.move([id], target.key);
        collection.rename(target.key, `Name ${step}`);
        const { title, ids } = collection.cluster(target.key);
        assert.deepEqual([title, new Set(ids)], [`Name ${step}`, new Set([...target.ids, id])]);
      }
    }
  }
});

test("the edited document reads like one of the server's", () => {
  const collection = fresh();
  const [a, b] = keysOf(collection);
  collection.setLevel(collection.chosenLevelIndex - 1);
  let document = collection.toDocument();
  assert.equal(document.edited, true);
  assert.deepEqual(new Collection(document).clusters.map(({ ids }) => ids),
    collection.clusters.map(({ ids }) => ids));
  assert.equal(new Collection(document).levelIndex, collection.levelIndex);
  collection.setLevel(collection.chosenLevelIndex);

  collection.rename(a, "Mine");
  collection.move([collection.cluster(b).ids[0]], a);
  document = collection.toDocument();
  assert.equal(document.edited, true);
  assert.equal(document.hierarchy, null);
  assert.equal(document.clusters[0].description, "Mine");
  document.clusters.forEach((cluster, c) => {
    assert.equal(cluster.name, c);
    assert.equal(cluster.size, cluster.image_ids.length);
    cluster.image_ids.forEach((id) =>
      assert.equal(document.images.find((image) => image.id === id).cluster, c));
  });
  assert.deepEqual(Object.keys(document.clusters[0]).sort(),
    Object.keys(collection.answer.clusters[0]).sort());
});

test("a large set keeps every image at every level", () => {
  const collection = fresh({ n: 5000, groups: 71, alone: 250 });
  collection.levels.forEach((_, level) => {
    collection.setLevel(level);
    const grouped = collection.clusters.reduce((sum, { ids }) => sum + ids.length, 0);
    assert.equal(grouped + collection.unclustered.length, 5000);
  });
});

test("a category with one photo is a group, as in a collection", () => {
  const answer = { ...makeAnswer({ n: 5, groups: 4 }), hierarchy: null };
  assert.deepEqual([{}, { by: "colour" }].map((options) => new Collection(answer, { options }).clusters.length), [1, 4]);
});

test("by event, a single photo stays a group at every level", () => {
  const collection = new Collection({ ...makeAnswer({ n: 40, groups: 6, seed: 3 }), strategy: "events" });
  collection.levels.forEach((count, level) => {
    collection.setLevel(level);
    check(collection);
    assert.equal(collection.clusters.length, count);
  });
  assert.equal(collection.clusters.length, 40);
  assert.ok(collection.clusters.every(({ title }) => title));
});

test("by event, a photo that is split off is titled by its own town and day", () => {
  const answer = { ...makeAnswer({ n: 40, groups: 6, seed: 3 }), strategy: "events" };
  const { image_ids: [id] } = answer.clusters[0];
  Object.assign(answer.images.find((image) => image.id === id), { taken_at: "2025-07-14T23:30:00", place: { town: "Sintra" } });
  const collection = new Collection(answer);
  collection.setLevel(collection.levels.length - 1);
  assert.equal(collection.cluster(collection.clusterOf(id)).title, "Sintra, 14 July 2025");
});
