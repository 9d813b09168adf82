// Quality flags of images. No DOM.

import { formatNumber, t } from "../i18n.js";

/** @typedef {import("../api/collections.js").Quality} Quality */

export const FLAGS = ["blurred", "dark", "overexposed", "blank", "tiny", "odd_aspect_ratio", "foreign"];

/** @type {(flag: string) => string} */
export const nameOfFlag = (flag) => t(`cleanUp.flags.${flag}`);

/** "blurred (93%), too dark (71%)"; "" without flags. @type {(quality?: Quality|null) => string} */
export const flagsWithScores = (quality) => quality?.flags.map((flag) =>
  `${nameOfFlag(flag)} (${formatNumber(quality.scores[flag], { style: "percent" })})`).join(", ") ?? "";
