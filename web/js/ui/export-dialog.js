// The one export dialog: it shows the folders or the photos that a file will have, and makes it.

import { criterionName } from "../collection/criterion.js";
import { OTHER_THEME } from "../collection/themes.js";
import { byReason, DATASET_KINDS, exportContents, GALLERY_KINDS, knownAbout, NOTHING_KNOWN } from "../export/contents.js";
import { foldersOf } from "../export/folders.js";
import { plural, t } from "../i18n.js";
import { button, element, refill } from "./element.js";
import { datasetOptions } from "./export-datasets.js";
import { namesText } from "./export-progress.js";
import { icon } from "./icons.js";
import { picture } from "./picture.js";
import { ALONE } from "./route.js";
import { openSheet, problemLine } from "./sheet.js";
import { VirtualGrid } from "./virtual-grid.js";

const MAIN_KINDS = ["zip", "gallery", "csv"];
const PRIVATE = ["hidden", "twins", "aside"]; // The page may not show these, so they get no tile until they are asked for.
const MANY = 200; // With more images, the pictures of one file are too small for a large screen.
const FOLDER_PX = 48;

/**
 * What to export; without `ids` and `groups`, all that the collection shows.
 * @typedef {object} Scope
 * @property {string} [title] of the gallery and the file, which the user can change
 * @property {string[]} [ids] the images, in order. With a title, an archive has them in one folder of that name.
 * @property {string[]} [groups] the keys of whole groups: an archive then has their folders and videos
 * @property {number} [album] the album whose images `ids` are
 * @property {boolean} [isSelection]
 * @property {"gallery"|"zip"} [kind] what is chosen at first
 */

/** @type {(properties: object) => HTMLInputElement} */
const input = (properties) => /** @type {HTMLInputElement} */ (element("input", properties));

/** @param {any} images @param {Set<string>} leftOut @param {(id: string) => void} onChange */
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
        onChange(id);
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
 * A section for each group, with the photos that the page leaves out of it at the end.
 * @param {import("./actions.js").Actions} actions @param {string[]} [keys] without them, all groups
 * @returns {import("../export/contents.js").Section[]}
 */
function sectionsOf(actions, keys) {
  const { collection } = actions;
  /** @type {{clusters: import("../collection/group.js").Group[], unclustered: string[]}} */
  const { clusters, unclustered } = collection.showing?.(collection.withheld) ?? collection;
  const groups = new Map(clusters.map((group) => [group.key, group]));
  return (keys ?? [...groups.keys(), ALONE]).map((key) => ({ key,
    title: key === ALONE ? OTHER_THEME[collection.language] : actions.idsOf(key) ? actions.titleOf(key) : groups.get(key)?.title ?? "",
    ids: [...new Set([...actions.idsOf(key) ?? [], ...(key === ALONE ? unclustered : groups.get(key)?.ids ?? [])])] }));
}

