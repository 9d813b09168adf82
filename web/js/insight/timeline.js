// A collection's timeline as one list of images, divided into days and months. No DOM.

import { lastPassing } from "../ui/grid-layout.js";

/**
 * @typedef {object} Period
 * @property {string|null} date "2025-07-14" or "2025-07"; null for the undated images
 * @property {number} start index of its first image
 * @property {number} end
 * @typedef {Period & {group: number|null, place: string|null, isInferred: boolean}} Day isInferred: its photos have
 *   no date of their own
 */

/**
 * Photos that only their folder dates follow the day's others, so that their day does not seem to be known.
 * @param {import("../api/collections.js").TimelinePeriod} period
 */
function withInferredApart(period) {
  const inferred = new Set(period.inferred);
  return [false, true].map((isInferred) =>
    ({ ...period, isInferred, members: period.members.filter((image) => inferred.has(image) === isInferred) }));
}

export class Timeline {
  /** @type {string[]} newest first, undated last */
  ids = [];
  /** @type {Day[]} */
  days = [];
  /** @type {Period[]} */
  months = [];

  /**
   * @param {import("../api/collections.js").TimelinePeriod[]} days with all their members
   * @param {(id: string) => boolean} isShown
   */
  constructor(days = [], isShown = () => true) {
    for (const { date, members, group, place_name: place, isInferred } of days.flatMap(withInferredApart)) {
      const start = this.ids.length;
      members.map(String).filter(isShown).forEach((id) => this.ids.push(id));
      const end = this.ids.length;
      if (start === end) {
        continue;
      }
      const month = date && date.slice(0, 7);
      const last = this.months.at(-1);
      this.days.push({ date, start, end, group, place, isInferred });
      if (last && last.date === month) {
        last.end = end;
      } else {
        this.months.push({ date: month, start, end });
      }
    }
  }

  /** @param {number} index an image's index */
  dayOf(index) {
    return this.days[lastPassing(this.days, ({ start }) => start <= index)];
  }

  /** @param {number} index an image's index @returns {number} an index of `months` */
  monthOf(index) {
    return lastPassing(this.months, ({ start }) => start <= index);
  }
}

/** @type {Record<string, Intl.DateTimeFormatOptions>} */
const STYLES = {
  year: { year: "numeric" },
  month: { month: "long", year: "numeric" },
  day: { weekday: "short", day: "numeric", month: "short" },
  full: { dateStyle: "long" },
};
/** @type {Map<string, Intl.DateTimeFormat>} */
const formats = new Map();

/**
 * A period's date in words. It is the photographer's local date, whatever the user's time zone.
 * @param {string} date @param {"month"|"day"|"full"} style @param {string} locale
 */
export function formatPeriod(date, style, locale) {
  const known = ["year", "month", style][date.split("-").length - 1];
  const key = `${locale} ${known}`;
  const format = formats.get(key) ?? new Intl.DateTimeFormat(locale, { ...STYLES[known], timeZone: "UTC" });
  formats.set(key, format);
  const time = Date.parse(date);
  const text = Number.isNaN(time) ? date : format.format(time);
  return text[0].toUpperCase() + text.slice(1);
}
