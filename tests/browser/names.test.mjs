// SPDX-License-Identifier: Apache-2.0
// Names that arrive after their groups: those of a slow describer, and those of edited groups.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { basename, dirname } from "node:path";
import { json } from "node:stream/consumers";
import { after, before } from "node:test";

import { assertAccessible, eventually, pageTest } from "./support/browser.mjs";
import { Client, t } from "./support/client.mjs";
import { samples, Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const PHOTOS = samples().filter((path) => /^(clock|traffic|mug)/.test(basename(path)));
const CAPTION = /^Caption \d+/;
const scratch = new Scratch();
let captions;
let server;
let gate = Promise.resolve();

/** Block the describer until the returned function is called. */
function holdCaptions() {
  const { promise, resolve } = Promise.withResolvers();
  gate = promise;
  return resolve;
}

before(async () => {
  let count = 0;
  captions = createServer(async (request, response) => {
    const { messages: [{ content: [{ text: prompt }] }], response_format: format } = await json(request);
    const keys = format.json_schema.schema.required;
    const control = Math.floor(keys.length / 2);
    const nameOf = (row) => (prompt.includes("sorted by") ? ["round things", "tall things"][row % 2] : `caption ${count++}`);
    const names = prompt.includes("ways to sort") ? { 1: "shape", 2: "<b>size</b>s", 3: "purpose", 4: "4729" }
      : Object.fromEntries(keys.map((key, row) => [key, row === control ? "4729" : nameOf(row)]));
    await gate;
    response.setHeader("content-type", "application/json");
    response.end(JSON.stringify({ choices: [{ finish_reason: "stop", message: { content: JSON.stringify(names) } }] }));
  });
  await new Promise((resolve) => { captions.listen(0, "127.0.0.1", resolve); });
  server = await Server.start("--openai-url", `http://127.0.0.1:${captions.address().port}/v1`, "--openai-model", "seer");
});

after(async () => {
  captions?.close();
  captions?.closeAllConnections();
  assert.equal(await server?.stop(), 0);
  scratch.remove();
});

const keyOf = (client, pattern) => eventually(async () => {
  const group = (await client.groups()).find(({ title }) => pattern.test(title));
  assert.ok(group, `no group is called ${pattern}`);
  return group.key;
});
const titled = (client, key, title) => client.card(key).locator("h3", { hasText: title }).waitFor();

/** Edit while the describer is held back, then let it answer in the middle of a renaming. */
async function editWhileNamesArrive(client, letGo) {
  const [clocks, lights, mugs] = [await keyOf(client, /clock/i), await keyOf(client, /traffic/i),
    await keyOf(client, /mug|cup/i)];
  await client.rename(mugs, "Kitchen");
  await client.card(clocks).hover();
  await client.card(clocks).locator(".card-rename").click();
  await client.page.keyboard.type("Ti");
  letGo();
  await client.page.locator(".work-bar:visible").waitFor({ state: "hidden" });
  await client.page.keyboard.type("me");
  await client.page.keyboard.press("Enter");
  await titled(client, clocks, /^Time$/);
  await titled(client, lights, CAPTION);
  await titled(client, mugs, /^Kitchen$/);
  await client.undo();
  await titled(client, clocks, CAPTION);
  return { lights };
}

pageTest("groups are shown before their better names, and edits are kept", () => server.url, { widths: [1440] },
  async (page) => {
    const client = new Client(page);
    const letGo = holdCaptions();
    await client.choose(PHOTOS);
    await client.inSettings(async (settings) => {
      await settings.getByLabel(t("choose.option.describer.label")).selectOption("openai");
      await settings.getByLabel(t("choose.option.clusters.label")).fill("3"); // or the server would merge groups first
    });
    await client.start();
    await client.waitForResults();
    await page.getByRole("progressbar", { name: t("better.coming") }).waitFor();
    await assertAccessible(page, "the preview");
    const { lights } = await editWhileNamesArrive(client, letGo);
    await page.reload();
    await titled(client, lights, CAPTION);
  });

async function groupByOwnWords(client) {
  const { page } = client;
  await page.locator(".group-by [aria-haspopup]").click();
  await page.getByRole("menuitemradio", { name: t("groupBy.words.entry") }).click();
  await page.getByRole("button", { name: "purpose" }).waitFor();
  await assertAccessible(page, "the dialog for own words");
  await page.getByRole("dialog").getByRole("button", { name: "shape" }).click();
  await keyOf(client, /^Round things$/);
  await page.locator(".group-by", { hasText: "shape" }).waitFor();
  await page.getByRole("button", { name: t("groupBy.words.edit") }).click();
  assert.deepEqual((await page.getByLabel(t("mine.names")).inputValue()).toLowerCase().split(", ").sort(), ["round things", "tall things"]);
}

pageTest("a result is grouped by suggested words, and its categories can be edited", () => server.url, { widths: [390] }, async (page) => {
  const client = new Client(page);
  await client.cluster(PHOTOS);
  await groupByOwnWords(client);
});

pageTest("so is a collection", () => server.url, { widths: [1440] }, async (page) => {
  const client = new Client(page);
  const response = await fetch(`${server.api}/v1/collections`, { method: "POST", headers: { "content-type": "application/json" },
    body: JSON.stringify({ name: "Shapes", folder: dirname(PHOTOS[0]) }) });
  await page.goto(`${server.url}#/c/${(await response.json()).id}`);
  await client.waitForCards(6);
  await groupByOwnWords(client);
});

// The job may raise the revision just before an edit, which the page then sends again.
const RESENT = /status of 412 .*decisions$/;

pageTest("the same in a collection", () => server.url, { widths: [1440], tolerate: RESENT }, async (page) => {
  const client = new Client(page);
  const letGo = holdCaptions();
  PHOTOS.filter((path) => !path.endsWith("5.jpg")) // groups that the server has not described yet
    .forEach((path) => scratch.file(basename(path), readFileSync(path)));
  const response = await fetch(`${server.api}/v1/collections`, { method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ name: "Things", folder: scratch.path, settings: { describer: "openai" } }) });
  await page.goto(`${server.url}#/c/${(await response.json()).id}`);
  await client.waitForCards(3);
  await page.locator(".work-bar:visible").waitFor();
  await editWhileNamesArrive(client, letGo);
});

