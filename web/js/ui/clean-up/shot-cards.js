// The shots of one clean-up item side by side, with their differences.

import { formatLength, formatSize, language, plural, t } from "../../i18n.js";
import { compareCopies } from "../../insight/copies.js";
import { nameOfFlag } from "../../insight/quality.js";
import { element } from "../element.js";
import { icon } from "../icons.js";

/**
 * @typedef {import("../../api/collections.js").Image} Image
 * @typedef {import("../../api/collections.js").Question} Item
 */

const KEYED_SHOTS = 9;

/** A control's keyboard shortcut. @type {(name: string) => HTMLElement} */
export const keyCap = (name) => element("kbd", { "aria-hidden": "true" }, name);

/** The camera's local time; shots of a burst differ in seconds. @type {(date: string|null, isBurst: boolean) => string} */
const dateText = (date, isBurst) => (date ? new Date(`${date.slice(0, 19)}Z`).toLocaleString(language,
  { timeZone: "UTC", ...isBurst ? { timeStyle: "medium" } : { dateStyle: "medium", timeStyle: "short" } }) : "–");

/** @type {(flags: string[]) => string} */
const flagsText = (flags) => flags.map(nameOfFlag).join(", ");

/** Why a shot is suggested, or left alone. @type {(item: Item, shot: Image[], shots: Image[][]) => string|false} */
function noteOn({ section, best, because, decided, shots: advice }, shot, shots) {
  const { images, keep, changed, album, traits, differences } =
    advice.find((one) => one.images.includes(shot[0].id)) ?? advice[0];
  if (changed) {
    return t("copies.changed");
  }
  if (images.includes(best) && keep) {
    const words = section === "bursts" ? "cleanUp.merits" : "lightbox.merits";
    const areIdentical = shots.length > 1 && shots.flat().every(({ sha256 }) => sha256 === shot[0].sha256);
    const tie = t(areIdentical ? "cleanUp.identical" : "cleanUp.asGood");
    return t("copies.suggested", { why: because.map((merit) => t(`${words}.${merit}`)).join(", ") || tie });
  }
  if (section === "bad_shots") {
    return because.length > 0 && t("cleanUp.yourCall", { why: flagsText(because) });
  }
  if (album) {
    return t("cleanUp.album");
  }
  if (keep && !decided && differences.length > 0) {
    return t("copies.suggestedToo", { why: differences.map((name) => t(`copies.differences.${name}`)).join("; ") });
  }
  if (traits.length > 0) {
    return t(`cleanUp.traits.${traits[0]}`);
  }
  return keep && !decided && section === "duplicates" && t("copies.keptBefore");
}

/** @type {(words: string, value: string, isBest?: boolean) => HTMLElement} */
const fact = (words, value, isBest = false) =>
  element("div", { className: isBest ? "best" : "" }, element("dt", {}, t(words)),
    element("dd", {}, value, isBest && icon("check", 14),
      isBest && element("span", { className: "visually-hidden" }, t("copies.better"))));

/** @type {(item: Item, shot: Image[], compared?: ReturnType<typeof compareCopies>[0]) => HTMLElement} */
function factsOf({ section }, shot, compared) {
  const [{ width, height, taken_at: date, quality }] = shot;
  const size = formatSize(shot.reduce((sum, image) => sum + image.size, 0));
  const flags = new Set([...compared?.blurred ? ["blurred"] : [], ...quality?.flags ?? []]);
  return element("dl", { className: "facts" },
    section !== "bursts" && fact("lightbox.pixels", `${width} × ${height}`, compared?.best.pixels),
    fact("lightbox.size", shot.length > 1 ? plural("cleanUp.files", shot.length, { size }) : size, compared?.best.size),
    fact("lightbox.taken", dateText(date, section === "bursts"), compared?.best.date),
    section !== "bad_shots" && flags.size > 0 && fact("cleanUp.faults", flagsText([...flags])));
}

/**
 * @param {Item} item
 * @param {Image[][]} shots the records of the item's shots
 * @param {{stay: Set<number>, pictureOf: (image: Image) => HTMLImageElement, onToggle: (index: number) => void}} how
 */
export function shotCards(item, shots, { stay, pictureOf, onToggle }) {
  const compared = item.section === "duplicates" ? compareCopies(shots.map(([image]) => image)) : [];
  return shots.map((shot, index) => {
    const [{ id, name, duration }] = shot;
    const img = pictureOf(shot[0]);
    const stage = element("div", { className: "copy-stage", "data-length": formatLength(duration) }, img);
    const title = element("span", { className: "copy-name" }, name);
    const note = noteOn(item, shot, shots);
    const node = element("li", { className: `copy ${stay.has(id) ? "stays" : ""}`, "data-image": id }, stage,
      shots.length === 1 ? title : element("label", { className: "check copy-keep" },
        element("input", { className: "edits", type: "checkbox", checked: stay.has(id), onchange: () => onToggle(index) }),
        element("span", {}, t("copies.keep"), " ", index < KEYED_SHOTS && keyCap(String(index + 1)), title)),
      note && element("p", { className: "badge" }, note),
      factsOf(item, shot, compared[index]));
    return { node, stage, img };
  });
}
