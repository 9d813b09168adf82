// "Add to album": asks for an album, old or new, and adds the photos.

import { plural, t } from "../../i18n.js";
import { askAlbum } from "../move-dialog.js";
import { askName } from "../sheet.js";

/**
 * @typedef {import("../../collection/kept-collection.js").KeptCollection} KeptCollection
 * @typedef {import("../actions.js").Actions} Actions
 */

export const askAlbumName = () => askName({ title: t("albums.new"), submit: t("edit.makeIt") });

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
  const album = choice === "" ? await askAlbumName() : choice;
  if (album) {
    collection?.addToAlbum(album, ids);
  }
  return Boolean(album);
}
