// SPDX-License-Identifier: Apache-2.0
// One browser of a random walk. It acts through the page's controls, and reads only what the page shows.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { basename } from "node:path";

import { hashesOf, readArchive } from "./archive.mjs";
import { dropFiles, eventually, openPage } from "./browser.mjs";
import { Client, t } from "./client.mjs";
import { samples } from "./images.mjs";
import { inOrder } from "./walk-model.mjs";

/** So tall that the lists have all their photos in the page, and so coarse that drawing them costs little. */
const SCREEN = { viewport: { width: 1440, height: 1600 }, deviceScaleFactor: 0.5, reducedMotion: "reduce" };
/** What an outdated page meets: a conflict, or no names to suggest for a group that was merged away. */
const OUTDATED = /status of (409|412|404.*\/suggestions)/;
const PATHS = hashesOf(samples());

export const nameOf = (path) => basename(path, ".jpg");

/**
 * Runs in the page before its scripts. Short timers fire at once and long ones never, so the page asks for the other
 * browser's edits only when the walk lets it. `isIdle` says whether all timers and writes to the browser's database are done.
 */
function controlTime() {
  const [LONG_MS, HURRIED_MS] = [1000, 20];
  const { setTimeout: start, clearTimeout: stop } = window;
  const { transaction } = IDBDatabase.prototype;
  const pending = new Set();
  window.setTimeout = (act, delay = 0, ...values) => {
    if (delay >= LONG_MS) {
      return 0;
    }
    const timer = start(() => pending.delete(timer) && act(...values), Math.min(delay, HURRIED_MS));
    pending.add(timer);
    return timer;
  };
  window.clearTimeout = (timer) => pending.delete(timer) && stop(timer);
  IDBDatabase.prototype.transaction = function (...values) {
    const begun = transaction.apply(this, values);
    pending.add(begun);
    ["complete", "abort"].forEach((type) => begun.addEventListener(type, () => pending.delete(begun)));
    return begun;
  };
  window.isIdle = async () => {
    await new Promise(requestAnimationFrame);
    return pending.size === 0 && document.body.dataset.view !== "working";
  };
}

/** Runs in the page before its scripts. Unlike cards, rows show all photos. A transparent page is laid out, but costs no painting. */
function chooseLook() {
  if (location.protocol === "http:") {
    localStorage.setItem("rows:", "true");
  }
  const unpainted = new CSSStyleSheet();
  unpainted.replaceSync("html, dialog, [popover], ::backdrop { opacity: 0 !important } * { transition: none !important; animation: none !important }");
  document.adoptedStyleSheets = [unpainted];
}

/** Runs in the page. The middle of the first such control that is shown, if it is enabled and nothing covers it. */
async function findControl([selector, words]) {
  await new Promise((resolve) => { requestAnimationFrame(() => setTimeout(resolve)); }); // A menu is placed after it opens.
  const control = [...document.querySelectorAll(selector)]
    .find((node) => node.checkVisibility() && (!words || [node.textContent, node.ariaLabel].includes(words)));
  control?.scrollIntoView({ block: "nearest" });
  const { x, y, width, height } = control?.getBoundingClientRect() ?? new DOMRect();
  const middle = [x + width / 2, y + height / 2];
  return control?.contains(document.elementFromPoint(...middle)) && !control.disabled ? middle : null;
}

