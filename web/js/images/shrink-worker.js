// One pass over a photo away from the page: a thumbnail, and a smaller file to send.

import { sniff } from "./files.js";
import { LARGE_BYTES } from "./limits.js";
import { withMetadata } from "./metadata.js";

const THUMBNAIL_SIDE = 256; // pixels of the shorter side, as is the next one
const UPLOAD_SIDE = 640; // far above what the server's model looks at
const LONGEST = 8; // longer sides end at this many times the shorter one's limit

/** Draw at a scale, transparent as the source is. */
function drawn(source, side) {
  const { width, height } = source;
  const scale = Math.min(1, side / Math.min(width, height),
    (LONGEST * side) / Math.max(width, height));
  const canvas = new OffscreenCanvas(Math.max(1, Math.round(width * scale)),
    Math.max(1, Math.round(height * scale)));
  const context = canvas.getContext("2d");
  context.imageSmoothingQuality = "high";
  context.drawImage(source, 0, 0, canvas.width, canvas.height);
  return canvas;
}

/** The colour to show a transparent picture on: white, unless hardly anything is seen there. */
function groundOf(canvas) {
  const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
  let painted = 0;
  let seen = 0;
  for (let i = 0; i < data.length; i += 4) {
    const alpha = data[i + 3];
    painted += alpha;
    seen += Math.min(data[i], data[i + 1], data[i + 2]) < 223 ? alpha : 0;
  }
  return painted === data.length / 4 * 255 ? "" : seen * 32 < painted ? "#606060" : "white";
}

/** Lay on a ground, as the server does: JPEG keeps no transparency. */
function encoded(canvas, ground, quality) {
  const context = canvas.getContext("2d");
  context.globalCompositeOperation = "destination-over";
  context.fillStyle = ground;
  context.fillRect(0, 0, canvas.width, canvas.height);
  return canvas.convertToBlob({ type: "image/jpeg", quality });
}

const formatOf = async (file) => sniff(new Uint8Array(await file.slice(0, 16).arrayBuffer()));

async function shrink(file) {
  const bitmap = await createImageBitmap(file); // turned as its EXIF orientation says
  try {
    const { width, height } = bitmap;
    const small = drawn(bitmap, UPLOAD_SIDE);
    const tiny = drawn(small, THUMBNAIL_SIDE);
    const ground = groundOf(tiny);
    const thumbnail = await encoded(tiny, ground, 0.85);
    const smaller = file.size > LARGE_BYTES ? await withMetadata(await encoded(small, ground, 0.9), file) : null;
    const upload = smaller?.size < file.size ? smaller : null;
    return { width, height, ground, thumbnail, upload, format: upload && await formatOf(file) };
  } finally {
    bitmap.close();
  }
}

/** Why the browser cannot show a file. */
async function explain(file) {
  let format;
  try {
    format = await formatOf(file);
  } catch {
    return { error: "unreadable" };
  }
  if (format === "heif" || format === "tiff") {
    return { foreign: true };
  }
  return { error: format ? "damaged" : "no-image" };
}

onmessage = async ({ data: file }) => {
  let result;
  try {
    result = await shrink(file);
  } catch {
    result = await explain(file);
  }
  postMessage(result);
};
