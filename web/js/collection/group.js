// One group of the collection, and what an edit makes of it. Groups are never changed in place.

const MAX_REPRESENTATIVES = 4;
const MAX_NAME_LENGTH = 200;

/**
 * @typedef {object} Group
 * @property {string} key stays the same through edits
 * @property {string} title what to show: the user's name or else the description, capitalised
 * @property {string} description in the server's words, "" where it gave none
 * @property {string[]} basis ids of the images that the description is about
 * @property {string} note why it is described otherwise than wanted
 * @property {boolean} broad the description is only a broad one
 * @property {string[]} suggestions the next best names
 * @property {boolean} renamed
 * @property {string[]} ids most central first
 * @property {string} cover
 * @property {string[]} representatives up to four, the cover first
 * @property {Set<string>} flagged ids of images with a quality flag, which stay off the cover
 * @property {number|null} persistence
 * @property {number|null} score of the description
 * @property {{concept: string, weight: number}[]} evidence for the description
 * @property {boolean} edited images were moved into it or out of it
 * @property {number} node of the hierarchy, -1 for an edited one
 */

/** @param {string} text */
export function capitalised(text) {
  const first = String.fromCodePoint(text.codePointAt(0) ?? 32).trim();
  return first.toUpperCase() + text.slice(first.length);
}

/** A name as typed, fit for one line. */
export function cleanName(name) {
  const [...letters] = name.replace(/[\s\u0000-\u001f\u007f]+/g, " ").trim();
  return letters.slice(0, MAX_NAME_LENGTH).join("").trim();
}

/**
 * @param {Partial<Group> & {key: string, ids: string[], name?: string}} properties
 * @returns {Group}
 */
export function makeGroup({ name = "", description = "", note = "", broad = false, ids, representatives = [], node = -1,
  key, persistence = null, score = null, evidence = [], suggestions = [], edited = false, basis = ids,
  flagged = new Set() }) {
  const good = flagged.size > 0 ? ids.filter((id) => !flagged.has(id)) : ids;
  const shown = completed(representatives, good.length > 0 ? good : ids);
  return Object.freeze({
    key, description, note, broad, basis, ids, evidence, suggestions, persistence, score, edited, node, flagged,
    title: name || capitalised(description),
    renamed: name !== "",
    cover: shown[0],
    representatives: shown,
  });
}

/** @returns {Group} `group` with other properties; its name goes with it unless one is given */
export function changed(group, properties) {
  return makeGroup({ ...group, name: group.renamed ? group.title : "", ...properties });
}

/** Up to four of `ids`, those in `some` first, the others spread over the rest. */
function completed(some, ids) {
  if (some.length === Math.min(MAX_REPRESENTATIVES, ids.length)) {
    return some;
  }
  const shown = new Set(some.slice(0, MAX_REPRESENTATIVES));
  const wanted = Math.min(MAX_REPRESENTATIVES, ids.length);
  const step = ids.length / wanted;
  for (let i = 0; shown.size < wanted && i < wanted; i++) {
    shown.add(ids[Math.floor(i * step)]);
  }
  for (let i = 0; shown.size < wanted; i++) {
    shown.add(ids[i]);
  }
  return [...shown];
}

/** What the server said of the group was about other images. */
const OUTDATED = { edited: true, node: -1, persistence: null, score: null, evidence: [] };

/**
 * The group with other images; those that it had already come first.
 * @param {Group} group
 * @param {Set<string>} members
 * @param {string[]} [representatives] to choose from
 * @returns {Group}
 */
export function withMembers(group, members, representatives = group.representatives) {
  const own = group.ids.filter((id) => members.has(id));
  return own.length === members.size && own.length === group.ids.length ? group
    : changed(group, { ...OUTDATED, ids: [...new Set([...own, ...members])],
      representatives: [...new Set(representatives)].filter((id) => members.has(id)) });
}
