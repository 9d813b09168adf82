// Preserves a large photo's metadata when a smaller copy is uploaded.

const HEAD_BYTES = 1 << 19; // EXIF and XMP come early and have at most 64 KB.
const START_OF_IMAGE = 0xffd8;
const START_OF_SCAN = 0xffda;
const APP1 = 0xffe1;
const EXIF = 0x45786966;
const TIFF_AT = 10; // offset after a segment's marker, length and "Exif\0\0"
const ORIENTATION = 0x0112;
const MAX_EXIF_BYTES = 0xffff - 8; // a segment without its length and "Exif\0\0"
const FOREIGN_EXIF = /(?:eXIf|EXIF[^]{4}|Exif\0\0)(?=II\*\0|MM\0\*)/; // PNG, WebP, HEIF and AVIF

/**
 * Reset the orientation, as the copy is already rotated. Throws RangeError on damaged EXIF.
 * @param {DataView} segment
 */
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
 * The EXIF block of a PNG, WebP, HEIF or AVIF file as a JPEG segment. HEIF gives its length
 * elsewhere, so as much as fits is taken; bytes after the block do no harm.
 * @param {ArrayBuffer} part a slice of the file
 */
function foreignExif(part) {
  const found = FOREIGN_EXIF.exec(new TextDecoder("latin1").decode(part));
  if (!found) {
    return [];
  }
  const start = found.index + found[0].length;
  const view = new DataView(part);
  const length = found[0].startsWith("eXIf") && found.index >= 4 ? view.getUint32(found.index - 4)
    : found[0].startsWith("EXIF") ? view.getUint32(found.index + 4, true) : MAX_EXIF_BYTES;
  const block = new Uint8Array(part.slice(start, start + Math.min(length, MAX_EXIF_BYTES)));
  const file = new Uint8Array(2 + TIFF_AT + block.length);
  const header = new DataView(file.buffer);
  header.setUint16(0, START_OF_IMAGE);
  header.setUint16(2, APP1);
  header.setUint16(4, file.length - 4);
  header.setUint32(6, EXIF);
  file.set(block, 2 + TIFF_AT);
  return segmentsOf(file.buffer);
}

/**
 * The JPEG `copy` with the photo's date, camera and place, and the keywords of a JPEG file.
 * @type {(copy: Blob, photo: Blob) => Promise<Blob>}
 */
export async function withMetadata(copy, photo) {
  const head = await photo.slice(0, HEAD_BYTES).arrayBuffer();
  const isJpeg = head.byteLength >= 2 && new DataView(head).getUint16(0) === START_OF_IMAGE;
  let segments = isJpeg ? segmentsOf(head) : foreignExif(head);
  if (!isJpeg && segments.length === 0) { // WebP stores EXIF after the pixels.
    segments = foreignExif(await photo.slice(-HEAD_BYTES).arrayBuffer());
  }
  return new Blob([copy.slice(0, 2), ...segments, copy.slice(2)], { type: copy.type });
}

/**
 * @typedef {{id: string, width: number, height: number, format: string|null, sha256?: string|null}} Facts
 * @typedef {{images?: Facts[], near_duplicates?: string[][],
 *   best_copies?: {id: string, because: string[], also_keep?: string[]}[]}} Answer
 */

/**
 * Restore the originals' size and format in a result, and suggest the duplicate with the most
 * pixels, which the server could not tell from the copies.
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
