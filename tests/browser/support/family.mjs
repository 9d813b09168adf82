// SPDX-License-Identifier: Apache-2.0
// A family's library on a server: a camera roll with trips, a screenshot, and, where the tools are there,
// clips and faces.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

import { has } from "../../web/support/tools.mjs";
import { eventually } from "./browser.mjs";
import { writeCameraRoll } from "./camera-roll.mjs";
import { fixture, samples, Scratch, SHARED } from "./images.mjs";
import { Server } from "./server.mjs";

const FACE_MODELS = process.env.ICA_TEST_FACES ?? join(SHARED, "models", "faces");

export const SCREENSHOT = "Screenshots/Screenshot_20250713-101500.png";
export const HAS_FACES = existsSync(FACE_MODELS);
export const HAS_CLIPS = has("ffmpeg");
/** The sizes of a laptop and a phone, as options of `pageTest`. */
export const SCREENS = [{ widths: [1400], viewport: { width: 1400, height: 900 } },
  { widths: [390], viewport: { width: 390, height: 844 } }].slice(0, process.env.ICA_TEST_SANITIZE ? 1 : 2);

export class Family {
  #scratch = new Scratch();

  /** @param {{faces?: boolean}} [how] */
  async start({ faces = false } = {}) {
    const scratch = this.#scratch;
    const [folder, models] = ["photos", "models"].map((name) => join(scratch.path, name));
    scratch.file(join("photos", SCREENSHOT), readFileSync(fixture("colour.png")));
    writeCameraRoll(folder);
    for (const [index, still] of (HAS_CLIPS ? samples(1).slice(0, 3) : []).entries()) {
      execFileSync("ffmpeg", ["-v", "error", "-loop", "1", "-r", "2", "-t", "1", "-i", still, "-vf", "scale=160:120,format=yuv420p",
        join(folder, `clip-${index}.mp4`)]);
    }
    if (faces) {
      execFileSync(process.env.ICA_TEST_PROGRAM, ["models", "add", FACE_MODELS, "--models-dir", models]);
      for (const name of ["tight.jpg", "pair.jpg"]) {
        scratch.file(join("photos", name), readFileSync(new URL(`../../data/faces/${name}`, import.meta.url)));
      }
    }
    this.server = await Server.start("--models-dir", models);
    this.id = (await this.#ask("collections", "POST", { name: "Family", folder, settings: { themes: "on" } })).id;
    this.events = (await this.ask("groupings", "POST", { settings: { strategy: "events" } })).id;
    await (faces && this.ask("people", "PATCH", { enabled: true }));
    await this.waitForJobs();
    await (faces && eventually(async () => assert.equal((await this.ask("people")).working, false)));
  }

  waitForJobs() {
    return eventually(async () => assert.ok((await this.#ask(`jobs?collection=${this.id}`)).jobs.every(({ state }) => state === "done")));
  }

  async #ask(path, method, body) {
    const response = await fetch(`${this.server.api}/v1/${path}`,
      { method, body: JSON.stringify(body), headers: { "content-type": "application/json", "if-match": "*" } });
    assert.ok(response.ok, `${path}: ${await response.clone().text()}`);
    return response.json();
  }

  /** A request below the collection's path, as from another device. */
  ask(path, method, body) {
    return this.#ask(`collections/${this.id}/${path}`, method, body);
  }

  url(view = "") {
    return `${this.server.url}#/c/${this.id}${view}`;
  }

  async stop() {
    assert.equal(await this.server?.stop(), 0);
    this.#scratch.remove();
  }
}
