// SPDX-License-Identifier: Apache-2.0
// Saved results survive a server crash, and are shared between windows.

import assert from "node:assert/strict";
import { cpSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { after, before, test } from "node:test";

import { assertAccessible, assertFits, eventually, openPage, pageTest } from "./support/browser.mjs";
import { foldersOf, hashesOf, readArchive } from "./support/archive.mjs";
import { Client, plural, t } from "./support/client.mjs";
import { samples, Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const KINDS = 6; // subjects among the samples
let server;

before(async () => { server = await Server.start(); });
after(async () => { assert.equal(await server?.stop(), 0); });

const url = () => server.url;
const sizes = async (client) => (await client.groups()).map(({ title, count }) => [title, count]);

/** Group the samples and keep them. */
async function keep(client, name) {
  await client.button("kept.keepThis").click();
  await client.page.locator("#keep-name").fill(name);
  await client.button("kept.keep").click();
  await client.page.waitForFunction(() => location.hash.startsWith("#/c/"));
  await client.page.locator("ic-collection ic-cluster-wall").waitFor();
}

pageTest("what was kept survives a reload and a killed server", url, { widths: [360], tolerate: /ERR_CONNECTION|Failed to fetch/ },
  async (page, width) => {
    const client = new Client(page);
    await client.cluster(samples());
    const [first, second] = await client.groups();
    await client.rename(first.key, "Signals");
    await client.merge([first.key, second.key]);
    await keep(client, `Kept ${width}`);
    await client.waitForCards(KINDS - 1);
    assert.deepEqual(await page.locator(".kept-views > *").allTextContents(),
      ["photos", "groups", "albums", "review"].map((tab) => t(`tabs.${tab}`)));
    await eventually(async () =>
      assert.deepEqual((await sizes(client))[0], ["Signals", 10], "names and merges go along"));
    const { groupings } = await (await fetch(`${server.api}/v1/collections/${/#\/c\/(\w+)/.exec(page.url())[1]}`)).json();
    assert.equal(groupings[0].settings.describer, undefined, "the server chooses, also once SigLIP is installed");

    const other = (await client.groups())[1];
    await client.rename(other.key, "Kitchen");
    await client.dock.getByText(t("edit.renamed", { title: "Kitchen" })).waitFor();
    const before = await sizes(client);
    await page.reload();
    await client.waitForCards(KINDS - 1);
    await eventually(async () => assert.deepEqual(await sizes(client), before));

    await server.kill();
    await server.start();
    await page.reload();
    await client.waitForCards(KINDS - 1);
    await eventually(async () => assert.deepEqual(await sizes(client), before));
    await client.waitForPictures("ic-collection");
    await client.undo(); // the last edit before the crash
    await client.card(other.key).getByText(other.title, { exact: true }).waitFor();
    await assertFits(page, "a kept collection");
    await assertAccessible(page, "a kept collection");

    await page.locator(".kept-head > a").click();
    await page.locator(".collection", { hasText: `Kept ${width}` }).locator("img").first().waitFor();
    await assertAccessible(page, "the list of collections");

    await client.cluster(samples(2)); // One-off grouping still works beside collections.
    const [own] = await client.groups();
    await client.rename(own.key, "Not kept");
    await client.restart();
    await page.locator(".collection a").first().click();
    await page.locator("ic-collection ic-cluster-wall .card").first().waitFor();
    await page.goBack();
    await client.button("choose.backToResult").click();
    await client.card(own.key).getByText("Not kept", { exact: true }).waitFor();
  });

test("groups are moved, hidden, cut anew and undone on the server", async () => {
  const page = await openPage(url());
  const client = new Client(page);
  await client.cluster(samples());
  await keep(client, "Edits");
  await client.waitForCards(KINDS);

  const group = await client.openGroup(0);
  await client.photos.locator("[data-key] .tick").first().click({ force: true });
  await client.act("edit.newGroup");
  await client.giveName();
  await client.waitForPhotos(group.count - 1);
  await client.useInGroup("kept.hide");
  await client.dock.getByText(t("kept.did.hide", { title: "" }).slice(0, -1)).waitFor();
  await client.backToWall();
  await client.waitForCards(KINDS); // one more, one less
  const size = page.viewportSize();
  await page.setViewportSize({ width: 320, height: 700 });
  await eventually(async () => {
    assert.ok(await page.locator(".jumps").evaluate((jumps) => jumps.scrollWidth <= jumps.clientWidth),
      "the switch for hidden groups is not cut off");
  });
  await page.setViewportSize(size);
  await client.undo();
  await client.waitForCards(KINDS + 1);

  await client.setLevel(0);
  await client.waitForCards(2); // all in one, and the group of one's own
  await client.button("wall.suggestedBack").click();
  await client.waitForCards(KINDS + 1);
  await page.finish();
});

test("another window learns what was decided, photos are added, and all is forgotten", async () => {
  const page = await openPage(url());
  const client = new Client(page);
  const scratch = new Scratch();
  const sidecar = `${basename(samples()[0], ".jpg")}.xmp`;
  await client.startByHand();
  await client.fileInput.setInputFiles([...samples(3), scratch.file(sidecar, "<x/>")]);
  await client.waitForChosen(samples(3).length);
  await client.startAndWait();
  await keep(client, "Windows");
  scratch.remove();
  await client.waitForCards(KINDS);
  const names = readArchive(await client.exportTo("zip")).map(({ name }) => basename(name));
  assert.ok(names.includes(sidecar), "an XMP file stays with its photo");
  const second = await openPage(page.url());
  const other = new Client(second);
  await other.waitForCards(KINDS);

  const [group] = await client.groups();
  await client.rename(group.key, "Seen by both");
  await other.card(group.key).getByText("Seen by both", { exact: true }).waitFor();
  await other.dock.getByText(t("kept.elsewhere", { what: t("edit.renamed", { title: "Seen by both" }) }))
    .waitFor();

  await other.openTab("albums");
  await other.button("albums.new").click();
  await other.giveName("Beach");
  const what = t("albums.did.new", { title: "Beach" });
  await client.button("edit.undoWhat", { what }).getByText(t("edit.undoWhat", { what })).waitFor();
  await second.finish();

  const phone = await openPage(page.url(), { width: 360 }); // Its button has no room for words, so the first press only tells.
  const third = new Client(phone);
  const albums = async () => (await (await fetch(`${server.api}/v1/collections/${/#\/c\/(\w+)/.exec(page.url())[1]}/albums`)).json())
    .albums.map(({ name }) => name);
  await third.button("edit.undoWhat", { what }).click();
  await third.dock.getByText(what, { exact: true }).waitFor();
  assert.deepEqual(await albums(), ["Beach"]);
  await third.dock.getByRole("button", { name: t("edit.undo"), exact: true }).click();
  await third.dock.getByText(t("edit.undone", { what })).waitFor();
  assert.deepEqual(await albums(), []);
  await phone.finish();
  await client.button("edit.undoWhat", { what: t("edit.renamed", { title: "Seen by both" }) }).waitFor();

  await page.locator("ic-collection input.files").setInputFiles(samples().slice(3, 5));
  await page.getByRole("heading", { name: new RegExp(`^${plural("wall.photos", 20)}`) }).waitFor();
  const added = await page.locator("ic-collection .notice .text",
    { hasText: plural("kept.addedTo", 2, { groups: "" }) }).textContent();
  await eventually(async () =>
    assert.ok((await client.groups()).some(({ title }) => added.endsWith(`${title} (2)`)), added));

  await client.useSetting("kept.forgetMenu");
  await client.button("kept.forget").click();
  await page.locator("ic-chooser").waitFor();
  await page.locator(".collection", { hasText: "Windows" }).waitFor({ state: "detached" });
  await page.finish();
});

test("a folder of this computer is opened, its groups merged by dragging and taken away", async () => {
  const page = await openPage(url(), { tolerate: /status of 4/ });
  const client = new Client(page);
  await client.button("kept.ownFolder").click();
  await client.chooseFolder("/no/such/folder");
  await page.getByRole("alert").filter({ hasText: t("error.reason.noFile") }).waitFor();
  await client.chooseFolder(dirname(samples()[0]));
  await client.waitForCards(KINDS);
  await page.locator(".kept-names", { hasText: plural("wall.photos", samples().length) }).waitFor();

  const [first, second] = await client.groups();
  await page.route(/\/decisions$/, async (route) => { // The revision rises, as at the end of the import.
    const collection = route.request().url().replace(/\/decisions$/, "");
    const response = await page.request.patch(collection, { headers: { "if-match": "*" }, data: { name: "Dragged" } });
    assert.equal(response.status(), 200);
    await route.continue();
  }, { times: 1 });
  await client.card(second.key).dragTo(client.card(first.key));
  await client.waitForCards(KINDS - 1);
  const files = readArchive(await client.exportTo("zip"));
  assert.equal(foldersOf(files).size, KINDS, "a folder for each group, and the table");
  const originals = hashesOf(samples());
  assert.equal(files.filter(({ sha256 }) => originals.has(sha256)).length, samples().length);
  await page.finish();
});

test("a folder that has moved is given its new place", async (context) => {
  const top = mkdtempSync(join(tmpdir(), "ica-moved-"));
  context.after(() => rmSync(top, { recursive: true }));
  samples().slice(0, 3).forEach((file) => cpSync(file, join(top, "old", basename(file))));
  const page = await openPage(url());
  const client = new Client(page);
  await client.button("kept.ownFolder").click();
  await client.chooseFolder(join(top, "old"));
  await page.locator(".kept-names", { hasText: plural("wall.photos", 3) }).waitFor();
  renameSync(join(top, "old"), join(top, "new"));
  await client.useSetting("kept.update");
  await client.button("kept.relocate").click();
  await client.chooseFolder(join(top, "new"));
  await page.getByTitle(join(top, "new")).getByText(plural("wall.photos", 3), { exact: true }).waitFor();
  await page.finish();
});
