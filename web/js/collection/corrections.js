// Replays moves and merges on another cut of the hierarchy. The server has a similar rule for
// saved collections (src/domain/collection/decided_groups.h).

import { withMore, without } from "./group.js";

/**
 * @typedef {import("./group.js").Group} Group
 * @typedef {import("./cuts.js").Cut} Cut
 * @typedef {object} Correction
 * @property {string[]} ids the moved images
 * @property {Group|null} group their group after the move; null if ungrouped
 * @property {boolean} isApart whether they formed a new group
 * @property {boolean} [isMerge] the user has not judged each of them
 */

/** Remove images from a cut. @type {(cut: Cut, leaving: Set<string>) => Cut} */
export const takenOut = ({ groups, unclustered }, leaving) => ({
  groups: groups.flatMap((group) =>
    (group.ids.some((id) => leaving.has(id)) ? without(group, leaving) ?? [] : group)),
  unclustered: unclustered.filter((id) => !leaving.has(id)),
});

/** @type {(groups: Group[], ids: string[]) => Group|undefined} */
function withMostOf(groups, ids) {
  const wanted = new Set(ids);
  const counts = groups.map((group) => group.ids.filter((id) => wanted.has(id)).length);
  return groups[counts.indexOf(counts.reduce((most, count) => Math.max(most, count), 1))];
}

/**
 * Move the images to where most of their group is in this cut. If no other image is there, recreate
 * the group with one of its other members.
 * @type {(cut: Cut, correction: Correction) => Cut}
 */
export function corrected(cut, { ids, group, isApart }) {
  const moving = new Set(ids);
  if (!group) {
    const { groups, unclustered } = takenOut(cut, moving);
    return { groups, unclustered: [...unclustered, ...ids] };
  }
  const company = group.ids.filter((id) => !moving.has(id));
  const home = cut.groups.find(({ key }) => key === group.key)
    ?? (isApart ? undefined : withMostOf(cut.groups, company.length ? company : ids));
  if (home?.ids.some((id) => !moving.has(id))) {
    home.ids.forEach((id) => moving.delete(id));
    const { groups, unclustered } = takenOut(cut, moving);
    return moving.size === 0 ? cut
      : { groups: groups.map((one) => (one === home ? withMore(home, [...moving]) : one)), unclustered };
  }
  const again = /** @type {Group} */ (without(group, new Set(company.slice(1))));
  const { groups, unclustered } = takenOut(cut, new Set(again.ids));
  return { groups: [...groups, again], unclustered };
}
