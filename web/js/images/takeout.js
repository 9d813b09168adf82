// Finds the photos that Google Takeout's JSON files mark as locked or binned.

import { stemOf } from "./companions.js";

const MAX_JSON_BYTES = 64 << 10;
const KEPT_LETTERS = 46; // Takeout cuts longer names
const READ_TOGETHER = 64;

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

/** @param {File} file */
async function marksPrivate(file) {
  try {
    const facts = JSON.parse(await file.text());
    return facts.inLockedFolder === true || facts.trashed === true;
  } catch {
    return false; // not Takeout's
  }
}

/**
 * @param {{file: File, path: string}[]} files
 * @returns {Promise<(path: string) => boolean>} whether a photo, or the original of an edit, is private
 */
export async function findPrivate(files) {
  const unread = files.filter(({ file, path }) => /\.json$/i.test(path) && file.size <= MAX_JSON_BYTES);
  const keys = new Set();
  while (unread.length > 0) {
    await Promise.all(unread.splice(-READ_TOGETHER).map(async ({ file, path }) =>
      await marksPrivate(file) && keys.add(keyOf(stemOf(path)))));
  }
  return (path) => keys.size > 0
    && [stemOf(path), stemOf(path).replace(/-[^\d/()-]+(?=(\(\d+\))?$)/, "")].some((stem) => keys.has(keyOf(`${stem}.jpg`)));
}
