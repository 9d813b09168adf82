/* SPDX-License-Identifier: Apache-2.0 */
/* Transductive zero-shot classification: images are compared with the categories' prompts, and then
 * with each other. The outcome does not depend on the order of the images. */
#ifndef ICA_DOMAIN_THEMES_CLASSIFICATION_H
#define ICA_DOMAIN_THEMES_CLASSIFICATION_H

#include "domain/description/zero_shot/name_scores.h"
#include "domain/themes/categories.h"

/* Everything is borrowed. The arrays have one entry per image. */
struct ica_classification {
    const struct ica_categories *categories;
    struct ica_scoring images;
    const struct ica_name_scores *scores;
    struct ica_name_scores *stale_scores; /* `scores` if they are to be computed too; else NULL */
    /* For colours: the embeddings of an image's noun with each category, or NULL. May be NULL. */
    const float *const *coloured_nouns;
};

/* Set labels[i] to the index of each image's category, and confidences[i] to its share of the
 * evidence. ICA_ECANCELLED, ICA_ENOMEM. */
enum ica_status ica_classify(const struct ica_classification *input, struct ica_work work,
                             int32_t labels[], float confidences[],
                             struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_classify(), for prompts of the model that made `features` (nearest_prompt.c). */
enum ica_status ica_classify_by_nearest(const struct ica_categories *categories,
                                        const struct ica_features *features, struct ica_work work,
                                        int32_t labels[], float confidences[],
                                        struct ica_error *err) ICA_MUST_CHECK;

/* ---- The subject of all images (shared_subject.c) ----
 * The class names of a dataset often leave out what all of its images are: among charts, "pie" is
 * no food and "horizontal_bar" no gymnastics. These functions find that subject, and tell whether
 * the names mean kinds of it. Neither depends on the order of the images. */

/* The narrowest name of the vocabulary that is true of nearly all images, and has an embedding.
 * ICA_NO_NAME if there is none, or if `scratch` fails. `scores` has an entry per image. */
uint16_t ica_shared_subject(const struct ica_scoring *images, const struct ica_name_scores scores[],
                            struct ica_scratch *scratch);

/* Whether most images that SigLIP has seen match one of `kinds` ("pie chart") clearly better than
 * both the names as they were `typed` ("pie") and the bare `subject` ("chart"). */
bool ica_kinds_fit_better(const struct ica_scoring *images, const struct ica_categories *kinds,
                          const struct ica_categories *typed, uint16_t subject);

#endif
