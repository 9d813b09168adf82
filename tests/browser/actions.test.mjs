// SPDX-License-Identifier: Apache-2.0
// Every view with every action. The page's own tables list both, so a new one fails here until it is covered.

import assert from "node:assert/strict";
import { after, before } from "node:test";

import { readArchive } from "./support/archive.mjs";
import { assertFits, eventually, IS_LONG, pageTest } from "./support/browser.mjs";
import { Client, plural, t } from "./support/client.mjs";
import { Family, HAS_CLIPS, HAS_FACES, SCREENS } from "./support/family.mjs";

const family = new Family();
const OF_PHOTOS = ["album", "favourite", "hide", "move", "similar", "correct", "cover", "new-group", "ungroup"];
const OF_LISTS = ["album", "export", "slideshow", "correct", "select-all"];
const OF_GROUP = ["album", "rename", "merge-with", "pin-groups", "hide-groups", "slideshow", "similar", "correct"];
const OF_THEME = ["theme", "rename-theme"];
const WITHOUT_SELECTION = ["albums", "clean-up", "review", "compare"];

/**
 * `module` is the view's key in the page's table, `own` its further actions, and `whole` those in its head.
 * With `sharesViewer`, the view before it has tried the same viewer.
 */
const VIEWS = [
  { name: "group", module: "", address: () => `?group=${known.group}`, whole: [...OF_GROUP, ...OF_THEME, "select-all"] },
  { name: "event", module: "", address: () => `/events?group=${known.event}`, sharesViewer: true, whole: [...OF_GROUP, "select-all"] },
  { name: "timeline", module: "timeline", address: () => "/timeline" },
  { name: "search", module: "search", address: () => "/search?words=Sintra", whole: OF_LISTS },
  { name: "map", module: "map", address: () => "/map" },
  { name: "person", module: "people", address: () => `/people?person=${known.person}`, own: ["not-person"], whole: OF_LISTS,
    skip: !HAS_FACES && "no face models at ICA_TEST_FACES" },
  { name: "album", module: "albums/", address: () => `/albums/${known.album}`, own: ["remove"], reorders: true, whole: OF_LISTS.slice(1) },
  { name: "favourites", module: "albums/", address: () => "/albums/favourites", whole: OF_LISTS, sharesViewer: true },
  { name: "videos", module: "albums/", address: () => "/albums/videos", whole: OF_LISTS, sharesViewer: true,
    skip: !HAS_CLIPS && "there is no ffmpeg" },
];
const known = {};

before(async () => {
  await family.start({ faces: HAS_FACES });
  const largest = async (query) => (await family.ask(`groups?members=9${query}`)).groups
    .sort((a, b) => b.images - a.images)[0];
  const [group, event] = [await largest(""), await largest(`&grouping=${family.events}`)];
  const images = event.members.slice(1, 5);
  await family.ask("decisions", "POST", { kind: "favourite", images, on: true });
  if (HAS_FACES) { // Ungrouped photos cannot be ungrouped.
    const { people: [person] } = await family.ask("people");
    const { images: portraits } = await family.ask(`images?person=${person.id}`);
    for (const grouping of [undefined, family.events]) {
      await family.ask("decisions", "POST", { kind: "gather", into: "new", grouping, images: portraits.map(({ id }) => id) });
    }
    known.person = person.id;
  }
  Object.assign(known, { group: group.id, event: event.id,
    album: (await family.ask("decisions", "POST", { kind: "album-add", text: "Best of", images })).album });
});
after(() => family.stop());

/** Wait until the page shows what the server's jobs have made. */
async function waitForJobs(page) {
  await family.waitForJobs();
  await eventually(async () => assert.ok(await page.locator("ic-collection").evaluate(async ({ collection }) => {
    await collection.check();
    return !collection.isBusy;
  })));
}

/** An action that sends a decision about its photos, after `answer` has dealt with its dialog. It is undone again. */
const decides = (kind, answer) => async ({ page, client, ids, start, beforeUndo }) => {
  const decided = page.waitForResponse((response) => response.url().endsWith("/decisions") && response.request().method() === "POST");
  await start();
  await answer?.(client);
  const response = await decided;
  const sent = response.request().postDataJSON();
  assert.ok(response.ok(), await response.text());
  assert.match(sent.kind, kind);
  if (ids && sent.images) {
    assert.deepEqual(sent.images.map(String).sort(), [...ids].sort());
  }
  const bar = page.locator("ic-undo-bar");
  const undo = bar.getByRole("button", { name: t("edit.undo") });
  await beforeUndo?.(undo);
  await undo.dispatchEvent("click");
  await bar.getByRole("button", { name: t("edit.redo") }).waitFor();
};

const chooseLast = ({ moveDialog }) => moveDialog.locator(".move-row:not(:has(.sign))").first().dispatchEvent("click");
const type = (selector, text) => async ({ page }) => {
  await page.locator(selector).fill(text);
  await page.keyboard.press("Enter");
};
const downloaded = async ({ page, start }) => (await Promise.all([page.waitForEvent("download"), start()]))[0];

