// Everything that can be done with photos and groups. The selection bar, the viewer, the heads of the views,
// their menus and the keys all come from this table.

import { addToAlbum } from "./albums/add-to-album.js";
import { askCorrection } from "./collection/correction-dialog.js";
import { ALONE } from "./route.js";

/**
 * What a view shows.
 * @typedef {object} Shown
 * @property {string[]} ids its photos, in order
 * @property {string} [title]
 * @property {string[]} [matches] the photos that the view stands for, if it also lists weak matches
 * @property {() => Promise<unknown>} [complete] loads the rest of a long list
 * @property {string} [group] the key of the group that is open
 * @property {number} [album] the id of the album that is open
 * @property {{id: number, facesIn: (ids: string[]) => number[]}} [person] the person who is open
 * @property {{kind: string, keys: string[]}} [focused] what keys act on while nothing is selected
 * @property {(key: string) => unknown} [rename] begins to rename a group
 */

/**
 * What an action acts on: the selection, the photo in the viewer, or the whole view.
 * @typedef {"selection"|"viewer"|"view"} Place
 * @typedef {{place: Place, ids: string[], groups: string[], shown: Shown, actions: Actions, collection: any}} Target
 *   `ids` includes the photos of `groups`. The collection may be a one-off result, which lacks some methods.
 * @typedef {import("./actions.js").Actions} Actions
 */

/**
 * @typedef {object} Action
 * @property {string} id
 * @property {string} words the key of its label
 * @property {Parameters<typeof import("./icons.js").icon>[0]} icon
 * @property {string} [key] as shortcuts.js names it; the first action that applies takes it
 * @property {Place[]} places
 * @property {boolean} [edits] whether it needs write access
 * @property {(target: Target) => unknown} [applies]
 * @property {(target: Target) => boolean} [isOn] for a switch
 * @property {string} [offWords] the label of a switch that is on
 * @property {(target: Target, isOn: boolean) => unknown} run
 */

/** @type {Place[]} */
const PHOTOS = ["selection", "viewer"];
/** @type {Place[]} */
const LISTS = ["selection", "view"];
/** @type {Place[]} */
const EVERYWHERE = ["selection", "viewer", "view"];

/** @param {Target} target */
const isPhotos = ({ groups }) => groups.length === 0;

/** A suggestion is shown with an album without being in it. @param {Target} target */
const isInAlbum = ({ shown, ids }) => shown.album && shown.ids.includes(ids[0]);

/** Clear the selection that an action has dealt with. @param {Target} target */
const release = ({ place, actions }) => place === "selection" && actions.selection.clear();

/** A switch that pins or hides groups. @type {(kind: "pin"|"hide", member: string) => Action} */
const groupSwitch = (kind, member) => ({
  id: `${kind}-groups`, words: `kept.${kind}`, offWords: `kept.un${kind}`, icon: kind, places: LISTS, edits: true,
  applies: ({ groups, collection }) => groups.length > 0 && collection.mark,
  isOn: ({ groups, collection }) => groups.every((key) => collection.cluster(key)?.[member]),
  run: (target, isOn) => {
    release(target);
    target.collection.mark(target.groups, kind, !isOn);
  },
});

/**
 * An action that gives photos another place in the open album.
 * @param {Pick<Action, "id"|"words"|"icon"|"key">} face
 * @param {(first: number, last: number, size: number) => number} indexOf from the indices of the first and last
 *   photo, the index of the photo to put them before
 * @returns {Action}
 */
const reordering = (face, indexOf) => ({ ...face, places: ["selection"], edits: true,
  applies: ({ shown, ids }) => shown.album && ids.length < shown.ids.length,
  run: ({ shown, ids, collection }) => {
    const moving = inViewOrder(ids, shown);
    const [first, last] = [moving[0], moving[moving.length - 1]].map((id) => shown.ids.indexOf(id));
    const before = shown.ids[indexOf(first, last, shown.ids.length)];
    return moving.includes(before) || collection.moveInAlbum(shown.album, moving, before);
  },
});

/** Photos in the order of the view, not of the clicks. @type {(ids: string[], shown: Shown) => string[]} */
export function inViewOrder(ids, shown) {
  const wanted = new Set(ids);
  return [...new Set([...shown.ids.filter((id) => wanted.has(id)), ...ids])];
}

