// SPDX-License-Identifier: Apache-2.0
// The page with the large collection of `bench_collections.py --page`: how long each step takes, and its
// tasks of more than 50 ms.

import { closeBrowser, openPage } from "../tests/browser/support/browser.mjs";
import { Client, t } from "../tests/browser/support/client.mjs";
import { Server } from "../tests/browser/support/server.mjs";

const VISITS = 5;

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

/** Scroll by `step` px in each of 300 frames, and print the times between frames and the main thread's CPU time. */
async function measureFrames(what, step) {
  const protocol = await page.context().newCDPSession(page);
  await protocol.send("Performance.enable", { timeDomain: "threadTicks" });
  const times = await page.evaluate(async (by) => {
    const frame = () => new Promise((resolve) => { requestAnimationFrame(resolve); });
    const gaps = [];
    for (let before = await frame(); gaps.length < 300;) {
      scrollBy(0, by);
      const now = await frame();
      gaps.push(now - before);
      before = now;
    }
    return gaps.sort((a, b) => a - b);
  }, step);
  const [median, slow, longest] = [0.5, 0.95, 1].map((share) => times[Math.round(share * (times.length - 1))].toFixed(0));
  const { metrics } = await protocol.send("Performance.getMetrics");
  await protocol.detach();
  const cpuMs = 1000 * metrics.find(({ name }) => name === "TaskDuration").value / times.length;
  const nodes = await page.locator(".kept-body *").count();
  console.log(`${what}: frames of ${median} ms, 95th percentile ${slow} ms, longest ${longest} ms;`
    + ` ${cpuMs.toFixed(1)} ms of CPU a frame; ${nodes} elements`);
}

async function follow(open, part) {
  await open();
  await page.locator(part).first().waitFor();
}

try {
  await page.locator(".collection a").click();
  await client.cards.first().waitFor();
  await page.addInitScript(() => {
    window.longTasks = [];
    new PerformanceObserver((list) => window.longTasks.push(...list.getEntries().map(({ duration }) => duration)))
      .observe({ type: "longtask" });
  });
  for (let visit = 1; visit <= VISITS; visit++) {
    await page.goto("about:blank");
    await page.goto(server.url, { waitUntil: "commit" });
    const ms = await page.waitForFunction(() => document.querySelector(".card img")?.naturalWidth && performance.now());
    console.log(`first covers after opening the page: ${(await ms.jsonValue()).toFixed(0)} ms`);
  }
  await measure("rename", async () => client.rename(await client.cards.first().getAttribute("data-key"), "Mine"));
  await measure("sort", async () => {
    await client.tool("wall.order").click();
    await page.getByRole("menuitemradio", { name: t("wall.orders.name") }).click();
  });
  await measure("scroll", () => measureFrames("covers at 40 px a frame", 40));
  await page.evaluate(() => scrollTo(0, 0));
  await measure("rows", () => follow(() => client.setLayout("rows"), ".card .photo"));
  await measure("rows, scroll", () => measureFrames("rows at 40 px a frame", 40));
  await measure("rows, scrub", () => measureFrames("rows at 5,000 px a frame", 5000));
  await measure("timeline", () => follow(() => client.openTab("photos"), "ic-timeline .photo"));
  await measure("timeline, scroll", () => measureFrames("timeline at 40 px a frame", 40));
  await measure("timeline, scrub", () => measureFrames("timeline at 5,000 px a frame", 5000));
  await page.evaluate(() => scrollTo(0, 0));
  await measure("search", () => follow(() => client.searchField.press("Enter"), ".find-cell"));
  await follow(() => client.openTab("groups"), ".card");
  await measure("map", () => follow(() => client.setLayout("map"), "canvas"));
  await measure("zoom", () => turnWheel(-40));
} finally {
  await closeBrowser();
  await server.stop();
}
