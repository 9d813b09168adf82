// SPDX-License-Identifier: Apache-2.0
// How many photos and videos there are, in words.

import { plural } from "../i18n.js";

/**
 * @param {number} all
 * @param {number|null} videos how many of them are videos; null in a library without any, which has "images"
 */
export function countText(all, videos) {
  if (videos === null) {
    return plural("wall.images", all);
  }
  return [(all > videos || all === 0) && plural("wall.photos", all - videos), videos > 0 && plural("wall.videos", videos)]
    .filter(Boolean).join(", ");
}
