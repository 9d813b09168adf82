// SPDX-License-Identifier: Apache-2.0
// Themes: the headings of the wall, and editing them in a result and in a collection.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before } from "node:test";

import { assertAccessible, assertFits, eventually, pageTest, WIDTHS } from "./support/browser.mjs";
import { Client, names as fileNames, plural, t } from "./support/client.mjs";
import { samples } from "./support/images.mjs";
import { Server } from "./support/server.mjs";
import { asEventStream, syntheticAnswer } from "./support/synthetic.mjs";

const NAME = `<b>Ours</b> & "#1"`; // must stay text in the page and in its address
const TALL = { widths: [1440], viewport: { width: 1440, height: 2400 } }; // All headings are in the page.
let server;

before(async () => { server = await Server.start(); });
after(async () => assert.equal(await server?.stop(), 0));

class ThemeClient extends Client {
  headings = this.wall.locator(".grid-heading[data-theme]");

  async clusterWithThemes() {
    await this.choose(samples());
    await this.inSettings((settings) => settings.getByLabel(t("choose.option.themes.label"), { exact: true }).selectOption("on"));
    await this.startAndWait();
    await this.headings.first().waitFor();
  }

  async keep() {
    await this.button("kept.keepThis").click();
    await this.button("kept.keep").click();
    await this.page.locator("ic-collection .grid-heading").first().waitFor();
  }

  link(name) {
    return this.wall.getByRole("link", { name, exact: true });
  }

  heading(name) {
    return this.headings.filter({ has: this.page.getByText(name, { exact: true }) });
  }

  /** The links of a theme's groups, which tell their heading to a screen reader. */
  under(name) {
    return this.wall.locator(`.card-open[aria-description=${JSON.stringify(name)}]`);
  }

  /** The order of the elements is not that on the screen. */
  firstTheme() {
    return this.wall.locator('.card[aria-posinset="1"] .card-open').getAttribute("aria-description");
  }

  waitForThemes(names) {
    return eventually(async () => assert.deepEqual((await this.headings.allTextContents()).sort(), names.toSorted()));
  }

  /** Rename a theme by keyboard, through one of its groups. */
  async renameTheme(name, text) {
    await this.under(name).first().press("Space");
    await this.selectionBar.locator(".action-more").press("Enter");
    await this.page.getByRole("menuitem", { name: t("themes.rename") }).press("Enter");
    await this.type(text);
    await this.heading(text).waitFor();
    await this.button("edit.clearSelection").press("Enter");
  }

  hasFocus(locator) {
    return locator.and(this.page.locator(":focus")).waitFor();
  }

  async type(text) {
    await this.hasFocus(this.page.locator("input"));
    await this.page.keyboard.insertText(text);
    await this.page.keyboard.press("Enter");
  }

  async check(what) {
    await assertFits(this.page, what);
    await assertAccessible(this.page, what);
  }
}

/** Rename a theme, merge it, and move a group, all by keyboard; each edit is undone. */
async function editAndUndo(client) {
  const { keyboard } = client.page;
  const names = await client.headings.allTextContents();
  const [first, second, ...rest] = names;

  await client.renameTheme(first, "Renamed");
  await client.waitForThemes(["Renamed", second, ...rest]);
  await client.under("Renamed").first().press("Enter");
  await client.view.getByText(t("themes.of", { title: "Renamed" })).waitFor();
  await keyboard.press("Control+z");
  await client.view.getByText(t("themes.of", { title: first })).waitFor();
  await keyboard.press("Escape");

  await client.renameTheme(second, first);
  await client.dock.getByText(t("themes.merged", { title: first })).waitFor();
  await client.waitForThemes([first, ...rest]);
  await keyboard.press("Control+z");
  await client.waitForThemes(names);

  await client.under(first).first().press("t");
  await client.type("Brand new");
  await client.dock.getByText(plural("themes.moved", 1, { title: "Brand new" })).waitFor();
  await client.hasFocus(client.under("Brand new"));
  await keyboard.press("Enter");
  await client.view.getByText(t("themes.of", { title: "Brand new" })).waitFor();
  await client.page.goBack();
  await client.hasFocus(client.under("Brand new"));
  await client.page.goto(await client.under("Brand new").evaluate((link) => link.href));
  await client.page.reload();
  await client.view.getByText(t("themes.of", { title: "Brand new" })).waitFor();
  await client.backToWall();
  await client.heading("Brand new").waitFor();
  await keyboard.press("Control+z");
  await client.waitForThemes(names);
}

