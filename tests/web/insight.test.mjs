// SPDX-License-Identifier: Apache-2.0
// The logic of a collection's views: copies, filters, lists, the map.

import assert from "node:assert/strict";
import { test } from "node:test";

import { makeGroup } from "../../web/js/collection/group.js";
import { compareCopies } from "../../web/js/insight/copies.js";
import { areSnapshots } from "../../web/js/insight/dates.js";
import { filterOfPlace, nameOfPlace, shortNameOfPlace } from "../../web/js/insight/places.js";
import { pathOf, toLines, toTable } from "../../web/js/insight/lists.js";
import { makeIslands } from "../../web/js/insight/map-islands.js";
import { MapPoints } from "../../web/js/insight/map-points.js";
import { regionsOf } from "../../web/js/insight/map-regions.js";
import { spacingOf, spread } from "../../web/js/insight/map-spread.js";
import { filtersOf } from "../../web/js/insight/words.js";

const image = (more) => ({ id: 1, name: "a/b.jpg", size: 1000, format: "jpeg", width: 400, height: 300,
  taken_at: null, camera: null, place: null, tags: [], colours: [], group: 1, sharpness: 10, ...more });

test("copies are told apart by what the suggestion goes by", () => {
  const [large, small, enlarged] = compareCopies([image({ taken_at: "2024-05-01T10:00:00" }),
    image({ width: 200, height: 150, size: 300, sharpness: 9 }), image({ size: 990, sharpness: 3 })]);
  assert.deepEqual(large, { blurred: false, best: { pixels: true, size: true, date: true } });
  assert.deepEqual(small, { blurred: false, best: { pixels: false, size: false, date: false } });
  assert.deepEqual(enlarged, { blurred: true, best: { pixels: true, size: true, date: false } });
  const alike = compareCopies([image(), image({ size: 950 })]);
  assert.ok(alike.every(({ best }) => !Object.values(best).includes(true)), "no difference, no mark");
});

const SPAIN = { town: "Barcelona", town_id: 3128760, region: null, region_id: null, country: "España", country_id: 2510769 };

test("a blurred copy of the same size is called so", () => {
  assert.deepEqual(compareCopies([image({ sharpness: 49 }), image({ sharpness: 1 })]).map(({ blurred }) => blurred),
    [false, true]);
});

test("flagged images stay off a group's cover, unless there are no others", () => {
  const flagged = new Set(["a", "c"]);
  assert.deepEqual(makeGroup({ key: "1", ids: ["a", "b", "c", "d"], flagged }).representatives, ["b", "d"]);
  assert.equal(makeGroup({ key: "1", ids: ["a", "c"], flagged }).cover, "a");
});

test("a place is named once, and by coordinates on the open sea", () => {
  assert.equal(nameOfPlace({ town: "Lisbon", region: "Lisbon", country: "Portugal" }), "Lisbon, Portugal");
  assert.equal(shortNameOfPlace({ town: "Sintra", region: "Lisbon", country: "Portugal" }), "Sintra, Portugal");
  assert.deepEqual(filterOfPlace({ latitude: 41.4, longitude: 2.2, ...SPAIN }), { place: "3128760" });
  assert.deepEqual(filterOfPlace({ latitude: 38, longitude: -20, town_id: null }), { near: "38,-20" });
});

test("words that no model reads are looked for in tags, colours and groups, else in names", () => {
  const known = {
    tags: ["hot dog", "dog", "sea turtle", "dress", "baby", "shoe or boot", "red panda"].map((name) => ({ name })),
    groups: [{ key: "1", title: "Dogs", renamed: false }, { key: "2", title: "São Paulo, 2024", renamed: true },
      { key: "3", title: "Montañas", renamed: false }],
    colours: [{ name: "red", word: "red" }] };
  for (const [words, filters] of Object.entries({ Dogs: { tag: "dog" }, tur: { tag: "sea turtle" },
    babies: { tag: "baby" }, shoes: { tag: "shoe or boot" }, "red dresses": { tag: "dress", colour: "red" },
    red: { colour: "red" }, "red pandas": { tag: "red panda" }, "sao paulo": { group: "2" },
    montana: { group: "3" }, IMG_2: { name: "IMG_2" }, "red 12": { name: "red 12" } })) {
    assert.deepEqual(filtersOf(words, known), filters, words);
  }
});