/** Runs in the page. Null unless it shows the groups. */
function readPage(redoWords) {
  const all = (selector, root = document) => [...root.querySelectorAll(selector)].filter((node) => node.checkVisibility());
  const photosIn = (root) => all(".photo", root).map(({ ariaLabel }) => ariaLabel.replace(/\.jpg.*/, ""));
  const [wall] = all("ic-cluster-wall");
  const [undo] = all(".toolbar .undo:enabled");
  return wall ? {
    groups: all(".card", wall).map((card) => ({ key: card.dataset.key, title: card.querySelector("h3").textContent, photos: photosIn(card) })),
    loose: all("[data-place=unclustered]", wall).flatMap(photosIn),
    aspect: all(".group-by :is([aria-pressed=true], [aria-current] b)")[0]?.textContent,
    stop: all("ic-granularity input")[0]?.valueAsNumber ?? null,
    addressedStop: new URLSearchParams(location.hash.split("?")[1]).get("stop"),
    lastStop: Number(all("ic-granularity input")[0]?.max ?? 0),
    undo: undo?.ariaLabel ?? null,
    canRedo: all(".toolbar button").some(({ ariaLabel }) => ariaLabel === redoWords),
    hiddenCount: parseInt(all(".hidden-switch")[0]?.textContent ?? "0"),
    messages: all(".notice .text, .problem").map(({ textContent }) => textContent),
    hasFailure: all(".notice.bad, .problem").length > 0,
  } : null;
}

export class Window extends Client {
  /** @type {import("./walk-model.mjs").View} what it showed at the last check */
  shown;
  /** @type {import("./walk-model.mjs").Step[]} what the other browser has done or undone since */
  unseen = [];
  /** The steps that its Undo and Redo stood for at that check. */
  offered = {};
  #requests = new Set();
  #nRequests = 0;

  /** @param {string} label for the list of steps @param {string} url */
  static async open(label, url) {
    const page = await openPage("about:blank", { ...SCREEN, tolerate: OUTDATED });
    const window = Object.assign(new Window(page), { label });
    page.allow(new URL(url).origin);
    page.on("request", (request) => {
      window.#requests.add(request);
      window.#nRequests++;
    });
    ["requestfinished", "requestfailed"].forEach((type) => page.on(type, (request) => window.#requests.delete(request)));
    await page.addInitScript(controlTime);
    await page.addInitScript(chooseLook);
    await page.goto(url);
    return window;
  }

  /** Wait until the page has nothing more to do. */
  settle() {
    return eventually(async () => {
      const before = this.#nRequests;
      assert.equal(this.#requests.size, 0, `No answer to ${[...this.#requests].map((request) => request.url())}`);
      assert.ok(await this.page.evaluate(() => window.isIdle()) && this.#nRequests === before, "The page does not come to rest");
    });
  }

  /** @returns {Promise<import("./walk-model.mjs").View>} */
  async read() {
    await this.settle();
    const view = await this.page.evaluate(readPage, t("edit.redo"));
    assert.ok(view, "The groups are not shown");
    return { ...view, ...inOrder(view), hasConflict: view.messages.some((text) => text.includes(t("error.title.changed"))) };
  }

  /** As when the user returns to this window. */
  async catchUp() {
    await this.page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
  }

  /**
   * Click with the mouse, at a quarter of the cost of a locator's click.
   * @param {string} selector @param {string} [words] the control's text or label
   */
  async press(selector, words) {
    await this.page.mouse.click(...await eventually(async () =>
      await this.page.evaluate(findControl, [selector, words]) ?? assert.fail(`Nothing to press: ${selector} ${words ?? ""}`)));
  }

  /** Replace the text of the field that has the focus, and press Enter. */
  async #type(text) {
    await this.page.keyboard.insertText(text);
    await this.page.keyboard.press("Enter");
  }

  /** Whether a control with these words is shown. */
  async #offers(selector, words) {
    return await this.page.evaluate(findControl, [selector, words]) !== null;
  }

  /** Press a button, or else the entry with its words in the menu beside it. */
  async #choose(bar, words, opener) {
    if (!await this.#offers(`${bar} button`, words)) {
      await this.press(`${bar} ${opener}`);
    }
    await this.press(`${bar} button`, words);
  }

  dismissFailure() {
    return this.press(".failures button", t("choose.dismiss"));
  }

  // ---- Edits ----

  /** Select photos, and use an action on them. */
  async #actOn(photos, key) {
    for (const photo of photos) {
      await this.press(`.photo[aria-label^="${photo}.jpg"] .tick`);
    }
    await this.#choose("ic-selection-bar", t(key), ".action-more");
  }

