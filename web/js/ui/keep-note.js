// The note below a one-off result: where it is stored, and buttons to delete it or review duplicates.

import { plural, t } from "../i18n.js";
import { button, element } from "./element.js";

/**
 * @param {object} how
 * @param {number} how.copies sets of duplicates, which only a collection can review
 * @param {((view: string) => void)|null} how.keep saves the result and opens that view; null without
 *   collections
 * @param {(() => void)|null} how.forget null unless the browser has the result
 */
export function keepNote({ copies, keep, forget }) {
  return element("p", { className: "keep" }, t(forget ? "last.where" : "kept.offer"),
    forget && button("button quiet small", t("last.discard"), forget),
    keep && copies > 0 && button("button small", plural("last.copies", copies), () => keep("/clean-up")));
}
