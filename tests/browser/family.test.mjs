// SPDX-License-Identifier: Apache-2.0
// From a trip to an album that is sent, and the care of an album.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { after, before } from "node:test";
import { pathToFileURL } from "node:url";

import { readArchive } from "./support/archive.mjs";
import { assertAccessible, assertFits, eventually, pageTest } from "./support/browser.mjs";
import { Client, plural, t } from "./support/client.mjs";
import { Family, HAS_CLIPS, SCREENS, SCREENSHOT } from "./support/family.mjs";
import { samples } from "./support/images.mjs";

const family = new Family();

before(() => family.start());
after(() => family.stop());

const idsIn = (grid) => grid.locator(".photo").evaluateAll((cells) => cells.map(({ dataset }) => Number(dataset.key)));
const albumNamed = (name) => eventually(async () => {
  const { id } = (await family.ask("albums")).albums.find((one) => one.name === name);
  return family.ask(`albums/${id}`);
});

for (const screen of SCREENS) {
  pageTest("a trip and a search become an album that opens without the server", () => family.url(), screen, async (page, width) => {
    const client = new Client(page);
    const name = `Best <b>of</b> ${width}`;
    const search = async (words) => {
      await client.searchField.fill(words);
      await client.searchField.press("Enter");
      await page.locator("ic-search[aria-busy=false]").waitFor();
    };

    await client.groupBy(t("byEvent.title"));
    await client.searchField.fill("Rome");
    const dates = Promise.withResolvers(); // The album is in order even if they come late.
    await page.route(/\/images\?/, (route) => dates.promise.then(() => route.continue()), { times: 1 });
    await page.getByRole("option", { name: /Rome, .*2024/ }).click();
    await client.waitForPhotos(9);
    await client.useInGroup("albums.add");
    await client.moveDialog.getByRole("searchbox").fill(name);
    dates.resolve(); // The order is settled by now, and the edit may have to wait for the request that was held.
    await page.keyboard.press("Enter");
    await client.dock.getByText(t("albums.did.new", { title: name })).waitFor();
    const ofTrip = (await albumNamed(name)).images;
    assert.equal(ofTrip.length, 9);
    await eventually(async () => assert.deepEqual(await idsIn(client.photos), ofTrip));

    await search("Sintra");
    await page.locator(".found").getByText(/^7 /).waitFor();
    await page.keyboard.press("Control+a");
    await client.selectionBar.getByText(plural("edit.imagesSelected", 7)).waitFor();
    await assertFits(page, "the selection bar");
    await client.act("albums.add");
    await client.moveDialog.getByRole("button", { name }).click();
    await client.dock.getByText(plural("albums.did.add", 7, { title: name })).waitFor();

    await search("screenshot");
    const screenshot = page.getByRole("link", { name: SCREENSHOT });
    await screenshot.click({ force: true });
    await client.act("albums.add", client.lightbox);
    await client.moveDialog.getByRole("button", { name }).click();
    await client.lightbox.getByText(plural("albums.did.add", 1, { title: name })).waitFor();
    await client.act("kept.hide", client.lightbox);
    await screenshot.waitFor({ state: "detached" });

    await page.goto(family.url("/timeline"));
    const assertShown = (count) => page.locator(`ic-timeline .photo[aria-setsize="${count}"]`).first().waitFor();
    const { total } = await family.ask("timeline");
    await assertShown(total);
    await assertFits(page, "the chips");
    await page.locator("ic-timeline").getByRole("link", { name: plural("kept.hiddenCount", 1) }).click();
    await page.locator("ic-album .photo[aria-setsize='1']").waitFor();
    await assertFits(page, "the hidden photos");

    await client.openTab("albums");
    await page.getByRole("link", { name }).waitFor();
    await assertFits(page, "the albums");
    await assertAccessible(page, "the albums");
    await page.getByRole("link", { name }).click();
    const album = page.locator("ic-album");
    await album.locator(".photo[aria-setsize='16']").first().waitFor();
    await album.getByText(t("albums.suggested")).waitFor();
    await assertFits(page, "an album");
    await assertAccessible(page, "an album");
    await page.evaluate(() => delete window.showSaveFilePicker);
    await client.act("edit.export", album.locator(".view-head"));
    const [download] = await Promise.all([page.waitForEvent("download"), client.confirmExport()]);
    const file = join(dirname(await download.path()), "album.html");
    await download.saveAs(file);

    page.allow("null"); // the origin of files
    await page.goto("about:blank");
    await family.server.stop();
    try {
      await page.goto(pathToFileURL(file).href);
      await page.getByRole("heading", { name }).waitFor();
      await eventually(async () => assert.equal(await page.locator("main img").count(), 16));
      await page.locator("main img").first().evaluate((img) => img.decode());
    } finally {
      Object.assign(family.server, { port: 0, webPort: 0 }); // Another test may have taken the old ones.
      await family.server.start();
    }
    await family.ask("undo", "POST"); // The next width hides the screenshot again.
  });
}

