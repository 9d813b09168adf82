// SPDX-License-Identifier: Apache-2.0
// A two-year camera roll, from titled events over search and clean-up to dated folders.

import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before } from "node:test";

import { foldersOf, readArchive } from "./support/archive.mjs";
import { assertAccessible, assertFits, eventually, pageTest } from "./support/browser.mjs";
import { writeCameraRoll } from "./support/camera-roll.mjs";
import { Client, plural, t } from "./support/client.mjs";
import { samples, Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const LISBON = /Lisbon, 12.16 July 2025$/;
const photos = new Scratch();
let roll;
let server;

before(async () => {
  roll = writeCameraRoll(photos.path);
  server = await Server.start();
});

after(async () => {
  assert.equal(await server?.stop(), 0);
  photos.remove();
});

/** The trips are whole and titled, and the newest event comes first. */
async function assertEvents(client) {
  await client.wall.locator(".grid-heading", { hasText: "2025" }).waitFor();
  await client.cards.first().getByText(/Christmas/).waitFor();
  await eventually(async () => {
    const events = await client.groups();
    const titles = events.map(({ title }) => title);
    const places = [[LISBON, "lisbon"], [/Sintra, 3 May 2025$/, "sintra"], [/Rome, 20.22 September 2024$/, "rome"]]
      .map(([title, event]) => {
        const index = titles.findIndex((one) => title.test(one));
        assert.equal(events[index]?.count, roll.events[event].length, `${title} in ${titles.join("; ")}`);
        return index;
      });
    assert.deepEqual(places, places.toSorted((a, b) => a - b));
  });
}

pageTest("a camera roll becomes events, is searched, cleaned up and exported", () => server.url, { widths: [1440] },
  async (page, _, context) => {
    const client = new Client(page);
    const all = Object.keys(roll.photos);

    await context.test("a result switches to events and back, and each side keeps its names", async () => {
      await client.cluster(all.map((name) => join(photos.path, name)));
      await client.rename((await client.groups())[0].key, "Favourites");
      await client.groupBy(t("byEvent.title"));
      await assertEvents(client);
      await client.groupBy(t("groupBy.aspect.subject"));
      await client.wall.getByText("Favourites").waitFor();
    });

    await context.test("a collection makes its events on first use, and remembers the choice", async () => {
      await client.button("kept.keepThis").click();
      await client.button("kept.keep").click();
      await page.locator("ic-collection .card").getByText("Favourites").waitFor();
      await client.groupBy(t("byEvent.title"));
      await assertEvents(client);
      await assertFits(page, "events");
      await assertAccessible(page, "events");
      await page.reload();
      await client.waitForGrouping(t("byEvent.title"));
      await client.groupBy(t("groupBy.aspect.subject"));
      await client.wall.getByText("Favourites").waitFor();
      await client.groupBy(t("byEvent.title"));
      await client.openTab("albums");
      await page.locator("ic-albums").waitFor();
      await page.goBack();
      await assertEvents(client);
      const events = page.url();
      await page.goto("about:blank");
      await page.goto(events.replace(/\/events.*/, "")); // the URL that older versions used
      await assertEvents(client);
      assert.equal(page.url(), events);
    });

    await context.test("an event shows its photos in the order they were taken", async () => {
      await client.openGroup((await client.groups()).findIndex(({ title }) => /Sintra, 3 May/.test(title)));
      await page.waitForFunction((names) => [...document.querySelectorAll("ic-cluster-view [aria-posinset]")]
        .filter((cell) => cell.checkVisibility() && cell.ariaLabel.includes(names[cell.ariaPosInSet - 1])).length === names.length,
      roll.events.sintra);
      await client.backToWall();
    });

    await context.test("the slider cuts the trip into days and joins it again", async () => {
      await client.setLevel(2);
      await client.wall.getByText(/Lisbon, 16 July 2025$/).waitFor();
      await client.button("wall.suggestedBack").click();
      await client.wall.getByText(LISBON).waitFor();
    });

    await context.test("the timeline has the events' titles", async () => {
      await client.openTab("photos");
      await page.locator(".day-heading", { hasText: /25 Dec.*Christmas$/ }).waitFor();
    });

    await context.test("dates and towns are suggested, and a town finds the trip", async () => {
      await client.searchField.fill("jul");
      await page.locator("#suggestions").getByText("July 2025", { exact: true }).waitFor();
      await client.searchField.fill("lis");
      await page.locator("#suggestions").getByText("Lisbon", { exact: true }).click();
      await page.locator(".filter-chip", { hasText: "Lisbon" }).waitFor();
      await page.waitForFunction(() =>
        document.querySelectorAll(".find-cell").length === Number(document.querySelector(".find-cell")?.ariaSetSize));
      await eventually(async () => {
        const found = await page.locator(".find-cell .caption").allTextContents();
        const located = roll.events.lisbon.filter((name) => roll.photos[name].town);
        assert.deepEqual(located.filter((name) => !found.includes(name)), []);
        assert.deepEqual(found.filter((name) => !roll.events.lisbon.includes(name)), []);
      });
    });

    await context.test("a search result can be moved to an event", async () => {
      await page.locator(".find-cell").first().click({ modifiers: ["Control"] });
      await client.act("edit.moveTo");
      await client.moveDialog.getByText(/Rome, 20.22 September 2024$/).click();
      const undone = page.waitForResponse(/\/undo\b/);
      await page.locator("ic-undo-bar", { hasText: "Rome" }).getByRole("button", { name: t("edit.undo") }).click();
      assert.ok((await undone).ok());
    });

    await context.test("the certain suggestions of the clean-up are accepted, undone and accepted again", async () => {
      const view = page.locator("ic-clean-up");
      const nothingAside = view.getByText(plural("cleanUp.aside", 0, { size: "" }).split(",")[0]);
      const acceptAll = async () => {
        await nothingAside.waitFor();
        await page.keyboard.press("a");
        await client.button("cleanUp.accept").click();
        await nothingAside.waitFor({ state: "detached" });
      };
      await client.openTab("review");
      await page.locator("ic-clean-up .queues").getByRole("button", { name: t("review.queues.duplicates") }).click();
      await acceptAll();
      await page.keyboard.press("u");
      await acceptAll();
    });

    await context.test("the archive has a dated folder for each event, without what was set aside", async () => {
      await client.openTab("groups");
      await client.wall.getByText(LISBON).waitFor();
      await client.previewExport("zip");
      await client.exportDialog.locator(".export-folder").getByText(LISBON).waitFor();
      await client.exportDialog.getByLabel(t("export.datedFolders")).check();
      await client.exportDialog.locator(".export-folder").getByText(/^2025-07-12 .*Lisbon$/).waitFor();
      const folders = foldersOf(readArchive(await client.download(() => client.confirmExport())));
      const filesOf = (name) => [...folders].find(([folder]) => name.test(folder))?.[1];
      const exported = [...folders.values()].flat();
      const [bestShot, ...otherShots] = roll.burst.filter((name) => exported.includes(name));
      assert.deepEqual(otherShots, []);
      assert.notEqual(bestShot, roll.burst_blurred);
      const aside = [roll.copy, ...roll.burst.filter((name) => name !== bestShot)];
      assert.deepEqual(all.filter((name) => !exported.includes(name)).sort(), aside.sort());
      assert.deepEqual(filesOf(/^2025-07-12 .*Lisbon$/), roll.events.lisbon.filter((name) => !aside.includes(name)).sort());
      assert.deepEqual(filesOf(/^2025-05-03 .*Sintra$/), roll.events.sintra);
      assert.deepEqual(filesOf(/^2024-09-20 .*Rome$/), roll.events.rome);
    });

    await context.test("a read-only user can switch between the groupings that exist", async () => {
      await page.route("**/access", (route) => route.fulfill({ json: { role: "read" } }));
      await page.reload();
      await page.getByText(t("kept.readOnly")).waitFor();
      await client.groupBy(t("groupBy.aspect.subject"));
      await client.wall.getByText("Favourites").waitFor();
    });
  });

pageTest("nothing vanishes or overlaps on a phone in dark mode", () => server.url, { widths: [360], colorScheme: "dark" }, async (page) => {
  const client = new Client(page);
  /** Of a locator's text, which may overflow its element. */
  const boxOf = (locator) => locator.evaluate((node) => {
    const range = document.createRange();
    range.selectNodeContents(node);
    return range.getBoundingClientRect().toJSON();
  });
  await client.cluster(samples(2));
  await page.locator(".photo .tick").first().tap();
  assert.equal(await page.locator(".photo.selected .tick").evaluate((tick) => getComputedStyle(tick).backgroundColor), "rgb(127, 202, 189)");
  await client.button("edit.clearSelection").click();

  await page.clock.install();
  await client.exportTo("zip");
  const ready = page.locator(".export-bar");
  await ready.getByText(".zip").waitFor();
  await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  assert.ok((await boxOf(client.button("last.discard"))).bottom < (await ready.boundingBox()).y);
  await page.clock.fastForward(10_000);
  await ready.waitFor({ state: "hidden" });

  const { id } = await (await fetch(`${server.api}/v1/collections`, { method: "POST", headers: { "content-type": "application/json" },
    body: JSON.stringify({ name: "Phone", folder: photos.path }) })).json();
  await page.goto(`${server.url}#/c/${id}/events`);
  await client.cards.first().getByText(/Christmas/).waitFor();
  await client.rename((await client.groups())[0].key, "Winter");
  await client.undo(); // Undo and Redo take room from the slider.
  await page.locator(".toolbar").getByRole("button", { name: t("edit.redo") }).waitFor();
  const [trips, days, moments] = await page.locator(".granularity-stops > span").all();
  assert.equal((await days.boundingBox()).width, 0);
  assert.ok((await boxOf(trips)).right < (await boxOf(moments)).left);

  await client.openTab("photos");
  await page.locator(".scrubber").waitFor();
  const room = await page.locator(".photo-lists").evaluate((list) => list.getBoundingClientRect().right - parseFloat(getComputedStyle(list).paddingRight));
  assert.ok(room <= (await page.locator(".scrubber").boundingBox()).x, "the chips end before the scrubber");
});
