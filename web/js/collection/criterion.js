// What photos are grouped by: their subject, their event, an aspect such as colour, or the user's own
// categories or classes. It is part of a grouping's settings. Pure.

import { language, t } from "../i18n.js";

/** @typedef {Record<string, string>} Settings */

/** The named settings that have a value. @type {(settings: Settings, names: string[]) => Settings} */
export const pick = (settings, names) =>
  Object.fromEntries(names.filter((name) => settings[name]).map((name) => [name, settings[name]]));

/** Split a list as the server does. */
const itemsOf = (list = "") => list.split(list.includes("\n") ? "\n" : ",").map((item) => item.trim()).filter(Boolean);

/** Whether the groups are categories with fixed names. @param {Settings} settings */
export const isByCategory = ({ by, into, classes_from: source }) => Boolean(into || source) || (by || "subject") !== "subject";

/** Whether the groups are the user's own, which the page calls "Mine". @param {Settings} settings */
export const isOwn = ({ into, classes_from: source }) => Boolean(into || source);

/** Equal for settings with the same criterion. @param {Settings} settings */
export const criterionOf = ({ strategy, by, into, classes_from: source, draft }) =>
  JSON.stringify([strategy === "events", itemsOf(by || "subject"), itemsOf(into), source, draft]);

/** The inverse of `criterionOf`, for the criteria that a one-off result can have. @param {string} criterion @returns {Settings} */
export function criterionSettings(criterion) {
  const [isByEvent, by, into] = JSON.parse(criterion);
  return isByEvent ? { strategy: "events" } : pick({ by: by.join(), into: into.map((/** @type {string} */ name) => `${name}\n`).join("") }, ["by", "into"]);
}

/**
 * The settings for grouping the same photos by something else.
 * @type {(settings: Settings, wanted: Settings) => Settings}
 */
export const withCriterion = (settings, wanted) =>
  ({ ...(!wanted.classes_from && { strategy: "auto" }), ...pick(settings, ["language", "describer", "effort", "vocabulary", "subject"]), ...wanted });

const ASPECTS = ["subject", "colour", "setting", "activity", "style", "time-of-day", "person"];

/** Whether a captioning server has chosen the categories, by the user's words. @param {Settings} settings */
export const isByOwnWords = ({ by }) => itemsOf(by).some((item) => !ASPECTS.includes(item));

/** "Colour", "Subject and colour", "kind of damage" or "My groups". @param {Settings} settings */
export function criterionName(settings) {
  if (isByOwnWords(settings)) {
    return settings.by;
  }
  const [first, ...others] = itemsOf(settings.by || "subject").map((aspect) => t(`groupBy.aspect.${aspect}`));
  return isOwn(settings) ? t("mine.title") : settings.strategy === "events" ? t("byEvent.title")
    : new Intl.ListFormat(language).format([first, ...others.map((name) => name.toLowerCase())]);
}

/** @type {string[]} values of `by`, once the server has answered */
export let aspects = [];

/** Whether the server has a captioning server, which takes any words for `by`. */
export let takesOwnWords = false;

/** @param {{options?: {by?: {"x-choices": string[]}}, describers?: string[]}} info from GET /v1/info */
export function learnAspects(info) {
  aspects = info.options?.by?.["x-choices"] ?? [];
  takesOwnWords = info.describers?.includes("openai") ?? false;
}
