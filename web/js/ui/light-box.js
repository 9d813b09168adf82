// <dialog class="lightbox">: one photo in full or one video, its neighbours an arrow or a swipe away.

import { dateLocale, t } from "../i18n.js";
import { knownDate } from "../insight/dates.js";
import { shortNameOfPlace } from "../insight/places.js";
import { formatPeriod } from "../insight/timeline.js";
import { ActionButtons } from "./action-buttons.js";
import { performKey, targetOf } from "./action-table.js";
import { button, element } from "./element.js";
import { FullImages } from "./full-images.js";
import { icon } from "./icons.js";
import { imageDetails } from "./image-details.js";
import { say } from "./live.js";
import { Slideshow } from "./slideshow.js";
import { videoPlayer } from "./video-player.js";
import { Zoom } from "./zoom.js";

const STEP = 1.5; // of the zoom buttons and keys
const REST_MS = 300; // on a photo, until more is asked about it than is known

const named = (words) => ({ "aria-label": t(words), title: t(words) });

/** "12 July 2025 · Lisbon, Portugal", or as much of it as is known. */
function whenAndWhere(facts) {
  const date = knownDate(facts).slice(0, "2025-07-12".length);
  return [date && formatPeriod(date, "full", dateLocale()), shortNameOfPlace(facts.place ?? {})].filter(Boolean).join(" · ");
}

