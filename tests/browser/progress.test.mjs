// SPDX-License-Identifier: Apache-2.0
// While the server works: progress as it goes, cancelling, and a server that takes no more.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { connect } from "node:net";
import { after, before, beforeEach } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";

import { eventually, pageTest } from "./support/browser.mjs";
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
  const release = await occupy();
  await client.start();
  await client.progress.getByText(t("error.title.busy")).waitFor();
  release();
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
