// <ic-collection>: the page of a saved collection, #/c/ID.

import * as api from "../../api/collections.js";
import { KeptCollection } from "../../collection/kept-collection.js";
import { failureText, fileReason, isBecause, jobNotes } from "../../failure.js";
import { formatNumber, plural, t } from "../../i18n.js";
import { sidecarOf } from "../../images/companions.js";
import { sortOut } from "../../images/files.js";
import { reasonOf } from "../../reason.js";
import { keep, kept, LAST_COLLECTION } from "../../insight/kept.js";
import { isRunning } from "../../insight/refinement.js";
import { reportUnmoved } from "../clean-up/free-space-dialog.js";
import { hasFailure, reportFailure } from "../notice-list.js";
import { useName } from "../sheet.js";
import { askForget, askNewFolder, askOptions, askSharing, askTextReading } from "./collection-dialogs.js";
import { LISTS } from "../albums/lists.js";
import { countText } from "../count-text.js";
import { listenForFiles } from "../drop-area.js";
import { button, element } from "../element.js";
import { groupingsOf } from "../group-by.js";
import { icon } from "../icons.js";
import { say } from "../live.js";
import { MANY_IMAGES } from "../progress-plan.js";
import { renameInPlace } from "../rename-field.js";
import { Results } from "../results-view.js";
import { addressValues, keptPlace } from "../route.js";
import { openSettings, setting, settingsSection } from "../settings.js";
import { siglipOffer } from "../siglip-offer.js";
import { GroupingAddress } from "./grouping-address.js";
import { JobProgress } from "./job-progress.js";
import { LibraryBar, settingsButton } from "./library-bar.js";
import { SearchField, suggestAlbums, suggestGroups, suggestPlacesAndDates } from "./search-field.js";
import { stageText } from "../stage-text.js";
import { WorkBar } from "./work-bar.js";

/**
 * The views of a collection, by the last part of the address: #/c/ID/VIEW; an item's key may follow a slash.
 * Each module's `show` makes the element; its signal ends when the view is left.
 * @type {Record<string, () => Promise<{show: (collection: KeptCollection, signal: AbortSignal,
 *   field: HTMLInputElement) => HTMLElement}>>}
 */
export const VIEWS = {
  "": async () => ({ show: showGroups }),
  timeline: () => import("../timeline/timeline-view.js"),
  albums: () => import("../albums/albums-view.js"),
  "albums/": () => import("../albums/album-view.js"),
  people: () => import("../people/people-view.js"),
  search: () => import("../insight/search-view.js"),
  map: () => import("../insight/map-view.js"),
  "clean-up": () => import("../clean-up/clean-up-view.js"),
  review: () => import("../insight/review-view.js"),
  compare: () => import("../insight/comparison-view.js"),
};

/** The tab of each view that has one. @type {Record<string, import("./library-bar.js").Tab>} */
const TABS = { timeline: "photos", "": "groups", people: "groups", map: "groups", albums: "albums", review: "review", "clean-up": "review" };

const POLL_MS = 4000; // polling interval for other clients' changes
const SCROLL_MS = 300;
const ADDED_GROUPS = 12; // groups listed after an upload
const SCROLL = "scroll"; // the scroll position
const NO_VIDEOS = "no-videos"; // the offer to include videos was declined

/** @param {KeptCollection} collection */
function showGroups(collection) {
  const results = new Results();
  results.show(collection, collection.images, { groupings: () => groupingsOf(collection) });
  return results;
}

/**
 * Regroup with the same options, but the server's model.
 * @param {KeptCollection} collection
 */
function groupByDefaultModel(collection) {
  const others = Object.entries(collection.grouping.settings).filter(([name]) => name !== "embeddings");
  return collection.regroup(Object.fromEntries(others));
}

/** Whether the address leads to no particular place of the wall. */
const isAtWall = () => !["group", "image", "theme"].some((name) => addressValues().has(name));

