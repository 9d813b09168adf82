// SPDX-License-Identifier: Apache-2.0
// A new user's way to their photos, and the limits of the folder browser.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { after, test } from "node:test";

import { assertAccessible, assertFits, eventually, openPage, WIDTHS } from "./support/browser.mjs";
import { Client, plural, t } from "./support/client.mjs";
import { samples, Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const FIRST_PHOTO_PX = 160;
const ODD_NAME = "<b>Été & 100% #1";
const home = new Scratch();
const pictures = join(home.path, "Pictures");
const copy = (files, folder) => files.forEach((file) => cpSync(file, join(home.path, folder, basename(file))));
copy(samples(), "Pictures/Things");
after(() => home.remove());

let servers = 0;

/** A page of a server that has no collections yet. */
async function start(context, { flags = [], environment, ...options } = {}) {
  const server = new Server(["--collections", join(home.path, `.store-${++servers}`), ...flags]);
  server.environment = { HOME: home.path, XDG_CONFIG_HOME: "", ...environment };
  await server.start();
  context.after(async () => assert.equal(await server.stop(), 0));
  const page = await openPage(server.url, options);
  return { server, page, client: new Client(page) };
}

async function assertPhotosFirst(page, selector) {
  await eventually(async () => assert.ok((await page.locator(selector).first().boundingBox()).y <= FIRST_PHOTO_PX, selector));
  assert.doesNotMatch(await page.locator("body").innerText(), /%|siglip|efficientnet/i);
  await assertFits(page, selector);
}

for (const width of WIDTHS) {
  test(`three clicks lead from the first page to a search of Pictures (${width} px)`, async (context) => {
    const { server, page, client } = await start(context, { width });
    await page.getByRole("heading", { name: t("choose.try") }).waitFor();
    await client.button("kept.ownFolder").click();
    await page.getByRole("button", { name: `Things ${plural("wall.photos", samples().length)}` }).waitFor();
    await assertAccessible(page, "the folder browser");
    await client.button("folders.choose", { name: "Pictures" }).click();
    await assertPhotosFirst(page, ".card");
    await client.searchField.click();
    await page.getByRole("option", { name: (await client.groups())[0].title }).waitFor();
    await page.keyboard.type("mug\n");
    await assertPhotosFirst(page, ".find-cell");

    await page.locator(".find-cell .picture").first().click();
    await client.button("lightbox.next").click();
    const [download] = await Promise.all([page.waitForEvent("download"), client.act("lightbox.download", client.lightbox)]);
    assert.match(download.suggestedFilename(), /^mug/);
    assert.deepEqual(readFileSync(await download.path()), readFileSync(join(pictures, "Things", download.suggestedFilename())));
    await client.act("find.moreLikeThis", client.lightbox);
    await page.locator(".likeness", { hasText: download.suggestedFilename() }).waitFor();

    await page.goto("about:blank");
    await page.goto(server.url); // A returning user lands in the collection.
    await client.cards.first().waitFor();
    const { title } = (await client.groups()).at(-1);
    await client.searchField.fill(title.slice(0, -1).toUpperCase());
    await client.searchField.press("ArrowDown");
    await client.searchField.press("Enter");
    await client.view.getByRole("heading", { name: title }).waitFor();

    await page.getByRole("link", { name: t("kept.all") }).click();
    await client.button("choose.files").waitFor();
    await page.reload();
    await client.button("kept.ownFolder").click();
    await client.button("folders.choose", { name: "Pictures" }).click();
    await client.cards.first().waitFor();
    const { collections } = await (await fetch(`${server.api}/v1/collections`)).json();
    assert.equal(collections.length, 1, "a folder is added once");
    await page.finish();
  });
}

test("photos, progress and time left show during the first import", async (context) => {
  const { page, client } = await start(context);
  let isImporting = true;
  let done = 0;
  /** Thirty photos are imported too quickly to watch, so the answers are held at that stage. */
  const hold = (pattern, change) => page.route(pattern, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, ...(isImporting && { json: change(await response.json()) }) });
  });
  const running = (job) => ({ ...job, state: "running", stage: "embedding", done: ++done, total: 900 });
  await hold(/v1\/jobs\?/, ({ jobs }) => ({ jobs: jobs.map(running) }));
  await hold(/v1\/jobs\//, running);
  await hold(/v1\/collections\/\w+$/, (one) => ({ ...one, groupings: [{ ...one.groupings[0], due: true }] }));
  await hold(/\/groups\?/, ({ groups, ungrouped }) =>
    ({ groups: [], ungrouped: [...ungrouped, ...groups.flatMap(({ members }) => members)] }));
  await client.button("kept.ownFolder").click();
  await client.button("folders.choose", { name: "Pictures" }).click();
  await page.getByText(/\/900 · .+ more/).waitFor();
  await assertPhotosFirst(page, "ic-cluster-wall .photo");
  isImporting = false;
  await client.cards.first().waitFor();
  await page.unrouteAll({ behavior: "ignoreErrors" });
  await page.finish();
});

