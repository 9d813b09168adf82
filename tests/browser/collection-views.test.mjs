// SPDX-License-Identifier: Apache-2.0
// A saved collection's views: duplicates, search, the map, exports for training, and former addresses.

import assert from "node:assert/strict";
import { readFileSync, renameSync } from "node:fs";
import { basename, join } from "node:path";
import { after, afterEach, before } from "node:test";

import { readArchive } from "./support/archive.mjs";
import { assertAccessible, assertFits, dropFiles, eventually, pageTest, WIDTHS } from "./support/browser.mjs";
import { Client, plural, t } from "./support/client.mjs";
import { samples, Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const COPIES = 2; // duplicated photos
const photos = new Scratch();
const kept = new Scratch();
let server;
let collection;

const kindOf = (path) => basename(path).split(/-\d/)[0];

/** One folder per subject, except that the last photo is misfiled. Some photos have a larger
 * copy beside them; one in another folder would not replace them, as the folders count as albums. */
function makeFolder(top) {
  for (const [index, path] of samples().entries()) {
    const bytes = readFileSync(path);
    const name = basename(path);
    top.file(join(kindOf(path === samples().at(-1) ? samples()[0] : path), name), bytes);
    if (index < COPIES) {
      top.file(join(kindOf(path), `heavier ${name}`), Buffer.concat([bytes, Buffer.alloc(bytes.length)]));
    }
  }
}

async function ask(path, body) {
  const response = await fetch(`${server.api}/v1/${path}`, body && { method: "POST",
    headers: { "content-type": "application/json", "if-match": "*" }, body: JSON.stringify(body) });
  assert.ok(response.ok, `${path}: ${response.status}`);
  return response.json();
}

async function waitForJobs() {
  for (let isFinished = false; !isFinished;) {
    const { jobs } = await ask("jobs");
    isFinished = jobs.every(({ state }) => state === "done");
    await new Promise((resolve) => { setTimeout(resolve, 200); });
  }
}

before(async () => {
  makeFolder(photos);
  server = await Server.start("--collections", kept.path);
  collection = await ask("collections", { name: "Samples", folder: photos.path });
  await waitForJobs();
});

after(async () => {
  assert.equal(await server?.stop(), 0);
  photos.remove();
  kept.remove();
});

afterEach(async () => {
  const { decisions } = await ask(`collections/${collection.id}/decisions`);
  for (let left = decisions.filter(({ undone }) => !undone).length; left > 0; left--) {
    await ask(`collections/${collection.id}/undo`, {});
  }
});

const at = (view) => () => `${server.url}#/c/${collection.id}/${view}`;
const count = samples().length + COPIES;
const button = (page, key, values) => page.getByRole("button", { name: t(key, values), exact: true });

/** Press Undo, and wait for the response: the message closes before the request is sent. */
async function undo(page) {
  const [response] = await Promise.all([page.waitForResponse(/\/undo\b/), page.locator("ic-undo-bar").getByRole("button", { name: t("edit.undo") }).click()]);
  assert.ok(response.ok(), `undo: ${response.status()}`);
}

const namesIn = (archive) => readArchive(archive).map(({ name }) => name);

async function assertGood(page, what) {
  await assertFits(page, what);
  await assertAccessible(page, what);
}

pageTest("duplicates are compared, decided by key and listed", at("clean-up"), {}, async (page) => {
  const view = page.locator("ic-clean-up");
  await view.getByText(t("cleanUp.position.duplicates", { index: 1, count: COPIES })).waitFor();
  await view.getByText(t("copies.suggested", { why: t("lightbox.merits.compression") })).waitFor();
  await assertGood(page, "duplicates");

  const scales = () => view.locator(".copy-stage img").evaluateAll((pictures) =>
    pictures.map((picture) => new DOMMatrix(getComputedStyle(picture).transform).a));
  await page.keyboard.press("+");
  await eventually(async () => {
    const [one, other] = await scales();
    assert.ok(one > 1 && one === other, `${one} and ${other}`);
  });

  await page.keyboard.press("n"); // not duplicates
  await view.getByText(t("cleanUp.position.duplicates", { index: 1, count: COPIES - 1 })).waitFor();
  await page.keyboard.press("u");
  await view.getByText(t("cleanUp.position.duplicates", { index: 1, count: COPIES })).waitFor();

  await view.locator(".copy input").first().focus(); // A click leaves the focus here.
  await page.keyboard.press("Enter");
  await view.getByText(t("cleanUp.position.duplicates", { index: 2, count: COPIES })).waitFor();
  await button(page, "cleanUp.previous").click();
  await eventually(async () => {
    const badge = await view.locator(".copies-bar .badge").boundingBox();
    assert.ok(badge.height < 30, `“${t("copies.done")}” is on one line, not ${badge.height} px high`);
  });
  await button(page, "cleanUp.free").click();
  const [download] = await Promise.all([page.waitForEvent("download"),
    button(page, "copies.text").click()]);
  const [path, ...others] = readFileSync(await download.path(), "utf8").trim().split("\n");
  assert.deepEqual(others, []);
  assert.ok(path.startsWith(photos.path) && !path.includes("heavier"), path);
  assert.ok(readFileSync(path).length > 0, "nothing is deleted");
  await button(page, "cleanUp.free").click();
  const archive = await new Client(page).download(() => button(page, "edit.zip").click());
  assert.deepEqual(namesIn(archive).map((name) => basename(name)), ["groups.csv", basename(path)]);
});

pageTest("a copy is not listed when the one that stays has gone meanwhile", at("clean-up"),
  { widths: [1440], tolerate: /status of 404/ }, async (page) => {
    const view = page.locator("ic-clean-up");
    await view.locator("[data-section=duplicates]").getByText(String(COPIES)).waitFor();
    await button(page, "cleanUp.acceptAll").click();
    await button(page, "cleanUp.accept").click();
    await view.locator("[data-section=duplicates]").waitFor({ state: "detached" }); // An empty queue is not listed.
    const gone = join(photos.path, kindOf(samples()[0]), `heavier ${basename(samples()[0])}`);
    renameSync(gone, join(kept.path, "aside"));
    try {
      await button(page, "cleanUp.free").first().click();
      const [download] = await Promise.all([page.waitForEvent("download"), button(page, "copies.text").click()]);
      const paths = readFileSync(await download.path(), "utf8").trim().split("\n");
      assert.deepEqual(paths.map((path) => basename(path)), [basename(samples()[1])]);
      await view.getByText(t("copies.changed")).waitFor();
    } finally {
      renameSync(join(kept.path, "aside"), gone);
    }
  });

pageTest("images are found by words, filters and likeness, and make a group", at("search"),
  { tolerate: /status of 400/, widths: WIDTHS }, async (page, width) => { // one file is not an image
    const view = page.locator("ic-search");
    const found = view.locator(".found");
    // Touch screens show this button only to a keyboard; first-run.test.mjs uses the viewer's.
    const findSimilar = () => (width < 600 ? view.locator(".find-like").first().dispatchEvent("click")
      : view.locator(".find-like").first().click());
    await found.getByText(plural("wall.photos", count), { exact: true }).waitFor();
    await assertGood(page, "search");
    await button(page, "find.filters").click();

    await page.getByLabel(t("find.words")).fill("heavier");
    await found.getByText(plural("find.alike", COPIES)).waitFor();
    await view.getByText(t("find.unknown", { words: "heavier" })).waitFor();
    await page.getByLabel(t("find.words")).fill("");
    await view.getByLabel(t("find.name")).fill("BALLOON/HEAVIER");
    await found.getByText(plural("find.count", COPIES, { total: count })).waitFor();
    await view.getByLabel(t("find.name")).fill("");
    await view.getByLabel(t("find.copies")).check();
    await found.getByText(plural("find.count", 2 * COPIES, { total: count })).waitFor();
    await eventually(async () => {
      const [one, other] = await view.locator(".find-cell .caption").allTextContents();
      assert.equal(one.replace("heavier ", ""), other.replace("heavier ", ""));
    });
    await findSimilar();
    await found.getByText(plural("find.alike", 2 * COPIES)).waitFor();
    await page.getByLabel(t("find.words")).fill("heavier");
    await found.getByText(plural("find.alike", COPIES)).waitFor();
    await page.getByLabel(t("find.words")).fill("");
    await view.getByLabel(t("find.copies")).uncheck();
    await found.getByText(plural("wall.photos", count), { exact: true }).waitFor();

    const colours = view.getByRole("group", { name: t("find.colour") }).getByRole("button");
    const colour = await colours.last().getAttribute("data-colour");
    await colours.last().click();
    await page.waitForURL(({ hash }) => hash.includes(`colour=${colour}`)); // a reload finds it there
    await page.reload();
    await view.locator(`[data-colour=${colour}][aria-pressed=true]`).click();
    await found.getByText(plural("wall.photos", count), { exact: true }).waitFor();

    await page.evaluate(() => scrollTo(0, 0)); // On a phone, the colours are below the first screen.
    await dropFiles(page, view.locator(".find-status"), [kept.file("none.jpg", "no image")]);
    await page.locator(".failures .notice", { hasText: t("error.reason.noPhoto") }).getByLabel(t("choose.dismiss")).click();
    await view.locator(".likeness").waitFor({ state: "hidden" });
    await dropFiles(page, view.locator(".find-status"), [samples()[0]]);
    await found.getByText(plural("find.alike", count)).waitFor();
    await view.locator(".likeness").getByText(t("find.like", { name: basename(samples()[0]) })).waitFor();
    await eventually(async () => {
      const best = await view.locator(".find-cell .caption").first().getAttribute("title");
      assert.ok(best.endsWith(basename(samples()[0])), best);
    });
    await findSimilar();
    await found.getByText(plural("find.alike", count)).waitFor();
    await page.waitForURL(/\/search\?.*like=\d+/);
    await page.reload();
    await found.getByText(plural("find.alike", count)).waitFor();
    await view.locator(".find-cell .tick").nth(0).click({ force: true });
    await view.locator(".find-cell .tick").nth(1).click({ force: true });
    await assertGood(page, "found images, two selected");
    await new Client(page).act("edit.newGroup");
    await new Client(page).giveName();
    await view.getByText(plural("edit.movedToNew", 2)).waitFor();
    await eventually(async () => {
      const { groups } = await ask(`collections/${collection.id}/groups`);
      assert.ok(groups.some(({ images }) => images === 2));
    });
    await undo(page);
    await button(page, "edit.redo").waitFor();
  });

pageTest("a click opens a search result, and a changed address searches again", at("search?words=heavier"), { widths: [1440] },
  async (page) => {
    const view = page.locator("ic-search");
    await view.locator(".found").getByText(plural("find.alike", COPIES)).waitFor();
    await view.locator(".find-cell .picture").first().click();
    await page.getByRole("dialog", { name: /heavier/ }).waitFor();
    await page.keyboard.press("Escape");
    await eventually(async () => assert.equal(await view.locator(".selected").count(), 0));
    await page.goto(at("search?words=qqqqzzzz")());
    await view.getByText(t("find.empty", { words: "qqqqzzzz" })).waitFor();
  });

pageTest("images are selected on the map and leave their groups", at("map"), { widths: [1440] }, async (page) => {
  const view = page.locator("ic-map");
  const canvas = view.locator("canvas");
  await canvas.waitFor();
  await assertGood(page, "map");
  const colours = () => canvas.evaluate((node) => {
    const { data } = node.getContext("2d").getImageData(0, 0, node.width, node.height);
    return new Set(new Uint32Array(data.buffer)).size;
  });
  await page.waitForFunction(() => document.querySelector("canvas").width > 300);
  await eventually(async () => assert.ok(await colours() > 50, "regions, pictures and names"));

  const [frame, tools] = await Promise.all([canvas, view.locator(".map-tools")].map((one) => one.boundingBox()));
  assert.ok(tools.y >= frame.y + frame.height, "the tools cover no photo");

  const positionAfter = async (key) => {
    const before = page.url();
    await canvas.press(key);
    await page.waitForURL((url) => url.href !== before);
    return new URLSearchParams(page.url().split("?")[1]).get("at");
  };
  const [, , , span] = (await positionAfter("+")).split("_");
  await page.reload();
  assert.equal((await positionAfter("ArrowLeft")).split("_")[3], span, "a reload keeps the zoom");
  assert.equal(await positionAfter("0"), null);

  await button(page, "map.lasso").click();
  const { x, y, width, height } = await canvas.boundingBox();
  const edge = 8; // within the round corners
  const corners = [[width - edge, edge], [width - edge, height - edge], [edge, height - edge]];
  await page.mouse.move(x + edge, y + edge);
  await page.mouse.down();
  for (const [dx, dy] of corners) {
    await page.mouse.move(x + dx, y + dy, { steps: 3 });
  }
  await page.mouse.up();
  await view.getByText(plural("edit.imagesSelected", count)).waitFor();
  await new Client(page).act("edit.putAlone");
  // The message and the toolbar both say what was done, and both offer Redo.
  const [message, toolbar] = [view.locator("ic-undo-bar"), view.locator(".toolbar")];
  const what = plural("edit.movedAway", count);
  await message.getByText(what).waitFor();
  await button(toolbar, "edit.undoWhat", { what }).waitFor();
  await undo(page);
  await button(toolbar, "edit.redo").waitFor();
  await eventually(async () => {
    const { total } = await ask(`collections/${collection.id}/groups`);
    assert.ok(total > 1, `${total} groups after undo`);
  });
});

pageTest("groups are sorted, and a selection goes from view to view and into an archive", at(""),
  { widths: [1440], tolerate: /status of 400/ }, async (page) => {
    const client = new Client(page);
    await client.tool("wall.order").click();
    await page.getByRole("menuitemradio", { name: t("wall.orders.name") }).click();
    await page.reload();
    await client.waitForResults();
    const groups = await eventually(async () => {
      const shown = await client.groups();
      const titles = shown.map(({ title }) => title);
      assert.ok(titles.length > 1);
      assert.deepEqual(titles, titles.toSorted());
      return shown;
    });

    await client.select(groups[0].key);
    await client.setLayout("map");
    await page.getByText(plural("edit.imagesSelected", groups[0].count)).waitFor();
    await client.act("edit.export");
    assert.equal(namesIn(await client.download(() => client.confirmExport())).length, groups[0].count + 1);
    await button(page, "edit.clearSelection").click();

    await client.searchField.fill("heavier");
    await page.keyboard.press("Enter");
    await page.locator(".found").getByText(plural("find.alike", COPIES)).waitFor();
    await page.locator(".find-cell .tick").first().click({ force: true });
    await button(page, "find.filters").click();
    await page.locator("ic-search").getByLabel(t("lightbox.size")).selectOption({ index: 4 });
    await page.locator(".found").getByText(t("find.none")).waitFor();
    await client.openTab("groups");
    await page.locator(".card.has-selected .card-open").click();
    await client.view.locator(".selected").waitFor();
    await button(page, "edit.clearSelection").click(); // The group's actions give way to those of a selection.
    await client.useInGroup("find.moreLikeThis");
    await page.locator(".likeness").getByText(t("find.like", { name: groups[0].title })).waitFor();
  });

pageTest("another grouping is made, compared with the first and removed", at("compare"), {}, async (page) => {
  await button(page, "compare.add").click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel(t("choose.option.clusters.label")).fill("2");
  await page.keyboard.press("Enter");
  const view = page.locator("ic-comparison");
  await view.locator(".pair").first().waitFor();
  await view.locator(".found", { hasText: plural("wall.groupCount", 2) }).waitFor();
  await eventually(async () => {
    const merges = await view.locator(".pair", { hasText: t("compare.mergedInto") }).count();
    assert.ok(merges > 0, "fewer groups come from merges");
    assert.equal(await view.locator(".pair", { hasText: t("compare.no-after") }).count(), 0);
  });
  await view.locator(".found", { hasText: /\d groups were merged into others/ }).waitFor();
  await assertGood(page, "two groupings");
  await button(page, "compare.remove").click();
  await view.getByText(t("compare.none")).waitFor();
});

pageTest("a correction of the folders is in the exports for training", () => server.url, {}, async (page, _, context) => {
  const client = new Client(page);
  const [folder, name] = [kindOf(samples()[0]), basename(samples().at(-1))];
  const own = new Scratch(); // Undo would not remove a grouping from the other tests' collection.
  context.after(() => own.remove());
  makeFolder(own);
  const { id } = await ask("collections", { name: "Training", folder: own.path });
  await waitForJobs();
  await page.goto(`${server.url}#/c/${id}`);
  await client.pickGrouping(t("mine.short"));
  await page.getByRole("radio", { name: t("mine.from.folders") }).check();
  await button(page, "mine.start").click();
  await client.waitForGrouping(t("mine.short"));
  const { images } = await ask(`collections/${id}/images?limit=${count}`);
  await ask(`collections/${id}/decisions`, { kind: "gather", grouping: (await ask(`collections/${id}`)).groupings.at(-1).id,
    into: "new", text: "<b>lamp", images: [images.find((image) => image.name.endsWith(name)).id] });
  await waitForJobs();
  await page.reload();
  await client.previewExport("changes");
  await assertGood(page, "exports for training");
  const target = `_b_lamp/${name}`;
  assert.deepEqual(readFileSync(await client.download(() => client.confirmExport()), "utf8").split("\r\n").slice(1),
    [`${folder}/${name},,<b>lamp,${folder},relabelled,,${target}`, ""]);
  const names = namesIn(await client.exportTo("training"));
  assert.equal(names.length, count);
  assert.ok(names.includes(target), names.join());
});

pageTest("an address leads to the trips, or to a group of another grouping", () => server.url, { widths: [1440] }, async (page) => {
  const client = new Client(page);
  const open = async (address, tab) => {
    await page.goto("about:blank"); // Otherwise the last view could be taken for this one.
    await page.goto(at(address)());
    await page.locator(".kept-views [aria-current=page]", { hasText: t(`tabs.${tab}`) }).waitFor();
  };
  const { groups: [group] } = await ask(`collections/${collection.id}/groups`);
  await open("events", "groups");
  await page.getByRole("button", { name: t("byEvent.title"), pressed: true }).waitFor();
  await open(`?group=${group.id}`, "groups"); // The trips are the chosen grouping now.
  await client.waitForPhotos(group.images);
  await client.backToWall();
  await client.waitForGrouping(t("groupBy.aspect.subject"));
});
