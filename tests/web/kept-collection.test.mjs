// SPDX-License-Identifier: Apache-2.0
// A saved collection in the page, against a fake server.

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";

import { KeptCollection } from "../../web/js/collection/kept-collection.js";
import { lastStep, readGroup } from "../../web/js/collection/kept-state.js";
import { Review } from "../../web/js/collection/review.js";
import { exportZipParts } from "../../web/js/export/export.js";

const realFetch = globalThis.fetch;
let server;

afterEach(() => {
  globalThis.fetch = realFetch;
});

/** A fake server with the responses that these tests need. */
class SmallServer {
  revision = 1;
  groups = [{ id: 0, name: "cats", members: [1, 2, 3] }, { id: 4, name: "dogs", members: [4, 5] }];
  granularity = "0.3";
  stops = []; // groupings that the slider has made
  groupsAt = () => this.groups;
  theme = null;
  decisions = [];
  asked = [];

  get etag() {
    return `"${this.revision}"`;
  }

  decide({ kind, group = null, groups, images = [], text = null, continues = false, note }) {
    this.revision++;
    this.decisions.push({ id: this.revision, kind, group, groups, images, text, continues, note, undone: false,
      redoable: false, holds: true });
    if (kind === "name") {
      this.groups.find(({ id }) => id === group).named = text;
    } else if (kind === "theme") {
      this.theme = text;
    }
    return { revision: this.revision, group };
  }

  undo() {
    lastStep(this.decisions).forEach((one) => Object.assign(one, { undone: true, redoable: true }));
    return { revision: ++this.revision };
  }

  addStop({ settings }) {
    this.stops.push({ id: this.stops.length + 2, settings });
    return { id: this.stops.at(-1).id, job: { id: "j", state: "done" } };
  }

  read(path) {
    if (path.includes("/groups")) {
      const stop = this.stops.find(({ id }) => path.includes(`grouping=${id}`));
      const groups = stop ? this.groupsAt(stop.settings.granularity) : this.groups;
      return { total: groups.length, next: null, ungrouped: [6],
        groups: groups.map(({ id, name, named, members }) => ({ id, members, cover: members[0],
          name: named ?? name, named_by_user: Boolean(named), theme: this.theme, hidden: false, pinned: false })) };
    }
    if (path.includes("/ungrouped")) {
      return { images: [{ id: 6, description: "rabbit", theme: this.theme }] };
    }
    if (path.includes("/outliers")) {
      return { images: [1, 2, 4].map((id) => ({ id, score: 0.5, group: 0, nearest: 4 })) };
    }
    if (path.includes("/jobs")) {
      return { jobs: [] };
    }
    if (path.endsWith("/albums")) {
      return { albums: [] };
    }
    if (path.includes("/images")) {
      const images = path.includes("problem") ? [{ id: 7, name: "torn.jpg", problem: "It is torn." }]
        : [{ id: 6, name: "tree.jpg", problem: null, modified_at: "2019-06-01T00:00:00Z" }];
      return { total: 7, images, next: null };
    }
    return path.endsWith("/decisions") ? { decisions: this.decisions }
      : { id: "c", name: "Pets", folder: null, images: 7,
        groupings: [{ id: 1, settings: { granularity: this.granularity }, reason: "So it is." }, ...this.stops] };
  }

  async fetch(path, { method, headers, body }) {
    this.asked.push(`${method} ${path}`);
    const isStale = ![undefined, "*", this.etag].includes(headers["if-match"]);
    const json = isStale ? { status: 412, detail: "Changed." }
      : path.endsWith("/groupings") ? this.addStop(JSON.parse(body)) : path.endsWith("/undo") ? this.undo() : method === "POST" ? this.decide(JSON.parse(body)) : this.read(path);
    return new Response(JSON.stringify(json), { status: isStale ? 412 : 200,
      headers: { etag: this.etag } });
  }
}

async function open(state = {}) {
  server = Object.assign(new SmallServer(), state);
  globalThis.fetch = (path, how) => server.fetch(path, how);
  const collection = await KeptCollection.open("c");
  const heard = [];
  collection.addEventListener("change", ({ detail }) => heard.push(detail.kind));
  collection.addEventListener("trouble", ({ detail }) => heard.push(detail.code));
  return { collection, heard };
}

