// SPDX-License-Identifier: Apache-2.0
// Descriptions that come after the groups of a one-off result: better ones, and those of edited groups.

import assert from "node:assert/strict";
import { once } from "node:events";
import { test } from "node:test";

import { Collection } from "../../web/js/collection/collection.js";
import { keepNamed } from "../../web/js/collection/namer.js";
import { makeAnswer } from "./support/answers.mjs";

const answer = () => ({ ...makeAnswer({ n: 90, groups: 4, alone: 2, seed: 3 }), describer: "cascade" });
const titlesOf = (collection) => collection.clusters.map(({ title }) => title);

/** Have a fake server name the groups; `say` gives the texts of one request's samples. */
async function named(collection, say) {
  const requests = [];
  const life = new AbortController();
  keepNamed(collection, async (samples) => {
    requests.push(samples);
    return say(samples).map((description) => ({ description }));
  }, life.signal);
  while (collection.outdated.length > 0) {
    await once(collection, "change");
  }
  life.abort();
  return requests;
}

test("the final names replace those of the preview, and edits stay", () => {
  const collection = new Collection(answer());
  const [a, b, c] = collection.clusters;
  collection.rename(a.key, "Mine");
  collection.move([b.ids[0]], c.key);
  const final = answer();
  final.clusters.forEach((cluster) => { cluster.description = `better ${cluster.description}`; });
  collection.takeNames(final);
  assert.equal(collection.cluster(a.key).title, "Mine");
  assert.equal(collection.cluster(b.key).description, `better ${b.description}`);
  assert.equal(collection.clusterOf(b.ids[0]), c.key);
  assert.deepEqual(collection.outdated, []);
  collection.undo();
  collection.undo();
  assert.ok(!collection.edited && titlesOf(collection).every((title) => title.startsWith("Better")));
  assert.deepEqual(collection.toDocument().clusters, final.clusters);
});

test("a merged group is described from all its parts, once; undo brings the old names back", async () => {
  const collection = new Collection(answer());
  const before = titlesOf(collection);
  const [a, b] = collection.clusters;
  const key = collection.merge([a.key, b.key]);
  const [exported, document] = [collection.snapshot(), collection.toDocument()];
  const [[sample], ...more] = await named(collection, () => ["both"]);
  assert.deepEqual(exported.toDocument(), document, "an export that has begun keeps its names");
  assert.ok([a, b].every(({ ids }) => sample.some((id) => ids.includes(id))) && more.length === 0);
  assert.equal(collection.cluster(key).title, "Both");
  collection.undo();
  assert.deepEqual(titlesOf(collection), before);
  collection.redo();
  assert.deepEqual([collection.cluster(key).title, collection.outdated], ["Both", []]);

  collection.move([a.ids[0]], "unclustered");
  assert.deepEqual([collection.cluster(key).title, collection.outdated], ["Both", []], "a move renames no group");

  const restored = new Collection(answer(), { log: collection.log });
  restored.texts = structuredClone(collection.texts);
  assert.deepEqual(titlesOf(restored), titlesOf(collection));
});

test("a split that would get a name in use is described beside that group", async () => {
  for (const [second, expected] of [["small ones", () => "small ones"], [null, (text) => `${text} (2)`]]) {
    const collection = new Collection(answer());
    const [a] = collection.clusters;
    const key = collection.move(a.ids.slice(-2), "new");
    const requests = await named(collection, ({ length }) =>
      (length === 1 ? [a.description] : [second ?? a.description, "other"]));
    assert.deepEqual(requests.map(({ length }) => length), [1, 2]);
    assert.equal(collection.cluster(key).description, expected(a.description));
    assert.equal(collection.cluster(a.key).description, a.description);
  }
});

test("expired descriptions are all replaced, and exported", async () => {
  const collection = new Collection(answer());
  collection.expireDescriptions();
  await named(collection, (samples) => samples.map(([id]) => `new ${id}`));
  assert.ok(titlesOf(collection).every((title) => title.startsWith("New")));
  assert.match(collection.toDocument().clusters[0].description, /^new/);
  assert.ok(!collection.canUndo);
});

test("without a describer nothing is asked for", () => {
  const collection = new Collection({ ...answer(), describer: "none" });
  collection.merge(collection.clusters.slice(0, 2).map(({ key }) => key));
  assert.deepEqual(collection.outdated, []);
});

test("an event gets a new title when its first or last day changes", async () => {
  const events = { ...answer(), strategy: "events" };
  const dateOf = (id) => `2025-07-1${events.clusters.findIndex(({ image_ids: ids }) => ids.includes(id)) + 1}`;
  events.images.forEach((image) => { image.taken_at = `${dateOf(image.id)}T12:00:00`; });
  const collection = new Collection(events);
  const [first, second] = collection.clusters;
  const moved = second.ids[3];
  collection.move([moved], first.key);
  assert.deepEqual(collection.outdated.map(({ key }) => key), [first.key]);
  const [[sample]] = await named(collection, () => ["11-12 July 2025"]);
  assert.ok(sample.includes(moved));
});
