// SPDX-License-Identifier: Apache-2.0
// Themes: finding a group through its theme, and editing themes in a result and in a collection.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before } from "node:test";

import { assertAccessible, assertFits, eventually, pageTest } from "./support/browser.mjs";
import { Client, names as fileNames, plural, t } from "./support/client.mjs";
import { samples } from "./support/images.mjs";
import { Server } from "./support/server.mjs";
import { asEventStream, syntheticAnswer } from "./support/synthetic.mjs";

const NAME = `<b>Ours</b> & "#1"`; // must stay text in the page and in its address
let server;

before(async () => { server = await Server.start(); });
after(async () => assert.equal(await server?.stop(), 0));

class ThemeClient extends Client {
  themeCards = this.wall.locator(".themes .card");
  heading = this.results.locator(".theme-head h2");

  async clusterWithThemes() {
    await this.choose(samples());
    await this.openOptions();
    await this.page.getByLabel(t("choose.option.themes.label"), { exact: true }).selectOption("on");
    await this.startAndWait();
    await this.themeCards.first().waitFor();
  }

  link(name) {
    return this.wall.getByRole("link", { name, exact: true });
  }

  waitForThemes(count) {
    return this.wall.locator(`.themes [aria-setsize="${count}"]`).first().waitFor();
  }

