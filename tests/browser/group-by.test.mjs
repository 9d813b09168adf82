// SPDX-License-Identifier: Apache-2.0
// "Group by": aspects and groups with typed names, in a result and in a collection.

import assert from "node:assert/strict";
import { after, before } from "node:test";

import { foldersOf, readArchive } from "./support/archive.mjs";
import { assertAccessible, assertFits, eventually, openPage, pageTest } from "./support/browser.mjs";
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

pageTest("photos are grouped by colour and by typed names", () => server.url, REFUSALS, async (page, _, context) => {
  const client = new Client(page);
  const field = page.getByRole("textbox", { name: t("mine.names") });
  const sizes = async () => Object.fromEntries((await client.groups()).map(({ title, count }) => [title, count]));
  const assertSizes = (wanted) => eventually(async () => assert.deepEqual(await sizes(), wanted));
  const type = async (names) => {
    await field.fill(names);
    await field.press("Enter");
  };
  const assertRefused = async () => {
    await type("Mugs, clokcs");
    await page.locator("dialog.my-groups").getByRole("alert").getByText("clokcs").waitFor();
    assert.equal(await page.locator("textarea[aria-invalid=true]:focus").inputValue(), "Mugs, clokcs");
  };

  await context.test("a result shows an unknown word at the field, and keeps each grouping", async () => {
    await client.cluster(samples().filter((path) => /(mug|clock|balloon|mushroom)-/.test(path)));
    await client.pickGrouping(t("mine.short"));
    await assertRefused();
    await assertFits(page, "my groups");
    await assertAccessible(page, "my groups");
    await type("Mugs, Clocks");
    await client.waitForGrouping(t("mine.short"));
    await client.groupBy(t("groupBy.aspect.colour"));
    assert.match(Object.keys(await sizes()).join(), /red/i);
    await client.groupBy(t("mine.short"));
    await assertSizes({ Mugs: 5, Clocks: 5, [OTHER]: 10 });
    assert.equal((await client.groups()).at(-1).title, OTHER);
    assert.ok(await client.slider.isHidden());
  });

  await context.test("it is saved with its corrections, which outlast an edit of the names", async () => {
    await client.rename((await client.groups()).find(({ title }) => title === "Mugs").key, "Kitchen");
    await client.button("kept.keepThis").click();
    await client.button("kept.keep").click();
    await page.locator("ic-collection").getByRole("link", { name: "Kitchen" }).waitFor();
    await client.button("mine.again").click();
    assert.deepEqual((await field.inputValue()).split(", ").sort(), ["Clocks", "Kitchen"]);
    await assertRefused();
    await type("Kitchen, Mushrooms");
    await assertSizes({ Kitchen: 5, Mushrooms: 5 });
    await client.waitForPlace("unclustered", 10);
    assert.match([...foldersOf(readArchive(await client.exportTo("zip"))).keys()].join(), /Mushrooms/);
  });

  await context.test("a collection adds a grouping, opens a link on it, and compares it", async () => {
    await client.groupBy(t("groupBy.aspect.colour"));
    await page.reload();
    await client.waitForGrouping(t("groupBy.aspect.colour"));
    const elsewhere = await openPage(page.url());
    await new Client(elsewhere).waitForGrouping(t("groupBy.aspect.colour"));
    assert.deepEqual(await new Client(elsewhere).groups(), await client.groups());
    await elsewhere.finish();
    await client.useSetting("compare.title");
    await eventually(async () => assert.match((await page.locator(".compare-sides option:checked").allTextContents()).join(),
      /^1\. My groups .*\d\. Colour /));
  });

  await context.test("a grouping and a stop belong to the address, and leave another browser alone", async () => {
    const [subject, colour] = ["subject", "colour"].map((aspect) => t(`groupBy.aspect.${aspect}`));
    await client.openTab("groups");
    await client.groupBy(subject);
    await client.waitForCards(4);
    const other = new Client(await openPage(page.url(), { tolerate: /status of 412/ })); // A new grouping raises the revision.
    await other.waitForCards(4);
    await client.setLevel(0);
    await client.waitForCards(1);
    const coarse = page.url();
    await client.groupBy(colour);
    await other.rename((await other.groups())[0].key, "Seen at every stop");
    await other.page.reload();
    await other.wall.getByText("Seen at every stop").waitFor();
    await other.waitForCards(4);

    await page.goBack();
    await client.waitForCards(1);
    await client.openTab("albums");
    await page.reload();
    await client.openTab("groups");
    await client.waitForCards(1);
    assert.equal(page.url(), coarse);
    await client.button("wall.suggestedBack").click();
    await client.wall.getByText("Seen at every stop").waitFor();
    await other.page.goto(coarse);
    await other.waitForCards(1);

    const earlier = t("mine.earlier", { number: 1 });
    await client.groupBy(earlier);
    await client.groupBy(t("mine.short"));
    await assertSizes({ Kitchen: 5, Mushrooms: 5 });
    await other.groupBy(t("mine.short"));
    await client.button("mine.again").click();
    await type("Kitchen, Mushrooms, Balloons");
    await other.wall.getByText("Balloons").waitFor();
    await other.waitForGrouping(t("mine.short"));
    await other.page.finish();
  });

  await context.test("a name keeps its comma when names are added", async () => {
    const titles = async () => (await client.groups()).map(({ title }) => title);
    await eventually(async () => assert.ok((await titles()).includes("Balloons")));
    await client.rename((await client.groups()).find(({ title }) => title === "Balloons").key, "Balloons, round");
    await eventually(async () => assert.ok((await titles()).includes("Balloons, round")));
    await client.button("mine.again").click();
    const names = await field.inputValue();
    assert.match(names, /"Balloons, round"/);
    await type(`${names}, Clocks`);
    await eventually(async () => assert.ok((await titles()).includes("Clocks")));
    assert.deepEqual((await titles()).filter((title) => /round/i.test(title)), ["Balloons, round"]);
  });
});
