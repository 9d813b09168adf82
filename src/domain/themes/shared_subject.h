/* SPDX-License-Identifier: Apache-2.0 */
/* The class names of a dataset often leave out what all of its images are: among charts, "pie" is
 * no food and "horizontal_bar" no gymnastics. These functions find that subject, and tell whether
 * the names mean kinds of it. Neither depends on the order of the images. */
#ifndef ICA_DOMAIN_THEMES_SHARED_SUBJECT_H
#define ICA_DOMAIN_THEMES_SHARED_SUBJECT_H

#include "domain/description/zero_shot/name_scores.h"
#include "domain/themes/categories.h"

/* The narrowest name of the vocabulary that is true of nearly all images, and has an embedding.
 * ICA_NO_NAME if there is none, or if `scratch` fails. `scores` has an entry per image. */
uint16_t ica_shared_subject(const struct ica_scoring *images, const struct ica_name_scores scores[],
                            struct ica_scratch *scratch);

/* Whether most images that SigLIP has seen match one of `kinds` ("pie chart") clearly better than
 * both the names as they were `typed` ("pie") and the bare `subject` ("chart"). */
bool ica_kinds_fit_better(const struct ica_scoring *images, const struct ica_categories *kinds,
                          const struct ica_categories *typed, uint16_t subject);

#endif
