// Portraits, and the dialogs of the People view.

import { ask, pathOf } from "../../api/collections.js";
import { plural, t } from "../../i18n.js";
import { button, element } from "../element.js";
import { openSheet, problemLine } from "../sheet.js";

/**
 * @typedef {{id: number, name: string|null, images: number, cover: number, examples: number[], hidden: boolean}} Person
 * @typedef {import("../collection/collection-view.js").CollectionView} View
 */

/** @param {Person} person */
export const nameOf = ({ name }) => name ?? t("people.unnamed");

/** @param {View} view @param {number} face */
export const portrait = ({ collection }, face) => element("img", { className: "portrait", alt: "", loading: "lazy",
  draggable: false, src: pathOf(collection.id, "faces", face, "preview") });

/** @param {View} view @param {Person[]} people @param {(person: Person) => unknown} choose */
export function askPerson(view, people, choose) {
  const dialog = openSheet(t("edit.mergeWith"), [element("div", { className: "people few" }, ...people.map((person) =>
    button("person", [portrait(view, person.cover), nameOf(person)], () => {
      dialog.close();
      choose(person);
    })))]);
}

/** @param {() => unknown} turnOff */
export function confirmOff(turnOff) {
  const dialog = openSheet(t("people.off"), [element("p", {}, t("people.offWhy")), element("div", { className: "view-tools" },
    button("button primary", t("people.delete"), () => {
      dialog.close();
      turnOff();
    }))]);
}

/** "Is this the same person?", answered with Y, N and S. @param {View} view */
export function askQuestions(view) {
  const { node: problem, attempt } = problemLine();
  const pair = element("div", { className: "people-pair", "aria-live": "polite" });
  const skipped = new Set();
  /** @type {{person: Person, other: Person}|undefined} */
  let question;
  const keyOf = (/** @type {typeof question} */ one) => `${one?.person.id} ${one?.other.id}`;
  const side = (/** @type {Person} */ person) => element("div", {},
    element("p", {}, element("b", {}, nameOf(person)), ` · ${plural("wall.photos", person.images)}`),
    ...person.examples.map((face) => portrait(view, face)));
  async function next() {
    /** @type {{questions: typeof question[]}} */
    const { questions } = await ask(pathOf(view.collection.id, "people", "questions"));
    question = questions.find((one) => !skipped.has(keyOf(one)));
    pair.replaceChildren(...question ? [side(question.person), side(question.other)] : [t("people.noQuestions")]);
    answers.hidden = !question;
  }
  const answer = (/** @type {string} */ kind) => attempt(async () => {
    const asked = question;
    question = undefined; // A second key press must not answer a pair that the user has not seen.
    if (asked) {
      skipped.add(keyOf(asked));
      await Promise.resolve(kind && view.decide({ kind, person: asked.person.id, other: asked.other.id })).finally(next);
    }
  });
  const choices = [["Y", "people.same", "person-merge"], ["N", "people.different", "person-distinct"], ["S", "people.skip", ""]];
  const answers = element("div", { className: "view-tools" }, ...choices.map(([key, words, kind]) =>
    button("button", [t(words), element("kbd", { "aria-hidden": "true" }, key)], () => answer(kind), { "aria-keyshortcuts": key })));
  const dialog = openSheet(t("people.question"), [pair, problem, answers]);
  dialog.addEventListener("keydown", ({ key, repeat, ctrlKey, metaKey }) => {
    const choice = choices.find(([letter]) => letter === key.toUpperCase());
    return choice && !repeat && !ctrlKey && !metaKey && answer(choice[2]);
  });
  dialog.addEventListener("close", () => view.reload());
  attempt(next);
}
