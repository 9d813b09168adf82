/* SPDX-License-Identifier: Apache-2.0 */
/* What earlier runs have found out about a run's files. */
#ifndef ICA_APPLICATION_RUNS_CACHE_LOOKUP_H
#define ICA_APPLICATION_RUNS_CACHE_LOOKUP_H

#include "application/runs/run_item.h"

/* The key of a file in the engine's cache of features, for the way in which the run looks at it. */
void ica_cache_lookup_key(const struct ica_run_context *context,
                          const struct ica_file_identity *file, struct ica_feature_key *key);

/* Whether a file is remembered; the all-zero `*out` is to be given to an item then. */
bool ica_cache_lookup(const struct ica_run_context *context, const struct ica_feature_key *key,
                      struct ica_image_features *out);

/* Give an item, which has nothing yet, what was found, if anything was. */
void ica_cache_lookup_apply(struct ica_run_item *item, const struct ica_image_features *found);

#endif
