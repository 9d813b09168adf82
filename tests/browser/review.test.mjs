// SPDX-License-Identifier: Apache-2.0
// "My groups" and the doubtful photos: from unlabelled photos to folders that sort new ones.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { after, before } from "node:test";

import { assertAccessible, assertFits, eventually, openPage, pageTest, WIDTHS } from "./support/browser.mjs";
import { Client, plural, t } from "./support/client.mjs";
import { samples, Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const KINDS = ["balloon", "candle", "clock", "mug"];
const FIRST_KINDS = KINDS.filter((kind) => kind !== "candle");
const scratch = new Scratch();
const kindOf = (path) => basename(path).split("-")[0];
let server;

async function ask(path, body) {
  const response = await fetch(`${server.api}/v1/${path}`, body && { method: "POST",
    headers: { "content-type": "application/json", "if-match": "*" }, body: JSON.stringify(body) });
  assert.ok(response.ok, `${path}: ${response.status}`);
  return response.json();
}

before(async () => {
  server = await Server.start();
});

after(async () => {
  assert.equal(await server?.stop(), 0);
  scratch.remove();
});

pageTest("groups become classes, which are reviewed and sort new photos", () => server.url,
  { tolerate: /status of 503/, widths: WIDTHS }, async (page, width) => {
    const folder = (name) => join(scratch.path, String(width), name);
    const add = (kinds) => samples().filter((path) => kinds.includes(kindOf(path))).forEach((path) =>
      scratch.file(`${width}/${path.endsWith("5.jpg") ? "new" : "photos"}/${basename(path)}`, readFileSync(path)));
    add(FIRST_KINDS);
    const { id } = await ask("collections", { name: `Samples ${width}`, folder: folder("photos") });
    await eventually(async () => assert.ok((await ask("jobs")).jobs.every(({ state }) => state === "done")));
    const client = new Client(page);
    const { keyboard } = page;
    const view = page.locator("ic-review");
    const images = async () => (await ask(`collections/${id}/images?grouping=2`)).images;
    const classes = async () => (await ask(`collections/${id}/review?grouping=2`)).classes;
    const sizes = async () => Object.fromEntries((await classes()).map(({ name, size }) => [name, size]));
    const ready = () => page.locator("ic-review[aria-busy=false]:not(:has([inert]))").waitFor();
    const press = (key) => ready().then(() => keyboard.press(key));
    const asked = () => ready().then(() => view.locator(".review-question").getAttribute("data-image")).then(Number);
    const openTab = (tab) => view.getByRole("button", { name: t(`review.tab.${tab}`) }).click().then(ready);
    const waitForConfirmed = (confirmed) => view.getByText(new RegExp(`\\b${t("review.confirmed", { confirmed, images: 16 })}`)).waitFor();
    const check = async (what) => {
      await assertFits(page, what);
      await (width < 600 && assertAccessible(page, what));
    };

    // Each width takes one of the two ways to "My groups".
    await page.goto(`${server.url}#/c/${id}`);
    if (width < 600) {
      await client.openTab("review");
      await client.button("mine.take").click();
      await client.button("mine.start").click();
    } else {
      await client.pickGrouping(t("mine.short"));
      await client.button("mine.start").click();
      await page.getByRole("link", { name: t("mine.review") }).click();
    }
    await view.getByText(t("review.of", { name: t("mine.title") })).waitFor();
    await asked();
    await check("a question");
    const groups = Object.fromEntries((await images()).map(({ name, group }) => [kindOf(name), group]));
    const openClass = async (kind) => {
      await view.getByRole("combobox").selectOption(String(groups[kind]));
      await ready();
    };
    await openTab("grid");
    for (const kind of FIRST_KINDS) {
      await openClass(kind);
      await view.locator("[aria-keyshortcuts=F2]").click();
      await client.giveName(`my ${kind}`);
      await view.locator("option:checked", { hasText: `my ${kind}` }).waitFor({ state: "attached" });
    }
    const sorted = Object.fromEntries(KINDS.map((kind) => [`my ${kind}`, 4]));

    // New photos fit no class. Two follow the move of the others, and one undo takes back both.
    add(["candle"]);
    await client.useSetting("kept.update");
    await page.locator(".kept-names").getByText(plural("wall.photos", 16)).waitFor();
    await page.goto(`${server.url}#/c/${id}?group=unclustered`);
    await client.waitForPhotos(4);
    const kinds = new Map((await images()).map((image) => [image.id, kindOf(image.name)]));
    for (const index of [0, 1]) {
      await client.photos.locator(".photo").nth(index).click({ modifiers: ["Control"] });
    }
    await keyboard.type("mwax\n");
    await client.dock.getByText(`${plural("edit.moved", 2, { title: "wax" })}. ${plural("review.followers", 2)}`).waitFor();
    await client.button("edit.show").click();
    await client.photos.getByText(t("wall.inGroup", { title: "wax" })).nth(1).waitFor();
    await keyboard.press("Control+z");
    await client.photos.getByText(t("wall.alone")).nth(1).waitFor();

    await client.openTab("review");
    await openTab("unsorted");
    await press("Enter");
    await client.giveName("my candle");
    await view.getByText(t("review.nothingHere")).waitFor();
    assert.deepEqual(await sizes(), sorted);

    // A class is split, and its parts are merged as a pair. So few photos suggest no pair by themselves.
    await openTab("grid");
    await openClass("clock");
    await client.button("review.split").click();
    await press("Enter");
    await client.giveName("dials");
    await view.locator("option", { hasText: "dials" }).waitFor({ state: "attached" });
    const pairs = [[groups.clock, (await classes()).find(({ name }) => name === "dials").id]];
    assert.equal(await view.getByRole("button", { name: t("review.tab.pairs") }).count(), 0, "an empty mode is shown");
    await page.route("**/review?*", async (route) => route.fulfill({ json: { ...await ask(`collections/${id}/review?grouping=2`), pairs } }));
    await openTab("grid");
    await openTab("pairs");
    await page.unroute("**/review?*");
    await check("a pair");
    await press("1");
    await eventually(async () => assert.deepEqual(await sizes(), sorted));

    // The image that is unticked in the grid is the next question, also after a reload.
    await openTab("grid");
    await page.waitForURL(/mode=grid/);
    await page.reload();
    await view.getByRole("button", { name: t("review.tab.grid"), pressed: true }).waitFor();
    await check("the grid");
    const doubted = Number(await view.locator("[data-key]").first().getAttribute("data-key"));
    await view.getByRole("checkbox").first().uncheck();
    await press("Enter");
    await waitForConfirmed(3);
    await page.reload();
    await openTab("images");
    assert.equal(await asked(), doubted);

    // A failed answer is reported, and its question returns.
    await page.route("**/decisions", (route) => route.fulfill({ status: 503, json: { detail: "No room." } }), { times: 1 });
    await press("1");
    await page.locator(".failures .notice", { hasText: t("error.title.busy") }).getByLabel(t("choose.dismiss")).click();
    await press("ArrowRight");
    assert.equal(await asked(), doubted);

    // Answers and their undo do not wait for the server, and reach it in order.
    const held = Promise.withResolvers();
    const requests = [];
    await page.route("**/decisions", (route) => held.promise.then(() => route.fallback()));
    page.on("request", (request) => requests.push(request));
    await press("1");
    const second = await asked();
    await press("0");
    await press("Backspace");
    assert.equal(await asked(), second);
    await keyboard.type(`my ${kinds.get(second)}\n`);
    const third = await asked();
    held.resolve();
    await waitForConfirmed(5);
    await eventually(async () => assert.deepEqual(requests.flatMap((request) => request.postDataJSON() ?? [])
      .map((sent) => [...sent.images, sent.follow]), [[doubted, true], [second, false], [second, true]]));
    assert.equal(await asked(), third);
    assert.ok(!requests.some((request) => request.url().includes("/groups")), "the collection was reloaded");

    await client.openTab("groups");
    const table = readFileSync(await client.exportTo("csv"), "utf8");
    assert.deepEqual([/,confirmed\r/g, /,1\r/g, /,0\r/g].map((end) => table.match(end).length), [1, 5, 11]);
    execFileSync("python3", ["-m", "zipfile", "-e", await client.exportTo("zip"), folder("classes")]);
    for (const examples of [folder("classes"), await client.exportTo("classifier")]) {
      const { clusters } = JSON.parse(execFileSync(process.env.ICA_TEST_PROGRAM,
        ["cluster", folder("new"), "--like", examples, "--format", "json"], { stdio: "pipe" }));
      assert.deepEqual(clusters.map(({ description, image_ids: ids }) => [description, ...ids.map(kindOf)]).sort(),
        KINDS.map((kind) => [`my ${kind}`, kind]));
    }

    // An empty class takes images, and the name of another class offers a merge.
    const mugs = [...kinds.keys()].filter((image) => kinds.get(image) === "mug");
    await ask(`collections/${id}/decisions`, { kind: "gather", grouping: 2, group: groups.clock, images: mugs });
    await page.reload();
    await client.card(groups.clock).locator(".card-open").click();
    await client.photos.locator(`[data-key="${mugs[0]}"]`).press("m");
    await keyboard.type("my mug\n");
    await client.dock.getByText(plural("edit.moved", 1, { title: "my mug" })).waitFor();
    await client.useInGroup("edit.rename");
    await keyboard.type("My mug\n");
    await client.button("edit.merge").click();
    await eventually(async () => assert.equal((await sizes())["my mug"], 8));

    await page.route("**/access", (route) => route.fulfill({ json: { role: "read" } }));
    await client.openTab("review");
    await page.reload();
    const unanswered = await asked();
    await keyboard.type("10a");
    assert.deepEqual([await asked(), await client.moveDialog.count()], [unanswered, 0]);
  });

pageTest("My groups start from folders or names, keep what is confirmed, and open on every device", () => server.url,
  { widths: [1440] }, async (page) => {
    const misfiled = "clock-1.jpg";
    for (const path of samples().filter((one) => KINDS.includes(kindOf(one)))) {
      scratch.file(`filed/${basename(path) === misfiled ? "mug" : kindOf(path)}/${basename(path)}`, readFileSync(path));
    }
    const { id } = await ask("collections", { name: "Filed", folder: join(scratch.path, "filed") });
    await eventually(async () => assert.ok((await ask("jobs")).jobs.every(({ state }) => state === "done")));
    const client = new Client(page);
    const view = page.locator("ic-review");
    const sizesOn = async (one) => Object.fromEntries((await one.groups()).map(({ title, count }) => [title, count]));

    await page.goto(`${server.url}#/c/${id}`);
    await client.pickGrouping(t("mine.short"));
    await page.getByRole("radio", { name: t("mine.from.folders") }).check();
    await client.button("mine.start").click();
    await client.waitForGrouping(t("mine.short"));
    await page.goto(`${server.url}#/c/${id}/review`);
    await view.getByText(t("review.of", { name: t("mine.title") })).waitFor();
    const { images } = await ask(`collections/${id}/images`);
    await view.locator(`[data-image="${images.find(({ name }) => name.endsWith(misfiled)).id}"]`).waitFor();
    await view.locator(".review-choice", { hasText: "clock" }).click();
    await view.getByText(t("review.done")).waitFor();
    await assertAccessible(page, "the end of the review");
    const folders = client.exportDialog.locator(".export-folder .move-title");
    await view.getByRole("button", { name: t("edit.export") }).click();
    await eventually(async () => assert.deepEqual((await folders.allTextContents()).sort(), KINDS));

    const other = await openPage(`${server.url}#/c/${id}`, { width: 360 });
    const phone = new Client(other);
    await phone.waitForGrouping(t("mine.short"));
    assert.deepEqual(await sizesOn(phone), Object.fromEntries(KINDS.map((kind) => [kind, 5])));

    // No name fits a clock, but the one that was confirmed stays in its group.
    await phone.button("mine.again").click();
    await other.getByLabel(t("mine.names")).fill("balloon, candle, mug");
    await other.keyboard.press("Enter");
    await eventually(async () => {
      const [, grouping] = /grouping=(\d+)/.exec(other.url());
      assert.notEqual(grouping, "2");
      const { classes } = await ask(`collections/${id}/review?grouping=${grouping}`);
      assert.equal(classes.find(({ name }) => name === "clock")?.confirmed, 1);
    });
    await other.finish();
  });

pageTest("two browsers review at once, and neither overrules the other in silence", () => server.url,
  { widths: [1440] }, async (page) => {
    samples().filter((one) => KINDS.includes(kindOf(one))).forEach((path) => scratch.file(`shared/${basename(path)}`, readFileSync(path)));
    const { id } = await ask("collections", { name: "Shared", folder: join(scratch.path, "shared") });
    await ask(`collections/${id}/groupings`, { settings: { classes_from: 1 } });
    await eventually(async () => assert.ok((await ask("jobs")).jobs.every(({ state }) => state === "done")));
    const view = page.locator("ic-review");
    const asked = () => page.locator("ic-review:not(:has([inert])) .review-question").getAttribute("data-image").then(Number);
    const inForce = async () => (await ask(`collections/${id}/decisions`)).decisions.filter(({ undone }) => !undone).length;
    const answerElsewhere = (image) => ask(`collections/${id}/decisions`, { kind: "gather", grouping: 2, into: "none", images: [image] });
    const conflict = page.locator(".failures .notice", { hasText: t("error.title.changed") }).getByLabel(t("choose.dismiss"));
    await page.goto(`${server.url}#/c/${id}`);
    await new Client(page).openTab("review");

    await asked();
    await view.locator(".review-choice").first().dblclick();
    await view.getByText(t("review.confirmed", { confirmed: 1, images: 20 })).waitFor();

    // Without its polls, the page learns of the other answer only when it sends its own.
    const second = await asked();
    await page.evaluate(() => Object.defineProperty(document, "visibilityState", { value: "hidden", configurable: true }));
    await answerElsewhere(second);
    await page.keyboard.press("1");
    await conflict.click();
    await page.keyboard.press("Backspace");
    await conflict.click();
    assert.deepEqual([await inForce(), await view.getByText(t("review.undone")).count()], [2, 0]);

    // An idle page follows.
    await page.evaluate(() => delete document.visibilityState);
    const third = await asked();
    await answerElsewhere(third);
    await view.getByText(t("review.confirmed", { confirmed: 3, images: 20 })).waitFor();
    await eventually(async () => assert.notEqual(await asked(), third));

    // After a reload, Undo has the collection's steps.
    await page.reload();
    await asked();
    await page.keyboard.press("Backspace");
    await view.getByText(t("edit.undone", { what: plural("edit.movedAway", 1) })).waitFor();
    assert.equal(await inForce(), 2);
  });
