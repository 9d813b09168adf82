// The dialog that picks a folder on the server.

import { folders } from "../../api/collections.js";
import { language, plural, t } from "../../i18n.js";
import { button, element } from "../element.js";
import { icon } from "../icons.js";
import { say } from "../live.js";
import { openSheet, problemLine } from "../sheet.js";

/** @param {string} path */
export const folderName = (path) => path.split("/").filter(Boolean).at(-1) ?? path;

/** @param {import("../../api/collections.js").ImageCount} count */
const countText = ({ images, partial }) =>
  (partial && images === 0 ? "" : plural(partial ? "folders.atLeast" : "wall.photos", images));

/**
 * Browse until `use` accepts a folder.
 * @template T
 * @param {{title: string, hint: string, start?: string}} how start: the first folder shown
 * @param {(folder: string) => Promise<T>} use
 * @returns {Promise<T|null>} what `use` returned; null if the dialog was closed
 */
export function browseFolders({ title, hint, start = "" }, use) {
  const path = /** @type {HTMLInputElement} */ (element("input", { className: "input", autocomplete: "off", spellcheck: false,
    "aria-label": t("kept.folderPath"), oninput: () => leave() }));
  const up = button("icon-button", icon("back"), () => open(path.value.replace(/[^/]+\/*$/, "")),
    { "aria-label": t("folders.up"), title: t("folders.up") });
  const list = element("ul", { className: "move-list" });
  const total = element("span", { className: "hint" });
  const add = button("button primary", "", choose);
  const problem = problemLine();
  const onsubmit = (/** @type {Event} */ event) => {
    event.preventDefault();
    open(path.value);
  };
  const dialog = openSheet(title, [element("p", { className: "hint" }, hint), element("form", { onsubmit }, up, path),
    problem.node, list, element("p", { className: "sheet-buttons" }, total, add)], { className: "move folders" });
  let request = new AbortController();
  /** @type {T|null} */
  let result = null;

  /** The path has changed, so the list and the count no longer apply. */
  function leave() {
    request.abort();
    request = new AbortController();
    if (list.contains(document.activeElement)) {
      up.focus();
    }
    list.replaceChildren();
    total.textContent = "";
    add.hidden = !path.value;
    add.textContent = t("folders.choose", { name: folderName(path.value) });
  }

  /** @param {string} wanted "" for the folder that the server suggests */
  function open(wanted) {
    path.value = wanted;
    leave();
    problem.attempt(async () => {
      const found = await folders(wanted, { signal: request.signal });
      const { compare } = new Intl.Collator(language, { numeric: true });
      path.value = found.path;
      leave();
      total.textContent = countText(found);
      list.append(...found.folders.sort((a, b) => compare(a.name, b.name)).map((one) => element("li", {},
        button("move-row", [icon("folder"), element("span", { className: "move-title" }, one.name), " ",
          element("span", { className: "hint" }, countText(one))], () => open(`${found.path}/${one.name}`)))));
      say(`${folderName(found.path)}: ${total.textContent}`);
    });
  }

  async function choose() {
    add.toggleAttribute("disabled", true); // A double click must not add the folder twice.
    await problem.attempt(async () => {
      result = await use(path.value);
      dialog.close();
    });
    add.toggleAttribute("disabled", false);
  }

  open(start);
  return new Promise((resolve) => {
    dialog.addEventListener("close", () => resolve(result));
  });
}
