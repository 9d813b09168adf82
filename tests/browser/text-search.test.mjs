// SPDX-License-Identifier: Apache-2.0
// Text search in a collection while SigLIP embeds it, and grouping by its embeddings. A tiny
// checkpoint stands in for SigLIP; where the ranking matters, the test plays the answers.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { after, before } from "node:test";

import { assertAccessible, assertFits, eventually, pageTest } from "./support/browser.mjs";
import { Client, plural, t } from "./support/client.mjs";
import { samples, Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const SIGLIP = "siglip-base-patch16-224";
const scratch = new Scratch();
let server;
let id;
let images;

const get = async (path) => (await fetch(`${server.api}/v1/collections/${id}${path}`)).json();
const at = (view) => () => `${server.url}#/c/${id}${view}`;

before(async () => {
  const [checkpoint, models] = ["checkpoint", "models"].map((name) => join(scratch.path, name));
  execFileSync("python3", ["-Bc", "import sys, tiny_checkpoint; tiny_checkpoint.write('siglip', sys.argv[1])", checkpoint],
    { cwd: new URL("../integration/", import.meta.url).pathname });
  execFileSync(process.env.ICA_TEST_PROGRAM, ["models", "add", checkpoint, "--name", SIGLIP, "--models-dir", models]);
  samples().slice(0, 10).forEach((path) => scratch.file(join("photos", basename(path)), readFileSync(path)));
  server = await Server.start("--models-dir", models);
  const made = await fetch(`${server.api}/v1/collections`, { method: "POST", headers: { "content-type": "application/json" },
    body: JSON.stringify({ name: "Samples", folder: join(scratch.path, "photos"), settings: { describer: "none" } }) });
  ({ id } = await made.json());
  await eventually(async () => assert.equal((await get("")).background.done, 10));
  ({ images } = await get("/images"));
});

after(async () => {
  assert.equal(await server?.stop(), 0);
  scratch.remove();
});

/** Answer text searches with what `played` has at that moment. */
async function play(page, played) {
  await page.route(/\/search\?.*text=/, (route) => route.fulfill({ json: { unknown_words: [], ...played,
    images: played.order.map((index) => ({ ...images[index], score: 0.5 })) } }));
}

async function untilShown(view, order) {
  const names = order.map((index) => images[index].name);
  await eventually(async () => assert.deepEqual(await view.locator(".find-cell .caption").allTextContents(), names));
}

pageTest("results improve by themselves, unless the reader works with them", at("/search"), {}, async (page) => {
  const view = page.locator("ic-search");
  const played = { order: [0, 1, 2], pending: 40 };
  await play(page, played);
  await page.getByLabel(t("find.words")).fill("a mug");
  await view.getByText(plural("find.pending", 40)).waitFor();
  await untilShown(view, [0, 1, 2]);

  Object.assign(played, { order: [2, 0], pending: 8 });
  await untilShown(view, [2, 0]);
  assert.ok(await page.getByLabel(t("find.words")).evaluate((input) => input === document.activeElement));

  await view.locator(".find-cell .tick").first().press("Space");
  Object.assign(played, { order: [3, 2], pending: 0 });
  const better = view.getByRole("button", { name: t("find.better") });
  await better.waitFor();
  await untilShown(view, [2, 0]);
  await assertFits(page, "better results");
  await assertAccessible(page, "better results");
  await better.click();
  await untilShown(view, [3, 2]);
  await eventually(async () => {
    assert.equal(await view.locator(".find-cell.selected .caption").textContent(), images[2].name);
    assert.equal(await view.locator(".find-pending").textContent(), "");
  });
});

pageTest("words typed while the view loads are searched", () => server.url, { widths: [1440] }, async (page) => {
  await play(page, { order: [1], pending: 0 });
  const firstList = Promise.withResolvers();
  await page.route(/\/images\?.*limit=500/, firstList.resolve); // It is never answered.
  await page.goto(at("/search")());
  await firstList.promise;
  await page.getByLabel(t("find.words")).fill("a mug");
  await untilShown(page.locator("ic-search"), [1]);
});

pageTest("progress, unknown words and an empty result are explained", at("/search"), {}, async (page) => {
  const view = page.locator("ic-search");
  const played = { order: [], pending: 5, unknown_words: ["zzyzx"] };
  const background = { model: SIGLIP, done: 4, total: 10, failed: 0 };
  await play(page, played);
  await page.route(`**/v1/collections/${id}`, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, json: { ...await response.json(), background } });
  });
  await page.getByLabel(t("find.words")).fill("zzyzx boat");
  await view.getByText(t("find.unknown", { words: "zzyzx" })).waitFor();
  await view.getByText(t("find.emptyYet", { words: "zzyzx boat" })).waitFor();
  await view.getByRole("progressbar", { name: t("find.background", background) }).waitFor();
  await assertFits(page, "an empty result");
  await assertAccessible(page, "an empty result");

  played.pending = 0;
  await view.getByText(t("find.empty", { words: "zzyzx boat" })).waitFor();
  played.order = [4];
  background.done = 10;
  await untilShown(view, [4]);
  await view.getByRole("progressbar").waitFor({ state: "hidden" });
  await page.unrouteAll({ behavior: "wait" });
});

pageTest("a grouping by another model can be taken back", at(""), { widths: [1440] }, async (page) => {
  const settings = async () => (await get("")).groupings.find(({ due }) => !due)?.settings;
  await fetch(`${server.api}/v1/collections/${id}/groupings/1`, { method: "PATCH",
    headers: { "content-type": "application/json", "if-match": "*" },
    body: JSON.stringify({ settings: { describer: "none", embeddings: SIGLIP } }) });
  await eventually(async () => assert.equal((await settings())?.embeddings, SIGLIP));
  await page.reload();
  await page.locator("ic-results:visible").waitFor();
  await new Client(page).useSetting("kept.regroupDefault");
  await eventually(async () => assert.deepEqual(await settings(), { describer: "none" }));
});
