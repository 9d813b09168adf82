// <ic-cluster-view>: all photos of one group, or of one of the other places of the wall.

import { t } from "../i18n.js";
import { ActionButtons } from "./action-buttons.js";
import { targetOf } from "./action-table.js";
import { button, element } from "./element.js";
import { icon } from "./icons.js";
import { menuItem } from "./menu.js";
import { photoGrid } from "./photo-grid.js";
import { renameGroup } from "./rename-field.js";
import { ALONE, FOLLOWERS, UNUSUAL } from "./route.js";

const WORDS = { [ALONE]: "wall.alone", [UNUSUAL]: "wall.unusual", [FOLLOWERS]: "review.followed" };

/** A group's neighbours on the wall. */
function neighbours(clusters, key) {
  const index = clusters.findIndex((group) => group.key === key);
  return index < 0 ? [null, null] : [clusters[index - 1] ?? null, clusters[index + 1] ?? null];
}

export class ClusterView extends HTMLElement {
  #actions;
  #key = null;
  #title = element("h2", { className: "cluster-title", tabIndex: -1 });
  #facts = element("p", { className: "hint" });
  #tools;
  #steps = element("div", { className: "cluster-steps" });
  #grids; // with and without captions

  /** @param {import("./actions.js").Actions} actions */
  constructor(actions) {
    super();
    this.#actions = actions;
    const open = (id) => actions.route.go({ group: this.#key, image: id });
    this.#grids = [photoGrid(actions, { open }), photoGrid(actions, { open, captions: true })];
    this.#title.addEventListener("dblclick", () => this.rename());
    this.#tools = new ActionButtons(() => targetOf(actions, "view"), { room: [0, 3], signal: actions.signal,
      except: ["export"], moreItems: () => this.#menuItems() });
  }

  /** The group's actions, for the toolbar. */
  get tools() {
    return this.#tools.node;
  }

  /** What a phone has no room for. */
  #menuItems() {
    const { canEdit, collection } = this.#actions;
    const steps = [...this.#steps.children].filter((step) => !step.disabled);
    return this.#steps.checkVisibility() ? [] : [
      ...steps.map((step) => menuItem(step.title, () => step.click(), step.dataset.sign)),
      ...(canEdit && collection.canRedo ? [menuItem(t("edit.redo"), () => this.#actions.redo(), "redo")] : [])];
  }

  connectedCallback() {
    if (!this.firstChild) {
      this.append(element("div", { className: "cluster-head" },
        element("div", { className: "cluster-names" }, this.#title, this.#facts), this.#steps), ...this.#grids);
    }
  }

  get #grid() {
    return this.#grids[this.#key in WORDS ? 1 : 0];
  }

  /** Show a place; `key` is a group's or one of WORDS. */
  show(key) {
    const fresh = key !== this.#key;
    this.#key = key;
    for (const grid of this.#grids) {
      grid.hidden = grid !== this.#grid;
    }
    if (fresh) {
      this.#grids.forEach((grid) => {
        grid.items = [];
      });
    }
    this.draw();
  }

  /** Write what the collection says now. */
  draw() {
    const { collection } = this.#actions;
    const key = this.#key;
    const ids = this.#actions.idsOf(key);
    if (!ids) {
      return;
    }
    const group = collection.cluster(key);
    this.#title.textContent = this.#actions.titleOf(key);
    this.#facts.replaceChildren(group ? this.#describe(group)
      : `${this.#actions.countOf(ids)}. ${t(`${key === ALONE ? this.#actions.aloneWords : WORDS[key]}Why`)}`);
    const [before, after] = neighbours(this.#actions.groups, key);
    this.#steps.replaceChildren(...(group ? [
      this.#step("left", before, "cluster.previous"), this.#step("right", after, "cluster.next"),
    ] : []));
    this.#tools.draw();
    this.#grid.items = ids;
    this.#grid.setAttribute("aria-label", this.#actions.titleOf(key));
    this.#grid.markAll();
  }

  #describe({ ids, description, note, renamed }) {
    const { collection } = this.#actions;
    const parts = [this.#actions.countOf(ids)];
    if (collection.hasThemes) {
      parts.push(t("themes.of", { title: collection.themeOf(collection.cluster(this.#key)) ?? t("wall.alone") }));
    }
    if (renamed && description) {
      parts.push(t("cluster.describedAs", { description }));
    }
    return parts.join(" · ") + (note && !renamed ? `. ${note}` : "");
  }

  #step(sign, group, words) {
    const go = () => {
      this.#actions.selection.clear();
      this.#actions.route.replace({ group: group.key });
    };
    const name = group ? t(words, { title: this.#actions.titleOf(group.key) }) : t(`${words}None`);
    return button("icon-button", icon(sign), go, { disabled: !group, "aria-label": name,
      title: name, "data-sign": sign });
  }

  /** Begin to rename the group. */
  async rename() {
    const key = this.#key;
    if (this.#actions.canEdit && !WORDS[key] && !this.#title.hidden) {
      await renameGroup(this.#title, key, this.#actions);
    }
  }

  /** Id of the photo that has the focus, or null. */
  get focusedImage() {
    return this.#grid.contains(document.activeElement) ? this.#grid.current : null;
  }

  focusTitle() {
    this.#title.focus({ preventScroll: true });
  }

  focusImage(id) {
    this.#grid.focusItem(id);
  }
}

customElements.define("ic-cluster-view", ClusterView);
