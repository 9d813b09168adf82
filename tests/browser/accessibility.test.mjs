// SPDX-License-Identifier: Apache-2.0
// WCAG 2.2 AA in every state of the page, both schemes; reflow, large text, reduced motion.

import assert from "node:assert/strict";
import { after, before, beforeEach } from "node:test";

import { assertAccessible, assertFits, pageTest, WIDTHS } from "./support/browser.mjs";
import { Client, t } from "./support/client.mjs";
import { samples, Scratch } from "./support/images.mjs";
import { Proxy } from "./support/proxy.mjs";
import { Server } from "./support/server.mjs";

const scratch = new Scratch();
let server;
let proxy;

before(async () => {
  server = await Server.start("--max-images", 40);
  proxy = await Proxy.start(server);
});
beforeEach(() => { proxy.fault = {}; });
after(async () => {
  scratch.remove();
  await proxy?.stop();
  assert.equal(await server?.stop(), 0);
});

const broken = () => scratch.file("broken.jpg", "no image");

/** Visit every state of choosing and working; `check` is called in each. */
async function visitChoosing(client, page, check) {
  await check("empty");
  await client.startByHand();
  await client.fileInput.setInputFiles([...samples(), broken(), scratch.file("notes.txt", "x")]);
  await client.waitForChosen(samples().length + 1);
  await client.waitForPictures();
  await check("chosen, with notices");
  await client.inSettings(async (settings) => {
    await settings.getByLabel(t("choose.option.strategy.label")).selectOption("hdbscan");
    await check("settings, with options");
    await settings.getByLabel(t("choose.option.strategy.label")).selectOption("auto");
  });
}

async function visitWorking(client, page, check) {
  proxy.fault = { stallRequestAfter: 10_000 };
  await client.start();
  await client.button("work.cancel").waitFor();
  await check("working");
  await client.button("work.cancel").click();
  proxy.fault = { cutRequestAfter: 10_000 };
  await client.start();
  await client.button("work.again").waitFor();
  await check("failed");
  proxy.fault = {};
  await client.button("work.again").click();
  await client.waitForResults();
}

/** Visit every state of the results. */
async function visitResults(client, page, check) {
  await client.waitForPictures("ic-results");
  await check("wall");
  await client.inSettings(() => check("settings of a result"));
  await client.previewExport("zip");
  await client.exportDialog.locator(".export-folder").first().waitFor();
  await check("export of folders");
  await page.keyboard.press("Escape");
  const [first, second] = await client.groups();
  for (const { key } of [first, second]) {
    await client.select(key);
  }
  await check("two groups selected");
  await client.button("edit.clearSelection").click();
  await client.openGroup(0);
  await client.waitForPictures("ic-cluster-view");
  await check("group");
  await client.photos.locator("[data-key]").first().click();
  await client.lightbox.waitFor();
  await check("lightbox");
  await page.keyboard.press("m");
  await client.moveDialog.waitFor();
  await check("move dialog");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Escape");
  await page.keyboard.press("?");
  await page.locator("dialog.sheet[open]").waitFor();
  await check("keys");
}

const NETWORK = { tolerate: /ERR_|Failed to load resource/ };

/** What reflow is tried with: WCAG's 320 px, 200 % of zoom, text twice as large. */
const VIEWS = [
  { name: "320 px", width: 320, height: 640 },
  { name: "1280 px at 200 %", width: 640, height: 400 },
  { name: "text twice as large", width: 1280, height: 800, fontSize: "200%" },
];

/** Nothing is wider than the page in any view; the page is then as it was. */
async function assertReflows(page, what) {
  const usual = page.viewportSize();
  const setTextSize = (size) => page.evaluate((value) => { document.documentElement.style.fontSize = value; }, size);
  for (const { name, fontSize = "", ...view } of VIEWS) {
    await page.setViewportSize(view);
    await setTextSize(fontSize);
    await assertFits(page, `${what}, ${name}`);
  }
  await setTextSize("");
  await page.setViewportSize(usual);
}

pageTest("axe finds nothing, and nothing is wider than the page", () => proxy.url,
  { ...NETWORK, widths: WIDTHS }, async (page, width) => {
  const client = new Client(page);
  const check = async (what) => {
    await assertAccessible(page, what);
    if (width === 1440) {
      await assertReflows(page, what);
    }
  };
  await visitChoosing(client, page, check);
  await visitWorking(client, page, check);
  await visitResults(client, page, check);
});

pageTest("nothing moves for those who want it still", () => proxy.url,
  { reducedMotion: "reduce", widths: [1440] }, async (page) => {
    const client = new Client(page);
    const moving = () => page.evaluate(() => document.getAnimations()
      .filter(({ playState, effect }) => playState === "running"
        && effect.getComputedTiming().duration > 100).length);
    await client.choose(samples());
    proxy.fault = { pauseServerAt: /"embedded":/ };
    await client.start();
    await client.waitForStage("embedding");
    assert.equal(await moving(), 0);
    server.resume();
    await client.waitForResults();
    await client.setLevel(0);
    assert.equal(await moving(), 0);
  });
