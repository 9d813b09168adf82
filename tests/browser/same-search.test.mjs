// SPDX-License-Identifier: Apache-2.0
// A query finds the same images in a folder, the library, a collection, Python and the page.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { basename, join } from "node:path";
import { after, before } from "node:test";

import { assertAccessible, assertFits, eventually, pageTest } from "./support/browser.mjs";
import { Client, plural, t } from "./support/client.mjs";
import { Scratch } from "./support/images.mjs";
import { Server } from "./support/server.mjs";

const WRITE = `
import pathlib, sys
from test_search_filters import PLACES, photo
pathlib.Path(sys.argv[1]).mkdir()
for name, *facts in [("a", "mug-1", "2025-07-12 10:00", PLACES["Lisbon"]), ("b", "mug-2", "2024-03-01 10:00", PLACES["Berlin"]),
                     ("c Zoë", "mug-3", None, None), ("d", "clock-1", "2025-07-12 11:00", PLACES["Lisbon"]),
                     ("e 京都旅行", "balloon-1", None, None)]:
    pathlib.Path(sys.argv[1], name + ".jpg").write_bytes(photo(*facts))
`;
const SEARCH = `
import json, sys, test_package
assert not test_package.missing()
sys.path[:0] = test_package.PACKAGES
from image_cluster_ai.client import Client
collection = Client(sys.argv[1]).open_collection("photos (library)")
print(json.dumps([[hit.image, hit.match] for hit in collection.search(sys.argv[2], weaker=True, **json.loads(sys.argv[3]))]))
`;
// A query, and the first letters of its confident and of its unfiltered matches.
const QUERIES = [["mugs", "abc", ""], ["mug in Lisbon", "a", "c"], ["mug in 2019", "", "c"], ["Canada mug", "abc", ""],
  ["Berlin clock", "", "d"], ["mug without zoe", "ab", ""], ["mug -Zoë", "ab", ""], ["京都", "e", ""],
  ["July 2025", "ad", ""], ["giraffe", "", ""]];
const scratch = new Scratch();
const folder = join(scratch.path, "photos");
const index = join(scratch.path, "index.db");
let server;
let id;

const get = async (path, query) => (await fetch(`${server.api}/v1/${path}?${new URLSearchParams(query)}`)).json();
const python = (home, ...rest) =>
  execFileSync("python3", ["-Wignore", "-Bc", ...rest], { cwd: new URL(`../${home}/`, import.meta.url).pathname });
const pairs = (hits) => hits.map((hit) => [basename(hit.name ?? hit.image_id), hit.match]);
const letters = (hits, wanted) => hits.filter(([, match]) => match === wanted).map(([name]) => name[0]).sort().join("");
const command = (...words) => pairs(JSON.parse(
  execFileSync(process.env.ICA_TEST_PROGRAM, [...words, "--weaker", "--quiet", "--format", "json"])).results);
const inCollection = async (query) => pairs((await get(`collections/${id}/search`, query)).images);
const inLibrary = async (query) => pairs((await get("search", query)).results);
const inPython = (text, filters = {}) => JSON.parse(python("python", SEARCH, server.api, text, JSON.stringify(filters)));
const at = (query) => `${server.url}#/c/${id}/search?${new URLSearchParams(query)}`;
const untilShown = (page, hits) => eventually(async () =>
  assert.deepEqual(await page.locator("ic-search .caption").allTextContents(), hits.map(([name]) => name)));

before(async () => {
  python("integration", WRITE, folder);
  server = await Server.start("--library", folder, "--describer", "none");
  [{ id }] = (await get("collections")).collections;
  await eventually(async () => assert.ok((await get("jobs")).jobs.every(({ state }) => state === "done")));
  await eventually(async () => assert.ok((await get("library")).model));
});

after(async () => {
  assert.equal(await server?.stop(), 0);
  scratch.remove();
});

pageTest("every interface finds the same", () => at({}), { widths: [1440] }, async (page) => {
  for (const [text, confident, unfiltered] of QUERIES) {
    const all = command("search", text, folder, "--index", index);
    assert.deepEqual([letters(all, "confident"), letters(all, "unfiltered")], [confident, unfiltered], text);
    for (const ask of [inLibrary, inCollection]) {
      assert.deepEqual(await ask({ text, weaker: true }), all, text);
      assert.deepEqual(await ask({ text, weaker: true, offset: 1, limit: 2 }), all.slice(1, 3), text);
      assert.deepEqual(await ask({ text }), all.slice(0, confident.length), text);
    }
    assert.deepEqual(command("collections", "search", "photos (library)", text, "--server", server.api), all, text);
    assert.deepEqual(inPython(text), all, text);
    await page.goto(at({ words: text }));
    await untilShown(page, all); // fewer than five match, so the weaker ones follow
  }
  await page.getByText(t("find.closest")).waitFor();
  assert.equal(await page.locator(".view-empty:visible").count(), 0, "a page with images does not look empty");

  for (const filters of [{ place: "Portugal" }, { name: "ZOE" }, { taken_to: "2024-12-31" }, { copies: true }]) {
    const listed = (await get(`collections/${id}/images`, filters)).images.map(({ name }) => name);
    const found = await inCollection({ text: "mug", weaker: true, ...filters });
    assert.deepEqual(found.map(([name]) => name).sort(), listed.sort());
    assert.equal(letters(found, "confident").length, filters.copies ? 0 : 1);
    assert.deepEqual(inPython("mug", filters), found);
    await page.goto(at({ words: "mug", ...filters }));
    await untilShown(page, found);
  }
});

pageTest("weaker matches follow a few good ones, and are marked", () => at({ words: "mug in Lisbon" }), { widths: [360] }, async (page) => {
  const client = new Client(page);
  const hits = await inCollection({ text: "mug in Lisbon", weaker: true });
  const withWeaker = page.getByRole("checkbox", { name: t("find.withWeaker") });
  const assertExports = async (count) => {
    await client.act("edit.export", page.locator(".find-status"));
    await client.exportDialog.getByText(plural("export.ticked", count, { ticked: count }), { exact: true }).waitFor();
    await page.keyboard.press("Escape");
  };
  await page.getByText(t("find.unfiltered")).waitFor();
  await page.getByText(t("find.weaker"), { exact: true }).waitFor();
  await untilShown(page, hits);
  const more = page.getByRole("button", { name: t("find.more"), exact: true });
  await more.waitFor({ state: "hidden" });
  await assertFits(page, "weaker matches");
  await assertAccessible(page, "weaker matches");

  await assertExports(hits.filter(([, match]) => match !== "weak").length);
  await withWeaker.check();
  await assertExports(hits.length);

  // With `auto`, the server answers as it does to `fill` when there are enough matches.
  await page.route(/weaker=fill/, (route) => route.continue({ url: route.request().url().replace("=fill", "=auto") }));
  await page.reload();
  await more.waitFor();
  assert.equal(await withWeaker.count(), 0, "there is nothing to include yet");
  await more.click();
  await page.getByText(t("find.weaker"), { exact: true }).waitFor();
  await withWeaker.waitFor();
});
