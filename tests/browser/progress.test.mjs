// SPDX-License-Identifier: Apache-2.0
// While the server works: progress as it goes, cancelling, and a server that takes no more.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { connect } from "node:net";
import { after, before, beforeEach } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";

import { assertFits, eventually, pageTest } from "./support/browser.mjs";
import { Client, t } from "./support/client.mjs";
import { samples } from "./support/images.mjs";
import { Proxy } from "./support/proxy.mjs";
import { Server } from "./support/server.mjs";

const images = samples();
let server;
let proxy;

before(async () => {
  server = await Server.start("--max-requests", 1, "--threads", 1);
  proxy = await Proxy.start(server);
});
beforeEach(() => {
  proxy.fault = {};
  server.resume();
});
after(async () => {
  await proxy?.stop();
  assert.equal(await server?.stop(), 0);
});

function progressTest(title, body, options = {}) {
  pageTest(title, () => proxy.url, { widths: [1440], ...options }, async (page) => {
    const client = new Client(page);
    await client.choose(images);
    await body(client, page);
  });
}

progressTest("a slow upload is shown as it goes", async (client, page) => {
  // In the browser: the buffers of a socket before the proxy take all these bytes at once.
  const protocol = await page.context().newCDPSession(page);
  const throttle = (uploadThroughput) => protocol.send("Network.emulateNetworkConditions",
    { offline: false, latency: 0, downloadThroughput: -1, uploadThroughput });
  await throttle(30_000);
  const seen = await client.watchProgress();
  await client.start();
  const left = new RegExp(t("work.left", { time: "~" }).replace("~", ".+"));
  await client.progress.filter({ hasText: left }).waitFor();
  proxy.fault = { pauseServerAt: /"embedded":/ };
  await throttle(-1);
  await client.waitForStage("embedding");
  server.resume();
  await client.waitForResults();
  const texts = await seen();
  assert.ok(texts.length >= 5, `${texts.length} states of progress`);
  assert.ok(texts.some((text) => text.includes(t("work.stage.sending"))));
  assert.ok(texts.some((text) => text.includes(t("work.stage.embedding"))));
  assert.ok(texts.some((text) => text.includes(t("work.speed", { size: "" }).trim())), "no speed");
});

/** Change the JSON of the server's answers to GET. */
const alter = (page, url, change) => page.route(url, async (route) => {
  const response = await route.fetch();
  await route.fulfill({ response, ...(route.request().method() === "GET" && { json: change(await response.json()) }) });
});

pageTest("a long wait for SigLIP is timed, and a quicker result offered", () => server.url, {}, async (page, _, context) => {
  const slow = createServer((request, response) => request.resume().on("end", () =>
    response.writeHead(200, { "content-type": "text/event-stream" })
      .write(`event: progress\ndata: ${JSON.stringify({ stage: "clustering", done: 1, total: 30, seconds_left: 600 })}\n\n`)));
  await new Promise((resolve) => { slow.listen(0, "127.0.0.1", resolve); });
  context.after(() => slow.close());
  await alter(page, "**/v1/info", (info) => ({ ...info, describers: [...info.describers, "cascade"], version: "altered" }));
  await page.route("**/v1/cluster", (route) => route.continue({ url: `http://127.0.0.1:${slow.address().port}/` }), { times: 1 });
  await page.reload();
  await page.locator(".version", { hasText: "altered" }).waitFor({ state: "attached" });
  const client = new Client(page);
  await client.choose(images.slice(0, 4));
  await client.start();
  await client.progress.filter({ hasText: /about \d+.min.* left/ }).waitFor();
  await assertFits(page, "the offer");
  const effort = await page.evaluateHandle(() => {
    const [{ send }, sent] = [XMLHttpRequest.prototype, []];
    XMLHttpRequest.prototype.send = function record(form) {
      sent.push(form.get("effort"));
      send.call(this, form);
    };
    return sent;
  });
  await client.button("work.quicker").click();
  await client.waitForResults();
  assert.deepEqual(await effort.jsonValue(), ["quick"]);
});

