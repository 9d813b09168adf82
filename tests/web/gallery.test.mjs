// SPDX-License-Identifier: Apache-2.0
// The gallery's template, and the screenshots that an export leaves out.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { screenshotsAmong, straysAmong } from "../../web/js/export/strays.js";

const read = (path) => readFileSync(new URL(path, import.meta.url), "utf8");

test("the template allows the viewer's script and no other", () => {
  const hash = createHash("sha256").update(read("../../web/gallery/viewer.js")).digest("base64");
  assert.equal(/script-src ([^;"]*)/.exec(read("../../web/gallery/page.html"))[1], `'sha256-${hash}'`);
});

test("the style and the script have nothing that looks like a slot or ends their element", () => {
  assert.doesNotMatch(read("../../web/gallery/style.css") + read("../../web/gallery/viewer.js"), /{{|<\/|<!--/);
});

for (const line of read("../data/shared-rules/strays.txt").split("\n").filter((one) => /^[^#]/.test(one))) {
  test(`strays: ${line}`, () => {
    const groups = line.split("|;").map((group) => group.split("|").map((entry) => {
      const [path, ...tags] = entry.replace("!", "").split("=");
      return { path, tags, isStray: entry.startsWith("!") };
    }));
    assert.deepEqual(new Set([...straysAmong(groups), ...screenshotsAmong(groups.flat())]), new Set(groups.flat().filter(({ isStray }) => isStray)));
  });
}