pageTest("a theme stands above its groups, and its former address leads there", () => server.url, {}, async (page, width) => {
  const client = new ThemeClient(page);
  await client.clusterWithThemes();
  const { themes, clusters } = client.answer;
  const countGroups = (some) => some.filter(({ size, unclustered }) => size > 1 && !unclustered).length;
  const sizeOf = (name) => countGroups(themes.find(({ description }) => description === name).clusters.map((c) => clusters[c]));
  const name = await client.firstTheme();
  await client.waitForCards(countGroups(clusters));
  await client.check("themes");

  await client.heading(name).getByText(name).click();
  await client.selectionBar.getByText(plural("edit.groupsSelected", sizeOf(name))).waitFor();
  await client.button("edit.clearSelection").click();
  const group = await client.openGroup(0);
  await client.view.getByText(t("themes.of", { title: name })).waitFor();
  if (width < 600) {
    assert.ok(await client.results.locator(":is(.toolbar, .cluster-head) :is(button, a):visible").count() <= 5);
  }
  await client.useInGroup("themes.moveTo");
  await client.moveDialog.getByRole("listitem").first().waitFor();
  await client.check("moving a group");
  await page.keyboard.press("Escape");
  await client.moveDialog.waitFor({ state: "detached" });

  await page.goBack();
  await client.hasFocus(client.link(group.title));
  await page.goForward();
  await client.waitForPhotos(group.count);
  await page.goBack();

  const last = themes.findLast(({ description }) => sizeOf(description) > 0).description;
  assert.notEqual(last, name);
  const assertRevealed = async () => {
    await client.hasFocus(client.under(last).first());
    await eventually(async () => assert.ok(await client.heading(last).getByText(last).evaluate((node) => {
      const { x, y, height } = node.getBoundingClientRect();
      return document.elementFromPoint(x + 4, y + height / 2) === node;
    }), "the heading is in sight"));
  };
  const follow = async (base) => {
    await page.goto(`${base}${new URLSearchParams({ theme: last })}`);
    await assertRevealed();
    await page.reload();
    await assertRevealed();
  };
  await follow(`${server.url}#`);
  await client.keep();
  await follow(`${page.url().split("?")[0]}?`);
});

pageTest("single photos name their theme, and rows show all groups theme by theme", () => server.url,
  { widths: WIDTHS }, async (page, width) => {
  const client = new ThemeClient(page);
  const paths = samples().slice(0, 10);
  const answer = syntheticAnswer(fileNames(paths), 6); // four pairs and two single photos
  ["Home", "Fair", "Home", "Fair", "Home", "Street"].forEach((theme, c) => { answer.clusters[c].theme = theme; });
  await page.route("**/v1/cluster", (route) => route.fulfill({ contentType: "text/event-stream", body: asEventStream(answer) }));
  await client.cluster(paths);
  await client.waitForThemes(["Home", "Fair"]);
  const others = client.wall.getByRole("region", { name: t("wall.alone") });
  await others.scrollIntoViewIfNeeded();
  await client.waitForPlace("unclustered", 2);
  await others.getByText(`Home: ${answer.clusters[4].description}`).waitFor();
  assert.equal(readFileSync(await client.exportTo("csv"), "utf8").match(/,Home\r\n/g).length, 5);

  const rows = await client.groups();
  assert.deepEqual(rows.map(({ title }) => title.toLowerCase()), [0, 2, 1, 3].map((c) => answer.clusters[c].description));
  await client.check("rows");
  await client.rename(rows[0].key, "Cups");
  await client.link("Cups").press(width < 600 ? "ArrowDown" : "ArrowRight"); // Short rows share a line on a wide screen.
  await client.hasFocus(client.link(rows[1].title));
  await client.merge([rows[0].key, rows[1].key]);
  await client.openGroup(0);
  await client.waitForPhotos(4);
  await client.backToWall();
  await page.reload();
  await client.waitForCards(3);
  await client.waitForThemes(["Home", "Fair"]);
});

