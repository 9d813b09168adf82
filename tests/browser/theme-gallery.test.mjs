// SPDX-License-Identifier: Apache-2.0
// The gallery of a result with themes, as the command line writes it, opened from a file.

import assert from "node:assert/strict";
import { test } from "node:test";

import { assertAccessible, assertFits, openPage, WIDTHS } from "./support/browser.mjs";

// The test contract/report keeps this file up to date.
const GALLERY = new URL("../data/reports/themes.html", import.meta.url).href;

for (const width of WIDTHS) {
  test(`a theme opens its groups, and leads back, at ${width} px`, async () => {
    const page = await openPage(GALLERY, { width });
    const theme = page.getByRole("link", { name: '=Pets, "<b>"' });
    const group = page.getByRole("heading", { name: "dogs" });
    const ungrouped = page.getByText("castle");
    await theme.waitFor();
    assert.equal(await ungrouped.isVisible(), false);
    await group.waitFor({ state: "hidden" });
    await assertFits(page, "themes");
    await assertAccessible(page, "themes");

    await theme.click();
    await group.waitFor();
    await theme.waitFor({ state: "hidden" });
    await assertFits(page, "a theme");
    await assertAccessible(page, "a theme");

    await page.goBack();
    await page.getByRole("link", { name: "Other photos" }).click();
    await page.getByRole("heading", { name: "black & brown" }).waitFor();
    await ungrouped.waitFor();
    assert.equal(await group.isVisible(), false);
    await page.getByRole("link", { name: "All themes" }).click();
    await theme.waitFor();
    await page.finish();
  });
}
