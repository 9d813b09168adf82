/* SPDX-License-Identifier: Apache-2.0 */
/* Finding a run's groups and themes. The strategy `auto` keeps the groups of a small or cleanly
 * separated set, and assigns the images of any other to names by zero-shot classification
 * (domain/themes/sorting.h). */
#ifndef ICA_APPLICATION_RUNS_RUN_GROUPS_H
#define ICA_APPLICATION_RUNS_RUN_GROUPS_H

#include "application/runs/run_features.h"
#include "application/runs/run_scores.h"

/* Everything is borrowed. */
struct ica_run_grouping {
    const struct ica_grouping_options *options;
    struct ica_run_features *features;
    struct ica_run_scores *scores;
    const struct ica_own_concepts *own_concepts;
};

/* Whether names, and so SigLIP, have a say in which groups the run finds. */
bool ica_run_grouping_uses_names(const struct ica_run_grouping *grouping);

/* Fill the all-zero `*out`. Fails like ica_clustering_run(). */
enum ica_status ica_run_find_groups(const struct ica_run_grouping *grouping,
                                    struct ica_clustering *out,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Embed as many members with SigLIP as the effort allows, to name groups that are already final. */
enum ica_status ica_run_check_groups(const struct ica_run_grouping *grouping,
                                     const struct ica_clustering *clustering,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Give the described clusters of `result` their themes, if it is to have any. */
void ica_run_add_themes(const struct ica_run_grouping *grouping, struct ica_result *result);

#endif