/** An event is in order of time only once its dates have loaded, so the server is asked. @param {Target} target */
async function inAlbumOrder({ ids, groups, shown, collection }) {
  const ordered = inViewOrder(ids, shown);
  return groups.length > 0 && collection.byEvent && collection.byDate
    ? collection.byDate(ordered, "oldest").catch(() => ordered) : ordered;
}

/** @param {Target} target */
function useAsCover({ ids, shown, collection }) {
  if (shown.album) { // An album's cover is its first photo.
    return collection.moveInAlbum(shown.album, ids, shown.ids[0]);
  }
  return shown.person ? collection.correctPerson("cover", shown.person.id, shown.person.facesIn(ids))
    : collection.setCover(ids[0]);
}

/** @param {Target} target */
function canBeCover({ ids: [id, other], shown, collection }) {
  const group = collection.setCover && collection.cluster(collection.clusterOf(id));
  return !other && (shown.album ? shown.ids.indexOf(id) > 0 : shown.person ?? (group && group.cover !== id));
}

/** The title of what is acted on, if it has one. @param {Target} target */
export function titleOf({ place, groups, shown, actions }) {
  return groups.length === 1 ? actions.titleOf(groups[0]) : place === "view" ? shown.title : undefined;
}

/** Most wanted first: those for which a bar has no room go into its menu. @type {Action[]} */
export const ACTIONS = [
  { id: "merge", words: "edit.merge", icon: "merge", key: "m", places: LISTS, edits: true,
    applies: ({ groups }) => groups.length > 1,
    run: ({ actions, groups }) => actions.merge(groups) },
  { id: "album", words: "albums.add", icon: "album", key: "a", places: EVERYWHERE, edits: true,
    applies: ({ collection, actions, place, shown }) => (collection.albums || actions.save) && !(place === "view" && shown.album),
    run: async (target) => await addToAlbum(target.actions, await inAlbumOrder(target), titleOf(target)) && release(target) },
  { id: "rename", words: "edit.rename", icon: "pencil", key: "F2", places: LISTS, edits: true,
    applies: ({ groups }) => groups.length === 1,
    run: ({ shown, groups }) => shown.rename?.(groups[0]) },
  { id: "merge-with", words: "edit.mergeWith", icon: "merge", key: "m", places: LISTS, edits: true,
    applies: ({ groups, collection }) => groups.length === 1 && collection.clusters.length > 1,
    run: ({ actions, groups }) => actions.askMerge(groups) },
  { id: "theme", words: "themes.moveTo", icon: "move", key: "t", places: LISTS, edits: true,
    applies: ({ groups, collection }) => groups.length > 0 && collection.hasThemes,
    run: ({ actions, groups }) => actions.askMoveToTheme(groups) },
  groupSwitch("pin", "pinned"),
  groupSwitch("hide", "hidden"),
  { id: "favourite", words: "lightbox.favourite", icon: "heart", key: "f", places: PHOTOS, edits: true,
    applies: (target) => isPhotos(target) && target.collection.toggleFavourite,
    isOn: ({ ids, collection }) => ids.every((id) => collection.isFavourite(id)),
    run: (target) => {
      release(target);
      target.collection.toggleFavourite(target.ids);
    } },
  { id: "remove", words: "albums.remove", icon: "remove", key: "Delete", places: PHOTOS, edits: true,
    applies: isInAlbum,
    run: (target) => {
      release(target);
      target.collection.removeFromAlbum(target.shown.album, target.ids);
    } },
  { id: "not-person", words: "people.remove", icon: "remove", key: "Delete", places: PHOTOS, edits: true,
    applies: ({ shown }) => shown.person,
    run: ({ shown: { person }, ids, collection }) => collection.correctPerson("remove", person?.id, person?.facesIn(ids)) },
  { id: "hide", words: "kept.hide", offWords: "kept.unhide", icon: "hide", key: "h", places: PHOTOS, edits: true,
    applies: (target) => isPhotos(target) && target.collection.hide,
    isOn: ({ ids, collection }) => ids.every((id) => collection.isHidden(id)),
    run: (target, isOn) => {
      release(target);
      target.collection.hide(target.ids, !isOn);
    } },
  { id: "export", words: "edit.export", icon: "download", places: LISTS,
    run: (target) => target.actions.dock.export(target) },
  { id: "move", words: "edit.moveTo", icon: "move", key: "m", places: PHOTOS, edits: true,
    applies: isPhotos,
    run: ({ actions, ids }) => actions.askMove(ids) },
  { id: "original", words: "lightbox.download", icon: "download", places: ["viewer"],
    run: ({ actions, ids }) => actions.dock.downloadOriginal(ids[0]) },
  { id: "slideshow", words: "lightbox.play", icon: "play", key: "s", places: LISTS,
    applies: ({ ids }) => ids.length > 1,
    run: ({ actions, ids, shown }) => actions.dock.playSlideshow(inViewOrder(ids, shown)) },
  { id: "similar", words: "find.moreLikeThis", icon: "alike", places: EVERYWHERE,
    applies: ({ ids, groups, place, collection }) => collection.address
      && (groups.length === 1 || (ids.length === 1 && place !== "view")),
    run: ({ ids, groups, collection }) =>
      location.assign(`#${collection.address}/search?like=${collection.cluster(groups[0])?.representatives ?? ids[0]}`) },
  { id: "correct", words: "correct.open", icon: "calendar", places: EVERYWHERE, edits: true,
    applies: ({ collection }) => collection.correct,
    run: ({ collection, ids }) => askCorrection(collection, ids) },
  { id: "cover", words: "kept.setCover", icon: "image", places: PHOTOS, edits: true,
    applies: (target) => isPhotos(target) && canBeCover(target),
    run: useAsCover },
  reordering({ id: "earlier", words: "albums.earlier", icon: "left", key: "[" }, (first) => Math.max(0, first - 1)),
  reordering({ id: "later", words: "albums.later", icon: "right", key: "]" }, (_first, last) => last + 2),
  reordering({ id: "last", words: "albums.last", icon: "arrow" }, (_first, _last, size) => size),
  { id: "new-group", words: "edit.newGroup", icon: "add", key: "n", places: PHOTOS, edits: true,
    applies: isPhotos,
    run: ({ actions, ids }) => actions.move(ids, "new") },
  { id: "ungroup", words: "edit.putAlone", icon: "alone", key: "Delete", places: PHOTOS, edits: true,
    applies: (target) => isPhotos(target) && target.ids.some((id) => target.collection.clusterOf(id) !== null),
    run: ({ actions, ids }) => actions.move(ids, ALONE) },
  { id: "rename-theme", words: "themes.rename", icon: "pencil", places: LISTS, edits: true,
    applies: ({ groups, collection }) => groups.length > 0 && collection.hasThemes,
    run: ({ actions, groups, collection }) => actions.askRenameTheme(collection.themeOf(collection.cluster(groups[0]))) },
  { id: "select-all", words: "cluster.selectAll", icon: "check", key: "Ctrl+a", places: LISTS,
    applies: ({ shown }) => shown.ids.length > 0,
    run: ({ actions }) => actions.selectAll() },
];

