// The address: what it says, and what stays in it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { addressWith, noteInAddress, resultAddress, resultGrouping, Route } from "../../web/js/ui/route.js";

/** @param {string} address */
function visit(address) {
  globalThis.location = new URL(address, "http://localhost/");
}

globalThis.history = { state: null, replaceState: (_state, _title, address) => visit(address) };
globalThis.addEventListener = () => {};

test("a result's address gives its grouping and its stop back", () => {
  visit("/");
  for (const wanted of [{}, { strategy: "events" }, { by: "subject,colour" }, { into: "cats & dogs?\nbruised, soft" }]) {
    for (const stop of [0, -2, 3]) {
      visit(resultAddress({ effort: "quick", ...wanted }, stop));
      assert.deepEqual(resultGrouping(), { wanted, stop });
    }
  }
});

test("an address without a grouping still names its place", () => {
  visit("/#group=3&image=a.jpg");
  assert.equal(resultGrouping(), null);
  assert.deepEqual(new Route(AbortSignal.abort()).place, { theme: null, group: "3", image: "a.jpg" });
});

test("the grouping and the stop stay when the place or the view changes", () => {
  visit("/#by=colour&group=3");
  noteInAddress({ stop: -1 });
  assert.equal(new Route(AbortSignal.abort()).addressOf({ image: "a" }), "/#by=colour&stop=-1&image=a");
  visit("/#/c/x/search?grouping=2&stop=0.3&words=dog");
  assert.equal(addressWith({}, "/c/x/map"), "/#/c/x/map?grouping=2&stop=0.3");
  noteInAddress({ stop: null });
  assert.equal(globalThis.location.hash, "#/c/x/search?grouping=2&words=dog");
});
