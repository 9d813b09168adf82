// Progress texts for a collection's jobs.

import { formatSize, plural, t } from "../i18n.js";

/** Job stages that share the texts of a one-off run. */
const KNOWN = ["embedding", "clustering", "describing"];

/**
 * @param {string|null} stage "sending" counts bytes, others images
 * @param {number} done
 * @param {number} total 0 if unknown
 * @param {number} count total images
 */
export function stageText(stage, done, total, count) {
  if (stage === "sending") {
    return `${plural("work.title.sending", count)}: ${t("work.countOf",
      { done: formatSize(done), total: formatSize(total) })}`;
  }
  if (stage === "finding" || !(total || count)) {
    return t("kept.finding");
  }
  const title = plural(`work.title.${KNOWN.includes(stage ?? "") ? stage : "embedding"}`, total || count);
  return done > 0 && done < total ? `${title}: ${t("work.countOf", { done, total })}` : title;
}
