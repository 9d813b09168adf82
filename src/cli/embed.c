/* SPDX-License-Identifier: Apache-2.0 */
/* The command `embed`: the vectors themselves, one line of JSON per image. */
#include <jansson.h>
#include <stdlib.h>

#include "base/base64.h"
#include "base/text.h"
#include "cli/commands.h"
#include "cli/console.h"
#include "cli/feed.h"
#include "cli/interrupt.h"
#include "cli/progress.h"
#include "support/json/json_building.h"

#define FLOAT_DIGITS 9 /* bring the same float back */

struct job {
    const struct ica_settings *settings;
    struct ica_engine engine;
    struct ica_feed feed;
    struct ica_progress progress;
    struct ica_error first_failure;
    size_t n_embedded;
};

/* Takes `value`, which may be NULL for lack of memory. */
static enum ica_status print_line(json_t *value, struct ica_error *err)
{
    struct ica_writer *line = ICA_OUTPUT(err);
    char *text = json_dumps(value, JSON_COMPACT | JSON_REAL_PRECISION(FLOAT_DIGITS));
    ICA_WRITE_WITH(line, text ? ica_buffer_printf(line->buffer, err, "%s\n", text)
                              : ica_error_nomem(err, "an embedding"));
    free(text);
    json_decref(value);
    return ica_console_finish_data(line, ICA_OK);
}

static enum ica_status visit(void *context, const struct ica_run_finding *finding,
                             struct ica_error *err)
{
    struct job *job = context;
    const struct ica_model *model = &job->engine.embedder->model;
    const char *path = job->feed.names[finding->file];
    char *shown = ica_text_copy_exact(path, strlen(path));
    char *bytes = NULL;
    enum ica_status status = shown ? ica_path_bytes(shown, path, strlen(path), &bytes, err)
                                   : ica_error_nomem(err, "an embedding");
    if (status) {
        free(shown);
        return status;
    }
    json_t *line = NULL;
    if (finding->features) {
        job->n_embedded++;
        line = json_pack("{s:s, s:s*, s:o, s:s, s:o}", "path", shown, "path_bytes", bytes, "model",
                         json_sprintf("%s@%s", model->name, model->version), "weights_sha256",
                         model->weights_sha256, "embedding",
                         ica_json_floats(finding->features->numbers, model->dim));
    } else {
        job->first_failure = job->first_failure.status ? job->first_failure : *finding->failure;
        line = json_pack("{s:s, s:s*, s:s}", "path", shown, "path_bytes", bytes, "error",
                         finding->failure->text);
    }
    free(shown);
    free(bytes);
    ica_progress_erase(&job->progress); /* both may be on one terminal */
    return print_line(line, err);
}

static enum ica_status run(struct job *job, struct ica_error *err)
{
    const struct ica_run_options options = {
        .max_images = (size_t)job->settings->max_images,
        .exact_pixels = job->settings->exact_pixels,
    };
    struct ica_run *run = NULL;
    ica_progress_init(&job->progress, job->engine.clock, job->feed.found.n_items,
                      job->settings->quiet);
    enum ica_status status =
        ica_run_open(&run, &job->engine, &options, &job->progress.monitor, err);
    if (!status) {
        status = ica_feed_run(&job->feed, &job->engine, run, err);
    }
    if (!status) {
        status = ica_run_embed(run, visit, job, err);
    }
    ica_run_close(run);
    ica_progress_erase(&job->progress);
    if (!status && job->n_embedded == 0) {
        status = ica_error_set(err, job->first_failure.status, "No image could be read: %s",
                               job->first_failure.text);
    }
    return status;
}

enum ica_status ica_command_embed(struct ica_program *program, const struct ica_settings *settings,
                                  struct ica_error *err)
{
    struct job job = {
        .settings = settings,
        .feed = {.every_name = true, .visit = visit, .context = &job},
    };
    ica_interrupt_watch();
    enum ica_status status =
        ica_feed_find(&job.feed, settings, settings->paths, settings->n_paths, err);
    if (!status) {
        status = program->open_engine(program, settings, &job.engine, err);
    }
    if (!status) {
        status = run(&job, err);
    }
    if (!status && !settings->quiet) {
        ica_feed_tell_skipped(&job.feed);
    }
    ica_feed_clear(&job.feed);
    return status;
}
