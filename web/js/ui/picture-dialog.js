// SPDX-License-Identifier: Apache-2.0
// The photo viewer for views whose address does not name an image.

import { Actions } from "./actions.js";
import { LightBox } from "./light-box.js";

/**
 * Show an image above the page, until it is closed or the browser goes back.
 * @param {import("./collection/collection-view.js").CollectionView} view
 * @param {import("../api/collections.js").Image} image
 * @param {import("../api/collections.js").Image[]} [images] the images to browse
 * @param {string} [words] the search that found them
 */
export function showPicture({ whole: collection }, image, images = [image], words = "") {
  const life = new AbortController();
  const { signal } = life;
  const ids = images.map(({ id }) => String(id));
  const actions = Object.assign(new Actions(collection, collection.images, signal), { route: {
    place: { theme: null, group: null },
    up: () => history.back(),
    replace: (/** @type {{image: string}} */ place) => viewer.show(place.image, ids),
  } });
  /** @type {LightBox} */
  const viewer = new LightBox(actions, words);
  collection.images.learn(images);
  collection.addEventListener("change", () => viewer.update(ids), { signal });
  history.pushState(history.state, "");
  addEventListener("popstate", () => {
    life.abort();
    viewer.close();
    viewer.node.remove();
  }, { signal });
  document.body.append(viewer.node);
  viewer.show(String(image.id), ids);
}
