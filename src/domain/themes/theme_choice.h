/* SPDX-License-Identifier: Apache-2.0 */
/* Which themes (parent categories) a set of images is listed under, and which of them each image or
 * group belongs to. */
#ifndef ICA_DOMAIN_THEMES_THEME_CHOICE_H
#define ICA_DOMAIN_THEMES_THEME_CHOICE_H

#include "domain/description/zero_shot/name_scores.h"

/* Starts all zero. */
struct ica_theme_choice {
    bool is_listed[ICA_MAX_THEMES];
};

/* The fewest images that are worth a theme, or a typical group, in a library of `n_images`. */
size_t ica_least_group_size(size_t n_images);

/* Add to shares[t] the image's evidence for theme t and all themes below it. */
void ica_theme_shares_add(const struct ica_name_tree *tree, const struct ica_name_scores *image,
                          double shares[ICA_MAX_THEMES]);

/* The narrowest theme that is true of the `n` images scores[rows[i]] together, or ICA_NO_THEME. */
uint16_t ica_theme_of_images(const struct ica_name_tree *tree,
                             const struct ica_name_scores scores[], const size_t rows[], size_t n);

/* Add to `choice` the themes that divide some images best. counts[t] is how many have t as their
 * narrowest theme. They may be a part of a library of `n_library` images that has themes. */
void ica_themes_choose(const struct ica_name_tree *tree, const size_t counts[ICA_MAX_THEMES],
                       size_t n_library, struct ica_theme_choice *choice);

/* `theme` if it is listed, else its nearest broader theme that is, or ICA_NO_THEME. */
uint16_t ica_listed_theme(const struct ica_name_tree *tree, const struct ica_theme_choice *choice,
                          uint16_t theme);

#endif
