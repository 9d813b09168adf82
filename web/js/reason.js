// Explains the grouping, in the server's words while they apply to the groups shown.

import { language, plural, t } from "./i18n.js";

/**
 * "9 groups and 3 ungrouped images"
 * @param {number} groups
 * @param {number} alone
 */
function tally(groups, alone) {
  const parts = [groups && plural("wall.groupCount", groups),
    alone && plural("wall.aloneCount", alone)];
  return new Intl.ListFormat(language).format(parts.filter((part) => typeof part === "string"));
}

/** The server's sentence; "81 %" stays on one line. @type {(reason: string) => string} */
const unbroken = (reason) => reason.replace(/(\d) %/g, "$1\u00a0%");

/**
 * @param {import("./collection/collection.js").Collection
 *   | import("./collection/kept-collection.js").KeptCollection} collection
 * @returns {{text: string, lang: string}}
 */
export function reasonOf(collection) {
  const { clusters, unclustered, suggested, levelIndex, chosenLevelIndex } = collection;
  const now = tally(clusters.length, unclustered.length);
  if (!suggested) { // A saved collection's sentence follows the slider, but not edits.
    return collection.rearranged ? { text: t("kept.rearranged", { now }), lang: language }
      : { text: unbroken(collection.reason), lang: collection.language };
  }
  const before = tally(suggested.groups.length, suggested.unclustered.length);
  if (!collection.rearranged && now === before) { // Equal counts in one hierarchy mean equal groups.
    return { text: unbroken(collection.reason), lang: collection.language };
  }
  const change = collection.rearranged ? "edited" : levelIndex > chosenLevelIndex ? "finer" : "coarser";
  return { text: t(`wall.reason.${change}`, { now, before }), lang: language };
}
