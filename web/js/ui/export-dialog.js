// The one export dialog: it shows the folders or the photos that a file will have, and makes it.

import { criterionName } from "../collection/criterion.js";
import { OTHER_THEME } from "../collection/themes.js";
import { DATASET_KINDS } from "../export/export.js";
import { foldersOf } from "../export/folders.js";
import { screenshotsAmong, straysAmong } from "../export/strays.js";
import { plural, t } from "../i18n.js";
import { button, element } from "./element.js";
import { datasetOptions } from "./export-datasets.js";
import { icon } from "./icons.js";
import { picture } from "./picture.js";
import { ALONE } from "./route.js";
import { openSheet, problemLine } from "./sheet.js";
import { VirtualGrid } from "./virtual-grid.js";

const MAIN_KINDS = ["zip", "gallery", "csv"];
const PHOTO_KINDS = ["zip", "gallery", "folder"]; // They hold the photos, which can be unticked.
const GALLERY_KINDS = ["gallery", "folder"];
const MANY = 200; // With more images, the pictures of one file are too small for a large screen.
const FOLDER_PX = 48;

/**
 * What to export; without `ids` and `groups`, all that the collection shows.
 * @typedef {object} Scope
 * @property {string} [title] of the gallery and the file, which the user can change
 * @property {string[]} [ids] the images, in order. With a title, an archive has them in one folder of that name.
 * @property {string[]} [groups] the keys of whole groups: an archive then has their folders and videos
 * @property {"gallery"|"zip"} [kind] what is chosen at first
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

/** The folders of an archive, each with a photo and its count. @param {any} images */
function folderList(images) {
  const grid = new VirtualGrid();
  grid.configure({ minColumn: 280, gap: 4, rowHeight: () => FOLDER_PX, label: t("export.kind.zip"), key: ({ name }) => name,
    version: ({ ids }) => ids.length,
    render: ({ name, ids }) => element("div", { className: "export-folder", title: name }, picture(images.get(ids[0])),
      element("span", { className: "move-words" }, element("span", { className: "move-title" }, icon("folder", 16), name),
        element("span", { className: "hint" }, plural("wall.photos", ids.length)))) });
  return grid;
}

/**
 * A section for each group. Their `ids` are read again once the images' details are loaded, which sorts events by date.
 * @param {import("./actions.js").Actions} actions @param {string[]} keys @returns {import("../export/gallery.js").Section[]}
 */
const sectionsOf = (actions, keys) => keys.map((key) => ({
  title: key === ALONE ? OTHER_THEME[actions.collection.language] : actions.titleOf(key),
  get ids() {
    return actions.collection.cluster(key)?.hidden && !actions.collection.showsHidden ? [] : actions.idsOf(key) ?? [];
  },
}));

class ExportDialog {
  #collection;
  #images;
  #progress;
  #scope;
  #sections;
  /** @type {Set<string>} */
  #leftOut = new Set();
  /** @type {string[]} */
  #strays = [];
  /** @type {string[]} The screenshots beside the photos. An archive of groups keeps them, but a gallery is for sending. */
  #screenshots = [];
  #isForSending = false;
  /** @type {{shots: string[][], twins: Set<string>}} */
  #known = { shots: [], twins: new Set() };
  #draws = 0;
  #isLoaded = false;
  #name = input({ className: "input", type: "text", id: "export-title", autocomplete: "off", placeholder: t("export.untitled"),
    oninput: () => this.#draw() });
  #nameLine = element("div", { className: "field" }, element("label", { htmlFor: this.#name.id }, t("export.title")), this.#name);
  #showsNames = input({ type: "checkbox" });
  #isNumbered = input({ type: "checkbox", onchange: () => this.#draw() });
  #namesLine = element("label", { className: "check" }, this.#showsNames, t("export.showNames"));
  #warning = element("p", { className: "notice warn", role: "status", hidden: true });
  #about = element("p", { className: "hint" });
  #count = element("span", { className: "export-count", role: "status" });
  #submit = button("button primary", [icon("download", 18), t("edit.download")], null, { type: "submit", disabled: true });
  #problem = problemLine();
  #numbersLine;
  #folders;
  #grid;
  #photos;
  #dataset;
  #form;
  #dialog;

