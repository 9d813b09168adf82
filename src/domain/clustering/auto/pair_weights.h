/* SPDX-License-Identifier: Apache-2.0 */
/* The fitted weights that predict whether two images belong together (pair_model.h), by kind of
 * embedding model and shape of the set. A "look" is one of the two scoring passes. */
#ifndef ICA_DOMAIN_CLUSTERING_AUTO_PAIR_WEIGHTS_H
#define ICA_DOMAIN_CLUSTERING_AUTO_PAIR_WEIGHTS_H

#include <stddef.h>

#include "domain/features.h"

/* What each feature of a pair (pair_features.h) adds to the log-odds. */
struct ica_pair_weights {
    double cosine;
    double centred;
    double local;
    double context;
    double classes;
    double mean;
    double spread;
    double walk;     /* random-walk similarity, in large sets */
    double large;    /* additional bias in large sets */
    double constant; /* bias */
};

struct ica_pair_passes {
    struct ica_pair_weights first;
    struct ica_pair_weights second;
};

/* The weights of one kind of model, for every shape of set. */
struct ica_pair_rule;

/* The rule for the model that `features` come from; static. */
const struct ica_pair_rule *ica_pair_rule_for(const struct ica_features *features);

struct ica_set_shape {
    size_t n;
    double reach;      /* higher when groups are large: see struct ica_pair_set */
    double confidence; /* mean probability of an image's best everyday class; 0 without those */
};

/* How the pair model treats one set. */
struct ica_pair_calibration {
    struct ica_pair_passes looks;
    size_t n_neighbours; /* edges per image in the random walks, 1 to ICA_WALK_NEIGHBOURS */
};

struct ica_pair_calibration ica_pair_rule_calibrate(const struct ica_pair_rule *rule,
                                                    struct ica_set_shape shape);

#endif
