// SPDX-License-Identifier: Apache-2.0
// The page with the large collection of `bench_collections.py --page`: how long each step takes, and its
// tasks of more than 50 ms.

import { closeBrowser, openPage } from "../tests/browser/support/browser.mjs";
import { Client, t } from "../tests/browser/support/client.mjs";
import { Server } from "../tests/browser/support/server.mjs";

const server = await Server.start("--collections", process.env.ICA_BENCH_STORE);
const page = await openPage(server.url);
const client = new Client(page);

async function measure(what, act) {
  const start = performance.now();
  await act();
  await client.nextFrame();
  const seconds = (performance.now() - start) / 1000;
  const tasks = await page.evaluate(() => window.longTasks.splice(0));
  console.log(`${what}: ${seconds.toFixed(1)} s; long tasks, ms: ${tasks.join(" ") || "none"}`);
}

async function turnWheel(step) {
  await page.mouse.move(700, 600);
  for (let i = 0; i < 30; i++) {
    await page.mouse.wheel(0, step);
    await client.nextFrame();
  }
}

async function follow(link, part) {
  await link.click();
  await page.locator(part).first().waitFor();
}

try {
  await page.evaluate(() => {
    window.longTasks = [];
    new PerformanceObserver((list) => window.longTasks.push(...list.getEntries().map(({ duration }) => duration)))
      .observe({ type: "longtask" });
  });
  const view = (words) => page.locator(".kept-views a", { hasText: t(words) });
  await measure("open", () => follow(page.locator(".collection a"), ".card"));
  await measure("rename", async () => client.rename(await client.cards.first().getAttribute("data-key"), "Mine"));
  await measure("sort", () => page.locator(".wall-bar select").selectOption("name"));
  await measure("scroll", () => turnWheel(600));
  await measure("search", () => follow(view("find.title"), ".find-cell"));
  await measure("map", () => follow(view("map.title"), "canvas"));
  await measure("zoom", () => turnWheel(-40));
} finally {
  await closeBrowser();
  await server.stop();
}