/** Sends "gone" when the collection is deleted or missing. */
export class CollectionPage extends HTMLElement {
  /** @type {KeptCollection|null} */
  #collection = null;
  /** @type {string|null} */
  #view = null;
  /** @type {string|null} it becomes `#view` once the grouping of the address is loaded */
  #builtView = null;
  /** @type {GroupingAddress|null} */
  #address = null;
  #lifetime = new AbortController(); // aborted when the collection closes
  #viewLifetime = new AbortController();
  #bar = new LibraryBar(new SearchField((words) => this.#search(words), () => (this.#collection
    ? [suggestAlbums(this.#collection), suggestGroups(this.#collection, `#${this.#collection.groupsAddress}?`),
      suggestPlacesAndDates(this.#collection.id)] : [])));
  #body = element("div", { className: "kept-body" });
  #work = new WorkBar();
  #progress = new JobProgress("");
  #isHurried = false;
  /** @type {any} */
  #notices = element("ic-notices", { className: "notices" });

  connectedCallback() {
    if (this.firstChild) {
      return;
    }
    const input = (/** @type {object} */ properties) =>
      element("input", { type: "file", multiple: true, hidden: true, ...properties });
    this.#bar.names.append(this.#work.node);
    this.append(this.#bar.node, input({ className: "files" }), input({ className: "folder", webkitdirectory: true }),
      element("span", { hidden: true }, button("choose-files", ""), button("choose-folder", "")),
      this.#notices, this.#body);
    listenForFiles(this, {
      isOpen: () => !this.hidden && this.#collection !== null && !document.querySelector("dialog[open]")
        && ("takeFiles" in this.#shown || (this.#collection.folder === null && !this.#collection.isReadOnly)),
      onFiles: (found, isChosen) => ("takeFiles" in this.#shown && !isChosen
        ? this.#shown.takeFiles(found) : this.add(found)) });
    document.addEventListener("languagechange", () => this.#write());
  }

  get collection() {
    return this.#collection;
  }

  /** Show the current route. */
  async open() {
    const { id, view } = keptPlace() ?? { id: "", view: "" };
    if (this.#collection?.id === id) {
      this.#showView(view);
      return;
    }
    this.close();
    const life = this.#lifetime;
    this.#work.show(t("kept.opening"));
    try {
      const collection = await KeptCollection.open(id, { grouping: GroupingAddress.firstGrouping(id), signal: life.signal });
      life.signal.throwIfAborted();
      this.#collection = collection;
      this.#address = new GroupingAddress(collection, life.signal, () => this.#drawViews());
      this.#notices.remove();
      this.#listen(collection, life.signal);
      keep(LAST_COLLECTION, "", id);
      this.#write();
      await this.#showView(keptPlace()?.view ?? view);
      if (!this.contains(document.activeElement)) {
        this.#bar.title.focus({ preventScroll: true });
      }
      this.#drawWork();
    } catch (error) {
      if (!life.signal.aborted) {
        this.#work.hide();
        this.#showError(error, () => this.open());
      }
    }
  }

  close() {
    this.#lifetime.abort();
    this.#lifetime = new AbortController();
    this.#viewLifetime.abort();
    this.#collection = this.#view = this.#builtView = this.#address = null;
    this.#isHurried = false;
    this.classList.remove("read-only");
    this.#bar.search.input.value = "";
    this.#notices.remove();
    for (const part of [this.#body, this.#bar.tools, this.#bar.title, this.#bar.facts]) {
      part.replaceChildren();
    }
    this.#drawViews();
  }

  /** @param {KeptCollection} collection @param {AbortSignal} signal */
  #listen(collection, signal) {
    collection.addEventListener("change", () => this.#drawWork(), { signal });
    collection.addEventListener("images", () => this.#drawWork(), { signal });
    collection.addEventListener("job", () => {
      this.#drawWork();
      const { job, folder } = collection;
      const notes = () => (job?.state === "done" ? jobNotes(job, folder ? [] : ["unreadable"]) : "");
      if (notes()) {
        this.#notices.show("scan", () => ({ tone: "info", dismissable: true, text: notes() }));
      }
    }, { signal });
    collection.addEventListener("background", () => this.#drawWork(), { signal });
    collection.addEventListener("level", () => this.#drawWork(), { signal });
    collection.addEventListener("trouble", (event) => this.#showError(/** @type {CustomEvent} */ (event).detail,
      collection.job?.state === "failed" && !collection.isReadOnly ? () => this.#update() : undefined), { signal });
    collection.addEventListener("stranded", (event) => reportUnmoved(/** @type {CustomEvent} */ (event).detail, "cleanUp.notBack"), { signal });
    let timer = 0;
    addEventListener("scroll", () => {
      clearTimeout(timer);
      timer = Number(setTimeout(() => {
        if (!signal.aborted && this.#view === "" && isAtWall()) {
          keep(SCROLL, collection.id, scrollY);
        }
      }, SCROLL_MS));
    }, { signal, passive: true });
    const look = async () => {
      if (document.visibilityState === "visible") {
        // No action of the user has failed, so this message goes when its cause does.
        await collection.check().then(() => this.#notices.remove("unreachable"), (error) => signal.aborted || hasFailure()
          || this.#notices.show("unreachable", () => ({ tone: "bad", text: failureText(error) })));
      }
    };
    document.addEventListener("visibilitychange", look, { signal });
    document.addEventListener("siglip", look, { signal });
    const again = async () => {
      await look();
      if (!signal.aborted) {
        setTimeout(again, POLL_MS);
      }
    };
    again();
  }

  // ---- Drawing ----

  /** The current view. If it has `takeFiles`, it handles dropped and pasted files. */
  get #shown() {
    return /** @type {any} */ (this.#body.firstElementChild ?? {});
  }

  /** @param {string} name */
  async #showView(name) {
    const collection = this.#collection;
    const module = name.replace(/\/.*/, "/");
    const view = module in VIEWS ? name : "";
    if (!collection) {
      return;
    }
    this.#view = view;
    this.#drawViews();
    await this.#try(async () => this.#address?.follow());
    const before = this.#builtView;
    if (view === before || view !== this.#view || collection !== this.#collection) {
      return;
    }
    this.#builtView = view;
    if (before === "search") {
      this.#bar.search.input.value = "";
    }
    this.#notices.remove("added");
    this.#viewLifetime.abort();
    this.#viewLifetime = new AbortController();
    const { signal } = this.#viewLifetime;
    const { show } = await (VIEWS[module] ?? VIEWS[view])();
    if (signal.aborted) {
      return;
    }
    this.#body.replaceChildren(show(collection, signal, this.#bar.search.input));
    scrollTo(0, 0);
    this.#drawWork();
    if (view === "" && isAtWall()) {
      const top = kept(SCROLL, collection.id, 0);
      requestAnimationFrame(() => requestAnimationFrame(() => scrollTo(0, top))); // after layout
    }
  }

  #drawViews() {
    const [view = "none", list = ""] = this.#view?.split("/") ?? [];
    const { address, groupsAddress, role } = this.#collection ?? {};
    const query = this.#address?.query ?? "";
    this.#bar.draw(Object.hasOwn(LISTS, list) ? "photos" : TABS[view], address === undefined ? {}
      : { photos: `${address}/timeline${query}`, groups: groupsAddress + query, albums: `${address}/albums${query}`,
        review: role !== "view" && `${address}/review${query}` });
  }

  /** @param {string} words */
  #search(words) {
    if ("findWords" in this.#shown) {
      this.#shown.findWords(words);
    } else {
      location.hash = `/c/${keptPlace()?.id}/search?${new URLSearchParams({ words })}`;
    }
  }

  /** Update all labels outside the view. */
  #write() {
    const collection = this.#collection;
    this.#drawViews();
    if (!collection) {
      return;
    }
    this.#bar.title.textContent = collection.name;
    this.#bar.names.title = collection.folder ?? "";
    document.title = `${collection.name} – Image Cluster AI`;
    const add = collection.folder === null
      && button("icon-button edits", icon("add"), () => this.#choose("files"), { "aria-label": t("kept.add"), title: t("kept.add") });
    this.#bar.tools.replaceChildren(add || "", settingsButton(() => openSettings(() => this.#settings(collection))));
    this.#drawWork();
  }

  /** @param {KeptCollection} collection */
  #settings(collection) {
    const { folder, role, grouping, videos, address, isReadOnly, hasClasses } = collection;
    const [isOwner, isLinked] = [role === "owner", folder !== null];
    const { text, lang } = reasonOf(collection);
    /** @type {(applies: unknown, words: string, act: () => void) => HTMLElement|false} */
    const edit = (applies, words, act) => Boolean(applies) && !isReadOnly && setting(t(words), act);
    return [settingsSection(t("settings.collection"), [
      edit(isLinked, "kept.update", () => this.#update()),
      edit(!isLinked && !this.querySelector(".choose-folder[hidden]"), "kept.addFolder", () => this.#choose("folder")),
      edit(true, "kept.rename", () => this.#rename()),
      edit(isOwner, "share.menu", () => this.#try(askSharing)),
      edit(true, "text.title", () => this.#try(askTextReading)),
      edit(isLinked && videos.available && !videos.enabled, "videos.include", () => this.#includeVideos()),
      edit(isLinked && isOwner, "kept.relocate", () => this.#relocate()),
      edit(isOwner, "kept.forgetMenu", () => this.#forget())]),
    settingsSection(t("settings.grouping"), [text !== "" && element("p", { className: "reason", lang }, text),
      edit(!hasClasses, "kept.options", () => this.#try(askOptions)),
      edit(grouping.settings.embeddings, "kept.regroupDefault", () => this.#try(groupByDefaultModel)),
      setting(t("compare.title"), () => location.assign(`#${address}/compare`)), siglipOffer()])];
  }

  #drawWork() {
    const collection = this.#collection;
    if (collection?.job && collection.isBusy) {
      if (this.#progress.id !== collection.job.id) {
        this.#progress = new JobProgress(collection.job.id);
      }
      this.#progress.update(collection.job, performance.now() / 1000);
      this.#work.show(this.#progress.text, this.#progress.share, 1);
    } else if (collection && this.#view === "" && isRunning(collection.background)) {
      const { done, total } = collection.background;
      this.#work.show(t("kept.improving", { done, total }), done, total);
    } else {
      this.#work.hide();
    }
    const isReadOnly = collection?.isReadOnly ?? false;
    this.classList.toggle("read-only", isReadOnly);
    this.#bar.facts.textContent = collection === null ? ""
      : [countText(collection.shownCount, collection.videoIds.size), isReadOnly && t("kept.readOnly")]
        .filter(Boolean).join(" · ");
    this.#body.classList.toggle("cutting", collection?.isCutting ?? false);
    const isEmpty = collection !== null && collection.size === 0 && collection.errors.length === 0;
    this.#body.hidden = isEmpty && this.#view === "";
    if (isEmpty) {
      this.#notices.show("empty", () => ({ tone: "info", text: collection.isBusy ? t("kept.comes")
        : collection.folder ? t("kept.emptyFolder", { folder: collection.folder }) : t("kept.empty") }));
    } else {
      this.#notices.remove("empty");
    }
    this.#offerVideos();
    this.#offerQuicker();
  }

  /** Only the first groups are worth the hurry. The background pass makes up for it. */
  #offerQuicker() {
    const collection = this.#collection;
    const { effort = "auto", strategy = "auto" } = collection?.grouping.settings ?? {};
    if (collection?.isBusy && collection.background && !collection.isReadOnly && this.#progress.isLong
      && !this.#isHurried && effort === "auto" && strategy === "auto" && collection.state.groups.length === 0
      && Number(collection.job?.total) > MANY_IMAGES) {
      this.#notices.show("quicker", () => ({ tone: "info", text: t("work.catchesUp"), actions: [{ label: t("work.quicker"), run: () => {
        this.#isHurried = true;
        this.#try(() => collection.regroup({ ...collection.grouping.settings, effort: "normal" }, collection.job));
      } }] }));
    } else {
      this.#notices.remove("quicker");
    }
  }

  #offerVideos() {
    const collection = this.#collection;
    if (!collection?.videos.skipped || collection.isReadOnly || collection.isBusy || kept(NO_VIDEOS, collection.id, false)) {
      this.#notices.remove("videos");
      return;
    }
    const { skipped, available } = collection.videos;
    this.#notices.show("videos", () => ({ tone: "info",
      text: `${plural("videos.skipped", skipped)} ${available ? "" : t("videos.install")}`,
      actions: [...(available ? [{ label: t("videos.include"), run: () => this.#includeVideos() }] : []),
        { label: t("videos.decline"), run: () => keep(NO_VIDEOS, collection.id, true) }] }));
  }

  /**
   * @param {any} error
   * @param {() => void} [retry]
   */
  #showError(error, retry) {
    const relocate = { label: t("kept.relocate"), run: () => this.#relocate() };
    reportFailure(error, isBecause(error, "folderGone") ? { actions: [relocate] } : { retry });
  }

  // ---- Actions ----

  /** @param {(collection: KeptCollection) => Promise<unknown>} act */
  async #try(act) {
    try {
      await (this.#collection && act(this.#collection));
    } catch (error) {
      this.#showError(error);
    }
  }

  /** @param {"files"|"folder"} kind */
  #choose(kind) {
    /** @type {HTMLInputElement|null} */ (this.querySelector(`input.${kind}`))?.click();
  }

  /** Upload photos. @param {Promise<{files: any[]}>} found files as drop-area.js gives them */
  add(found) {
    return this.#try(async (collection) => {
      const { images, others } = await sortOut((await found).files);
      if (others.length) {
        this.#notices.show("left-out", () => ({ tone: "warn", dismissable: true,
          text: plural("choose.leftOut", others.length), list: () => others.map(({ path }) => path) }));
      }
      if (!images.length) {
        return;
      }
      const files = images.map((image) =>
        ({ file: image.file, name: image.path, sidecar: sidecarOf(image) }));
      const before = collection.imageIds;
      const { errors, job } = await api.uploadImages(collection.id, files, (done, total) =>
        this.#work.show(stageText("sending", done, total, files.length), done, total));
      if (errors.length) {
        this.#notices.show("refused", () => ({ tone: "warn", dismissable: true,
          text: plural("choose.leftOut", errors.length),
          list: () => errors.map(({ name, reason }) => `${name}: ${fileReason(reason)}`) }));
      }
      await (job && collection.follow(job));
      this.#reportAdded(collection, before);
    }).finally(() => this.#drawWork());
  }

  #update() {
    return this.#try(async (collection) => {
      const before = collection.imageIds;
      await collection.follow(await api.updateCollection(collection.id));
      this.#reportAdded(collection, before);
    });
  }