test("it shows what the server has", async () => {
  const { collection } = await open();
  assert.deepEqual(collection.clusters.map(({ key, title, ids }) => [key, title, ids.length]),
    [["0", "Cats", 3], ["4", "Dogs", 2]]);
  assert.deepEqual([collection.unclustered, collection.errors, collection.size],
    [["6"], [{ file: "7", reason: "It is torn." }], 6]);
  assert.deepEqual([collection.clusterOf("5"), collection.clusterOf("6"), collection.image("99")],
    ["4", null, null]);
  assert.equal(collection.levels[collection.levelIndex], 0.3);
  assert.equal(collection.images.get("7").path, "torn.jpg");
});

test("a single photo is listed and exported with its theme, also after a rename", async () => {
  const { collection } = await open({ theme: "Pets" });
  await collection.complete();
  assert.equal(collection.themeOfSingle("6"), "Pets");
  await collection.renameTheme("Pets", "Ours");
  await collection.complete();
  assert.deepEqual(collection.toDocument().themes, [{ description: "Ours", clusters: [0, 1, 2] }]);
});

test("an event has the date on which it began, and a photo the date that the server inferred", async () => {
  const { collection } = await open();
  const group = readGroup({ id: 1, members: [6], first_taken_at: "2023-12-08T10:00:00", last_taken_at: "2024-01-04T10:00:00" });
  assert.equal(collection.dateOf(group), "2024-01-04T10:00:00");
  Object.defineProperty(collection, "byEvent", { value: true });
  assert.equal(collection.dateOf(group), "2023-12-08T10:00:00");
  collection.images.learn([{ id: 6, taken_at: null, inferred_date: "2014" }]);
  assert.deepEqual(collection.datesOf(["6"]), ["2014"]);
});

test("edits that come quickly are decided one after the other, each on the newest revision", async () => {
  const { collection, heard } = await open();
  await Promise.all([collection.rename("0", " Tigers "), collection.merge(["4", "0"])]);
  assert.deepEqual(server.decisions.map(({ kind, group, text }) => [kind, group, text]),
    [["name", 0, "Tigers"], ["gather", 0, null]]);
  assert.deepEqual(heard, ["rename", "merge"]);
  assert.deepEqual(collection.lastAction, { kind: "merge", count: 2, title: "Tigers", key: "0" });
});

test("several groups are marked by one decision each, and read once", async () => {
  const { collection, heard } = await open();
  server.asked = [];
  await collection.mark(["0", "4"], "pin", true);
  assert.deepEqual(server.decisions.map(({ kind, group }) => [kind, group]), [["pin", 0], ["pin", 4]]);
  assert.deepEqual(server.decisions.map(({ continues }) => continues), [false, true]);
  assert.equal(server.asked.filter((one) => one.includes("/groups")).length, 1);
  assert.deepEqual(heard, ["pin"]);
});

test("an undo passes a job's change, but not another user's edit", async () => {
  const { collection, heard } = await open();
  await collection.hide(["1"], true);
  await collection.hide(["2"], true);
  server.revision++;
  await collection.undo();
  await collection.check();
  server.decide({ kind: "name", group: 4, text: "Wolves" });
  await collection.undo();
  assert.deepEqual(server.decisions.map(({ undone }) => undone), [false, true, false]);
  assert.deepEqual(heard, ["hide", "hide", "undo", "elsewhere", "changed"]);
});

test("a merge with a name is one step, also for a page that is opened later", async () => {
  const { collection } = await open();
  await collection.rename("4", "Wolves");
  await collection.merge(["4", "0"], "0", "Cats");
  const later = await KeptCollection.open("c");
  assert.deepEqual(later.lastAction, { kind: "merge", count: 2, title: "Cats", key: "0" });
  await later.undo();
  assert.deepEqual([later.lastAction.title, later.nextAction.kind], ["Wolves", "merge"]);
});

test("a step keeps its words when its group is not shown, and a note of another form is ignored", async () => {
  const { collection } = await open();
  await collection.move(["1"], "4");
  server.groups.pop();
  assert.equal((await KeptCollection.open("c")).lastAction.title, "Dogs");
  for (const note of ["null", "by a script", '{"kind": "album-new", "title": 5}']) {
    server.decide({ kind: "gather", group: 0, images: [6], note });
    assert.deepEqual((await KeptCollection.open("c")).lastAction, { kind: "move", count: 1, title: "Cats", key: "0" });
  }
});

