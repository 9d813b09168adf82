/* SPDX-License-Identifier: Apache-2.0 */
/* Splits many points into blocks of similar ones, each small enough for a distance matrix. */
#ifndef ICA_DOMAIN_CLUSTERING_HIERARCHY_DIVISION_H
#define ICA_DOMAIN_CLUSTERING_HIERARCHY_DIVISION_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/hierarchy/means.h"

/* Reorder the `n` >= 1 `points`, ascending indices into `means`, into blocks of at most `max_block`
 * >= 1, each ascending: block b is points[begins[b]] to points[begins[b + 1] - 1]. `begins` has
 * room for n + 1. Reports progress as `n_rows` of `n_rows`. Fails with ICA_ECANCELLED or
 * ICA_ENOMEM. */
enum ica_status ica_divide(const struct ica_means *means, size_t *points, size_t n,
                           size_t max_block, struct ica_work work, size_t n_rows, size_t *begins,
                           size_t *n_blocks, struct ica_error *err) ICA_MUST_CHECK;

#endif