  /** @param {import("./actions.js").Actions} actions @param {import("./export-progress.js").ExportProgress} progress @param {Scope} scope */
  constructor(actions, progress, scope) {
    const { collection, images } = actions;
    const { title = "", ids, groups = ids ? undefined : [...collection.clusters.map((/** @type {{key: string}} */ { key }) => key), ALONE] } = scope;
    const isWhole = !ids && !scope.groups;
    this.#collection = collection;
    this.#images = images;
    this.#progress = progress;
    this.#scope = { isWhole, isOneFolder: Boolean(title && ids), title,
      groups: groups && isWhole ? [...groups, "null"] : groups }; // The videos that fit no event have the group null.
    this.#sections = groups ? sectionsOf(actions, groups) : [{ title, ids: ids ?? [] }];
    this.#name.value = title || (isWhole && collection.name) || "";
    this.#numbersLine = element("label", { className: "check" }, this.#isNumbered,
      t(this.#scope.isOneFolder ? "export.numbered" : collection.byEvent ? "export.datedFolders" : "export.numberedFolders"));
    this.#folders = folderList(images);
    this.#grid = tickGrid(images, this.#leftOut, () => this.#draw());
    this.#photos = /** @type {HTMLDetailsElement} */ (element("details", { className: "export-photos" },
      element("summary", {}, t("export.choosePhotos")), element("div", { className: "export-tiles" }, this.#grid)));
    this.#dataset = datasetOptions(collection, (kind) => this.#run(kind));
    this.#form = /** @type {HTMLFormElement} */ (element("form", { onsubmit: (/** @type {Event} */ event) => {
      event.preventDefault();
      this.#run(this.#kind);
    } }, this.#kinds(scope.kind ?? "zip"), this.#about, this.#nameLine,
    element("div", { className: "export-folders", tabIndex: 0, role: "group", "aria-label": t("export.kind.zip") }, this.#folders),
    this.#warning, this.#problem.node, this.#photos, this.#namesLine, this.#numbersLine, this.#dataset.node,
    element("div", { className: "sheet-buttons" }, this.#count, this.#submit)));
    const by = isWhole && collection.grouping ? criterionName(collection.grouping.settings) : title;
    this.#dialog = openSheet(by ? t("export.of", { title: by }) : t("edit.export"), [this.#form], { className: "export" });
    this.#draw();
    this.#problem.attempt(() => this.#load());
  }

  /** @param {string} wanted */
  #kinds(wanted) {
    const { canReview, address, byEvent } = this.#collection;
    const { isWhole } = this.#scope;
    const gallery = this.#all.length > MANY ? "folder" : "gallery";
    const main = MAIN_KINDS.map((kind) => (kind === "gallery" ? gallery : kind));
    const more = [gallery === "gallery" ? "folder" : "gallery", "json", ...(isWhole && canReview ? ["classifier"] : []),
      ...(isWhole && address && !byEvent ? DATASET_KINDS : [])];
    const onchange = () => {
      this.#photos.open ||= this.#kind !== "zip";
      this.#followKind();
      this.#draw();
    };
    const radios = (/** @type {string[]} */ kinds) => element("div", { className: "export-kinds" }, ...kinds.map((value) =>
      element("label", { className: "check" },
        input({ type: "radio", name: "kind", value, checked: value === (wanted === "gallery" ? gallery : wanted), onchange }), t(`export.kind.${value}`))));
    return element("div", { role: "radiogroup", "aria-label": t("export.as") }, radios(main),
      element("details", { className: "export-more" }, element("summary", {}, t("export.more")), radios(more)));
  }

