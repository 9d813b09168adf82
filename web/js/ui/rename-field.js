// Renaming in place: a text field stands where the name was.

import { capitalised } from "../collection/group.js";
import { t } from "../i18n.js";
import { element } from "./element.js";
import { offerNames } from "./name-suggestions.js";

const MAX_LENGTH = 200;

/**
 * Put a field in the place of `node`. Enter and leaving it keep what was typed, Escape does not.
 * @param {HTMLElement} node  comes back when it is over
 * @param {string} name  as it is now
 * @param {string} [label]  of the field
 * @param {Promise<string[]>} [suggestions]  offered below the field
 * @returns {Promise<string|null>} null: leave it as it was
 */
export function renameInPlace(node, name, label = t("edit.newName"), suggestions = undefined) {
  return new Promise((resolve) => {
    const field = element("input", { className: "rename", type: "text", value: name,
      maxLength: MAX_LENGTH, autocomplete: "off", spellcheck: true, enterKeyHint: "done",
      "aria-label": label });
    let open = true;
    let withdraw;
    const close = (value, focus) => {
      if (!open) {
        return;
      }
      open = false;
      node.hidden = false;
      withdraw?.();
      field.remove();
      if (focus) {
        node.focus({ preventScroll: true });
      }
      resolve(value);
    };
    field.addEventListener("keydown", (event) => {
      event.stopPropagation(); // no shortcut, no arrow of the grid
      if (event.key === "Enter" && !event.isComposing) {
        event.preventDefault(); // or it would press a button of the dialog that may follow
        close(field.value, true);
      } else if (event.key === "Escape") {
        event.preventDefault();
        close(null, true);
      }
    });
    field.addEventListener("blur", () => close(field.value, false));
    node.hidden = true;
    node.after(field);
    field.focus();
    field.select();
    suggestions?.then((names) => {
      if (field.isConnected && names.length > 0) {
        withdraw = offerNames(field, names, (chosen) => close(chosen, true));
      }
    }, () => {}); // One can still type a name.
  });
}

/** Rename the group whose title is in `node`, offering its next best names. */
export async function renameGroup(node, key, actions) {
  const title = actions.titleOf(key);
  const others = actions.collection.suggestionsFor(key)
    .then((names) => [...new Set(names.map(capitalised))].filter((name) => name && name !== title));
  actions.rename(key, await renameInPlace(node, title, undefined, others));
}