test("lists can be read by other programs", () => {
  const folder = { folder: "/home/anna/Pictures/" };
  assert.equal(pathOf(folder, { name: "a/b.jpg" }), "/home/anna/Pictures/a/b.jpg");
  assert.equal(pathOf({ folder: null }, { name: "b.jpg" }), "b.jpg");
  assert.equal(toLines(["a", "b"]), "a\nb\n");
  assert.equal(toTable(["path", "bytes"], [['a "1", b.jpg', -5], ["=cmd()", null]]),
    'path,bytes\r\n"a ""1"", b.jpg",-5\r\n\'=cmd(),\r\n');
});

const PLACES = [[11, -0.5, -0.5, 7], [12, -0.5, -0.48, 7], [13, -0.52, -0.5, 7], [14, 0.5, 0.5, 9],
  [15, 0.5, 0.52, 9], [16, 0.9, -0.9, null]];

test("points of a map are found by box, outline and nearness", () => {
  const points = new MapPoints(PLACES);
  assert.deepEqual(points.groups, [7, 9]);
  assert.deepEqual([...points.group], [0, 0, 0, 1, 1, -1]);
  const all = { left: -1, top: -1, right: 1, bottom: 1 };
  assert.deepEqual(points.inBox({ ...all, right: 0 }), [0, 1, 2]);
  assert.deepEqual(points.inBox(all, 5), [], "too many");
  const triangle = [{ x: 0, y: 1 }, { x: 1, y: 1 }, { x: 1, y: 0.01 }];
  assert.deepEqual(points.inOutline(triangle), [4], "only one is within");
  assert.equal(points.nearest({ x: 0.9, y: -0.85 }, 0.1), 5);
  assert.equal(points.nearest({ x: 0, y: 0 }, 0.1), -1);
  assert.deepEqual(Object.values(points.boxOf(1)).map((value) => Number(value.toFixed(2))),
    [0.5, 0.5, 0.5, 0.52]);
});

test("images on one spot are moved apart, groups stay where they are", async () => {
  const places = Array.from({ length: 60 }, (_, i) => [i, i % 2 ? 0.6 : -0.6, 0, i % 2]);
  const points = new MapPoints(places);
  await spread(points);
  for (let i = 0; i < points.length; i++) {
    assert.equal(Math.sign(points.x[i]), i % 2 ? 1 : -1);
    for (let j = 0; j < i; j++) {
      const apart = Math.hypot(points.x[i] - points.x[j], points.y[i] - points.y[j]);
      assert.ok(apart > 0.8 * spacingOf(points), `${i} and ${j}: ${apart}`);
    }
  }
});

test("categories that cut across the subjects get islands, with their names on top", () => {
  for (const [count, groups, isLandscape] of [[1, 1, true], [90, 7, true], [90, 7, false], [400, 399, true]]) {
    const points = new MapPoints(Array.from({ length: count }, (_, i) => [i, Math.sin(i), Math.cos(3 * i), i === 5 ? null : i % groups]));
    const heads = makeIslands(points, isLandscape);
    assert.ok([...points.x, ...points.y].every((value) => Math.abs(value) <= 1));
    assert.equal(new Set(Array.from(points.x, (x, i) => `${x} ${points.y[i]}`)).size, count);
    assert.equal(heads.length, points.groups.length);
    heads.forEach((head, group) => {
      assert.deepEqual(new Set(points.inBox(points.boxOf(group)).map((i) => points.group[i])), new Set([group]));
      assert.equal(points.group[points.nearest(head, Infinity)], group);
    });
  }
});

test("the ground belongs to the group that lies there", async () => {
  const points = new MapPoints(PLACES);
  const { size, extent, owner, strength, peaks } = await regionsOf(points);
  const cell = (x, y) => Math.floor((y / extent + 1) / 2 * size) * size + Math.floor((x / extent + 1) / 2 * size);
  assert.equal(owner[cell(-0.5, -0.5)], 0);
  assert.equal(owner[cell(0.5, 0.5)], 1);
  assert.equal(owner[cell(0, 0)], -1);
  assert.ok(strength.every((value) => value >= 0 && value <= 1));
  assert.ok(Math.hypot(peaks[0].x + 0.5, peaks[0].y + 0.5) < 0.05, JSON.stringify(peaks));
});

test("snapshots are many photos, most of them taken a few at a time on many days", () => {
  const are = (days, images, undated = 0) => areSnapshots({ total: days * images + undated,
    periods: [...Array(days).fill({ date: "2025-07-12", images }), { date: null, images: undated }] });
  assert.ok(are(20, 5, 30));
  assert.ok(!are(5, 5), "a handful");
  assert.ok(!are(2, 300), "a catalogue");
  assert.ok(!are(300, 1), "photos from the web");
  assert.ok(!are(20, 5, 200), "mostly undated");
});