  /** @returns {string} */
  get #kind() {
    return this.#form.kind.value;
  }

  get #all() {
    return this.#sections.flatMap((section) => section.ids);
  }

  get #ticked() {
    return PHOTO_KINDS.includes(this.#kind) ? this.#all.filter((id) => !this.#leftOut.has(id)) : this.#all;
  }

  /** The ticked images that a gallery leaves out for a better file of the same shot. */
  get #repeats() {
    const left = new Set(GALLERY_KINDS.includes(this.#kind) ? this.#ticked : []);
    return new Set(this.#known.shots.flatMap((shot) => shot.filter((id) => left.has(id)).slice(1)));
  }

  async #load() {
    const [collection, images] = [this.#collection, this.#images];
    await (this.#all.length > MANY ? collection.complete?.() : collection.loadImages?.(this.#all));
    this.#known = await collection.shots?.() ?? this.#known;
    const listed = (/** @type {string} */ id) => ({ id, path: images.get(id)?.path ?? id,
      tags: images.get(id)?.record?.tags ?? collection.image(id)?.tags?.map((/** @type {{name: string}} */ tag) => tag.name) ?? [] });
    const groups = this.#sections.map((section) => section.ids.map(listed));
    const strays = new Set(straysAmong(groups).map(({ id }) => id));
    this.#strays = [...strays];
    this.#screenshots = screenshotsAmong(groups.flat()).map(({ id }) => id).filter((id) => !strays.has(id) && !this.#known.twins.has(id));
    [...this.#strays, ...this.#all.filter((id) => this.#known.twins.has(id))].forEach((id) => this.#leftOut.add(id));
    this.#photos.open ||= this.#leftOut.size > 0 || this.#kind !== "zip" || this.#sections.length === 1;
    this.#isLoaded = true;
    this.#followKind();
    this.#draw();
  }

  /** Unticks the screenshots for a gallery, and ticks them again for another kind. */
  #followKind() {
    if (!this.#isLoaded) {
      return;
    }
    if (this.#isForSending !== GALLERY_KINDS.includes(this.#kind)) {
      this.#isForSending = !this.#isForSending;
      this.#screenshots.forEach((id) => (this.#isForSending ? this.#leftOut.add(id) : this.#leftOut.delete(id)));
    }
    this.#grid.items = [...new Set([...this.#leftOut, ...this.#all])]; // The unticked come first, right below the sentence about them.
    this.#grid.markAll();
  }

  #draw() {
    const [kind, ticked, leftOut] = [this.#kind, this.#ticked, this.#leftOut];
    const [isZip, hasPhotos, isDataset] = [kind === "zip", PHOTO_KINDS.includes(kind), DATASET_KINDS.includes(kind)];
    const nClips = kind === "gallery" ? ticked.filter((id) => this.#images.get(id)?.duration).length : 0;
    this.#warning.textContent = sentences({ strays: [...this.#strays, ...this.#screenshots].filter((id) => leftOut.has(id)).length,
      twins: [...leftOut].filter((id) => this.#known.twins.has(id)).length });
    this.#warning.hidden = !hasPhotos || !this.#warning.textContent;
    this.#about.textContent = `${t(`export.about.${kind}`)} ${sentences({ stills: nClips, repeats: this.#repeats.size })}`;
    this.#nameLine.hidden = isZip ? !this.#scope.isOneFolder : !hasPhotos;
    this.#numbersLine.hidden = /** @type {HTMLElement} */ (this.#folders.parentElement).hidden = !isZip;
    this.#namesLine.hidden = isZip || !hasPhotos;
    this.#photos.hidden = !hasPhotos;
    this.#dataset.node.hidden = !isDataset;
    this.#count.textContent = plural("export.ticked", this.#all.length, { ticked: ticked.length });
    this.#submit.toggleAttribute("disabled", ticked.length === 0 || !this.#isLoaded);
    if (isDataset) {
      this.#dataset.prepare();
    }
    if (isZip) {
      this.#drawFolders(ticked).catch(() => {}); // The export itself reports what the server refuses.
    }
  }

  /** What the functions of export/ need to name the folders. */
  get #naming() {
    const { isOneFolder, title } = this.#scope;
    return { folder: isOneFolder ? this.#name.value.trim() || title : undefined, isNumbered: this.#isNumbered.checked };
  }

  /** @param {string[]} ids */
  async #drawFolders(ids) {
    const turn = ++this.#draws;
    const folders = await foldersOf(this.#collection, ids, this.#naming);
    if (turn === this.#draws) {
      this.#folders.items = folders;
    }
  }

  /** @param {string} kind */
  #run(kind) {
    const { isWhole, groups } = this.#scope;
    const ticked = this.#ticked;
    const dropped = new Set([...this.#leftOut, ...this.#repeats]);
    this.#dialog.close();
    this.#progress.run(kind, this.#collection, this.#images, { ...this.#naming, groups, dataset: this.#dataset.options,
      title: this.#name.value.trim() || (GALLERY_KINDS.includes(kind) ? t("export.untitled") : undefined),
      only: isWhole && ticked.length === this.#all.length ? undefined : ticked,
      sections: this.#sections.map((section) => ({ ...section, ids: section.ids.filter((id) => !dropped.has(id)) }))
        .filter((section) => section.ids.length > 0),
      showsNames: this.#showsNames.checked });
  }
}

/** @type {(actions: import("./actions.js").Actions, progress: import("./export-progress.js").ExportProgress, scope: Scope) => unknown} */
export const openExport = (actions, progress, scope) => new ExportDialog(actions, progress, scope);
