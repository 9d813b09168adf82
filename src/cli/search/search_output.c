/* SPDX-License-Identifier: Apache-2.0 */
/* Where the result of `search` goes. */
#include "cli/search/search_output.h"

#include <stdlib.h>
#include <string.h>

#include "application/media/media_file.h"
#include "application/search/search_pictures.h"
#include "base/base64.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "base/text.h"
#include "cli/console.h"
#include "cli/copies/copy_target.h"
#include "cli/folders.h"
#include "cli/listing.h"
#include "cli/output_file.h"
#include "support/files/folders.h"

#define TABLE            "table"
#define PATHS            "paths"
#define CSV              "csv"
#define GALLERY          "html"
#define MAX_REPORT_BYTES ((size_t)8 << 30)
#define PICTURE_SIDE     320
#define COLUMNS_BEFORE   8 /* the score and the blanks around it */

enum ica_search_reach ica_search_reach_of(const struct ica_settings *settings)
{
    bool is_only_shown = strcmp(settings->format, TABLE) == 0 && !*settings->gallery &&
                         !*ica_folders_wanted(settings, NULL).path;
    return settings->weaker ? ICA_REACH_ALL : is_only_shown ? ICA_REACH_FILL : ICA_REACH_CONFIDENT;
}

const char *ica_search_heading(enum ica_match match, const enum ica_match *previous)
{
    if (match == (previous ? *previous : ICA_MATCH_CONFIDENT)) {
        return "";
    }
    return match == ICA_MATCH_UNFILTERED
               ? "Matching the words, but not known to be from that date or place:\n"
           : previous ? "Weaker matches:\n"
                      : "No confident match. The closest images:\n";
}

static const struct ica_search_report *find_report(const struct ica_search_report *const reports[],
                                                   const char *name)
{
    for (; *reports; reports++) {
        if (strcmp((*reports)->name, name) == 0) {
            return *reports;
        }
    }
    return NULL;
}

static enum ica_status check_format(const struct ica_search_output *output,
                                    const struct ica_search_report *const reports[],
                                    struct ica_error *err)
{
    const char *name = output->settings->format;
    bool is_paths = strcmp(name, PATHS) == 0;
    if (output->settings->ends_in_0 && !is_paths) {
        return ica_error_set(err, ICA_EINVALID, "--null requires --format paths.");
    }
    if (output->report || is_paths || strcmp(name, TABLE) == 0 || strcmp(name, CSV) == 0) {
        return ICA_OK;
    }
    enum ica_status status = ica_error_set(err, ICA_EINVALID, ".");
    for (size_t i = 0; reports[i]; i++) {
        (void)ica_error_prefix(err, status, ", %s", reports[i]->name);
    }
    return ica_error_prefix(err, status,
                            "--format: \"%.80s\" is not one of " TABLE ", " PATHS ", " CSV, name);
}

/* The file source: hits are read where they are. */
static enum ica_status read_hit(struct ica_file_source *self, size_t file,
                                struct ica_media_file *out, struct ica_error *err)
{
    const struct ica_search_output *output = (const struct ica_search_output *)self;
    out->turn = ica_media_turn(output->engine, NULL, output->paths[file]);
    return ica_file_read(output->paths[file], &out->content, err);
}

enum ica_status ica_search_output_prepare(struct ica_search_output *output,
                                          const struct ica_search_report *const reports[],
                                          const struct ica_settings *settings,
                                          struct ica_error *err)
{
    *output = (struct ica_search_output){
        .files = {.read = read_hit, .max_file_bytes = (size_t)settings->max_file_size_bytes},
        .settings = settings,
        .report = find_report(reports, settings->format),
        .gallery = *settings->gallery ? find_report(reports, GALLERY) : NULL,
    };
    enum ica_status status = check_format(output, reports, err);
    if (!status && *settings->gallery) {
        status = ica_output_check(settings->gallery, "html", err);
        status = status ? ica_error_prefix(err, status, "--gallery %.200s: ", settings->gallery)
                        : ICA_OK;
    }
    const char *folder = ica_folders_wanted(settings, NULL).path;
    return status || !*folder ? status : ica_folders_prepare(folder, false, err);
}

