// "My groups": the dialog that starts them, and the line above the wall that offers or explains them.

import { criterionName, isByOwnWords, isOwn } from "../collection/criterion.js";
import { isOtherTheme } from "../collection/themes.js";
import { t } from "../i18n.js";
import { button, element } from "./element.js";
import { reportFailure } from "./notice-list.js";
import { openSheet, problemLine } from "./sheet.js";

/**
 * @typedef {{from: "found"|"names"|"folders", names?: string}} Start
 * @typedef {object} Starts
 * @property {import("../collection/criterion.js").Settings} [found] the grouping that they can start from
 * @property {boolean} keepsConfirmed
 * @property {() => Promise<boolean>} [hasFolders] whether the folders, or a table, give the photos classes
 * @property {(how: Start) => Promise<void>} start rejects if the server refuses the names
 */

/** @param {Starts} starts @param {{from?: Start["from"], names?: string, refusal?: unknown}} [first] what the dialog opens with */
export function askMyGroups(starts, { from = starts.found ? "found" : "names", names = "", refusal } = {}) {
  const field = /** @type {HTMLTextAreaElement} */ (element("textarea", { className: "input", rows: 2, value: names, enterKeyHint: "go",
    autocapitalize: "off", placeholder: t("mine.example"), "aria-label": t("mine.names"), "aria-describedby": "mine-names",
    "aria-invalid": Boolean(refusal), oninput: () => pick("names"), onkeydown }));
  const problem = problemLine();
  /** @type {(value: Start["from"], text: string, ...more: HTMLElement[]) => HTMLElement} */
  const choice = (value, text, ...more) => element("div", { className: "start" }, element("label", { className: "check" },
    element("input", { type: "radio", name: "from", value, checked: value === from, onchange: () => pick(value) }), text), ...more);
  const folders = Object.assign(choice("folders", t("mine.from.folders")), { hidden: from !== "folders" });
  const form = /** @type {HTMLFormElement} */ (element("form", { onsubmit },
    element("div", { role: "radiogroup", "aria-label": t("mine.from.title") },
      starts.found && choice("found", t("mine.from.found", { name: criterionName(starts.found) })),
      choice("names", t("mine.from.names"), field, element("p", { className: "hint", id: "mine-names" }, t("mine.namesWhy"))), folders),
    problem.node, starts.keepsConfirmed && element("p", { className: "hint" }, t("mine.keeps")),
    element("p", { className: "sheet-buttons" }, button("button primary", t("mine.start"), null, { type: "submit" }))));
  const dialog = openSheet(t("mine.title"), [element("p", {}, t(starts.found ? "mine.why" : "mine.whyNames")), form], { className: "my-groups" });

  /** @param {Start["from"]} value */
  function pick(value) {
    form.from.value = value;
    field.required = value === "names";
  }

  /** @param {KeyboardEvent} event */
  function onkeydown(event) {
    if (event.key === "Enter" && !event.shiftKey && !event.isComposing) {
      event.preventDefault();
      form.requestSubmit();
    }
  }

  /** The work shows its progress on the page, so the dialog closes, and returns with a refusal. @param {Event} event */
  function onsubmit(event) {
    const how = { from: form.from.value, names: field.value.trim() };
    event.preventDefault();
    dialog.close();
    starts.start(how).catch((error) => askMyGroups(starts, { ...how, refusal: error }));
  }

  pick(from);
  problem.show(refusal);
  /** @type {HTMLElement} */ (from === "names" ? field : form.querySelector(":checked")).focus();
  starts.hasFolders?.().then((has) => { folders.hidden &&= !has; });
}

/** A name as an item of a list, in which these signs would otherwise separate names. @param {string} name */
const quoted = (name) => (/[,;|"]/.test(name) ? `"${name.replaceAll('"', '""')}"` : name);

/** The names as the page shows them, so that renamed groups live on. A result keeps its renames by itself. */
const namesOf = (/** @type {any} */ { address, clusters }, /** @type {{into?: string}} */ { into }) => (!address && into ? into
  : clusters.flatMap((/** @type {{title: string}} */ { title: name }) => (isOtherTheme({ name }) ? [] : quoted(name))).join(", "));

/** The line above the wall. It is empty until the user corrects a found group, or has groups of their own. */
export class MyGroupsLine {
  node = element("p", { className: "my-groups-line hint edits", hidden: true });
  #collection;
  #isOffer;

  /** @param {any} collection a saved one or a result @param {import("./group-by.js").Groupings} groupings */
  constructor(collection, { shown, mine, starts }) {
    this.#collection = collection;
    this.#isOffer = !mine && Boolean(starts.found) && !collection.byEvent && !collection.byCategory;
    if (this.#isOffer) {
      this.node.append(t("mine.offer"), button("button small", t("mine.take"), () => starts.start({ from: "found" }).catch(reportFailure)));
    } else if (isByOwnWords(shown)) {
      this.node.append(t("groupBy.words.proposed"),
        button("button quiet small", t("groupBy.words.edit"), () => askMyGroups(starts, { from: "names", names: namesOf(collection, shown) })));
    } else if (isOwn(shown)) {
      this.node.append(t(collection.canReview ? "mine.follow" : "mine.byNames"),
        collection.canReview ? element("a", { className: "button small primary", href: `#${collection.address}/review` }, t("mine.review")) : "",
        button("button quiet small", t("mine.again"), () => askMyGroups(starts, { from: "names", names: namesOf(collection, shown) })));
    }
  }

  draw() {
    const { node } = this;
    const wasHidden = node.hidden;
    node.hidden = !node.firstChild || (this.#isOffer && !this.#collection.rearranged);
    if (wasHidden && !node.hidden && scrollY > 0) {
      scrollBy(0, node.offsetHeight); // The photos must not move under the pointer.
    }
  }
}