pageTest("a collection offers quicker groups, and shows why its job failed", () => server.url, {}, async (page, width) => {
  const { id } = await (await page.request.post(`${server.url}v1/collections`, { data: { name: `Slow ${width}` } })).json();
  const job = { id: "played", state: "running", stage: "embedding", done: 1, total: 5000, message: null };
  await alter(page, `**/v1/collections/${id}`, (one) => ({ ...one, background: { model: "siglip", done: 0, total: 0, failed: 0 } }));
  await page.route("**/v1/jobs?*", (route) => route.fulfill({ json: { jobs: [job] } }));
  await page.route("**/v1/jobs/played", (route) => route.fulfill({ json: Object.assign(job,
    route.request().method() === "DELETE" ? { state: "cancelled" } : { done: job.done + 1 }) }));
  await page.goto(`${server.url}#/c/${id}`);
  await new Client(page).button("work.quicker").click();
  await eventually(() => assert.equal(job.state, "cancelled"));
  const { groupings } = await (await page.request.get(`${server.url}v1/collections/${id}`)).json();
  assert.equal(groupings[0].settings.effort, "normal");

  Object.assign(job, { state: "failed", message: "Grouping 5000 images needs about 300 MB of memory, and the limit is 200 MB." });
  await page.reload();
  await page.locator(".notice", { hasText: t("error.reason.needsMemory", { needed: 300, limit: 200 }) }).getByRole("button", { name: t("app.retry") }).waitFor();
  await page.unrouteAll({ behavior: "wait" });
});

progressTest("cancelling frees the server's place", async (client) => {
  proxy.fault = { stallRequestAfter: 100_000 };
  await client.start();
  await client.button("work.cancel").click();
  await client.startButton.waitFor();
  await eventually(async () => assert.equal(await client.chosenCount(), images.length));
  proxy.fault = {};
  await untilFree();
  await client.startAndWait();
});

progressTest("cancelling while the server looks at the images frees its place, too",
  async (client) => {
    proxy.fault = { pauseServerAt: /"embedded":/ };
    await client.start();
    await client.waitForStage("embedding");
    await client.button("work.cancel").click();
    server.resume();
    await client.startButton.waitFor();
    await untilFree();
    await client.startAndWait();
  });

progressTest("a busy server is told", async (client) => {
  const busy = client.progress.getByText(t("error.title.busy"));
  // A crowded server ends idle uploads after five seconds, so a slow browser may get through.
  for (let attempts = 1; ; attempts++) {
    const release = await occupy();
    await client.start();
    await busy.or(client.results).filter({ visible: true }).waitFor();
    release();
    if (await busy.isVisible()) {
      break;
    }
    assert.ok(attempts < 10, "the page is never refused");
    await client.restart();
    await client.choose(images);
  }
  await untilFree();
  await client.startAndWait("work.again");
}, { tolerate: /status of (429|503)/ });

/** Wait, not for long, until the server's only place is free. */
async function untilFree() {
  const deadline = Date.now() + 10_000;
  for (;;) {
    const form = new FormData();
    form.append("files", new Blob([readFileSync(images[0])]), "one.jpg");
    const { status } = await fetch(`${server.api}/v1/cluster`, { method: "POST", body: form });
    if (status === 200) {
      return;
    }
    assert.ok([429, 503].includes(status) && Date.now() < deadline, `status ${status}`);
    await sleep(100);
  }
}

/** Begin uploads that go nowhere until the server takes no more; the result ends them. */
async function occupy() {
  const head = "POST /v1/cluster HTTP/1.1\r\nHost: x\r\nContent-Length: 99\r\n"
    + "Content-Type: multipart/form-data; boundary=x\r\n\r\n--x";
  const sockets = [];
  for (let answer = ""; !answer.includes(" 503 ");) {
    const socket = connect(server.port, "127.0.0.1").setEncoding("latin1").on("error", () => {});
    sockets.push(socket);
    socket.on("data", (text) => { answer += text; });
    socket.write(head);
    await sleep(1);
    assert.ok(sockets.length < 2000, "the server takes everything");
  }
  return () => sockets.forEach((socket) => socket.destroy());
}
