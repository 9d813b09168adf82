// SPDX-License-Identifier: Apache-2.0
// The JavaScript client against the real program, by the name under which it is installed.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { basename, join } from "node:path";
import { after, before, test } from "node:test";

import { Client, ImageClusterError } from "image-cluster-ai";

import { fixture, samples, Scratch } from "../browser/support/images.mjs";
import { Server } from "../browser/support/server.mjs";

const ROOT = new URL("../../", import.meta.url).pathname;
const TOOLS = join(ROOT, "deps/eslint/node_modules/openapi-typescript");

const picture = (path) => ({ name: basename(path), data: readFileSync(path) });
const addressOf = (listening) => `127.0.0.1:${listening.address().port}`;
const names = (images) => images.map(({ name }) => name);

/** A server for the sample images. It drops all other connections, for POST in the middle of the response. */
const other = createServer(({ method, url }, response) => {
  const path = samples().find((one) => url === `/${basename(one)}`);
  if (path) {
    response.end(readFileSync(path));
  } else if (method === "POST") {
    response.write("event: progress\n", () => response.destroy());
  } else {
    response.destroy();
  }
});
const scratch = new Scratch();
let server;
let client;

before(async () => {
  await once(other.listen(0, "127.0.0.1"), "listening");
  const keys = `--keys=${join(scratch.path, "keys.json")}`;
  const key = String(execFileSync(process.env.ICA_TEST_PROGRAM, ["keys", "create", "Anna", keys])).trim();
  server = await Server.start("--require-key", keys, "--models-dir", join(ROOT, "tests/data/models"), "--model", "clip-tiny",
    "--library", join(ROOT, "samples"), "--url-hosts", addressOf(other));
  client = new Client(server.api, { key });
});
after(async () => {
  other.close();
  assert.equal(await server?.stop(), 0);
  scratch.remove();
});

test("pictures are grouped, and progress is heard", async () => {
  const stages = new Set();
  const result = await client.cluster(samples(2).map(picture),
    { strategy: "kmeans", clusters: 3, onProgress: ({ stage }) => stages.add(stage) });
  assert.equal(result.clusters.length, 3);
  assert.equal(result.images.length, samples(2).length);
  assert.deepEqual([...stages], ["embedding", "clustering", "describing"]);
});

test("pictures may be addresses, also to become vectors", async () => {
  const addresses = samples(1).map((path) => `http://${addressOf(other)}/${basename(path)}`);
  assert.deepEqual((await client.cluster(addresses)).images.map(({ id }) => id), addresses);
  const { images } = await client.embed(addresses, { model: "dinov2-tiny" });
  assert.deepEqual(images.map(({ id, embedding }) => [id, embedding.length]), addresses.map((id) => [id, 24]));
});

test("what goes wrong is an error with the server's sentence", async () => {
  const pictures = samples(1).map(picture);
  await assert.rejects(client.cluster(pictures, { clusters: "many" }), (error) => {
    assert.ok(error instanceof ImageClusterError);
    assert.match(error.message, /"clusters" has the invalid value "many"; expected a whole number/);
    return error.field === "clusters" && error.status === 422;
  });
  await assert.rejects(new Client(server.api).collections(), { status: 401 });
  await assert.rejects(client.similar("mug-1.jpg", { limit: 0 }), /^ImageClusterError: limit: The value must be a whole number/);
  await assert.rejects(client.cluster([{ name: "a.jpg", data: new Blob(["no picture"]) }]), /a\.jpg/);
  const broken = new Client(`http://${addressOf(other)}/`);
  for (const call of [() => broken.collections(), () => broken.cluster(pictures)]) {
    await assert.rejects(call, { name: "ImageClusterError", status: 0, message: /^The server cannot be reached: / });
  }
  await assert.rejects(client.cluster(pictures, { signal: AbortSignal.abort() }), { name: "AbortError" });
});

