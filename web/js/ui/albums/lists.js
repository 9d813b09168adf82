// The lists that fill themselves, and are shown like albums. The tab Photos leads to them.

import { plural } from "../../i18n.js";
import { element } from "../element.js";

/** By the last part of their address. @type {Record<string, {words: string, empty: string, sign: "heart"|"play"|"hide", filter: object}>} */
export const LISTS = {
  favourites: { words: "find.favourites", empty: "albums.noFavourites", sign: "heart", filter: { favourite: true } },
  videos: { words: "albums.videos", empty: "albums.noVideos", sign: "play", filter: { media: "video" } },
  hidden: { words: "albums.hidden", empty: "albums.noHidden", sign: "hide", filter: { hidden: true } },
};

/** The lists that are offered by name. @param {{videoIds: Set<string>}} collection */
export const listsOf = ({ videoIds }) => Object.entries(LISTS).filter(([key]) => key === "favourites" || (key === "videos" && videoIds.size > 0));

/** "3 hidden photos", which leads to them; false if there are none. @param {{hiddenCount?: number, address?: string}} collection */
export const hiddenLink = ({ hiddenCount = 0, address }) => hiddenCount > 0
  && element("a", { className: "jump hidden-switch", href: `#${address}/albums/hidden` }, plural("kept.hiddenCount", hiddenCount));
