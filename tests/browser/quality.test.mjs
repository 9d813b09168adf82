// SPDX-License-Identifier: Apache-2.0
// Quality flags in the search's filters and in Review.

import assert from "node:assert/strict";
import { after, before } from "node:test";

import { assertAccessible, assertFits, eventually, pageTest } from "./support/browser.mjs";
import { writeCameraRoll } from "./support/camera-roll.mjs";
import { t } from "./support/client.mjs";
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

pageTest("a collection is filtered by a flag", () => `${server.url}#/c/${collection.id}/search?name=IMG`, {},
  async (page) => {
    await page.getByRole("combobox", { name: t("cleanUp.faults") }).selectOption("dark");
    await page.locator('ic-search [aria-setsize="1"]').waitFor();
    await page.getByRole("checkbox", { name: t("find.select", { name: roll.dark }) }).waitFor({ state: "attached" });
    await assertFits(page, "quality-filter");
    await assertAccessible(page, "quality-filter");
  });

pageTest("a blank photo is among the bad shots, with its flag", () => `${server.url}#/c/${collection.id}/review`, { widths: [1440] },
  async (page) => {
    await page.locator(".queues [data-section=bad_shots]").click();
    await page.locator(".clean-up-strip button").last().click();
    await eventually(async () => {
      const shot = await page.locator(".copy").innerText();
      assert.ok(shot.includes(roll.black) && shot.includes(t("cleanUp.flags.blank")), shot);
    });
    await assertFits(page, "quality-review");
  });