pageTest("merged and split groups are described again", () => server.url, { widths: [1440] }, async (page) => {
  const client = new Client(page);
  await client.cluster(PHOTOS);
  const first = await client.groups();
  const [clocks, lights] = [await keyOf(client, /clock/i), await keyOf(client, /traffic/i)];
  await client.merge([clocks, lights]);
  const [{ key }] = await client.groups();
  await titled(client, key, new RegExp(`^(?!(${first.map(({ title }) => title).join("|")})$)`));
  await client.undo();
  await eventually(async () => assert.deepEqual(await client.groups(), first));

  await client.openGroup(first.findIndex((group) => group.key === lights));
  await client.photos.locator("[data-key]").first().focus();
  for (const press of ["Space", "ArrowRight", "Space", "n"]) {
    await page.keyboard.press(press);
  }
  await client.giveName();
  await client.backToWall();
  await titled(client, "u0", /traffic/i);
  await eventually(async () => {
    const titles = (await client.groups()).map(({ title }) => title);
    assert.equal(new Set(titles).size, first.length + 1, `${titles}`);
  });
  // The describer has answered by now, and the group that lost the photos keeps its name.
  assert.equal(await client.card(lights).locator("h3").textContent(), first.find((group) => group.key === lights).title);
});

async function renameBySuggestions(client) {
  const { page } = client;
  const key = await keyOf(client, /mug|cup/i);
  const options = page.getByRole("listbox", { name: t("edit.suggestions") }).getByRole("option");
  const begin = async () => {
    await client.card(key).hover();
    await client.card(key).locator(".card-rename").click();
    return options.first().textContent();
  };
  const clicked = await begin();
  await assertAccessible(page, "suggested names");
  await options.first().click();
  await titled(client, key, new RegExp(`^${clicked}$`));
  const next = await begin();
  assert.notEqual(next, clicked);
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await titled(client, key, new RegExp(`^${next}$`));
  assert.equal(await options.count(), 0);
}

const WITH_BALLOON = [...PHOTOS, samples().find((path) => path.endsWith("balloon-1.jpg"))];
const describedBalloon = (page) => page.locator("[data-place=unclustered] .caption", { hasText: /balloon(?!-1)/ }).waitFor();

pageTest("a result suggests names, and describes ungrouped photos", () => server.url, { widths: [360] }, async (page) => {
  const client = new Client(page);
  await client.cluster(WITH_BALLOON);
  await describedBalloon(page);
  await renameBySuggestions(client);
});

pageTest("so does a collection", () => server.url, { widths: [1440] }, async (page) => {
  const folder = new Scratch();
  after(() => folder.remove());
  WITH_BALLOON.forEach((path) => folder.file(basename(path), readFileSync(path)));
  const response = await fetch(`${server.api}/v1/collections`, { method: "POST",
    headers: { "content-type": "application/json" }, body: JSON.stringify({ name: "More things", folder: folder.path }) });
  await page.goto(`${server.url}#/c/${(await response.json()).id}`);
  await describedBalloon(page);
  await renameBySuggestions(new Client(page));
});
