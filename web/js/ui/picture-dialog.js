// The photo viewer for views whose address does not name an image.

import { LightBox } from "./light-box.js";

/**
 * Show an image above the page, until it is closed or the browser goes back.
 * @param {import("./actions.js").Actions} actions
 * @param {string} id
 * @param {string[]} ids the images to browse; those that leave the view are skipped
 * @param {string} [words] the search that found them
 */
export function showPicture(actions, id, ids, words = "") {
  const life = new AbortController();
  const { signal } = life;
  const collection = /** @type {any} */ (actions.collection);
  const route = {
    place: { group: null },
    up: () => {
      if (!signal.aborted) { // A second step back would leave the view.
        life.abort();
        history.back();
      }
    },
    replace: (/** @type {{image: string}} */ { image }) => viewer.show(image, remaining()),
  };
  /** @type {LightBox} */
  const viewer = new LightBox(actions, { route, words, signal });
  const listed = new Set(actions.shown().ids);
  const remaining = () => {
    const now = new Set(actions.shown().ids);
    return ids.filter((one) => (listed.has(one) ? now.has(one) : !collection.isHidden?.(one)));
  };
  collection.addEventListener("change", () => viewer.update(remaining()), { signal });
  actions.addEventListener("shown", () => viewer.update(remaining()), { signal });
  history.pushState(history.state, "");
  addEventListener("popstate", () => {
    life.abort();
    viewer.close();
    viewer.node.remove();
  }, { once: true });
  document.body.prepend(viewer.node); // It goes first, since the view's own viewer has the same ids.
  viewer.show(id, ids);
  return viewer;
}
