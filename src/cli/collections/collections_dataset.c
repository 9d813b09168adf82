/* SPDX-License-Identifier: Apache-2.0 */
/* `collections export`, `changes` and `leaks`, which treat a collection as a training dataset. A
 * leak is a near-duplicate that occurs in more than one split. */
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "application/collections/derived/dataset_export.h"
#include "base/file_io.h"
#include "cli/collections/collection_verbs.h"
#include "cli/collections/export_check.h"
#include "cli/console.h"
#include "cli/copies/copy_target.h"
#include "cli/folders.h"
#include "cli/interrupt.h"
#include "cli/listing.h"
#include "cli/skipped.h"
#include "exports/copy_file.h"
#include "exports/copy_inspection.h"
#include "support/json/json_members.h"
#include "support/json/listing_rows.h"

struct plan {
    const struct ica_collection_command *command;
    struct ica_dataset_query query;
    struct ica_dataset dataset;
};

/* ---- Class folders ---- */

static enum ica_status put_file(const char *source, const struct ica_folders *folders,
                                const char *target, struct ica_error *err)
{
    char *path = ica_file_path(folders->path, target);
    if (!path) {
        return ica_error_nomem(err, "a path");
    }
    ica_file_make_folders(path);
    char *slash = strrchr(path, '/');
    *slash = 0;
    int folder = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    enum ica_status status = folder < 0 ? ica_error_set_errno(err, errno)
                                        : ica_copy_file(source, folders->link, folder, slash + 1,
                                                        &ica_interrupt_monitor, err);
    if (folder >= 0) {
        (void)close(folder);
    }
    free(path);
    return status;
}

static enum ica_status put_sample(const struct plan *plan, const struct ica_folders *folders,
                                  const struct ica_sample *sample, struct ica_error *err)
{
    const char *root = plan->command->snapshot->collection.folder;
    if (*root) {
        char *source = ica_file_path(root, sample->image->path);
        enum ica_status status = source ? put_file(source, folders, sample->target, err)
                                        : ica_error_nomem(err, "a path");
        free(source);
        return status;
    }
    const struct ica_upload upload = {
        .blobs = ica_collections_config(plan->command->tools.collections)->blobs,
        .image = sample->image};
    struct ica_upload_files files;
    enum ica_status status = ica_upload_open(&upload, !folders->link, &files, err);
    status = status ? status : put_file(files.image.path, folders, sample->target, err);
    ica_upload_files_close(&files);
    return status;
}

/* The folder must be empty: an earlier export would leave relabelled images in their old class. */
static enum ica_status fill_folders(const struct plan *plan, const struct ica_folders *folders,
                                    struct ica_error *err)
{
    enum ica_status status = ica_collection_check_copies(plan->command, err);
    status = status ? status : ica_folders_prepare_empty(folders->path, err);
    for (size_t i = 0; i < plan->dataset.n && !status; i++) {
        const struct ica_sample *sample = &plan->dataset.samples[i];
        if (!ica_monitor_step(&folders->progress->monitor, "copying", i, plan->dataset.n)) {
            return ica_error_set(err, ICA_ECANCELLED,
                                 "The export was cancelled, and is incomplete.");
        }
        status = ica_sample_is_selected(sample, &plan->query)
                     ? put_sample(plan, folders, sample, err)
                     : ICA_OK;
        if (status) {
            return ica_error_prefix(err, status,
                                    "The export is incomplete. %.300s: ", sample->image->path);
        }
    }
    return status;
}

/* ---- Tables ---- */

static void append_changes(struct ica_writer *out, const json_t *rows)
{
    size_t n = json_array_size(rows);
    for (size_t i = 0; i < n; i++) {
        const json_t *row = json_array_get(rows, i);
        bool is_kept = *ica_member_string(row, "target");
        char line[2 * ICA_MAX_COLLECTION_PATH];
        (void)snprintf(line, sizeof line, "%-10s  %s%s%s", ica_member_string(row, "status"),
                       ica_member_string(row, "path"), is_kept ? " -> " : "",
                       is_kept ? ica_member_string(row, "label") : "");
        ica_write_line(out, line, SIZE_MAX);
    }
    ica_write(out, "%zu change%s\n", n, ica_plural(n));
}

static void append_leaks(struct ica_writer *out, const json_t *rows)
{
    size_t n_sets = 0;
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i);
        ica_write_line(out, ica_member_string(row, "path"), SIZE_MAX);
        if (!json_equal(json_object_get(row, "duplicate_set"),
                        json_object_get(json_array_get(rows, i + 1), "duplicate_set"))) {
            n_sets++;
            ica_write_line(out, "", SIZE_MAX);
        }
    }
    ica_write(out, "%zu set%s of near-duplicates in more than one split\n", n_sets,
              ica_plural(n_sets));
}

