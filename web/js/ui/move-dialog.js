// A dialog that asks for a group, a theme or an album: where something goes, or what it is merged with.

import { cleanThemeName } from "../collection/themes.js";
import { plural, t } from "../i18n.js";
import { likelyGroups } from "./drop-tray.js";
import { button, element } from "./element.js";
import { icon } from "./icons.js";
import { picture } from "./picture.js";
import { ALONE } from "./route.js";
import { openSheet } from "./sheet.js";
import { VirtualGrid } from "./virtual-grid.js";

const ROW_PX = 60;
const NEW = "new:"; // a key's prefix

/** The name that was typed for a new group or album, or null. */
export const newNameOf = (target) => (target.startsWith(NEW) ? target.slice(NEW.length) : null);

/** Without accents and capitals, for searching. */
const plain = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").toLocaleLowerCase();

/**
 * The rows that have every typed word, and one for a new name if `newWords` offers it and it is not `taken`. Enter takes the
 * first row, so only names that begin with the text come before the new one: "shirt" is not "T-shirts".
 */
function matchingOrNew(rows, title, taken, newWords, key = title) {
  const text = plain(title);
  const words = text.split(/\s+/);
  const having = (test) => rows.filter((row) => test(plain(row.title)));
  const isNew = newWords && title && !taken.some((name) => plain(name) === text);
  return [...new Set([...having((name) => name === text), ...having((name) => name.startsWith(text)),
    ...isNew ? [{ key, sign: "add", title: t(newWords, { title }) }] : [],
    ...having((name) => words.every((word) => ` ${name}`.includes(` ${word}`))),
    ...having((name) => words.every((word) => name.includes(word)))])];
}

/** The rows to choose from: new and alone first (for images), then the groups, likely ones first. */
function rowsFor(actions, { kind, keys }, images, { nearest, empty = [] } = {}) {
  const { collection } = actions;
  const row = ({ key, cover, ids }) =>
    ({ key, cover, title: actions.titleOf(key), count: ids.length });
  const groups = likelyGroups(collection, images, nearest).map(row);
  if (kind === "group") {
    return groups.filter(({ key }) => !keys.includes(key));
  }
  const isAlone = keys.every((id) => collection.clusterOf(id) === null);
  return [
    { key: "new", sign: "add", title: t("edit.newGroup") },
    ...(isAlone ? [] : [{ key: ALONE, sign: "alone", title: t("wall.alone") }]),
    ...groups,
    ...empty.map(({ id, name }) => ({ key: String(id), sign: "folder", title: name, count: 0 })),
  ];
}

function renderRow(actions, { key, sign, cover, title, count }, choose) {
  const face = sign ? element("span", { className: "picture sign" }, icon(sign, 24))
    : picture(actions.images.get(cover));
  return element("div", {}, button("move-row", [face, element("span", { className: "move-words" },
    element("span", { className: "move-title" }, title),
    count !== undefined && element("span", { className: "hint" }, plural("wall.photos", count)))],
  () => choose(key)));
}

/**
 * Ask for a group.
 * @param {import("./actions.js").Actions} actions
 * @param {{kind: 'image'|'group', keys: string[]}} what is to be moved or merged
 * @returns {Promise<string|null>} key of a group, "new", "unclustered" or a named new group (`newNameOf`); null: never mind
 */
export function askTarget(actions, { kind, keys }) {
  const words = plural(kind === "image" ? "edit.moveTitle" : "edit.mergeTitle", keys.length,
    { title: actions.titleOf(keys[0]) });
  const images = kind === "image" ? keys : keys.flatMap((key) => actions.idsOf(key));
  let rows = rowsFor(actions, { kind, keys }, images);
  const taken = actions.collection.clusters.map(({ key }) => actions.titleOf(key));
  const loading = actions.collection.targetsFor?.(images).then((targets) => {
    rows = rowsFor(actions, { kind, keys }, images, targets);
    taken.push(...rows.map(({ title }) => title));
  });
  const find = (typed) => matchingOrNew(rows, typed, taken, kind === "image" && "edit.create", NEW + typed);
  return ask(actions, words, find,
    { list: t("wall.groups"), search: t("edit.search"), none: t("edit.noneFound") }, loading);
}

/**
 * Offer to merge with the group that has this name already.
 * @param {string} title
 * @returns {Promise<boolean|null>} false: both are to have the name; null: never mind
 */
