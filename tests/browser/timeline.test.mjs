// SPDX-License-Identifier: Apache-2.0
// The timeline of a collection: its order and headings, the scrubber, the viewer, and its size.

import assert from "node:assert/strict";
import { after, before } from "node:test";

import { assertAccessible, assertFits, eventually, pageTest, WIDTHS } from "./support/browser.mjs";
import { writeCameraRoll } from "./support/camera-roll.mjs";
import { Client, plural, t } from "./support/client.mjs";
import { Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const photos = new Scratch();
let roll;
let server;
let collection;

before(async () => {
  roll = writeCameraRoll(photos.path);
  server = await Server.start();
  collection = await (await fetch(`${server.api}/v1/collections`, { method: "POST",
    headers: { "content-type": "application/json" }, body: JSON.stringify({ name: "Roll", folder: photos.path }) })).json();
  for (let isFinished = false; !isFinished;) {
    await new Promise((resolve) => { setTimeout(resolve, 200); });
    isFinished = (await (await fetch(`${server.api}/v1/jobs`)).json()).jobs.every(({ state }) => state === "done");
  }
});

after(async () => {
  assert.equal(await server?.stop(), 0);
  photos.remove();
});

const at = (view) => () => `${server.url}#/c/${collection.id}/${view}`;
const photo = (page, name) => page.locator(`ic-timeline [role=option][aria-label^="${name}"]`);
const inViewer = (page, name) => page.locator(".lb-file", { hasText: name });
const scrubberAt = (page, month) => page.locator(`.scrubber[aria-valuetext="${month}"]`);

/** Wait until a month's heading is just below the bar, or as near as the page's end allows. */
const waitForMonth = (page, month) => page.waitForFunction((text) => {
  const heading = [...document.querySelectorAll(".grid-heading")].find((node) => node.textContent === text);
  const { top } = heading?.getBoundingClientRect() ?? {};
  const isAtEnd = scrollY + innerHeight >= document.documentElement.scrollHeight - 1;
  return Math.abs(top - document.querySelector(".kept-head")?.offsetHeight) < 40 || (isAtEnd && top > 0 && top < innerHeight);
}, month);

pageTest("photos are shown by date, and the scrubber jumps", at("timeline"),
  { widths: WIDTHS }, async (page, width) => {
  const newest = photo(page, roll.events.christmas.at(-1));
  await eventually(async () => {
    assert.match(await newest.getAttribute("aria-label"), /, 25 December 2025, Berlin$/);
    assert.equal(await newest.getAttribute("aria-posinset"), "1");
    assert.equal(await newest.getAttribute("aria-setsize"), String(Object.keys(roll.photos).length));
  });
  await page.locator(".day-heading", { hasText: /Thu,? 25 Dec.*Berlin/ }).waitFor();
  await assertFits(page, "timeline");
  await assertAccessible(page, "timeline");

  await page.locator(".scrubber").getByText("2024")[width < 600 ? "tap" : "click"]();
  await waitForMonth(page, "November 2024");
  await scrubberAt(page, "November 2024").press("ArrowDown");
  await waitForMonth(page, "September 2024");
  await page.locator(".day-heading", { hasText: /22 Sep.*Rome/ }).waitFor();
  await page.reload();
  await waitForMonth(page, "September 2024");
  await page.setViewportSize({ width: width + 200, height: 600 });
  await new Client(page).nextFrame(); // the view restores its position in the frame after a resize
  await waitForMonth(page, "September 2024");

  await scrubberAt(page, "September 2024").press("End");
  await waitForMonth(page, t("timeline.undated"));
  await photo(page, roll.undated).waitFor();
  await scrubberAt(page, t("timeline.undated")).press("Home");
  await waitForMonth(page, "December 2025");
});

pageTest("the viewer crosses days, and the selection is shared", at("timeline"), { widths: [1440] }, async (page) => {
  const client = new Client(page);
  const { christmas } = roll.events;
  await photo(page, christmas[5]).click(); // the first of 25 December
  await client.lightbox.getByRole("heading", { name: "25 December 2025 · Berlin, Germany" }).waitFor();
  await inViewer(page, christmas[5]).waitFor();
  await page.keyboard.press("ArrowRight");
  await inViewer(page, christmas[4]).waitFor();
  await page.goBack();
  await photo(page, christmas[4]).and(page.locator(":focus")).waitFor();

  await page.locator(".day-heading b", { hasText: "24 Dec" }).click();
  await client.dock.getByText(plural("edit.imagesSelected", 5)).waitFor();
  await client.openTab("groups");
  await client.wall.waitFor();
  await client.dock.getByText(plural("edit.imagesSelected", 5)).waitFor();
});

pageTest("the viewer plays a slideshow and keeps favourites", at("timeline"), { widths: [360] }, async (page) => {
  const client = new Client(page);
  const [first, second, third] = roll.events.christmas.toReversed();
  const heart = (pressed) => page.getByRole("button", { name: t("lightbox.favourite"), exact: true, pressed });
  await page.clock.install();
  await photo(page, first).click();
  await heart(false).click();
  await heart(true).waitFor();
  await page.reload();
  await heart(true).waitFor();
  await assertFits(page, "the viewer");
  await assertAccessible(page, "the viewer");

  await client.button("lightbox.play").click();
  await inViewer(page, second).waitFor();
  await page.keyboard.press("Space");
  await client.button("lightbox.play").waitFor();
  const paused = await page.locator(".lb-file").textContent();
  await page.clock.fastForward("01:00");
  assert.equal(await page.locator(".lb-file").textContent(), paused);
  await page.keyboard.press("Home");
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("ArrowRight");
  await inViewer(page, third).waitFor();
  await page.keyboard.press("f");
  await heart(true).waitFor();
  await page.keyboard.press("f");
  await heart(false).waitFor();
  await page.keyboard.press("Escape");

  const favourite = page.locator(`ic-album .photo[aria-setsize="1"][aria-label="${first}"]`);
  await client.searchField.click();
  await page.getByRole("option", { name: t("find.favourites") }).click();
  await favourite.waitFor();

  await page.locator("ic-album").getByRole("link", { name: t("tabs.photos"), exact: true }).click();
  const chips = page.locator(".photo-lists > *");
  await eventually(async () => assert.deepEqual(await chips.allTextContents(), [t("find.favourites")])); // No videos, nothing hidden.
  await chips.click();
  await favourite.waitFor();
});

pageTest("covers are as sharp as a dense screen", at(""), { widths: [360], deviceScaleFactor: 3 }, async (page) => {
  const asked = [];
  page.on("request", (request) => asked.push(request.url()));
  await eventually(async () => assert.ok(await page.locator(".card img").first()
    .evaluate((img) => Math.max(img.naturalWidth, img.naturalHeight) > 320 && img.currentSrc.includes("size="))));
  assert.ok(!asked.some((url) => url.includes("/original")));
});

pageTest("more photos than a page can be high are all within reach", () => server.url,
  { widths: [360], tolerate: /404.*preview/ }, async (page) => {
    const [days, perDay] = [4000, 100];
    const periods = Array.from({ length: days }, (_, day) => ({ group: null, place_name: null, images: perDay,
      date: new Date(Date.UTC(2025, 11, 31 - day)).toISOString().slice(0, 10),
      members: Array.from({ length: perDay }, (__, image) => 1000 + day * perDay + image) }));
    const etag = (await fetch(`${server.api}/v1/collections/${collection.id}`)).headers.get("etag");
    await page.route("**/timeline?*", (route) => route.fulfill({ json: { total: days * perDay, periods } }));
    await page.route("**/groups?*", (route) => route.fulfill({ headers: { etag },
      json: { groups: [], ungrouped: periods.flatMap(({ members }) => members), next: null } }));
    await page.goto(at("timeline")());
    const cell = (position) => page.locator(`ic-timeline [aria-posinset="${position}"]`);
    await cell(1).press("End");
    await eventually(async () => {
      const { y, height } = await cell(days * perDay).boundingBox();
      assert.ok(y >= 0 && y + height <= page.viewportSize().height, `the last photo is at ${y} px`);
    });
    await page.locator(".scrubber").getByText("2020").tap();
    await waitForMonth(page, "December 2020");
    await eventually(async () => {
      assert.ok(await page.evaluate(() => document.documentElement.scrollHeight) < 11e6);
      assert.ok(await page.locator("ic-timeline .photo").count() < 100);
    });
  });

pageTest("the date and the place of a day's photos are corrected", at("timeline"), { tolerate: /400/ }, async (page) => {
  const christmas = page.locator(".day-heading b", { hasText: /25 Dec/ }).first();
  const correct = async (what, text) => {
    await page.locator("#correct-what").selectOption(what);
    await page.locator("#correct-value").fill(text);
    await page.getByRole("button", { name: t("correct.apply") }).click();
  };
  const open = () => new Client(page).act("correct.open");
  const undo = () => page.locator("ic-undo-bar").getByRole("button", { name: t("edit.undo") }).click();
  await christmas.click();
  await open();
  await correct("date", "June");
  await page.getByText(t("correct.refused.date")).waitFor();
  await assertFits(page, "correction");
  await assertAccessible(page, "correction");
  await correct("date", "2026");
  await page.locator(".grid-heading", { hasText: /^2026$/ }).waitFor();
  await undo();
  await christmas.waitFor();
  await open();
  await correct("place", "Lagos, Portugal");
  await page.locator("ic-undo-bar", { hasText: /Lagos.*Portugal/ }).waitFor();
  await page.locator(".day-heading", { hasText: /25 Dec.*Lagos/ }).waitFor();
  await undo();
  await page.locator(".day-heading", { hasText: /25 Dec.*Berlin/ }).first().waitFor();
});

// This comes last and runs once, because the events that it makes stay, and change the headings of the days.
pageTest("dated snapshots open on their events, until the user chooses Subject", () => server.url, { widths: [360] }, async (page) => {
  const client = new Client(page);
  const open = async (grouping) => {
    await page.getByRole("link", { name: "Roll", exact: true }).click();
    await client.waitForGrouping(t(grouping));
  };
  await page.route("**/access", (route) => route.fulfill({ json: { role: "read" } }));
  await open("groupBy.aspect.subject"); // A reader cannot make the events.
  await page.unroute("**/access");
  await page.goBack();
  await open("byEvent.title");
  await client.groupBy(t("groupBy.aspect.subject"));
  await page.getByRole("link", { name: t("kept.all") }).click();
  await open("groupBy.aspect.subject");
});
