/* SPDX-License-Identifier: Apache-2.0 */
/* Extra classes for everyday subjects (people, rooms, food, documents ...), added to those of a
 * model's own classifier. */
#ifndef ICA_DOMAIN_DESCRIPTION_CONCEPTS_EVERYDAY_CLASSES_H
#define ICA_DOMAIN_DESCRIPTION_CONCEPTS_EVERYDAY_CLASSES_H

#include "domain/weight_rows.h"

/* Append a logit for each row of `everyday` to the `n_classes` logits that the model gave with
 * `vector`. A row gives its class's odds against all the model's classes together, so one softmax
 * over all logits is consistent. */
void ica_everyday_classes_add(const struct ica_weight_rows *everyday, const float *vector,
                              float *logits, size_t n_classes);

#endif
