/* SPDX-License-Identifier: Apache-2.0 */
/* The command `search`: bring the index of the folders up to date, then ask it. */
#include "application/search/folder_search.h"
#include "base/file_io.h"
#include "cli/commands.h"
#include "cli/console.h"
#include "cli/interrupt.h"
#include "cli/progress.h"
#include "cli/search/index_folders.h"
#include "cli/search/search_model.h"
#include "cli/search/search_output.h"

struct job {
    struct ica_program *program;
    const struct ica_settings *settings;
    const char *words; /* NULL: the image of the settings is looked for */
    struct ica_index_folders folders;
    struct ica_image_index *index;
    struct ica_engine engine;
    struct ica_search_query query; /* of the image */
    struct ica_search_findings found;
};

/* What to look for, and where. */
static enum ica_status read_arguments(struct job *job, struct ica_error *err)
{
    const struct ica_settings *settings = job->settings;
    size_t n_words = *settings->image ? 0 : 1;
    if (settings->n_paths <= n_words) {
        return ica_error_set(
            err, ICA_EINVALID,
            n_words ? "search takes a text and the folders to search: search \"red shoes\" photos/"
                    : "search --image takes the folders to search: search --image "
                      "mug.jpg photos/");
    }
    job->words = n_words ? settings->paths[0] : NULL;
    enum ica_status status =
        ica_index_folders_open(&job->folders, job->program, settings, settings->paths + n_words,
                               settings->n_paths - n_words, err);
    bool may_be_words = status == ICA_ENOTFOUND && n_words && settings->n_paths > 2;
    return may_be_words ? ica_error_set(err, status,
                                        "Folder %.200s not found. To search for several words, put "
                                        "them in quotes: search \"red shoes\" photos/",
                                        settings->paths[job->folders.n + 1])
                        : status;
}

static enum ica_status open_engine(struct job *job, struct ica_error *err)
{
    struct ica_models models;
    const char *model = NULL;
    enum ica_status status =
        job->program->open_models(job->program, job->settings, false, &models, err);
    if (!status) {
        status = job->program->open_index(job->program, job->settings, &job->index, err);
    }
    if (!status) {
        status = ica_search_model_choose(&models, job->index, job->folders.items[0]->path,
                                         job->settings->model, job->words != NULL, &model, err);
    }
    return status
               ? status
               : job->program->open_search(job->program, job->settings, model, &job->engine, err);
}

static struct ica_text_search text_search_of(const struct job *job)
{
    const struct ica_settings *settings = job->settings;
    return (struct ica_text_search){.engine = &job->engine,
                                    .text = job->words,
                                    .language = settings->grouping.language,
                                    .reach = ica_search_reach_of(settings),
                                    .limit = (size_t)settings->limit,
                                    .threshold = settings->threshold};
}

static enum ica_status make_query(struct job *job, struct ica_error *err)
{
    const char *image = job->settings->image;
    if (job->words) {
        const struct ica_text_search search = text_search_of(job);
        return ica_text_search_check(&search, &job->found.text, err);
    }
    struct ica_buffer content = {.max_bytes = (size_t)job->settings->max_file_size_bytes};
    enum ica_status status = ica_file_read(image, &content, err);
    status = status ? ica_error_prefix(err, status, "--image %.200s: ", image)
                    : ica_search_query_image(&job->query, &job->engine, image, &content, err);
    ica_buffer_clear(&content);
    return status;
}

static enum ica_status ask_by_text(struct job *job, const struct ica_search_options *options,
                                   struct ica_error *err)
{
    struct ica_progress progress;
    struct ica_index_view *view = NULL;
    const struct ica_indexed_folders folders = {job->index, &job->engine, job->folders.items,
                                                job->folders.n};
    bool embeds = !job->settings->no_update && !job->index->is_read_only;
    ica_progress_init(&progress, job->engine.clock, 0, job->settings->quiet);
    enum ica_status status = ica_index_view_read(&view, &folders, options, err);
    if (!status) {
        status = ica_index_view_search(view, text_search_of(job), embeds ? &progress.monitor : NULL,
                                       &job->found.text, &job->found.hits, err);
    }
    ica_progress_erase(&progress);
    ica_index_view_free(view);
    return status;
}

