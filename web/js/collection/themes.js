// Themes: the level above the groups. A theme is known by its name alone.

import { cleanName } from "./group.js";

/**
 * The theme of photos that fit no other, by language, as in src/domain/themes/contents.c.
 * @type {Record<string, string>}
 */
export const OTHER_THEME = { en: "Other photos", pt: "Outras fotos", es: "Otras fotos" };

/** @type {(theme: {name: string}) => boolean} */
export const isOtherTheme = ({ name }) => Object.values(OTHER_THEME).includes(name);

/**
 * Whether a group is its theme's remainder, such as "More dogs".
 * @type {(group: {title: string}, theme: string) => boolean}
 */
export const isRestOf = ({ title }, theme) => /^(?:more|mais|más) (.*)/.exec(title.toLowerCase())?.[1] === theme.toLowerCase();

const MAX_NAME_BYTES = 127; // the server's limit

/**
 * @template [G=import("./group.js").Group]
 * @typedef {{name: string, groups: G[], size: number}} Theme `size` counts the images of its groups
 */

/** @param {string} typed */
export function cleanThemeName(typed) {
  const name = cleanName(typed);
  return name.slice(0, new TextEncoder().encodeInto(name, new Uint8Array(MAX_NAME_BYTES)).read).trim();
}

/**
 * The largest theme first, but "Other photos" last. Groups keep their order; those without a theme are left out.
 * @template {{ids: unknown[]}} G
 * @param {G[]} groups
 * @param {(group: G) => string|null} themeOf
 * @returns {Theme<G>[]}
 */
export function listThemes(groups, themeOf) {
  /** @type {Map<string, Theme<G>>} */
  const themes = new Map();
  for (const group of groups) {
    const name = themeOf(group);
    if (name) {
      const theme = themes.get(name) ?? { name, groups: [], size: 0 };
      theme.groups.push(group);
      theme.size += group.ids.length;
      themes.set(name, theme);
    }
  }
  return [...themes.values()].sort((a, b) => Number(isOtherTheme(a)) - Number(isOtherTheme(b)) || b.size - a.size);
}

/**
 * The action for a rename, which is a merge if the name is taken.
 * @type {(themes: {name: string}[], text: string) => {kind: string, title: string}}
 */
export const renameAction = (themes, text) =>
  ({ kind: themes.some(({ name }) => name === text) ? "mergeThemes" : "rename", title: text });

/**
 * Add the list of themes to a result document.
 * @template {{clusters: {image_ids: string[], theme: string|null}[]}} D
 * @param {D} document
 */
export function withThemes(document) {
  const clusters = document.clusters.map(({ image_ids: ids, theme }, number) => ({ ids, theme, number }));
  const themes = listThemes(clusters, ({ theme }) => theme)
    .map(({ name, groups }) => ({ description: name, clusters: groups.map(({ number }) => number) }));
  return themes.length > 0 ? { ...document, themes } : document;
}
