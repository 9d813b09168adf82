/* SPDX-License-Identifier: Apache-2.0 */
/* Own concepts: names that a user teaches by examples, one at a time. Each is a class of the
 * classifier (agreement/classifier.h) in one model's embedding space. */
#ifndef ICA_DOMAIN_DESCRIPTION_CONCEPTS_OWN_CONCEPTS_H
#define ICA_DOMAIN_DESCRIPTION_CONCEPTS_OWN_CONCEPTS_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "domain/clustering/clustering.h"
#include "domain/description/description.h"
#include "domain/features.h"
#include "domain/model.h"

#define ICA_MAX_OWN_CONCEPTS 1000
#define ICA_MIN_EXAMPLES     3
#define ICA_NO_OWN_CONCEPT   SIZE_MAX

struct ica_own_concept {
    char name[ICA_MAX_NAME]; /* valid UTF-8, without control characters */
    /* The model that it was learnt with; invalid for any other. */
    char model_name[ICA_MAX_MODEL_NAME];
    char weights_sha256[ICA_SHA256_HEX_SIZE];
    size_t n_examples;
    double threshold; /* minimum cosine similarity to the prototype, [-1, 1] */
    size_t dim;
    float *prototype; /* owned: the direction of the examples' mean, `dim` numbers */
};

/* Starts all zero. */
struct ica_own_concepts {
    struct ica_own_concept *items; /* owned */
    size_t n;
};

/* ICA_EINVALID with a reason that names the limit if `name` cannot be a concept's name. */
enum ica_status ica_own_name_check(const char *name, struct ica_error *err) ICA_MUST_CHECK;

/* Learn the all-zero `*concept` from examples, all rows of `features`, which come from `model`.
 * Fails with ICA_EINVALID (fewer than ICA_MIN_EXAMPLES, a bad name) or ICA_ENOMEM. */
enum ica_status ica_own_concept_learn(struct ica_own_concept *concept, const char *name,
                                      const struct ica_features *features,
                                      const struct ica_model *model,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Whether the concept was learnt with `model`. */
bool ica_own_concept_fits(const struct ica_own_concept *concept, const struct ica_model *model);

/* Move `*concept` into the list, replacing any of the same name and model. The list stays sorted by
 * name. Fails with ICA_EINVALID (too many) or ICA_ENOMEM. */
enum ica_status ica_own_concepts_put(struct ica_own_concepts *list, struct ica_own_concept *concept,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Remove every concept of that name; returns how many there were. */
size_t ica_own_concepts_remove(struct ica_own_concepts *list, const char *name);

/* The concept that is nearest, and within its threshold, for at least half of the members of
 * `cluster`; `*share` gets their fraction. Only concepts of the features' dimension count, and
 * large clusters are sampled. ICA_NO_OWN_CONCEPT if there is none. */
size_t ica_own_concepts_match(const struct ica_own_concepts *list,
                              const struct ica_features *features,
                              const struct ica_cluster *cluster, double *share);

void ica_own_concept_clear(struct ica_own_concept *concept);
void ica_own_concepts_clear(struct ica_own_concepts *list);

#endif
