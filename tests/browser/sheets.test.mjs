// SPDX-License-Identifier: Apache-2.0
// The export dialog's contact sheets have the groups and photos that the page shows.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before } from "node:test";

import { pageTest } from "./support/browser.mjs";
import { Client, plural } from "./support/client.mjs";
import { samples, Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const scratch = new Scratch();
/** @type {any} */
let server;

before(async () => {
  server = await Server.start();
});

after(async () => {
  assert.equal(await server?.stop(), 0);
  scratch.remove();
});

pageTest("contact sheets show what the page does", () => server.url, { widths: [1440] }, async (page, _, context) => {
  const client = new Client(page);
  const photos = samples().filter((path) => /(balloon|mug|clock)-/.test(path));
  const exported = async () => readFileSync(await client.exportTo("sheets"));
  const heightOf = (jpeg) => page.evaluate(async (bytes) => (await createImageBitmap(new Blob([new Uint8Array(bytes)]))).height, [...jpeg]);

  await context.test("of a result, and of one of its groups", async () => {
    const file = join(scratch.path, "sheets.jpg");
    execFileSync(process.env.ICA_TEST_PROGRAM, ["cluster", "--quiet", "--gallery", file, ...photos]);
    await client.cluster(photos);
    const whole = await heightOf(await exported());
    assert.equal(whole, await heightOf(readFileSync(file)));
    await page.getByRole("link", { name: (await client.groups())[0].title }).click();
    await client.view.waitFor();
    assert.ok(await heightOf(await exported()) < whole);
    await page.locator(".toolbar .back").click();
  });

  await context.test("of a collection, with a hidden group only if it is included", async () => {
    await client.button("kept.keepThis").click();
    await client.button("kept.keep").click();
    await page.locator("ic-collection .card").first().waitFor();
    const { collections: [{ id }] } = await (await fetch(`${server.api}/v1/collections`)).json();
    const served = async (query = "") => Buffer.from(await (await fetch(`${server.api}/v1/collections/${id}/sheets${query}`)).arrayBuffer());
    await page.locator(".card-open").last().click();
    await client.useInGroup("kept.hide");
    await page.locator("ic-undo-bar").waitFor();
    await client.backToWall();
    const shown = await exported();
    assert.ok(shown.equals(await served()));
    const all = readFileSync(await client.download(async () => {
      await client.previewExport("sheets");
      await client.exportDialog.getByRole("button", { name: plural("export.include", 5) }).click();
      await client.confirmExport();
    }));
    assert.ok(all.equals(await served("?hidden=true")));
    assert.ok(await heightOf(all) > await heightOf(shown));
  });
});
