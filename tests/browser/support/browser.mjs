// SPDX-License-Identifier: Apache-2.0
// Chromium, and pages that are watched: whatever a test does, no script may fail, nothing may be
// blocked by the policy, and nobody but the page's own server may be asked for anything.

import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { join } from "node:path";
import { after, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { crc32 } from "node:zlib";

const require = createRequire(join(process.env.ICA_DRIVER_DIR, "package.json"));
const { chromium } = require("playwright-core");

export const IS_LONG = Boolean(process.env.ICA_TEST_LONG); // the tier of long searches
export const WIDTHS = [360, 1440]; // a phone's and a desktop's
export const AXE = require("axe-core").source;
const SIZES = { 360: { width: 360, height: 740 }, 1440: { width: 1440, height: 900 } };
const RETRY_MS = 50;
const LAYOUT_TIMEOUT_MS = 10_000;
const TIMEOUT_MS = process.env.ICA_TEST_SANITIZE ? 180_000 : 60_000;
// Messages between Chromium's processes take time, and so does optimising scripts that run for seconds.
// Benchmarks keep both, as users have them. The list of features replaces Playwright's, whose one comes first.
const SHORTCUTS = process.argv[1].endsWith(".test.mjs")
  ? ["--enable-features=CDPScreenshotNewSurface,NetworkServiceInProcess2", "--in-process-gpu",
    "--disable-software-rasterizer", "--js-flags=--max-opt=1"]
  : [];

let running = null;

/** The browser of this process; ends with its tests. */
export async function browser() {
  running ??= chromium.launch({
    executablePath: process.env.ICA_BROWSER,
    args: ["--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--disable-quic",
      "--disable-background-networking", ...SHORTCUTS],
  });
  return running;
}

export async function closeBrowser() {
  await (await running)?.close();
  running = null;
}

/** Note everything that a page must not do. */
function watch(page, origins) {
  const complaints = [];
  page.on("console", (message) => {
    if (message.type() === "error") {
      complaints.push(`console: ${message.text()} ${message.location().url}`);
    }
  });
  page.on("pageerror", (error) => complaints.push(`script: ${error.stack ?? error}`));
  page.on("crash", () => complaints.push("the page crashed"));
  page.on("request", (request) => {
    const url = request.url();
    if (!/^(data|blob|about):/.test(url) && !origins.includes(new URL(url).origin)) {
      complaints.push(`request to ${url}`);
    }
  });
  return complaints;
}

/**
 * Open a watched page.
 * @param {string} url
 * @param {object} [options] Playwright's for a context, and: `width` (one of WIDTHS), `tolerate` (a
 *   pattern of complaints that the test causes).
 * @returns {Promise<import("playwright-core").Page>} with `allow(origin)`, another origin that may
 *   be asked, and `finish()`, which checks and closes the page
 */
export async function openPage(url, { width = 1440, tolerate, ...options } = {}) {
  const context = await (await browser()).newContext({
    viewport: SIZES[width], hasTouch: width < 600, locale: "en-GB", acceptDownloads: true,
    reducedMotion: width < 600 ? "reduce" : "no-preference", // both are tried; drawing motion takes time
    ...options });
  const page = await context.newPage();
  page.setDefaultTimeout(TIMEOUT_MS);
  const allowed = [new URL(url).origin];
  const complaints = watch(page, allowed);
  page.allow = (origin) => allowed.push(origin);
  page.finish = async () => {
    await context.close();
    assert.deepEqual(complaints.filter((one) => !tolerate?.test(one)), []);
  };
  await page.goto(url);
  return page;
}

/** The long tier has both widths. The others have one, chosen by the title so that a test keeps it. */
const sampledWidths = (title) => (IS_LONG ? WIDTHS : [WIDTHS[crc32(title) % WIDTHS.length]]);

/**
 * A test with a watched page at each of `widths`, by default those of sampledWidths().
 * @param {string} title
 * @param {() => string} url
 * @param {object} options those of openPage, and `widths`
 * @param {(page, width: number, context: import("node:test").TestContext) => Promise<void>} body may
 *   have tests of its own, `context.test(...)`
 */
export function pageTest(title, url, { widths = sampledWidths(title), ...options }, body) {
  for (const width of widths) {
    test(`${title} (${width} px)`, async (context) => {
      const page = await openPage(url(), { width, ...options });
      try {
        await body(page, width, context);
      } catch (error) {
        await keepPicture(page, `${title}-${width}`);
        error.message += `\nThe page says: ${await textOf(page)}`;
        await page.finish().catch((also) => { error.message += `\n${also.message}`; });
        throw error;
      }
      await page.finish();
    });
  }
}

/** What a reader sees, shortened; "" if the page is gone. */
async function textOf(page) {
  const text = await page.locator("body").innerText({ timeout: 2000 }).catch(() => "");
  return text.replace(/\s+/g, " ").slice(0, 600);
}

/** A picture of a failed test, where ICA_TEST_SCREENSHOTS names a folder. */
async function keepPicture(page, title) {
  const folder = process.env.ICA_TEST_SCREENSHOTS;
  if (folder) {
    const name = `failed-${title.replace(/\W+/g, "-")}.png`;
    await page.screenshot({ path: join(folder, name) }).catch(() => {});
  }
}

/** Drop files and folders from the file manager onto an element. */
export async function dropFiles(page, locator, paths) {
  const box = await locator.boundingBox();
  const [x, y] = [box.x + box.width / 2, box.y + Math.min(box.height / 2, 40)];
  const protocol = await page.context().newCDPSession(page);
  const data = { items: [], files: paths, dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"]) {
    await protocol.send("Input.dispatchDragEvent", { type, x, y, data });
  }
  await protocol.detach();
}

/**
 * Repeat `check` until it no longer throws, and return its result. Playwright waits before it acts, but
 * not before it reads, and the page may show an action before the server has it. So `check` reads and
 * asserts, and changes nothing. After the timeout, its last error is thrown.
 * @template T
 * @param {() => Promise<T>} check
 * @returns {Promise<T>}
 */
export async function eventually(check) {
  const deadline = Date.now() + TIMEOUT_MS;
  for (;;) {
    try {
      return await check();
    } catch (error) {
      if (Date.now() > deadline) {
        throw error;
      }
    }
    await sleep(RETRY_MS);
  }
}

/** Nothing is wider than the page, once it has been laid out. */
export async function assertFits(page, what) {
  const widths = () => [document.documentElement.scrollWidth, document.documentElement.clientWidth];
  const fits = () => document.documentElement.scrollWidth <= document.documentElement.clientWidth;
  await page.waitForFunction(fits, null, { timeout: LAYOUT_TIMEOUT_MS }).catch(async () => {
    const [content, view] = await page.evaluate(widths);
    assert.fail(`${what}: ${content} px of content on ${view} px`);
  });
}

const ALL_RULES = { type: "tag",
  values: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"] };
const COLOUR_RULES = { type: "rule", values: ["color-contrast", "link-in-text-block"] };

/** axe-core finds nothing against WCAG 2.2 AA, in the light and in the dark scheme. */
export async function assertAccessible(page, what) {
  if (!await page.evaluate(() => "axe" in window)) {
    await page.evaluate(AXE);
  }
  for (const [colorScheme, runOnly] of [["dark", COLOUR_RULES], ["light", ALL_RULES]]) {
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    const violations = await page.evaluate(async (rules) => {
      const { violations: found } = await window.axe.run(document,
        { runOnly: rules, resultTypes: ["violations"] });
      return found.map(({ id, help, nodes }) => ({ id, help,
        nodes: nodes.slice(0, 3).map(({ html, failureSummary }) => `${html} ${failureSummary}`) }));
    }, runOnly);
    assert.deepEqual(violations, [], `${what}, ${colorScheme}`);
  }
  await page.emulateMedia({ colorScheme: null, reducedMotion: null });
}

after(closeBrowser);
