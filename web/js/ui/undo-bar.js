// <ic-undo-bar>: what was done last, and the button that takes it back.

import { plural, t } from "../i18n.js";
import { button, element } from "./element.js";
import { icon } from "./icons.js";
import { say } from "./live.js";
import { FOLLOWERS } from "./route.js";

const SHOWN_MS = 9000; // Undo stays in the toolbar for good

/** What a step did, in a sentence. It has no title if its group is in another grouping, or at another stop of the slider. */
function sentence({ kind, count, title, target }) {
  const name = title || t("cluster.untitled");
  switch (kind) {
    case "move":
      return plural(target === "unclustered" ? "edit.movedAway"
        : target === "new" ? "edit.movedToNew" : title ? "edit.moved" : "edit.movedSomewhere", count, { title });
    case "merge":
      return plural(title ? "edit.merged" : "edit.mergedSomewhere", count, { title });
    case "rename":
      return t("edit.renamed", { title: name });
    case "date": case "place":
      return plural(`correct.did.${kind}`, count) + (title && `: ${title}`);
    case "mergeThemes":
      return t("themes.merged", { title });
    case "moveToTheme":
      return plural("themes.moved", count, { title });
    case "hide": case "unhide":
      return title ? t(`kept.did.${kind}`, { title }) : plural(`kept.did.${kind}Images`, count);
    case "favourite": case "unfavourite":
      return plural(`kept.did.${kind}`, count);
    case "pin": case "unpin": case "cover":
      return t(`kept.did.${kind}`, { title: name });
    case "album-add": case "album-remove":
      return plural(`albums.did.${kind.slice("album-".length)}`, count, { title });
    case "album-new": case "album-move": case "album-name": case "album-delete":
      return t(`albums.did.${kind.slice("album-".length)}`, { title });
    case "differ": case "describe": case "distinct": case "keep": case "label": case "fits": case "cull": case "fine":
      return t(`kept.noted.${kind}`, { title: name });
    default:
      return kind.startsWith("person-") ? t(`people.did.${kind.slice("person-".length)}`) : plural("edit.cut", count);
  }
}

/** "Undo: Created the album “Beach”" */
export const undoText = (action) => (action ? t("edit.undoWhat", { what: sentence(action) }) : t("edit.undo"));

/**
 * The step that a collection's change is about, and the words for it; null if there is none.
 * @param {string} kind @param {object} [news] what it did, beyond what Undo knows
 */
export function storyOf(collection, kind, news) {
  const undone = kind === "undo" || Boolean(news?.undone);
  const step = undone ? collection.nextAction : collection.lastAction;
  if (!step) {
    return null;
  }
  const action = { ...step, ...news };
  const did = sentence(action) + (action.followers?.length ? `. ${plural("review.followers", action.followers.length)}` : "");
  const what = undone ? t("edit.undone", { what: did }) : did;
  return { action, undone, text: kind === "elsewhere" ? t("kept.elsewhere", { what }) : what };
}

export class UndoBar extends HTMLElement {
  #actions;
  #text = element("span", { className: "dock-text" });
  #button = button("button quiet small edits", "", () => this.#act());
  #show = button("button quiet small", t("edit.show"), () => {
    this.#close();
    this.#open();
  });
  #open = null; // goes to the group or album that the last step led to
  #hideTwins = button("button small edits", "", () => this.#actions.collection.hide(this.#twins, true), { hidden: true });
  #twins = []; // the visible files of the shots that the last step has hidden
  #timer = 0;

  /** @param {import("./actions.js").Actions} actions */
  constructor(actions) {
    super();
    this.#actions = actions;
    this.className = "dock-bar success";
    this.hidden = true;
    actions.collection.addEventListener("change", ({ detail: { kind, news } }) => this.tell(kind, news),
      { signal: actions.signal });
    this.addEventListener("pointerenter", () => clearTimeout(this.#timer));
    this.addEventListener("focusin", () => clearTimeout(this.#timer));
    this.addEventListener("pointerleave", () => this.#wait());
    this.addEventListener("focusout", () => this.#wait());
  }

  connectedCallback() {
    if (!this.firstChild) {
      this.append(this.#text, this.#hideTwins, this.#button, this.#show, button("icon-button", icon("close", 18),
        () => this.#close(), { "aria-label": t("edit.dismiss"), title: t("edit.dismiss") }));
    }
  }

  get offersUndo() {
    return !this.hidden && this.dataset.does === "undo";
  }

  /** Say the last step again, whenever and wherever it was taken. */
  offerUndo() {
    this.tell("earlier");
    this.#button.focus();
  }

  #act() {
    this.dataset.does === "redo" ? this.#actions.redo() : this.#actions.undo();
  }

  #wayTo({ kind, key, album, followers }) {
    const { collection, route } = this.#actions;
    if (followers?.length) {
      return () => {
        collection.showFollowers(followers);
        route.go({ group: FOLLOWERS });
      };
    }
    if (kind === "move" && key !== null) {
      return () => route.go({ group: key });
    }
    const isElsewhere = ["album-add", "album-new"].includes(kind) && album !== this.#actions.shown().album;
    return isElsewhere ? () => location.assign(`#${collection.address}/albums/${album}`) : null;
  }

  /** @param {string} kind of the collection's change @param {object} [news] */
  tell(kind, news) {
    const { collection } = this.#actions;
    if (kind === "names") {
      return;
    }
    if (kind === "decided") { // The view has its own message.
      this.#close();
      return;
    }
    if (kind === "level" || kind === "grown") {
      if (kind === "level") { // Not after a job: a correction starts one, and its Undo must stay.
        this.#hide(); // the slider itself says it, and goes back as easily
      }
      say(plural("wall.groupCount", collection.clusters.length));
      return;
    }
    const story = storyOf(collection, kind, news);
    if (!story) {
      this.#close();
      return;
    }
    const { action, undone, text } = story;
    this.dataset.does = undone ? "redo" : "undo";
    this.#text.textContent = text;
    this.#button.textContent = t(undone ? "edit.redo" : "edit.undo");
    this.#open = undone ? null : this.#wayTo(action);
    this.#show.hidden = this.#open === null;
    this.hidden = false;
    this.#hideTwins.hidden = true;
    say(text);
    this.#wait();
    if (kind === "hide") {
      this.#offerTwins().catch(() => {}); // Exports still warn of them.
    }
  }

  async #offerTwins() {
    const { collection } = this.#actions;
    const { justHidden } = collection;
    const text = this.#text.textContent;
    const { shots, twins } = await collection.shots();
    if (justHidden !== collection.justHidden || text !== this.#text.textContent) {
      return;
    }
    this.#twins = shots.filter((shot) => shot.some((id) => justHidden.has(id))).flat().filter((id) => twins.has(id));
    if (this.#twins.length > 0) {
      this.#hideTwins.textContent = plural("export.hideTwins", this.#twins.length);
      this.#hideTwins.hidden = this.hidden = false;
      say(this.#hideTwins.textContent);
    }
  }

  #wait() {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#hide(), SHOWN_MS);
  }

  #hide() {
    if (!this.matches(":focus-within") && this.#hideTwins.hidden) {
      this.#close();
    }
  }

  #close() {
    clearTimeout(this.#timer);
    this.hidden = true;
  }
}

customElements.define("ic-undo-bar", UndoBar);