/* Get member `key` of `object`, inserting `initial` if it is missing. Takes ownership of
 * `initial`. */
static json_t *get_or_insert(json_t *object, const char *key, json_t *initial)
{
    if (json_object_get(object, key)) {
        json_decref(initial);
    } else {
        (void)json_object_set_new(object, key, initial);
    }
    return json_object_get(object, key);
}

static bool count(json_t *counts, const char *key)
{
    json_t *number = get_or_insert(counts, key, json_integer(0));
    return json_integer_set(number, json_integer_value(number) + 1) == 0;
}

/* A line with a number for each split; `*lacks` is set if one of them is 0. */
static void append_counts(struct ica_writer *out, json_t *totals, const json_t *counts,
                          const char *label, bool *lacks)
{
    for (void *at = json_object_iter(totals); at; at = json_object_iter_next(totals, at)) {
        json_int_t n = json_integer_value(json_object_get(counts, json_object_iter_key(at)));
        *lacks |= n == 0 && *label;
        ica_write(out, "%10lld  ", (long long)n);
    }
    ica_write_line(out, *label ? label : "(no class)", SIZE_MAX);
}

static void append_classes(struct ica_writer *out, const json_t *rows)
{
    json_t *totals = json_object();  /* {split: images} */
    json_t *classes = json_object(); /* {class: {split: images}} */
    bool lacks = false;
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i);
        const char *split =
            *ica_member_string(row, "split") ? ica_member_string(row, "split") : "images";
        if (!count(totals, split) ||
            !count(get_or_insert(classes, ica_member_string(row, "label"), json_object()), split)) {
            ICA_WRITE_WITH(out, ica_error_nomem(out->err, "the classes"));
        }
    }
    for (void *at = json_object_iter(totals); at; at = json_object_iter_next(totals, at)) {
        ica_write(out, "%10s  ", json_object_iter_key(at));
    }
    ica_write_line(out, "class", SIZE_MAX);
    for (void *at = json_object_iter(classes); at; at = json_object_iter_next(classes, at)) {
        append_counts(out, totals, json_object_iter_value(at), json_object_iter_key(at), &lacks);
    }
    append_counts(out, totals, totals, "(total)", &lacks);
    if (lacks) {
        ica_write_line(
            out, "A split lacks a class, so ImageFolder would number its classes differently.",
            SIZE_MAX);
    }
    json_decref(totals);
    json_decref(classes);
}

/* ---- Subcommands ----------------------------------------------------------------------------- */

static enum ica_status print(const struct plan *plan, struct ica_error *err)
{
    const struct ica_settings *settings = plan->command->settings;
    if (ica_listing_is_wanted(settings)) {
        return ica_listing_print_rows(settings, ica_json_samples(&plan->dataset, &plan->query),
                                      "images", ICA_DATASET_COLUMNS, err);
    }
    struct ica_writer *text = ICA_OUTPUT(err);
    if (strcmp(settings->format, "coco") == 0 || strcmp(settings->format, "fiftyone") == 0) {
        const struct ica_report *report =
            ica_report_find(plan->command->program->reports, settings->format);
        return ica_console_finish_data(
            text, ica_dataset_export_report(&plan->dataset, &plan->query, report,
                                            plan->command->snapshot->collection.folder,
                                            text->buffer, err));
    }
    json_t *rows = ica_json_samples(&plan->dataset, &plan->query);
    if (!rows) {
        return ica_error_nomem(err, "the list");
    }
    if (plan->query.rows == ICA_ROWS_CHANGES) {
        append_changes(text, rows);
    } else if (plan->query.rows == ICA_ROWS_LEAKS) {
        append_leaks(text, rows);
    } else {
        append_classes(text, rows);
    }
    json_decref(rows);
    return ica_console_finish_data(text, ICA_OK);
}

static void list_omissions(const struct plan *plan)
{
    const struct ica_dataset_query changes = {.rows = ICA_ROWS_CHANGES, .split = plan->query.split};
    for (size_t i = 0; i < plan->dataset.n && plan->query.rows == ICA_ROWS_KEPT; i++) {
        const struct ica_sample *sample = &plan->dataset.samples[i];
        if (sample->omission && ica_sample_is_selected(sample, &changes)) {
            ica_complain("left out (%s): %s", ica_sample_status(sample), sample->image->path);
        }
    }
}

