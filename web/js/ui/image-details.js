// What is known of one photo: its file, its group, and where else it might belong.

import { dateLocale, formatLength, formatNumber, formatSize, language, t } from "../i18n.js";
import { knownDate } from "../insight/dates.js";
import { coordinatesOf, filterOfPlace, nameOfPlace } from "../insight/places.js";
import { flagsWithScores } from "../insight/quality.js";
import { formatPeriod } from "../insight/timeline.js";
import { button, element } from "./element.js";
import { picture } from "./picture.js";

const UNUSUAL_SCORE = 0.6;

const percent = (share) => formatNumber(share, { style: "percent", maximumFractionDigits: 0 });

function dateOf(image, file) {
  if (image.inferred_date) {
    return ["lightbox.inferred", formatPeriod(image.inferred_date.slice(0, "2025-07-12".length), "full", dateLocale())];
  }
  if (image.date_precision) {
    return ["lightbox.taken", knownDate(image)];
  }
  const taken = image.taken_at;
  const time = new Date(taken ?? file?.lastModified ?? NaN);
  if (Number.isNaN(time.getTime())) {
    return null;
  }
  return [taken ? "lightbox.taken" : "lightbox.changed",
    new Intl.DateTimeFormat(language, { dateStyle: "medium", timeStyle: "short" }).format(time)];
}

/**
 * Whether an image is still among those that the server put it with: only then its measures speak
 * of its group.
 */
function isWhereItWas(collection, id, cluster) {
  const { image_ids: ids } = collection.answer.clusters[cluster];
  const here = collection.clusterOf(id);
  const still = ids.filter((other) => collection.clusterOf(other) === here);
  return collection.levelIndex === collection.chosenLevelIndex && still.length > ids.length / 2;
}

function groupPart(actions, id, known) {
  const { collection } = actions;
  const key = collection.clusterOf(id);
  if (key === null) {
    return [element("p", { className: "details-group" }, t("wall.alone")),
      element("p", { className: "hint" }, t("lightbox.aloneWhy"))];
  }
  const lines = [element("p", { className: "details-group" }, actions.titleOf(key))];
  if (known.cluster === undefined) { // a kept collection has no measures, but covers of its own
    lines.push(element("p", { className: "hint" }, collection.cluster(key).cover === id ? t("kept.isCover") : ""));
  } else if (isWhereItWas(collection, id, known.cluster)) {
    lines.push(element("p", { className: "hint" },
      t("lightbox.belongs", { share: percent(known.probability) })));
    lines.push(element("p", { className: "hint" }, t(known.outlier_score >= UNUSUAL_SCORE ? "lightbox.unusual" : "lightbox.usual")));
  } else {
    lines.push(element("p", { className: "hint" }, t("lightbox.placedByYou")));
  }
  return lines;
}

/** A move is proposed only for a photo that fits badly, and never between events, where looks do not count. */
function nearestPart(actions, id, { nearest, outlier_score: score }) {
  const { collection } = actions;
  const group = nearest === null ? null : collection.cluster(nearest);
  if (!group || collection.byEvent || (collection.clusterOf(id) !== null && score < UNUSUAL_SCORE)) {
    return null;
  }
  return element("div", { className: "details-near edits" },
    element("h3", {}, t("lightbox.nearest")),
    element("div", { className: "details-card" }, picture(actions.images.get(group.cover)),
      element("span", { id: "nearest-group" }, actions.titleOf(nearest)),
      button("button small", t("lightbox.moveThere"), () => actions.move([id], nearest),
        { "aria-describedby": "nearest-group" })));
}

/** Fills itself when the server has answered. */
function peoplePart(collection, id) {
  const part = element("div", { className: "details-people", hidden: true }, element("h3", {}, t("people.title")));
  collection.facesOf(id).then((faces) => {
    const named = new Map(faces.filter(({ name }) => name).map(({ person, name }) => [person, name]));
    named.forEach((name, person) => part.append(element("a", { href: `#${collection.address}/people?person=${person}` }, name)));
    part.hidden = named.size === 0;
  }, () => {});
  return part;
}