test("a collection is made, filled, decided about and searched", async () => {
  const shop = await client.openCollection("Shop", { settings: { strategy: "kmeans", clusters: 2 } });
  const states = [];
  const sent = await shop.add([...samples(1), fixture("colour.png"), fixture("colour.webp")].map(picture),
    { onProgress: ({ state }) => states.push(state) });
  assert.equal(sent.job.state, "done");
  assert.equal(states.at(-1), "done");
  assert.deepEqual(sent.errors, []);

  const [first, second] = await shop.groups();
  await shop.decide({ kind: "name", group: first.id, text: "Boots" });
  await shop.decide({ kind: "gather", group: first.id, groups: [second.id] });
  assert.deepEqual(names(await shop.groups()), ["Boots"]);
  await shop.undo();
  assert.equal((await shop.groups()).length, 2);
  await shop.redo();
  assert.deepEqual((await shop.decisions()).map(({ kind }) => kind), ["name", "gather"]);

  const same = await client.openCollection("Shop");
  assert.equal(same.id, shop.id);
  await same.decide({ kind: "pin", group: first.id });
  await assert.rejects(shop.decide({ kind: "hide", group: first.id }), { status: 412 });

  const [png] = await shop.images({ name: "colour.png" });
  assert.deepEqual(names((await shop.search([png.id], { limit: 2 }))).sort(), ["colour.png", "colour.webp"]);
  assert.deepEqual(await shop.find([png.id], { limit: 2 }),
    { images: await shop.search([png.id], { limit: 2 }), unknown_words: [], pending: 0, has_more: true, has_weaker: false });
  await assert.rejects(shop.search("a red boot"), /does not support text search/);
  assert.ok((await shop.duplicates()).some(({ images }) => images.includes(png.id)));
  assert.deepEqual(await shop.bursts(), []); // copies are not a burst
  assert.ok((await shop.timeline({ by: "year", members: 100 })).some(({ members }) => members.includes(png.id)));

  const { album } = await shop.decide({ kind: "album-add", text: "Best", images: [png.id] });
  assert.deepEqual((await shop.albums()).map(({ id, name }) => [id, name]), [[album, "Best"]]);
  assert.deepEqual((await shop.album(album)).images, [png.id]);
  assert.equal((await shop.albumSuggestions(album, { limit: 2 })).filter(({ id }) => id !== png.id).length, 2);

  const grouping = await shop.useAsClasses();
  const { classes, questions: [{ image }] } = await shop.review({ grouping });
  assert.deepEqual(names(classes), ["Boots"]);
  assert.equal((await shop.parts({ grouping, group: classes[0].id })).length, 2);
  assert.ok((await shop.decide({ kind: "gather", grouping, into: "new", text: "Hats", images: [image] })).followers);
  assert.deepEqual(names((await shop.classifier()).classes), ["Boots", "Hats"]);
  assert.match((await shop.classify([picture(fixture("colour.png"))], { grouping })).clusters[0].description, /Boots|Hats/);

  await shop.remove();
  assert.deepEqual(await client.collections(), []);
});

test("the server's library is searched", async () => {
  const { results } = await client.similar("mug-1.jpg", { limit: 3 });
  assert.deepEqual([results.length, results[0].image_id], [3, "mug-1.jpg"]);
  await assert.rejects(client.search("a red mug"), /does not support text search/);
});

// This rotates the key of `client`, so it comes after the tests that use it.
test("a collection behind limits and a compressing proxy is filled, changed and shared", async (t) => {
  const limited = await Server.start("--max-images", "2", `--keys=${join(scratch.path, "keys.json")}`,
    "--models-dir", join(ROOT, "tests/data/models"), "--model", "clip-tiny");
  t.after(() => limited.stop());
  const realFetch = fetch;
  t.mock.method(globalThis, "fetch", async (...request) => {
    const response = await realFetch(...request);
    const headers = new Headers(response.headers);
    if (headers.has("etag")) {
      headers.set("etag", `W/${headers.get("etag")}`);
    }
    return new Response(response.body, { status: response.status, headers });
  });
  const shop = await new Client(limited.api).openCollection("Shop");
  const { images } = await shop.add(samples().slice(0, 5).map(picture));
  assert.equal(images.length, 5);
  await shop.groups();
  await shop.decide({ kind: "gather", into: "new", images: images.slice(0, 2) });
  assert.equal((await shop.share("Anna")).shared_with[0].role, "view");
  await shop.share("Anna", "read");
  assert.deepEqual(names((await shop.access()).shared_with), ["Anna"]);
  await shop.undo();
  assert.match((await new Client(limited.api).rotateKey("Anna")).secret, /^ica_/);
});

test("the package has the program's version, and its types are those of the API", async (t) => {
  const info = await (await client.request("/v1/info")).json();
  assert.equal(JSON.parse(readFileSync(join(ROOT, "package.json"))).version, info.version);
  if (!existsSync(TOOLS)) {
    t.skip("there is no openapi-typescript (tools/setup.sh test)");
    return;
  }
  const { CLIENT, TYPES, makeTypes } = await import("../../tools/make_client_types.mjs");
  const folder = process.env.ICA_TEST_UPDATE ? CLIENT : scratch.path;
  await makeTypes(await (await client.request("/openapi.json")).json(), folder);
  for (const name of TYPES) {
    assert.equal(readFileSync(join(CLIENT, name), "utf8"), readFileSync(join(folder, name), "utf8"),
      `${name} is out of date: ICA_TEST_UPDATE=1 ./test.sh -R clients/javascript`);
  }
});
