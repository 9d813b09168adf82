/* SPDX-License-Identifier: Apache-2.0 */
/* The cosines of many images with many names, in about half the time: they are exact for each
 * image's shortlist of best names, and estimated for the others. */
#ifndef ICA_DOMAIN_DESCRIPTION_ZERO_SHOT_SHORTLIST_H
#define ICA_DOMAIN_DESCRIPTION_ZERO_SHOT_SHORTLIST_H

#include "domain/description/zero_shot/name_scores.h"
#include "domain/vectors/subspace.h"

struct ica_shortlister {
    const struct ica_name_columns *names; /* borrowed */
    struct ica_subspace subspace;
    const float *const *components; /* per name */
};

/* Its memory belongs to `scratch`, which may fail. */
struct ica_shortlister ica_shortlister_new(const struct ica_name_columns *names,
                                           struct ica_parallel *parallel,
                                           struct ica_scratch *scratch);

/* The `n` x `names->n` cosines, or NULL if `scratch` fails. An image's cosines do not depend on the
 * other images. Thread-safe. */
float *ica_shortlister_cosines(const struct ica_shortlister *self, const float *const images[],
                               size_t n, struct ica_scratch *scratch);

#endif
