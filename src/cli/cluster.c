/* SPDX-License-Identifier: Apache-2.0 */
/* The command `cluster`: find the files, run the use case over them, hand the result on. */
#include "cli/cluster_output.h"
#include "cli/cluster_run.h"
#include "cli/commands.h"
#include "cli/copies/copy_inspection.h"
#include "cli/feed.h"
#include "cli/interrupt.h"
#include "cli/progress.h"
#include "exports/sidecars.h"

struct job {
    const struct ica_settings *settings;
    struct ica_engine engine;
    struct ica_feed feed;
    struct ica_sidecars sidecars;
    struct ica_progress progress;
    struct ica_run *run;
    struct ica_result result;
};

static enum ica_status run(struct job *job, const struct ica_output *output, struct ica_error *err)
{
    struct ica_grouping_options grouping = job->settings->grouping;
    grouping.clustering.hierarchy = ica_output_has_hierarchy(output);
    ica_progress_init(&job->progress, job->engine.clock, job->feed.found.n_items,
                      job->settings->quiet);
    uint32_t thumbnail_side = ica_output_thumbnail_side(job->settings, job->feed.found.n_items);
    enum ica_status status =
        ica_cluster_run_open(&job->run, &job->engine, job->settings, thumbnail_side,
                             &job->feed.files, &job->progress.monitor, err);
    if (!status) {
        status = ica_feed_run(&job->feed, &job->engine, job->run, err);
    }
    if (!status) { /* dates and positions in sidecars bear on names too */
        job->sidecars.names = job->feed.names;
        ica_sidecars_attach(&job->sidecars, job->run);
    }
    if (*job->settings->phrases && grouping.themes == ICA_THEMES_AUTO) {
        grouping.themes = ICA_THEMES_OFF; /* the user's names count, not the vocabulary's */
    }
    if (!status) {
        status = ica_run_finish(job->run, &grouping, &job->result, err);
    }
    if (!status) {
        ica_feed_give_skipped(&job->feed, &job->result);
    }
    ica_run_close(job->run);
    ica_progress_erase(&job->progress);
    return status;
}

enum ica_status ica_command_cluster(struct ica_program *program,
                                    const struct ica_settings *settings, struct ica_error *err)
{
    struct job job = {.settings = settings,
                      .sidecars.readers = {program->sidecar, program->takeout}};
    struct ica_output output = {0};
    ica_interrupt_watch();
    enum ica_status status = ica_output_prepare(&output, program->reports, settings, err);
    if (!status) {
        status = ica_feed_find(&job.feed, settings, settings->paths, settings->n_paths, err);
    }
    if (!status) {
        status = program->open_engine(program, settings, &job.engine, err);
    }
    if (!status) {
        status = run(&job, &output, err);
    }
    if (!status) {
        status = ica_copies_inspect(&job.result, job.feed.names, false, err);
    }
    if (!status) {
        const struct ica_export_sources sources = {.result = &job.result,
                                                   .files = job.feed.names,
                                                   .found = &job.feed.found,
                                                   .takeout = program->takeout,
                                                   .by_theme = settings->theme_folders};
        status = ica_output_write(&output, &job.result, &sources, &job.progress, err);
        if (status != ICA_ECANCELLED && !settings->quiet) {
            ica_output_warn(&output, &job.result, job.feed.found.n_repeated);
        }
    }
    if (!status) {
        program->hint(program, settings);
    }
    ica_result_clear(&job.result);
    ica_feed_clear(&job.feed);
    return status;
}
