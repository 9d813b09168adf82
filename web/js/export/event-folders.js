// Folder names of events, which sort by date: "2025-07-12 Lisbon". The same rules as the command
// line's (src/exports/folder_plan.h).

import { startOf } from "../insight/dates.js";
import { distinctNames, prefixedName, UNCLUSTERED } from "./folder-names.js";

/**
 * @typedef {import("../insight/dates.js").Photo} Photo
 * @typedef {{title: string, photos: Photo[]}} Event
 */

const UNDATED = "undated";
const UNDATED_TITLES = ["Undated", "Sem data", "Sin fecha"];
const MONTHS = ["en", "pt", "es"].flatMap((language) => Array.from({ length: 12 }, (_, month) =>
  new Date(2000, month, 15).toLocaleString(language, { month: "long" })));
// "Lisbon, 12-16 July 2025" or "Christmas 2025", perhaps with a time and a number that tell equal titles apart.
const DATE = new RegExp(`(?:(?:^|, )(?=\\d|(?:${MONTHS.join("|")})[ -])[^,]*| )\\d{4}(?:, \\d\\d:\\d\\d)?(?: \\(\\d+\\))?$`, "i");

/** A number at the end of a user's own name stays, unless it is the event's year. @type {(title: string, start: string) => string} */
export function withoutDate(title, start) {
  if (!start) {
    return UNDATED_TITLES.includes(title) ? "" : title;
  }
  return title.replace(DATE, (date) => (date.includes(start.slice(0, 4)) ? "" : date));
}

/**
 * @param {Event[]} events
 * @param {Photo[]} rest the photos outside events
 * @returns {string[]} a name for each event, and one for the rest
 */
export function eventFolderNames(events, rest) {
  const starts = events.map(({ photos }) => startOf(photos));
  const perDay = new Map();
  starts.map((start) => start.slice(0, 10)).forEach((day) => perDay.set(day, (perDay.get(day) ?? 0) + 1));
  const names = events.map(({ title }, i) => {
    const [day, time] = starts[i].split("T");
    const prefix = !day ? UNDATED : time && perDay.get(day) > 1 ? `${day} ${time.replace(":", ".")}` : day;
    return prefixedName(prefix, withoutDate(title, day));
  });
  return distinctNames([...names, startOf(rest) ? UNCLUSTERED : UNDATED]);
}