  #includeVideos() {
    return this.#try(async (collection) => {
      await api.includeVideos(collection.id);
      await collection.check();
    });
  }

  /** Say which groups the new photos went to. @param {KeptCollection} collection @param {Set<string>} before */
  #reportAdded(collection, before) {
    if (collection !== this.#collection || before.size === 0 || collection.job?.state === "failed") {
      return;
    }
    const added = collection.addedSince(before);
    const total = added.reduce((sum, { count }) => sum + count, 0);
    this.#notices.show("added", () => {
      const groups = added.slice(0, ADDED_GROUPS).map(({ title, count }) =>
        `${title === null ? t("wall.alone") : title || t("cluster.untitled")} (${formatNumber(count)})`);
      const more = added.length > ADDED_GROUPS ? ` ${plural("choose.more", added.length - ADDED_GROUPS)}` : "";
      return { tone: "info", dismissable: true,
        text: total > 0 ? plural("kept.addedTo", total, { groups: groups.join(", ") + more }) : t("kept.noneAdded") };
    });
  }

  #relocate() {
    return this.#try(async (collection) => {
      if (await askNewFolder(collection)) {
        this.#write();
        await this.#update();
      }
    });
  }

  #rename() {
    return this.#try(async (collection) => {
      const name = (await renameInPlace(this.#bar.title, collection.name))?.trim();
      if (name && name !== collection.name) {
        await useName(name, { title: t("kept.rename"), submit: t("edit.rename"), use: (text) => collection.setName(text) });
        this.#write();
      }
    });
  }

  #forget() {
    return this.#try(async (collection) => {
      if (await askForget(collection)) {
        await collection.forget();
        say(t("kept.forgotten", { name: collection.name }));
        this.close();
        this.dispatchEvent(new Event("gone"));
      }
    });
  }
}

customElements.define("ic-collection", CollectionPage);
