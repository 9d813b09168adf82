// Places and coordinates, as text and as filters.

import { formatNumber, t } from "../i18n.js";

/**
 * @typedef {import("../api/collections.js").Place} Place
 * @typedef {import("../api/collections.js").Position} Position
 */

/** The format of URLs and the server's `near`: "41.38,2.17". @type {(position: Position) => string} */
export const writePlace = ({ latitude, longitude }) =>
  [latitude, longitude].map((degrees) => Number(degrees.toFixed(4))).join(",");

/** @type {(text: string) => Position} */
export function readPlace(text) {
  const [latitude, longitude] = text.split(",").map(Number);
  return { latitude, longitude };
}

/** "41.38° N, 2.17° E" @type {(position: Position) => string} */
export function coordinatesOf({ latitude, longitude }) {
  /** @type {(degrees: number, directions: string) => string} */
  const write = (degrees, [up, down]) => `${formatNumber(Math.abs(degrees),
    { maximumFractionDigits: 4 })}°\u00a0${degrees < 0 ? down : up}`;
  return `${write(latitude, "NS")}, ${write(longitude, t("find.eastWest"))}`;
}

/** "Sintra, Lisbon, Portugal"; "" on the open sea. @type {(place: Partial<Place>) => string} */
export const nameOfPlace = ({ town, region, country }) =>
  [...new Set([town, region, country])].filter(Boolean).join(", ");

/** "Sintra, Portugal", as in ica_location_text(). @type {(place: Partial<Place>) => string} */
export const shortNameOfPlace = ({ town, region, country }) => nameOfPlace({ town: town ?? region, country });

/** The filter for photos from the same place. @type {(place: Place) => {place: string}|{near: string}} */
export function filterOfPlace(place) {
  const id = place.town_id ?? place.region_id ?? place.country_id;
  return id ? { place: String(id) } : { near: writePlace(place) };
}