export class LightBox {
  #actions;
  #full;
  #ids = [];
  #id = null;
  #details = false; // whether they are open
  #timer = 0;
  #photo = element("img", { className: "lb-photo", alt: "", draggable: false });
  #name = element("h2", { className: "lb-name", id: "lb-name" });
  #position = element("span", { className: "lb-position" });
  #file = element("span", { className: "lb-file" });
  #note = element("p", { className: "lb-note", hidden: true });
  #panel = element("aside", { className: "lb-details" });
  #previous = button("icon-button lb-step lb-previous", icon("left", 28), () => this.#step(-1),
    named("lightbox.previous"));
  #next = button("icon-button lb-step lb-next", icon("right", 28), () => this.#step(1),
    named("lightbox.next"));
  #out = button("icon-button", icon("zoomOut"), () => this.#zoom.by(1 / STEP),
    named("lightbox.zoomOut"));
  #in = button("icon-button", icon("zoomIn"), () => this.#zoom.by(STEP), named("lightbox.zoomIn"));
  #info = button("icon-button lb-info", icon("info"), () => this.#toggleDetails(),
    named("lightbox.details"));
  #dock = element("div", { className: "dock" });
  #buttons;
  #route;
  #slideshow;
  #zoom;
  #words;
  #showing = new AbortController(); // ends when the image is left

  /**
   * @param {import("./actions.js").Actions} actions
   * @param {object} [how]
   * @param {string} [how.words] of a search: videos start at the moment that matches them
   * @param {object} [how.route] in place of the view's
   * @param {AbortSignal} [how.signal] ends the viewer before the view
   */
  constructor(actions, { words = "", route = actions.route, signal = actions.signal } = {}) {
    this.#actions = actions;
    this.#route = route;
    this.#buttons = new ActionButtons(() => this.#target, { room: [3, 7], iconsOnly: true, signal });
    this.#words = words;
    this.#full = new FullImages(actions.images);
    const close = () => route.up();
    const stage = element("div", { className: "lb-stage" }, this.#photo, this.#previous,
      this.#next);
    this.#slideshow = new Slideshow(stage, () => this.#go(this.#ids[this.#ids.indexOf(this.#id) + 1] ?? this.#ids[0]));
    this.node = element("dialog", { className: "lightbox", "aria-labelledby": "lb-name" },
      element("div", { className: "lb-bar" },
        button("icon-button", icon("close"), close, named("edit.close")),
        element("div", { className: "lb-names" }, this.#name, element("p", {}, this.#position, this.#file))),
      element("div", { className: "lb-tools" },
        this.#out, this.#in, this.#slideshow.node, this.#buttons.node, this.#info),
      stage, this.#note, this.#panel, this.#dock);
    this.#zoom = new Zoom(stage, this.#photo, {
      swipe: (direction) => this.#step(direction),
      dismiss: close,
      change: (scale) => {
        this.#out.disabled = scale <= 1;
        if (scale > 1) {
          this.#slideshow.pause();
        }
      },
    });
    this.node.addEventListener("cancel", (event) => {
      event.preventDefault(); // Escape goes one step back like the button, in the history too
      close();
    });
    this.node.addEventListener("keydown", (event) => this.#onKey(event));
  }

  get #target() {
    return targetOf(this.#actions, "viewer", { kind: "image", keys: [this.#id] });
  }

  /** Start the slideshow. */
  play() {
    this.#slideshow.toggle();
  }

  get isOpen() {
    return this.node.open;
  }

  /** The image that is shown, or was last. */
  get image() {
    return this.#id;
  }

  /**
   * Show an image.
   * @param {string} id
   * @param {string[]} ids  those to leaf through
   */
  show(id, ids) {
    const other = id !== this.#id;
    this.#id = id;
    this.#ids = ids;
    if (!this.node.open) {
      this.node.showModal();
      this.#dock.append(this.#actions.dock.messages);
      this.#panel.hidden = !this.#details;
    } else if (!other) {
      this.#write();
      return;
    }
    this.#draw();
  }

  /** The collection changed: a photo that left the group makes room for the next one. */
  update(ids) {
    if (ids.includes(this.#id)) {
      this.#ids = ids;
      this.#write();
      return;
    }
    const index = this.#ids.indexOf(this.#id);
    const next = this.#ids.slice(index).find((id) => ids.includes(id)) ?? ids.at(-1);
    if (next === undefined) {
      this.#route.up();
    } else {
      this.#go(next);
    }
  }

  #go(image) {
    this.#route.replace({ group: this.#route.place.group, image });
  }

  close() {
    if (this.node.open) {
      clearTimeout(this.#timer);
      this.#slideshow.pause();
      this.#showing.abort();
      this.node.close();
      this.#actions.dock.node.prepend(this.#actions.dock.messages);
      this.#photo.removeAttribute("src");
      this.#full.keep([]);
    }
  }

  #step(direction) {
    const next = this.#ids[this.#ids.indexOf(this.#id) + direction];
    if (next !== undefined) {
      this.#go(next);
      say(`${this.#name.textContent}, ${this.#position.textContent}`);
    }
  }

  async #draw() {
    const { images, collection } = this.#actions;
    const id = this.#id;
    const image = images.get(id);
    const known = this.#actions.factsOf(id);
    this.#showing.abort();
    const { signal } = this.#showing = new AbortController();
    this.#slideshow.hold();
    this.#photo.hidden = this.#in.disabled = false;
    this.#photo.alt = image?.path ?? id;
    this.#photo.style.background = image?.ground ?? "";
    this.#photo.classList.remove("fresh");
    if (image?.thumbnail) {
      this.#photo.src = image.thumbnail;
    } else {
      this.#photo.removeAttribute("src");
    }
    this.#zoom.fit(image?.width || known.width, image?.height || known.height);
    this.#note.hidden = true;
    this.#write();
    const index = this.#ids.indexOf(id);
    const near = [this.#ids[index + 1], this.#ids[index - 1]]
      .filter((other) => other !== undefined);
    this.#full.keep([id, ...near]);
    await collection.loadImages?.([id, ...near]).catch(() => {}); // Only the details say which are videos.
    if (signal.aborted) {
      return;
    }
    this.#writeTitle();
    if (typeof image?.duration === "number") {
      this.#play(image, signal);
    } else {
      await this.#full.load(id).then((full) => {
        if (!signal.aborted) {
          this.#photo.src = full.src;
        }
      }, () => this.#tellForeign(id, known));
    }
    if (!signal.aborted) {
      this.#slideshow.wait();
    }
    for (const other of signal.aborted ? [] : near) {
      this.#full.load(other).catch(() => {});
    }
  }

  #play(image, signal) {
    this.#photo.hidden = this.#in.disabled = true;
    this.#photo.after(videoPlayer(image, { words: this.#words, signal, onUnplayable: () => this.#showFrames(image) }));
  }

  #showFrames(image) {
    this.#showing.abort();
    const { signal } = this.#showing = new AbortController();
    this.#photo.hidden = this.#in.disabled = false;
    this.#photo.addEventListener("load", () => this.#zoom.fit(this.#photo.naturalWidth, this.#photo.naturalHeight), { signal });
    this.#photo.src = image.frames;
    this.#note.replaceChildren(t("videos.unplayable"), " ", element("a",
      { className: "button small", href: image.original, download: this.#actions.nameOf(image.id) }, t("lightbox.download")));
    this.#note.hidden = false;
  }

  #tellForeign(id, { format }) {
    if (this.#id === id) {
      const words = this.#photo.src ? "lightbox.foreign" : "lightbox.noPicture";
      this.#note.textContent = t(words, { format: (format ?? "").toUpperCase() });
      this.#note.hidden = false;
    }
  }

  #writeTitle() {
    const name = this.#actions.nameOf(this.#id);
    const title = whenAndWhere(this.#actions.factsOf(this.#id));
    this.#name.textContent = title || name;
    this.#file.textContent = title && ` · ${name}`;
  }

  #write() {
    const index = this.#ids.indexOf(this.#id);
    this.#writeTitle();
    this.#buttons.draw();
    this.#slideshow.node.hidden = this.#ids.length < 2;
    if (this.#slideshow.node.hidden) {
      this.#slideshow.pause();
    }
    this.#position.textContent = t("lightbox.position",
      { index: index + 1, count: this.#ids.length });
    this.#previous.disabled = index <= 0;
    this.#next.disabled = index >= this.#ids.length - 1;
    this.#info.setAttribute("aria-expanded", this.#details);
    this.#writeDetails();
  }

  #writeDetails() {
    const id = this.#id;
    this.#panel.replaceChildren(...imageDetails(this.#actions, id, this.#details));
    clearTimeout(this.#timer);
    if (this.#details && !this.#actions.collection.byEvent) {
      this.#timer = setTimeout(async () => {
        if (await this.#actions.collection.learnNearest?.(id) && this.#id === id) {
          this.#writeDetails();
        }
      }, REST_MS);
    }
  }

  #toggleDetails() {
    this.#details = !this.#details;
    this.#panel.hidden = !this.#details;
    this.#info.setAttribute("aria-expanded", this.#details);
    this.#writeDetails();
  }

  #onKey(event) {
    if (event.ctrlKey || event.metaKey || event.altKey || event.target.closest("input, textarea, video, .menu")) {
      return;
    }
    const video = this.node.querySelector("video");
    const act = {
      " ": this.#slideshow.isPlaying ? () => this.#slideshow.toggle()
        : video && (() => (video.paused ? video.play().catch(() => {}) : video.pause())),
      s: () => this.#ids.length > 1 && this.#slideshow.toggle(),
      ArrowLeft: () => this.#arrow(-1, 0), ArrowRight: () => this.#arrow(1, 0),
      ArrowUp: () => this.#arrow(0, -1), ArrowDown: () => this.#arrow(0, 1),
      Home: () => this.#step(-this.#ids.indexOf(this.#id)),
      End: () => this.#step(this.#ids.length - 1 - this.#ids.indexOf(this.#id)),
      "+": () => this.#zoom.by(STEP), "=": () => this.#zoom.by(STEP),
      "-": () => this.#zoom.by(1 / STEP), 0: () => this.#zoom.reset(),
      i: () => this.#toggleDetails(),
    }[event.key];
    if (act || performKey(event.key, [this.#target])) {
      event.preventDefault();
      act?.();
    }
  }

  /** Arrows leaf, or move the picture while it is larger than the screen. */
  #arrow(x, y) {
    if (this.#zoom.scale > 1) {
      this.#zoom.pan(-90 * x, -90 * y);
    } else if (x) {
      this.#step(x);
    }
  }
}