class ExportDialog {
  #actions;
  #collection;
  #images;
  #progress;
  #scope;
  /** @type {import("../export/contents.js").Section[]} */
  #sections = [];
  /** @type {string[]} */
  #hiddenInAlbum = [];
  /** @type {Map<string, import("../export/contents.js").Reason>} */
  #choices = new Map();
  #known = NOTHING_KNOWN;
  /** @type {import("../export/contents.js").Contents} */
  #contents = { ids: [], leftOut: new Map(), unreadable: [] };
  /** @type {Set<string>} */
  #unticked = new Set();
  #loads = 0;
  #draws = 0;
  #isLoaded = false;
  #name = input({ className: "input", type: "text", id: "export-title", autocomplete: "off", placeholder: t("export.untitled"),
    oninput: () => this.#draw() });
  #nameLine = element("div", { className: "field" }, element("label", { htmlFor: this.#name.id }, t("export.title")), this.#name);
  #showsNames = input({ type: "checkbox" });
  #isNumbered = input({ type: "checkbox", onchange: () => this.#draw() });
  #namesLine = element("label", { className: "check" }, this.#showsNames, t("export.showNames"));
  #leftOut = element("div", { className: "notice warn export-left-out", role: "status", hidden: true });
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
    const { title = "", ids } = scope;
    const isWhole = !ids && !scope.groups;
    this.#actions = actions;
    this.#collection = collection;
    this.#images = images;
    this.#progress = progress;
    this.#scope = { ...scope, isWhole, isOneFolder: Boolean(title && ids), title };
    this.#readSections();
    this.#name.value = title || (isWhole && collection.name) || "";
    this.#numbersLine = element("label", { className: "check" }, this.#isNumbered,
      t(this.#scope.isOneFolder ? "export.numbered" : collection.byEvent ? "export.datedFolders" : "export.numberedFolders"));
    this.#folders = folderList(images);
    this.#grid = tickGrid(images, this.#unticked, (id) => this.#toggle(id));
    this.#photos = /** @type {HTMLDetailsElement} */ (element("details", { className: "export-photos" },
      element("summary", {}, t("export.choosePhotos")), element("div", { className: "export-tiles" }, this.#grid)));
    this.#dataset = datasetOptions(collection, (kind) => this.#run(kind), () => this.#loadAnew());
    this.#form = /** @type {HTMLFormElement} */ (element("form", { onsubmit: (/** @type {Event} */ event) => {
      event.preventDefault();
      this.#run(this.#kind);
    } }, this.#kinds(scope.kind ?? "zip"), this.#about, this.#nameLine,
    element("div", { className: "export-folders", tabIndex: 0, role: "group", "aria-label": t("export.kind.zip") }, this.#folders),
    this.#leftOut, this.#problem.node, this.#photos, this.#namesLine, this.#numbersLine, this.#dataset.node,
    element("div", { className: "sheet-buttons" }, this.#count, this.#submit)));
    const by = isWhole && collection.grouping ? criterionName(collection.grouping.settings) : title;
    const heading = by ? t("export.of", { title: by }) : t(scope.isSelection ? "export.ofSelection" : "edit.export");
    this.#dialog = openSheet(heading, [this.#form], { className: "export" });
    const life = new AbortController();
    this.#dialog.addEventListener("close", () => life.abort());
    collection.addEventListener("change", () => this.#load(), { signal: life.signal });
    this.#load();
  }

  /** @param {string} wanted */
  #kinds(wanted) {
    const { canReview, address, byEvent } = this.#collection;
    const { isWhole } = this.#scope;
    const gallery = this.#all.length > MANY ? "folder" : "gallery";
    const main = MAIN_KINDS.map((kind) => (kind === "gallery" ? gallery : kind));
    const more = [gallery === "gallery" ? "folder" : "gallery", "sheets", "json", ...(isWhole && canReview ? ["classifier"] : []),
      ...(isWhole && address && !byEvent ? DATASET_KINDS : [])];
    const onchange = () => {
      this.#photos.open ||= GALLERY_KINDS.includes(this.#kind);
      return DATASET_KINDS.includes(this.#kind) || this.#known.samples || !this.#isLoaded ? this.#loadAnew() : this.#arrange();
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

  get #request() {
    return { kind: this.#kind, sections: this.#sections, choices: this.#choices, isWhole: this.#scope.isWhole, dataset: this.#dataset.options };
  }

  #readSections() {
    const { title, ids, groups } = this.#scope;
    this.#sections = ids ? [{ title, ids: [...new Set([...ids, ...this.#hiddenInAlbum])] }] : sectionsOf(this.#actions, groups);
  }

  /** Nothing can be exported until it is known what must stay out. */
  #loadAnew() {
    this.#isLoaded = false;
    return this.#load();
  }

  #load() {
    const [collection, { album }, turn] = [this.#collection, this.#scope, ++this.#loads];
    this.#readSections();
    this.#draw();
    return this.#problem.attempt(async () => {
      const [known, hidden] = await Promise.all([knownAbout(collection, this.#request), album ? collection.hiddenIn(album) : [],
        this.#all.length > MANY ? collection.complete?.() : collection.loadImages?.(this.#all)]);
      if (turn === this.#loads) {
        [this.#known, this.#hiddenInAlbum, this.#isLoaded] = [known, hidden, true];
        this.#readSections(); // The images' details sort events by date.
        this.#arrange();
        this.#photos.open ||= GALLERY_KINDS.includes(this.#kind) || this.#sections.length === 1 || this.#unticked.has(this.#grid.items[0]);
      }
    });
  }

  /** Draw, and put the unticked photos first, right below the sentences about them. */
  #arrange() {
    this.#draw();
    const seen = new Set(this.#scope.ids);
    const hasTile = (/** @type {string} */ id) => seen.has(id) || this.#choices.has(id) || !this.#collection.isWithheld?.(id);
    this.#grid.items = [...new Set([...this.#unticked, ...this.#all])].filter(hasTile);
  }

  /** @param {string} id */
  #toggle(id) {
    if (!this.#contents.leftOut.has(id)) {
      this.#choices.set(id, "unticked");
      this.#draw();
    } else {
      this.#include([id]);
    }
  }

  /** Overrule whatever leaves these photos out now. @param {string[]} ids */
  #include(ids) {
    ids.forEach((id) => this.#choices.delete(id));
    const { leftOut } = exportContents(this.#collection, this.#images, this.#request, this.#known);
    for (const id of ids) {
      const reason = leftOut.get(id);
      reason && this.#choices.set(id, reason);
    }
    this.#draw();
  }

  /** A line for each reason, so that the numbers add up. */
  #drawLeftOut() {
    const { leftOut, unreadable } = this.#contents;
    const include = (/** @type {string[]} */ ids) => button("button small", plural("export.include", ids.length), () => {
      this.#include(ids);
      this.#arrange();
      this.#photos.open = true;
      this.#photos.querySelector("summary")?.focus();
    });
    const lines = byReason(leftOut).map(({ why, ids }) => element("p", { "data-why": why },
      element("span", {}, plural(`export.left.${why}`, ids.length)), PRIVATE.includes(why) && !this.#photos.hidden && include(ids)));
    refill(this.#leftOut, [...lines, unreadable.length > 0 && element("p", { "data-why": "unreadable" },
      plural("export.left.unreadable", unreadable.length, { names: namesText(unreadable) }))]);
    this.#leftOut.hidden = leftOut.size + unreadable.length === 0;
  }

  #draw() {
    const kind = this.#kind;
    const [isZip, isGallery, isDataset] = [kind === "zip", GALLERY_KINDS.includes(kind), DATASET_KINDS.includes(kind)];
    this.#contents = exportContents(this.#collection, this.#images, this.#request, this.#known);
    const { ids, leftOut, unreadable } = this.#contents;
    this.#unticked.clear();
    leftOut.forEach((_, id) => this.#unticked.add(id));
    this.#grid.markAll();
    const nClips = kind === "gallery" ? ids.filter((id) => this.#images.get(id)?.duration).length : 0;
    this.#about.textContent = `${t(`export.about.${kind}`)} ${nClips ? plural("export.stills", nClips) : ""}`;
    this.#nameLine.hidden = isZip ? !this.#scope.isOneFolder : !isGallery;
    this.#numbersLine.hidden = /** @type {HTMLElement} */ (this.#folders.parentElement).hidden = !isZip;
    this.#namesLine.hidden = !isGallery;
    this.#photos.hidden = isDataset || kind === "classifier";
    this.#dataset.node.hidden = !isDataset;
    this.#drawLeftOut();
    this.#count.textContent = plural(unreadable.length > 0 ? "export.tickedFiles" : "export.ticked",
      ids.length + leftOut.size + unreadable.length, { ticked: ids.length });
    this.#submit.toggleAttribute("disabled", ids.length === 0 || !this.#isLoaded);
    if (isDataset) {
      this.#dataset.prepare();
    }
    if (isZip) {
      this.#drawFolders(ids).catch(() => {}); // The export itself reports what the server refuses.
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
    this.#dialog.close();
    const collection = this.#collection.snapshot?.() ?? this.#collection;
    this.#progress.run({ ...this.#request, kind }, collection, this.#images, { ...this.#naming, promised: this.#contents.ids,
      title: this.#name.value.trim() || (GALLERY_KINDS.includes(kind) ? t("export.untitled") : undefined),
      showsNames: this.#showsNames.checked });
  }
}

/** @type {(actions: import("./actions.js").Actions, progress: import("./export-progress.js").ExportProgress, scope: Scope) => unknown} */
export const openExport = (actions, progress, scope) => new ExportDialog(actions, progress, scope);
