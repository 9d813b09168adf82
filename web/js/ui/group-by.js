// The switch above the groups: Subject, Trips, People, Mine and More. A one-off result has it as one menu.

import { aspects, criterionName, criterionOf, isOwn, takesOwnWords } from "../collection/criterion.js";
import { t } from "../i18n.js";
import { button, element } from "./element.js";
import { icon } from "./icons.js";
import { menuOf, radioItem } from "./menu.js";
import { askMyGroups } from "./my-groups.js";
import { askOwnWords } from "./own-words.js";
import { problemLine } from "./sheet.js";

/**
 * @typedef {import("../collection/criterion.js").Settings} Settings
 * @typedef {object} Groupings
 * @property {Settings} shown
 * @property {Settings[]} existing groupings that are already computed
 * @property {Settings} [mine] the user's own
 * @property {boolean} canAdd
 * @property {(wanted: Settings) => Promise<void>} choose rejects if the server refuses
 * @property {() => Promise<string[]>} suggest values for `by`, from the captioning server
 * @property {import("./my-groups.js").Starts} starts
 * @property {string|false} [people] the address of the people, if this user may see them
 * @typedef {{text: string, isOn: boolean, act: () => unknown}} Entry
 */

/**
 * @param {import("../collection/kept-collection.js").KeptCollection} collection
 * @param {() => unknown} [then] called once another grouping is shown
 * @returns {Groupings}
 */
export function groupingsOf(collection, then = () => {}) {
  const { grouping, groupings, mine, foundGrouping: found, address, role, hasPeople, isReadOnly } = collection;
  return {
    shown: grouping.settings,
    existing: groupings.map(({ settings }) => settings),
    mine: mine?.settings,
    canAdd: !isReadOnly,
    choose: (wanted) => collection.showBy(wanted).then(() => void then()),
    suggest: () => collection.suggestedBy(),
    starts: { found: found?.settings, keepsConfirmed: true, hasFolders: async () => (await collection.folderLabels()).labels > 1,
      start: (how) => collection.startMine(how).then(() => void then()) },
    people: (role === "owner" || hasPeople) && `#${address}/people`,
  };
}

export class GroupBy {
  #groupings;
  #isPeople;
  #problem = problemLine();

  /** @param {Groupings} groupings @param {{isMenu?: boolean, isPeople?: boolean}} [how] isPeople: the people are shown */
  constructor(groupings, { isMenu = false, isPeople = false } = {}) {
    this.#groupings = groupings;
    this.#isPeople = isPeople;
    const buttons = isMenu ? [] : this.#main.map(({ text, isOn, act }) => button("", text, act, { "aria-pressed": isOn }));
    const entries = () => [...(isMenu ? this.#main : []), ...this.#more];
    const current = entries().find(({ isOn }) => isOn)?.text;
    const opener = /** @type {HTMLButtonElement} */ (button(isMenu ? "button" : "", [isMenu && `${t("groupBy.title")} `,
      element("b", {}, current ?? t("groupBy.more")), icon("right", 14)], null,
    { hidden: !isMenu && this.#more.length === 0 && !groupings.canAdd, ...(current && { "aria-current": true }) }));
    this.node = element("div", { className: "group-by", role: "group", "aria-label": t("groupBy.title") },
      element("div", { className: isMenu ? "" : "switch" }, ...buttons, opener), this.#problem.node,
      menuOf(opener, { id: "group-by-menu", label: t("groupBy.title"), items: () => entries().map(({ text, isOn, act }) => radioItem(text, isOn, act)) }));
  }

  get hasFocus() {
    return this.node.contains(document.activeElement);
  }

  focus() {
    /** @type {HTMLElement|null} */ (this.node.querySelector("[aria-pressed=true], [aria-current]"))?.focus();
  }

  /** Nothing for a grouping that this user would have to add, and may not. @param {Settings} settings @returns {Entry[]} */
  #entryOf(settings, text = criterionName(settings)) {
    const { shown, existing, canAdd } = this.#groupings;
    const isSame = (/** @type {Settings} */ other) => criterionOf(other) === criterionOf(settings);
    const isOn = !this.#isPeople && isSame(shown);
    return canAdd || existing.some(isSame) ? [{ text, isOn, act: () => isOn || this.#choose(settings) }] : [];
  }

  /** @returns {Entry[]} */
  get #main() {
    const { mine, canAdd, people, starts } = this.#groupings;
    return [...this.#entryOf({}), ...this.#entryOf({ strategy: "events" }),
      ...(people ? [{ text: t("people.title"), isOn: this.#isPeople, act: () => location.assign(people) }] : []),
      ...(mine ? this.#entryOf(mine, t("mine.short")) : canAdd ? [{ text: t("mine.short"), isOn: false, act: () => askMyGroups(starts) }] : [])];
  }

  /** The aspects, and whatever else exists, such as earlier groups of the user's own. */
  get #more() {
    const { existing, mine = {}, canAdd } = this.#groupings;
    const offered = [...aspects, ...(aspects.includes("colour") ? ["subject,colour"] : [])].map((by) => ({ by }));
    const others = new Map([...offered, ...existing].map((one) => [criterionOf(one), /** @type {Settings} */ (one)]));
    [{}, { strategy: "events" }, mine].forEach((one) => others.delete(criterionOf(/** @type {Settings} */ (one))));
    let number = 0;
    return [...[...others.values()].flatMap((one) => this.#entryOf(one, isOwn(one) ? t("mine.earlier", { number: ++number }) : undefined)),
      ...(canAdd && takesOwnWords ? [{ text: t("groupBy.words.entry"), isOn: false, act: () => askOwnWords(this.#groupings) }] : [])];
  }

  /** @param {Settings} wanted */
  async #choose(wanted) {
    await this.#problem.attempt(() => this.#groupings.choose(wanted));
  }
}