pageTest("the groups that fit no theme come last, next to the ungrouped photos", () => server.url, TALL, async (page) => {
  const client = new ThemeClient(page);
  const other = t("wall.alone");
  await client.clusterWithThemes();
  await client.cards.last().locator(".photo").first().press("Delete");
  await client.waitForPlace("unclustered", 1);

  await client.renameTheme(await client.firstTheme(), other);
  await client.card((await client.groups()).at(-1).key).locator(`[aria-description="${other}"]`).waitFor();
  await client.waitForPlace("unclustered", 1);
});

pageTest("themes are edited in a result, exported, saved, and edited in the collection", () => server.url, TALL, async (page) => {
  const client = new ThemeClient(page);
  const assertExported = async () => {
    const { themes, clusters } = JSON.parse(readFileSync(await client.exportTo("json"), "utf8"));
    const theme = themes.find(({ description }) => description === NAME);
    assert.ok(theme.clusters.every((c) => clusters[c].theme === NAME));
    assert.ok(readFileSync(await client.exportTo("csv"), "utf8").includes(`,"${NAME.replaceAll('"', '""')}"\r\n`));
  };
  await client.clusterWithThemes();
  await editAndUndo(client);

  await client.headings.first().hover();
  await client.headings.first().getByTitle(t("themes.rename")).click();
  await client.type(NAME);
  await client.heading(NAME).waitFor();
  await assertExported();
  await page.reload();
  await client.heading(NAME).waitFor();

  await client.keep();
  await client.heading(NAME).waitFor();
  await assertExported();
  await editAndUndo(client);

  // Each group is a decision of its own, but one undo takes back all of them.
  const names = await client.headings.allTextContents();
  await client.cards.first().getByRole("link").press("Control+a");
  await client.act("themes.moveTo");
  await client.type("Everything");
  await client.waitForThemes(["Everything"]);
  await client.undo();
  await client.waitForThemes(names);
  await client.redo();
  await client.waitForThemes(["Everything"]);

  await client.openGroup(0);
  await client.view.locator(".photo").first().click();
  await client.lightbox.waitFor();
  await page.reload();
  await client.lightbox.waitFor();
  await page.goBack();
  await page.goBack();
  await client.heading("Everything").waitFor();
});

pageTest("a name typed in Move to becomes a group, in a result, a collection and its search", () => server.url,
  TALL, async (page) => {
    const client = new ThemeClient(page);
    const moveTo = async (tile, name) => {
      await tile.click({ modifiers: ["Control"] });
      await client.act("edit.moveTo");
      await page.getByLabel(t("edit.search")).fill(name);
      await page.getByRole("button", { name: t("edit.create", { title: name }) }).click();
    };
    const makeGroup = async (name) => {
      await client.openGroup(0);
      await moveTo(client.view.locator(".photo").first(), name);
      await client.view.locator(".photo").first().waitFor();
      await client.results.locator(".toolbar .back").click();
      await client.cards.filter({ hasText: name }).waitFor();
    };
    await client.clusterWithThemes();
    await makeGroup(NAME);
    await client.keep();
    await makeGroup("Pets");
    await client.undo();
    await client.dock.getByRole("button", { name: t("edit.redo") }).waitFor();

    await client.searchField.fill("clock");
    await client.searchField.press("Enter");
    await moveTo(page.locator(".find-cell").first(), "Time");
    const groups = `${server.api}/v1/collections/${/#\/c\/(\w+)/.exec(page.url())[1]}/groups`;
    await eventually(async () => assert.deepEqual((await (await fetch(groups)).json()).groups
      .map(({ name }) => name).filter((name) => [NAME, "Pets", "Time"].includes(name)).sort(), [NAME, "Time"]));
  });
