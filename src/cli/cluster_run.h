/* SPDX-License-Identifier: Apache-2.0 */
/* Opens a run from the settings of the `cluster` command. */
#ifndef ICA_CLI_CLUSTER_RUN_H
#define ICA_CLI_CLUSTER_RUN_H

#include "application/runs/cluster_images.h"
#include "cli/settings.h"

/* With a non-zero `thumbnail_side`, the result has a thumbnail of each image. `files`, `monitor`
 * and errors are as for ica_run_open(). Also fails with ICA_EINVALID, before any work is done, if
 * the requested describer is unavailable. */
enum ica_status ica_cluster_run_open(struct ica_run **out, const struct ica_engine *engine,
                                     const struct ica_settings *settings, uint32_t thumbnail_side,
                                     struct ica_file_source *files,
                                     const struct ica_monitor *monitor,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
