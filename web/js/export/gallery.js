// The result as a page to look at: one HTML file with the thumbnails in it, without scripts, that
// opens anywhere without a network.

import { language, plural, t } from "../i18n.js";
import { shortNameOfPlace } from "../insight/places.js";
import { flagsWithScores } from "../insight/quality.js";
import { reasonOf } from "../reason.js";
import { GALLERY_STYLE } from "./gallery-style.js";
import { html, Markup } from "./markup.js";

const EVIDENCE_SHOWN = 3;
const MAX_NAV_ENTRIES = 80;
const BASE64_BYTES = 0x6000; // turned into text at once

/** @returns {Promise<string>} the Blob as a data: URL */
async function dataUrl(blob) {
  const bytes = new Uint8Array(await blob.arrayBuffer());
  let binary = "";
  for (let at = 0; at < bytes.length; at += BASE64_BYTES) {
    binary += String.fromCharCode(...bytes.subarray(at, at + BASE64_BYTES));
  }
  return `data:image/jpeg;base64,${btoa(binary)}`;
}

export const baseName = (path) => path.slice(path.lastIndexOf("/") + 1) || path;

/** What a browser shows in place of a picture that it has not got. */
function placeholder(path) {
  const [, format = "?"] = /\.([^./]{1,5})$/.exec(path) ?? [];
  return html`<span class="none">${format.toUpperCase()}</span>`;
}

/** @returns {Promise<string|null>} the thumbnail as a data: URL, if there is one */
async function source(image) {
  const blob = await image?.thumbnailBlob;
  if (blob) {
    return dataUrl(blob);
  }
  return image?.thumbnail?.startsWith("data:image/") ? image.thumbnail : null; // from the server
}

/** @returns {Promise<Markup>} */
async function picture(image, id) {
  const path = image?.path ?? id;
  const url = await source(image);
  return url === null ? placeholder(path)
    : html`<img loading="lazy" decoding="async" alt="${baseName(path)}" title="${path}"
 src="${url}">`;
}

async function captioned(collection, images, id, description = "") {
  const image = images.get(id);
  const place = shortNameOfPlace(collection.image(id)?.place ?? {});
  const flags = flagsWithScores(collection.image(id)?.quality);
  return html`<figure><div class="frame">${await picture(image, id)}</div>
<figcaption>${description && html`<strong>${description}</strong>`}<bdi>${
  baseName(image?.path ?? id)}</bdi>${place ? html`<br>${place}` : ""}${
  flags ? html`<br><b>${flags}</b>` : ""}</figcaption></figure>
`;
}

function evidence(list, lang) {
  const parts = list.slice(0, EVIDENCE_SHOWN)
    .map(({ concept, weight }) => `${concept}\u00a0${Math.round(weight * 100)}%`);
  return parts.length > 0 ? html` · <span lang="${lang}">${parts.join(", ")}</span>` : "";
}

/** The cover, then the others in the order of the group. */
function arranged(group) {
  const first = group.ids.length === group.representatives.length ? [group.cover] : group.representatives;
  const shown = new Set(first);
  return [...shown, ...group.ids.filter((id) => !shown.has(id))];
}

const groupName = (group, number) => group.title || t("export.gallery.group", { number });

async function* groupSection(collection, group, number, images) {
  const lang = collection.language;
  const ids = arranged(group);
  const cover = ids.slice(0, group.representatives.length);
  yield html`<section id="g${number}"><div><div class="cover n${cover.length}">`;
  for (const id of cover) {
    yield html`<figure>${await picture(images.get(id), id)}</figure>
`;
  }
  yield html`</div><div class="title"><h2${group.renamed ? "" : html` lang="${lang}"`}>${
    groupName(group, number)}</h2><p>${plural("export.gallery.images", ids.length)}${
    group.renamed ? "" : evidence(group.evidence, lang)}</p></div></div>
`;
  const rest = ids.slice(cover.length);
  if (rest.length > 0) {
    yield html`<details><summary>${plural("export.gallery.more", rest.length)}</summary>
<div class="all">
`;
    for (const id of rest) {
      yield await captioned(collection, images, id);
    }
    yield html`</div></details>`;
  }
  yield html`</section>
`;
}

async function* unclusteredSection(collection, ids, images) {
  yield html`<section class="wide" id="none"><div class="title"><h2>${
    t("export.gallery.unclustered")}</h2><p>${plural("export.gallery.unlike", ids.length)}</p></div>
<div class="all">
`;
  for (const id of ids) {
    yield await captioned(collection, images, id, collection.image(id)?.description);
  }
  yield html`</div></section>
`;
}

function videoSection(paths) {
  return html`<section class="wide" id="videos"><div class="title"><h2>${t("export.gallery.videos")}</h2></div><ul>
${paths.map((path) => html`<li><bdi>${path}</bdi></li>
`)}</ul></section>
`;
}

function errorSection(errors) {
  return html`<section class="wide"><div class="title"><h2>${
    plural("export.gallery.unreadable", errors.length)}</h2></div><ul>
${errors.map(({ file, reason }) => html`<li><bdi>${file}</bdi>:
<span lang="en">${reason}</span></li>
`)}</ul></section>
`;
}

function navigation(collection) {
  const groups = collection.clusters;
  return groups.length < 2 || groups.length > MAX_NAV_ENTRIES ? "" : html`<nav>
${groups.map((group, index) => html`<a href="#g${collection.numberOf(index)}">${
    groupName(group, collection.numberOf(index))} <b>${group.ids.length}</b></a>
`)}</nav>
`;
}

function top(title, collection) {
  const { text, lang } = reasonOf(collection);
  return html`<!DOCTYPE html>
<html lang="${language}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy"
 content="default-src 'none'; img-src data:; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width,initial-scale=1">
<title>${title}</title>
<style>${new Markup(GALLERY_STYLE)}</style>
</head>
<body>
<header><h1>${title}</h1><p lang="${lang}">${text}</p>
${navigation(collection)}</header>
<main>
`;
}

function bottom({ answer: { model, strategy, describer } }) {
  const facts = [model?.id, strategy, describer].filter(Boolean).join(" · ");
  return html`</main>
<footer><p>Image Cluster AI · ${facts}</p></footer>
</body>
</html>
`;
}

/**
 * The page in parts, in order.
 * @param {import("../collection/collection.js").Collection} collection
 * @param {{get(id: string): object|undefined}} images
 * @param {string[]} [videos] their paths in an archive
 * @returns {AsyncGenerator<Markup>}
 */
export async function* galleryParts(collection, images, videos = []) {
  const { clusters, unclustered, errors } = collection;
  yield top(t("export.gallery.title", {
    images: plural("export.gallery.images", collection.size),
    groups: plural("export.gallery.groups", clusters.length),
  }), collection);
  for (const [index, group] of clusters.entries()) {
    yield* groupSection(collection, group, collection.numberOf(index), images);
  }
  if (unclustered.length > 0) {
    yield* unclusteredSection(collection, unclustered, images);
  }
  if (videos.length > 0) {
    yield videoSection(videos);
  }
  if (errors.length > 0 && !collection.exportFiles) { // as in the program's gallery of a collection
    yield errorSection(errors);
  }
  yield bottom(collection);
}
