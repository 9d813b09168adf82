// SPDX-License-Identifier: Apache-2.0
// A saved collection's views: duplicates, search, the map and folders.

import assert from "node:assert/strict";
import { readFileSync, renameSync } from "node:fs";
import { basename, join } from "node:path";
import { after, afterEach, before } from "node:test";

import { readArchive } from "./support/archive.mjs";
import { assertAccessible, assertFits, dropFiles, eventually, pageTest } from "./support/browser.mjs";
import { Client, plural, t } from "./support/client.mjs";
import { samples, Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const COPIES = 2; // duplicated photos
const photos = new Scratch();
const kept = new Scratch();
let server;
let collection;

const titleOf = ({ name }) => name[0].toUpperCase() + name.slice(1);
const kindOf = (path) => basename(path).split(/-\d/)[0];

/** One folder per subject, except that the last photo is misfiled. Some photos have a larger
 * copy beside them; one in another folder would not replace them, as the folders count as albums. */
function makeFolder() {
  for (const [index, path] of samples().entries()) {
    const bytes = readFileSync(path);
    const name = basename(path);
    photos.file(join(kindOf(path === samples().at(-1) ? samples()[0] : path), name), bytes);
    if (index < COPIES) {
      photos.file(join(kindOf(path), `heavier ${name}`), Buffer.concat([bytes, Buffer.alloc(bytes.length)]));
    }
  }
}

async function ask(path, body) {
  const response = await fetch(`${server.api}/v1/${path}`, body && { method: "POST",
    headers: { "content-type": "application/json", "if-match": "*" }, body: JSON.stringify(body) });
  assert.ok(response.ok, `${path}: ${response.status}`);
  return response.json();
}

before(async () => {
  makeFolder();
  server = await Server.start("--collections", kept.path);
  collection = await ask("collections", { name: "Samples", folder: photos.path });
  for (let isFinished = false; !isFinished;) {
    const { jobs } = await ask("jobs");
    isFinished = jobs.every(({ state }) => state === "done");
    await new Promise((resolve) => { setTimeout(resolve, 200); });
  }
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
  const [response] = await Promise.all([page.waitForResponse(/\/undo\b/), button(page, "edit.undo").click()]);
  assert.ok(response.ok(), `undo: ${response.status()}`);
}

/** The names in the archive that a button makes. */
async function archiveOf(page, key, nameOf = basename) {
  await page.evaluate(() => { delete window.showSaveFilePicker; });
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, key).click()]);
  return readArchive(await download.path()).map(({ name }) => nameOf(name));
}

async function assertGood(page, what) {
  await assertFits(page, what);
  await assertAccessible(page, what);
}

pageTest("duplicates are compared, decided by key and listed", at("duplicates"), {}, async (page) => {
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
  assert.deepEqual(await archiveOf(page, "edit.zip"), ["groups.csv", basename(path)]);
});