test("an edit follows another user's, unless they meet in a photo or a group", async () => {
  const move = (images, group) => ({ kind: "gather", images, group });
  for (const [theirs, edit, meet] of [
    [move([1], 4), (page) => page.move(["2"], "4"), false],
    [move([1], 4), (page) => page.move(["1"], "unclustered"), true],
    [move([1], 4), (page) => page.rename("4", "Wolves"), true],
    [{ kind: "gather", group: 0, groups: [4] }, (page) => page.move(["6"], "4"), true],
    [{ kind: "name", group: 4, text: "Wolves" }, (page) => page.rename("0", "Tigers"), false],
    [{ kind: "hide", images: [1] }, (page) => page.hide(["2"], true), false],
    [{ kind: "hide", images: [1] }, (page) => page.toggleFavourite(["1"]), true]]) {
    const { collection, heard } = await open();
    server.decide(theirs);
    await edit(collection);
    assert.deepEqual([heard.includes("changed"), server.decisions.length], [meet, meet ? 1 : 2], `${JSON.stringify(theirs)} ${edit}`);
  }
});

test("a step never takes in another user's decision that comes between its own", async () => {
  const { collection } = await open();
  globalThis.fetch = (path, how) => server.fetch(path, how).finally(() =>
    how.method === "POST" && server.decisions.length === 1 && server.decide({ kind: "hide", images: [6] }));
  await collection.mark(["0", "4"], "pin", true);
  assert.deepEqual(server.decisions.map(({ kind, continues }) => [kind, continues]), [["pin", false], ["hide", false], ["pin", false]]);
});

test("no edit goes into own groups that have been replaced", async () => {
  const { collection, heard } = await open({ stops: [{ id: 2, settings: { classes_from: "1" } }] });
  server.stops.push({ id: 3, settings: { classes_from: "2" } });
  server.revision++;
  await collection.move(["1"], "4");
  assert.deepEqual([server.decisions, heard.at(-1), collection.grouping.id], [[], "changed", 3]);
});

test("a review's answer and undo pass a job, but not another user's answer, even one that the page has loaded", async () => {
  const { collection, heard } = await open();
  const review = await new Review(collection).refresh();
  const { seen } = review;
  const answer = (image) => review.decide({ decision: { kind: "gather", group: 4, images: [image] }, words: "" }, seen);
  await answer(1);
  server.revision++;
  await review.undo();
  await answer(1);
  server.decide({ kind: "gather", group: 0, images: [2] });
  await collection.check();
  assert.deepEqual(heard, ["elsewhere"]);
  await assert.rejects(answer(2), { code: "changed" });
  await assert.rejects(review.undo(), { code: "changed" });
  await answer(4);
  assert.deepEqual(server.decisions.map(({ images, undone }) => [...images, undone]), [[1, true], [1, false], [2, false], [4, false]]);
  assert.equal(review.steps.length, 2);
});

test("an edit passes a job's change, unless that changed one of its groups", async () => {
  const { collection, heard } = await open();
  server.groups[0].name = "kittens";
  server.groups.push({ id: 8, name: "hens", members: [8, 9] });
  server.revision++;
  await collection.merge(["0", "4"]);
  await collection.check();
  server.groups[2].members = [9, 10];
  server.revision++;
  await collection.merge(["0", "8"]);
  assert.deepEqual(server.decisions.map(({ kind }) => kind), ["gather"]);
  assert.deepEqual(heard, ["merge", "grown", "changed"]);
});

test("a job that ends between the decisions of one edit does not leave it half done", async () => {
  const { collection, heard } = await open();
  globalThis.fetch = (path, how) => server.fetch(path, how).finally(() => {
    server.revision += Number(how.method === "POST");
  });
  await collection.mark(["0", "4"], "pin", true);
  assert.deepEqual(server.decisions.map(({ group }) => group), [0, 4]);
  assert.deepEqual(heard, ["pin"]);
});

test("a collection can be renamed during its import, whose new groups are then shown", async () => {
  const { collection, heard } = await open();
  server.groups.pop();
  server.revision++;
  await collection.setName("Ours");
  assert.deepEqual(heard, ["grown"]);
});

