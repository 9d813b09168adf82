// The base class of a collection's views: loading, decisions and messages.

import { ApiError } from "../../api/client.js";
import * as api from "../../api/collections.js";
import { capitalised } from "../../collection/group.js";
import { t } from "../../i18n.js";
import { ActionButtons } from "../action-buttons.js";
import { targetOf } from "../action-table.js";
import { Actions } from "../actions.js";
import { button, element } from "../element.js";
import { openExport } from "../export-dialog.js";
import { ExportProgress } from "../export-progress.js";
import { icon } from "../icons.js";
import { say } from "../live.js";
import { reportFailure } from "../notice-list.js";
import { showPicture } from "../picture-dialog.js";
import { Selection } from "../selection.js";

/**
 * @typedef {import("../../api/collections.js").Image} Image
 * @typedef {import("../../api/collections.js").Decided} Decided
 * @typedef {{id: string, revision: string, folder: string|null, images: number}} Shown the collection
 * @typedef {{label?: string, act?: () => unknown}} Telling
 */

/** @typedef {(id: string, revision: Shown["revision"]) => Promise<Decided>} Change */

/** A group's display name. @type {(group: import("../../api/collections.js").Group|undefined) => string} */
export const titleOf = (group) => (group?.named_by_user ? group.name : capitalised(group?.name ?? ""))
  || t("cluster.untitled");

/**
 * Makes a view's `show` function for collection-page.js.
 * @type {(View: new (field: HTMLInputElement) => CollectionView) =>
 *   (collection: import("../../collection/kept-collection.js").KeptCollection, signal: AbortSignal,
 *     field: HTMLInputElement) => HTMLElement}
 */
export const viewOf = (View) => (collection, _signal, field) => {
  const view = new View(field);
  const { id, revision, folder, count } = collection;
  view.addEventListener("decided", () => collection.catchUp());
  view.selection.set("image", collection.selectedImages);
  view.selection.addEventListener("change", () => {
    collection.selected = view.selection;
  });
  view.whole = collection;
  view.show(api, { id, revision, folder, images: count });
  return view;
};

/**
 * Create a view, attach it, then call `show`. After each change it sends a bubbling `decided` event
 * with detail {revision, group}.
 */
export class CollectionView extends HTMLElement {
  #life = new AbortController();
  /** @type {Map<number, Image>} */
  #known = new Map();
  #seen = 0; // how much of others' work the view has loaded
  #exporting = new ExportProgress();
  selection = new Selection();
  /** Whether the view has the selection bar and the keys of the actions. */
  hasActions = false;
  /** @type {{actions: Actions, life: AbortController, buttons?: ActionButtons}|null} rebuilt for each language */
  #made = null;
  #dock = element("div", { className: "dock" }, this.#exporting.node);
  #message = element("div", { className: "notice told success", hidden: true });

  constructor() {
    super();
    /** @type {typeof import("../../api/collections.js")} */
    this.client = /** @type {any} */ (null); // set by `show`
    /** @type {import("../../collection/kept-collection.js").KeptCollection} the collection with its groups */
    this.whole = /** @type {any} */ (null);
    /** @type {Shown} */
    this.collection = /** @type {any} */ (null);
  }

  /** Aborted when the view leaves the page. */
  get life() {
    return this.#life.signal;
  }

  /** Override to say what actions apply to. @returns {import("../action-table.js").Shown} */
  shown() {
    return { ids: [] };
  }

  get actions() {
    return this.#parts.actions;
  }

