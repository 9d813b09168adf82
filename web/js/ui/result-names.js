// The names of a one-off result after it is shown: the better ones that follow its preview, and new
// ones for edited groups.

import { describerOf, suggestedBy } from "../api/describe.js";
import { keepNamed } from "../collection/namer.js";
import { t } from "../i18n.js";
import { WorkBar } from "./collection/work-bar.js";
import { say } from "./live.js";

export class ResultNames {
  #life = new AbortController();
  #work = new WorkBar();
  #collection;
  #askForWays;
  /** @type {Promise<string[]>|undefined} */
  #ways;

  /**
   * @param {import("../collection/collection.js").Collection} collection
   * @param {import("../images/image-store.js").ImageStore} images
   * @param {Record<string, string>} options the result's options
   */
  constructor(collection, images, options) {
    const { signal } = this.#life;
    this.#collection = collection;
    this.#askForWays = () => suggestedBy(/** @type {any} */ (collection.answer), images, options);
    const isDefault = !options.describer && options.effort !== "quick";
    this.#work.node.classList.add("naming");
    keepNamed(collection, describerOf(images, options, signal), signal);
    document.addEventListener("siglip", () => isDefault && collection.expireDescriptions(), { signal });
  }

  /** Other ways to sort the result. They are asked for once. */
  suggestedBy() {
    return this.#ways ??= this.#askForWays();
  }

  /** The progress indicator for the final names. */
  get progress() {
    return this.#work.node;
  }

  /** @param {{done?: number, total?: number}} progress */
  showProgress({ done = 0, total = 0 }) {
    this.#work.show(t("better.coming"), done, total);
  }

  /**
   * Take the names of the final answer when it comes.
   * @param {Promise<any>} answer
   * @param {AbortController} request aborted by `close`
   * @returns {Promise<boolean>} whether it arrived; if not, later requests name the groups
   */
  async awaitFinal(answer, request) {
    this.#life.signal.addEventListener("abort", () => request.abort());
    this.showProgress({});
    try {
      this.#collection.takeNames(await answer);
      say(t("better.named"));
      return true;
    } catch {
      this.#collection.expireDescriptions();
      return false;
    } finally {
      this.#work.hide();
    }
  }

  /** Call when the result is no longer shown. */
  close() {
    this.#life.abort();
  }
}
