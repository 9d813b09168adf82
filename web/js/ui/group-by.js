// SPDX-License-Identifier: Apache-2.0
// The menu "Group by" above the groups, and the field for one's own categories.

import { aspects, criterionName, criterionOf, isByCategory, pick } from "../collection/criterion.js";
import { t } from "../i18n.js";
import { button, element } from "./element.js";
import { icon } from "./icons.js";
import { menuOf } from "./menu.js";

/**
 * @typedef {import("../collection/criterion.js").Settings} Settings
 * @typedef {object} Groupings
 * @property {() => Settings} shown
 * @property {() => Settings[]} existing groupings that are already computed
 * @property {boolean} canAdd
 * @property {boolean} hasDates
 * @property {(wanted: Settings, isEdit: boolean) => Promise<void>} choose rejects if the server refuses.
 *   `isEdit`: the names replace those of the grouping that is shown
 * @property {() => Settings} [classes] those that make classes of the groups that are shown
 * @property {() => string|false} [review] the address of their review, if they have one
 */

export class GroupBy {
  #groupings;
  #isEdit;
  #opener;
  #menu;
  #field = /** @type {HTMLTextAreaElement} */ (element("textarea", { className: "input", id: "own-categories", rows: 1,
    required: true, enterKeyHint: "go", autocapitalize: "off", placeholder: t("groupBy.example"),
    "aria-describedby": "own-categories-problem own-categories-hint" }));
  #submit = /** @type {HTMLButtonElement} */ (button("button primary", t("groupBy.sort"), null, { type: "submit" }));
  #problem = element("p", { className: "problem", id: "own-categories-problem", role: "alert", hidden: true });
  #form = /** @type {HTMLFormElement} */ (element("form", { className: "field" },
    element("label", { htmlFor: this.#field.id }, t("groupBy.names")), this.#field, this.#submit,
    element("p", { className: "hint", id: "own-categories-hint" }, t("groupBy.hint"))));

  /** @param {Groupings} groupings */
  constructor(groupings) {
    const shown = groupings.shown();
    this.#groupings = groupings;
    this.#isEdit = Boolean(shown.into);
    this.#opener = /** @type {HTMLButtonElement} */ (button("button", [element("span", {}, t("groupBy.title")), " ",
      element("b", {}, criterionName(shown)), icon("right", 16)], null));
    this.#menu = menuOf(this.#opener, { id: "group-by-menu", label: t("groupBy.title"), items: () => this.#items() });
    this.#field.value = shown.into ?? "";
    this.#form.hidden = !shown.into || !groupings.canAdd;
    this.#listen();
    this.node = element("div", { className: "group-by" }, this.#opener, this.#menu);
    const href = groupings.review?.();
    this.categories = element("div", { className: "own-categories" }, this.#form, this.#problem,
      href && element("p", { className: "hint review-offer edits" },
        element("a", { className: "button small primary", href }, t("review.title")), t("review.followedWhy")));
  }

  get hasFocus() {
    return [this.node, this.categories].some((part) => part.contains(document.activeElement));
  }

  focus() {
    this.#opener.focus();
  }

  #listen() {
    this.#field.addEventListener("input", () => this.#showProblem(""));
    this.#field.addEventListener("keydown", (event) => {
      if (event.key === "Enter" && !event.shiftKey && !event.isComposing) {
        event.preventDefault();
        this.#submit.click();
      }
    });
    this.#form.addEventListener("submit", (event) => {
      event.preventDefault();
      const into = this.#field.value = this.#field.value.trim();
      if (this.#form.reportValidity()) {
        this.#choose({ ...(this.#isEdit && pick(this.#groupings.shown(), ["by"])), into }, this.#isEdit);
      }
    });
  }

  #items() {
    const { shown, existing, canAdd, hasDates } = this.#groupings;
    const nested = aspects.includes("colour") ? ["subject,colour"] : [];
    /** @type {Settings[]} */
    const offered = [{}, ...(hasDates ? [{ strategy: "events" }] : []), ...[...aspects, ...nested].map((by) => ({ by }))];
    const choices = new Map([...(canAdd ? offered : []), ...existing()].map((one) => [criterionOf(one), one]));
    const items = [...choices].map(([criterion, settings]) =>
      this.#item(criterionName(settings), "check", () => this.#choose(settings, false),
        { role: "menuitemradio", "aria-checked": criterion === criterionOf(shown()) }));
    const classes = !isByCategory(shown()) && this.#groupings.classes?.();
    if (canAdd) {
      items.push(this.#item(t("groupBy.own"), "add", () => this.#askForNames(), { role: "menuitem" }));
    }
    if (canAdd && classes && !choices.has(criterionOf(classes))) {
      items.push(this.#item(t("review.use"), "add", () => this.#choose(classes, false), { role: "menuitem" }));
    }
    return items;
  }

  /** @param {string} text @param {"check"|"add"} sign @param {() => unknown} act @param {object} properties */
  #item(text, sign, act, properties) {
    return button("menu-item", [icon(sign, 18), element("span", { className: "menu-title" }, text)], () => {
      this.#menu.hidePopover();
      act();
    }, { tabIndex: -1, ...properties });
  }

  #askForNames() {
    this.#isEdit = this.#form.hidden = false;
    this.#field.value = "";
    this.#showProblem("");
    this.#field.focus();
  }

  /** @param {Settings} wanted @param {boolean} isEdit */
  async #choose(wanted, isEdit) {
    this.#showProblem("");
    if (criterionOf(wanted) === criterionOf(this.#groupings.shown())) {
      return;
    }
    try {
      await this.#groupings.choose(wanted, isEdit);
    } catch (error) {
      this.#showProblem(/** @type {Error} */ (error).message);
      (wanted.into ? this.#field : this.#opener).focus();
    }
  }

  /** @param {string} problem "" if there is none */
  #showProblem(problem) {
    this.#problem.textContent = problem;
    this.#problem.hidden = !problem;
    this.#field.setAttribute("aria-invalid", String(Boolean(problem)));
  }
}
