// "Add to album": asks for an album, old or new, and adds the photos.

import { albums } from "../../api/collections.js";
import { Refusal } from "../../failure.js";
import { plural, t } from "../../i18n.js";
import { askAlbum } from "../move-dialog.js";
import { askName, useName } from "../sheet.js";

/**
 * @typedef {import("../../collection/kept-collection.js").KeptCollection} KeptCollection
 * @typedef {import("../actions.js").Actions} Actions
 */

/**
 * Reject if another album has this name. The API allows that, but people could not tell the two apart.
 * @param {KeptCollection} collection @param {string} name @param {number} [own] the album that is to get it
 */
export async function checkAlbumName(collection, name, own) {
  const all = await albums(collection.id); // Another browser may just have made one.
  if (all.some((album) => album.id !== own && album.name.toLowerCase() === name.toLowerCase())) {
    throw new Refusal(t("edit.taken"));
  }
}

/**
 * Make an album. Without a name, or if that fails, ask for one.
 * @param {KeptCollection} collection @param {string[]} ids @param {string} [name]
 * @returns {Promise<string|null>} its name; null if the user cancelled
 */
export function makeAlbum(collection, ids, name = "") {
  const use = (/** @type {string} */ text) => checkAlbumName(collection, text).then(() => collection.addToAlbum(text, ids));
  const question = { title: t("albums.new"), submit: t("edit.makeIt"), use };
  return name ? useName(name, question) : askName(question);
}

/**
 * Only collections have albums, so a one-off result is saved first, which gives its photos other ids.
 * @type {(actions: Actions, ids: string[]) => Promise<{collection: KeptCollection|undefined, ids: string[]}>}
 */
async function saved({ images, save }, ids) {
  const paths = ids.map((id) => images.get(id).path);
  const collection = await save?.("/albums");
  await collection?.complete();
  const byPath = new Map([...collection?.imageIds ?? []].map((id) => [collection?.images.get(id).path, id]));
  return { collection, ids: paths.flatMap((path) => byPath.get(path) ?? []) };
}

/**
 * @param {Actions} actions
 * @param {string[]} wanted
 * @param {string} [title] offered as the name of a new album
 * @returns {Promise<boolean>} false if the user cancelled
 */
export async function addToAlbum(actions, wanted, title = "") {
  const { collection, ids } = "albums" in actions.collection ? { collection: actions.collection, ids: wanted }
    : await saved(actions, wanted);
  const choice = collection && await askAlbum(collection, plural("albums.addTitle", ids.length), title);
  if (collection && typeof choice === "string") {
    return await makeAlbum(collection, ids, choice) !== null;
  }
  if (choice) {
    collection?.addToAlbum(choice, ids);
  }
  return Boolean(choice);
}
