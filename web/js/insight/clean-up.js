// Turns the user's answer to one of the server's clean-up questions into a decision. No DOM.

/**
 * @typedef {import("../api/collections.js").Question} Question
 * @typedef {import("../api/collections.js").Decision & {images: number[]}} Decision
 */

/** @type {import("../api/collections.js").Section[]} */
export const SECTIONS = ["duplicates", "bursts", "bad_shots"];

/** @type {(question: Question) => number[]} */
export const imagesOf = ({ shots }) => shots.flatMap(({ images }) => images);

/** Builds a decision from pairs of an image and its replacement. @type {(fates: number[][]) => Decision} */
export const cullOf = (fates) =>
  ({ kind: "cull", images: fates.map(([image]) => image), instead: fates.map(([, instead]) => instead) });

/**
 * The decision to keep the shots `stay`. A changed file is neither set aside nor a replacement. Further
 * files of a kept shot stay undecided, because they may be spare copies.
 * @type {(question: Question, stay: Set<number>, aside: Set<number>) => Decision}
 */
export function decisionOf(question, stay, aside) {
  if (question.section === "bad_shots" && stay.size > 0) {
    return { kind: "fine", images: imagesOf(question) };
  }
  const keeper = question.shots.find(({ images, changed }) => stay.has(images[0]) && !changed)?.images[0] ?? 0;
  const isBlocked = stay.size > 0 && keeper === 0;
  return cullOf(question.shots.flatMap(({ images, changed }) => (isBlocked || changed || stay.has(images[0])
    ? images.filter((image, i) => i === 0 || aside.has(image)).map((image) => [image, image])
    : images.map((image) => [image, keeper]))));
}
