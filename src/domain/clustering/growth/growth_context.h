/* SPDX-License-Identifier: Apache-2.0 */
/* Selects the known images that incremental clustering (growth) needs, so that its time hardly
 * depends on the size of the collection. */
#ifndef ICA_DOMAIN_CLUSTERING_GROWTH_GROWTH_CONTEXT_H
#define ICA_DOMAIN_CLUSTERING_GROWTH_GROWTH_CONTEXT_H

#include <stdbool.h>
#include <stdint.h>

#include "base/parallel.h"
#include "domain/vectors/cosine_distance.h"

#define ICA_GROWTH_BACKGROUND 2048 /* size of the even sample */

/* Whether selecting leaves out enough images to be worthwhile. */
bool ica_growth_context_pays(size_t n_known, size_t n_new);

/* Set chosen[i] for the known rows that are needed; other elements stay. clusters[i] is the id of
 * the cluster of known row i, below `n_ids`, or negative. ICA_ECANCELLED, ICA_ENOMEM. */
enum ica_status ica_growth_context_choose(const struct ica_cosine_distance *known,
                                          const int64_t clusters[], size_t n_ids,
                                          const struct ica_cosine_distance *coming,
                                          struct ica_work work, bool chosen[],
                                          struct ica_error *err) ICA_MUST_CHECK;

#endif
