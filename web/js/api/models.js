// The API of installed and downloadable models.

import { jobError } from "./client.js";
import { ask } from "./collections.js";

/**
 * @typedef {{name: string, title: string, use: string, licence: string, bytes: number,
 *   installed: boolean, reads_words: boolean, writes_captions: boolean, recommended: boolean}} Offer
 * @typedef {{name: string, state: "coming"|"ready"|"failed", done: number, total: number,
 *   message: string|null}} Change
 * @typedef {{data: {name: string, default: boolean}[], captioners: {name: string}[],
 *   offered?: Offer[], change?: Change|null}} Models `offered` needs the right to change models
 */

const POLL_MS = 700; // polling interval
const LOAD_TIMEOUT_MS = 180_000; // time allowed for the server to load a large model

/** @type {(how?: import("./collections.js").How) => Promise<Models>} */
export const models = (how) => ask("v1/models", how);

/** @type {(name: string) => string} */
const pathOf = (name) => `v1/models/${encodeURIComponent(name)}/use`;

/** Switch the server to an offered model. @type {(name: string) => Promise<Change>} */
export const useModel = (name) => ask(pathOf(name), { method: "POST" });

/** Install a model without switching to it. @type {(name: string) => Promise<Change>} */
export const installModel = (name) => ask(`v1/models/${encodeURIComponent(name)}/install`, { method: "POST" });

/** Cancel a model's download. @type {(name: string) => Promise<void>} */
export const cancelDownload = (name) => ask(pathOf(name), { method: "DELETE" });

/**
 * Wait until the server has switched to a model.
 * @param {Change} first
 * @param {{onProgress?: (change: Change) => void, signal?: AbortSignal, onlyInstalled?: boolean}} [how]
 *   onlyInstalled: it need not become the default model
 * @returns {Promise<boolean>} false if the server keeps its previous model
 */
export async function waitForModel(first, { onProgress = () => {}, signal, onlyInstalled = false } = {}) {
  /** @type {Change|null} */
  let change = first;
  let seen = Date.now();
  while (change) {
    if (change.state === "failed") {
      throw jobError(change);
    }
    onProgress(change);
    await new Promise((resolve) => {
      setTimeout(resolve, POLL_MS);
    });
    try {
      const { data, captioners, change: next = null } = await models({ signal });
      const isIn = [...data.filter((one) => one.default || onlyInstalled), ...captioners]
        .some(({ name }) => name === first.name);
      if (!next) {
        return isIn;
      }
      change = next;
      seen = Date.now();
    } catch (error) {
      const { code } = /** @type {import("./client.js").ApiError} */ (error);
      if (signal?.aborted || !["connection", "busy"].includes(code) || Date.now() - seen > LOAD_TIMEOUT_MS) {
        throw error;
      }
      change = { ...change, state: "ready" }; // The network may be down briefly.
    }
  }
  return false;
}