  waitForTheme(name) {
    return this.results.getByRole("heading", { level: 2, name, exact: true }).waitFor();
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
  const [first, second] = await client.themeCards.locator("h3").allTextContents();
  const count = Number(await client.themeCards.first().getAttribute("aria-setsize"));

  await client.link(first).press("F2");
  await client.type("Renamed");
  await client.hasFocus(client.link("Renamed"));
  await keyboard.press("Enter");
  await client.waitForTheme("Renamed");
  await keyboard.press("Control+z");
  await client.waitForTheme(first); // the open theme stays open under its other name
  await keyboard.press("Escape");

  await client.link(second).press("m");
  await client.type(first);
  await client.dock.getByText(t("themes.merged", { title: first })).waitFor();
  await client.waitForThemes(count - 1);
  await keyboard.press("Control+z");
  await client.waitForThemes(count);

  await client.link(first).press("Enter");
  await client.waitForTheme(first);
  await client.cards.first().getByRole("link").press("t");
  await client.type("Brand new");
  await client.dock.getByText(plural("themes.moved", 1, { title: "Brand new" })).waitFor();
  await keyboard.press("Escape");
  await client.themeCards.first().waitFor();
  await client.link("Brand new").press("Enter"); // It has one group, so its photos open.
  await client.view.getByText(t("themes.of", { title: "Brand new" })).waitFor();
  await client.page.goBack();
  await client.hasFocus(client.link("Brand new"));
  await client.page.goto(await client.link("Brand new").evaluate((link) => link.href));
  await client.page.reload();
  await client.view.getByText(t("themes.of", { title: "Brand new" })).waitFor();
  await client.tool("themes.title").click();
  await client.link("Brand new").waitFor();
  await keyboard.press("Control+z");
  await client.link("Brand new").waitFor({ state: "detached" });
  await client.waitForThemes(count);
}

pageTest("a theme leads to its groups, and Back leads back", () => server.url, {}, async (page, width) => {
  const client = new ThemeClient(page);
  await client.clusterWithThemes();
  const { themes, clusters } = client.answer;
  const countGroups = (some) => some.filter(({ size, unclustered }) => size > 1 && !unclustered).length;
  const name = await client.themeCards.first().locator("h3").textContent();
  const inTheme = countGroups(themes.find(({ description }) => description === name).clusters.map((c) => clusters[c]));
  await client.check("themes");

  await client.link(name).click();
  await client.hasFocus(client.heading);
  await client.waitForCards(inTheme);
  await client.check("a theme");
  await client.openGroup(0);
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
  await client.waitForCards(inTheme);
  await client.tool("themes.title").click();
  await client.hasFocus(client.link(name));
  await page.goForward();
  await client.waitForTheme(name);
  await page.goBack();

  await client.adjust();
  await client.button("themes.showGroups").click();
  await client.waitForCards(countGroups(clusters));
  await client.openGroup(0);
  await client.backToWall();
  await client.waitForCards(countGroups(clusters));
  await client.button("themes.show").click();

  await page.goto(await client.link(name).evaluate((link) => link.href)); // as if typed: the page adds no state
  await client.waitForTheme(name);
  await page.reload();
  await client.waitForTheme(name);
});

pageTest("single photos are in their theme, and rows show all groups theme by theme", () => server.url, {}, async (page, width) => {
  const client = new ThemeClient(page);
  const paths = samples().slice(0, 10);
  const answer = syntheticAnswer(fileNames(paths), 6); // four pairs and two single photos
  ["Home", "Fair", "Home", "Fair", "Home", "Street"].forEach((theme, c) => { answer.clusters[c].theme = theme; });
  await page.route("**/v1/cluster", (route) => route.fulfill({ contentType: "text/event-stream", body: asEventStream(answer) }));
  await client.cluster(paths);
  await client.waitForPlace("unclustered", 1);
  await client.themeCards.first().getByText(plural("wall.images", 5)).waitFor();
  await client.link("Home").click();
  await client.wall.getByRole("region", { name: t("themes.alone") }).getByText(answer.clusters[4].description).waitFor();
  assert.equal(readFileSync(await client.exportTo("csv"), "utf8").match(/,Home\r\n/g).length, 5);
  await page.goBack();

  await client.tool("wall.rows").click();
  await client.waitForCards(4);
  const rows = await client.groups();
  assert.deepEqual(rows.map(({ title }) => title.toLowerCase()), [0, 2, 1, 3].map((c) => answer.clusters[c].description));
  await client.check("rows");
  await client.rename(rows[0].key, "Cups");
  await client.link("Cups").press(width < 600 ? "ArrowDown" : "ArrowRight"); // A wide screen has two columns of rows.
  await client.hasFocus(client.link(rows[1].title));
  await client.merge([rows[0].key, rows[1].key]);
  await client.openGroup(0);
  await client.waitForPhotos(4);
  await client.backToWall();
  await page.reload();
  await client.wall.locator(".rows .card").first().waitFor();
  await client.tool("wall.rows").click();
  await client.waitForThemes(2);
});

pageTest("ungrouped photos share one place with the groups that fit no theme", () => server.url, { widths: [1440] }, async (page) => {
  const client = new ThemeClient(page);
  const ungrouped = client.wall.locator("[data-place=unclustered] .photo");
  const other = t("wall.alone");
  await client.clusterWithThemes();
  await client.themeCards.last().getByRole("link").press("F2");
  await client.type("Last");
  await client.adjust();
  await client.button("themes.showGroups").click();
  await client.openGroup(0);
  await client.photos.locator("[data-key]").first().press("Delete");
  await client.backToWall();
  await client.button("themes.show").click();
  await ungrouped.first().waitFor();

  await client.link("Last").press("F2");
  await client.type(other);
  await ungrouped.first().waitFor({ state: "hidden" });
  await client.link(other).click();
  await client.waitForTheme(other);
  await ungrouped.first().waitFor();
  await client.cards.first().waitFor();
});

pageTest("themes are edited in a result, exported, saved, and edited in the collection", () => server.url,
  { widths: [1440] }, async (page) => {
    const client = new ThemeClient(page);
    const assertExported = async () => {
      const { themes, clusters } = JSON.parse(readFileSync(await client.exportTo("json"), "utf8"));
      const theme = themes.find(({ description }) => description === NAME);
      assert.ok(theme.clusters.every((c) => clusters[c].theme === NAME));
      assert.ok(readFileSync(await client.exportTo("csv"), "utf8").includes(`,"${NAME.replaceAll('"', '""')}"\r\n`));
    };
    await client.clusterWithThemes();
    await editAndUndo(client);

    await client.themeCards.first().getByRole("link").click();
    await client.button("edit.rename").click();
    await client.type(NAME);
    await client.waitForTheme(NAME);
    await assertExported();
    await page.reload();
    await client.waitForTheme(NAME);
    await client.tool("themes.title").click();

    await client.button("kept.keepThis").click();
    await client.button("kept.keep").click();
    await page.locator("ic-collection").waitFor();
    await client.link(NAME).waitFor();
    await assertExported();
    await editAndUndo(client);

    // Each group is a decision of its own, but one undo takes back all of them.
    const themeNames = () => client.themeCards.locator("h3").allTextContents();
    const names = await themeNames();
    await client.adjust();
    await client.button("themes.showGroups").click();
    await client.cards.first().getByRole("link").press("Control+a");
    await client.act("themes.moveTo");
    await client.type("Everything");
    await client.button("themes.show").click();
    await client.waitForThemes(1);
    await client.undo();
    await eventually(async () => assert.deepEqual(await themeNames(), names));
    await client.redo();
    await client.link("Everything").click();

    await client.openGroup(0);
    await client.view.locator(".photo").first().click();
    await client.lightbox.waitFor();
    await page.reload();
    await client.lightbox.waitFor();
    await page.goBack();
    await page.goBack();
    await client.waitForTheme("Everything");
  });

pageTest("a name typed in Move to becomes a group, in a result, a collection and its search", () => server.url,
  { widths: [1440] }, async (page) => {
    const client = new ThemeClient(page);
    const moveTo = async (tile, name) => {
      await tile.click({ modifiers: ["Control"] });
      await client.act("edit.moveTo");
      await page.getByLabel(t("edit.search")).fill(name);
      await page.getByRole("button", { name: t("edit.create", { title: name }) }).click();
    };
    const makeGroup = async (name) => {
      await client.themeCards.first().getByRole("link").click();
      await client.openGroup(0);
      await moveTo(client.view.locator(".photo").first(), name);
      await client.view.locator(".photo").first().waitFor();
      await client.results.locator(".toolbar .back").click();
      await client.cards.filter({ hasText: name }).waitFor();
      await client.tool("themes.title").click();
    };
    await client.clusterWithThemes();
    await makeGroup(NAME);
    await client.button("kept.keepThis").click();
    await client.button("kept.keep").click();
    await page.locator("ic-collection").waitFor();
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
