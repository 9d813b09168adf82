// SPDX-License-Identifier: Apache-2.0
// The menu "Group by": aspects and one's own categories, in a result and in a collection.

import assert from "node:assert/strict";
import { after, before } from "node:test";

import { foldersOf, readArchive } from "./support/archive.mjs";
import { assertAccessible, assertFits, eventually, pageTest } from "./support/browser.mjs";
import { Client, t } from "./support/client.mjs";
import { samples } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const OTHER = "Other photos";
const REFUSALS = { widths: [360], tolerate: /status of (400|422)/ };
let server;

before(async () => {
  server = await Server.start();
});

after(async () => {
  assert.equal(await server?.stop(), 0);
});

pageTest("photos are grouped by colour and into own categories", () => server.url, REFUSALS, async (page, _, context) => {
  const client = new Client(page);
  const field = page.getByLabel(t("groupBy.names"));
  const sizes = async () => Object.fromEntries((await client.groups()).map(({ title, count }) => [title, count]));
  const assertSizes = (wanted) => eventually(async () => assert.deepEqual(await sizes(), wanted));
  const type = async (names) => {
    await field.fill(names);
    await field.press("Enter");
  };
  const assertRefused = async () => {
    await type("Mugs, clokcs");
    await page.locator(".own-categories").getByRole("alert").getByText("clokcs").waitFor();
    assert.equal(await page.locator("textarea[aria-invalid=true]:focus").inputValue(), "Mugs, clokcs");
  };

  await context.test("a result shows an unknown word at the field, and keeps each grouping", async () => {
    await client.cluster(samples().filter((path) => /(mug|clock|balloon|mushroom)-/.test(path)));
    await client.pickGrouping(t("groupBy.own"));
    await assertRefused();
    await assertFits(page, "own categories");
    await assertAccessible(page, "own categories");
    await type("Mugs, Clocks");
    await client.waitForGrouping("Mugs, Clocks");
    await client.groupBy(t("groupBy.aspect.colour"));
    assert.match(Object.keys(await sizes()).join(), /red/i);
    await client.groupBy("Mugs, Clocks");
    await assertSizes({ Mugs: 5, Clocks: 5, [OTHER]: 10 });
    assert.equal((await client.groups()).at(-1).title, OTHER);
    await client.adjust();
    assert.ok(await client.slider.isHidden());
  });

  await context.test("it is saved with its corrections, which outlast an edit of the names", async () => {
    await client.rename((await client.groups()).find(({ title }) => title === "Mugs").key, "Kitchen");
    await client.button("kept.keepThis").click();
    await client.button("kept.keep").click();
    await page.locator("ic-collection").getByText("Kitchen").waitFor();
    await assertRefused();
    await type("Mugs, Mushrooms");
    await assertSizes({ Kitchen: 5, Mushrooms: 5, [OTHER]: 10 });
    assert.match([...foldersOf(readArchive(await client.exportTo("zip"))).keys()].join(), /Mushrooms/);
  });

  await context.test("a collection adds a grouping, remembers it and compares it", async () => {
    await client.groupBy(t("groupBy.aspect.colour"));
    await page.reload();
    await client.waitForGrouping(t("groupBy.aspect.colour"));
    await client.openView("compare.title");
    await eventually(async () => assert.match((await page.locator(".compare-sides option:checked").allTextContents()).join(),
      /^1\. Mugs, Mushrooms .*2\. Colour /));
  });
});
