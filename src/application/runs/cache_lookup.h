/* SPDX-License-Identifier: Apache-2.0 */
/* Looks up a run's files in the feature cache. */
#ifndef ICA_APPLICATION_RUNS_CACHE_LOOKUP_H
#define ICA_APPLICATION_RUNS_CACHE_LOOKUP_H

#include "application/runs/run_item.h"

/* A file's cache key, which also covers the run's model and decoding options. */
void ica_cache_lookup_key(const struct ica_run_context *context,
                          const struct ica_file_identity *file, struct ica_feature_key *key);

/* Whether the key is cached. On a hit, pass `*out`, which starts all zero, to
 * ica_cache_lookup_apply(). */
bool ica_cache_lookup(const struct ica_run_context *context, const struct ica_feature_key *key,
                      struct ica_image_features *out);

/* Move the cached features, if any, into a new item. */
void ica_cache_lookup_apply(struct ica_run_item *item, const struct ica_image_features *found);

#endif