test("the folder browser follows links, and hides what an import skips", async (context) => {
  copy(samples().slice(0, 2), "other disk");
  for (const skipped of [".private", "@eaDir"]) {
    copy(samples().slice(0, 1), `Imagens/${skipped}`);
  }
  mkdirSync(join(home.path, "Imagens", ODD_NAME));
  symlinkSync(join(home.path, "other disk"), join(home.path, "Imagens", ODD_NAME, "deep"));
  mkdirSync(Buffer.from(join(home.path, "Imagens", "caf\xe9"), "latin1"));
  writeFileSync(join(home.path, "Imagens", ODD_NAME, "notes.txt"), "not an image");
  const config = dirname(home.file("user-dirs.dirs", '# XDG_PICTURES_DIR="/"\nXDG_PICTURES_DIR="$HOME/Imagens"\n'));
  const { server, page, client } = await start(context, { environment: { XDG_CONFIG_HOME: config }, tolerate: /status of 404/ });
  const rows = page.getByRole("dialog").getByRole("listitem");
  const assertRows = (...texts) => eventually(async () => assert.deepEqual(await rows.allTextContents(), texts));
  const top = [`${ODD_NAME} 2 photos`, "café 0 photos"];
  await client.button("kept.ownFolder").click();
  await assertRows(...top);
  await rows.first().click();
  await assertRows("deep 2 photos");
  await client.button("folders.up").click();
  await assertRows(...top);
  await page.getByLabel(t("kept.folderPath")).fill(join(home.path, "missing"));
  await page.keyboard.press("Enter");
  await page.getByRole("dialog").getByText(t("error.reason.noFile")).waitFor();
  const foreign = await fetch(`${server.api}/v1/folders`, { headers: { origin: "https://example.org" } });
  assert.equal(foreign.status, 403, "other websites see no folders");
  await page.finish();
});

test("a key without admin rights sees no folders of the server, and uploads its own", async (context) => {
  const keys = `--keys=${join(home.path, "keys.json")}`;
  const key = execFileSync(process.env.ICA_TEST_PROGRAM, ["keys", "create", "guest", "--quiet", keys], { encoding: "utf8" }).trim();
  const { server, page, client } = await start(context, { flags: ["--require-key", keys], tolerate: /status of 401/ });
  const browse = async () => (await page.request.get(`${server.url}v1/folders`)).status();
  assert.equal(await browse(), 401);
  await page.request.post(`${server.url}v1/session`, { data: { key } });
  assert.equal(await browse(), 403);
  await page.reload();
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), client.button("kept.ownFolder").click()]);
  await chooser.setFiles(pictures);
  await page.getByRole("heading", { name: "Pictures" }).waitFor();
  await client.cards.first().waitFor();
  await page.finish();
});

test("a result is kept, and then searched", async (context) => {
  const { page, client } = await start(context);
  await client.cluster(samples(3));
  await assertPhotosFirst(page, ".card .photo");
  assert.equal(await client.searchField.count(), 0);
  await client.button("kept.keepThis").click();
  await client.button("kept.keep").click();
  await page.locator("ic-collection .card").first().waitFor();
  await client.searchField.fill("mug");
  await page.keyboard.press("Enter");
  await page.locator(".find-cell", { hasText: "mug" }).first().waitFor();
  await page.finish();
});
