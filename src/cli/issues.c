/* SPDX-License-Identifier: Apache-2.0 */
/* The command `issues`: the images with quality flags, found without embedding them. */
#include <stdlib.h>

#include "base/memory.h"
#include "cli/commands.h"
#include "cli/console.h"
#include "cli/feed.h"
#include "cli/interrupt.h"
#include "cli/progress.h"
#include "cli/quality_list.h"
#include "domain/quality/usual.h"

struct job {
    const struct ica_settings *settings;
    unsigned flags; /* the quality flags to report */
    struct ica_engine engine;
    struct ica_feed feed;
    struct ica_progress progress;
    struct ica_quality_row *rows;    /* room for all files */
    struct ica_judged_image *judged; /* likewise */
    size_t n_rows;
    size_t n_usual; /* left out, because their flags are usual in the set */
    size_t n_checked;
    struct ica_error last_failure;
};

static enum ica_status visit(void *context, const struct ica_run_finding *finding,
                             struct ica_error *err)
{
    struct job *job = context;
    const char *path = job->feed.names[finding->file];
    (void)err;
    if (finding->features) {
        struct ica_quality_row *row = &job->rows[job->n_checked];
        *row = (struct ica_quality_row){.path = path, .quality = finding->features->quality};
        job->judged[job->n_checked++] =
            ica_judged_image_of(path, &finding->features->info, &row->quality);
        return ICA_OK;
    }
    job->last_failure = *finding->failure;
    if (!job->settings->quiet) {
        ica_progress_erase(&job->progress);
        ica_complain("%s: %s", path, finding->failure->text);
    }
    return ICA_OK;
}

static enum ica_status check_files(struct job *job, struct ica_error *err)
{
    const struct ica_run_options options = {.max_images = (size_t)job->settings->max_images,
                                            .skips_embedding = true};
    struct ica_run *run = NULL;
    job->rows = ica_array_new(job->feed.found.n_items, sizeof *job->rows);
    job->judged = ica_array_new(job->feed.found.n_items, sizeof *job->judged);
    if (!job->rows || !job->judged) {
        return ica_error_nomem(err, "the list of images");
    }
    ica_progress_init(&job->progress, job->engine.clock, job->feed.found.n_items,
                      job->settings->quiet);
    enum ica_status status =
        ica_run_open(&run, &job->engine, &options, &job->progress.monitor, err);
    status = status ? status : ica_feed_run(&job->feed, &job->engine, run, err);
    status = status ? status : ica_run_embed(run, visit, job, err);
    ica_run_close(run);
    ica_progress_erase(&job->progress);
    return status || job->n_checked > 0
               ? status
               : ica_error_set(err, job->last_failure.status, "No image could be read: %s",
                               job->last_failure.text);
}

static void keep_flagged(struct job *job)
{
    ica_quality_find_usual(job->judged, job->n_checked);
    for (size_t i = 0; i < job->n_checked; i++) {
        if (ica_quality_flags(&job->rows[i].quality) & job->flags) {
            job->rows[job->n_rows++] = job->rows[i];
        } else if (job->rows[i].quality.usual & job->flags) {
            job->n_usual++;
        }
    }
}

enum ica_status ica_command_issues(struct ica_program *program, const struct ica_settings *settings,
                                   struct ica_error *err)
{
    struct job job = {.settings = settings, .feed = {.visit = visit, .context = &job}};
    ica_interrupt_watch();
    enum ica_status status = ica_quality_list_check(settings, &job.flags, err);
    if (!status && job.flags == 1U << ICA_FAULT_FOREIGN) {
        status = ica_error_set(err, ICA_EINVALID,
                               "Foreign images are found from embeddings: use `collections issues` "
                               "or `cluster --format csv`.");
    }
    status = status ? status
                    : ica_feed_find(&job.feed, settings, settings->paths, settings->n_paths, err);
    status = status ? status : program->open_engine(program, settings, &job.engine, err);
    status = status ? status : check_files(&job, err);
    if (!status) {
        keep_flagged(&job);
        status = ica_quality_list_print_issues(settings, job.rows, job.n_rows, job.n_checked, err);
    }
    if (!status && !settings->quiet) {
        if (job.n_usual > 0) {
            ica_complain("not flagged: %zu with a score that is high, but usual in this set",
                         job.n_usual);
        }
        ica_feed_tell_skipped(&job.feed);
    }
    free(job.judged);
    free(job.rows);
    ica_feed_clear(&job.feed);
    return status;
}
