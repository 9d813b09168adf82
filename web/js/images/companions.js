// Sidecars and other files that belong to a photo, as in src/exports/companions.h.

import { formatOf } from "./file-types.js";

/**
 * A path without its extension.
 * @param {string} path
 */
export function stemOf(path) {
  const dot = path.lastIndexOf(".");
  return dot > path.lastIndexOf("/") + 1 ? path.slice(0, dot) : path;
}

/** @param {string} path */
const mayBelong = (path) => /\.(xmp|aae)$/i.test(path) || /^(mov|raw)$/.test(formatOf(path));

/** @param {{path: string}} file */
export const isSidecar = ({ path }) => /\.xmp$/i.test(path);

/**
 * An image's XMP file; "a.jpg.xmp" is preferred to "a.xmp".
 * @param {{companions?: {file: File, path: string}[]}} image
 */
export const sidecarOf = ({ companions = [] }) => companions.filter(isSidecar)
  .sort((a, b) => b.path.length - a.path.length)[0];

/**
 * Give each image its `companions`.
 * @template {{path: string}} T
 * @param {(T & {companions?: T[]})[]} images
 * @param {T[]} others
 * @returns {T[]} the files that belong to no image
 */
export function attachCompanions(images, others) {
  const owners = new Map(); // keyed by path, with and without extension
  for (const image of images) {
    image.companions = [];
    for (const key of [image.path, stemOf(image.path)]) {
      owners.set(key, [...owners.get(key) ?? [], image]);
    }
  }
  return others.filter((other) => {
    const found = mayBelong(other.path) ? owners.get(stemOf(other.path)) ?? [] : [];
    new Set(found).forEach(({ companions }) => companions.push(other));
    return found.length === 0;
  });
}