static void warn_of_leaks(const struct plan *plan)
{
    size_t n = 0;
    for (size_t i = 0; i < plan->dataset.n; i++) {
        const struct ica_sample *sample = &plan->dataset.samples[i];
        n += sample->is_leak && sample->is_training && !sample->omission &&
             ica_sample_is_selected(sample, &plan->query);
    }
    if (n > 0 && plan->query.rows != ICA_ROWS_CHANGES) {
        ica_complain(
            "%zu training image%s a near-duplicate in another split: export with --drop-leaks", n,
            n == 1 ? " has" : "s have");
    }
    if (!plan->dataset.has_splits &&
        (plan->query.drops_leaks || plan->query.rows == ICA_ROWS_LEAKS)) {
        ica_complain("no splits found: leaks need folders such as train, val and test");
    }
}

/* The page corrects labels in a grouping of its own, which an export would silently pass over. */
static void tell_of_page(const struct plan *plan)
{
    const struct ica_snapshot *snapshot = plan->command->snapshot;
    int64_t id = snapshot->collection.chosen_grouping;
    size_t chosen = id ? ica_snapshot_find_grouping(snapshot, id) : SIZE_MAX;
    if (!plan->query.grouping && plan->query.rows != ICA_ROWS_LEAKS && chosen != SIZE_MAX &&
        ica_grouping_classes_from(snapshot->groupings->items[chosen].settings)) {
        ica_complain("to use \"My groups\" as corrected in the page, add --grouping %lld",
                     (long long)id);
    }
}

/* Masks are images of the collection, and go with their photos. */
static void tell_annotations(const struct plan *plan, const struct ica_folders *folders)
{
    const char *root = plan->command->snapshot->collection.folder;
    bool copies = *root && *folders->path && plan->query.rows == ICA_ROWS_KEPT;
    size_t n = 0;
    for (size_t i = 0; i < plan->dataset.n && copies; i++) {
        const struct ica_sample *sample = &plan->dataset.samples[i];
        char *path = ica_file_path(root, sample->image->path);
        n += path && !sample->photo && ica_sample_is_selected(sample, &plan->query) &&
             ica_has_annotation_files(path);
        free(path);
    }
    ica_skipped_tell_annotations(n);
}

static enum ica_status run(struct ica_collection_command *command, enum ica_dataset_rows rows,
                           struct ica_error *err)
{
    const struct ica_settings *settings = command->settings;
    struct plan plan = {.command = command,
                        .query = {.rows = (int)rows,
                                  .split = settings->split,
                                  .drops_leaks = settings->drop_leaks,
                                  .drops_duplicates = settings->drop_duplicates}};
    struct ica_progress progress;
    enum ica_status status = ica_collection_load_argument(command, err);
    if (!status && rows == ICA_ROWS_KEPT && *ica_folders_wanted(settings, NULL).path) {
        status = ica_export_check(command, NULL, err);
    }
    if (status) {
        return status;
    }
    ica_progress_init(&progress, command->tools.clock, 0, settings->quiet);
    const struct ica_folders folders = ica_folders_wanted(settings, &progress);
    status = ica_dataset_export_plan(&plan.dataset, command->tools.collections, command->snapshot,
                                     &plan.query, &progress.monitor, err);
    const struct ica_grouping *named = &command->snapshot->groupings->items[command->grouping];
    /* The import that gives the labels is exported as they are corrected, not as it is grouped. */
    if (!status && *settings->grouping_name && named->id != plan.dataset.grouping) {
        ica_dataset_clear(&plan.dataset);
        plan.dataset = (struct ica_dataset){0};
        plan.query.grouping = named->id;
        status = ica_dataset_export_plan(&plan.dataset, command->tools.collections,
                                         command->snapshot, &plan.query, &progress.monitor, err);
    }
    if (!status && rows == ICA_ROWS_KEPT && *folders.path) {
        status = fill_folders(&plan, &folders, err);
    }
    ica_progress_erase(&progress);
    status = status ? status : print(&plan, err);
    if (!status && !settings->quiet) {
        list_omissions(&plan);
        warn_of_leaks(&plan);
        tell_of_page(&plan);
        tell_annotations(&plan, &folders);
    }
    ica_dataset_clear(&plan.dataset);
    return status;
}

enum ica_status ica_collections_export_verb(struct ica_collection_command *command,
                                            struct ica_error *err)
{
    enum ica_status status =
        ica_format_check(command->settings, "export", ICA_LISTING_FORMATS ", coco, fiftyone", err);
    return status ? status : run(command, ICA_ROWS_KEPT, err);
}

enum ica_status ica_collections_changes_verb(struct ica_collection_command *command,
                                             struct ica_error *err)
{
    return run(command, ica_verb_is(command, "leaks") ? ICA_ROWS_LEAKS : ICA_ROWS_CHANGES, err);
}
