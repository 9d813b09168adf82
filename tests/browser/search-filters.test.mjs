// SPDX-License-Identifier: Apache-2.0
// Dates and places in a collection's search, with a model that has no text search.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { after, before } from "node:test";

import { assertAccessible, assertFits, eventually, pageTest } from "./support/browser.mjs";
import { plural, t } from "./support/client.mjs";
import { Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const N_ROME = 210; // more than the first answer has
const WRITE = `
import datetime, pathlib, sys
from camera_roll import PHONE, PLACES, with_exif
jpeg = pathlib.Path("../data/images/colour.jpg").read_bytes()
pathlib.Path(sys.argv[1]).mkdir()
trips = [("Lisbon", 2024, 2), ("Lisbon", 2025, 3), ("Rome", 2023, ${N_ROME})]
for number, (town, year, minute) in enumerate((town, year, minute) for town, year, n in trips for minute in range(n)):
    time = datetime.datetime(year, 7, 12) + datetime.timedelta(minutes=minute)
    pathlib.Path(sys.argv[1], f"{number}.jpg").write_bytes(with_exif(jpeg, time, PHONE, PLACES[town]))
`;
const scratch = new Scratch();
let server;
let id;

const at = (words) => () => `${server.url}#/c/${id}/search?${new URLSearchParams({ words })}`;
const untilCount = (page, count) =>
  page.locator("ic-search .found", { hasText: plural("find.count", count, { total: N_ROME + 5 }) }).waitFor();

before(async () => {
  const folder = join(scratch.path, "photos");
  execFileSync("python3", ["-Bc", WRITE, folder], { cwd: new URL("../integration/", import.meta.url).pathname });
  server = await Server.start("--models-dir", new URL("../data/models", import.meta.url).pathname,
    "--model", "dinov2-tiny", "--describer", "none");
  const made = await fetch(`${server.api}/v1/collections`, { method: "POST", headers: { "content-type": "application/json" },
    body: JSON.stringify({ name: "Trips", folder }) });
  ({ id } = await made.json());
  const running = async () => (await (await fetch(`${server.api}/v1/jobs`)).json()).jobs.some(({ state }) => state !== "done");
  while (await running()) {
    await new Promise((resolve) => { setTimeout(resolve, 100); });
  }
});

after(async () => {
  assert.equal(await server?.stop(), 0);
  scratch.remove();
});

pageTest("dates and places show as filters that can be removed", at("Lisbon July 2025"), { tolerate: /text=mug/ }, async (page) => {
  const view = page.locator("ic-search");
  const words = page.getByLabel(t("find.words"));
  await untilCount(page, 3);
  await eventually(async () =>
    assert.deepEqual(await view.locator(".filter-label").allTextContents(), ["Lisbon", "July 2025"]));
  await assertFits(page, "filter chips");
  await assertAccessible(page, "filter chips");

  await view.getByRole("button", { name: t("find.removeFilter", { label: "July 2025" }) }).click();
  await untilCount(page, 5);
  await eventually(async () => assert.equal(await words.inputValue(), "Lisbon"));

  await words.fill("mug"); // the model refuses it, which must not end the search by place
  await view.getByText(t("find.noWords")).waitFor();
  await words.fill("2025 in Japan");
  await view.getByText(t("find.emptyThere", { labels: "Japan" })).waitFor();
});

pageTest("the address changes the search, all results load, and a click opens one", at("Lisbon"), { widths: [1440] },
  async (page) => {
    await untilCount(page, 5);
    await page.evaluate((address) => { location.href = address; }, at("Rome")());
    await untilCount(page, N_ROME);
    const last = page.locator("ic-search .find-cell", { hasText: `${N_ROME + 4}.jpg` });
    while (await last.count() === 0) {
      await page.evaluate(() => new Promise((resolve) => {
        scrollTo(0, document.documentElement.scrollHeight);
        requestAnimationFrame(resolve);
      }));
    }
    await last.locator(".picture").click();
    await page.getByRole("dialog").getByText(`${N_ROME + 4}.jpg`).first().waitFor();
  });

pageTest("a pending search is busy, and offers nothing of the previous one", at("Lisbon July 2025"), {}, async (page) => {
  const view = page.locator("ic-search");
  const actions = view.locator(".find-status .action-more");
  await untilCount(page, 3);
  await actions.waitFor();
  const held = Promise.withResolvers();
  await page.route(/search\?.*2024/, held.resolve);
  await page.getByLabel(t("find.words")).fill("Lisbon 2024");
  const route = await held.promise;
  assert.equal(await view.getAttribute("aria-busy"), "true");
  assert.equal(await view.locator(".found").textContent(), t("find.searching"));
  assert.deepEqual([await actions.isVisible(), await view.locator(".finds[inert]").count()], [false, 1]);
  await route.continue();
  await untilCount(page, 2);
  await actions.waitFor();
  assert.deepEqual([await view.getAttribute("aria-busy"), await view.locator("[inert]").count()], ["false", 0]);
});
