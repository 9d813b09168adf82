// SPDX-License-Identifier: Apache-2.0
// A collection that is shared: read-only it has no edit controls, and with the right to write it takes
// uploads and changes, also behind a low limit and a compressing proxy.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { after, before } from "node:test";

import { Client } from "../../clients/javascript/image-cluster-ai.js";
import { assertAccessible, eventually, openPage, pageTest } from "./support/browser.mjs";
import { Client as PageClient, plural, t } from "./support/client.mjs";
import { samples, Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const MODELS = new URL("../data/models", import.meta.url).pathname;
const scratch = new Scratch();
let server;
let shop;
let anna;
let ben;

before(async () => {
  const keys = `--keys=${join(scratch.path, "keys.json")}`;
  const create = (name) =>
    execFileSync(process.env.ICA_TEST_PROGRAM, ["keys", "create", name, "--quiet", keys], { encoding: "utf8" }).trim();
  anna = create("Anna");
  ben = create("Ben");
  server = await Server.start("--require-key", keys, "--max-images", "2", "--models-dir", MODELS,
    "--model", "dinov2-tiny", "--describer", "none");
  shop = await new Client(server.api, { key: anna }).openCollection("Shop", { settings: { strategy: "kmeans", clusters: 1 } });
  await shop.add(samples().slice(0, 2).map((path) => ({ name: basename(path), data: readFileSync(path) })));
});
after(async () => {
  assert.equal(await server?.stop(), 0);
  scratch.remove();
});

pageTest("the role decides what the page offers", () => server.url, { tolerate: /status of 401/, widths: [1280] },
  async (page) => {
    const client = new PageClient(page);
    const owner = await openPage(server.url, { tolerate: /status of 40[14]/ });
    await owner.request.post(new URL("v1/session", server.url).href, { data: { key: anna } });
    await owner.reload();
    await owner.getByRole("link", { name: "Shop" }).click();
    await owner.locator("ic-collection .card").first().waitFor();
    await new PageClient(owner).useSetting("share.menu");
    const sharing = owner.getByRole("dialog");
    for (const [name, role] of [["Nobody", "alert"], ["Ben", "listitem"]]) {
      await sharing.getByLabel(t("share.key")).fill(name);
      await owner.keyboard.press("Enter");
      await sharing.getByRole(role).filter({ hasText: name }).waitFor();
    }
    await assertAccessible(owner, "sharing");
    assert.equal(await sharing.getByLabel("Ben").inputValue(), "view");
    await sharing.getByText(t("share.hidden")).waitFor();

    await page.request.post(new URL("v1/session", server.url).href, { data: { key: ben } });
    await page.addInitScript(() => {
      const { get } = Headers.prototype;
      Headers.prototype.get = function weak(name) {
        const value = get.call(this, name);
        return name === "etag" && value ? `W/${value}` : value;
      };
    });
    await page.reload();
    await page.locator("ic-collections").getByText(`Anna · ${t("kept.readOnly")}`).waitFor();
    await page.locator("ic-collections").getByRole("link", { name: "Shop" }).click();
    const shown = page.locator("ic-collection");
    await shown.locator(".card").first().waitFor();
    await shown.locator(".kept-names").getByText(t("kept.readOnly")).waitFor();
    await eventually(async () => assert.equal(await shown.locator(".edits:visible").count(), 0));

    assert.deepEqual(await shown.locator(".kept-views a").allTextContents(), ["photos", "groups", "albums"].map((tab) => t(`tabs.${tab}`)));
    assert.deepEqual(await shown.locator(".group-by button:visible").allTextContents(), [t("groupBy.aspect.subject")],
      "any other would add a grouping");
    await client.inSettings(async (settings) =>
      assert.deepEqual(await settings.locator(".own-settings button:visible").allTextContents(), [t("compare.title")]));

    const [home] = page.url().split("?");
    await page.goto(`${home}/timeline`);
    await shown.locator(".photo").first().click({ modifiers: ["Control"] });
    await shown.locator("ic-selection-bar [data-action]").first().waitFor();
    assert.deepEqual(await shown.locator("ic-selection-bar [data-action]").evaluateAll((nodes) => nodes.map(({ dataset }) => dataset.action)),
      ["export", "similar", "select-all"]);
    await page.goto(`${home}/albums`);
    await shown.getByText(t("albums.none"), { exact: true }).waitFor();
    assert.equal(await shown.getByRole("button", { name: t("albums.new") }).count(), 0);

    await page.goto(`${home}/compare`);
    await shown.getByText(t("compare.none")).waitFor();
    assert.equal(await shown.locator(".kept-body button:visible").count(), 0);

    await sharing.getByLabel("Ben").selectOption("write");
    await shown.getByRole("button", { name: t("kept.add") }).waitFor();
    await client.openSettings();
    await owner.finish();
    const rename = client.button("kept.rename");
    await rename.waitFor();
    assert.equal(await client.button("kept.forgetMenu").count(), 0);
    await rename.click();
    await shown.locator(".kept-names input").fill("Store");
    await page.keyboard.press("Enter");
    await shown.getByRole("heading", { name: "Store" }).waitFor();
    await shown.locator("input.files").setInputFiles(samples().slice(2, 7));
    await shown.locator(".kept-names").getByText(plural("wall.photos", 7)).waitFor();
  });
