// SPDX-License-Identifier: Apache-2.0
// Finds the screenshots and documents that have strayed among photos, as src/domain/events/strays.c does.

/** @typedef {{path: string, tags: string[]}} Listed */

/** @param {Listed} image */
const isDocument = ({ path, tags }) => tags.includes("screenshot") || tags.includes("document")
  || /screenshot|screen shot|capturas? de (tela|ecr|pantalla)/i.test(path.split("/").slice(-2).join("/"));

/** @param {Listed} image */
const folderOf = ({ path }) => path.slice(0, path.lastIndexOf("/") + 1);

/**
 * The screenshots and documents whose folders hold none of the list's photos. A list without photos has none.
 * @template {Listed} T
 * @param {T[]} images
 */
export function straysAmong(images) {
  const homes = new Set(images.filter((image) => !isDocument(image)).map(folderOf));
  return images.filter((image) => homes.size > 0 && !homes.has(folderOf(image)));
}
