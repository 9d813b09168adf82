// SPDX-License-Identifier: Apache-2.0
// Saving a result changes nothing that the reader sees, at once or after the server's background work.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before } from "node:test";

import { eventually, pageTest } from "./support/browser.mjs";
import { writeCameraRoll } from "./support/camera-roll.mjs";
import { Client, t } from "./support/client.mjs";
import { samples, Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const scratch = new Scratch();
const ONE_WIDTH = { widths: [1440] };
let dated;
let server;

const url = () => `${server.url}#/`;
const get = async (path) => (await fetch(`${server.api}/v1/${path}`)).json();

// A tiny checkpoint stands in for SigLIP, so that there is a background pass.
before(async () => {
  const [checkpoint, models] = ["checkpoint", "models"].map((name) => join(scratch.path, name));
  execFileSync("python3", ["-Bc", "import sys, tiny_checkpoint; tiny_checkpoint.write('siglip', sys.argv[1])", checkpoint],
    { cwd: new URL("../integration/", import.meta.url).pathname });
  execFileSync(process.env.ICA_TEST_PROGRAM,
    ["models", "add", checkpoint, "--name", "siglip-base-patch16-224", "--models-dir", models]);
  dated = Object.keys(writeCameraRoll(scratch.path).photos).slice(0, 24).map((name) => join(scratch.path, name));
  server = await Server.start("--models-dir", models);
});

after(async () => {
  assert.equal(await server?.stop(), 0);
  scratch.remove();
});

async function shownBy(client) {
  const { clusters, reason } = JSON.parse(readFileSync(await client.exportTo("json"), "utf8"));
  return {
    groups: clusters.filter(({ unclustered, size }) => !unclustered && size > 1)
      .map(({ description, theme, image_ids: ids }) => [description.toLowerCase(), theme ?? null, ids.toSorted()]),
    slider: await client.slider.evaluate(({ value, min, max }) => (value - min) / Math.max(1, max - min)),
    count: await client.slider.getAttribute("aria-valuetext"),
    reason,
  };
}

/** Save, compare at once and after all work, and return the kinds of the collection's decisions. */
async function saveAndCompare(client, changes = {}) {
  const expected = { ...await shownBy(client), ...changes };
  await client.button("kept.keepThis").click();
  await client.button("kept.keep").click();
  await client.page.locator("ic-collection ic-cluster-wall").waitFor();
  assert.deepEqual({ ...await shownBy(client), ...changes }, expected);
  const path = `collections/${/#\/c\/(\w+)/.exec(client.page.url())[1]}`;
  await eventually(async () => {
    const { background, images } = await get(path);
    assert.equal(background.done, images);
    assert.deepEqual((await get("jobs")).jobs.filter(({ state }) => state !== "done"), []);
  });
  await client.page.reload();
  await client.waitForResults();
  assert.deepEqual({ ...await shownBy(client), ...changes }, expected);
  return (await get(`${path}/decisions`)).decisions.map(({ kind }) => kind);
}

pageTest("themes are saved as they are", url, ONE_WIDTH, async (page) => {
  const client = new Client(page);
  await client.choose(samples());
  await client.inSettings((settings) => settings.getByLabel(t("choose.option.themes.label"), { exact: true }).selectOption("on"));
  await client.startAndWait();
  assert.ok(client.answer.themes.length > 0);
  assert.deepEqual(await saveAndCompare(client), []);
});

pageTest("a moved slider stays where it is, and still leads back", url, ONE_WIDTH, async (page) => {
  const client = new Client(page);
  await client.cluster(samples(3));
  const [suggested, { length }] = [Number(await client.slider.inputValue()), await client.groups()];
  await client.setLevel(suggested - 2);
  assert.deepEqual(await saveAndCompare(client), []);
  await client.setLevel(suggested);
  await client.waitForCards(length);
});

for (const [what, criterion] of [["events", "byEvent.title"], ["categories", "groupBy.aspect.colour"]]) {
  pageTest(`${what} are saved as they are`, url, ONE_WIDTH, async (page) => {
    const client = new Client(page);
    await client.cluster(dated);
    await client.groupBy(t(criterion));
    assert.deepEqual(await saveAndCompare(client), []);
  });
}

pageTest("only the reader's own edits become decisions", url, ONE_WIDTH, async (page) => {
  const client = new Client(page);
  await client.cluster(samples(3));
  const [first, second] = await client.groups();
  await client.rename(first.key, "Mine");
  await client.merge([first.key, second.key]);
  let renames = 0; // Like background work, each raises the revision just before the page's own change.
  await page.route(/\/(groupings\/\d+|decisions)$/, async (route) => {
    if (route.request().method() !== "GET") {
      await fetch(/.*\/collections\/\w+/.exec(route.request().url())[0], { method: "PATCH",
        headers: { "if-match": "*", "content-type": "application/json" }, body: JSON.stringify({ name: `Name ${renames++}` }) });
    }
    await route.continue();
  });
  assert.deepEqual(await saveAndCompare(client, { reason: "is worded differently" }), ["name", "gather"]);
});

pageTest("a name that no group has at the slider's stop is saved too", url, ONE_WIDTH, async (page) => {
  const client = new Client(page);
  await client.cluster(samples(3));
  const suggested = Number(await client.slider.inputValue());
  await client.setLevel(suggested - 1);
  const [joined] = await client.groups();
  await client.rename(joined.key, "Both");
  await client.setLevel(0);
  assert.deepEqual(await saveAndCompare(client), ["name"]);
  await client.setLevel(suggested - 1);
  await client.cards.getByText("Both", { exact: true }).waitFor();
});

pageTest("files that cannot be stored are named, and a retry makes no second collection", url,
  { ...ONE_WIDTH, tolerate: /ERR_FAILED/ }, async (page) => {
    const client = new Client(page);
    const [first, second, ...photos] = samples(1).slice(0, 5);
    const info = await get("info");
    const limit = info.limits.max_file_bytes;
    const padded = (name, path, size) => scratch.file(name, Buffer.concat([readFileSync(path)], size));
    // The page believes in a higher limit, so that it is the server that refuses large.jpg.
    await page.route("**/v1/info", (route) => route.fulfill({ json: { ...info, limits: { ...info.limits, max_file_bytes: limit + 1 } } }));
    await page.reload();
    await client.cluster([...photos, padded("large.jpg", first, limit + 1), padded("huge.jpg", second, limit + 2)]);
    const count = async () => (await get("collections")).collections.length;
    const before = await count();
    await client.button("kept.keepThis").click();
    const dialog = page.getByRole("dialog");
    await dialog.getByText(/^4 photos/).waitFor();
    await dialog.getByText(/^huge\.jpg is larger/).waitFor();

    await page.route("**/v1/collections", async (route) => { // The server acts, and its answer is lost.
      await route.fetch();
      await route.abort();
    });
    await client.button("kept.keep").click();
    await dialog.getByRole("alert").getByText(t("error.text.connection")).waitFor();
    await page.unroute("**/v1/collections");
    await dialog.getByLabel(t("kept.name")).fill("Second try");
    await client.button("kept.keep").click();
    await page.locator(".failures").getByText(/large\.jpg: .*large/).waitFor();
    assert.equal(await count(), before + 1);
  });
