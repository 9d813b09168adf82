// SPDX-License-Identifier: Apache-2.0
// Lists to take along: paths as plain text, rows as CSV (RFC 4180).

import { field } from "../export/csv.js";

/** @type {(header: string[], rows: (string|number|null)[][]) => string} */
export const toTable = (header, rows) =>
  [header, ...rows].map((row) => `${row.map((value) =>
    (typeof value === "string" ? field(value) : value)).join(",")}\r\n`).join("");

/** One path a line; one with a line break would name other files. @type {(paths: string[]) => string} */
export const toLines = (paths) => paths.filter((path) => !/[\r\n]/.test(path)).map((path) => `${path}\n`).join("");

/**
 * Where an image lies: its whole path if the collection is a folder, else the name it came by.
 * @type {(collection: {folder: string|null}, image: {name: string}) => string}
 */
export const pathOf = ({ folder }, { name }) =>
  (folder ? `${folder.replace(/\/$/, "")}/${name}` : name);
