// SPDX-License-Identifier: Apache-2.0
// Reads a consistent state of a collection from the server.

import * as api from "../api/collections.js";
import { asideOf, narrowGroups, readGroup } from "./kept-state.js";

/**
 * @typedef {{collection: api.Collection, grouping: api.Grouping, groups: import("./kept-state.js").KeptGroup[],
 *   loose: string[], asideCount: number, hidden: Set<string>, faces: api.Face[],
 *   problems: {file: string, reason: string}[],
 *   decisions: api.MadeDecision[], role: api.Role}} State
 */

const MAX_ATTEMPTS = 5; // attempts to read one revision during concurrent changes

/**
 * Read everything that the page shows, at one revision.
 * @param {string} id
 * @param {number} [wanted] a grouping's id; falls back to the first one
 * @param {api.How & {showsHidden?: boolean}} [how]
 * @returns {Promise<State & {records: api.Image[]}>}
 */
export async function readState(id, wanted, { showsHidden = false, ...how } = {}) {
  for (let attempt = 1; ; attempt++) {
    const collection = await api.collection(id, how);
    const grouping = collection.groupings.find((one) => one.id === wanted) ?? collection.groupings[0];
    const [{ groups, ungrouped, hidden: hiddenNumbers, revision }, unread, decisions, { role }] = await Promise.all([
      api.allGroups(id, { ...how, grouping: grouping.id }),
      api.allImages(id, { problem: true }, how), api.decisions(id, how), api.access(id, how)]);
    if (revision === collection.revision || attempt === MAX_ATTEMPTS) {
      const aside = asideOf(decisions);
      const hidden = new Set(hiddenNumbers.map(String));
      const isShown = (/** @type {number} */ image) => !aside.has(image) && (showsHidden || !hidden.has(String(image)));
      const shown = narrowGroups(groups, isShown).map(readGroup);
      const problems = unread.filter(({ problem }) => problem) // the rest are not image files
        .map((image) => ({ file: String(image.id), reason: image.problem ?? "" }));
      const loose = ungrouped.filter(isShown).map(String);
      const asideCount = [...groups.flatMap(({ members }) => members), ...ungrouped]
        .filter((image) => aside.has(image)).length;
      const covers = await api.imagesByNumber(id, shown.flatMap(({ representatives }) => representatives.map(Number)), {}, how);
      const faces = collection.people ? await api.facesIn(id, covers.map((cover) => cover.id), how) : [];
      return { collection, grouping, groups: shown, loose, asideCount, hidden, faces, problems, decisions, role,
        records: [...unread, ...covers] };
    }
  }
}
