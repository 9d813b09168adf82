/* SPDX-License-Identifier: Apache-2.0 */
/* The search for the groups that new images belong to. */
#ifndef ICA_DOMAIN_CLUSTERING_GROWTH_GROWTH_ROUNDS_H
#define ICA_DOMAIN_CLUSTERING_GROWTH_GROWTH_ROUNDS_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/auto/pair_evidence.h"
#include "domain/clustering/growth/growth_groups.h"
#include "domain/vectors/cosine_distance.h"

/* The inputs of the search, all borrowed. Rows are in canonical order. */
struct ica_growth_scene {
    const struct ica_cosine_distance *rows;
    const struct ica_pair_evidence *evidence;
    const size_t *units; /* per row: its unit (set of rows that must stay together) */
    struct ica_work work;
};

/* Merge groups that belong together if one of them is open (has new images). Open groups of two or
 * more rows become clusters. Fails with ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_growth_rounds(const struct ica_growth_scene *scene,
                                  struct ica_growth_groups *groups,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
