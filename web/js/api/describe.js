// Describes existing groups: POST /v1/cluster with `group_sizes`.

import { ApiError, cluster } from "./client.js";

/** @typedef {import("../collection/texts.js").Cluster} Cluster */

/** @type {(answer: any, samples: string[][]) => Cluster[]} */
function clustersOf({ clusters }, samples) {
  if (clusters.length !== samples.length) {
    throw new ApiError("answer");
  }
  return samples.map((sample) => clusters.find((/** @type {{image_ids: string[]}} */ { image_ids: ids }) =>
    sample.includes(ids[0])));
}

/**
 * @param {import("../images/image-store.js").ImageStore} images
 * @param {Record<string, string>} options the result's options
 * @param {AbortSignal} signal
 * @returns {import("../collection/namer.js").Describe}
 */
export function describerOf(images, options, signal) {
  return async (samples, onPreview) => {
    const files = /** @type {any[]} */ (samples.flat().map((id) => images.get(id)));
    const answer = await cluster(files, { signal,
      options: { describer: options.describer, effort: options.effort, language: options.language, preview: true,
        ...(options.strategy === "events" && { strategy: "events" }), // Events get titles.
        group_sizes: samples.map(({ length }) => length).join() },
      onPreview: (quick) => onPreview(clustersOf(quick, samples)) });
    return clustersOf(answer, samples);
  };
}
