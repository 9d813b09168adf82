/* SPDX-License-Identifier: Apache-2.0 */
/* The names that are true of a given group of images. */
#ifndef ICA_DOMAIN_DESCRIPTION_ZERO_SHOT_TRUE_NAMES_H
#define ICA_DOMAIN_DESCRIPTION_ZERO_SHOT_TRUE_NAMES_H

#include "domain/clustering/clustering.h"
#include "domain/description/zero_shot/name_scores.h"

#define ICA_MAX_TESTED_MEMBERS 24
#define ICA_MAX_TRUE_NAMES     8

/* The members that names are tested on. */
struct ica_tested_members {
    const struct ica_name_scores *scores[ICA_MAX_TESTED_MEMBERS];
    size_t n;
};

/* An even sample of the cluster's members, restricted to those with a real SigLIP embedding if
 * there are enough. */
struct ica_tested_members ica_tested_members(const struct ica_name_scores scores[],
                                             const struct ica_cluster *cluster);

struct ica_true_name {
    uint16_t name;
    float support; /* mean over the members */
};

struct ica_true_names {
    struct ica_true_name items[ICA_MAX_TRUE_NAMES]; /* the most useful first */
    size_t n;
    /* The two names of a mixed group that has no specific name in common; otherwise the first is
     * ICA_NO_NAME. */
    struct ica_true_name halves[2];
    uint16_t adjective; /* shared by nearly all members, or ICA_NO_ADJECTIVE */
    bool shows_people;  /* many of the members show people */
};

/* Working memory for one thread. */
struct ica_name_tester {
    const struct ica_name_tree *tree;
    struct ica_support image;
    struct ica_support group;
    uint32_t *agreeing; /* per name, a bit for each member that it fits */
};

struct ica_name_tester ica_name_tester_new(const struct ica_name_tree *tree,
                                           struct ica_scratch *scratch);

void ica_true_names_find(struct ica_name_tester *tester, const struct ica_tested_members *members,
                         struct ica_true_names *out);

/* What works of art depict: their best name apart from those of art itself, or ICA_NO_NAME. */
uint16_t ica_depicted_name(struct ica_name_tester *tester,
                           const struct ica_tested_members *members);

#endif
