// The stops of a collection's slider, each of which is its grouping with another `granularity`. Pure.

import { isByCategory } from "./criterion.js";

/**
 * @typedef {import("./criterion.js").Settings} Settings
 * @typedef {import("../api/collections.js").Grouping} Grouping
 */

/** -1 gives one group; 1 would give none. */
const GRANULARITIES = [-1, -0.8, -0.6, -0.45, -0.3, -0.15, 0, 0.15, 0.3, 0.45, 0.6, 0.8];
/** Events range from trips through days to moments. */
const EVENT_GRANULARITIES = [0, 0.125, 0.25, 0.375, 0.5];

/**
 * A saved result keeps its own stops until its number of images changes.
 * @type {(settings: Settings, count: number) => number[]}
 */
export function stopsOf(settings, count) {
  const [savedCount, ...saved] = (settings.slider ?? "").split(" ").map(Number);
  return isByCategory(settings) ? [0] : settings.strategy === "events" ? EVENT_GRANULARITIES
    : savedCount === count && saved.includes(0) ? saved : GRANULARITIES;
}

/** @param {Grouping} grouping */
export const granularityOf = ({ settings }) => Number(settings.granularity ?? 0);

/** The name of the grouping that shows another at a stop. @type {(base: number, granularity: number) => string} */
export const stopName = (base, granularity) => `stop ${granularity} of ${base}`;

/** @type {(base: Pick<Grouping, "id"|"settings">, granularity: number) => Settings} */
export const settingsAtStop = ({ id, settings }, granularity) => ({ ...settings, granularity: String(granularity), stop_of: String(id) });

/**
 * The grouping that shows `base` at a stop, if it has been made.
 * @type {(groupings: Grouping[], base: Grouping, granularity: number) => Grouping|undefined}
 */
export const groupingAtStop = (groupings, base, granularity) =>
  [base, ...groupings.filter(({ settings }) => settings.stop_of === String(base.id))].find((one) => granularityOf(one) === granularity);

/**
 * The settings that give a collection the slider of a one-off result.
 * @param {{levels: number[], levelIndex: number, chosenLevelIndex: number, finestLevelIndex: number,
 *   skippedLevels?: Set<number>, size: number, byEvent?: boolean}} result its levels are numbers of clusters
 * @returns {Settings}
 */
export function sliderSettings({ levels, levelIndex, chosenLevelIndex: chosen, finestLevelIndex: finest, skippedLevels,
  size, byEvent }) {
  if (byEvent) {
    const stop = Math.round((levelIndex - chosen) / (finest - chosen) * (EVENT_GRANULARITIES.length - 1));
    return levelIndex > chosen ? { granularity: String(EVENT_GRANULARITIES[Math.max(1, stop)]) } : {};
  }
  // This is the inverse of ica_granularity_clusters().
  const all = levels.map((count, level) => (level === chosen ? 0 : Number((Math.log(count / levels[chosen])
    / Math.log(level < chosen ? levels[chosen] : size / levels[chosen])).toFixed(4))));
  const stops = all.filter((_, level) => level === levelIndex || (level <= finest && !skippedLevels?.has(level)));
  return { ...(stops.length > 1 && { slider: [size, ...stops].join(" ") }),
    ...(levelIndex !== chosen && { granularity: String(all[levelIndex]) }) };
}
