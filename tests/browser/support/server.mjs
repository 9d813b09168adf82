// SPDX-License-Identifier: Apache-2.0
// The real program as a server on ports of its own, which tests may stop, kill and start again.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";

const PROGRAM = process.env.ICA_TEST_PROGRAM;
const LINES = [["port", "API"], ["webPort", "Web client"]];
const running = new Set();
const kept = mkdtempSync(join(tmpdir(), "ica-collections-")); // not those of who runs the tests

process.on("exit", () => {
  running.forEach((child) => child.kill("SIGKILL")); // if tests break off
  rmSync(kept, { recursive: true, force: true });
});

/**
 * A loopback port that no other process gets from the system while this one runs, so that a server can start on it
 * again. Node.js cannot bind without listening, so one end of an idle connection holds it.
 */
async function reservePort() {
  const listener = createServer().listen(0, "127.0.0.1");
  await once(listener, "listening");
  const { port } = listener.address();
  connect(port, "127.0.0.1").unref();
  const [holder] = await once(listener, "connection");
  holder.unref();
  listener.close();
  return port;
}

export class Server {
  #flags;
  #process = null;
  #log = "";
  #onResume = () => {};
  port = 0; // 0: a reserved one; kept when started again, so that the page finds it
  webPort = 0;
  environment = {};

  constructor(flags) {
    this.#flags = flags;
  }

  /** A server that has said its addresses; `flags` are those of `serve`. */
  static async start(...flags) {
    const server = new Server(flags);
    await server.start();
    return server;
  }

  async start() {
    this.port ||= await reservePort();
    this.webPort ||= await reservePort();
    const child = spawn(PROGRAM,
      ["serve", "--port", this.port, "--web-port", this.webPort, "--collections", kept, ...this.#flags].map(String),
      { stdio: ["ignore", "pipe", "pipe"], env: { ...process.env, ...this.environment } });
    running.add(child);
    child.once("exit", () => running.delete(child));
    child.stderr.on("data", (text) => { this.#log += text; });
    this.#process = child;
    const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
    for (const [member, what] of LINES) {
      const { value = "" } = await lines.next();
      const [, port] = new RegExp(`^${what}\\s+http://127\\.0\\.0\\.1:(\\d+)$`).exec(value) ?? [];
      if (!port) {
        await this.kill();
        throw new Error(`expected the address of the ${what}, got "${value}": ${this.#log}`);
      }
      this[member] = Number(port);
    }
  }

  /** The address of the API. */
  get api() {
    return `http://127.0.0.1:${this.port}`;
  }

  /** The address of the page. */
  get url() {
    return `http://127.0.0.1:${this.webPort}/`;
  }

  get log() {
    return this.#log;
  }

  /** Let it stand still, in the middle of its work. */
  pause() {
    this.#process.kill("SIGSTOP");
    return new Promise((resolve) => { // true when it is resumed, false if it is killed
      this.#onResume = () => resolve(true);
      this.#process.once("exit", () => resolve(false));
    });
  }

  resume() {
    this.#process.kill("SIGCONT");
    this.#onResume();
  }

  /** Ask it to end; its exit status. */
  stop() {
    return this.#end("SIGTERM");
  }

  /** As a crash or a pulled plug ends it. */
  kill() {
    return this.#end("SIGKILL");
  }

  async #end(signal) {
    const child = this.#process;
    if (child.exitCode === null && child.signalCode === null) {
      child.kill(signal);
      this.resume(); // who stands still does not hear
      await once(child, "exit");
    }
    return child.exitCode;
  }
}
