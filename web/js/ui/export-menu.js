// <ic-export-menu>: the ways to take the result away, and how far the making of a file is.

import { OTHER_THEME } from "../collection/themes.js";
import { exportAs } from "../export/export.js";
import { formatSize, plural, t } from "../i18n.js";
import { targetOf } from "./action-table.js";
import { button, element } from "./element.js";
import { openExport } from "./export-dialog.js";
import { icon } from "./icons.js";
import { say } from "./live.js";
import { menuOf } from "./menu.js";
import { ALONE } from "./route.js";

const KINDS = ["zip", "gallery", "csv", "json"];

function outcome({ name, leftOut, renamed, stills, twins }) {
  return [t("edit.exported", { name }),
    leftOut.length > 0 && plural("edit.leftOut", leftOut.length, { first: leftOut[0] }),
    twins.length > 0 && plural("export.twinsSent", twins.length),
    stills.length > 0 && plural("export.unconverted", stills.length),
    renamed.length > 0 && plural("edit.otherNames", renamed.length, { first: renamed[0] }),
  ].filter(Boolean).join(" ");
}

/** The bar that says how far an export is, with a button to stop it. */
export class ExportProgress {
  #text = element("span", { className: "dock-text" });
  #bar = element("progress", { max: 1, value: 0 });
  #cancel = button("button quiet small", t("edit.cancel"), () => this.#abort?.abort());
  #close = button("icon-button", icon("close", 18), () => this.#hide(),
    { "aria-label": t("edit.dismiss"), title: t("edit.dismiss") });
  #abort = null;

  node = element("div", { className: "dock-bar export-bar", hidden: true }, this.#text, this.#bar,
    this.#cancel, this.#close);

  /** Make a file as `exportAs` does, unless one is being made. */
  async run(kind, collection, images, which = {}) {
    if (this.#abort) {
      return;
    }
    const signal = this.start(t("edit.exporting"));
    try {
      const made = await exportAs(kind, collection, images, { ...which, signal,
        onProgress: (progress) => this.update(progress) });
      this.end(made ? outcome(made) : "");
    } catch (error) {
      const cancelled = error.name === "AbortError";
      this.end(cancelled ? t("edit.exportCancelled") : t("edit.exportFailed", { why: error.message }));
    }
  }

  /** @returns {AbortSignal} */
  start(text) {
    this.#abort = new AbortController();
    this.#write(text, true);
    this.update({ done: 0, total: 0 });
    return this.#abort.signal;
  }

  update({ done, total }) {
    if (total > 0) {
      this.#bar.value = done / total;
    } else {
      this.#bar.removeAttribute("value");
    }
    this.#bar.setAttribute("aria-label", this.#text.textContent);
  }

  /** Say how it ended; "" is nothing to speak of. */
  end(text) {
    this.#abort = null;
    this.#write(text, false);
    this.node.hidden = !text;
  }

  #write(text, running) {
    this.#text.textContent = text;
    this.#bar.hidden = !running;
    this.#cancel.hidden = !running;
    this.#close.hidden = running;
    this.node.hidden = false;
    say(text);
  }

  #hide() {
    this.node.hidden = true;
  }
}

export class ExportMenu extends HTMLElement {
  #actions;
  #button;
  #menu;

  /** @param {import("./actions.js").Actions} actions */
  constructor(actions) {
    super();
    this.#actions = actions;
    this.#button = button("button", [icon("download", 18), element("span", {}, t("edit.export"))]);
    this.#menu = menuOf(this.#button, { id: "export-menu", label: t("edit.export"),
      items: () => this.#items() });
  }

  connectedCallback() {
    if (!this.firstChild) {
      this.append(this.#button, this.#menu);
    }
  }

  get #progress() {
    return this.#actions.dock.exports;
  }

  /** The selection, or else what is on screen: an open group or theme. It is empty for the whole wall. */
  get #scope() {
    const actions = this.#actions;
    if (actions.selection.size > 0) {
      const { ids, groups } = targetOf(actions, "selection", actions.selection);
      return { only: ids, groups, title: t("edit.selection") };
    }
    const { theme, route: { place: { group } } } = actions;
    const isWithheld = (key) => actions.collection.cluster(key)?.hidden && !actions.collection.showsHidden;
    const keys = group === null ? theme?.groups.map(({ key }) => key).concat(theme.alone.length ? ALONE : []) : [group];
    return keys ? { only: keys.flatMap((key) => (isWithheld(key) ? [] : actions.idsOf(key))), groups: keys,
      title: group === null ? theme.name : actions.titleOf(group) } : {};
  }

  #items() {
    const { collection, images } = this.#actions;
    const { only, title } = this.#scope;
    const scope = this.#actions.selection.size > 0 ? plural("edit.imagesSelected", only.length)
      : only ? plural("export.part", only.length, { title }) : plural("export.all", collection.size);
    const kinds = collection.canReview && !only ? [...KINDS, "classifier"] : KINDS;
    this.#menu.ariaDescription = scope;
    return [element("p", { className: "menu-scope", "aria-hidden": "true" }, scope), ...kinds.map((kind) => button("menu-item", [
      element("span", { className: "menu-title" }, t(`edit.${kind}`)),
      element("span", { className: "hint" },
        (only || images.bytes === null) && kind === "zip" ? t("kept.zipWhy")
          : t(`edit.${kind}Why`, { size: formatSize(images.bytes) })),
    ], () => this.#export(kind), { role: "menuitem", tabIndex: -1 }))];
  }

  #export(kind) {
    this.#menu.hidePopover();
    const actions = this.#actions;
    const { collection, images } = actions;
    const scope = this.#scope;
    if (kind !== "zip" && kind !== "gallery") {
      this.#progress.run(kind, collection, images, scope);
      return;
    }
    if (actions.selection.size > 0) {
      actions.dock.export(targetOf(actions, "selection", actions.selection), kind);
      return;
    }
    const shown = scope.only && new Set(scope.only);
    const keys = scope.groups ?? [...collection.clusters.map(({ key }) => key), ALONE];
    const sections = keys.map((key) => ({
      title: key === ALONE ? OTHER_THEME[collection.language] : actions.titleOf(key),
      get ids() {
        return (key === ALONE ? collection.unclustered : actions.idsOf(key) ?? []).filter((id) => shown?.has(id) ?? true);
      },
    }));
    openExport({ collection, images, progress: this.#progress, kind, sections, isWhole: !shown,
      title: scope.title ?? collection.name,
      groups: scope.groups ?? [...keys, "null"] }); // The videos that fit no event have the group null.
  }
}

customElements.define("ic-export-menu", ExportMenu);
