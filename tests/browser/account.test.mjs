// SPDX-License-Identifier: Apache-2.0
// With a server that requires a key, the page asks for it once, and forgets it on log-out.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { after, before } from "node:test";

import { assertAccessible, assertFits, eventually, pageTest } from "./support/browser.mjs";
import { Client, t } from "./support/client.mjs";
import { samples, Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const REFUSED = { tolerate: /status of 401/, widths: [360] };
const scratch = new Scratch();
let server;
let key;

before(async () => {
  const file = join(scratch.path, "keys.json");
  key = execFileSync(process.env.ICA_TEST_PROGRAM, ["keys", "create", "Anna", "--quiet", "--keys", file],
    { encoding: "utf8" }).trim();
  server = await Server.start("--require-key", "--keys", file);
});
after(async () => {
  assert.equal(await server?.stop(), 0);
  scratch.remove();
});

pageTest("the page asks for the key", () => server.url, REFUSED, async (page) => {
  const client = new Client(page);
  const dialog = page.getByRole("dialog");
  await client.notices.getByText(t("account.needed")).waitFor();
  await client.choose(samples().slice(0, 4));
  await client.start(); // A user who ignores the notice is still asked.
  await dialog.getByLabel(t("account.key"), { exact: true }).fill("ica_wrong");
  await dialog.getByRole("button", { name: t("account.signIn") }).click();
  await dialog.getByText(t("account.wrong")).waitFor();
  await assertFits(page, "asking for the key");
  await assertAccessible(page, "asking for the key");
  await dialog.getByLabel(t("account.key"), { exact: true }).fill(key);
  await dialog.getByRole("button", { name: t("account.signIn") }).click();
  await client.inSettings((settings) => settings.locator(".account").getByText("Anna").waitFor());
  await client.startAndWait("work.again");
  assert.equal(client.answer.images.length, 4);

  await page.reload();
  await client.waitForResults();
  await client.useSetting("account.signOut");
  await client.notices.getByText(t("account.needed")).waitFor();
  await client.openSettings();
  await eventually(async () => assert.equal(await page.locator(".account").innerText(), ""));
});
