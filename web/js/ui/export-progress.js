// The bar that says how far an export is, with a button to stop it.

import { byReason } from "../export/contents.js";
import { exportAs } from "../export/export.js";
import { isCancellation } from "../failure.js";
import { plural, t } from "../i18n.js";
import { button, element } from "./element.js";
import { icon } from "./icons.js";
import { say } from "./live.js";
import { reportFailure } from "./notice-list.js";

const MAX_NAMES = 10;
const SHOWN_MS = 9000; // for an outcome that names nothing to look into

/** "a.jpg, b.jpg", and how many more there are. @param {string[]} names */
export const namesText = (names) =>
  [names.slice(0, MAX_NAMES).join(", "), names.length > MAX_NAMES && plural("choose.more", names.length - MAX_NAMES)].filter(Boolean).join(" ");

/** @param {NonNullable<Awaited<ReturnType<typeof exportAs>>>} made */
function outcome({ name, withheld, leftOut, renamed, stills }) {
  return [t("edit.exported", { name }),
    leftOut.length > 0 && plural("edit.leftOut", leftOut.length, { names: namesText(leftOut) }),
    ...byReason(withheld).map(({ why, ids }) => plural(`export.left.${why}`, ids.length)),
    stills.length > 0 && plural("export.unconverted", stills.length),
    renamed.length > 0 && plural("edit.otherNames", renamed.length, { first: renamed[0] }),
  ].filter(Boolean).join(" ");
}

export class ExportProgress {
  #text = element("span", { className: "dock-text" });
  #bar = /** @type {HTMLProgressElement} */ (element("progress", { max: 1, value: 0 }));
  #cancel = button("button quiet small", t("edit.cancel"), () => this.#abort?.abort());
  #close = button("icon-button", icon("close", 18), () => this.#hide(),
    { "aria-label": t("edit.dismiss"), title: t("edit.dismiss") });
  /** @type {AbortController|null} */
  #abort = null;
  #timer = 0;

  node = element("div", { className: "dock-bar export-bar", hidden: true }, this.#text, this.#bar,
    this.#cancel, this.#close);

  /**
   * Make a file as `exportAs` does, unless one is being made.
   * @param {import("../export/contents.js").Request} request @param {any} collection @param {any} images
   * @param {Parameters<typeof exportAs>[3]} how
   */
  async run(request, collection, images, how) {
    if (this.#abort) {
      return;
    }
    const signal = this.start(t("edit.exporting"));
    try {
      const made = await exportAs(request, collection, images, { ...how, signal,
        onProgress: (/** @type {{done: number, total: number}} */ progress) => this.update(progress) });
      const text = made ? outcome(made) : "";
      this.end(text);
      if (made && text === t("edit.exported", { name: made.name })) {
        this.#timer = window.setTimeout(() => this.node.contains(document.activeElement) || this.#hide(), SHOWN_MS);
      }
    } catch (error) {
      this.end(isCancellation(error) ? t("edit.exportCancelled") : "");
      reportFailure(error, { what: t("edit.exportFailed") });
    }
  }

  /** @param {string} text */
  start(text) {
    this.#abort = new AbortController();
    this.#write(text, true);
    this.update({ done: 0, total: 0 });
    return this.#abort.signal;
  }

  /** @param {{done: number, total: number}} progress */
  update({ done, total }) {
    if (total > 0) {
      this.#bar.value = done / total;
    } else {
      this.#bar.removeAttribute("value");
    }
    this.#bar.ariaLabel = this.#text.textContent;
  }

  /** Say how it ended; "" is nothing to speak of. @param {string} text */
  end(text) {
    this.#abort = null;
    this.#write(text, false);
    this.node.hidden = !text;
  }

  /** @param {string} text @param {boolean} running */
  #write(text, running) {
    clearTimeout(this.#timer);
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