  /** @param {string[]} photos @param {string} key of a group, or "unclustered" */
  async move(photos, key) {
    await this.#actOn(photos, "edit.moveTo");
    await this.press(`dialog.move [data-key="${key}"] button`);
  }

  async makeGroup(photos, name = "") {
    await this.#actOn(photos, "edit.newGroup");
    await this.press("#new-name");
    await this.#type(name);
  }

  async rename(key, name) {
    await this.press(`.card[data-key="${key}"] .card-rename`);
    await this.#type(name);
  }

  async merge(keys) {
    for (const key of keys) {
      await this.press(`.card[data-key="${key}"] > .tick`);
    }
    await this.#actOn([], "edit.merge");
  }

  /** Merge a group with another by giving it that one's name. */
  async mergeByName(key, name) {
    await this.rename(key, name);
    await this.press("dialog button", t("edit.merge"));
  }

  hide(photos) {
    return this.#actOn(photos, "kept.hide");
  }

  undo() {
    return this.press(".toolbar .undo");
  }

  redo() {
    return this.press(".toolbar button", t("edit.redo"));
  }

  /** Look at the hidden photos, unhide those given, and return. @returns {Promise<string[]>} all that were listed */
  async visitHidden(photos) {
    await this.press(".hidden-switch");
    await this.page.locator("ic-album .photo").first().waitFor();
    await this.settle();
    const labels = await this.page.locator("ic-album .photo").evaluateAll((cells) => cells.map(({ ariaLabel }) => ariaLabel));
    if (photos.length > 0) {
      await this.#actOn(photos, "kept.unhide");
      await this.settle();
    }
    await this.page.goBack();
    return labels.map((label) => label.replace(/\.jpg.*/, "")).sort();
  }

  // ---- Other steps ----

  pickGrouping(name) {
    return this.#choose(".group-by", name, "[aria-haspopup]");
  }

  async groupAgain() {
    await this.press("button", t("settings.title"));
    await Promise.all([this.page.waitForResponse("**/v1/cluster"), this.press("dialog button", t("settings.again"))]);
  }

  addPhotos(paths) {
    return dropFiles(this.page, this.page.locator("main"), paths);
  }

  async keep() {
    await this.press("button", t("kept.keepThis"));
    await this.press("dialog button", t("kept.keep"));
    await this.page.locator("ic-collection ic-cluster-wall").waitFor();
  }

  /** Load an address anew, also if it differs from the present one only after the "#". */
  async load(url) {
    await this.page.goto("about:blank");
    this.#requests.clear();
    await this.page.goto(url);
  }

  async reload() {
    await this.page.reload();
  }

  /** Press Back until the page offers to choose photos. */
  async backToStart() {
    while (await this.results.isVisible()) {
      await this.page.goBack();
      await this.settle();
    }
  }

  // ---- Exports ----

  /** @returns {Promise<{title: string, photos: string[]}[]>} the folders of an archive, whose photos are known by their bytes */
  async exportFolders() {
    const files = readArchive(await this.exportTo("zip")).filter(({ name }) => name !== "groups.csv");
    return [...Map.groupBy(files, ({ name }) => name.split("/")[0])]
      .map(([title, some]) => ({ title, photos: some.map(({ name, sha256 }) => nameOf(PATHS.get(sha256) ?? `unknown bytes in ${name}`)) }));
  }

  /** The same for the sections of a gallery. A single one has no title. */
  async exportGallery() {
    await this.previewExport("gallery");
    await this.exportDialog.getByLabel(t("export.showNames")).check();
    const text = readFileSync(await this.download(() => this.confirmExport()), "utf8");
    return this.page.evaluate((source) => [...new DOMParser().parseFromString(source, "text/html").querySelectorAll(".rows")].map((rows) => ({
      title: rows.previousElementSibling?.textContent ?? null,
      photos: [...rows.querySelectorAll("figure")].map(({ textContent }) => textContent.replace(/\.jpg$/, "")),
    })), text.replace(/<style>.*?<\/style>| style="[^"]*"| src="[^"]*"/gs, ""));
  }
}
