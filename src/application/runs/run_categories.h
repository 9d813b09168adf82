/* SPDX-License-Identifier: Apache-2.0 */
/* Grouping a run's images by aspects, or into the user's own categories. */
#ifndef ICA_APPLICATION_RUNS_RUN_CATEGORIES_H
#define ICA_APPLICATION_RUNS_RUN_CATEGORIES_H

#include "application/runs/run_groups.h"

/* Fill the clustering and the descriptions of `result`. `examples` is as for
 * ica_run_set_examples(), or NULL. Fails like ica_category_levels_read() and ica_clustering_run().
 */
enum ica_status ica_run_classify(const struct ica_run_grouping *grouping,
                                 const char *const examples[], struct ica_result *result,
                                 struct ica_error *err) ICA_MUST_CHECK;

#endif
