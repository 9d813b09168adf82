// The folders of an archive: named as the page names the groups, or numbered as the command line does it.

import { groupKeysOf } from "../collection/kept-state.js";
import { t } from "../i18n.js";
import { eventFolderNames } from "./event-folders.js";
import { distinctNames, folderName, titleAsName, UNCLUSTERED } from "./folder-names.js";

/** The table of an archive, which no folder may be called. */
export const CSV_NAME = "groups.csv";

/** The group's folder in the path that the server gives a file. A dataset's split comes before it. */
export const GROUP_FOLDER = /[^/]*(?=\/[^/]*$)/;

/** The command line's rules, for a result that the server does not have. tests/browser/same-export.test.mjs compares the two. @param {any} collection */
function numberedNames(collection) {
  const { clusters, unclustered, byEvent } = collection;
  /** @type {import("../collection/group.js").Group[]} */
  const groups = clusters;
  const titles = groups.map(({ renamed, title, description }) => (renamed ? title : description) ?? "");
  const photosOf = (/** @type {string[]} */ ids) => ids.map((id) => collection.image(id) ?? {});
  const { length: count } = collection.toDocument().clusters;
  return byEvent ? eventFolderNames(groups.map(({ ids }, i) => ({ title: titles[i], photos: photosOf(ids) })), photosOf(unclustered))
    : [...titles.map((title, index) => folderName(index, count, title)), UNCLUSTERED];
}

/**
 * @param {any} collection a saved one or a result
 * @param {boolean} [isNumbered]
 * @param {string[]} [ids] the photos to export. Those that a collection does not show may be in further groups.
 * @returns {Map<string|null, string>} by the group's key; null for the photos that are in none
 */
export function folderNames(collection, isNumbered, ids) {
  /** @type {import("../collection/group.js").Group[]} */
  const groups = (collection.showing?.(ids) ?? collection).clusters;
  const titles = [...groups.map(({ title }) => title), t(collection.byEvent ? "byEvent.alone" : "wall.alone")];
  /** @type {string[]} */
  const names = isNumbered ? numberedNames(collection)
    : distinctNames(titles.map((title) => titleAsName(title) || t("cluster.untitled")), [CSV_NAME]);
  return new Map(names.map((name, i) => [groups[i]?.key ?? null, name]));
}

/**
 * The folders that these photos will be in.
 * @param {any} collection
 * @param {string[]} ids
 * @param {{folder?: string, isNumbered?: boolean}} naming as the options of export.js have them
 * @returns {Promise<{name: string, ids: string[]}[]>}
 */
export async function foldersOf(collection, ids, { folder, isNumbered }) {
  /** @type {import("../api/collections.js").ExportFile[]|undefined} */
  const listed = isNumbered && !folder ? await collection.exportFiles?.(ids) : undefined;
  const names = listed ? new Map(listed.map(({ group, target }) => [group === null ? null : String(group), GROUP_FOLDER.exec(target)?.[0] ?? ""]))
    : folderNames(collection, isNumbered && !folder, ids);
  const { clusters } = collection.showing?.(ids) ?? collection;
  const keys = groupKeysOf(clusters, []);
  /** @type {Map<string, string[]>} */
  const folders = new Map();
  for (const id of ids) {
    const name = folder ? titleAsName(folder) : names.get(keys.get(id) ?? null) ?? "";
    folders.get(name)?.push(id) ?? folders.set(name, [id]);
  }
  return [...folders].map(([name, members]) => ({ name, ids: members }));
}
