// SPDX-License-Identifier: Apache-2.0
// Switching models from the page: a text model is installed from a mock hub, and the server then
// returns to the first model.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { basename, join } from "node:path";
import { after, before } from "node:test";

import { assertAccessible, assertFits, eventually, pageTest } from "./support/browser.mjs";
import { Client, plural, t } from "./support/client.mjs";
import { samples, Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const ROOT = new URL("../../", import.meta.url).pathname;
const MODELS = join(ROOT, "tests/data/models");
const SMALL = "dinov2-tiny";
const WORDS = "reads-words";
const N_PHOTOS = 5;
const scratch = new Scratch();
const photos = new Scratch();
let hub;
let server;
let collection;
let letGo; // releases the hub's last file
const isHeld = new Promise((resolve) => { letGo = resolve; });

/** A hub with a test model, which withholds the last file until the test releases it. */
async function openHub() {
  const there = join(scratch.path, "hub");
  const tiny = join(MODELS, "clip-tiny");
  execFileSync(process.env.ICA_TEST_PROGRAM, ["models", "add", join(tiny, "model.onnx"), "--text",
    join(tiny, "text.onnx"), "--tokenizer", join(ROOT, "tests/data/tokenizers/clip.json"), "--preset", "clip",
    "--name", WORDS, "--licence", "MIT", "--title", "Tiny CLIP", "--models-dir", there], { stdio: "ignore" });
  const manifest = JSON.parse(readFileSync(join(there, WORDS, "manifest.json"), "utf8"));
  hub = createServer(async ({ url }, response) => {
    if (url.endsWith(manifest.files.at(-1).name)) {
      await isHeld;
    }
    response.end(readFileSync(join(there, WORDS, basename(url))));
  });
  await new Promise((resolve) => { hub.listen(0, "127.0.0.1", resolve); });
  for (const file of manifest.files) {
    file.url = `http://127.0.0.1:${hub.address().port}/${file.name}`;
  }
  return manifest;
}

before(async () => {
  const data = join(scratch.path, "data");
  const store = join(scratch.path, "store");
  mkdirSync(join(data, "models"), { recursive: true });
  symlinkSync(join(ROOT, "data/concepts"), join(data, "concepts"));
  const manifest = await openHub();
  writeFileSync(join(data, "models", `${WORDS}.json`), JSON.stringify(manifest));
  cpSync(join(MODELS, SMALL), join(store, SMALL), { recursive: true });
  samples().slice(0, N_PHOTOS).forEach((path) => photos.file(basename(path), readFileSync(path)));
  server = await Server.start("--data-dir", data, "--models-dir", store, "--model", SMALL,
    "--describer", "none", "--collections", join(scratch.path, "kept"));
  const response = await fetch(`${server.api}/v1/collections`, { method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ name: "Samples", folder: photos.path }) });
  collection = await response.json();
});

after(async () => {
  assert.equal(await server?.stop(), 0);
  hub?.close();
  scratch.remove();
  photos.remove();
});

const modelInUse = async () => (await (await fetch(`${server.api}/v1/info`)).json()).model.name;

// Expected errors: the model has no text encoder, and the server is unreachable while it restarts.
const TOLERATED = /status of 400|ERR_CONNECTION_REFUSED|ERR_EMPTY_RESPONSE|ERR_CONNECTION_RESET|status of 503/;

pageTest("a model that reads words comes from the page", () => `${server.url}#/c/${collection.id}/search`,
  { widths: [360], tolerate: TOLERATED }, async (page) => {
    const view = page.locator("ic-search");
    const dialog = page.getByRole("dialog");
    await page.getByLabel(t("find.words")).fill("a red shoe");
    await view.getByRole("button", { name: t("models.get") }).click();
    await dialog.getByText(/MIT$/).waitFor();
    await assertFits(page, "the models");
    await assertAccessible(page, "the models");
    await dialog.getByRole("button", { name: `${t("models.download")}: Tiny CLIP` }).click();
    await dialog.getByRole("progressbar").waitFor();
    await dialog.getByText(/^Tiny CLIP: [1-9]/).waitFor(); // partial progress
    letGo();
    await view.locator(".found").getByText(plural("find.alike", N_PHOTOS)).waitFor();
    await eventually(async () => assert.equal(await modelInUse(), WORDS));
  });

pageTest("a model that is there is used again", () => server.url, { widths: [1440], tolerate: TOLERATED },
  async (page) => {
    const dialog = page.getByRole("dialog");
    const client = new Client(page);
    await client.useSetting("models.title");
    await dialog.getByRole("heading", { name: t("models.looks") }).waitFor();
    await dialog.getByRole("button", { name: new RegExp(`^${t("models.use")}: `) }).click();
    await dialog.waitFor({ state: "hidden" });
    await client.openSettings();
    await client.settings.getByTitle(SMALL).waitFor();
    await eventually(async () => assert.equal(await modelInUse(), SMALL));
  });
