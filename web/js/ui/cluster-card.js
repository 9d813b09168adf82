// A group on the wall: its most typical picture large, different ones beside it, name and number.
// As a row, it has as many small pictures as fit.

import { t } from "../i18n.js";
import { button, element } from "./element.js";
import { keepFacesWhole } from "./face-crop.js";
import { icon } from "./icons.js";
import { picture } from "./picture.js";
import { renameGroup } from "./rename-field.js";

const TEXT_PX = 76; // below the pictures, with two lines for the name
const MOSAIC_PX = 240; // A narrower card has one square picture; css/wall.css has the same limit.
// The parts of a row, as in css/wall.css. A row narrower than `wide` has its name above the pictures.
const ROW_PX = { wide: 520, tick: 36, name: 200, line: 26, picture: 58 };

/** @param {number} width of a card in px */
export function cardHeight(width) {
  return Math.round((width < MOSAIC_PX ? width : width * 3 / 4) + TEXT_PX);
}

/** @param {number} width of a row in px */
export const rowHeight = (width) => ROW_PX.picture + (width < ROW_PX.wide ? ROW_PX.line : 0);

/** The images that fit into a group's row, its covers first. @param {number} width of the row in px */
export function rowCovers({ representatives, ids }, width) {
  const room = Math.floor((width - ROW_PX.tick - (width < ROW_PX.wide ? 0 : ROW_PX.name)) / ROW_PX.picture);
  return [...new Set([...representatives, ...ids.slice(0, room)])].slice(0, room);
}

/** What of a group is to be seen on its card; a card is made anew when it changes. */
export function cardVersion({ title, ids, representatives, pinned }, actions) {
  return JSON.stringify([title, actions.countOf(ids), representatives, pinned]);
}

/** Let the reader write another name on a card. */
export async function renameOnCard(card, key, actions) {
  const link = card.querySelector(".card-open");
  if (link && !link.hidden && !actions.collection.isReadOnly) {
    await renameGroup(link, key, actions);
  }
}

/** Documents and chats are marked, so that the first screen can blur them. */
function coverPicture(id, { collection, images }) {
  const image = images.get(id);
  const node = picture(image, { isCover: true });
  const group = collection.cluster(collection.clusterOf(id));
  const words = [(image?.record ?? collection.image(id))?.tags, group?.description, group && collection.themeOf(group)];
  node.classList.toggle("document", /document|screenshot|capturas? de/i.test(JSON.stringify(words)));
  const boxes = collection.boxesOf?.(id) ?? [];
  if (boxes.length > 0) {
    keepFacesWhole(node, image, boxes);
  }
  return node;
}

/**
 * What the cards of groups and of themes have in common.
 * @param {{title: string, covers: string[], lines: string[], place: object, rename: () => void}} face
 * @param {import("./actions.js").Actions} actions
 * @returns {HTMLElement}
 */
export function coverCard({ title, covers, lines, place, rename }, actions) {
  const mosaic = element("div", { className: `mosaic of-${covers.length}`, "aria-hidden": "true" },
    ...covers.map((id) => coverPicture(id, actions)));
  const link = element("a", { className: "card-open", draggable: false, title,
    href: actions.route.addressOf(place) }, title);
  return element("div", { className: "card", draggable: !actions.collection.isReadOnly }, mosaic,
    element("div", { className: "card-text" },
      element("h3", {}, link), ...lines.map((line) => element("p", { className: "hint" }, line)),
      button("icon-button card-rename edits", icon("pencil", 16), rename,
        { "aria-label": t("edit.renameGroup", { title }), title: t("edit.rename") })));
}

/**
 * @param {import("../collection/group.js").Group} group
 * @param {import("./actions.js").Actions} actions
 * @returns {HTMLElement}
 */
export function clusterCard({ key, ids, representatives, pinned, hidden }, actions) {
  const title = actions.titleOf(key);
  const facts = [actions.countOf(ids), pinned && t("kept.pinned"), hidden && t("kept.hidden")];
  const card = coverCard({ title, covers: representatives, lines: [facts.filter(Boolean).join(" · ")],
    place: { group: key }, rename: () => renameOnCard(card, key, actions) }, actions);
  card.append(button("tick", icon("check", 18), null, { role: "checkbox", "aria-checked": "false",
    "aria-label": t("edit.selectGroup", { title }) }));
  return card;
}