export function askToMerge(title, canShare = false) {
  const dialog = openSheet(t("edit.nameTaken", { title }), [element("p", { className: "sheet-buttons" },
    button("button", t(canShare ? "edit.keepBoth" : "edit.cancel"), () => dialog.close(canShare ? "share" : "")),
    button("button primary", t("edit.merge"), () => dialog.close("merge"), { autofocus: true }))]);
  return new Promise((resolve) => {
    dialog.addEventListener("close", () => resolve(dialog.returnValue ? dialog.returnValue === "merge" : null));
  });
}

/**
 * Ask for an album.
 * @param {import("../collection/kept-collection.js").KeptCollection} collection
 * @param {string} words the question
 * @param {string} title offered as a new album's name
 * @returns {Promise<number|string|null>} an album's id, or a new one's name, which may be ""; null: never mind
 */
export async function askAlbum({ albums, images }, words, title) {
  const rows = albums.map(({ id, name, cover, size }) => ({ key: String(id), title: name, count: size,
    ...(cover === null ? { sign: "album" } : { cover: String(cover) }) }));
  const taken = albums.map(({ name }) => name);
  const orNew = (some, name) => matchingOrNew(some, name, taken, "albums.newNamed", NEW + name);
  const find = (typed) => (typed ? orNew(rows, typed)
    : [...orNew([], title), { key: NEW, sign: "add", title: t("albums.newAsk") }, ...rows]);
  const key = await ask({ images }, words, find, { list: t("tabs.albums"), search: t("albums.search"), none: "" });
  return key === null ? null : newNameOf(key) ?? Number(key);
}

/**
 * Ask for a theme, or a new one.
 * @param {string} words the question
 * @param {string|null} except
 * @returns {Promise<string|null>} its name; null: never mind
 */
export function askTheme(actions, words, except) {
  const { themes } = actions.collection;
  const rows = themes.filter(({ name }) => name !== except)
    .map(({ name, size, groups }) => ({ key: name, title: name, cover: groups[0].cover, count: size }));
  const find = (typed) => matchingOrNew(rows, cleanThemeName(typed), themes.map(({ name }) => name), "themes.new");
  return ask(actions, words, find, { list: t("themes.title"), search: t("themes.search"), none: "" });
}

/**
 * Ask for a group by its name, or for a new one.
 * @param {HTMLElement} words the question
 * @param {string[]} classes
 * @returns {Promise<string|null>} null if the dialog was cancelled
 */
export function askClass(words, classes) {
  const rows = classes.map((name) => ({ key: name, title: name, sign: "folder" }));
  return ask(null, words, (typed) => matchingOrNew(rows, typed, classes, "edit.create"),
    { list: t("wall.groups"), search: t("review.search"), none: "" });
}

/** The dialog; `find` gives the rows for what was typed. They wait for `loading`, so as not to move under the pointer. */
function ask(actions, words, find, labels, loading) {
  const grid = new VirtualGrid();
  const field = element("input", { className: "input", type: "search", autocomplete: "off",
    placeholder: labels.search, "aria-label": labels.search, enterKeyHint: "done" });
  const none = element("p", { className: "hint move-none", hidden: true }, labels.none);
  const dialog = element("dialog", { className: "sheet move", "aria-labelledby": "move-title" });
  let answer;
  const choose = (key) => {
    dialog.close();
    answer(key); // The event "close" may come after the next key press.
  };
  grid.configure({ role: "list", label: labels.list, minColumn: Infinity, gap: 2,
    rowHeight: () => ROW_PX, key: (row) => row.key,
    render: (row) => renderRow(actions, row, choose) });
  const search = () => {
    const found = find(field.value.trim());
    none.hidden = found.length > 0;
    grid.items = found;
    list.scrollTop = 0;
  };
  const list = element("div", { className: "move-list" }, grid, none);
  field.addEventListener("input", search);
  field.addEventListener("keydown", async (event) => {
    const [first] = grid.items;
    if (event.key === "Enter" && !event.isComposing && field.value.trim() && first) {
      event.preventDefault();
      await loading;
      choose(grid.items[0].key);
    } else if (event.key === "ArrowDown" && first) {
      event.preventDefault();
      grid.focusItem(first.key);
    }
  });
  dialog.append(element("div", { className: "sheet-head" },
    element("h2", { id: "move-title" }, words),
    button("icon-button", icon("close"), () => dialog.close(),
      { "aria-label": t("edit.close"), title: t("edit.close") })), field, list);
  dialog.addEventListener("click", (event) => {
    if (event.target === dialog) {
      dialog.close(); // beside the sheet
    }
  });
  return new Promise((resolve) => {
    answer = resolve;
    dialog.addEventListener("close", () => {
      dialog.remove();
      resolve(null);
    });
    document.body.append(dialog);
    dialog.showModal();
    field.focus();
    loading ? loading.then(search) : search();
  });
}
