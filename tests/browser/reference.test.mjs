// SPDX-License-Identifier: Apache-2.0
// The API reference at /docs shows every operation with its requests and responses.

import assert from "node:assert/strict";
import { after, before } from "node:test";

import { assertFits, pageTest } from "./support/browser.mjs";
import { Server } from "./support/server.mjs";

let server;

before(async () => { server = await Server.start(); });
after(async () => { assert.equal(await server?.stop(), 0); });

pageTest("the reference has every operation", () => `${server.url}docs`, {}, async (page) => {
  const api = await (await fetch(`${server.api}/openapi.json`)).json();
  const operations = Object.values(api.paths).flatMap((path) => Object.values(path));
  // One query for all, because each takes long in so large a page.
  const sections = await page.locator("section[id]").evaluateAll((all) => all.map((section) => ({
    id: section.id,
    titles: [...section.querySelectorAll("h2")].map((title) => title.textContent),
    nAnswers: section.querySelectorAll(".answer").length })));
  for (const { operationId, summary, responses } of operations) {
    assert.deepEqual(sections.filter(({ id }) => id === operationId),
      [{ id: operationId, titles: [summary], nAnswers: Object.keys(responses).length }]);
  }
  await assertFits(page, "the reference");
});

pageTest("an operation can be tried", () => `${server.url}docs`, { widths: [1440] }, async (page) => {
  const section = page.locator("section#models");
  await section.getByText("Try it").click();
  await section.getByRole("button", { name: "Send" }).click();
  await section.locator(".output").getByText(/^200 /).waitFor();
  assert.match(await section.locator(".output").textContent(), /efficientnet/);
});
