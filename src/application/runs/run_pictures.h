/* SPDX-License-Identifier: Apache-2.0 */
/* The pictures port over the files of a run: each picture is read and decoded again when it is
 * asked for, unless it was kept for SigLIP. */
#ifndef ICA_APPLICATION_RUNS_RUN_PICTURES_H
#define ICA_APPLICATION_RUNS_RUN_PICTURES_H

#include "application/runs/kept_pictures.h"
#include "application/runs/run.h"

struct ica_run_pictures {
    struct ica_pictures base;
    const struct ica_engine *engine;
    struct ica_file_source *files;
    const struct ica_result *result;      /* maps rows to files */
    const struct ica_kept_pictures *kept; /* may be NULL */
};

/* The arguments must outlive `pictures`, which needs no cleanup. */
void ica_run_pictures_init(struct ica_run_pictures *pictures, const struct ica_engine *engine,
                           struct ica_file_source *files, const struct ica_result *result,
                           bool exact);

#endif