pageTest("a copy is not listed when the one that stays has gone meanwhile", at("duplicates"),
  { widths: [1440], tolerate: /status of 404/ }, async (page) => {
    const view = page.locator("ic-clean-up");
    await button(page, "cleanUp.acceptAll").click();
    await button(page, "cleanUp.accept").click();
    await view.locator("[data-section=duplicates]").getByText("0").waitFor();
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
  { tolerate: /status of 400/ }, async (page, width) => { // one file is not an image
    const view = page.locator("ic-search");
    const found = view.locator(".found");
    // Touch screens show this button only to a keyboard; first-run.test.mjs uses the viewer's.
    const findSimilar = () => (width < 600 ? view.locator(".find-like").first().dispatchEvent("click")
      : view.locator(".find-like").first().click());
    await found.getByText(plural("wall.images", count), { exact: true }).waitFor();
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
    await found.getByText(plural("wall.images", count), { exact: true }).waitFor();

    const colours = view.getByRole("group", { name: t("find.colour") }).getByRole("button");
    const colour = await colours.last().getAttribute("data-colour");
    await colours.last().click();
    await page.waitForURL(({ hash }) => hash.includes(`colour=${colour}`)); // a reload finds it there
    await page.reload();
    await view.locator(`[data-colour=${colour}][aria-pressed=true]`).click();
    await found.getByText(plural("wall.images", count), { exact: true }).waitFor();

    await page.evaluate(() => scrollTo(0, 0)); // On a phone, the colours are below the first screen.
    await dropFiles(page, view.locator(".find-status"), [kept.file("none.jpg", "no image")]);
    await view.getByText(t("error.title.refused")).waitFor();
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
    await page.waitForURL(/\/search\?like=\d+$/);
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
  await view.getByText(plural("edit.movedAway", count)).waitFor();
  await undo(page);
  await button(page, "edit.redo").waitFor();
  await eventually(async () => {
    const { total } = await ask(`collections/${collection.id}/groups`);
    assert.ok(total > 1, `${total} groups after undo`);
  });
});

pageTest("groups are sorted, and a selection goes from view to view and into an archive", at(""),
  { widths: [1440], tolerate: /status of 400/ }, async (page) => {
    const client = new Client(page);
    await client.adjust();
    await page.getByLabel(t("wall.order")).selectOption("name");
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
    await client.openView("map.title");
    await page.getByText(plural("edit.imagesSelected", groups[0].count)).waitFor();
    assert.equal((await archiveOf(page, "edit.download")).length, groups[0].count + 1);
    await button(page, "edit.clearSelection").click();

    await client.searchField.fill("heavier");
    await page.keyboard.press("Enter");
    await page.locator(".found").getByText(plural("find.alike", COPIES)).waitFor();
    await page.locator(".find-cell .tick").first().click({ force: true });
    await button(page, "find.filters").click();
    await page.locator("ic-search").getByLabel(t("lightbox.size")).selectOption({ index: 4 });
    await page.locator(".found").getByText(t("find.none")).waitFor();
    await page.getByRole("link", { name: t("themes.title") }).click();
    await page.locator(".card.has-selected .card-open").click();
    await client.view.locator(".selected").waitFor();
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

pageTest("an image that fits its group least is moved, or left", at("outliers"), {}, async (page) => {
  const view = page.locator("ic-outliers");
  const { groups: [group, other] } = await ask(`collections/${collection.id}/groups?members=100`);
  // A moved image counts as answered, so a merge misplaces this one.
  const decide = (decision) => ask(`collections/${collection.id}/decisions`, { kind: "gather", ...decision });
  await decide({ into: "new", text: titleOf(other), images: other.members.slice(1) });
  await decide({ group: group.id, groups: [other.id] });
  await page.reload();
  const card = view.locator(".doubt").first();
  await card.getByText(t("outliers.doubt", { group: titleOf(group), other: titleOf(other) })).waitFor();
  const name = await card.locator(".doubt-name").getAttribute("title");
  await assertGood(page, "outliers");

  await card.locator(".doubt-picture").focus();
  await page.keyboard.press("m");
  await view.getByText(plural("edit.moved", 1, { title: titleOf(other) })).waitFor();
  await view.getByTitle(name).waitFor({ state: "detached" });
  await undo(page);
  await view.getByTitle(name).waitFor();
  await card.getByRole("button", { name: t("outliers.move", { group: titleOf(other) }) }).focus();
  await page.keyboard.press("x");
  await view.getByTitle(name).waitFor({ state: "detached" });
  await undo(page);
  await view.getByTitle(name).waitFor();
  await card.getByRole("button", { name: t("outliers.fits") }).click();
  await view.getByTitle(name).waitFor({ state: "detached" });
  await page.reload();
  await view.getByRole("status").filter({ hasText: /./ }).waitFor();
  assert.equal(await view.getByTitle(name).count(), 0, "not asked again");
});

pageTest("images in a wrong folder are reviewed by keyboard and exported", at("labels"), {}, async (page) => {
  const view = page.locator("ic-labels");
  const misplaced = samples().at(-1);
  const words = t("labels.doubt", { label: kindOf(samples()[0]), likely: kindOf(misplaced) });
  const card = view.locator(".doubt", { hasText: words });
  await card.waitFor();
  await assertGood(page, "folders");
  const { examples } = await ask(`collections/${collection.id}/labels`);
  for (const label of [kindOf(samples()[0]), kindOf(misplaced)]) {
    const first = card.getByRole("button", { name: `${t("labels.typical", { label })}: 1` });
    assert.match(await first.locator("img").getAttribute("src"),
      new RegExp(`/images/${examples.find((one) => one.label === label).images[0]}/preview`));
  }
  const press = async (key) => {
    await card.locator(".doubt-picture").focus();
    await page.keyboard.press(key);
  };
  const chosen = (key, label) => card.getByRole("button", { name: t(key, { label }), pressed: true }).waitFor();
  await press("r");
  await chosen("labels.right", kindOf(samples()[0]));
  await press("w");
  await chosen("labels.wrong", kindOf(misplaced));
  await press("x");
  await chosen("labels.exclude");
  await page.reload();
  await chosen("labels.exclude");
  await press("c");
  await page.keyboard.type("<b>lamp");
  await page.keyboard.press("Enter");
  await chosen("labels.wrong", "<b>lamp");
  await page.reload();
  await chosen("labels.wrong", "<b>lamp");

  await button(page, "labels.export").click();
  await assertGood(page, "dataset export");
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "labels.changes").click()]);
  const target = `_b_lamp/${basename(misplaced)}`;
  assert.deepEqual(readFileSync(await download.path(), "utf8").split("\r\n").slice(1),
    [`${kindOf(samples()[0])}/${basename(misplaced)},,<b>lamp,${kindOf(samples()[0])},relabelled,,${target}`, ""]);
  const names = await archiveOf(page, "labels.folders", String);
  assert.equal(names.length, count);
  assert.ok(names.includes(target), names.join());
});

pageTest("a review of labels resumes at the first undecided image", at("labels"), { widths: [390] }, async (page) => {
  const { images } = await ask(`collections/${collection.id}/images?limit=9`);
  await page.route("**/labels?*", async (route) => {
    const found = await (await route.fetch()).json();
    const doubts = images.map(({ id, name }, i) => ({ ...found.doubts[0], image: id, path: name, excluded: false,
      decided: i === 6 || i === 8 ? null : found.doubts[0].label }));
    await route.fulfill({ json: { ...found, doubts } });
  });
  await page.reload();
  const focused = (index) => page.locator(".doubt:focus-within").getByTitle(images[index].name, { exact: true }).waitFor();
  await focused(6);
  await page.keyboard.press("r");
  await focused(8);
});
