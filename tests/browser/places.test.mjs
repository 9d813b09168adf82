// SPDX-License-Identifier: Apache-2.0
// Place names in details and filters, and the dated folders of an archive of events.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { after, before } from "node:test";

import { foldersOf, readArchive } from "./support/archive.mjs";
import { assertAccessible, assertFits, pageTest } from "./support/browser.mjs";
import { writeCameraRoll } from "./support/camera-roll.mjs";
import { Client, plural, t } from "./support/client.mjs";
import { Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const photos = new Scratch();
const copies = new Scratch();
let roll;
let server;
let collection;

before(async () => {
  roll = writeCameraRoll(photos.path);
  server = await Server.start();
  collection = await (await fetch(`${server.api}/v1/collections`, { method: "POST",
    headers: { "content-type": "application/json" }, body: JSON.stringify({ name: "Roll", folder: photos.path }) })).json();
  for (let isFinished = false; !isFinished;) {
    await new Promise((resolve) => { setTimeout(resolve, 200); });
    isFinished = (await (await fetch(`${server.api}/v1/jobs`)).json()).jobs.every(({ state }) => state === "done");
  }
});

after(async () => {
  assert.equal(await server?.stop(), 0);
  photos.remove();
  copies.remove();
});

const takenIn = (...towns) => Object.values(roll.photos).filter(({ town }) => towns.includes(town)).length;

pageTest("a collection is filtered by country and by town", () => `${server.url}#/c/${collection.id}/search?name=IMG`, {},
  async (page) => {
    const found = (count) => page.locator(`ic-search [aria-setsize="${count}"]`).first().waitFor();
    await page.getByRole("combobox", { name: t("find.place") })
      .selectOption({ label: `Portugal (${takenIn("Lisbon", "Sintra")})` });
    await found(takenIn("Lisbon", "Sintra"));
    await assertFits(page, "places");
    await assertAccessible(page, "places");

    await page.getByRole("button", { name: plural("find.takenAt", takenIn("Sintra"), { place: "Sintra" }) }).click();
    await found(takenIn("Sintra"));
    await page.reload();
    await page.getByRole("button", { name: /^Sintra/, pressed: true }).waitFor();
  });

pageTest("a one-off result names places, and its archive can have the command line's folders", () => server.url,
  { widths: [1440] }, async (page) => {
    const client = new Client(page);
    const paths = [...roll.events.rome, ...roll.events.sintra, roll.undated].map((name) => join(photos.path, name));
    await client.choose(paths);
    await client.inSettings((dialog) => dialog.getByLabel(t("choose.option.strategy.label")).selectOption("events"));
    await client.startAndWait();

    const downloadFolders = async () =>
      [...foldersOf(readArchive(await client.download(() => client.confirmExport()))).keys()].filter(Boolean).sort();
    const titles = (await client.groups()).map(({ title }) => title);
    await client.previewExport("zip");
    assert.deepEqual(await downloadFolders(), [...titles, t("byEvent.alone")].sort());

    await client.previewExport("zip");
    await client.exportDialog.getByLabel(t("export.datedFolders")).check();
    const folders = await downloadFolders();
    execFileSync(process.env.ICA_TEST_PROGRAM, ["cluster", "-q", "--strategy", "events", "--link-to", copies.path, ...paths]);
    assert.deepEqual(folders, readdirSync(copies.path).sort());
    assert.match(folders[0], /^2024-09-20 .*Rome$/);

    await client.openGroup((await client.groups()).findIndex(({ title }) => title.includes("Sintra")));
    await client.view.locator(".photo").first().click();
    await client.button("lightbox.details").click();
    await client.lightbox.getByText("Sintra, Lisbon, Portugal").waitFor();
    await client.lightbox.getByText(t("find.camera"), { exact: true }).waitFor();
    await client.lightbox.getByText(/^38\.79\d*°\sN, 9\.38\d*°\sW$/).waitFor();
  });