/** What each action must do. `ids` are the photos that it acts on, where the test knows them. */
const EFFECTS = {
  album: decides(/^album-add$/, type("dialog.move input", "Gift")),
  favourite: decides(/^favourite$/),
  hide: decides(/^hide$/),
  move: decides(/^gather$/, chooseLast),
  async correct(run) {
    await decides(/^date$/, type("#correct-value", "1999"))(run);
    await waitForJobs(run.page); // They regroup the events, which changes what the next action applies to.
  },
  cover: decides(/cover$|^album-move$/),
  "new-group": decides(/^gather$/, (client) => client.giveName("Mine")),
  ungroup: decides(/^gather$/),
  remove: decides(/^album-remove$/),
  "not-person": decides(/^person-remove$/),
  earlier: decides(/^album-move$/),
  later: decides(/^album-move$/),
  last: decides(/^album-move$/),
  rename: decides(/^name$/, type("input.rename", "Ours")),
  merge: decides(/^gather$/),
  "merge-with": decides(/^gather$/, chooseLast),
  theme: decides(/^theme$/, type("dialog.move input", "Others")),
  "rename-theme": decides(/^theme$/, (client) => client.giveName("Ours")),
  "pin-groups": decides(/^pin$/),
  "hide-groups": decides(/^hide$/),
  async export({ page, client, ids, start }) {
    await start();
    await client.exportDialog.locator(ids ? `.export-tiles [aria-setsize="${ids.length}"]` : ".export-tile").first().waitFor();
    await client.pickKind("zip");
    const archive = await downloaded({ page, start: () => client.confirmExport() });
    const files = readArchive(await archive.path()).filter(({ name }) => /\.(jpg|png|mp4)$/i.test(name));
    assert.ok(ids ? files.length === ids.length : files.length > 1, `${files.length} files`);
  },
  async original(run) {
    assert.ok((await downloaded(run)).url().endsWith(`/images/${run.ids[0]}/original`));
  },
  async slideshow({ page, client, start }) {
    await start();
    await client.button("lightbox.pause").waitFor();
    await page.keyboard.press("Escape");
    await page.locator("dialog[open]").waitFor({ state: "detached" });
    await page.waitForURL((url) => !url.hash.includes("image=")); // The way back in the history would undo the next step.
  },
  async similar({ page, ids, start, url }) {
    await start();
    await page.locator(".likeness img").waitFor();
    assert.match(page.url(), new RegExp(`search\\?.*like=${ids?.[0] ?? ""}`));
    await page.goto(url);
    await page.locator(".likeness").waitFor({ state: "hidden" });
  },
  async "select-all"({ client, start }) {
    await start();
    await eventually(async () => assert.ok(parseInt(await client.selectionBar.locator(".dock-text").textContent(), 10) > 1));
  },
};

/** One view, in which photos are chosen again for each action. */
class Visit {
  constructor(page, view) {
    Object.assign(this, { page, view, client: new Client(page) });
    this.photos = page.locator(".kept-body ic-virtual-grid:visible > .photo");
  }

  async open(address = this.view.address()) {
    await this.page.goto("about:blank"); // Otherwise the last view's photos could be taken for this one's.
    await this.page.goto(family.url(address));
    await this.page.evaluate(() => delete window.showSaveFilePicker);
    await this.#reset();
  }

  /** Close the viewer, and clear the selection. */
  async #reset() {
    const { page, client } = this;
    if (await page.locator(".lightbox[open]").count() > 0) {
      await page.keyboard.press("Escape");
      await page.locator(".lightbox[open]").waitFor({ state: "detached" });
    }
    await page.locator("canvas.map").or(this.photos.nth(1)).or(client.cards.locator("visible=true")).first().waitFor();
    if (await client.selectionBar.isVisible()) {
      await client.button("edit.clearSelection").dispatchEvent("click");
    }
  }

  /** A photo that is in a group, and is neither its cover nor the view's first, so that all actions apply. */
  #pick() {
    return eventually(async () => {
      const id = await this.page.locator("ic-collection").evaluate(({ collection }, shown) =>
        (shown.length > 0 ? shown.slice(1) : [...collection.imageIds]).find((one) => location.hash.includes("person=")
          || ![undefined, one].includes(collection.cluster(collection.clusterOf(one))?.cover)),
      await this.photos.evaluateAll((cells) => cells.map(({ dataset }) => dataset.key)));
      assert.ok(id, "no photo to act on");
      return id;
    });
  }

  /** Returns the element with the buttons, and the photos that they act on. */
  async enter(place, needsTwo = false) {
    const { page, client } = this;
    await this.#reset();
    if (place === "view") {
      return { root: page.locator(".toolbar, .view-head, .find-status") };
    }
    const id = await this.#pick();
    const cell = this.photos.and(page.locator(`[data-key="${id}"]`));
    if (place === "viewer") {
      await cell.dispatchEvent("click");
      return { root: page.locator(".lightbox[open]"), ids: [id] };
    }
    if (needsTwo) {
      await page.keyboard.press("Control+a");
    } else if (this.view.name === "map") { // Its photos are painted, so a click cannot aim at one.
      await page.locator("ic-map").evaluate(({ selection }, key) => selection.toggle("image", key), id);
    } else {
      await cell.dispatchEvent("click", { ctrlKey: true });
    }
    await client.selectionBar.waitFor();
    return { root: client.selectionBar, ids: needsTwo ? undefined : [id] };
  }

  async assertOffers(root, wanted) {
    await root.locator(".action-more").click();
    await eventually(async () => assert.deepEqual(
      (await root.locator("[data-action]").evaluateAll((nodes) => nodes.map(({ dataset }) => dataset.action))).sort(), [...wanted].sort()));
    await assertFits(this.page, this.view.name);
    await this.page.keyboard.press("Escape");
  }

  run(id, { root, ids, beforeUndo }) {
    // A pointer's click waits for several frames, which hundreds of clicks cannot afford.
    const start = () => root.locator(".action-more").evaluate((more, selector) => {
      if (!more.parentNode.querySelector(`:scope > ${selector}`)) {
        more.click();
      }
      more.parentNode.querySelector(selector).click();
    }, `[data-action="${id}"]`);
    return EFFECTS[id]({ page: this.page, client: this.client, ids, start, beforeUndo, url: family.url(this.view.address()) })
      .catch((cause) => { throw new Error(`the action "${id}" failed`, { cause }); });
  }
}

