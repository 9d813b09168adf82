// SPDX-License-Identifier: Apache-2.0
// The People view with the real face models: on, name, merge, undo, export, off.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before } from "node:test";

import { Client } from "../../clients/javascript/image-cluster-ai.js";
import { readArchive } from "./support/archive.mjs";
import { assertAccessible, assertFits, eventually, pageTest } from "./support/browser.mjs";
import { Client as Page, plural, t } from "./support/client.mjs";
import { Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const MODELS = process.env.ICA_TEST_FACES ?? join(process.env.ICA_TEST_PHOTOS ?? "", "models", "faces");
const scratch = new Scratch();
let server;

before(async () => {
  if (existsSync(MODELS)) {
    execFileSync(process.env.ICA_TEST_PROGRAM, ["models", "add", MODELS, "--models-dir", scratch.path]);
  }
  server = await Server.start("--models-dir", scratch.path);
  const roll = await new Client(server.api).openCollection("Roll");
  await roll.add(["tight.jpg", "close-up.jpg", "pair.jpg"]
    .map((name) => ({ name, data: readFileSync(new URL(`../data/faces/${name}`, import.meta.url)) })));
});
after(async () => {
  assert.equal(await server?.stop(), 0);
  scratch.remove();
});

pageTest("people are found, corrected and forgotten", () => server.url, { tolerate: /status of 412/ }, async (page, _, context) => {
  if (!existsSync(MODELS)) {
    context.skip("no face models at ICA_TEST_FACES");
    return;
  }
  const press = (name) => page.getByRole("button", { name, exact: true }).first().click();
  const client = new Page(page);
  const openPeople = async () => {
    await client.openTab("groups");
    await client.wall.waitFor();
    await client.pickGrouping(t("people.title"));
  };
  const assertNames = (wanted) => eventually(async () => assert.deepEqual(await page.locator(".person-name").allTextContents(), wanted));
  const check = async (what) => {
    await assertFits(page, what);
    await assertAccessible(page, what);
  };
  const name = async (text) => {
    await press(t("people.addName"));
    await page.locator(".rename").fill(text);
    await page.keyboard.press("Enter");
  };

  await page.getByRole("link", { name: "Roll" }).click();
  await openPeople();
  await press(t("people.on"));
  await page.getByText(plural("people.count", 2)).waitFor();
  let attempts = 0;
  await page.route(/\/decisions$/, async (route) => { // Another user's edit overtakes each of the page's, which is sent again.
    if (route.request().method() === "POST" && attempts++ % 2 === 0) {
      const { ok } = await fetch(route.request().url(), { method: "POST",
        headers: { "content-type": "application/json", "if-match": "*" },
        body: JSON.stringify({ kind: "favourite", images: [1], on: true }) });
      assert.ok(ok);
    }
    await route.continue();
  });
  await name("Eileen");
  await assertNames(["Eileen", t("people.addName")]);
  await name("Eileen");
  await assertNames(["Eileen"]);
  await press(t("edit.undo"));
  await name("<b>Grace");
  await assertNames(["Eileen", "<b>Grace"]);
  await check("the people");

  await page.getByRole("link", { name: "Eileen" }).click();
  await client.act("edit.export", page.locator(".view-head"));
  await client.pickKind("zip");
  const archive = readArchive(await client.download(() => client.confirmExport()));
  assert.deepEqual([...new Set(JSON.stringify(archive).match(/[\w-]+\.jpg/g))].sort(), ["pair.jpg", "tight.jpg"]);
  await check("a person");
  await page.getByRole("option", { name: "pair.jpg" }).click();
  await eventually(async () => assert.deepEqual((await page.locator(".details-people a").allTextContents()).sort(), ["<b>Grace", "Eileen"]));
  await page.keyboard.press("Escape");
  await page.getByRole("option", { name: "pair.jpg" }).click({ modifiers: ["Control"] });
  await press(t("people.remove"));
  await page.locator(".person-head").getByText(plural("wall.photos", 1)).waitFor();

  await openPeople();
  await press(t("people.options"));
  await page.getByRole("menuitem", { name: t("people.off") }).click();
  await press(t("people.delete"));
  await page.getByText(t("people.offer")).waitFor();
  await check("the offer");
});
