/* SPDX-License-Identifier: Apache-2.0 */
/* The evidence for a group's names: the scores of its members, and those of their mean. */
#ifndef ICA_DOMAIN_DESCRIPTION_ZERO_SHOT_GROUP_SCORES_H
#define ICA_DOMAIN_DESCRIPTION_ZERO_SHOT_GROUP_SCORES_H

#include "domain/clustering/clustering.h"
#include "domain/description/thresholds.h"
#include "domain/description/zero_shot/name_scores.h"

/* The members that names are tested on. */
struct ica_tested_members {
    const struct ica_name_scores *scores[ICA_SAMPLE_SIZE];
    const struct ica_capture *captures[ICA_SAMPLE_SIZE]; /* all NULL if unknown */
    size_t n;
    double n_different; /* from 1 to n: shots of one thing are hardly more evidence than one */
    struct ica_name_scores whole; /* the scores of their mean embedding */
    size_t n_in_whole;            /* 0 if the mean was not scored */
    uint32_t
        agreeing[ICA_MAX_SCORED_NAMES]; /* per name of `whole`, a bit per member that it fits */
};

/* An even sample of the cluster's members, restricted to those with a real SigLIP embedding if
 * there are enough. Their mean is not scored. */
struct ica_tested_members ica_tested_members(const struct ica_name_scores scores[],
                                             const struct ica_cluster *cluster);

/* The same for each cluster, with the mean scored where SigLIP has seen several members. Of
 * `images`, the tree is required, and `siglip` and `captures` are read. NULL if `scratch` fails. */
const struct ica_tested_members *ica_groups_score(const struct ica_scoring *images,
                                                  const struct ica_name_scores scores[],
                                                  const struct ica_clustering *clustering,
                                                  struct ica_parallel *parallel,
                                                  struct ica_scratch *scratch);

/* The members that have a date or position decide, by majority. */
enum ica_confirmation ica_members_check(const struct ica_tested_members *members,
                                        const struct ica_condition *condition);

#endif
