// SPDX-License-Identifier: Apache-2.0
// Making the result one's own: names, moves by mouse and keys, merges, undo and redo.

import assert from "node:assert/strict";
import { after, before } from "node:test";

import { assertFits, eventually, pageTest, WIDTHS } from "./support/browser.mjs";
import { Client, numberIn, t } from "./support/client.mjs";
import { samples } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

let server;

before(async () => { server = await Server.start(); });
after(async () => { assert.equal(await server?.stop(), 0); });

const edits = []; // {title, body, widths}

/** An edit and a look at it; the page is shared, and everything is undone in between. */
function editTest(title, body, { widths = WIDTHS } = {}) {
  edits.push({ title, body, widths });
}

const counts = (groups) => groups.map(({ count }) => count);
const undoButton = (client) => client.results.locator(".toolbar .undo");

// The first of all: later the grid has its measures.
editTest("a group shows its photos the moment it is opened", async (client, page, [first]) => {
  const shown = await client.card(first.key).locator(".card-open").evaluate((open) => {
    open.click();
    return document.querySelectorAll("ic-cluster-view [data-key]").length;
  });
  assert.ok(shown > 0);
});

editTest("the wall shows an edit the moment it is back", async (client, page, [first, second]) => {
  await client.openGroup(0);
  await client.photos.locator("[data-key]").first().focus();
  await page.keyboard.press("m");
  await client.moveDialog.getByText(second.title, { exact: true }).click();
  await client.waitForPhotos(first.count - 1);
  const text = await page.evaluate((key) => new Promise((done) => {
    addEventListener("popstate", () => done( // after the page's own listener
      document.querySelector(`ic-cluster-wall [data-key="${key}"] .hint`).textContent),
    { once: true });
    history.back();
  }), second.key);
  assert.equal(numberIn(text), second.count + 1);
});

editTest("a group is renamed, and the name taken back", async (client, page, [first]) => {
  await client.rename(first.key, "Mine");
  await eventually(async () => assert.equal((await client.groups())[0].title, "Mine"));
  await client.undo();
  await eventually(async () => assert.equal((await client.groups())[0].title, first.title));
  await client.redo();
  await eventually(async () => assert.equal((await client.groups())[0].title, "Mine"));
  await client.openGroup(0);
  await client.useInGroup("edit.rename");
  await page.keyboard.type("Never");
  await page.keyboard.press("Escape");
  await eventually(async () => assert.equal(await client.view.locator("h2").textContent(), "Mine"));
});

editTest("groups are merged by selecting them", async (client, page, groups) => {
  const [first, second] = groups;
  await client.merge([first.key, second.key]);
  await eventually(async () => {
    const after = await client.groups();
    assert.equal(after.length, groups.length - 1);
    assert.equal(after[0].count, first.count + second.count);
  });
  await client.undo();
  await eventually(async () => assert.deepEqual(await client.groups(), groups));
});

editTest("a merge by another group's name is one step", async (client, page, groups) => {
  const [first, second] = groups;
  await client.card(second.key).hover();
  await client.card(second.key).locator(".card-rename").click();
  await page.locator("input.rename").fill(first.title);
  await page.keyboard.press("Enter");
  await page.getByRole("dialog").getByRole("button", { name: t("edit.merge"), exact: true }).click();
  await client.waitForCards(groups.length - 1);
  await client.undo();
  await eventually(async () => assert.deepEqual(await client.groups(), groups));
}, { widths: [1440] });

editTest("a card dropped on another is merged with it", async (client, page, groups) => {
  const [first, second] = groups;
  await client.card(second.key).locator(".card-text").dragTo(client.card(first.key).locator(".card-text"));
  await client.waitForCards(groups.length - 1);
  await eventually(async () => assert.equal((await client.groups())[0].count, first.count + second.count));
}, { widths: [1440] });

