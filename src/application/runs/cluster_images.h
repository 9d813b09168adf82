/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: many images in, described groups out. */
#ifndef ICA_APPLICATION_RUNS_CLUSTER_IMAGES_H
#define ICA_APPLICATION_RUNS_CLUSTER_IMAGES_H

#include "application/runs/run.h"

/* Wait for all files, group and describe them, and put the result into the all-zero `*result`,
 * owned by the caller. With no readable image at all it fails with the first file's status and a
 * message that names it. ICA_EINVALID (no file was added, unknown describer, what clustering
 * refuses), ICA_ECANCELLED, ICA_ENOMEM, ICA_EMODEL. To be called once. */
enum ica_status ica_run_finish(struct ica_run *run, const struct ica_grouping_options *options,
                               struct ica_result *result, struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_run_finish(), with given groups: see ica_clustering_of_groups(). `groups` has one for
 * each file that was added, readable or not. `duplicate_sets`, which may be NULL, are those of
 * struct ica_features. */
enum ica_status ica_run_finish_groups(struct ica_run *run, const int32_t groups[], size_t n_groups,
                                      const int32_t duplicate_sets[],
                                      const struct ica_grouping_options *options,
                                      struct ica_result *result,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
