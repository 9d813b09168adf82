// SPDX-License-Identifier: Apache-2.0
// What the page sends: each shot once, as its file is now, and nothing private unless it is ticked.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { after, before } from "node:test";
import { fileURLToPath } from "node:url";

import { has } from "../web/support/tools.mjs";
import { readArchive } from "./support/archive.mjs";
import { assertFits, pageTest } from "./support/browser.mjs";
import { Client, plural, t } from "./support/client.mjs";
import { Scratch } from "./support/images.mjs";
import { answerPicker, takeSaved } from "./support/save-picker.mjs";
import { Server } from "./support/server.mjs";

if (!has("ffmpeg")) {
  console.log("skipped: there is no ffmpeg");
  process.exit(77);
}

const BANK = "Screenshots/Screenshot_20210101-120000.png";
const [PLATE, GONE, PRIVATE, WIDE] = [1, 2, 3, 4].map((hour) => `Trip/IMG_20250712_1${hour}0000.jpg`);
const [COPY, SAME] = ["Best", "Backup"].map((folder) => PRIVATE.replace("Trip", folder));
const photos = new Scratch();
const scratch = new Scratch();
const STORE = ["--collections", join(scratch.path, "store")];
let server;
let id;

/** The size identifies a picture in a gallery. */
function draw(name, sample, size) {
  const path = join(photos.path, name);
  mkdirSync(dirname(path), { recursive: true });
  execFileSync("ffmpeg", ["-v", "error", "-y", "-i", fileURLToPath(new URL(`../../samples/${sample}.jpg`, import.meta.url)), "-s", size, path]);
}

before(async () => {
  [[BANK, "candle-1", "390x800"], [PLATE, "mug-1", "640x480"], [GONE, "clock-1", "600x400"], [PRIVATE, "balloon-1", "500x400"],
    [COPY, "balloon-1", "250x200"], [SAME, "balloon-1", "500x400"], [WIDE, "balloon-3", "3000x400"]].forEach((file) => draw(...file));
  const run = (...words) => execFileSync(process.env.ICA_TEST_PROGRAM, ["collections", ...words, "--quiet", ...STORE]);
  run("add", photos.path, "--name", "Roll", "--strategy", "events");
  run("albums", "Roll", "add", "Gift", WIDE, PLATE);
  server = await Server.start(...STORE);
  ({ collections: [{ id }] } = await (await fetch(`${server.api}/v1/collections`)).json());
});

after(async () => {
  assert.equal(await server?.stop(), 0);
  photos.remove();
  scratch.remove();
});

// It changes and deletes the photos, so it runs once.
pageTest("only what is meant to be sent", () => `${server.url}#/c/${id}`, { widths: [360], tolerate: /picture/ }, async (page, _, context) => {
  const client = new Client(page);
  const dialog = client.exportDialog;
  const go = (place) => page.goto(`${server.url}#/c/${id}${place}`);
  const download = () => client.download(() => client.confirmExport());
  const sizes = async () => readFileSync(await download(), "utf8").match(/(?<=--r:)\d+\/\d+/g).sort();
  const hide = async () => {
    await go("/search");
    await page.locator(".find-cell", { has: page.getByRole("link", { name: PRIVATE }) }).locator(".tick").dispatchEvent("click");
    await client.act("kept.hide");
  };
  const offer = page.getByRole("button", { name: plural("export.hideTwins", 1) });
  await client.waitForResults();

  await context.test("a gallery has each shot once, a whole panorama, and no event of one screenshot", async () => {
    await client.previewExport("gallery");
    assert.deepEqual(await sizes(), ["3000/400", "500/400", "600/400", "640/480"]);
  });

  await context.test("hiding takes the identical copy along, and offers to hide the smaller one, which otherwise starts unticked", async () => {
    await hide();
    await offer.waitFor();
    await page.getByRole("link", { name: SAME }).waitFor({ state: "detached" });
    await assertFits(page, "the offer");
    await offer.click();
    await page.getByRole("link", { name: COPY }).waitFor({ state: "detached" });
    await page.locator("ic-undo-bar").getByRole("button", { name: t("edit.undo") }).click();
    await page.getByRole("link", { name: COPY }).waitFor();
    await go("");
    await client.previewExport("gallery");
    await dialog.getByText(plural("export.left.twins", 1)).waitFor();
    assert.deepEqual(await sizes(), ["3000/400", "600/400", "640/480"]);
  });

  await context.test("files that change during the preview go as they are now", async () => {
    await client.previewExport("gallery");
    draw(PLATE, "mug-1", "560x420");
    rmSync(join(photos.path, GONE));
    assert.deepEqual(await sizes(), ["3000/400", "560/420"]);
    await page.locator(".export-bar").getByText(GONE).waitFor();
  });

  await context.test("an album's files can keep its order", async () => {
    await go("/albums/1");
    await client.act("edit.export", page.locator(".view > :not(.dock)"));
    await client.pickKind("zip");
    await dialog.getByLabel(t("export.numbered")).check();
    await answerPicker(page);
    await client.confirmExport();
    await page.locator(".export-bar").getByText("Gift.zip").waitFor();
    assert.deepEqual(readArchive(scratch.file("gift.zip", ...await takeSaved(page))).map(({ name }) => name), [WIDE.replace("Trip/", "Gift/001 "), PLATE.replace("Trip/", "Gift/002 ")]);
  });

  await context.test("a photo that is set aside is not found, and is marked in its album but not sent", async () => {
    const url = `${server.api}/v1/collections/${id}`;
    const { images } = await (await fetch(`${url}/images?hidden=true`)).json();
    const numberOf = (path) => images.find(({ name }) => name === path).id;
    for (const decision of [{ kind: "album-add", album: 1, images: [numberOf(PRIVATE)] }, { kind: "cull", images: [numberOf(PLATE)], instead: [0] }]) {
      const answer = await fetch(`${url}/decisions`,
        { method: "POST", headers: { "if-match": "*", "content-type": "application/json" }, body: JSON.stringify(decision) });
      assert.ok(answer.ok, await answer.text());
    }
    await page.reload();
    await page.locator(`.photo[data-note="${t("cleanUp.isAside")}"]`).waitFor();
    await client.act("edit.export", page.locator(".view > :not(.dock)"));
    await dialog.getByText(plural("export.left.aside", 1)).waitFor();
    await dialog.getByText(plural("export.left.hidden", 1)).waitFor();
    await assertFits(page, "the reasons");
    assert.deepEqual(await sizes(), ["3000/400"]);
    await go("/search");
    await page.locator(".found").getByText(plural("wall.photos", 4)).waitFor();
    assert.equal(await page.getByRole("link", { name: PLATE }).count(), 0);
    await page.goto(`${server.url}#/`);
    await page.locator("ic-collections").getByText(plural("wall.photos", 4)).waitFor();
  });

  await context.test("a scan says that it hid a locked photo", async () => {
    writeFileSync(join(photos.path, `${WIDE}.json`), '{"inLockedFolder": true}');
    await go("");
    await client.waitForResults();
    await client.useSetting("kept.update");
    await page.locator("ic-notices").getByText(plural("error.reason.private", 1)).waitFor();
  });
});