static enum ica_status ask_by_image(struct job *job, const struct ica_search_options *options,
                                    struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < job->folders.n && !status; i++) {
        status = ica_search_folder(&job->query, options, job->index, job->folders.items[i]->path, i,
                                   &job->found.hits, err);
    }
    ica_search_hits_sort(&job->found.hits);
    return status;
}

static enum ica_status ask(struct job *job, struct ica_error *err)
{
    const struct ica_search_options options = {
        .limit = (size_t)job->settings->limit,
        .threshold = job->settings->threshold,
        .recursive = job->settings->recursive,
        .excluded = &job->settings->excluded,
    };
    size_t n_folders = 0;
    for (size_t i = 0; i < job->folders.n; i++) {
        n_folders += job->folders.items[i]->n_folders;
    }
    enum ica_status status = (job->words ? ask_by_text : ask_by_image)(job, &options, err);
    return status || job->found.hits.n_searched > 0
               ? status
               : ica_error_set(err, ICA_EINVALID, "No images found in %.200s.%s",
                               job->folders.items[0]->given,
                               n_folders > 0 ? " Use --recursive to include subfolders." : "");
}

static enum ica_status write_hits(struct job *job, struct ica_search_output *output,
                                  struct ica_error *err)
{
    struct ica_progress progress;
    ica_progress_init(&progress, job->engine.clock, 0, job->settings->quiet);
    enum ica_status status = ica_search_output_write(output, &job->found, job->folders.items,
                                                     job->words, &job->engine, &progress, err);
    ica_progress_erase(&progress);
    return status;
}

/* An index that cannot be written is searched as it is. */
static enum ica_status update_and_ask(struct job *job, struct ica_error *err)
{
    struct ica_error reason = {0};
    enum ica_status status = job->settings->no_update
                                 ? ICA_OK
                                 : ica_index_folders_update(&job->folders, job->settings, false,
                                                            job->index, &job->engine, &reason);
    bool goes_on = status == ICA_EDENIED && job->index->is_read_only;
    if (!status || goes_on) {
        status = ask(job, goes_on ? NULL : &reason);
    }
    if (goes_on && !status && !job->settings->quiet) {
        ica_complain("%s", reason.text);
    }
    return status ? ica_error_set(err, reason.status, "%s", reason.text) : ICA_OK;
}

/* Whatever can be wrong with what is looked for is said before the folders are embedded. */
static enum ica_status run(struct job *job, struct ica_error *err)
{
    enum ica_status status = read_arguments(job, err);
    if (!status) {
        status = open_engine(job, err);
    }
    if (!status) {
        status = make_query(job, err);
    }
    if (status) {
        return status;
    }
    status = update_and_ask(job, err);
    if (status == ICA_ECORRUPT) { /* the index is empty now, so the folders are embedded again */
        ica_search_hits_clear(&job->found.hits);
        ica_text_results_clear(&job->found.text);
        status = update_and_ask(job, err);
    }
    return status;
}

enum ica_status ica_command_search(struct ica_program *program, const struct ica_settings *settings,
                                   struct ica_error *err)
{
    struct job job = {.program = program, .settings = settings};
    struct ica_search_output output = {0};
    ica_interrupt_watch();
    enum ica_status status =
        ica_search_output_prepare(&output, program->search_reports, settings, err);
    if (!status) {
        status = run(&job, err);
    }
    if (!status && !settings->quiet) {
        const struct ica_text_query *query = &job.found.text.query;
        ica_note_search_filters(&job.found.text.filters);
        ica_warn_of_unknown_words(query->unknown_words, query->n_unknown_words);
    }
    if (!status) {
        status = write_hits(&job, &output, err);
    }
    if (!status) {
        program->hint(program, settings);
    }
    ica_search_output_clear(&output);
    ica_search_hits_clear(&job.found.hits);
    ica_text_results_clear(&job.found.text);
    ica_search_query_clear(&job.query);
    ica_index_folders_clear(&job.folders);
    return status;
}
