// SPDX-License-Identifier: Apache-2.0
// Cleaning up a camera roll by keyboard: duplicates, bursts and bad shots, and taking it back.

import assert from "node:assert/strict";
import { readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { after, before } from "node:test";

import { assertAccessible, assertFits, eventually, pageTest } from "./support/browser.mjs";
import { Client, plural, t } from "./support/client.mjs";
import { writeCameraRoll } from "./support/camera-roll.mjs";
import { Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const photos = new Scratch();
const kept = new Scratch();
const elsewhere = new Scratch();
let server;
let collection;
let roll;

async function ask(path, body, method = "POST") {
  const response = await fetch(`${server.api}/v1/${path}`, body && { method,
    headers: { "content-type": "application/json", "if-match": "*" }, body: JSON.stringify(body) });
  assert.ok(response.ok, `${path}: ${response.status}`);
  return response.json();
}

before(async () => {
  roll = writeCameraRoll(photos.path);
  server = new Server(["--collections", kept.path]);
  server.environment = { XDG_DATA_HOME: join(elsewhere.path, "data"), XDG_CURRENT_DESKTOP: "GNOME" };
  await server.start();
  collection = await ask("collections", { name: "Roll", folder: photos.path });
  while ((await ask("jobs")).jobs.some(({ state }) => state !== "done")) {
    await new Promise((resolve) => { setTimeout(resolve, 200); });
  }
});

after(async () => {
  assert.equal(await server?.stop(), 0);
  photos.remove();
  kept.remove();
  elsewhere.remove();
});

pageTest("a camera roll is cleaned up by keyboard", () => `${server.url}#/c/${collection.id}/clean-up`, {}, async (page) => {
  const client = new Client(page);
  const files = readdirSync(photos.path);
  const view = page.locator("ic-clean-up");
  const card = (name) => view.locator(".copy", { hasText: name });
  const setAside = (count) => view.locator(".view-lead b").getByText(new RegExp(`^${count} `)).waitFor();
  const assertGood = async (what) => {
    await assertFits(page, what);
    await assertAccessible(page, what);
  };

  const assertQueues = (counts) => eventually(async () => assert.deepEqual(
    await view.locator(".queues button:not([data-section=doubtful])").allTextContents(),
    Object.entries(counts).map(([queue, count]) => `${t(`review.queues.${queue}`)} ${count}`)));
  const done = view.getByRole("heading", { name: t("review.done") });

  await card(roll.copy).waitFor();
  await assertQueues({ duplicates: 1, bursts: 1, bad_shots: 3 });
  await card(roll.original).getByText(t("copies.suggested", { why: t("cleanUp.identical") })).waitFor();
  await page.keyboard.press("Enter");
  await setAside(1);
  await assertQueues({ bursts: 1, bad_shots: 3 });

  await card(roll.burst_blurred).waitFor();
  await view.locator(".copy.stays").getByText(t("copies.suggested", { why: t("cleanUp.merits.sharpness") })).waitFor();
  await eventually(async () => {
    assert.equal(await view.locator(".copy").count(), roll.burst.length);
    assert.equal(await card(roll.burst_blurred).getByRole("checkbox").isChecked(), false);
  });
  await assertGood("a burst");
  await page.keyboard.press(await card(roll.burst_blurred).locator("kbd").textContent()); // keep it too
  await page.keyboard.press("Enter");
  await setAside(2);

  await card(roll.blurred).waitFor();
  await assertGood("a bad shot");
  await page.keyboard.press("k"); // this is fine
  await card(roll.dark).waitFor();
  await assertQueues({ bad_shots: 2 });
  assert.equal(await done.count(), 0);
  await page.keyboard.press("a");
  await page.getByRole("dialog").waitFor();
  await assertGood("the confirmation");
  await page.getByRole("dialog").getByText(t("cleanUp.noneCertain")).waitFor();
  await page.getByRole("dialog").getByRole("checkbox", { checked: false }).press("Space");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await setAside(4); // the dark and the black photo
  await assertQueues({});
  await done.waitFor();
  await assertGood("the end");

  await page.keyboard.press("f");
  await page.getByRole("dialog").getByRole("button", { name: t("cleanUp.toFolder") }).waitFor();
  await assertGood("how to free the space");

  await page.reload();
  await client.openTab("groups");
  await page.getByRole("button", { name: "4 set aside" }).click(); // the groups say where the missing photos are
  await setAside(4);
  await page.reload();
  await setAside(4);
  for (const [count, name] of [[2, roll.dark], [2, roll.blurred], [1, roll.burst_blurred], [0, roll.copy]]) {
    await ask(`collections/${collection.id}`, { name: `Roll before ${name}` }, "PATCH"); // raises the revision, as a job does
    await page.keyboard.press("u");
    await card(name).waitFor();
    await setAside(count);
  }
  await assertQueues({ duplicates: 1, bursts: 1, bad_shots: 3 });
  assert.equal(await done.count(), 0);
  await eventually(async () => {
    const { groups } = await ask(`collections/${collection.id}/groups?hidden=true`);
    assert.deepEqual(groups.filter(({ hidden }) => hidden), []);
  });
  assert.deepEqual(readdirSync(photos.path), files);
});

pageTest("set-aside photos are moved to a folder or the bin, and back", () => `${server.url}#/c/${collection.id}/clean-up`,
  { widths: [390] }, async (page) => {
    const files = readdirSync(photos.path);
    const target = join(elsewhere.path, t("cleanUp.fileName"));
    const told = (key, values) => page.locator("ic-clean-up").getByText(plural(`cleanUp.${key}`, 1, values)).waitFor();
    const choose = async (name) => {
      await page.getByRole("button", { name: t("cleanUp.free") }).click();
      await page.getByRole("dialog").getByRole("button", { name }).click();
    };
    const browseTo = async (folder) => {
      const field = page.getByRole("textbox", { name: t("kept.folderPath") });
      await page.locator(".folders .move-row").first().waitFor();
      await field.fill(folder);
      await page.locator(".folders .primary").click();
    };
    await page.locator(".copy", { hasText: roll.copy }).waitFor();
    await page.keyboard.press("Enter");
    await page.locator(".view-lead b").getByText(/^1 /).waitFor();

    await choose(t("cleanUp.toFolder"));
    await browseTo(elsewhere.path);
    await told("movedToFolder", { folder: target });
    assert.ok(readdirSync(target).includes(roll.copy) && !readdirSync(photos.path).includes(roll.copy));
    await page.reload();
    await choose(plural("cleanUp.backFromFolder", 1, { folder: target }));
    await told("movedBack");
    assert.deepEqual(readdirSync(photos.path), files);

    await page.locator(".view-lead b").getByText(/^1 /).waitFor();
    await choose(t("cleanUp.toBin"));
    await told("movedToBin");
    assert.equal(readdirSync(photos.path).length, files.length - 1);
    await page.getByRole("button", { name: t("cleanUp.moveBack"), exact: true }).click();
    await told("movedBack");
    assert.deepEqual(readdirSync(photos.path), files);

    const undo = () => page.locator("ic-clean-up").getByRole("button", { name: t("edit.undo") }).click();
    await choose(t("cleanUp.toBin"));
    await told("movedToBin");
    await undo();
    await page.locator(".view-lead b").getByText(/^0 /).waitFor();
    await page.locator(".copy", { hasText: roll.copy }).waitFor();
    assert.deepEqual(readdirSync(photos.path), files);

    await page.keyboard.press("Enter");
    await page.locator(".view-lead b").getByText(/^1 /).waitFor();
    await choose(t("cleanUp.toBin"));
    await told("movedToBin");
    await page.route("**/clean-up/review", (route) => route.fulfill({ json: { questions: [], suggested: [], removable: [] } }));
    await page.getByRole("link", { name: t("tabs.review") }).click();
    await page.locator("[data-section=aside]").click(); // No queue is left that leads there.
    await page.getByRole("button", { name: t("cleanUp.free") }).click();
    await page.getByRole("button", { name: plural("cleanUp.backFromBin", 1) }).waitFor();
    await page.keyboard.press("Escape");

    rmSync(join(elsewhere.path, "data", "Trash"), { recursive: true });
    await undo();
    const failure = page.locator(".failures .notice");
    await failure.getByText(`${plural("cleanUp.notBack", 1)} ${roll.copy}: ${t("error.reason.lost")}`).waitFor();
    await assertFits(page, "a failure");
    assert.equal(await page.locator(".success:visible").count(), 0);
    await failure.getByLabel(t("choose.dismiss")).click();

    await page.route("**/v1/session", (route) => route.fulfill({ json: { needs_key: false, name: "anna", rights: "write" } }));
    await ask(`collections/${collection.id}/decisions`, { kind: "cull", images: [1], instead: [0] });
    await page.reload();
    await page.getByRole("button", { name: t("cleanUp.free") }).click();
    await page.getByRole("dialog").getByText("--move-to").waitFor();
  });