  get #parts() {
    if (!this.#made) {
      const { whole, selection } = this;
      const life = new AbortController();
      if (this.life.aborted) { // A late response must leave no listeners behind.
        life.abort();
      }
      // The address holds the view's own query, so the only place to go to is a group of the wall.
      const route = { place: { theme: null, group: null, image: null },
        go: (/** @type {{group: string}} */ place) => location.assign(`#${whole.groupsAddress}?${new URLSearchParams(place)}`) };
      whole.addEventListener("change", (event) => {
        if (/** @type {CustomEvent} */ (event).detail.kind !== "decided") {
          this.collection.revision = whole.revision;
        }
      }, { signal: life.signal });
      this.#made = { life, actions: new Actions(whole, whole.images, life.signal, { shown: () => this.shown(), route, selection }) };
    }
    return this.#made;
  }

  #dropParts() {
    this.#made?.life.abort();
    this.#made = null;
  }

  /**
   * The actions for all that the view shows; `actions.noteShown()` draws them.
   * @param {Omit<ConstructorParameters<typeof ActionButtons>[1], "signal">} how
   */
  viewButtons(how) {
    const parts = this.#parts;
    const { actions, life: { signal } } = parts;
    if (!parts.buttons) {
      parts.buttons = new ActionButtons(() => targetOf(actions, "view"), { ...how, signal });
      actions.addEventListener("shown", () => parts.buttons?.draw(), { signal });
    }
    return parts.buttons.node;
  }

  /**
   * Open the viewer.
   * @param {Image} image @param {Image[]} [images] those to browse @param {string} [words] the search that found them
   */
  showPicture(image, images = [image], words = "") {
    this.whole.images.learn(images);
    showPicture(this.actions, String(image.id), images.map(({ id }) => String(id)), words);
  }

  connectedCallback() {
    this.classList.add("view");
    if (this.life.aborted) {
      this.#life = new AbortController();
    }
    document.addEventListener("languagechange", () => {
      this.#dropParts();
      this.collection && this.draw();
    }, { signal: this.life });
  }

  disconnectedCallback() {
    this.#life.abort();
    this.#dropParts();
  }

  /**
   * @param {typeof import("../../api/collections.js")} client
   * @param {Shown} collection
   * @returns {Promise<void>} resolves after loading, even on failure
   */
  show(client, collection) {
    this.client = client;
    this.collection = { ...collection };
    return this.reload();
  }

  async reload() {
    this.ariaBusy = "true";
    this.#message.hidden = true; // One that comes during the load must stay.
    if (!this.firstChild) {
      this.append(element("p", { className: "view-empty view-waits" }, t("kept.looking")));
    }
    await this.attempt(async () => {
      this.#seen = this.whole.sender.seen;
      await this.load();
      this.life.throwIfAborted();
      this.draw();
    });
    this.querySelector(".view-waits")?.remove();
    this.ariaBusy = "false";
  }

  /** Override to read from the server. */
  async load() {}

  /** Override to render in the page's language. */
  draw() {}

  /**
   * Run a request; on failure, show the error and offer a retry.
   * @template T
   * @param {() => Promise<T>} work
   * @returns {Promise<T|undefined>}
   */
  async attempt(work) {
    try {
      return await work();
    } catch (error) {
      reportFailure(error, { retry: () => this.attempt(work) });
      return undefined;
    }
  }

  /**
   * Say what was done, with an optional action. Failures go to `reportFailure`.
   * @param {string} text
   * @param {Telling} [how]
   */
  tell(text, { label = "", act } = {}) {
    const hide = () => {
      this.#message.hidden = true;
    };
    this.#message.replaceChildren(icon("check"),
      element("p", { className: "words" }, text),
      ...(act ? [button("button small", label, () => {
        hide();
        act();
      })] : []),
      button("icon-button", icon("close", 18), hide,
        { "aria-label": t("edit.dismiss"), title: t("edit.dismiss") }));
    this.#message.hidden = false;
    if (this.#message.parentNode !== this) {
      this.prepend(this.#message);
    }
    say(text);
  }

  /** Replace the view's content. @param {...(Node|false|null)} nodes */
  fill(...nodes) {
    this.replaceChildren(this.#message, ...nodes.filter((node) => node instanceof Node),
      this.hasActions ? this.actions.dock.node : this.#dock);
  }

  /** @param {import("../../api/collections.js").Decision} decision */
  decide(decision) {
    const seen = this.#seen;
    return this.#send(() => this.whole.sender.decide([decision], seen));
  }

  /** Like `decide`, for any request that makes a decision. @param {Change} request */
  change(request) {
    const seen = this.#seen;
    return this.#send(() => this.whole.sender.delegate(request, seen));
  }

  /** After a conflict, the view shows the current state. @param {() => Promise<Decided>} request */
  async #send(request) {
    try {
      const answer = await this.whole.withoutReload(request);
      this.#hasChanged(answer);
      return answer;
    } catch (error) {
      this.whole.catchUp();
      if (error instanceof ApiError && error.code === "changed") {
        this.reload();
      }
      throw error;
    }
  }

  /** Save the files of set-aside images as a ZIP archive, which the user has asked for. @param {string[]} ids @param {string} title */
  exportImages(ids, title) {
    return this.#exporting.run({ kind: "zip", sections: [{ title, ids }], choices: new Map(ids.map((id) => [id, "aside"])) },
      this.whole, this.whole.images, { promised: ids, title });
  }

  /** Open the export dialog for the whole collection, with this view's decisions in it. */
  async exportAll() {
    await this.whole.catchUp();
    openExport(this.actions, this.#exporting, {});
  }

  /** Undo the last decision and reload. @param {number} [decision] its id, if known */
  undo(decision) {
    return this.attempt(async () => {
      const { sender } = this.whole;
      await this.#send(async () => {
        const made = await sender.takeBack(decision ? { id: decision } : sender.last);
        this.whole.noteStranded(made);
        if (made.files?.job) { // The files that have returned join the collection again.
          await api.waitForJob(await api.job(made.files.job));
        }
        return made;
      });
      await this.reload();
    });
  }

  /** @param {Decided} answer */
  #hasChanged({ revision, group }) {
    this.collection.revision = revision;
    this.dispatchEvent(new CustomEvent("decided", { bubbles: true, detail: { revision, group } }));
  }

  /** Image records, cached. @param {number[]} numbers */
  async imagesOf(numbers) {
    const wanted = numbers.filter((number) => !this.#known.has(number));
    (await this.client.imagesByNumber(this.collection.id, wanted, {}, { signal: this.life }))
      .forEach((image) => this.#known.set(image.id, image));
    return numbers.flatMap((number) => this.#known.get(number) ?? []);
  }

  /** Empty the cache of `imagesOf`, after files have come or gone. */
  forgetImages() {
    this.#known.clear();
  }

  /** @param {number} image @param {object} [properties] */
  preview(image, properties = {}) {
    return /** @type {HTMLImageElement} */ (element("img", { alt: "", decoding: "async",
      draggable: false, src: this.client.previewUrl(this.collection.id, image), ...properties }));
  }

  /** Shows the preview, then the original once it nears the viewport. @param {Pick<Image, "id"|"name">} image */
  photo({ id, name }) {
    const photo = this.preview(id, { alt: name, loading: "lazy" });
    photo.addEventListener("load", () => {
      const full = new Image();
      full.src = this.client.originalUrl(this.collection.id, id);
      full.decode().then(() => {
        photo.src = full.src;
      }, () => {}); // The preview stays if the browser lacks the format.
    }, { once: true });
    return photo;
  }
}