pageTest("an album is arranged, renamed and deleted", () => family.url("/albums"), SCREENS[0], async (page) => {
  const client = new Client(page);
  const album = page.locator("ic-album");
  const head = album.locator(".view-head");
  const photo = (id) => album.locator(`.photo[data-key="${id}"]`);
  const assertOrder = (ids) => eventually(async () => assert.deepEqual(await idsIn(album), ids));
  const { periods } = await family.ask("timeline?members=1");
  const [a, b, c, d] = periods.slice(-5, -1).map(({ members }) => members[0]); // newest first

  await client.button("albums.new").click();
  await client.giveName("Calendar");
  await page.getByRole("link", { name: "Calendar" }).click();
  await album.getByText(t("albums.empty")).waitFor();
  const { id } = await albumNamed("Calendar");
  await family.ask("decisions", "POST", { kind: "album-add", album: id, images: [a, b, c, d] });
  await page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
  await assertOrder([a, b, c, d]);

  await photo(a).dragTo(photo(c));
  await assertOrder([b, c, a, d]);
  await photo(d).dragTo(photo(b));
  await assertOrder([d, b, c, a]);
  await photo(b).press("]");
  await assertOrder([d, c, b, a]);
  await page.keyboard.press("[");
  await assertOrder([d, b, c, a]);
  await client.act("albums.newest", head);
  await assertOrder([a, b, c, d]);
  await client.act("albums.oldest", head);
  await assertOrder([d, c, b, a]);
  await photo(c).press("Delete");
  await assertOrder([d, b, a]);
  await album.locator(".suggested .tick").first().click();
  await eventually(async () => assert.equal((await idsIn(album)).length, 4));

  await photo(a).click({ modifiers: ["Control"] });
  await client.act("albums.add");
  await client.moveDialog.getByRole("button", { name: "Calendar" }).click();
  await client.dock.getByText(plural("albums.did.add", 0, { title: "Calendar" })).waitFor();

  await client.act("edit.rename", head);
  await page.locator("input.rename").fill("Gift");
  await page.keyboard.press("Enter");
  await head.getByText("Gift").waitFor();
  await client.act("albums.delete", head);
  await page.locator("ic-albums").getByText(t("albums.did.delete", { title: "Gift" })).waitFor();
  assert.equal(await page.getByRole("link", { name: "Gift" }).count(), 0);
  await client.button("edit.undo").click();
  await page.getByRole("link", { name: "Gift" }).waitFor();
});

pageTest("an album's refused name stays in its dialog, and a failure stays on the page", () => family.url("/albums"),
  { ...SCREENS[0], tolerate: /status of 400|ERR_FAILED/ }, async (page) => {
    const client = new Client(page);
    const dialog = page.getByRole("dialog");
    const create = async (name) => {
      await dialog.getByRole("textbox").fill(name);
      await page.keyboard.press("Enter");
    };
    await client.button("albums.new").click();
    await create("Ж".repeat(150));
    await dialog.getByText(t("error.reason.nameLength")).waitFor();
    assert.equal(await dialog.getByRole("textbox").inputValue(), "Ж".repeat(150));
    await create("T-shirts");
    await page.getByRole("link", { name: "T-shirts" }).waitFor();
    await client.button("albums.new").click();
    await create("t-shirts");
    await dialog.getByText(t("edit.taken")).waitFor();
    await page.keyboard.press("Escape");

    const addTo = async (name) => {
      await page.locator(".photo").first().click({ modifiers: ["Control"] });
      await client.act("albums.add");
      await client.moveDialog.getByRole("searchbox").fill(name);
      await page.keyboard.press("Enter");
    };
    await page.goto(family.url("/timeline"));
    await addTo("shirt");
    await client.dock.getByText(t("albums.did.new", { title: "shirt" })).waitFor();
    await page.route("**/decisions", (route) => route.abort(), { times: 1 });
    await addTo("T-shirts");
    const failure = page.locator(".failures .notice", { hasText: t("error.title.connection") });
    await failure.waitFor();
    await page.waitForResponse(/\/v1\/jobs\?/); // The server answers again.
    await page.waitForResponse(/\/v1\/collections\/\w+$/);
    assert.equal(await page.locator(".success:visible").count(), 0);
    await failure.getByLabel(t("choose.dismiss")).click();
  });

