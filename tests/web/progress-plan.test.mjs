// SPDX-License-Identifier: Apache-2.0
// One bar from many stages.

import assert from "node:assert/strict";
import { test } from "node:test";

import { JobProgress } from "../../web/js/ui/collection/job-progress.js";
import { ProgressPlan, STAGES } from "../../web/js/ui/progress-plan.js";

test("the share rises from 0 to 1 and never falls", () => {
  const plan = new ProgressPlan({ pending: 1, now: 0 });
  let before = plan.share;
  assert.equal(before, 0);
  let now = 0;
  for (const stage of STAGES) {
    for (const done of [0, 5, 10]) {
      plan.update({ stage, done, total: 10 }, now += 1000);
      assert.ok(plan.share >= before);
      before = plan.share;
    }
  }
  assert.equal(before, 1);
});

test("what comes late from an earlier stage changes nothing", () => {
  const plan = new ProgressPlan({ pending: 0, now: 0 });
  plan.update({ stage: "embedding", done: 3, total: 10 }, 0);
  plan.update({ stage: "sending", done: 1, total: 1 }, 0);
  assert.deepEqual([plan.stage, plan.done, plan.total], ["embedding", 3, 10]);
});

test("rate and time left are told when there is something to go by", () => {
  const plan = new ProgressPlan({ pending: 0, now: 0 });
  plan.update({ stage: "embedding", done: 0, total: 100 }, 0);
  assert.equal(plan.rate(100), null);
  assert.equal(plan.secondsLeft(100), null);
  plan.update({ stage: "embedding", done: 20, total: 100 }, 2000);
  assert.equal(plan.rate(2000), 10);
  const left = plan.secondsLeft(2000);
  assert.ok(left >= 8 && left < 11, `${left}`);
  plan.update({ stage: "embedding", done: 20, total: 100, seconds_left: 4 }, 2000);
  assert.ok(plan.secondsLeft(2000) < left);
  assert.ok(plan.secondsLeft(3000) < plan.secondsLeft(2000));
});

test("a long wait for SigLIP is timed, and gets the offer that is quicker", () => {
  const plan = new ProgressPlan({ pending: 0, now: 0, usesSiglip: true });
  plan.update({ stage: "clustering", done: 0, total: 2000 }, -9000); // The model loads.
  plan.update({ stage: "clustering", done: 1, total: 2000 }, 100);
  for (const [done, effort] of [[100, "normal"], [1000, "quick"], [1900, null]]) { // ten images a second
    plan.update({ stage: "clustering", done, total: 2000 }, done * 100);
    assert.ok(Math.abs(plan.secondsLeft(done * 100) - (2000 - done) / 10) < 3);
    assert.equal(plan.quickerEffort(done * 100), effort);
  }
});

test("nothing to do is no division by zero", () => {
  const plan = new ProgressPlan({ pending: 0, now: 0 });
  plan.update({ stage: "preparing", done: 0, total: 0 }, 0);
  assert.equal(plan.share, 0);
  assert.equal(plan.secondsLeft(0), null);
});

test("a slow upload is not taken for a slow server", () => {
  const plan = new ProgressPlan({ pending: 0, now: 0 });
  plan.update({ stage: "sending", done: 0, total: 100 }, 0);
  plan.update({ stage: "sending", done: 50, total: 100 }, 10_000);
  assert.equal(plan.secondsLeft(10_000), 10);
});

test("a collection's job only goes forward, and times only its current step", () => {
  const progress = new JobProgress("a");
  for (const [now, stage, done, total, text] of [
    [0, null, 0, 0, /^Preparing$/],
    [1, "embedding", 10, 300, /^Analysing 10\/300$/],
    [11, "embedding", 110, 300, /^Analysing 110\/300 · 20.sec/],
    [12, "embedding", 100, 300, /^Analysing 110\/300/],
    [30, "clustering", 2, 4, /^Grouping …$/], // too brief to count
    [31, "clustering", 0, 200, /^Grouping …$/],
    [60, "clustering", 10, 200, /^Grouping …$/], // The model has loaded.
    [65, "clustering", 20, 200, /^Grouping 20\/200 · 2.min/],
    [99, "clustering", 20, 200, /^Grouping 20\/200 · 2.min/],
    [140, "clustering", 5, 300, /^Grouping …$/], // a second count
    [150, "clustering", 250, 300, /^Grouping …$/],
    [151, "embedding", 0, 64, /^Finishing …$/], // quality is measured late
    [152, "mapping", 5, 100, /^Finishing …$/],
    [153, "clustering", 1, 8, /^Finishing …$/], // duplicates
  ]) {
    const before = progress.share;
    progress.update({ stage, done, total }, now);
    assert.match(progress.text, text);
    assert.ok(progress.share >= before && progress.share < 1);
  }
});
