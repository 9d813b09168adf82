// The viewer's slideshow: each photo for a few seconds, each video to its end.

import { t } from "../i18n.js";
import { button } from "./element.js";
import { icon } from "./icons.js";

const SLIDE_MS = 4000;

export class Slideshow {
  node = button("icon-button", "", () => this.toggle());
  isPlaying = false;
  #timer = 0;
  /** @type {Promise<WakeLockSentinel|void>|undefined} keeps the screen on */
  #lock;
  #stage;
  #next;

  /** @param {HTMLElement} stage holds the photo or video @param {() => void} next */
  constructor(stage, next) {
    this.#stage = stage;
    this.#next = next;
    stage.addEventListener("ended", () => this.isPlaying && next(), true);
    this.pause();
  }

  toggle() {
    this.#set(!this.isPlaying);
    this.wait();
    const video = this.#stage.querySelector("video");
    this.isPlaying ? video?.play().catch(() => {}) : video?.pause();
  }

  pause() {
    this.#set(false);
  }

  /** @param {boolean} isPlaying */
  #set(isPlaying) {
    this.isPlaying = isPlaying;
    this.hold();
    this.#lock?.then((lock) => lock?.release());
    this.#lock = isPlaying ? navigator.wakeLock?.request().catch(() => {}) : undefined;
    this.#stage.classList.toggle("playing", isPlaying);
    this.node.ariaLabel = this.node.title = t(isPlaying ? "lightbox.pause" : "lightbox.play");
    this.node.replaceChildren(icon(isPlaying ? "pause" : "play"));
  }

  /** Stop the clock while a slide loads. */
  hold() {
    clearTimeout(this.#timer);
  }

  /** Start the clock. A video that the browser refuses to start counts as a photo. */
  wait() {
    this.hold();
    if (this.isPlaying) {
      this.#timer = window.setTimeout(() => {
        const video = this.#stage.querySelector("video");
        const isWatched = video && !video.ended && (video.played.length > 0 || video.networkState === video.NETWORK_LOADING);
        isWatched || document.querySelector("dialog[open]:not(.lightbox)") ? this.wait() : this.#next();
      }, SLIDE_MS);
    }
  }
}
