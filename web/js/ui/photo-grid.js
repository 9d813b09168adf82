// A virtual grid of photos that can be opened, selected and dragged.

import { t } from "../i18n.js";
import { dragFrom } from "./drag.js";
import { element } from "./element.js";
import { justified } from "./flow-layout.js";
import { icon } from "./icons.js";
import { picture } from "./picture.js";
import { selectIn } from "./selection.js";
import { VirtualGrid } from "./virtual-grid.js";

const CAPTION_PX = 43; // two lines

/** Three a row on a phone, larger where there is room. */
function leastColumn(width) {
  return width < 480 ? 92 : width < 900 ? 132 : width < 1600 ? 158 : 184;
}

export const PHOTO_GAP_PX = 4;
const USUAL_SHAPE = 4 / 3; // until a photo's size is known
const MAX_SHAPE = 5; // Longer panoramas and screenshots are cropped.

/** The height of photos that keep their shapes. It follows the window, so that narrow rows agree with wide ones. */
export const shapedHeight = () => (innerWidth < 480 ? 88 : innerWidth < 900 ? 112 : innerWidth < 1600 ? 124 : 160);

/** Width by height of each photo. */
export const shapesOf = (collection, ids) => ids.map((id) => {
  const { width, height } = collection.recordOf(id) ?? {};
  return Math.max(1 / MAX_SHAPE, Math.min(MAX_SHAPE, width / height || USUAL_SHAPE));
});

/** The photo that has the focus, as a selection of one. @param {VirtualGrid} [grid] */
export const focusedIn = (grid) => (grid?.contains(document.activeElement) ? { kind: "image", keys: [String(grid.current)] } : undefined);

/**
 * @param {import("./actions.js").Actions} actions
 * @param {{open: (id: string) => void, captions?: boolean, maxRows?: number, keepsShapes?: boolean, isNested?: boolean,
 *   describe?: (id: string) => string, pictureOf?: (id: string) => HTMLElement}} how
 *   captions: a few words below each photo; describe: what screen readers say in its place;
 *   isNested: it comes and goes with a cell of another grid, whose `mark` must call its `markAll`
 * @returns {VirtualGrid} its items are ids
 */
export function photoGrid(actions, { open, captions = false, maxRows, keepsShapes = false, isNested = false, describe,
  pictureOf = (id) => picture(actions.images.get(id)) }) {
  const { selection } = actions;
  const grid = new VirtualGrid();
  const caption = (id) => (captions ? actions.captionOf(id) : "");
  const noteOf = (id) => (actions.collection.isAside?.(id) ? t("cleanUp.isAside") : ""); // Only albums list such photos.
  const nameOf = (id) =>
    [actions.images.get(id)?.path ?? id, (describe ?? caption)(id), noteOf(id)].filter(Boolean).join(", ");
  grid.className = keepsShapes ? "photos shaped" : "photos";
  grid.configure({
    role: "listbox",
    minColumn: leastColumn,
    gap: PHOTO_GAP_PX,
    maxRows,
    flow: keepsShapes ? (ids, width) => justified(shapesOf(actions.collection, ids),
      { width, gap: PHOTO_GAP_PX, height: shapedHeight(), below: captions ? CAPTION_PX : 0 }) : null,
    rowHeight: (width) => width + (captions ? CAPTION_PX : 0),
    key: (id) => id,
    version: caption,
    render: (id) => element("div",
      { className: "photo", draggable: actions.canEdit },
      pictureOf(id),
      element("span", { className: "tick", "aria-hidden": "true" }, icon("check", 18)),
      captions && element("span", { className: "caption two-lines", title: caption(id) }, caption(id))),
    mark: (cell, id) => {
      const selected = selection.kind === "image" && selection.has(id);
      cell.classList.toggle("selected", selected);
      cell.setAttribute("aria-selected", selected);
      cell.dataset.note = noteOf(id);
      cell.setAttribute("aria-label", nameOf(id)); // it may have become known since
    },
  });
  grid.setAttribute("aria-multiselectable", "true");
  grid.setAttribute("aria-label", t("cluster.photos"));
  selectIn(grid, { kind: "image", selection, order: () => grid.items, open });
  dragFrom(grid, { kind: "image", selection });
  if (!isNested) {
    selection.addEventListener("change", () => grid.markAll());
  }
  return grid;
}
