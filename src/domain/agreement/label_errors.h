/* SPDX-License-Identifier: Apache-2.0 */
/* Finds images whose label is probably wrong. */
#ifndef ICA_DOMAIN_AGREEMENT_LABEL_ERRORS_H
#define ICA_DOMAIN_AGREEMENT_LABEL_ERRORS_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/features.h"

struct ica_label_error {
    size_t image;
    int64_t label;  /* current label */
    int64_t likely; /* label of the nearest neighbours */
    /* Mean cosine distance to the five nearest images with `label`, minus that to the five nearest
     * with `likely` (fewer if `label` has fewer). Above 0. */
    double certainty;
};

/* Starts all zero. */
struct ica_label_errors {
    size_t n;
    struct ica_label_error *items; /* owned, most certain first */
};

/* List the images whose embedding is nearer to those of another label than to those of their own.
 * If `groups` is not NULL, skip ungrouped images and those with their group's majority label.
 * Negative numbers mean no label or no group. The only image of a label is never listed. Reports
 * progress as ICA_STAGE_CLUSTERING. Fails with ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_label_errors_find(const struct ica_features *images, const int64_t *labels,
                                      const int64_t *groups, struct ica_work work,
                                      struct ica_label_errors *errors,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Accepts an all-zero struct. */
void ica_label_errors_clear(struct ica_label_errors *errors);

#endif