/** Fills itself when the server has answered. */
function textPart(image) {
  const field = element("textarea", { className: "input", readOnly: true, rows: 7, "aria-label": t("text.inImage") });
  const copy = button("button small", t("text.copy"), async () => {
    field.select();
    // Without HTTPS, as on a home network, there is no navigator.clipboard.
    await (navigator.clipboard?.writeText(field.value) ?? document.execCommand("copy"));
    copy.textContent = t("text.copied");
    copy.focus();
  });
  const part = element("div", { className: "details-text", hidden: true }, element("h3", {}, t("text.inImage")), field, copy);
  image.text().then((text) => {
    field.value = text;
    part.hidden = !text;
  }, () => {});
  return part;
}

/** Fills itself when the server has answered. */
function descriptionPart(image) {
  const text = element("dd");
  const part = element("dl", { hidden: true }, element("div", {}, element("dt", {}, t("lightbox.description")), text));
  image.describe().then((description) => {
    text.textContent = description;
    part.hidden = !description;
  }, () => {});
  return part;
}

/** "a.jpg (more pixels, sharper)" */
function bestCopy({ best }) {
  const why = best?.because.map((merit) => t(`lightbox.merits.${merit}`)).join(", ");
  return best && [why ? `${best.id} (${why})` : best.id, ...best.also_keep ?? []].join(" + ");
}

/** The name leads to all photos from there; only a kept collection can be searched. */
function placeRows({ address }, known) {
  const place = { latitude: known.latitude, longitude: known.longitude, ...known.place };
  if (place.latitude === undefined) {
    return [];
  }
  const name = nameOfPlace(place);
  const link = (text) => (address ? element("a", { title: t("find.nearThis"),
    href: `#${address}/search?${new URLSearchParams(filterOfPlace(place))}` }, text) : text);
  return [[t("find.place"), name && link(name)],
    [t("find.coordinates"), name ? coordinatesOf(place) : link(coordinatesOf(place))]];
}

function filePart(collection, image, known) {
  const width = image?.width || known.width;
  const height = image?.height || known.height;
  const [dateWord, date] = dateOf(known, image?.file) ?? [];
  const rows = [
    [t("lightbox.description"), known.ownDescription],
    [t("lightbox.file"), image?.path ?? known.id],
    width && [t("lightbox.pixels"), `${formatNumber(width)} × ${formatNumber(height)}`],
    [t("videos.length"), formatLength(image?.duration)],
    image && [t("lightbox.size"), formatSize(image.file.size)],
    [t("lightbox.format"), known.format?.toUpperCase()],
    date && [t(dateWord), date],
    [t("find.tag"), image?.record?.tags.join(", ")],
    [t("find.camera"), known.camera],
    ...placeRows(collection, known),
    [t("cleanUp.faults"), flagsWithScores(known.quality)],
    [t("lightbox.copies"), known.copies.join(", ")],
    [t("lightbox.best"), bestCopy(known)],
  ].filter((row) => row && row[1]);
  return element("dl", {}, ...rows.map(([term, text]) =>
    element("div", {}, element("dt", {}, term), element("dd", {}, text))));
}

/**
 * @param {import("./actions.js").Actions} actions
 * @param {string} id
 * @param {boolean} isOpen whether the details are in sight
 * @returns {Node[]}
 */
export function imageDetails(actions, id, isOpen) {
  const known = actions.factsOf(id);
  const image = actions.images.get(id);
  return [
    element("div", {}, element("h3", {}, t("lightbox.group")), ...groupPart(actions, id, known)),
    isOpen && image?.text && textPart(image),
    actions.collection.hasPeople && peoplePart(actions.collection, id),
    nearestPart(actions, id, known),
    element("div", {}, element("h3", {}, t("lightbox.about")),
      filePart(actions.collection, image, known), isOpen && image?.describe && descriptionPart(image)),
  ].filter(Boolean);
}
