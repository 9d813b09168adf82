// Reads a consistent state of a collection from the server.

import * as api from "../api/collections.js";
import { asideOf, narrowGroups, readGroup } from "./kept-state.js";

/**
 * @typedef {{groups: api.Group[], ungrouped: number[]}} Listed as the server has them, with the hidden and set-aside images
 * @typedef {{collection: api.Collection, grouping: api.Grouping, groups: import("./kept-state.js").KeptGroup[],
 *   loose: string[], listed: Listed, aside: Set<string>, hidden: Set<string>, withheld: string[],
 *   boxes: Map<number, number[][]>,
 *   problems: {file: string, reason: string}[],
 *   decisions: api.MadeDecision[], albums: api.Album[], role: api.Role}} State
 */

const MAX_ATTEMPTS = 5; // attempts to read one revision during concurrent changes

/**
 * The records of the covers that `boxes` lacks, which gets the boxes of their faces.
 * @type {(collection: api.Collection, covers: number[], boxes: State["boxes"], how: api.How) => Promise<api.Image[]>}
 */
async function readCovers({ id, people }, covers, boxes, how) {
  const unknown = covers.filter((cover) => !boxes.has(cover));
  const [records, faces] = await Promise.all([api.imagesByNumber(id, unknown, {}, how), people ? api.facesIn(id, unknown, how) : []]);
  unknown.forEach((cover) => boxes.set(cover, []));
  faces.forEach(({ image, box }) => boxes.get(image)?.push(box));
  return records;
}

/**
 * The groups and the ungrouped images that remain if only some images are shown.
 * @param {Listed} listed @param {api.Grouping} grouping @param {(id: string, group?: api.Group) => boolean} isShown
 */
export const narrow = ({ groups, ungrouped }, { settings }, isShown) => ({
  groups: groups.flatMap((group) => narrowGroups([group], (image) => isShown(String(image), group)))
    .map((group) => readGroup(settings.classes_from ? { ...group, named_by_user: true } : group)), // Labels get no capital.
  loose: ungrouped.map(String).filter((id) => isShown(id)),
});

/**
 * Undo and redo skip the decisions about people that the key may not see.
 * @type {(log: api.MadeDecision[], collection: api.Collection, role: api.Role) => api.MadeDecision[]}
 */
export const undoable = (log, { people }, role) => log.filter(({ kind }) => role === "owner" || people || !kind.startsWith("person-"));

/**
 * Read everything that the page shows, at one revision.
 * @param {string} id
 * @param {number} [wanted] a grouping's id. It falls back to the chosen one, the newest classes, and the first
 * @param {api.How & {boxes?: State["boxes"]}} [how] boxes: the covers that are known already
 * @returns {Promise<State & {records: api.Image[]}>}
 */
export async function readState(id, wanted, { boxes = new Map(), ...how } = {}) {
  for (let attempt = 1; ; attempt++) {
    const collection = await api.collection(id, how);
    const { groupings, chosen_grouping: chosen } = collection;
    const grouping = groupings.find((one) => one.id === wanted) ?? groupings.find((one) => one.id === chosen)
      ?? groupings.filter(({ settings }) => settings.classes_from).at(-1) ?? groupings[0];
    const [{ groups, ungrouped, hidden: hiddenNumbers, revision }, unread, log, albums, { role }] = await Promise.all([
      api.allGroups(id, { ...how, grouping: grouping.id }),
      api.allImages(id, { problem: true }, how), api.decisions(id, how), api.albums(id, how), api.access(id, how)]);
    if (revision === collection.revision || attempt === MAX_ATTEMPTS) {
      const decisions = undoable(log, collection, role);
      const [culled, hidden] = [asideOf(decisions), new Set(hiddenNumbers.map(String))];
      const present = [...groups.flatMap(({ members }) => members), ...ungrouped];
      const aside = new Set(present.filter((image) => culled.has(image)).map(String));
      const withheld = present.map(String).filter((image) => hidden.has(image) || aside.has(image));
      // A hidden group comes back with the first of its images that is unhidden.
      const listed = { ungrouped, groups: groups.map((group) =>
        ({ ...group, hidden: group.hidden && group.members.every((image) => hidden.has(String(image))) })) };
      // A hidden group stays whole, so that it can stay open when the user hides it.
      const { groups: shown, loose } = narrow(listed, grouping, (image, group) => !aside.has(image) && (group?.hidden || !hidden.has(image)));
      const problems = unread.filter(({ problem }) => problem) // the rest are not image files
        .map((image) => ({ file: String(image.id), reason: image.problem ?? "" }));
      const covers = await readCovers(collection, shown.flatMap(({ representatives }) => representatives.map(Number)), boxes, how);
      return { collection, grouping, groups: shown, loose, listed, aside, hidden, withheld, boxes, problems, decisions, albums, role,
        records: [...unread, ...covers] };
    }
  }
}
