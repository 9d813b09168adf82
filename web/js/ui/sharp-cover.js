// Replaces a cover's thumbnail with a larger one where the screen would stretch it.

const SIDES = [480, 640, 960, 1280, 2048]; // Few sizes, so that the browser's cache has them.
const MAX_STRETCH = 1.1;
const MIN_SIDE = 256; // A smaller thumbnail is the whole image.

/** The server decodes a photo for each. With one at a time, thumbnails and searches do not have to wait. */
let queue = Promise.resolve();

/**
 * The longer side that an image needs to fill its frame; 0 if it is large enough.
 * @param {Pick<HTMLImageElement, "naturalWidth"|"naturalHeight"|"clientWidth"|"clientHeight">} img
 * @param {number} density pixels of the screen per CSS pixel
 */
export function sideFor({ naturalWidth, naturalHeight, clientWidth, clientHeight }, density) {
  const side = Math.max(naturalWidth, naturalHeight);
  const stretch = density * Math.max(clientWidth / naturalWidth, clientHeight / naturalHeight);
  return side < MIN_SIDE || stretch <= MAX_STRETCH ? 0
    : SIDES.find((one) => one * MAX_STRETCH >= side * stretch) ?? Math.max(...SIDES);
}

/** @param {HTMLImageElement} img @param {(side: number) => string} urlOf "" if there is no larger picture */
export function keepSharp(img, urlOf) {
  let asked = 0;
  const enlarge = async () => {
    const side = sideFor(img, devicePixelRatio); // 0 by now if the cover has left the page
    const src = side > asked && urlOf(side);
    if (src) {
      asked = side;
      await Object.assign(new Image(), { src }).decode();
      img.srcset = src;
    }
  };
  const check = () => {
    queue = queue.then(enlarge).catch(() => {}); // The thumbnail stays.
  };
  img.addEventListener("load", check, { once: true });
  new ResizeObserver(check).observe(img);
}
