/* SPDX-License-Identifier: Apache-2.0 */
/* The names that are true of a given group of images. */
#ifndef ICA_DOMAIN_DESCRIPTION_ZERO_SHOT_TRUE_NAMES_H
#define ICA_DOMAIN_DESCRIPTION_ZERO_SHOT_TRUE_NAMES_H

#include "domain/description/zero_shot/group_scores.h"

#define ICA_MAX_CANDIDATES 12

/* Where a candidate comes from, the least trusted first. */
enum ica_proposer {
    ICA_PROPOSER_VOCABULARY,
    ICA_PROPOSER_SORTING,   /* the name that the images were sorted under */
    ICA_PROPOSER_CAPTIONER, /* a describer's guess */
    ICA_PROPOSER_USER,      /* the user's list of names */
    ICA_PROPOSER_EXAMPLES,  /* a name that the user has taught */
    ICA_PROPOSER_DESCRIBER,
};

/* Something that a group might be called: one or two names of the tree, or else a phrase. */
struct ica_candidate {
    uint16_t name;
    uint16_t second; /* the other name of a mixed group, or ICA_NO_NAME */
    bool is_true;    /* if not, it is only worth suggesting */
    double support;
    double worth;
    double chance;      /* the probability that a name of the vocabulary is true of the group */
    const char *phrase; /* borrowed */
    enum ica_proposer proposer;
};

/* For qsort(): the highest worth first. */
int ica_candidates_by_worth(const void *left, const void *right);

/* For qsort(): the true ones first, then by proposer, then by worth. */
int ica_candidates_best_first(const void *left, const void *right);

/* Working memory for one thread. */
struct ica_name_tester {
    const struct ica_name_tree *tree;
    struct ica_support image;
    struct ica_support group;
    uint32_t *agreeing; /* per name, a bit for each member that it fits */
    double *totals;     /* per name, its support summed over the siblings */
    double fit;         /* the probability that any name fits the group */
};

struct ica_name_tester ica_name_tester_new(const struct ica_name_tree *tree,
                                           struct ica_scratch *scratch);

/* Call this for every group before any is ranked. */
void ica_name_tester_add_sibling(struct ica_name_tester *tester,
                                 const struct ica_tested_members *members);

/* List the true names, best first, and then the others. Returns how many there are. */
size_t ica_names_rank(struct ica_name_tester *tester, const struct ica_tested_members *members,
                      struct ica_candidate out[ICA_MAX_CANDIDATES]);

#define ICA_NAME_FEATURES 6

/* What the chance of a name is estimated from, for the members that were ranked last. */
void ica_name_features(const struct ica_name_tester *tester,
                       const struct ica_tested_members *members,
                       const struct ica_candidate *candidate, double out[ICA_NAME_FEATURES]);

#endif
