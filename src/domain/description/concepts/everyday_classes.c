/* SPDX-License-Identifier: Apache-2.0 */
/* Extends a model's classifier with classes for everyday subjects: people, rooms, food,
 * documents. */
#include "domain/description/concepts/everyday_classes.h"

#include <math.h>

static float log_sum_exp(const float *logits, size_t n)
{
    float max = logits[0];
    double sum = 0;
    for (size_t i = 1; i < n; i++) {
        max = logits[i] > max ? logits[i] : max;
    }
    for (size_t i = 0; i < n; i++) {
        sum += (double)expf(logits[i] - max);
    }
    return max + (float)log(sum);
}

void ica_everyday_classes_add(const struct ica_weight_rows *everyday, const float *vector,
                              float *logits, size_t n_classes)
{
    float *added = logits + n_classes;
    float rest = log_sum_exp(logits, n_classes);
    ica_weight_rows_apply(everyday, vector, added);
    for (size_t i = 0; i < everyday->n; i++) {
        added[i] += rest;
    }
}
