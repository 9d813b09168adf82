/* SPDX-License-Identifier: Apache-2.0 */
/* The themes that a set is listed under, and the labels of groups that were sorted by names. */
#ifndef ICA_DOMAIN_THEMES_THEME_LABELS_H
#define ICA_DOMAIN_THEMES_THEME_LABELS_H

#include "domain/description/description.h"
#include "domain/description/zero_shot/name_scores.h"

/* ---- Theme choice ----
 * Which themes (parent categories) a set of images is listed under, and which of them each image or
 * group belongs to. */

/* Starts all zero. */
struct ica_theme_choice {
    bool is_listed[ICA_MAX_THEMES];
};

/* The narrowest theme that is true of the `n` images scores[rows[i]] together, or ICA_NO_THEME. */
uint16_t ica_theme_of_images(const struct ica_name_tree *tree,
                             const struct ica_name_scores scores[], const size_t rows[], size_t n);

/* ---- Labels ---- */

/* The theme (parent category) and name assigned to an image. Images with equal labels
 * form a group. */
struct ica_theme_label {
    uint16_t theme; /* ICA_NO_THEME: "Other photos" */
    uint16_t name;  /* ICA_NO_NAME: the rest of the theme, "more dogs" */
    bool is_visual; /* the image was grouped by its looks, so only the theme applies */
};

/* Nobody would make a group of "ingredients" or "hoofed animals". A broad name is allowed only if
 * it is also a theme below another: "drinks". */
bool ica_may_name_group(const struct ica_name_tree *tree, uint16_t index);

/* Add to `choice` the themes that list the `n` labels best, and move each label to one of them. */
void ica_theme_labels_list(const struct ica_name_tree *tree, struct ica_theme_label labels[],
                           size_t n, size_t n_library, struct ica_theme_choice *choice);

/* Whether the label has no name, or a broad one. */
bool ica_theme_label_is_broad(const struct ica_name_tree *tree, struct ica_theme_label label);

/* Whether the label's name, or else its theme, may be true of the image. This is a looser test than
 * the election uses. `support` is working memory. */
bool ica_theme_label_is_plausible(const struct ica_name_tree *tree,
                                  struct ica_theme_label theme_label,
                                  const struct ica_name_scores *scores,
                                  struct ica_support *support);

/* A number below ica_theme_label_count() that is different for each name, and for each theme
 * without one. */
size_t ica_theme_label_number(const struct ica_name_tree *tree, struct ica_theme_label theme_label);
size_t ica_theme_label_count(const struct ica_name_tree *tree);

/* The heading of a theme, which may be ICA_NO_THEME: "Dogs". */
void ica_theme_write(const struct ica_name_tree *tree, uint16_t theme, enum ica_language language,
                     char text[ICA_MAX_THEME]);

/* The name of a label's group. The rest of a theme is "more dogs", or "dogs" if it `is_alone`. */
void ica_theme_label_write(const struct ica_name_tree *tree, struct ica_theme_label theme_label,
                           bool is_alone, enum ica_language language,
                           char text[ICA_MAX_DESCRIPTION]);

/* A key for storing the label, the same in every language: "dogs/dog/in the snow". */
void ica_theme_label_key(const struct ica_name_tree *tree, struct ica_theme_label label,
                         char key[ICA_MAX_LABEL_KEY]);

/* The label with this key. False if the vocabulary no longer has it. */
bool ica_theme_label_of_key(const struct ica_name_tree *tree, const char *key,
                            struct ica_theme_label *out);

/* The label that has this text and theme. False if there is none. Takes linear time. */
bool ica_theme_label_find(const struct ica_name_tree *tree, const char *text, const char *theme,
                          enum ica_language language, struct ica_theme_label *out);

#endif
