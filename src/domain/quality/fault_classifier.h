/* SPDX-License-Identifier: Apache-2.0 */
/* Small neural networks that turn measurements into a score: one hidden layer, trained by
 * tools/training/fit_quality.py on faults planted in freely licensed photos. */
#ifndef ICA_DOMAIN_QUALITY_FAULT_CLASSIFIER_H
#define ICA_DOMAIN_QUALITY_FAULT_CLASSIFIER_H

#include <stddef.h>

struct ica_fault_classifier {
    size_t n_features;
    size_t n_hidden;
    double bias;
    const double *units; /* per hidden unit: output weight, bias, input weights */
};

extern const struct ica_fault_classifier ica_blurred_classifier;     /* input: focus features */
extern const struct ica_fault_classifier ica_dark_classifier;        /* input: tone features */
extern const struct ica_fault_classifier ica_overexposed_classifier; /* input: tone features */

#endif