/**
 * @param {Actions} actions
 * @param {Place} place
 * @param {{kind: string|null, keys: string[]}} [what] photos or groups; without it, the whole view
 * @returns {Target}
 */
export function targetOf(actions, place, what) {
  const { collection } = actions;
  const shown = actions.shown();
  const groups = what ? (what.kind === "group" ? what.keys : []) : shown.group ? [shown.group] : [];
  const ids = what?.kind === "group" ? groups.flatMap((key) => actions.idsOf(key) ?? []) : what?.keys ?? shown.matches ?? shown.ids;
  return { place, ids, groups, shown, actions, collection };
}

/** @param {Target} target */
export const actionsFor = (target) => (target.ids.length === 0 ? [] : ACTIONS.filter(({ places, edits, applies }) =>
  places.includes(target.place) && (target.actions.canEdit || !edits) && (!applies || applies(target))));

/** @param {Action} action @param {Target} target */
export async function perform(action, target) {
  if (target.place === "view" && target.shown.complete) {
    await target.shown.complete();
    return action.run(targetOf(target.actions, "view"), false);
  }
  return action.run(target, action.isOn?.(target) ?? false);
}

/**
 * Perform the action of a key, for the first target that has one.
 * @param {string} key @param {Target[]} targets
 * @returns {boolean} whether there was one
 */
export function performKey(key, targets) {
  return targets.some((target) => {
    const action = actionsFor(target).find((one) => one.key === key);
    return action && Boolean(perform(action, target));
  });
}
