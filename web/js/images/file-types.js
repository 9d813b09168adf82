// Image file extensions. Defaults apply until the server has listed its own.

const types = new Map(); // suffix -> whether only some browsers show such files
const formats = new Map(); // suffix -> format

/** @param {string} name */
const suffixOf = (name) => /\.([a-z0-9]+)$/i.exec(name)?.[1].toLowerCase() ?? "";

/**
 * @param {{format?: string, suffixes: string[], read: boolean, foreign: boolean}[]} [fileTypes] from
 *   GET /v1/info
 */
export function setFileTypes(fileTypes = []) {
  for (const { format, suffixes, read, foreign } of fileTypes) {
    suffixes.forEach((suffix) => (read ? types.set(suffix, foreign) : types.delete(suffix)));
    suffixes.forEach((suffix) => formats.set(suffix, format));
  }
}

setFileTypes([
  { suffixes: ["jpg", "jpeg", "jfif", "png", "webp", "gif", "bmp", "avif"], read: true, foreign: false },
  { suffixes: ["heic", "heif", "tif", "tiff"], read: true, foreign: true },
]);

/**
 * The format for a file name, such as "mov", or undefined.
 * @param {string} name
 */
export const formatOf = (name) => formats.get(suffixOf(name));

/** @param {string} name */
export const isImageName = (name) => types.has(suffixOf(name));

/**
 * Whether browsers may lack this format, so that the server makes the thumbnail.
 * @param {string} name
 */
export const isForeignName = (name) => types.get(suffixOf(name)) === true;

/** The `accept` value for file inputs; "image/*" opens a phone's camera roll. */
export const acceptedTypes = () =>
  ["image/*", ...[...types.keys()].map((suffix) => `.${suffix}`)].join(",");
