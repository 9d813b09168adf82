// Requests names for edited groups of a one-off result. The server stores nothing of a result, so a
// few images of each group are sent again.

/**
 * @typedef {import("./group.js").Group} Group
 * @typedef {import("./texts.js").Cluster} Cluster
 * @typedef {import("./collection.js").Collection} Collection
 * @typedef {(samples: string[][], onPreview: (clusters: Cluster[]) => void) => Promise<Cluster[]>} Describe
 *   answers with one cluster for each sample of image ids
 */

const SAMPLE = 12; // images per group
const BATCH = 8; // groups per request, plus as many with clashing names
const DEBOUNCE_MS = 150; // slider debounce

/**
 * Spread evenly, so that each part of a merged group has its share.
 * @param {Collection} collection
 * @param {Group} group
 */
function sampleOf(collection, { ids }) {
  const length = Math.min(SAMPLE, ids.length);
  const even = Array.from({ length }, (_, index) => ids[Math.floor(index * ids.length / length)]);
  return [...new Set([...even, ...collection.endsOf(ids)])];
}

/** "dogs", or "dogs (2)" as the last resort. @type {(text: string, taken: Set<string>) => string} */
function distinct(text, taken) {
  let candidate = text;
  for (let number = 2; text && taken.has(candidate); number++) {
    candidate = `${text} (${number})`;
  }
  taken.add(candidate);
  return candidate;
}

/** @param {Collection} collection @param {Describe} describe */
async function nameBatch(collection, describe) {
  const outdated = new Set(collection.outdated);
  const groups = [...outdated].slice(0, BATCH);
  const others = collection.clusters.filter((group) => !outdated.has(group));
  const samples = (/** @type {Group[]} */ some) => some.map((group) => sampleOf(collection, group));
  const take = (/** @type {Cluster[]} */ clusters) => {
    const taken = new Set(others.map(({ description }) => description));
    collection.describe(groups.map(({ ids }, index) =>
      [ids, { ...clusters[index], description: distinct(clusters[index].description ?? "", taken) }]));
  };
  // A named group keeps its name until the new one arrives.
  const isNameless = groups.some(({ basis, ids }) => basis !== ids);
  let clusters = await describe(samples(groups), (quick) => isNameless && take(quick));
  const wanted = new Set(clusters.map(({ description }) => description));
  const rivals = others.filter(({ description }) => description && wanted.has(description)).slice(0, BATCH);
  if (rivals.length > 0) { // Groups described together get distinct names.
    clusters = await describe(samples([...groups, ...rivals]), () => {});
  }
  take(clusters);
}

/**
 * Keep a result's descriptions up to date. A failure is retried at the next change.
 * @param {Collection} collection
 * @param {Describe} describe
 * @param {AbortSignal} signal
 */
export function keepNamed(collection, describe, signal) {
  let timer = 0;
  let isBusy = false;
  const work = async () => {
    isBusy = true;
    try {
      while (!signal.aborted && collection.outdated.length > 0) {
        await nameBatch(collection, describe);
      }
    } catch {
      // The server may be down or busy.
    }
    isBusy = false;
  };
  const look = () => {
    clearTimeout(timer);
    timer = isBusy ? 0 : Number(setTimeout(work, DEBOUNCE_MS));
  };
  collection.addEventListener("change", look, { signal });
  look();
}
