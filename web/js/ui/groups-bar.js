// The bar above the groups in every layout: what they are grouped by, how finely, undo and export.

import { ORDERS } from "../collection/order.js";
import { plural, t } from "../i18n.js";
import { keep, ROWS } from "../insight/kept.js";
import { button, element } from "./element.js";
import { GranularitySlider } from "./granularity-slider.js";
import { GroupBy } from "./group-by.js";
import { icon } from "./icons.js";
import { menuOf, radioItem } from "./menu.js";
import { undoText } from "./undo-bar.js";

/** @typedef {import("./actions.js").Actions} Actions */

const LAYOUTS = /** @type {const} */ (["cards", "rows", "map"]);

/** @param {string} text */
const named = (text) => ({ "aria-label": text, title: text });

/** "24 photos: 5 groups, 4 others" @param {Actions} actions */
export function summaryOf(actions) {
  const { clusters, unclustered, byEvent } = actions.collection;
  const photos = actions.countOf([...clusters.flatMap((/** @type {{ids: string[]}} */ { ids }) => ids), ...unclustered]);
  const parts = clusters.length === 0 ? [t(byEvent ? "byEvent.none" : "wall.noGroups")]
    : [plural("wall.groupCount", clusters.length), unclustered.length > 0 && plural("wall.others", unclustered.length)];
  return actions.isPending ? t("kept.comes") : `${photos}: ${parts.filter(Boolean).join(", ")}`;
}

export class GroupsBar {
  title = element("h2", { tabIndex: -1 });
  #actions;
  #slider;
  #undo;
  #redo;

  /**
   * @param {Actions} actions
   * @param {import("./group-by.js").Groupings} groupings
   * @param {{back?: HTMLElement, tools?: HTMLElement, redraw?: () => void}} wall the parts of the wall; none on the map
   */
  constructor(actions, groupings, { back, tools, redraw }) {
    const { collection } = actions;
    const isKept = Boolean(collection.address);
    this.#actions = actions;
    this.groupBy = new GroupBy(groupings, { isMenu: !isKept });
    this.#slider = new GranularitySlider(collection);
    this.#undo = button("button undo edits", [icon("undo", 18), element("span")], () => this.#askUndo());
    this.#redo = button("icon-button edits", icon("redo"), () => actions.redo(), named(t("edit.redo")));
    this.node = element("div", { className: "toolbar", role: "group", "aria-label": t("edit.tools") },
      back, this.groupBy.node, this.#slider, this.title, element("div", { className: "toolbar-actions" },
        this.#undo, this.#redo, isKept && this.#layouts(redraw), ...(redraw ? this.#orders(redraw) : []), tools,
        isKept && button("button export", [icon("download", 18), element("span", {}, t("edit.export"))], () => actions.dock.exportShown())));
  }

  /** @param {() => void} [redraw] */
  #layouts(redraw) {
    const actions = this.#actions;
    const { address, groupsAddress } = actions.collection;
    const current = !redraw ? "map" : actions.inRows ? "rows" : "cards";
    const choose = (/** @type {string} */ layout) => {
      if (layout === "map") {
        location.assign(`#${address}/map`);
      } else {
        keep(ROWS, "", actions.inRows = layout === "rows");
        redraw ? this.node.dispatchEvent(new Event("relayout", { bubbles: true })) : location.assign(`#${groupsAddress}`);
      }
    };
    return element("div", { className: "switch layouts", role: "group", "aria-label": t("wall.layout") },
      ...LAYOUTS.map((layout) => button("", icon(layout, 18), () => layout === current || choose(layout),
        { ...named(t(`wall.layouts.${layout}`)), "aria-pressed": layout === current })));
  }

  /** @param {() => void} redraw */
  #orders(redraw) {
    const actions = this.#actions;
    const opener = /** @type {HTMLButtonElement} */ (button("icon-button orders", icon("sort"), null, named(t("wall.order"))));
    const items = () => ORDERS.map((order) => radioItem(t(`wall.orders.${order}`), order === actions.order, () => {
      actions.sortBy(order);
      redraw();
    }));
    return [opener, menuOf(opener, { id: "order-menu", label: t("wall.order"), items })];
  }

  /** Where the button has no room to say what it will undo, the first press says it. */
  #askUndo() {
    const { undoBar } = this.#actions.dock;
    const isSaid = /** @type {HTMLElement} */ (this.#undo.lastChild).checkVisibility() || undoBar.offersUndo;
    isSaid ? this.#actions.undo() : undoBar.offerUndo();
  }

  draw() {
    const { collection } = this.#actions;
    const text = undoText(collection.lastAction);
    // A result has its summary in the bar above.
    Object.assign(this.title, collection.address ? { textContent: summaryOf(this.#actions) } : { textContent: t("wall.groups"), className: "visually-hidden" });
    Object.assign(this.#undo, { hidden: !collection.canUndo && !collection.canRedo, disabled: !collection.canUndo, ariaLabel: text, title: text });
    /** @type {HTMLElement} */ (this.#undo.lastChild).textContent = text;
    this.#redo.hidden = !collection.canRedo;
    this.#slider.draw();
  }
}