static enum ica_status name_hits(struct ica_search_output *output,
                                 const struct ica_search_hits *hits,
                                 struct ica_image_folder *const folders[], struct ica_error *err)
{
    output->paths = ica_array_new(hits->n_items, sizeof *output->paths);
    output->ids = ica_array_new(hits->n_items, sizeof *output->ids);
    output->path_bytes = ica_array_new(hits->n_items, sizeof *output->path_bytes);
    if (!output->paths || !output->ids || !output->path_bytes) {
        return ica_error_nomem(err, "the images that were found");
    }
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < hits->n_items && !status; i++) {
        const struct ica_search_hit *hit = &hits->items[i];
        char *path = ica_path_below(folders[hit->folder]->given, hit->path);
        char *id = path ? ica_text_copy_exact(path, strlen(path)) : NULL;
        output->paths[i] = path;
        output->ids[i] = id;
        output->n++;
        status = id ? ica_path_bytes(id, path, strlen(path), &output->path_bytes[i], err)
                    : ica_error_nomem(err, "the images that were found");
    }
    return status;
}

static enum ica_status make_pictures(struct ica_search_output *output,
                                     const struct ica_engine *engine,
                                     const struct ica_monitor *monitor, struct ica_error *err)
{
    if (!output->gallery && strcmp(output->settings->format, GALLERY) != 0) {
        return ICA_OK;
    }
    output->pictures = ica_array_new(output->n, sizeof *output->pictures);
    output->engine = engine;
    return output->pictures ? ica_search_pictures_make(output->pictures, output->n, engine,
                                                       &output->files, PICTURE_SIDE, monitor, err)
                            : ica_error_nomem(err, "the images that were found");
}

static void append_summary(const struct ica_search_answer *answer, struct ica_writer *out)
{
    const struct ica_model *model = answer->refiner ? answer->refiner : answer->model;
    const struct ica_search_filters *filters = answer->filters;
    if (filters->n > 0 && filters->n_passing == 0) {
        ica_write(out, "None of the %zu images matches the filters.\n", answer->n_searched);
        return;
    }
    if (filters->n > 0 && !*filters->content) {
        ica_write(out, "\n%zu of %zu matching images, by date.%s\n",
                  ica_size_min(answer->n_results, filters->n_passing), filters->n_passing,
                  answer->n_results < filters->n_passing ? " --limit shows more." : "");
        return;
    }
    const char *hint = answer->has_more     ? " --limit shows more."
                       : answer->has_weaker ? " --weaker adds weaker matches."
                                            : "";
    if (answer->n_results == 0 && answer->words) {
        ica_write(out, "None of the %zu images matches.%s\n", answer->n_searched, hint);
        return;
    }
    ica_write(out, "\nTop %zu of %zu images, ranked by %s@%s.%s\n", answer->n_results,
              answer->n_searched, model->name, model->version, hint);
}

/* " 0.312  photos/a.jpg" */
static void append_table(const struct ica_search_answer *answer, struct ica_writer *out)
{
    size_t columns = ica_console_of(stdout).columns;
    size_t room = columns > COLUMNS_BEFORE ? columns - COLUMNS_BEFORE : 1;
    for (size_t i = 0; i < answer->n_results; i++) {
        const struct ica_search_result *result = &answer->results[i];
        const char *heading = ica_search_heading(result->match, i ? &result[-1].match : NULL);
        ica_write(out, "%s%6.3f  ", heading, result->score);
        ica_write_line(out, result->image_id, room);
    }
    append_summary(answer, out);
}

static void append_paths(const struct ica_search_output *output, struct ica_writer *out)
{
    for (size_t i = 0; i < output->n; i++) {
        ica_write_text(out, output->paths[i]);
        ica_write_bytes(out, output->settings->ends_in_0 ? "" : "\n", 1);
    }
}

static json_t *result_rows(const struct ica_search_answer *answer)
{
    json_t *rows = json_array();
    for (size_t i = 0; i < answer->n_results; i++) {
        const struct ica_search_result *result = &answer->results[i];
        ica_json_add(&rows, json_pack("{s:s, s:f, s:s?}", "image_id", result->image_id, "score",
                                      result->score, "path_bytes", result->path_bytes));
    }
    return rows;
}

