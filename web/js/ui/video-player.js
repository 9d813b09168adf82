// A video of a collection with the browser's own controls. The browser fetches it in ranges.

import { element } from "./element.js";

const CONTROLS_PX = 72; // along the lower edge

/**
 * @param {import("../collection/kept-images.js").KeptImage} image
 * @param {object} how
 * @param {string} how.words it starts at the moment that matches them, if any
 * @param {AbortSignal} how.signal stops and removes the video
 * @param {() => void} how.onUnplayable
 */
export function videoPlayer(image, { words, signal, onUnplayable }) {
  const video = /** @type {HTMLVideoElement} */ (element("video", { className: "lb-video", controls: true,
    autoplay: true, playsInline: true, poster: image.thumbnail, "aria-label": image.path }));
  video.addEventListener("error", onUnplayable, { signal });
  // A browser that lacks only the codec of the picture, often HEVC, plays the sound and reports no error.
  video.addEventListener("loadedmetadata", () => video.videoWidth === 0 && onUnplayable(), { signal });
  video.addEventListener("pointerdown", (event) => {
    if (event.pointerType === "mouse" || event.offsetY > video.clientHeight - CONTROLS_PX) {
      event.stopPropagation(); // The viewer gets only swipes across the picture.
    }
  });
  signal.addEventListener("abort", () => {
    video.remove();
    video.removeAttribute("src");
    video.load(); // ends the download
  });
  (words ? image.momentOf(words, { signal }).catch(() => 0) : Promise.resolve(0)).then((time) => {
    if (!signal.aborted) {
      video.src = `${image.original}#t=${time}`;
    }
  });
  return video;
}