test("who comes late hears of it, sees the newest groups, and can decide anew", async () => {
  const { collection, heard } = await open();
  server.decide({ kind: "name", group: 0, text: "Lions" });
  await collection.rename("0", "Tigers");
  assert.deepEqual(heard, ["elsewhere", "changed"]);
  assert.equal(collection.cluster("0").title, "Lions");
  await collection.rename("0", "Tigers");
  assert.equal(collection.cluster("0").title, "Tigers");
});

test("a finer stop that yields fewer groups is given up, and the slider ends before it", async () => {
  const { collection } = await open();
  const counts = { 0.45: 3, 0.6: 1, 0.8: 0 };
  server.groupsAt = (granularity) => Array.from({ length: counts[granularity] }, (_, id) => ({ id, name: "", members: [id + 1] }));
  await collection.cutAt(collection.finestLevelIndex);
  assert.deepEqual(server.stops.map(({ settings }) => settings.granularity), ["0.8", "0.6", "0.45"]);
  assert.equal(collection.clusters.length, 3);
  assert.equal(collection.levels[collection.levelIndex], 0.45);
  assert.equal(collection.finestLevelIndex, collection.levelIndex);
});

test("the slider makes each stop once, and changes no grouping that others may show", async () => {
  const { collection } = await open();
  const start = collection.levelIndex;
  for (const [level, stop] of [[0, "-1"], [start, null], [0, "-1"]]) {
    await collection.cutAt(level);
    assert.deepEqual(collection.groupingValues, { grouping: "1", stop });
  }
  assert.deepEqual(server.asked.filter((request) => !request.startsWith("GET")), ["POST v1/collections/c/groupings"]);
  const other = await KeptCollection.open("c");
  assert.equal(other.levelIndex, start);
  await other.showAt(collection.groupingValues);
  assert.equal(other.grouping.id, collection.grouping.id);
});

test("a job that waits does not displace the progress of the one that runs", async () => {
  const { collection } = await open();
  const shown = [];
  collection.addEventListener("job", () => shown.push(collection.job.state));
  const served = globalThis.fetch;
  globalThis.fetch = async (url, how) => (String(url).includes("/jobs/")
    ? Response.json({ id: String(url).at(-1), state: "done" }) : served(url, how));
  await Promise.all([collection.follow({ id: "a", state: "running" }), collection.follow({ id: "b", state: "waiting" })]);
  assert.deepEqual(shown, ["running", "done", "done"]);
});

test("archives have the server's paths, and date photos by capture time or else by their files", async () => {
  const { collection } = await open();
  collection.images.learn([{ id: 4, name: "dog.jpg", taken_at: "2024-05-06T10:20:30",
    modified_at: "2025-06-01T00:00:00Z" }]);
  const files = [[4, "dog.jpg", "04 dogs"], [6, "tree.jpg", "unclustered"]].map(([image, name, folder]) =>
    ({ image, name, target: `${folder}/${name}`, url: "/original", size: 5, mtime: Date.UTC(2019, 5) / 1000 }));
  globalThis.fetch = async (path) => new Response(path === "/original" ? "bytes" : JSON.stringify({ files }));
  const years = {};
  for await (const part of exportZipParts(collection, collection.images)) {
    const view = part instanceof Uint8Array && new DataView(part.buffer, part.byteOffset);
    if (view && view.getUint32(0, true) === 0x04034b50) { // a local header
      const name = new TextDecoder().decode(part.subarray(30, 30 + view.getUint16(26, true)));
      years[name] = 1980 + (view.getUint16(12, true) >> 9);
    }
  }
  assert.equal(years["04 dogs/dog.jpg"], 2024);
  assert.equal(years["unclustered/tree.jpg"], 2019);
});

test("exports have the names of files", async () => {
  const { collection } = await open();
  const { clusters, images, errors } = collection.toDocument();
  assert.deepEqual(clusters.map(({ description, size }) => [description, size]),
    [["Cats", 3], ["Dogs", 2], ["", 1]]);
  assert.deepEqual([images.length, errors[0].file], [6, "torn.jpg"]);
  assert.equal(images[5].cluster, 2);
  assert.deepEqual(clusters.map(({ group }) => group), [0, 4, null]);
});
