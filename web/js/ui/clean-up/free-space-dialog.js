// The dialog that frees the space of set-aside photos: it moves them away and back, or exports a list.

import { session } from "../../api/client.js";
import { fileReason } from "../../failure.js";
import { plural, t } from "../../i18n.js";
import { keep, kept } from "../../insight/kept.js";
import { browseFolders } from "../collection/folder-browser.js";
import { button, element } from "../element.js";
import { icon } from "../icons.js";
import { showFailure } from "../notice-list.js";
import { openSheet } from "../sheet.js";

/**
 * @typedef {import("../../api/collections.js").MoveOrder} MoveOrder
 * @typedef {{in_folder: number|null, in_bin: number|null, folder: string}} Places where photos were moved to
 */

const LAST_FOLDER = "set-aside-folder";

/** Quote a word for a POSIX shell. @type {(text: string) => string} */
const quoted = (text) => (/^[\w./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);

/**
 * @param {import("../collection/collection-view.js").CollectionView} view
 * @returns {Promise<Places|null>} null unless this user can move the collection's files
 */
export async function findPlaces({ client, collection: { id, folder }, whole }) {
  if (folder === null || whole.isReadOnly || (await session()).rights !== "admin") {
    return null;
  }
  const last = kept(LAST_FOLDER, id, "");
  return { ...await client.movedPhotos(id, last || undefined), folder: last };
}

/**
 * Tell of the files that a move left in place.
 * @param {import("../../api/collections.js").MoveOutcome} outcome @param {string} words the key of a text that counts them
 */
export function reportUnmoved({ failed, failures }, words) {
  const lines = () => failures.map(({ path, reason }) => `${path}: ${fileReason(reason, "notMoved")}`);
  showFailure(() => ({ text: `${plural(words, failed)} ${lines()[0]}`, list: failed > 1 ? lines : undefined }));
}

/**
 * @param {{id: string, folder: string|null}} collection
 * @param {{summary: string, count: number, places: Places|null, move: (order: MoveOrder) => Promise<unknown>,
 *   attempt: (work: () => Promise<unknown>) => unknown, save: (kind: "csv"|"txt"|"zip") => void,
 *   restore: () => void}} how count: the set-aside photos that are still in the collection
 */
export function showFreeSpace({ id, folder }, { summary, count, places, move, attempt, save, restore }) {
  /** @type {(sign: Parameters<typeof icon>[0], text: string, act: () => unknown, more?: string) => HTMLElement} */
  const action = (sign, text, act, more = "") => button(`button small ${more}`, [icon(sign, 18), text], () => {
    dialog.close();
    act();
  });
  /** @type {(...buttons: (HTMLElement|false)[]) => HTMLElement} */
  const row = (...buttons) => element("p", { className: "view-tools" }, ...buttons);
  /** @type {(words: string, option: string) => HTMLElement[]} */
  const command = (words, option) => [element("p", {}, t(words)), element("code", { className: "clean-up-command" },
    `image-cluster-ai collections clean-up ${quoted(folder ?? "")} ${option} ~/set-aside`)];

  /** The photos get a subfolder, so that they do not mix with other files. @param {boolean} back */
  function browse(back) {
    const name = t("cleanUp.fileName");
    const start = back && places?.folder ? places.folder.replace(/[^/]+$/, "") : folder?.replace(/[^/]+$/, "");
    return browseFolders({ title: t(back ? "cleanUp.backFromOther" : "cleanUp.toFolder"), start,
      hint: t(back ? "cleanUp.backWhy" : "cleanUp.toFolderWhy", { name }) }, (chosen) => {
      const place = back ? chosen : `${chosen.replace(/\/+$/, "")}/${name}`;
      return move({ place, back }).then(() => back || keep(LAST_FOLDER, id, place));
    });
  }

  /** @param {Places} places */
  const moving = ({ in_bin: inBin, in_folder: inFolder, folder: last }) => [
    count > 0 && element("p", {}, t("cleanUp.moveWhy")),
    count > 0 && row(action("folder", t("cleanUp.toFolder"), () => browse(false), "primary"),
      inBin !== null && action("bin", t("cleanUp.toBin"), () => attempt(() => move({ place: "bin" })))),
    row(!!inFolder && action("undo", plural("cleanUp.backFromFolder", inFolder, { folder: last }),
      () => attempt(() => move({ place: last, back: true }))),
    !!inBin && action("undo", plural("cleanUp.backFromBin", inBin), () => attempt(() => move({ place: "bin", back: true }))),
    action("folder", t("cleanUp.backFromOther"), () => browse(true)))];
  const advice = () => (folder === null ? [element("p", {}, t("cleanUp.freeSent"))]
    : [...command("cleanUp.freeMove", "--move-to"), ...command("cleanUp.freeBack", "--move-back")]);

  const hasMoved = Boolean(places?.in_bin || places?.in_folder);
  const dialog = openSheet(t("cleanUp.free"), [
    !(count === 0 && hasMoved) && element("p", {}, element("b", {}, count > 0 ? summary : t("cleanUp.nothingAside"))),
    ...places ? moving(places) : advice(),
    count > 0 && row(action("download", t("copies.text"), () => save("txt")),
      action("download", t("copies.csv"), () => save("csv")),
      action("download", t("edit.zip"), () => save("zip")),
      action("undo", t("cleanUp.restore"), restore, "edits"))], { className: "clean-up-sheet" });
}
