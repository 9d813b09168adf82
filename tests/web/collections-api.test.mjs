// SPDX-License-Identifier: Apache-2.0
// The page's collections API against canned responses: revisions, errors, uploads and jobs.

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import * as api from "../../web/js/api/collections.js";

const realFetch = globalThis.fetch;
let asked = [];

/** Let the next requests be answered with these, one after the other. */
function answers(...list) {
  asked = [];
  globalThis.fetch = async (path, { method, headers, body }) => {
    asked.push({ path, method, headers, body: body && JSON.parse(body) });
    const { status = 200, json, etag } = list.shift();
    return new Response(status === 204 ? null : JSON.stringify(json),
      { status, headers: etag ? { etag } : {} });
  };
}

afterEach(() => {
  globalThis.fetch = realFetch;
});

test("what is read has its revision, and a decision says which one it is about", async () => {
  answers({ json: { total: 0, groups: [], next: null }, etag: '"0011"' },
    { json: { revision: 18, group: 4 }, etag: '"0012"' });
  const { revision } = await api.groups("a b", { grouping: 2 });
  assert.equal(revision, '"0011"');
  const decided = await api.decide("a b", revision, { kind: "name", group: 4, text: "Zoo" });
  assert.deepEqual([decided.revision, decided.group], ['"0012"', 4]);
  assert.equal(asked[0].path, "v1/collections/a%20b/groups?limit=1000&grouping=2");
  assert.equal(asked[1].headers["if-match"], '"0011"');
  assert.deepEqual(asked[1].body, { kind: "name", group: 4, text: "Zoo" });
});

test("a newer revision and what is gone are errors of their own", async () => {
  answers({ status: 412, json: { status: 412, detail: "Changed." } },
    { status: 404, json: { status: 404, detail: "No such collection." } });
  await assert.rejects(api.undo("a", '"0011"'), { code: "changed", message: "Changed." });
  await assert.rejects(api.collection("b"), { code: "missing" });
});

test("a server that cannot be reached, and one that says nothing sensible", async () => {
  globalThis.fetch = async () => {
    throw new TypeError("failed");
  };
  await assert.rejects(api.listCollections(), { code: "connection" });
  globalThis.fetch = async () => new Response("<html>");
  await assert.rejects(api.listCollections(), { code: "answer" });
});

test("an image is an example by its number", async () => {
  answers({ json: { images: [] } });
  await api.search("a", { images: [3, 5], limit: 10 });
  assert.equal(asked[0].path, "v1/collections/a/search?limit=10&images=3%2C5");
});

test("a job is followed to its end", async () => {
  const job = { id: "7", state: "running", done: 1, total: 2 };
  answers({ json: { ...job, done: 2 } }, { json: { ...job, state: "done", done: 2 } });
  const heard = [];
  const last = await api.waitForJob(job, { onProgress: ({ done, state }) => heard.push([done, state]) });
  assert.equal(last.state, "done");
  assert.deepEqual(heard, [[1, "running"], [2, "running"], [2, "done"]]);
});
