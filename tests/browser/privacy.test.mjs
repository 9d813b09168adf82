// SPDX-License-Identifier: Apache-2.0
// An export covers what is on screen, hidden images stay out of it, and screenshots are no readable covers.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before } from "node:test";

import { readArchive } from "./support/archive.mjs";
import { assertAccessible, eventually, pageTest } from "./support/browser.mjs";
import { Client, plural, t } from "./support/client.mjs";
import { samples, Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const scratch = new Scratch();
let server;

before(async () => {
  server = await Server.start();
});

after(async () => {
  assert.equal(await server?.stop(), 0);
  scratch.remove();
});

/** Screenshots of chats on a phone. */
async function chats(context) {
  const phone = await context.newPage();
  await phone.setViewportSize({ width: 390, height: 800 });
  const paths = [1, 2, 3].map((n) => join(scratch.path, `chat-${n}.png`));
  for (const [n, path] of paths.entries()) {
    const bubble = (i) => `<p style="width:60%;padding:10px;border-radius:12px;margin:12px;${(i + n) % 3
      ? "background:#fff" : "background:#cfb;margin-left:auto"}">${"See you at the station. ".repeat(1 + i * n % 3)}</p>`;
    await phone.setContent(`<body style="margin:0;background:#eee;font:16px sans-serif">
      <h3 style="margin:0;padding:20px;background:#075;color:#fff">Chat</h3>${[...Array(9).keys()].map(bubble).join("")}`);
    await phone.screenshot({ path });
  }
  await phone.close();
  return paths;
}

pageTest("exports and covers give nothing away", () => server.url, { widths: [1440] }, async (page, _, context) => {
  const client = new Client(page);
  const kindsIn = async (kind) => {
    const path = kind !== "gallery" ? await client.exportTo(kind) : await client.download(async () => {
      await client.previewExport(kind);
      await page.getByLabel(t("export.showNames")).check();
      await client.confirmExport();
    });
    const text = kind === "zip" ? JSON.stringify(readArchive(path)) : readFileSync(path, "utf8");
    return [...new Set(text.match(/(mug|clock|chat)(?=-\d)/g))].sort();
  };
  const assertOnlyMugsAreExported = async () => {
    const { title } = (await client.groups()).find((group) => /mug/i.test(group.title));
    await page.getByRole("link", { name: title }).click();
    await client.view.waitFor();
    await client.previewExport("zip");
    await client.exportDialog.getByRole("heading", { name: t("export.of", { title }) }).waitFor();
    await client.exportDialog.getByText(plural("export.ticked", 5, { ticked: 5 })).waitFor();
    await assertAccessible(page, "the export dialog");
    await page.keyboard.press("Escape");
    for (const kind of ["zip", "gallery", "csv", "json"]) {
      assert.deepEqual(await kindsIn(kind), ["mug"], kind);
    }
    await page.locator(".toolbar .back").click();
  };
  const assertBlurred = async (pictures, nSharp, nBlurred) => {
    await page.mouse.move(0, 0); // A photo under the pointer is sharp.
    await eventually(async () => {
      const filters = await page.locator(`${pictures} img`).evaluateAll((all) => all.map((img) => getComputedStyle(img).filter));
      assert.deepEqual(filters, [...Array(nSharp).fill("none"), ...Array(nBlurred).fill("blur(5px)")]);
    });
  };

  await context.test("in a result", async () => {
    await client.cluster([...samples().filter((path) => /(mug|clock)-/.test(path)), ...await chats(page.context())]);
    await assertBlurred(".card .photo", 10, 3);
    await assertOnlyMugsAreExported();
  });

  await context.test("in a collection", async () => {
    await client.button("kept.keepThis").click();
    await client.button("kept.keep").click();
    await page.locator("ic-collection .card").first().waitFor();
    await assertBlurred(".mosaic > :first-child", 2, 1);
    await assertOnlyMugsAreExported();
  });

  await context.test("a hidden group is in no other grouping, and in no export until the user asks for it there", async () => {
    await page.locator(".card-open").last().click();
    await client.useInGroup("kept.hide");
    await page.locator("ic-undo-bar").waitFor();
    await client.backToWall();
    await client.groupBy(t("groupBy.aspect.colour"));
    assert.deepEqual(await kindsIn("gallery"), ["clock", "mug"]);
    await page.locator(".kept-names").getByText(plural("wall.photos", 10)).waitFor();
    await page.getByRole("link", { name: plural("kept.hiddenCount", 3) }).click();
    await page.locator("ic-album .photo[aria-setsize='3']").first().waitFor();
    await client.act("edit.export", page.locator(".view-head"));
    await client.exportDialog.getByText(plural("export.ticked", 3, { ticked: 0 })).waitFor();
    await page.keyboard.press("Escape");
    await client.openTab("groups");
    for (const kind of ["zip", "csv", "json"]) {
      assert.deepEqual(await kindsIn(kind), ["clock", "mug"], kind);
      const path = await client.download(async () => {
        await client.previewExport(kind);
        await client.exportDialog.getByText(plural("export.left.hidden", 3)).waitFor();
        await client.exportDialog.getByRole("button", { name: plural("export.include", 3) }).click();
        await client.exportDialog.getByText(plural("export.ticked", 13, { ticked: 13 })).waitFor();
        await client.confirmExport();
      });
      const text = kind === "zip" ? JSON.stringify(readArchive(path)) : readFileSync(path, "utf8");
      assert.equal(new Set(text.match(/(mug|clock|chat)-\d/g)).size, 13, kind);
    }
  });

  await context.test("hidden photos are unhidden from their list, singly or as a group", async () => {
    await client.groupBy(t("groupBy.aspect.subject"));
    await page.getByRole("link", { name: plural("kept.hiddenCount", 3) }).click();
    await page.locator(".unhiding button").nth(1).waitFor();
    await assertAccessible(page, "the hidden photos");
    await page.locator("ic-album .photo .tick").first().dispatchEvent("click");
    await client.act("kept.unhide");
    await page.locator("ic-album .photo[aria-setsize='2']").first().waitFor();
    await client.openTab("groups");
    await page.getByRole("heading", { name: plural("wall.photos", 11) }).waitFor();
    await page.getByRole("link", { name: plural("kept.hiddenCount", 2) }).click();
    await page.getByRole("button", { name: t("albums.unhideAll") }).click();
    await page.getByText(t("albums.noHidden")).waitFor();
  });
});