pageTest("Export offers the selection, and years share a row", () => family.url("/events"), SCREENS[0], async (page) => {
  const client = new Client(page);
  await client.waitForGrouping(t("byEvent.title"));
  await client.openGroup((await client.groups()).findIndex(({ title }) => title.includes("Rome")));
  await client.photos.locator(".photo").nth(1).click({ modifiers: ["Control"] });
  await client.photos.locator(".photo").nth(3).click({ modifiers: ["Shift"] });
  const exportSelection = (kind) => client.download(async () => {
    await client.act("edit.export");
    await client.pickKind(kind);
    await client.confirmExport();
  });
  const table = readFileSync(await exportSelection("csv"), "utf8");
  assert.equal(table.match(/\.jpg/g).length, 3);
  assert.equal(readArchive(await exportSelection("zip")).filter(({ name }) => name.endsWith(".jpg")).length, 3);

  for (const [index, year] of ["1991", "1992"].entries()) {
    await family.ask("decisions", "POST", { kind: "date", text: `${year}-06-15`, images: [(await idsIn(client.photos))[index]] });
  }
  await client.backToWall();
  await eventually(async () => {
    await page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")) && scrollTo(0, 1e6));
    const [first, second] = await Promise.all(["1992", "1991"].map((year) =>
      page.locator(".grid-heading", { hasText: year }).evaluateAll((nodes) => nodes[0].getBoundingClientRect().top)));
    assert.equal(first, second);
  });
});

pageTest("videos are counted and listed", () => family.url("/timeline"), SCREENS.at(-1), async (page, _, context) => {
  if (!HAS_CLIPS) {
    context.skip("there is no ffmpeg");
    return;
  }
  await page.getByRole("link", { name: t("albums.videos") }).click();
  await page.locator("ic-album").getByText(plural("wall.videos", 3), { exact: true }).waitFor();
  await page.locator(".kept-views [aria-current]", { hasText: t("tabs.photos") }).waitFor();
  await page.locator("ic-album").getByRole("link", { name: t("tabs.photos"), exact: true }).click();
  await page.locator("ic-timeline").waitFor();
  await page.goto(family.url("/search"));
  await new Client(page).button("find.filters").click();
  await page.getByLabel(t("albums.videos"), { exact: true }).check();
  await eventually(async () => assert.equal((await idsIn(page.locator("ic-search"))).length, 3));
});

pageTest("a result without dates has no trips, and is kept before it gets an album", () => family.server.url, SCREENS[0], async (page) => {
  const client = new Client(page);
  const assertNoTrips = async () => {
    await client.pickGrouping(t("byEvent.title"));
    await page.getByRole("heading", { name: t("byEvent.none") }).waitFor();
    assert.equal(await client.cards.count(), 0);
  };
  await client.cluster(samples(3));
  await assertNoTrips();
  await client.groupBy(t("groupBy.aspect.subject"));
  const { title, count } = await client.openGroup(0);
  await client.useInGroup("albums.add");
  await page.getByRole("dialog").getByRole("button", { name: t("kept.keep"), exact: true }).click();
  await client.button("albums.newNamed", { title }).click();
  await page.locator("ic-albums .card", { hasText: title }).getByText(plural("wall.photos", count)).waitFor();
  assert.equal(await page.locator("ic-albums .card").count(), 1, "the favourites are no album");
  await client.openTab("groups");
  await assertNoTrips();
});
