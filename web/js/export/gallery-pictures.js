// The pictures and clips of a gallery. Each is re-encoded, so none has metadata.
// src/application/media/gallery_pictures.c sizes pictures by the same rule.

import { RemoteFile } from "../collection/kept-images.js";

const ONE_FILE_BYTES = 14_500_000; // As Base64, and with the page around them, these stay under 20 MB.
const MIN_SIDE = 320;
const MAX_SIDE = 1600;
const SIDE_PER_ROOT_BYTE = 3.5; // A typical photo of this size just fits its bytes.
const PANORAMA_RATIO = 2;
const ORDINARY_RATIO = 4 / 3;
const MAX_PANORAMA_SIDE = 4096;
const QUALITY = 0.7;

/**
 * @typedef {{file: File, path: string, ground: string, thumbnail: string|null}} Chosen an image of a one-off result
 * @typedef {import("../collection/kept-images.js").KeptImage|Chosen} Source
 * @typedef {{jpeg: Blob, width: number, height: number}} Picture
 */

/** The bytes that each of `count` pictures may take in one file. @param {number} count */
export const shareOf = (count) => ONE_FILE_BYTES / count;

/** @param {Source} image @param {number} side */
async function bitmapOf(image, side) {
  if ("record" in image) {
    return createImageBitmap(await new RemoteFile(image.galleryPicture(side), 0).load());
  }
  // The server has made a thumbnail of a format that the browser cannot read.
  return createImageBitmap(image.file).catch(async () => {
    await image.file.slice(0, 1).arrayBuffer(); // This rejects if the file has changed or is gone.
    const thumbnail = Object.assign(new Image(), { src: image.thumbnail ?? "" });
    await thumbnail.decode();
    return createImageBitmap(thumbnail);
  });
}

/** @type {(bitmap: ImageBitmap, side: number, ground: string) => Promise<Picture>} */
async function encode(bitmap, side, ground) {
  const scale = Math.min(1, side / Math.max(bitmap.width, bitmap.height));
  const [width, height] = [bitmap.width, bitmap.height].map((length) => Math.max(1, Math.round(length * scale)));
  const canvas = new OffscreenCanvas(width, height);
  const context = /** @type {OffscreenCanvasRenderingContext2D} */ (canvas.getContext("2d"));
  context.fillStyle = ground;
  context.fillRect(0, 0, width, height);
  context.imageSmoothingQuality = "high";
  context.drawImage(bitmap, 0, 0, width, height);
  return { jpeg: await canvas.convertToBlob({ type: "image/jpeg", quality: QUALITY }), width, height };
}

/** The whole image, as large as `maxBytes` allow. @type {(image: Source, maxBytes: number) => Promise<Picture>} */
export async function pictureOf(image, maxBytes) {
  let side = Math.max(MIN_SIDE, Math.min(MAX_SIDE, Math.floor(SIDE_PER_ROOT_BYTE * Math.sqrt(maxBytes))));
  const bitmap = await bitmapOf(image, side);
  const ratio = Math.max(bitmap.width / bitmap.height, bitmap.height / bitmap.width);
  if (ratio > PANORAMA_RATIO) { // It gets as many pixels as an ordinary photo.
    side = Math.min(MAX_PANORAMA_SIDE, Math.floor(side * Math.sqrt(ratio / ORDINARY_RATIO)));
  }
  try {
    for (;;) {
      const picture = await encode(bitmap, side, image.ground || "white");
      if (picture.jpeg.size <= maxBytes || side === MIN_SIDE) {
        return picture;
      }
      const longer = Math.max(picture.width, picture.height);
      side = Math.max(MIN_SIDE, Math.floor(0.97 * longer * Math.sqrt(maxBytes / picture.jpeg.size)));
    }
  } finally {
    bitmap.close();
  }
}

/** Null for a photo. Rejects if the server cannot convert the video. @type {(image: Source, signal?: AbortSignal) => Promise<Blob|null>} */
export const clipOf = async (image, signal) =>
  ("record" in image && image.duration ? new RemoteFile(image.clip, 0).load(signal) : null);