editTest("photos are dragged from one group to another", async (client, page, [first, second]) => {
  await client.openGroup(0);
  const photo = client.photos.locator("[data-key]").first();
  await photo.hover();
  await page.mouse.down();
  await page.mouse.move(600, 500, { steps: 5 });
  const target = page.locator(`ic-drop-tray [data-to="${second.key}"]`);
  await target.waitFor();
  await target.hover();
  await target.hover();
  await page.mouse.up();
  await client.waitForPhotos(first.count - 1);
  await client.backToWall();
  await eventually(async () => {
    const after = await client.groups();
    assert.equal(after.find(({ key }) => key === second.key).count, second.count + 1);
  });
}, { widths: [1440] });

editTest("a finger selects photos and moves them", async (client, page, [first, second]) => {
  await client.openGroup(0);
  for (const index of [0, 1]) {
    await client.photos.locator("[data-key]").nth(index).locator(".tick").click();
  }
  await client.act("edit.moveTo");
  await client.moveDialog.waitFor();
  await client.moveDialog.getByText(second.title, { exact: true }).click();
  await client.moveDialog.waitFor({ state: "hidden" });
  await client.waitForPhotos(first.count - 2);
  await client.backToWall();
  await eventually(async () => {
    const after = await client.groups();
    assert.equal(after.find(({ key }) => key === second.key).count, second.count + 2);
  });
}, { widths: [360] });

editTest("photos make a new group, and are put on their own", async (client, page, groups) => {
  const total = await client.placeCount("unclustered");
  await client.openGroup(0);
  await client.photos.locator("[data-key]").first().focus();
  await page.keyboard.press("Space");
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Space");
  await client.act("edit.newGroup");
  await client.giveName();
  await client.waitForPhotos(groups[0].count - 2);
  await client.photos.locator("[data-key]").first().focus();
  await page.keyboard.press("Delete");
  await client.waitForPhotos(groups[0].count - 3);
  await client.backToWall();
  await client.waitForPlace("unclustered", total + 1);
  await eventually(async () => {
    const after = await client.groups();
    assert.equal(after.length, groups.length + 1);
    assert.ok(counts(after).includes(2));
  });
});

editTest("a photo moves to a new named group in one step, and its old group keeps its name", async (client, page, groups) => {
  const [first, ...rest] = groups;
  await client.card(first.key).locator(".photo").first().focus();
  await page.keyboard.press("m");
  await client.moveDialog.getByRole("searchbox").fill("Vases");
  await client.moveDialog.getByText(t("edit.create", { title: "Vases" })).click();
  const step = t("edit.moved", { count: 1, title: "Vases" });
  await client.dock.getByText(step, { exact: true }).waitFor();
  const titled = (list) => Object.fromEntries(list.map(({ title, count }) => [title, count]));
  await eventually(async () => assert.deepEqual(titled(await client.groups()),
    { ...titled(rest), [first.title]: first.count - 1, Vases: 1 }));
  assert.equal(await undoButton(client).getAttribute("aria-label"), t("edit.undoWhat", { what: step }));
  await client.undo();
  await eventually(async () => assert.deepEqual(await client.groups(), groups));
  assert.ok(await undoButton(client).isDisabled());
});

editTest("edits outlast the slider, which is no step of Undo", async (client, page, groups) => {
  await client.merge([groups[0].key, groups[1].key]);
  // The merged group is described again: by both names, or by the word above them.
  await client.cards.filter({ hasText: / and |(?<!traffic )lights/i }).waitFor();
  const merged = await client.groups();
  const level = Number(await client.slider.inputValue());
  await client.setLevel(level + 1);
  await client.setLevel(level);
  await eventually(async () => assert.deepEqual(await client.groups(), merged));
  await client.undo();
  await eventually(async () => assert.deepEqual(await client.groups(), groups));
  await page.keyboard.press("Control+Shift+z");
  await client.waitForCards(merged.length);
});

pageTest("the result is edited", () => server.url, { widths: WIDTHS }, async (page, width, context) => {
  const client = new Client(page);
  await client.cluster(samples());
  const groups = await client.groups();
  for (const { title, body } of edits.filter(({ widths }) => widths.includes(width))) {
    await context.test(title, async () => {
      await body(client, page, groups);
      await assertFits(page, title);
    });
    await client.backToWall();
    while (await undoButton(client).and(page.locator(":enabled")).isVisible()) {
      await client.undo();
    }
    await eventually(async () => assert.deepEqual(await client.groups(), groups));
  }
});
