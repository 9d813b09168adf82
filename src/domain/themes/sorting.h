/* SPDX-License-Identifier: Apache-2.0 */
/* Grouping by names: the themes and names are chosen for the whole set, and each image goes to a
 * name that is true of it. The outcome does not depend on the order of the images. */
#ifndef ICA_DOMAIN_THEMES_SORTING_H
#define ICA_DOMAIN_THEMES_SORTING_H

#include "domain/description/description.h"
#include "domain/themes/theme_choice.h"

/* A shelf is the theme (parent category) and name assigned to an image. Images with equal shelves
 * form a group. */
struct ica_shelf {
    uint16_t theme; /* ICA_NO_THEME: "Other photos" */
    uint16_t name;  /* ICA_NO_NAME: the rest of the theme, "more dogs" */
};

/* Everything is borrowed. */
struct ica_sorting {
    const struct ica_name_tree *tree;
    const struct ica_name_scores *scores;
    size_t n;
    /* When adding images to a library: its existing shelves, all of which stay, and its size
     * including the new images. */
    const struct ica_shelf *shelves;
    size_t n_shelves;
    size_t n_library;
};

/* Fill out[i] for each image. ICA_ENOMEM. */
enum ica_status ica_sort_by_names(const struct ica_sorting *sorting, struct ica_shelf out[],
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Whether the shelf's name, or else its theme, may be true of the image. This is a looser test than
 * sorting uses. `support` is working memory. */
bool ica_shelf_is_plausible(const struct ica_name_tree *tree, struct ica_shelf shelf,
                            const struct ica_name_scores *scores, struct ica_support *support);

/* A number below ica_shelf_count() that is different for each shelf of one sorting. */
size_t ica_shelf_number(const struct ica_name_tree *tree, struct ica_shelf shelf);
size_t ica_shelf_count(const struct ica_name_tree *tree);

/* The heading of a theme, which may be ICA_NO_THEME: "Dogs". */
void ica_theme_write(const struct ica_name_tree *tree, uint16_t theme, enum ica_language language,
                     char text[ICA_MAX_THEME]);

/* The name of a shelf's group. The rest of a theme is "more dogs", or "dogs" if it `is_alone`. */
void ica_shelf_write(const struct ica_name_tree *tree, struct ica_shelf shelf, bool is_alone,
                     enum ica_language language, char text[ICA_MAX_DESCRIPTION]);

/* The shelf that has this text and theme. False if there is none. Takes linear time. */
bool ica_shelf_find(const struct ica_name_tree *tree, const char *text, const char *theme,
                    enum ica_language language, struct ica_shelf *out);

#endif
