// Time slicing, which keeps the page responsive.

const SLICE_MS = 12;

/** Yield to the event loop. @returns {Promise<void>} */
export const pause = () => new Promise((resolve) => {
  setTimeout(resolve);
});

export class Slices {
  #start = performance.now();

  /** Yield if the current slice is used up. */
  async rest() {
    if (performance.now() - this.#start > SLICE_MS) {
      await pause();
      this.#start = performance.now();
    }
  }
}
