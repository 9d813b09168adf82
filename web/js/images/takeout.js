// Finds the photos that Google Takeout's JSON files mark as locked or binned.

import { stemOf } from "./companions.js";

const MAX_JSON_BYTES = 64 << 10;
const KEPT_LETTERS = 46; // Takeout cuts longer names
const READ_TOGETHER = 64;
const PART = /^(.*\/)?takeout[ _(-]*(\d[^/]*)?\//i;
const PRIVATE_FOLDER = /(^|\/)(Locked Folder|Trash|Bin)\/[^/]*$/;

/**
 * What a photo's path shares with that of its JSON file: "a.jpg.suppl(1).json" describes "a(1).jpg".
 * @param {string} stem a path without its last extension
 */
function keyOf(stem) {
  const counter = /\(\d+\)$/;
  const cut = stem.replace(counter, "").replace(/(\.[a-z]\w{0,3})?(\.(s[a-z-]*)?)?$/i, "");
  const whole = cut + (counter.exec(stem)?.[0] ?? "");
  return whole.slice(0, whole.lastIndexOf("/") + 1 + KEPT_LETTERS);
}

/** The path below a part of the export, such as "Takeout 2/", which all parts share. @param {string} path */
const withoutPart = (path) => path.replace(PART, "");

/** @param {string} path */
const folderOf = (path) => withoutPart(path).replace(/[^/]*$/, "");

/** @param {File} file @returns {Promise<boolean|null>} null unless it is Takeout's file about a photo */
async function marksPrivate(file) {
  try {
    const facts = JSON.parse(await file.text());
    return facts.inLockedFolder === true || facts.trashed === true || (facts.photoTakenTime ? false : null);
  } catch {
    return null;
  }
}

/**
 * Like the server (src/application/folders/outside_facts.c), this also counts the photos without a JSON file in a folder
 * of private ones.
 * @param {{file: File, path: string}[]} files
 * @returns {Promise<(path: string) => boolean>} whether a photo, or the original of an edit, is private
 */
export async function findPrivate(files) {
  const unread = files.filter(({ file, path }) => /\.json$/i.test(path) && file.size <= MAX_JSON_BYTES);
  const keys = new Set();
  /** Per folder, whether all of its JSON files are private. @type {Map<string, boolean>} */
  const folders = new Map();
  while (unread.length > 0) {
    await Promise.all(unread.splice(-READ_TOGETHER).map(async ({ file, path }) => {
      const isPrivate = await marksPrivate(file);
      if (isPrivate) {
        keys.add(keyOf(stemOf(withoutPart(path))));
      }
      if (isPrivate !== null && (PART.test(path) || PRIVATE_FOLDER.test(path))) {
        folders.set(folderOf(path), isPrivate && folders.get(folderOf(path)) !== false);
      }
    }));
  }
  return (path) => {
    const own = stemOf(withoutPart(path));
    return [own, own.replace(/-[^\d/()-]+(?=(\(\d+\))?$)/, "")].some((stem) => keys.has(keyOf(`${stem}.jpg`)))
      || (folders.get(folderOf(path)) ?? (PART.test(path) && PRIVATE_FOLDER.test(path)));
  };
}
