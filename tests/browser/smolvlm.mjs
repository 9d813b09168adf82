// SPDX-License-Identifier: Apache-2.0
// Descriptions by the published SmolVLM on the page. tests/published/test_smolvlm.py runs this, with
// the model in ICA_MODELS_DIR.

import assert from "node:assert/strict";
import { after, before } from "node:test";

import { eventually, pageTest } from "./support/browser.mjs";
import { Client, t } from "./support/client.mjs";
import { samples } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

let server;

before(async () => {
  server = await Server.start();
});
after(async () => {
  assert.equal(await server?.stop(), 0);
});

pageTest("SmolVLM names the groups after they are shown", () => server.url, { widths: [1440] },
  async (page) => {
    const client = new Client(page);
    page.setDefaultTimeout(600_000);
    await client.choose(samples().filter((path) => /(balloon|mushroom)-\d\.jpg$/.test(path)));
    await client.inSettings((settings) => settings.getByLabel(t("choose.option.describer.label"))
      .selectOption({ label: t("choose.option.describer.smolvlm") }));
    await client.startAndWait();
    await page.getByRole("progressbar", { name: t("better.coming") }).waitFor({ state: "hidden" });

    assert.equal(client.answer.describer, "smolvlm");
    assert.deepEqual(client.answer.clusters.map((group) => group.description_note), [null, null]);
    await eventually(async () => {
      const titles = (await client.groups()).map(({ title }) => title.toLowerCase());
      assert.deepEqual(titles.sort(), client.answer.clusters.map((group) => group.description.toLowerCase()).sort());
      assert.match(titles.join(), /balloons/);
      assert.match(titles.join(), /mushrooms/);
    });
  });
