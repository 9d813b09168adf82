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

/** A sentence for each count that is not 0. @param {Record<string, number>} counts */
const sentences = (counts) => Object.entries(counts).flatMap(([key, count]) => (count ? plural(`export.${key}`, count) : [])).join(" ");

/** @param {any} images @param {Set<string>} leftOut @param {() => void} onChange */
export function tickGrid(images, leftOut, onChange) {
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
  /** @type {{shots: string[][], twins: Set<string>}} */
  let known = { shots: [], twins: new Set() };
  const ticked = () => all.filter((id) => !leftOut.has(id));

  const name = input({ className: "input", type: "text", id: "export-title", value: title, autocomplete: "off",
    placeholder: t("export.untitled") });
  const first = kind === "gallery" && all.length > MANY ? "folder" : kind;
  const kinds = KINDS.map((value) => input({ type: "radio", name: "kind", value, checked: value === first, onchange: draw }));
  const chosen = () => kinds.find(({ checked }) => checked)?.value ?? first;
  const showsNames = input({ type: "checkbox" });
  const namesLine = element("label", { className: "check" }, showsNames, t("export.showNames"));
  const isOneFolder = Boolean(title) && !groups;
  const isNumbered = input({ type: "checkbox" });
  const numbersLine = element("label", { className: "check" }, isNumbered, t("export.numbered"));
  const warning = element("p", { className: "notice warn", role: "status", hidden: true });
  const about = element("p", { className: "hint" });
  const count = element("span", { className: "export-count", role: "status" });
  const submit = button("button primary", t("edit.export"), null, { type: "submit", disabled: true });
  const grid = tickGrid(images, leftOut, draw);
  const problem = problemLine();

  /** The ticked images that a gallery leaves out for a better file of the same shot. */
  function repeats() {
    const left = new Set(chosen() === "zip" ? [] : ticked());
    return new Set(known.shots.flatMap((shot) => shot.filter((id) => left.has(id)).slice(1)));
  }

  function draw() {
    const left = ticked();
    const nClips = chosen() === "gallery" ? left.filter((id) => images.get(id)?.duration).length : 0;
    warning.textContent = sentences({ strays: strays.filter((id) => leftOut.has(id)).length,
      twins: [...leftOut].filter((id) => known.twins.has(id)).length });
    warning.hidden = !warning.textContent;
    about.textContent = `${t(`export.about.${chosen()}`)} ${sentences({ stills: nClips, repeats: repeats().size })}`;
    numbersLine.hidden = chosen() !== "zip" || !isOneFolder;
    count.textContent = plural("export.ticked", all.length, { ticked: left.length });
    namesLine.hidden = chosen() === "zip";
    submit.toggleAttribute("disabled", left.length === 0 || grid.items.length === 0);
  }

  /** @param {Event} event */
  function onsubmit(event) {
    event.preventDefault();
    dialog.close();
    const given = name.value.trim();
    const dropped = new Set([...leftOut, ...repeats()]);
    progress.run(chosen(), collection, images, {
      title: given || (chosen() === "zip" ? undefined : t("export.untitled")),
      only: isWhole && leftOut.size === 0 ? undefined : ticked(),
      groups,
      folder: isOneFolder ? given || title : undefined,
      isNumbered: isNumbered.checked,
      sections: sections.map((section) => ({ ...section, ids: section.ids.filter((id) => !dropped.has(id)) }))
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
    about, namesLine, numbersLine,
    element("div", { className: "sheet-buttons" }, count, submit))], { className: "export" });
  draw();

  await problem.attempt(async () => {
    await (all.length > MANY ? collection.complete?.() : collection.loadImages?.(all));
    known = await collection.shots?.() ?? known;
    all = listAll();
    const listed = (/** @type {string} */ id) => ({ id, path: images.get(id)?.path ?? id,
      tags: images.get(id)?.record?.tags ?? collection.image(id)?.tags?.map((/** @type {{name: string}} */ tag) => tag.name) ?? [] });
    strays = straysAmong(sections.map((section) => section.ids.map(listed))).map(({ id }) => id);
    [...strays, ...all.filter((id) => known.twins.has(id))].forEach((id) => leftOut.add(id));
    grid.items = [...leftOut, ...ticked()]; // The unticked come first, right below the sentence about them.
    draw();
  });
}
