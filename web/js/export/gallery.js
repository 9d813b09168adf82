// A gallery to send: photos in rows with a viewer, as one HTML file or as the files of a folder.
// src/adapters/reports/gallery/photo_page.c writes the same page from the same files of web/gallery/.

import { RemoteFile } from "../collection/kept-images.js";
import { language } from "../i18n.js";
import { baseName } from "./folder-names.js";
import { clipOf, pictureOf, shareOf } from "./gallery-pictures.js";
import { html } from "./markup.js";

const BASE64_BYTES = 0x6000; // turned into text at once
const AHEAD = 3; // pictures that are made at the same time

/**
 * @typedef {{title: string, ids: string[]}} Section
 * @typedef {object} GalleryOptions
 * @property {string} title
 * @property {Section[]} sections in order; a single one gets no heading
 * @property {boolean} [showsNames] each photo has its file name below it
 * @property {AbortSignal} [signal]
 * @property {(state: {done: number, total: number}) => void} [onProgress]
 * @property {(path: string) => void} [onUnreadable] an image that is left out
 * @property {(path: string) => void} [onStill] a video that could not be converted, and shows one frame
 * @typedef {{get(id: string): import("./gallery-pictures.js").Source|undefined}} Images
 */

/** @param {Blob} jpeg */
async function dataUrl(jpeg) {
  const bytes = new Uint8Array(await jpeg.arrayBuffer());
  let binary = "";
  for (let at = 0; at < bytes.length; at += BASE64_BYTES) {
    binary += String.fromCharCode(...bytes.subarray(at, at + BASE64_BYTES));
  }
  return `data:image/jpeg;base64,${btoa(binary)}`;
}

/** The template, with its slots filled. @type {(title: string, body: Blob) => Promise<Blob>} */
async function page(title, body) {
  const read = async (/** @type {string} */ name) => (await new RemoteFile(`gallery/${name}`, 0).load()).text();
  /** @type {Record<string, BlobPart>} */
  const slots = { language, title: html`${title}`.text, body, "style.css": await read("style.css"), "viewer.js": await read("viewer.js") };
  const parts = (await read("page.html")).split(/{{(.+?)}}/);
  return new Blob(parts.map((part, i) => (i % 2 ? slots[part] : part)), { type: "text/html" });
}

/**
 * The files of a gallery, with "index.html" last. Unless it is a folder, that is the only one.
 * @param {Images} images
 * @param {GalleryOptions} options
 * @param {boolean} isFolder
 * @returns {AsyncGenerator<{name: string, blob: Blob, date: Date}>}
 */
export async function* galleryFiles(images, { title, sections, showsNames, signal, onProgress, onUnreadable, onStill }, isFolder) {
  const all = sections.flatMap(({ ids }) => ids).map((id) => images.get(id));
  const maxBytes = isFolder ? Infinity : shareOf(all.length);
  const begin = (/** @type {number} */ i) => all[i] && pictureOf(all[i], maxBytes).catch(() => null);
  const pending = Array.from({ length: AHEAD }, (_, i) => begin(i));
  const date = new Date();
  /** @type {BlobPart[]} */
  const body = [html`<header><h1>${title}</h1></header>\n<main class="photos">\n`.text];
  let done = 0;
  for (const section of sections) {
    body.push(html`${sections.length > 1 ? html`<h2>${section.title}</h2>\n` : ""}<div class="rows">\n`.text);
    for (const id of section.ids) {
      const image = images.get(id);
      const picture = await pending.shift();
      signal?.throwIfAborted();
      pending.push(begin(done + AHEAD));
      onProgress?.({ done: ++done, total: all.length });
      if (!image || !picture) {
        onUnreadable?.(image?.path ?? id);
        continue;
      }
      const { jpeg, width, height } = picture;
      const stem = `media/${String(done).padStart(4, "0")}`;
      const clip = isFolder && await clipOf(image, signal).catch(() => onStill?.(image.path));
      if (isFolder) {
        yield { name: `${stem}.jpg`, blob: jpeg, date };
      }
      if (clip) {
        yield { name: `${stem}.mp4`, blob: clip, date };
      }
      const name = showsNames ? baseName(image.path) : "";
      const img = html`<img loading="lazy" alt=""${name && html` title="${name}"`} src="${
        isFolder ? `${stem}.jpg` : await dataUrl(jpeg)}">`;
      body.push(new Blob([html`<figure style="--r:${width}/${height}">${clip ? html`<a href="${stem}.mp4">${img}</a>` : img}${
        name && html`<figcaption><bdi>${name}</bdi></figcaption>`}</figure>\n`.text]));
    }
    body.push("</div>\n");
  }
  yield { name: "index.html", blob: await page(title, new Blob([...body, "</main>\n"])), date };
}
