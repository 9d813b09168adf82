// SPDX-License-Identifier: Apache-2.0
// A smaller copy is sent in place of a large photo. The result is to describe the photo all the same.

const HEAD_BYTES = 1 << 19; // EXIF and XMP have 64 KB at most, and stand near the beginning
const START_OF_IMAGE = 0xffd8;
const START_OF_SCAN = 0xffda;
const APP1 = 0xffe1;
const EXIF = 0x45786966;
const TIFF_AT = 10; // in a segment: behind marker, length and "Exif\0\0"
const ORIENTATION = 0x0112;

/** The copy's pixels are turned already. RangeError where the directory is damaged. @param {DataView} segment */
function setUpright(segment) {
  const isLittle = segment.getUint8(TIFF_AT) === 0x49;
  const directory = TIFF_AT + segment.getUint32(TIFF_AT + 4, isLittle);
  for (let i = 0; i < segment.getUint16(directory, isLittle); i++) {
    const entry = directory + 2 + 12 * i;
    if (segment.getUint16(entry, isLittle) === ORIENTATION) {
      segment.setUint16(entry + 8, 1, isLittle);
    }
  }
}

/** The segments of a JPEG file that hold EXIF and XMP, up to the first damage. @param {ArrayBuffer} head */
function segmentsOf(head) {
  const view = new DataView(head);
  const found = [];
  try {
    for (let at = 2; view.getUint16(0) === START_OF_IMAGE && view.getUint16(at) !== START_OF_SCAN;) {
      const segment = new DataView(head, at, 2 + view.getUint16(at + 2));
      if (segment.getUint16(0) === APP1) {
        if (segment.getUint32(4) === EXIF) {
          setUpright(segment);
        }
        found.push(segment);
      }
      at += segment.byteLength;
    }
  } catch (error) {
    if (!(error instanceof RangeError)) {
      throw error;
    }
  }
  return found;
}

/**
 * The JPEG `copy` with date, camera, place and keywords of the photo, if that is a JPEG file.
 * @type {(copy: Blob, photo: Blob) => Promise<Blob>}
 */
export async function withMetadata(copy, photo) {
  const segments = segmentsOf(await photo.slice(0, HEAD_BYTES).arrayBuffer());
  return new Blob([copy.slice(0, 2), ...segments, copy.slice(2)], { type: copy.type });
}

/**
 * @typedef {{id: string, width: number, height: number, format: string|null, sha256?: string|null}} Facts
 * @typedef {{images?: Facts[], near_duplicates?: string[][],
 *   best_copies?: {id: string, because: string[], also_keep?: string[]}[]}} Answer
 */

/**
 * Put the photos' own size and format into an answer about their copies, and suggest the duplicate
 * with the most pixels: the copies all had as many.
 * @param {Answer} answer
 * @param {(id: string) => Facts|null} photoOf null where the file itself was sent
 */
export function describePhotos({ images = [], near_duplicates: sets = [], best_copies: best = [] }, photoOf) {
  for (const image of images) {
    const photo = photoOf(image.id);
    Object.assign(image, photo && { width: photo.width, height: photo.height, format: photo.format, sha256: null });
  }
  const byId = new Map(images.map(({ id, width, height }) => [id, width * height]));
  const pixels = (/** @type {string} */ id) => byId.get(id) ?? 0;
  best.forEach((suggested, i) => {
    const id = sets[i].reduce((most, one) => (pixels(one) > pixels(most) ? one : most), suggested.id);
    if (id === suggested.id || !photoOf(id)) {
      return;
    }
    const also = suggested.also_keep ?? [];
    if (suggested.because.some((merit) => merit === "original" || merit === "colour")) {
      suggested.also_keep = [...new Set([...also, id])];
    } else {
      best[i] = { id, because: ["resolution"],
        ...(also.length > 0 && { also_keep: also.map((one) => (one === id ? suggested.id : one)) }) };
    }
  });
}