static enum ica_status print(const struct ica_search_output *output,
                             const struct ica_search_answer *answer, struct ica_error *err)
{
    if (strcmp(output->settings->format, CSV) == 0) {
        return ica_listing_print_rows(output->settings, result_rows(answer), "results",
                                      "image_id,score,path_bytes", err);
    }
    struct ica_writer *text = ICA_OUTPUT(err);
    if (output->report) {
        ICA_WRITE_WITH(text, output->report->write(answer, text->buffer, err));
    } else if (strcmp(output->settings->format, PATHS) == 0) {
        append_paths(output, text);
    } else {
        append_table(answer, text);
    }
    return ica_console_finish_data(text, ICA_OK);
}

static enum ica_status write_gallery(const struct ica_search_output *output,
                                     const struct ica_search_answer *answer, struct ica_error *err)
{
    if (!output->gallery) {
        return ICA_OK;
    }
    const char *path = output->settings->gallery;
    struct ica_buffer page = {.max_bytes = MAX_REPORT_BYTES};
    enum ica_status status = output->gallery->write(answer, &page, err);
    if (!status) {
        status = ica_output_file_write(path, "html", page.data, page.size, err);
    }
    ica_buffer_clear(&page);
    return status ? ica_error_prefix(err, status, "--gallery %.200s: ", path) : ICA_OK;
}

static enum ica_status write_all(const struct ica_search_output *output,
                                 const struct ica_search_answer *answer,
                                 struct ica_progress *progress, struct ica_error *err)
{
    struct ica_error not_filled = {0};
    const struct ica_folders folders = ica_folders_wanted(output->settings, progress);
    enum ica_status filled =
        *folders.path
            ? ica_folder_fill(&folders, (const char *const *)output->paths, output->n, &not_filled)
            : ICA_OK;
    enum ica_status status = filled;
    ica_progress_erase(progress);
    if (status != ICA_ECANCELLED) {
        status = write_gallery(output, answer, err);
        status = status ? status : print(output, answer, err);
    }
    return filled ? ica_error_set(err, filled, "%s", not_filled.text) : status;
}

enum ica_status ica_search_output_write(struct ica_search_output *output,
                                        const struct ica_search_findings *found,
                                        struct ica_image_folder *const folders[], const char *words,
                                        const struct ica_engine *engine,
                                        struct ica_progress *progress, struct ica_error *err)
{
    const struct ica_search_hits *hits = &found->hits;
    const char *what = words ? words : output->settings->image;
    char *title = ica_text_copy_utf8(what, strlen(what));
    struct ica_search_result *results = ica_array_new(hits->n_items, sizeof *results);
    enum ica_status status = title && results ? name_hits(output, hits, folders, err)
                                              : ica_error_nomem(err, "the images that were found");
    if (!status) {
        status = make_pictures(output, engine, &progress->monitor, err);
    }
    for (size_t i = 0; i < output->n && !status; i++) {
        results[i] = (struct ica_search_result){
            .image_id = output->ids[i],
            .path_bytes = output->path_bytes[i],
            .score = hits->items[i].score,
            .match = hits->items[i].match,
            .picture = output->pictures ? &output->pictures[i] : NULL,
        };
    }
    if (!status) {
        struct ica_search_answer answer = {
            .model = &engine->embedder->model,
            .words = words ? title : NULL,
            .image = words ? NULL : title,
            .n_searched = hits->n_searched,
            .n_results = output->n,
            .results = results,
        };
        ica_text_results_report(&found->text, &answer);
        status = write_all(output, &answer, progress, err);
    }
    free(results);
    free(title);
    return status;
}

void ica_search_output_clear(struct ica_search_output *output)
{
    for (size_t i = 0; output->pictures && i < output->n; i++) {
        ica_buffer_clear(&output->pictures[i]);
    }
    ica_texts_free(output->paths, output->n);
    ica_texts_free(output->ids, output->n);
    ica_texts_free(output->path_bytes, output->n);
    free(output->pictures);
    *output = (struct ica_search_output){0};
}
