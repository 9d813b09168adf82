// SPDX-License-Identifier: Apache-2.0
// The languages: each has all the words, and they can be filled in.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";

import * as i18n from "../../web/js/i18n.js";
import en from "../../web/locales/en.js";
import es from "../../web/locales/es.js";
import pt from "../../web/locales/pt.js";

const WEB = new URL("../../web/", import.meta.url);
const isForms = (node) => typeof node === "object" && "other" in node;

function flat(node, prefix = "") {
  return Object.entries(node).flatMap(([name, value]) => {
    const key = prefix ? `${prefix}.${name}` : name;
    return typeof value === "string" || isForms(value) ? [[key, value]] : flat(value, key);
  });
}

const places = (text) => [...text.matchAll(/\{(\w+)\}/g)].map(([, name]) => name).sort().join();

test("all languages have the same keys, forms and places to fill in", () => {
  for (const [code, locale] of Object.entries({ es, pt })) {
    const theirs = new Map(flat(locale));
    for (const [key, value] of flat(en)) {
      const other = theirs.get(key);
      assert.ok(other !== undefined, `${code} lacks ${key}`);
      assert.equal(typeof other, typeof value, `${code} ${key}`);
      const texts = typeof value === "string" ? [[value, other]] : [[value.other, other.other]];
      for (const [ours, translated] of texts) {
        assert.equal(places(translated), places(ours), `${code} ${key}`);
        assert.ok(translated.trim(), `${code} ${key} is empty`);
      }
      theirs.delete(key);
    }
    assert.deepEqual([...theirs.keys()], [], `${code} has what English lacks`);
  }
});

function sources(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => entry.isDirectory()
    ? sources(new URL(`${entry.name}/`, folder)) : [new URL(entry.name, folder)]);
}

test("every key that the page asks for exists", () => {
  const keys = new Set(flat(en).map(([key]) => key));
  const asked = /\b(?:t|plural)\(\s*"([\w.-]+)"|data-t(?:-label)?="(\w+\.[\w.-]+)"/g;
  for (const url of [new URL("index.html", WEB), ...sources(new URL("js/", WEB))]) {
    for (const [, one, other] of readFileSync(url, "utf8").matchAll(asked)) {
      assert.ok(keys.has(one ?? other), `${url.pathname.split("/").pop()}: ${one ?? other}`);
    }
  }
});

test("the words of index.html are the English ones", () => {
  const html = readFileSync(new URL("index.html", WEB), "utf8");
  for (const [, key, text] of html.matchAll(/data-t="([\w.]+)">([^<]*)</g)) {
    assert.equal(text, i18n.t(key));
  }
});

test("texts are filled in and inflected", async () => {
  await i18n.setLanguage("en");
  assert.equal(i18n.plural("wall.photos", 1), "1 photo");
  assert.equal(i18n.plural("wall.photos", 1234), "1,234 photos");
  assert.equal(i18n.t("no.such"), "no.such");
  await i18n.setLanguage("pt");
  assert.equal(i18n.plural("wall.photos", 2), "2 fotos");
  assert.equal(i18n.formatSize(1_500_000), "1,5\u00a0MB");
  await i18n.setLanguage("xx");
  assert.equal(i18n.language, "en");
});

test("sizes and durations", async () => {
  await i18n.setLanguage("en");
  assert.deepEqual([0, 999, 1000, 999_600, 48_300_000, 2_147_483_648].map(i18n.formatSize),
    ["0 B", "999 B", "1 kB", "1 MB", "48 MB", "2.1 GB"].map((text) => text.replace(" ", "\u00a0")));
  assert.deepEqual([0.52, 9.99, 60, 200].map(i18n.formatDuration),
    ["0.5 sec", "10 sec", "1 min", "3 min 20 sec"]);
  assert.deepEqual([null, 0.1, 59.6, 600, 3723].map(i18n.formatLength), ["", "0:01", "0:59", "10:00", "1:02:03"]);
});

test("the reader's first language that is spoken is taken", () => {
  assert.equal(i18n.bestLanguage(["de-DE", "pt-BR", "en"]), "pt");
  assert.equal(i18n.bestLanguage([null, "ES"]), "es");
  assert.equal(i18n.bestLanguage(["ja"]), "en");
});

/** Texts that only Settings, and what it opens, shows. */
const IN_SETTINGS = /^(app\.docs|choose\.(option|strategyHint)\..*|kept\.options|better\.(why|prepares|done|failed))$/;

const TECHNICAL = "cl[uú]ster\\p{L}*|outliers?|datasets?|hdbscan|k-means|zero-shot|siglip|embeddings?|api";
/** The page's nouns are collection, photo, group, album and person. "Etiqueta" is the word for a tag, so it may stay. */
const JARGON = {
  en: "images?|items?|data sets?|class(es)?|classifiers?|label(s|l?ed|l?ing)?|categor(y|ies)|themes?|events?|effort|"
    + "agglomerative|legacy|proof of concept|broad names?",
  pt: "image(m|ns)|ite(m|ns)|atípic[ao]s?|conjuntos? de dados|classes?|classificador(es)?|rótulos?|categorias?|temas?|eventos?|"
    + "esforço|aglomerativo|legado|prova de conceito",
  es: "imagen|imágenes|elementos?|atípic[ao]s?|conjuntos? de datos|clases?|clasificador(es)?|rótulos?|categorías?|temas?|eventos?|"
    + "esfuerzo|aglomerativo|heredado|prueba de concepto",
};

for (const [code, locale] of Object.entries({ en, es, pt })) {
  test(`outside Settings, ${code} has no programmer's words and no retired nouns`, () => {
    const jargon = new RegExp(`(?<![\\p{L}{])(${TECHNICAL}|${JARGON[code]})(?!\\p{L})`, "iu"); // {images} is a place to fill in
    const found = flat(locale).flatMap(([key, value]) => (isForms(value) ? Object.values(value) : [value])
      .filter((text) => jargon.test(text)).map((text) => ({ key, text })));
    assert.ok(found.some(({ key }) => key === "choose.option.effort.label"), "the search finds the words of Settings");
    assert.deepEqual(found.filter(({ key }) => !IN_SETTINGS.test(key)), []);
  });
}
