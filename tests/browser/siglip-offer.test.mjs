// SPDX-License-Identifier: Apache-2.0
// The button that installs SigLIP, with a tiny checkpoint of that name on a mock hub.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { basename, dirname, join } from "node:path";
import { after, before } from "node:test";

import { assertAccessible, assertFits, eventually, pageTest } from "./support/browser.mjs";
import { Client, t } from "./support/client.mjs";
import { samples, Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const SIGLIP = "siglip-base-patch16-224";
const DATA = join(dirname(process.env.ICA_TEST_PROGRAM), "../share/image-cluster-ai");
const scratch = new Scratch();
const checkpoint = join(scratch.path, "checkpoint");
const weights = Promise.withResolvers(); // the hub holds them back
let isDown = true;
let nRequests = 0;
let hub;
let server;

function writeDataFolder(data) {
  const manifest = JSON.parse(readFileSync(join(DATA, "models", `${SIGLIP}.json`), "utf8"));
  for (const file of manifest.files) {
    const content = readFileSync(join(checkpoint, file.name));
    Object.assign(file, { size: content.length, sha256: createHash("sha256").update(content).digest("hex"),
      url: `http://127.0.0.1:${hub.address().port}/${file.name}` });
  }
  mkdirSync(join(data, "models"), { recursive: true });
  writeFileSync(join(data, "models", `${SIGLIP}.json`), JSON.stringify(manifest));
  for (const name of ["concepts", "weights", "models/efficientnet-lite2.json"]) {
    symlinkSync(join(DATA, name), join(data, name));
  }
}

before(async () => {
  execFileSync("python3", ["-Bc", "import sys, tiny_checkpoint; tiny_checkpoint.write('siglip', sys.argv[1])", checkpoint],
    { cwd: new URL("../integration/", import.meta.url).pathname });
  hub = createServer(async ({ url }, response) => {
    nRequests++;
    if (isDown) {
      response.writeHead(404).end();
      return;
    }
    await (url.endsWith(".safetensors") && weights.promise);
    response.end(readFileSync(join(checkpoint, basename(url))));
  });
  await new Promise((resolve) => { hub.listen(0, "127.0.0.1", resolve); });
  writeDataFolder(join(scratch.path, "data"));
  server = await Server.start("--data-dir", join(scratch.path, "data"), "--models-dir", join(scratch.path, "store"));
});

after(async () => {
  weights.resolve();
  hub?.close();
  assert.equal(await server?.stop(), 0);
  scratch.remove();
});

pageTest("one button installs SigLIP, and the result is named again", () => server.url, { widths: [360] },
  async (page) => {
    const client = new Client(page);
    const offer = page.locator(".siglip-offer");
    const install = offer.getByRole("button", { name: /\(\d.*B\)$/ });
    await client.cluster(samples(3));
    const keys = (await client.groups()).map(({ key }) => key);
    await client.openSettings();
    await install.waitFor();
    assert.equal(nRequests, 0);
    await install.click();
    await offer.getByRole("alert").getByText(t("better.failed")).waitFor();
    await assertFits(page, "the failure");

    isDown = false;
    await install.click();
    await offer.getByText(/^SigLIP: [1-9]/).waitFor();
    await page.reload(); // The download continues, and is shown again.
    await client.waitForResults();
    await client.openSettings();
    await offer.getByRole("progressbar").waitFor();
    await assertFits(page, "the download");
    await assertAccessible(page, "the download");
    const isNamedAgain = page.waitForResponse("**/v1/cluster");
    weights.resolve();
    assert.equal((await isNamedAgain).status(), 200);
    await offer.waitFor({ state: "hidden" });
    await client.button("edit.close").click();
    await eventually(async () => assert.deepEqual((await client.groups()).map(({ key }) => key), keys));
    await eventually(async () => {
      const { data } = await (await fetch(`${server.api}/v1/models`)).json();
      assert.deepEqual(data.map(({ name }) => name), ["efficientnet-lite2", SIGLIP]);
    });
  });
