// Names of folders and files that every system takes: Windows, macOS and Linux.

import { stemOf } from "../images/companions.js";

const MAX_FOLDER_BYTES = 159; // as the command line has it
const MAX_TITLE_BYTES = 120; // of an event, likewise
const MAX_FILE_BYTES = 240; // 255 is what file systems take; the rest is for " (2)"
const RESERVED = /^(con|prn|aux|nul|conin\$|conout\$|(com|lpt)[\d¹²³])\s*(\.|$)/i; // by Windows
const UNSAFE = /[\u0000-\u001f\u007f/\\:*?"<>|]|\p{Surrogate}/gu; // halves of characters as well
const encoder = new TextEncoder();

/** The folder of images that are in no group. */
export const UNCLUSTERED = "unclustered";

/** As many whole characters as fit into `limit` bytes of UTF-8. */
function cut(text, limit) {
  if (text.length * 3 <= limit) { // no UTF-16 unit takes more bytes
    return text;
  }
  let bytes = 0;
  let end = 0;
  for (const letter of text) {
    bytes += encoder.encode(letter).length;
    if (bytes > limit) {
      break;
    }
    end += letter.length;
  }
  return text.slice(0, end);
}

/** Windows drops dots and spaces at the end of a name. */
const withoutTail = (name) => name.replace(/[. ]+$/, "");

/**
 * @param {number} index the number of the group
 * @param {number} count all numbers are below it
 * @param {string} title "" for none
 * @returns {string} such as "00 coffee mugs"
 */
export function folderName(index, count, title) {
  const number = String(index).padStart(Math.max(2, String(count - 1).length), "0");
  const name = title ? `${number} ${title}` : number;
  return withoutTail(cut(name.replace(UNSAFE, "_"), MAX_FOLDER_BYTES));
}

/** A title is no path, so what precedes a slash stays; a dot at its start would hide the folder. */
export function titleAsName(title) {
  const name = withoutTail(cut(title.replace(UNSAFE, "_").replace(/^\./, "_"), MAX_FOLDER_BYTES));
  return RESERVED.test(name) ? `_${name}` : name;
}

/** Names that repeat an earlier or a `reserved` one, in any case, get " (2)". */
export function distinctNames(names, reserved = []) {
  const taken = new Set(reserved);
  return names.map((name) => {
    let unique = name;
    for (let number = 2; taken.has(unique.normalize().toLowerCase()); number++) {
      unique = `${name} (${number})`;
    }
    taken.add(unique.normalize().toLowerCase());
    return unique;
  });
}

/** "2025-07-12 Lisbon" @type {(prefix: string, title: string) => string} */
export const prefixedName = (prefix, title) =>
  withoutTail(`${prefix} ${cut(title.replace(UNSAFE, "_"), MAX_TITLE_BYTES)}`);

/** "photo.jpg" -> ["photo", ".jpg"]; a dot at the very start begins no extension. */
function split(name) {
  const dot = name.lastIndexOf(".");
  const extension = dot > 0 && name.length - dot <= 16 ? name.slice(dot) : "";
  return [name.slice(0, name.length - extension.length), extension];
}

export const baseName = (path) => path.slice(path.lastIndexOf("/") + 1) || path;

/** @returns {string} the last part of a path as a name for a file */
export function fileName(path) {
  const base = withoutTail(path.slice(path.lastIndexOf("/") + 1).replace(UNSAFE, "_")) || "image";
  const [stem, extension] = split(RESERVED.test(base) ? `_${base}` : base);
  return cut(stem, MAX_FILE_BYTES - encoder.encode(extension).length) + extension;
}

/** Gives out file names, each once: names that differ in case or composition only are the same. */
export class FileNames {
  #taken = new Map(); // name in one form -> {path, number: the last that was given to it}
  #stems = new Map(); // stem in one form -> {source, alone: nothing else belongs to the photo}

  static #form(name) {
    return name.normalize("NFC").toLowerCase();
  }

  /** @returns {string} the name itself, or with " (2)" before its extension */
  add(path) {
    return this.addAll([path])[0];
  }

  /**
   * Names for a photo and what belongs to it: they keep one stem, which no other photo's have.
   * @param {string[]} paths the photo's first
   * @returns {string[]} "" for what has a name here already
   */
  addAll(paths) {
    const name = fileName(paths[0]);
    const [stem, extension] = split(name);
    const source = stemOf(paths[0]);
    const alone = paths.length === 1;
    const suffixes = [extension, ...paths.slice(1).map((path) => path.slice(source.length).replace(UNSAFE, "_"))];
    const first = this.#taken.get(FileNames.#form(name));
    for (let number = first?.number ?? 1; ; number++) {
      const free = number > 1 ? `${stem} (${number})` : stem;
      const names = suffixes.map((suffix) => free + suffix);
      const forms = names.map(FileNames.#form);
      const owner = this.#stems.get(FileNames.#form(free));
      if (forms.some((form, i) => this.#taken.has(form) && (i === 0 || this.#taken.get(form).path !== paths[i]))
        || (owner && owner.source !== source && !(owner.alone && alone))) {
        continue;
      }
      this.#stems.set(FileNames.#form(free), owner ?? { source, alone });
      const given = names.map((one, i) => (this.#taken.has(forms[i]) ? "" : one));
      forms.forEach((form, i) => this.#taken.set(form, { path: paths[i], number: 1 }));
      if (first) {
        first.number = number;
      }
      return given;
    }
  }
}
