// Exported lists: paths as plain text, rows as CSV (RFC 4180).

import { field } from "../export/csv.js";

/** @type {(header: string[], rows: (string|number|null)[][]) => string} */
export const toTable = (header, rows) =>
  [header, ...rows].map((row) => `${row.map((value) =>
    (typeof value === "string" ? field(value) : value)).join(",")}\r\n`).join("");

/** Paths with line breaks are omitted, as they would name other files. @type {(paths: string[]) => string} */
export const toLines = (paths) => paths.filter((path) => !/[\r\n]/.test(path)).map((path) => `${path}\n`).join("");

/**
 * An image's full path, or its name if it was uploaded.
 * @type {(collection: {folder: string|null}, image: {name: string}) => string}
 */
export const pathOf = ({ folder }, { name }) =>
  (folder ? `${folder.replace(/\/$/, "")}/${name}` : name);
