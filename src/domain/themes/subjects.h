/* SPDX-License-Identifier: Apache-2.0 */
/* What a group of any breadth can be about: a name ("dogs") or a theme ("food and drink"). A
 * subject is known by its ica_theme_label_number(). */
#ifndef ICA_DOMAIN_THEMES_SUBJECTS_H
#define ICA_DOMAIN_THEMES_SUBJECTS_H

#include "domain/clustering/auto/row_groups.h"
#include "domain/themes/theme_labels.h"

struct ica_subjects {
    const struct ica_name_tree *tree;
    const struct ica_name_scores *scores; /* per row */
    /* Per subject: how many everyday names it covers, or 0 if nobody would make a group of it. */
    uint16_t *breadths;
    struct ica_support support; /* per subject; set by ica_subjects_weigh() */
};

/* Unusable if `scratch` fails. */
struct ica_subjects ica_subjects_new(const struct ica_name_tree *tree,
                                     const struct ica_name_scores scores[], size_t n_images,
                                     struct ica_scratch *scratch);

/* Set each subject's support to its mean share of the evidence of these images, and return it. */
const float *ica_subjects_weigh(struct ica_subjects *self, struct ica_rows rows);

/* The subject that says most about the images that were weighed last, or ICA_NO_NAME if none is
 * true of them. */
uint16_t ica_subjects_best(const struct ica_subjects *self);

struct ica_theme_label ica_subject_label(const struct ica_name_tree *tree, uint16_t subject);

/* Write up to `max_parts` subjects of a mixed group: "animals, vehicles". Returns the share of its
 * images that they cover. */
double ica_subjects_describe(struct ica_subjects *self, struct ica_rows rows, size_t max_parts,
                             enum ica_language language, char text[ICA_MAX_DESCRIPTION]);

/* For each of `rows`, a vector of ICA_TOPIC_DIM that is similar for images with similar subjects.
 * NULL if `scratch` fails. */
const float *ica_subjects_embed(struct ica_subjects *self, struct ica_rows rows,
                                struct ica_scratch *scratch);

#endif
