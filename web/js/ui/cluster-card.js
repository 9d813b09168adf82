// A group on the wall: its most typical picture large, different ones beside it, name and number.
// As a row, it has all its photos.

import { t } from "../i18n.js";
import { button, element } from "./element.js";
import { keepFacesWhole } from "./face-crop.js";
import { FlowLayout, justified, LEAST_SCALE } from "./flow-layout.js";
import { icon } from "./icons.js";
import { PHOTO_GAP_PX, photoGrid, shapedHeight, shapesOf } from "./photo-grid.js";
import { picture } from "./picture.js";
import { renameGroup } from "./rename-field.js";

const TEXT_PX = 76; // below the pictures, with two lines for the name
const MOSAIC_PX = 240; // A narrower card has one square picture; css/wall.css has the same limit.
const ROW_NAME_PX = 36; // above the photos, as in css/wall.css
const MIN_ROW_PX = 280; // room for the name

/** @param {number} width of a card in px */
export function cardHeight(width) {
  return Math.round((width < MOSAIC_PX ? width : width * 3 / 4) + TEXT_PX);
}

/** The size of a group's row in px. A short one is only as wide as its photos, and shrinks to half of the room if it can. */
export function rowSize({ ids }, collection, { width: room, gap: between }) {
  const shapes = shapesOf(collection, ids);
  const [gap, height] = [PHOTO_GAP_PX, shapedHeight()];
  const natural = Math.max(MIN_ROW_PX, Math.ceil(shapes.reduce((sum, shape) => sum + shape * height + gap, 0)));
  const half = Math.floor((room - between) / 2);
  const width = Math.min(natural, half >= MIN_ROW_PX && natural * LEAST_SCALE + gap * ids.length <= half ? half : room);
  const lines = new FlowLayout({ count: ids.length, width, gap, lineFrom: justified(shapes, { width, gap, height }) });
  return { width, height: ROW_NAME_PX + lines.height - gap };
}

/** A card is rendered again when this changes. A row updates its photos by itself. */
export const cardVersion = ({ title, representatives }, { inRows }) => JSON.stringify([title, inRows || representatives]);

/** Let the reader write another name on a card. */
export async function renameOnCard(card, key, actions) {
  const link = card.querySelector(".card-open");
  if (link && !link.hidden && !actions.collection.isReadOnly) {
    await renameGroup(link, key, actions);
  }
}

/** Documents and chats are marked, so that the first screen can blur them. */
function markedPicture(id, { collection, images }, how) {
  const image = images.get(id);
  const node = picture(image, how);
  const group = collection.cluster(collection.clusterOf(id));
  const words = [(image?.record ?? collection.image(id))?.tags, group?.description, group && collection.themeOf(group)];
  node.classList.toggle("document", /document|screenshot|capturas? de/i.test(JSON.stringify(words)));
  return node;
}

function coverPicture(id, actions) {
  const node = markedPicture(id, actions, { isCover: true });
  const boxes = actions.collection.boxesOf?.(id) ?? [];
  if (boxes.length > 0) {
    keepFacesWhole(node, actions.images.get(id), boxes);
  }
  return node;
}

/**
 * @param {import("../collection/group.js").Group} group
 * @param {import("./actions.js").Actions} actions
 * @returns {HTMLElement} for `updateCard` to fill in
 */
export function clusterCard({ key, representatives: covers }, actions) {
  const { collection, route, inRows } = actions;
  const title = actions.titleOf(key);
  const card = element("div", { className: "card", draggable: !collection.isReadOnly },
    !inRows && element("div", { className: `mosaic of-${covers.length}`, "aria-hidden": "true" },
      ...covers.map((id) => coverPicture(id, actions))),
    element("div", { className: "card-text" },
      element("h3", {}, element("a", { className: "card-open", draggable: false, title, href: route.addressOf({ group: key }) }, title)),
      element("p", { className: "hint" }),
      button("icon-button card-rename edits", icon("pencil", 16), () => renameOnCard(card, key, actions),
        { "aria-label": t("edit.renameGroup", { title }), title: t("edit.rename") })),
    button("tick", icon("check", 18), null, { role: "checkbox", "aria-label": t("edit.selectGroup", { title }) }),
    inRows && photoGrid(actions, { keepsShapes: true, isNested: true, pictureOf: (id) => markedPicture(id, actions), open: (image) => route.go({ image }) }));
  card.querySelector(".photos")?.setAttribute("aria-label", title);
  return card;
}

/** Write what can change while a card stays in the page. */
export function updateCard(card, group, actions) {
  const { key, ids, pinned, hidden } = group;
  const { selection } = actions;
  const isSelected = selection.kind === "group" && selection.has(key);
  card.classList.toggle("selected", isSelected);
  card.querySelector(":scope > .tick").ariaChecked = isSelected;
  card.querySelector(".hint").textContent = [actions.countOf(ids), pinned && t("kept.pinned"), hidden && t("kept.hidden")]
    .filter(Boolean).join(" · ");
  card.querySelector(".card-open").ariaDescription = actions.headingOf(group);
  card.querySelector(".photos")?.markAll();
}
