// The fallback for text search without a text model: matches tags, colours and group names.

/**
 * @typedef {import("../api/collections.js").Filters} Filters
 * @typedef {object} Known a collection's searchable words
 * @property {{name: string}[]} tags the most frequent first
 * @property {{key: string, title: string, renamed: boolean}[]} groups
 * @property {{name: string, word: string}[]} colours with their words in the page's language
 */

/** A crude stemmer: "babies" and "baby" give "bab". @type {(word: string) => string} */
const stemOf = (word) => (word.length > 3 ? word.replace(/(?:ies?|es?|y|(?<!s)s)$/, "") : word);

/** Lower case without accents, with a space before each word. @type {(text: string) => string} */
const plain = (text) => ` ${text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase().replace(/[\s,]+/g, " ").trim()}`;

/** @type {(text: string) => string} */
const stems = (text) => `${plain(text).split(" ").map(stemOf).join(" ")} `;

/** Best first: exact match, whole words, word prefix. @type {((name: string, words: string) => boolean)[]} */
const MATCHES = [
  (name, words) => stems(name) === stems(words),
  (name, words) => stems(name).includes(stems(words)),
  (name, words) => plain(name).includes(plain(words)),
];

/** The user's own names come before tags, the program's after them. @type {(words: string, known: Known) => Filters|undefined} */
function matchSubject(words, { tags, groups }) {
  const named = (/** @type {boolean} */ byUser) => groups.filter(({ renamed }) => renamed === byUser)
    .map(({ key, title }) => ({ name: title, filters: { group: key } }));
  const things = [...named(true), ...tags.map(({ name }) => ({ name, filters: { tag: name } })), ...named(false)];
  return MATCHES.map((matches) => things.find(({ name }) => matches(name, words))).find(Boolean)?.filters;
}

/**
 * "red dresses" is a colour and a tag; unknown words match file names.
 * @type {(words: string, known: Known) => Filters}
 */
export function filtersOf(words, known) {
  const whole = matchSubject(words, known);
  const colour = known.colours.find(({ word }) => stems(words).includes(stems(word)));
  if (!colour) {
    return whole ?? { name: words };
  }
  const rest = words.split(/\s+/).filter((word) => stems(word) !== stems(colour.word)).join(" ");
  if (!rest) {
    return { colour: colour.name };
  }
  const thing = matchSubject(rest, known);
  return whole ?? (thing ? { ...thing, colour: colour.name } : { name: words });
}
