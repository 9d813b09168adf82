// SPDX-License-Identifier: Apache-2.0
// Where photos were taken, by the rules of the server (src/domain/collection/facets.h).

import { formatNumber, t } from "../i18n.js";

/**
 * @typedef {import("../api/collections.js").Place} Place
 * @typedef {import("../api/collections.js").Places} Places
 */

const NEAR_KM = 25; // so far from a place still counts as there
const EARTH_KM = 6371; // radius

/** @type {(a: Place, b: Place) => boolean} */
export function isNear(a, b) {
  const [north, south] = [a, b].map(({ latitude }) => latitude * Math.PI / 180);
  const east = (a.longitude - b.longitude) * Math.PI / 180;
  const chord = Math.sin((north - south) / 2) ** 2
    + Math.sin(east / 2) ** 2 * Math.cos(north) * Math.cos(south);
  return 2 * EARTH_KM * Math.asin(Math.min(1, Math.sqrt(chord))) <= NEAR_KM;
}

/** As an address and `near` of the server take it: "41.38,2.17". @type {(place: Place) => string} */
export const writePlace = ({ latitude, longitude }) =>
  [latitude, longitude].map((degrees) => Number(degrees.toFixed(4))).join(",");

/** @type {(text: string) => Place} */
export function readPlace(text) {
  const [latitude, longitude] = text.split(",").map(Number);
  return { latitude, longitude };
}

/** "41.4° N, 2.2° E" @type {(place: Place) => string} */
export function nameOfPlace({ latitude, longitude }) {
  /** @type {(degrees: number, directions: string) => string} */
  const write = (degrees, [up, down]) => `${formatNumber(Math.abs(degrees),
    { maximumFractionDigits: 1 })}° ${degrees < 0 ? down : up}`;
  return `${write(latitude, "NS")}, ${write(longitude, t("find.eastWest"))}`;
}

/** @type {(images: {id: number, place: Place|null}[]) => Places} the most frequent first */
export function placesOf(images) {
  /** @type {Places} */
  const places = [];
  for (const { id, place } of images) {
    const known = place && places.find((other) => isNear(place, other));
    if (known) {
      known.images++;
    } else if (place) {
      places.push({ ...place, images: 1, image: id });
    }
  }
  return places.sort((a, b) => b.images - a.images || a.image - b.image);
}