/** The actions that a view must offer in each place. */
const offersOf = ({ name, own = [], reorders, whole }) => ({
  selection: [...OF_PHOTOS, ...own, "export", "select-all", ...(reorders ? ["earlier", "later", "last"] : [])],
  ...(name !== "map" && { viewer: [...OF_PHOTOS, ...own, "original"] }),
  ...(whole && { view: whole }),
});

/**
 * Whether to try what an action does here. The long tier tries it everywhere. Otherwise the first view tries all,
 * and the others try only every third of the actions that all photos have.
 */
const isTried = (view, id, index) => IS_LONG || view === VIEWS[0]
  || !OF_PHOTOS.includes(id) || (VIEWS.indexOf(view) + index) % 3 === 0;

// A phone has the same actions, so only the laptop tries what they do.
for (const { widths, viewport } of SCREENS) {
  // A low window has less to paint. An undo may have to wait for the job that its edit started.
  const options = { widths, viewport: { ...viewport, height: 600 }, tolerate: /status of 412 .*undo$/ };
  pageTest("every view offers every action", () => family.url("/"), options, async (page, width, context) => {
    // The jobs that edits start change the revision faster than the page polls it; collections.test.mjs has conflicts.
    await page.route(/\/decisions$/, (route) => route.continue({ headers: { ...route.request().headers(), "if-match": "*" } }));
    await page.emulateMedia({ reducedMotion: "reduce" });
    const tables = await page.evaluate(async () => ({
      actions: (await import("/js/ui/action-table.js")).ACTIONS.map(({ id }) => id),
      views: Object.keys((await import("/js/ui/collection/collection-page.js")).VIEWS) }));
    assert.deepEqual(tables.actions.sort(), Object.keys(EFFECTS).sort());
    assert.deepEqual(tables.views.sort(), [...new Set([...VIEWS.map(({ module }) => module), ...WITHOUT_SELECTION])].sort());

    for (const view of VIEWS) {
      await context.test(view.name, { skip: view.skip }, async () => {
        const visit = new Visit(page, view);
        await visit.open();
        for (const [place, ids] of Object.entries(offersOf(view))) {
          await visit.assertOffers((await visit.enter(place)).root, ids);
          const tried = ids.filter((id, index) => isTried(view, id, index));
          for (const id of width > 600 && !(place === "viewer" && view.sharesViewer) ? tried : []) {
            await visit.run(id, await visit.enter(place));
          }
        }
        await visit.run("slideshow", await visit.enter("selection", true));
      });
    }

    await context.test("Undo stays on offer when a correction regroups the events", async () => {
      const visit = new Visit(page, VIEWS[1]);
      await visit.open();
      // One photo, because the date of a whole event would leave the groups as they are.
      await visit.run("correct", { ...await visit.enter("selection"), async beforeUndo(undo) {
        await undo.waitFor();
        await page.locator("ic-undo-bar").dispatchEvent("pointerenter"); // stops its timer
        await waitForJobs(page);
      } });
    });

    await context.test("selected groups", async () => {
      const visit = new Visit(page, VIEWS[1]);
      const { client } = visit;
      await visit.open("/events");
      const [first, second] = (await client.groups()).filter(({ count }) => count > 1);
      await client.select(first.key);
      await visit.assertOffers(client.selectionBar, [...OF_GROUP, "export"]);
      await client.select(second.key);
      await client.selectionBar.getByText(plural("edit.groupsSelected", 2)).waitFor();
      await visit.run("merge", { root: client.selectionBar });
    });
  });
}
