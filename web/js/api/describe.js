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
      options: { describer: options.describer, effort: options.effort, language: options.language, subject: options.subject, preview: true,
        ...(options.strategy === "events" && { strategy: "events" }), // Events get titles.
        group_sizes: samples.map(({ length }) => length).join() },
      onPreview: (quick) => onPreview(clustersOf(quick, samples)) });
    return clustersOf(answer, samples);
  };
}

const SHEET_IMAGES = 47;

/**
 * Ways to sort a result's images. Unless it came with them, a few images are sent again for the captioning server.
 * @param {{suggested_by?: string[], images: {id: string}[]}} answer the result
 * @param {import("../images/image-store.js").ImageStore} images
 * @param {Record<string, string>} options the result's options
 * @returns {Promise<string[]>}
 */
export async function suggestedBy(answer, images, { language, subject }) {
  const length = Math.min(SHEET_IMAGES, answer.images.length);
  const files = /** @type {any[]} */ (Array.from({ length },
    (_, index) => images.get(answer.images[Math.floor(index * answer.images.length / length)].id)));
  /** @type {{suggested_by?: string[]}} */
  const { suggested_by: ways = [] } = answer.suggested_by ? answer
    : await cluster(files, { options: { describer: "openai", effort: "quick", clusters: "1", language, subject } });
  return ways;
}
