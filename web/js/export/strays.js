// Finds the screenshots and documents that have strayed among photos, as src/domain/events/strays.c does.

const FEW_PHOTOS = 0.25; // An export with a smaller share of photos is one of screenshots.

/** @typedef {{path: string, tags: string[]}} Listed */

/** @param {Listed} image */
const isScreenshot = ({ path, tags }) => tags.includes("screenshot")
  || /screenshot|screen shot|capturas? de (tela|ecr|pantalla)/i.test(path.split("/").slice(-2).join("/"));

/** @param {Listed} image */
const isDocument = (image) => isScreenshot(image) || image.tags.includes("document");

/** @param {Listed} image */
const folderOf = ({ path }) => path.slice(0, path.lastIndexOf("/") + 1);

/** @param {Listed[]} images */
const homesOf = (images) => new Set(images.filter((image) => !isDocument(image)).map(folderOf));

/**
 * The screenshots and documents whose folders hold none of their group's photos, or if it has none, of any group's.
 * @template {Listed} T
 * @param {T[][]} groups
 */
export function straysAmong(groups) {
  const all = homesOf(groups.flat());
  return groups.flatMap((images) => {
    const own = homesOf(images);
    return images.filter((image) => all.size > 0 && !(own.size > 0 ? own : all).has(folderOf(image)));
  });
}

/**
 * The screenshots, also those beside the photos, unless there are hardly any photos.
 * @template {Listed} T
 * @param {T[]} images
 */
export function screenshotsAmong(images) {
  const nPhotos = images.filter((image) => !isDocument(image)).length;
  return nPhotos >= FEW_PHOTOS * images.length ? images.filter(isScreenshot) : [];
}
