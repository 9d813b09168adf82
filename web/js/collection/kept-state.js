// Converts the server's groups and decisions for the page. Pure.

import { makeGroup } from "./group.js";

/**
 * @typedef {import("../api/collections.js").Group} ServerGroup
 * @typedef {import("../api/collections.js").MadeDecision} MadeDecision
 * @typedef {ReturnType<typeof makeGroup> & {hidden: boolean, pinned: boolean, began: string, date: string,
 *   theme: string|null}} KeptGroup
 * @typedef {{kind: string, count: number, title: string, key: string|null, target?: string, album?: number,
 *   followers?: {image: number}[], undone?: boolean}} Action
 */

const NOTED_KINDS = ["move", "merge", "rename", "mergeThemes", "moveToTheme"];
const MAX_NOTED_TITLE = 300; // characters, which always fit into a note

/** @type {(group: ServerGroup) => KeptGroup} */
export function readGroup({ id, name, named_by_user: renamed, images, flagged, cover, members, hidden, pinned, score,
  first_taken_at: began, last_taken_at: date, theme, broad }) {
  const group = makeGroup({
    key: String(id),
    ids: members.map(String),
    name: renamed ? name ?? "" : "",
    description: renamed ? "" : name ?? "",
    score,
    broad,
    representatives: [String(cover)],
    flagged: new Set(members.slice(flagged ? images - flagged : members.length).map(String)),
  });
  return Object.freeze({ ...group, hidden, pinned, began: began ?? "", date: date ?? "", theme: theme ?? null });
}

/** Maps each image to its group's key, or null. */
/** @type {(groups: KeptGroup[], others: string[]) => Map<string, string|null>} */
export function groupKeysOf(groups, others) {
  /** @type {Map<string, string|null>} */
  const places = new Map(others.map((id) => [id, null]));
  for (const { key, ids } of groups) {
    ids.forEach((/** @type {string} */ id) => places.set(id, key));
  }
  return places;
}

/**
 * The note for a step's first decision. Its words must outlast the groups' names, and hold in every grouping.
 * @type {(action: Partial<Action>) => string}
 */
export const noteOf = ({ kind, count, title, target }) => JSON.stringify({ kind, count, title: title?.slice(0, MAX_NOTED_TITLE), target });

/** Any client may write a note, so only what fits an action is taken. @type {(note?: string) => Partial<Action>} */
function readNote(note = "{}") {
  try {
    const { kind, count, title, target } = JSON.parse(note);
    return { ...(NOTED_KINDS.includes(kind) && { kind }), ...(Number.isInteger(count) && { count }),
      ...(typeof title === "string" && { title }), ...(typeof target === "string" && { target }) };
  } catch {
    return {};
  }
}

/** Converts a step to an action for undo-bar.js. @type {(step: MadeDecision[], titleOf: (key: string) => string) => Action} */
export const actionOf = (step, titleOf) => ({ ...plainActionOf(step, titleOf), ...readNote(step[0].note) });

/** A step that gathers images is told as that, whatever else it does. @type {typeof actionOf} */
function plainActionOf(step, titleOf) {
  const { kind, group, groups = [], into, images, text } = step.find((one) => one.kind === "gather") ?? step[step.length - 1];
  const key = group === null ? null : String(group);
  const name = step.find((one) => ["name", "gather", "split"].includes(one.kind) && one.text)?.text;
  const known = { count: images.length, title: name ?? (key === null ? "" : titleOf(key)), key };
  if (kind === "gather" && groups.length > 0) {
    return { ...known, kind: "merge", count: new Set([group, ...groups]).size };
  }
  if (kind === "gather" || kind === "split") {
    return { ...known, kind: "move", ...(key === null ? { target: "unclustered" } : into && !name && { target: into }) };
  }
  if (kind === "theme") {
    return { ...known, kind: key === null ? "rename" : "moveToTheme", count: step.length, title: text ?? "" };
  }
  const taken = !text && (kind === "hide" || kind === "pin" || kind === "favourite");
  return { ...known, kind: kind === "name" ? "rename" : taken ? `un${kind}` : kind };
}

/**
 * Converts a decision about an album to an action. The name comes from the log, since the album may be gone.
 * @type {(decision: MadeDecision, decisions: MadeDecision[]) => Action}
 */
export function albumActionOf({ id, kind, album, images, text }, decisions) {
  const named = decisions.filter((one) => one.album === album && one.text && (one.id === id || (one.id < id && !one.undone)));
  return { kind: kind === "album-add" && text ? "album-new" : kind, count: images.length, title: named.at(-1)?.text ?? "", key: null, album };
}

/** The images that are set aside; the last decision about each counts. @type {(decisions: MadeDecision[]) => Set<number>} */
export function asideOf(decisions) {
  const aside = new Set();
  for (const { kind, images, instead = [], undone, text } of decisions) {
    const counts = !undone && (["cull", "fine", "keep"].includes(kind) || (kind === "favourite" && text));
    (counts ? images : []).forEach((image, i) =>
      (kind === "cull" && instead[i] !== image ? aside.add(image) : aside.delete(image)));
  }
  return aside;
}

/** The last decision about each image counts. @type {(decisions: MadeDecision[]) => Set<number>} */
export function favouritesOf(decisions) {
  const favourites = new Set();
  for (const { images, text } of decisions.filter(({ kind, undone }) => kind === "favourite" && !undone)) {
    images.forEach((image) => (text ? favourites.add(image) : favourites.delete(image)));
  }
  return favourites;
}

/**
 * The groups without the images that are set aside.
 * @type {(groups: ServerGroup[], isShown: (image: number) => boolean) => ServerGroup[]}
 */
export const narrowGroups = (groups, isShown) => groups.flatMap((group) => {
  const members = group.members.filter(isShown);
  return members.length === 0 ? [] : { ...group, members, cover: isShown(group.cover) ? group.cover : members[0] };
});

/** The last decision in force. @type {(decisions: MadeDecision[]) => MadeDecision|undefined} */
export const lastDone = (decisions) => decisions.filter(({ undone }) => !undone).at(-1);

/** The decisions that `undo` takes back. @type {(decisions: MadeDecision[]) => MadeDecision[]} */
export function lastStep(decisions) {
  const done = decisions.filter(({ undone }) => !undone);
  return done.slice(done.map(({ continues }) => !continues).lastIndexOf(true));
}

/** The decisions that `redo` repeats. @type {(decisions: MadeDecision[]) => MadeDecision[]} */
export function nextStep(decisions) {
  const open = decisions.filter(({ redoable }) => redoable);
  const end = open.findIndex(({ continues }, i) => i > 0 && !continues);
  return end < 0 ? open : open.slice(0, end);
}
