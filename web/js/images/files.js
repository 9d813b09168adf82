// From what the user chose, dropped or pasted to a list of `{file, path}`, images only.

import { attachCompanions } from "./companions.js";
import { isImageName } from "./file-types.js";
import { findPrivate } from "./takeout.js";

const TYPES = /^image\/(jpeg|png|webp|gif|tiff|bmp|x-ms-bmp|hei[cf]|avif)$/i;
/** What systems and devices leave in folders, see src/support/files/system_folder.c; nobody wants to hear of it. */
const LITTER = /^(\.|(thumbs\.db|desktop\.ini|__MACOSX|@eaDir|@__thumb|[#@]recycle|\$RECYCLE\.BIN|#snapshot|lost\+found|.*\.lrdata|appdata_oc.*|files_(trashbin|versions))$)/i;
const NO_MEDIA = /^\.no(media|image)$/; // a folder with such a file is not for showing

const baseName = (path) => path.slice(path.lastIndexOf("/") + 1);

/**
 * The format of an image by its first bytes.
 * @param {Uint8Array} head at least 16 bytes, unless the file is shorter
 * @returns {"jpeg"|"png"|"gif"|"webp"|"bmp"|"tiff"|"heif"|"avif"|null}
 */
export function sniff(head) {
  const text = String.fromCharCode(...head.subarray(0, 16));
  if (text.startsWith("\xff\xd8\xff")) {
    return "jpeg";
  }
  if (text.startsWith("\x89PNG\r\n\x1a\n")) {
    return "png";
  }
  if (/^GIF8[79]a/.test(text)) {
    return "gif";
  }
  if (/^RIFF.{4}WEBP/s.test(text)) {
    return "webp";
  }
  if (text.startsWith("BM")) {
    return "bmp";
  }
  if (/^(II[*+]\0|MM\0[*+])/.test(text)) {
    return "tiff";
  }
  const brand = /^.{4}ftyp(.{4})/s.exec(text)?.[1];
  if (/^avi[fs]$/.test(brand ?? "")) {
    return "avif";
  }
  return /^(hei[cfmsx]|hev[cmsx]|mi[af][1f])$/.test(brand ?? "") ? "heif" : null;
}

/** Whether a file is an image by its name or its type; the server has the last word. */
export function looksLikeImage({ name, type }) {
  return TYPES.test(type) || isImageName(name);
}

/** A name without extension and type says nothing: the content has to. */
async function isImage(file) {
  if (looksLikeImage(file)) {
    return true;
  }
  if (file.type || /\.[a-z0-9]{1,5}$/i.test(file.name)) {
    return false;
  }
  try {
    return sniff(new Uint8Array(await file.slice(0, 16).arrayBuffer())) !== null;
  } catch {
    return false;
  }
}

/** What a person has put there. A folder that was chosen itself may be called anything. */
function withoutLitter(files) {
  const folderOf = (path) => path.slice(0, path.lastIndexOf("/") + 1);
  const hidden = files.filter(({ path }) => NO_MEDIA.test(baseName(path)))
    .map(({ path }) => folderOf(path)).filter((folder) => /\/./.test(folder));
  return files.filter(({ path }) => !hidden.some((folder) => path.startsWith(folder))
    && !path.split("/").some((name, i, all) => (i > 0 || all.length === 1) && LITTER.test(name)));
}

/**
 * Part files into images, with what belongs to them, and others. Litter is dropped without a word.
 * @param {{file: File, path: string}[]} files
 * @returns {Promise<{images: {file: File, path: string, companions: {file: File, path: string}[]}[],
 *   others: {path: string, why: string}[]}>} why: "type", "empty" or "private"
 */
export async function sortOut(files) {
  const wanted = withoutLitter(files);
  const good = await Promise.all(wanted.map(({ file }) => isImage(file)));
  const isPrivate = await findPrivate(wanted);
  const images = [];
  const others = [];
  wanted.forEach(({ file, path }, i) => {
    if (good[i] && isPrivate(path)) {
      others.push({ file, path, why: "private" });
    } else if (good[i] && file.size > 0) {
      images.push({ file, path });
    } else {
      others.push({ file, path, why: good[i] ? "empty" : "type" });
    }
  });
  return { images, others: attachCompanions(images, others).map(({ path, why }) => ({ path, why })) };
}

async function readFolder(folder) {
  const reader = folder.createReader();
  const entries = [];
  for (;;) { // a reader gives a hundred or so at a time
    const some = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    if (some.length === 0) {
      return entries;
    }
    entries.push(...some);
  }
}

async function collect(entry, out, isChosen = true) {
  if (!isChosen && LITTER.test(entry.name) && !NO_MEDIA.test(entry.name)) {
    return;
  }
  const path = entry.fullPath.replace(/^\//, "");
  try {
    if (entry.isDirectory) {
      for (const child of await readFolder(entry)) {
        await collect(child, out, false);
      }
    } else {
      const file = await new Promise((resolve, reject) => entry.file(resolve, reject));
      out.files.push({ file, path });
    }
  } catch {
    out.unreadable.push({ path, why: "unreadable" });
  }
}

/** Natural order: what a person expects of "2.jpg" and "10.jpg". */
function inOrder(files) {
  const { compare } = new Intl.Collator(undefined, { numeric: true });
  return files.sort((a, b) => compare(a.path, b.path));
}

/**
 * Files of a drop or a paste, those in dropped folders included.
 * @param {DataTransfer} transfer
 * @returns {Promise<{files: {file: File, path: string}[],
 *   unreadable: {path: string, why: string}[]}>}
 */
export async function filesOfTransfer(transfer) {
  // Everything must be taken before the first wait: afterwards the transfer is empty.
  const entries = [...transfer.items].map((item) => item.webkitGetAsEntry?.()).filter(Boolean);
  const plain = filesOfInput(transfer.files);
  const out = { files: [], unreadable: [] };
  if (entries.length === 0) {
    return { ...out, files: plain };
  }
  for (const entry of entries) {
    await collect(entry, out);
  }
  inOrder(out.files);
  return out;
}

/** Files of a file input; those of a folder come in natural order. */
export function filesOfInput(list) {
  const files = [...list].map((file) =>
    ({ file, path: file.webkitRelativePath || baseName(file.name) }));
  return files.some(({ path }) => path.includes("/")) ? inOrder(files) : files;
}

/**
 * A clipboard gives every screenshot the same name; the time tells them apart.
 * @param {{file: File, path: string}[]} files
 */
export function namePasted(files, now = new Date()) {
  const two = (number) => String(number).padStart(2, "0");
  const time = [now.getHours(), now.getMinutes(), now.getSeconds()].map(two).join("");
  return files.map(({ file, path }) =>
    ({ file, path: path.replace(/^image(\.\w+)$/, `pasted-${time}$1`) }));
}
