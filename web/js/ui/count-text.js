// How many photos and videos there are, in words.

import { plural } from "../i18n.js";

/** @param {number} all @param {number} videos how many of them are videos */
export const countText = (all, videos) =>
  [(all > videos || all === 0) && plural("wall.photos", all - videos), videos > 0 && plural("wall.videos", videos)]
    .filter(Boolean).join(", ");
