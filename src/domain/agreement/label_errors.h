/* SPDX-License-Identifier: Apache-2.0 */
/* Estimates how likely each image's label is wrong. */
#ifndef ICA_DOMAIN_AGREEMENT_LABEL_ERRORS_H
#define ICA_DOMAIN_AGREEMENT_LABEL_ERRORS_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/features.h"

#define ICA_LABEL_SUSPECT        0.05 /* from this certainty, a label is worth a look */
#define ICA_LABEL_PROBABLY_WRONG 0.5

/* The label of images in no class. It is never suggested, and even a single image of it is judged.
 */
#define ICA_LABEL_NONE INT64_MAX

struct ica_label_error {
    size_t image;
    int64_t label;    /* current label */
    int64_t likely;   /* the most likely of the other labels; ICA_LABEL_NONE if there is none */
    double certainty; /* the probability that `label` is wrong */
    /* The probabilities of both classes from the image alone, whatever its label says: */
    double label_chance;
    double likely_chance;
};

/* Starts all zero. */
struct ica_label_errors {
    size_t n;
    struct ica_label_error *items; /* owned, most certain first */
};

/* List every image that can be judged. Those without a label (a negative one) and the only image of
 * a label are ignored, and at least two labels must remain. Takes O(n dim (dim + labels) + dim^3).
 * Reports progress as ICA_STAGE_CLUSTERING. Fails with ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_label_errors_find(const struct ica_features *images, const int64_t *labels,
                                      struct ica_work work, struct ica_label_errors *errors,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Accepts an all-zero struct. */
void ica_label_errors_clear(struct ica_label_errors *errors);

#endif
