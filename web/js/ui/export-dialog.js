// SPDX-License-Identifier: Apache-2.0
// Shows what an export will contain, and makes a gallery or a ZIP archive of the ticked images.

import { straysAmong } from "../export/strays.js";
import { plural, t } from "../i18n.js";
import { button, element } from "./element.js";
import { picture } from "./picture.js";
import { openSheet, problemLine } from "./sheet.js";
import { VirtualGrid } from "./virtual-grid.js";

const KINDS = ["gallery", "folder", "zip"];
const MANY = 200; // With more images, the pictures of one file are too small for a large screen.

/**
 * @typedef {object} ExportContext
 * @property {any} collection a saved collection (kept-collection.js) or a one-off result
 * @property {import("./export-menu.js").ExportProgress} progress the bar in the view's dock
 * @property {any} [images] the collection's image store; a saved collection has its own
 * @property {string} [title] of the gallery and the file, which the user can change
 * @property {string[]} [ids] the images, in order
 * @property {import("../export/gallery.js").Section[]} [sections] instead of `ids`: several lists with headings.
 *   Their `ids` are read again once the images' details are loaded, so a getter can sort them by date.
 * @property {"gallery"|"zip"} [kind] what is chosen at first
 * @property {string[]} [groups] for whole groups, their keys: an archive then has their folders and videos.
 *   Otherwise an archive with a title has one folder of that name.
 * @property {boolean} [isWhole] the images are all that the collection shows
 */

/** @type {(properties: object) => HTMLInputElement} */
const input = (properties) => /** @type {HTMLInputElement} */ (element("input", properties));

/** @param {any} images @param {Set<string>} leftOut @param {() => void} onChange */
function tickGrid(images, leftOut, onChange) {
  const grid = new VirtualGrid();
  grid.configure({
    minColumn: 84,
    gap: 4,
    label: t("export.contents"),
    render: (id) => element("div", {}, element("label", { className: "export-tile", title: images.get(id)?.path ?? id },
      picture(images.get(id)),
      input({ type: "checkbox", "aria-label": images.get(id)?.path ?? id, onchange: () => {
        if (!leftOut.delete(id)) {
          leftOut.add(id);
        }
        onChange();
      } }))),
    mark: (cell, id) => {
      /** @type {HTMLInputElement} */ (cell.querySelector("input")).checked = !leftOut.has(id);
    },
  });
  return grid;
}

/**
 * Preview and export any titled, ordered list of images: a group, event, album, person or selection.
 * For example: `openExport({ collection, progress, title: album.name, ids: album.images.map(String) })`.
 * @param {ExportContext} context
 */
export async function openExport({ collection, progress, images = collection.images, title = "", ids = [],
  sections = [{ title, ids }], kind = "gallery", groups, isWhole = false }) {
  const listAll = () => sections.flatMap((section) => section.ids);
  let all = listAll();
  /** @type {Set<string>} */
  const leftOut = new Set();
  /** @type {string[]} */
  let strays = [];
  const ticked = () => all.filter((id) => !leftOut.has(id));

  const name = input({ className: "input", type: "text", id: "export-title", value: title, autocomplete: "off",
    placeholder: t("export.untitled") });
  const first = kind === "gallery" && all.length > MANY ? "folder" : kind;
  const kinds = KINDS.map((value) => input({ type: "radio", name: "kind", value, checked: value === first, onchange: draw }));
  const chosen = () => kinds.find(({ checked }) => checked)?.value ?? first;
  const showsNames = input({ type: "checkbox" });
  const namesLine = element("label", { className: "check" }, showsNames, t("export.showNames"));
  const warning = element("p", { className: "notice warn", role: "status", hidden: true });
  const about = element("p", { className: "hint" });
  const count = element("span", { className: "export-count", role: "status" });
  const submit = button("button primary", t("edit.export"), null, { type: "submit", disabled: true });
  const grid = tickGrid(images, leftOut, draw);
  const problem = problemLine();

  function draw() {
    const left = ticked();
    const nStrays = strays.filter((id) => leftOut.has(id)).length;
    const nClips = chosen() === "gallery" ? left.filter((id) => images.get(id)?.duration).length : 0;
    warning.textContent = plural("export.strays", nStrays);
    warning.hidden = nStrays === 0;
    about.textContent = `${t(`export.about.${chosen()}`)} ${nClips > 0 ? plural("export.stills", nClips) : ""}`;
    count.textContent = plural("export.ticked", all.length, { ticked: left.length });
    namesLine.hidden = chosen() === "zip";
    submit.toggleAttribute("disabled", left.length === 0 || grid.items.length === 0);
  }

  /** @param {Event} event */
  function onsubmit(event) {
    event.preventDefault();
    dialog.close();
    const given = name.value.trim();
    progress.run(chosen(), collection, images, {
      title: given || (chosen() === "zip" ? undefined : t("export.untitled")),
      only: isWhole && leftOut.size === 0 ? undefined : ticked(),
      groups,
      folder: title && !groups ? given || title : undefined,
      sections: sections.map((section) => ({ ...section, ids: section.ids.filter((id) => !leftOut.has(id)) }))
        .filter((section) => section.ids.length > 0),
      showsNames: showsNames.checked,
    });
  }

  const dialog = openSheet(t("edit.export"), [element("form", { onsubmit },
    element("div", { className: "field" }, element("label", { htmlFor: name.id }, t("export.title")), name),
    warning, problem.node,
    element("div", { className: "export-tiles" }, grid),
    element("div", { className: "export-kinds", role: "radiogroup", "aria-label": t("export.as") },
      ...kinds.map((radio) => element("label", { className: "check" }, radio, t(`export.kind.${radio.value}`)))),
    about, namesLine,
    element("div", { className: "sheet-buttons" }, count, submit))], { className: "export" });
  draw();

  await problem.attempt(async () => {
    await (all.length > MANY ? collection.complete?.() : collection.loadImages?.(all));
    all = listAll();
    const listed = (/** @type {string} */ id) => ({ id, path: images.get(id)?.path ?? id,
      tags: images.get(id)?.record?.tags ?? collection.image(id)?.tags?.map((/** @type {{name: string}} */ tag) => tag.name) ?? [] });
    strays = straysAmong(sections.map((section) => section.ids.map(listed))).map(({ id }) => id);
    strays.forEach((id) => leftOut.add(id));
    grid.items = [...strays, ...ticked()]; // The strays come first, right below the sentence about them.
    draw();
  });
}
