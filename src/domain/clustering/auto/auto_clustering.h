/* SPDX-License-Identifier: Apache-2.0 */
/* The `auto` strategy: clustering without parameters. */
#ifndef ICA_DOMAIN_CLUSTERING_AUTO_AUTO_CLUSTERING_H
#define ICA_DOMAIN_CLUSTERING_AUTO_AUTO_CLUSTERING_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/partition.h"
#include "domain/features.h"
#include "domain/vectors/cosine_distance.h"

/* Group the images of `features`, n >= 1. Row i of `rows` and of `out` is image order[i]. Compares
 * `sample_size` images at a time pair by pair, ICA_MIN_SAMPLE_SIZE to ICA_MAX_SAMPLE_SIZE, or 0 for
 * the default. Writes its confidence to `*certainty`. Fails with ICA_ECANCELLED or ICA_ENOMEM;
 * `*out` is then empty. */
enum ica_status ica_auto_clustering_run(const struct ica_features *features, const size_t *order,
                                        const struct ica_cosine_distance *rows, size_t sample_size,
                                        struct ica_work work, struct ica_partition *out,
                                        struct ica_certainty *certainty,
                                        struct ica_error *err) ICA_MUST_CHECK;

#endif
