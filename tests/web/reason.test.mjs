// SPDX-License-Identifier: Apache-2.0
// The sentence under the headline stays true whatever the user does to the groups.

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";

import { Collection } from "../../web/js/collection/collection.js";
import { exportJson } from "../../web/js/export/export.js";
import { setLanguage } from "../../web/js/i18n.js";
import { reasonOf } from "../../web/js/reason.js";
import { makeAnswer } from "./support/answers.mjs";

const SERVERS = { text: "La división más clara.", lang: "es" };

function fresh(options) {
  const answer = makeAnswer({ n: 40, groups: 6, alone: 1, ...options });
  return new Collection({ ...answer, reason: SERVERS.text, language: SERVERS.lang });
}

afterEach(() => setLanguage("en"));

test("the server's words are there while they are about the groups shown", () => {
  const collection = fresh();
  assert.deepEqual(reasonOf(collection), SERVERS);
  collection.rename(collection.clusters[0].key, "Holidays");
  assert.deepEqual(reasonOf(collection), SERVERS);
  collection.setLevel(0);
  assert.notDeepEqual(reasonOf(collection), SERVERS);
  collection.setLevel(collection.chosenLevelIndex);
  assert.deepEqual(reasonOf(collection), SERVERS);
  collection.merge(collection.clusters.slice(0, 2).map(({ key }) => key));
  assert.notDeepEqual(reasonOf(collection), SERVERS);
  collection.undo();
  assert.deepEqual(reasonOf(collection), SERVERS);
});

test("what is exported says the same", async () => {
  const collection = fresh();
  for (const level of [collection.chosenLevelIndex, 0]) {
    collection.setLevel(level);
    const { text } = reasonOf(collection);
    assert.equal(JSON.parse(await exportJson(collection).text()).reason, text);
  }
});

test("an answer of no language is English", () => {
  const collection = new Collection(makeAnswer({ n: 9 }));
  assert.deepEqual(reasonOf(collection), { text: collection.answer.reason, lang: "en" });
});

test("a finer level that parts nothing but what is alone changes nothing", () => {
  const collection = fresh({ noise: "group", alone: 7 });
  const ids = () => collection.clusters.map((group) => group.ids);
  const before = ids();
  for (const index of collection.levels.keys()) {
    collection.setLevel(index);
    const same = JSON.stringify(ids()) === JSON.stringify(before);
    assert.equal(reasonOf(collection).text === SERVERS.text, same, `level ${index}`);
  }
});

const WORDS = {
  en: ["Coarser than suggested: 1 group instead of 6 groups and 1 ungrouped photo.",
    "Finer than suggested: 40 ungrouped photos instead of 6 groups and 1 ungrouped photo.",
    "Edited by you. Originally 6 groups and 1 ungrouped photo."],
  pt: ["Menos dividido que o sugerido: 1 grupo em vez de 6 grupos e 1 foto sem grupo.",
    "Mais dividido que o sugerido: 40 fotos sem grupo em vez de 6 grupos e 1 foto sem grupo.",
    "Editado por você. Originalmente, 6 grupos e 1 foto sem grupo."],
  es: ["Menos dividido que lo sugerido: 1 grupo en vez de 6 grupos y 1 foto sin grupo.",
    "Más dividido que lo sugerido: 40 fotos sin grupo en vez de 6 grupos y 1 foto sin grupo.",
    "Editado por ti. Originalmente, 6 grupos y 1 foto sin grupo."],
};

for (const [lang, [coarser, finer, edited]] of Object.entries(WORDS)) {
  test(`of other groups the page speaks itself: ${lang}`, async () => {
    await setLanguage(lang);
    const collection = fresh();
    collection.setLevel(0);
    assert.deepEqual(reasonOf(collection), { text: coarser, lang });
    collection.setLevel(collection.levels.length - 1);
    assert.deepEqual(reasonOf(collection), { text: finer, lang });
    collection.setLevel(collection.chosenLevelIndex);
    collection.move([collection.clusters[0].ids[0]], "unclustered");
    assert.deepEqual(reasonOf(collection), { text: edited, lang });
  });
}
