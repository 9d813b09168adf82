// Opens a result that last-result.js has stored, in any of its formats.

import { Collection } from "./collection.js";
import { criterionOf } from "./criterion.js";
import { commonest } from "./decided-groups.js";
import { DecisionLog } from "./decision-log.js";

/**
 * @typedef {import("./last-result.js").Found} Found
 * @typedef {import("./last-result.js").Run} Run
 */

/**
 * Format 1 has the edits as calls, `[method, ...arguments]`, among which a move of the slider is a step of Undo.
 * @param {Collection} collection
 * @param {any[][]} journal
 */
function migrateJournal(collection, journal) {
  /** @typedef {{before: number, after: number, isDecided: boolean}} Step its levels */
  const [done, undone] = /** @type {Step[][]} */ ([[], []]);
  /** @type {Map<string, string[]>} the images that each key last stood for */
  const members = new Map();
  // Away from the level of a merge, format 1 could give the merged group the key of another of its parts.
  const present = (/** @type {string} */ key) => (collection.cluster(key) ? key
    : commonest((members.get(key) ?? []).flatMap((id) => collection.clusterOf(id) ?? [])) ?? key);
  /** @type {Record<string, (...values: any[]) => unknown>} */
  const edits = {
    setLevel: (index) => collection.setLevel(index),
    rename: (key, name) => collection.rename(present(key), name),
    move: (ids, target, name) => collection.move(ids, present(target), name),
    merge: (keys) => collection.merge(keys.map(present), collection.clusters.find(({ key }) => keys.includes(key))?.key),
    renameTheme: (theme, text) => collection.renameTheme(theme, text),
    moveToTheme: (keys, text) => collection.moveToTheme(keys.map(present), text),
  };
  for (const [method, ...values] of journal) {
    if (method === "undo" || method === "redo") {
      const [from, to] = method === "undo" ? [done, undone] : [undone, done];
      const step = /** @type {Step} */ (from.pop());
      to.push(step);
      collection.setLevel(method === "undo" ? step.before : step.after);
      step.isDecided && (method === "undo" ? collection.undo() : collection.redo());
    } else {
      [...collection.uneditedGroups(), ...collection.clusters].forEach(({ key, ids }) => members.set(key, ids));
      const continued = method === "setLevel" && values[1]?.continued && done.at(-1)?.isDecided === false ? done.pop() : null;
      const [before, { decisions }] = [continued?.before ?? collection.levelIndex, collection.log];
      edits[method](...values);
      done.push({ before, after: collection.levelIndex, isDecided: collection.log.decisions !== decisions });
      undone.length = 0;
    }
  }
}

/**
 * Results of 0.7.0 and older may name these describers. The default one stands in for them.
 * @param {Record<string, string>} options
 */
const withoutRetiredDescriber = (options) => Object.fromEntries(Object.entries(options)
  .filter(([name, value]) => name !== "describer" || !["florence", "blip"].includes(value)));

/**
 * @param {Found} found
 * @returns {Run[]} its groupings with their edits; the one that was shown comes last
 */
export function reopen({ result, edits }) {
  const log = new DecisionLog();
  if (edits?.format === 2) {
    log.saved = edits.log;
  }
  return (result.format === 2 ? result.runs : [result]).map(({ answer, options: stored, seconds, isPreview }) => {
    const options = withoutRetiredDescriber(stored);
    const collection = new Collection(answer, { log, options, skipped: result.skipped });
    const view = edits?.format === 2 ? edits.views[criterionOf(options)] : edits;
    collection.texts = view?.texts ?? collection.texts;
    collection.setLevel(view?.level ?? collection.chosenLevelIndex);
    if (edits && edits.format !== 2) {
      migrateJournal(collection, edits.journal);
    }
    if (isPreview && collection.texts.round === 0) {
      collection.expireDescriptions(); // The page was left before the better names came.
    }
    return { collection, options, seconds, isPreview };
  });
}
