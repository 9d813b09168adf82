/* SPDX-License-Identifier: Apache-2.0 */
/* Where the result of `cluster` goes. */
#include "cli/cluster_output.h"

#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/media/gallery_pictures.h"
#include "application/runs/result_sheets.h"
#include "base/memory.h"
#include "cli/console.h"
#include "cli/copies/copy_target.h"
#include "cli/folders.h"
#include "cli/interrupt.h"
#include "cli/output_file.h"
#include "cli/skipped.h"
#include "cli/sorting/moving.h"
#include "cli/table.h"
#include "exports/copy_inspection.h"
#include "exports/moves/move_journal.h"
#include "support/files/system_folder.h"

#define TABLE            "table"
#define GALLERY          "html"
#define DOCUMENT         "json"
#define MAX_REPORT_BYTES ((size_t)8 << 30)
#define MAX_WARNINGS     10 /* files that are named */

/* Thumbnails are kept in memory until the gallery is written: the more images, the smaller. */
#define THUMBNAIL_SIDE       320
#define SMALL_THUMBNAIL_SIDE 192
#define TINY_THUMBNAIL_SIDE  96
#define SMALL_FROM_FILES     2000
#define TINY_FROM_FILES      20000

static enum ica_status unknown_format(const struct ica_report *const reports[], const char *name,
                                      struct ica_error *err)
{
    enum ica_status status = ica_error_set(err, ICA_EINVALID, ".");
    for (size_t i = 0; reports[i]; i++) {
        (void)ica_error_prefix(err, status, ", %s", reports[i]->name);
    }
    return ica_error_prefix(err, status, "--format: \"%.80s\" is not one of " TABLE, name);
}

bool ica_output_has_sheets(const struct ica_settings *settings)
{
    return fnmatch("*.jpg", settings->gallery, FNM_CASEFOLD) == 0 ||
           fnmatch("*.jpeg", settings->gallery, FNM_CASEFOLD) == 0;
}

enum ica_status ica_output_prepare(struct ica_output *output,
                                   const struct ica_report *const reports[],
                                   const struct ica_settings *settings, bool has_classes,
                                   struct ica_error *err)
{
    *output = (struct ica_output){
        .settings = settings,
        .report = ica_report_find(reports, settings->format),
    };
    if (!output->report && strcmp(settings->format, TABLE) != 0) {
        return unknown_format(reports, settings->format, err);
    }
    const char *folder = ica_folders_wanted(settings, NULL).path;
    if (settings->dry_run && !ica_path_exists(folder)) {
        return ica_output_check(folder, ICA_OUTPUT_FOLDER, err);
    }
    if (*settings->gallery && !settings->dry_run) {
        output->gallery = ica_report_find(reports, GALLERY);
        enum ica_status status =
            output->gallery ? ica_output_check(settings->gallery, "html", err)
                            : ica_error_set(err, ICA_EUNAVAILABLE, "Not supported by this build.");
        if (status) {
            return ica_error_prefix(err, status, "--gallery %.200s: ", settings->gallery);
        }
    }
    return *folder ? ica_folders_prepare(folder, !has_classes, err) : ICA_OK;
}

uint32_t ica_output_thumbnail_side(const struct ica_settings *settings, size_t n_files)
{
    if ((!*settings->gallery || ica_output_has_sheets(settings)) &&
        strcmp(settings->format, GALLERY) != 0) {
        return 0;
    }
    return n_files < SMALL_FROM_FILES  ? THUMBNAIL_SIDE
           : n_files < TINY_FROM_FILES ? SMALL_THUMBNAIL_SIDE
                                       : TINY_THUMBNAIL_SIDE;
}

bool ica_output_has_hierarchy(const struct ica_output *output)
{
    return output->report && strcmp(output->report->name, DOCUMENT) == 0;
}

bool ica_output_has_files(const struct ica_settings *settings)
{
    return *ica_folders_wanted(settings, NULL).path || ica_output_thumbnail_side(settings, 0) > 0;
}

enum ica_status ica_output_write_sheets(const struct ica_output *output,
                                        const struct ica_result *result,
                                        const struct ica_engine *engine,
                                        struct ica_file_source *files,
                                        const struct ica_monitor *monitor, struct ica_error *err)
{
    const char *path = output->settings->gallery;
    struct ica_scratch memory = {0};
    struct ica_strays strays;
    struct ica_buffer jpeg = {.max_bytes = ICA_MAX_SHEETS_BYTES};
    enum ica_status status = ICA_OK;
    if (output->settings->skip_screenshots) {
        status = ica_strays_find(&strays, result, output->stored, &memory, err);
        result = &strays.rest;
    }
    status = status ? status : ica_result_write_sheets(result, engine, files, monitor, &jpeg, err);
    status = status ? status : ica_output_file_write(path, "jpeg", jpeg.data, jpeg.size, err);
    ica_buffer_clear(&jpeg);
    ica_scratch_clear(&memory);
    return status ? ica_error_prefix(err, status, "--gallery %.200s: ", path) : ICA_OK;
}

enum ica_status ica_output_draw(const struct ica_output *output, struct ica_result *result,
                                const struct ica_engine *engine, struct ica_file_source *files,
                                struct ica_progress *progress, struct ica_error *err)
{
    struct ica_gallery_pictures pictures = {.engine = engine,
                                            .files = files,
                                            .images = result->images,
                                            .n = output->gallery ? result->n_images : 0};
    enum ica_status status =
        output->gallery && ica_output_has_sheets(output->settings)
            ? ica_output_write_sheets(output, result, engine, files, &progress->monitor, err)
            : ica_gallery_pictures_make(&pictures, &progress->monitor, err);
    ica_progress_erase(progress);
    return status;
}

void ica_output_tell_strays(const struct ica_settings *settings, const struct ica_strays *strays)
{
    if (strays->n == 0 || settings->quiet) {
        return;
    }
    ica_complain(settings->skip_screenshots
                     ? "left out %zu %s:"
                     : "the export includes %zu %s, which --skip-screenshots leaves out:",
                 strays->n, strays->n == 1 ? "screenshot or document" : "screenshots or documents");
    ica_output_list_strays(strays);
}

void ica_output_list_strays(const struct ica_strays *strays)
{
    for (size_t i = 0; i < strays->n && i < MAX_WARNINGS; i++) {
        ica_complain("  %s", strays->rest.images[strays->rows[i]].id);
    }
    if (strays->n > MAX_WARNINGS) {
        ica_complain("  and %zu more", strays->n - MAX_WARNINGS);
    }
}

/* Pages show pictures, so they obey --skip-screenshots; tables and data list every image. */
static enum ica_status write_report(const struct ica_output *output,
                                    const struct ica_report *report,
                                    const struct ica_result *result,
                                    struct ica_report_options options, struct ica_buffer *out,
                                    struct ica_error *err)
{
    if (!output->settings->skip_screenshots || strcmp(report->name, GALLERY) != 0) {
        return report->write(result, &options, out, err);
    }
    struct ica_scratch memory = {0};
    struct ica_strays strays;
    enum ica_status status = ica_strays_find(&strays, result, output->stored, &memory, err);
    if (!status) {
        options.n_left_out = ica_size_min(strays.n, result->n_images); /* People overlap. */
        status = report->write(&strays.rest, &options, out, err);
    }
    ica_scratch_clear(&memory);
    return status;
}

static enum ica_status add_video(void *context, const struct ica_export_entry *entry,
                                 struct ica_error *err)
{
    return entry->owner->row == SIZE_MAX && !entry->is_related
               ? ica_buffer_append(context, entry->target, strlen(entry->target) + 1, err)
               : ICA_OK;
}

static enum ica_status write_gallery(const struct ica_output *output,
                                     const struct ica_result *result,
                                     const struct ica_buffer *videos, struct ica_error *err)
{
    if (!output->gallery || ica_output_has_sheets(output->settings)) {
        return ICA_OK;
    }
    const char *path = output->settings->gallery;
    const struct ica_report_options options = {.videos = videos};
    struct ica_buffer page = {.max_bytes = MAX_REPORT_BYTES};
    enum ica_status status = write_report(output, output->gallery, result, options, &page, err);
    if (!status) {
        status = ica_output_file_write(path, "html", page.data, page.size, err);
    }
    ica_buffer_clear(&page);
    return status ? ica_error_prefix(err, status, "--gallery %.200s: ", path) : ICA_OK;
}

/* The length, with the last slash, of the folders that two paths begin with. */
static size_t common_folders(const char *one, size_t length, const char *other)
{
    size_t common = 0;
    for (size_t i = 0; i < length && (one[i] == other[i] || (one[i] == '/' && !other[i])); i++) {
        common = one[i] == '/' ? i + 1 : common;
        if (!other[i]) {
            break;
        }
    }
    return common;
}

/* How much of each id is the innermost folder that holds everything named on the command line. */
static size_t dataset_folder_length(const struct ica_settings *settings,
                                    const struct ica_result *result)
{
    const char *first = result->n_images ? result->images[0].id : "";
    size_t length = strlen(first);
    for (size_t i = 0; i < settings->n_paths; i++) {
        length = common_folders(first, length, settings->paths[i]);
    }
    for (size_t i = 0; i < result->n_images; i++) {
        length = common_folders(first, length, result->images[i].id);
    }
    return length;
}

static enum ica_status print(const struct ica_output *output, const struct ica_result *result,
                             const struct ica_buffer *videos, struct ica_error *err)
{
    char named[PATH_MAX];
    char real[PATH_MAX];
    size_t length = output->folder ? 0 : dataset_folder_length(output->settings, result);
    (void)snprintf(named, sizeof named, "%.*s.", (int)length, length ? result->images[0].id : "");
    const struct ica_report_options options = {
        .folder = realpath(output->folder ? output->folder : named, real),
        .folder_length = length,
        .name_is_text = output->settings->grouping.name_is_text,
        .hierarchy = true,
        .videos = videos,
    };
    const struct ica_console console = ica_console_of(stdout);
    struct ica_buffer text = {.max_bytes = MAX_REPORT_BYTES};
    enum ica_status status =
        output->report
            ? write_report(output, output->report, result, options, &text, err)
            : ica_table_write(result, output->settings->all_groups, &console, &text, err);
    if (!status) {
        status =
            output->report ? ica_console_print_data(&text, err) : ica_console_print(&text, err);
    }
    ica_buffer_clear(&text);
    return status;
}

static void tell_annotations(const struct ica_folder_plan *plan)
{
    size_t n = 0;
    for (size_t i = 0; i < plan->n_files; i++) {
        n += !plan->files[i].upload && ica_leaves_annotation_files(plan->files[i].path);
    }
    ica_skipped_tell_annotations(n);
}

/* An undo trusts the journal of a folder that has the sorted attribute. One that is there already
 * may be a stranger's, so its folder is marked with a file instead. */
static void mark_target(const char *path)
{
    char journal[PATH_MAX];
    (void)snprintf(journal, sizeof journal, "%s/" ICA_MOVE_JOURNAL_NAME, path);
    (void)ica_sorted_folder_mark(path, !ica_path_exists(journal));
}

static enum ica_status fill(const struct ica_output *output, struct ica_folder_plan *plan,
                            struct ica_progress *progress, struct ica_error *err)
{
    const struct ica_settings *settings = output->settings;
    const struct ica_folders folders = ica_folders_wanted(settings, progress);
    if (!*folders.path) {
        return ICA_OK;
    }
    if (!settings->quiet) {
        ica_progress_erase(progress);
        tell_annotations(plan);
    }
    plan->sources.target = folders.path;
    plan->sources.is_linked = folders.link;
    if (settings->dry_run) {
        return ica_dry_run_print(settings, plan, err);
    }
    /* A first run of copies is marked last: until then, the same command resumes it. Without the
     * mark, a later run only asks for --like. */
    if (output->marks_target && (folders.moves || plan->sources.additions)) {
        mark_target(folders.path);
    }
    enum ica_status status = folders.moves ? ica_moving_run(settings, plan, progress, err)
                                           : ica_folders_fill(&folders, plan, err);
    if (!status && output->marks_target) {
        mark_target(folders.path);
    }
    return status;
}

enum ica_status ica_output_write(const struct ica_output *output, const struct ica_result *result,
                                 const struct ica_export_sources *sources,
                                 struct ica_progress *progress, struct ica_error *err)
{
    struct ica_folder_plan plan = {0};
    struct ica_error not_filled = {0};
    struct ica_buffer videos = {.max_bytes = MAX_REPORT_BYTES};
    enum ica_status status = ica_output_has_files(output->settings)
                                 ? ica_folder_plan_make(&plan, sources, &ica_interrupt_monitor, err)
                                 : ICA_OK;
    /* Groups by content are expected to span folders, so only events get the warning. */
    if (!status && (sources->skips_strays || ica_clustering_has_events(&result->clustering))) {
        ica_progress_erase(progress);
        ica_output_tell_strays(output->settings, &plan.strays);
    }
    if (!status && plan.videos.n > 0) {
        status = ica_folder_plan_list(&plan, add_video, &videos, err);
    }
    enum ica_status filled = status ? ICA_OK : fill(output, &plan, progress, &not_filled);
    if (!status && filled != ICA_ECANCELLED && !output->settings->dry_run) {
        status = write_gallery(output, result, &videos, err);
        status = status ? status : print(output, result, &videos, err);
    }
    ica_buffer_clear(&videos);
    ica_folder_plan_clear(&plan);
    return filled ? ica_error_set(err, filled, "%s", not_filled.text) : status;
}

enum ica_status ica_output_write_nothing(const struct ica_output *output, struct ica_error *err)
{
    const struct ica_settings *settings = output->settings;
    if (settings->dry_run) {
        return ica_file_rows_print(settings, json_array(), 0, err);
    }
    struct ica_result result = {.granularity = settings->grouping.clustering.granularity,
                                .language = settings->grouping.language};
    (void)snprintf(result.describer, sizeof result.describer, "%s", settings->grouping.describer);
    return output->report ? print(output, &result, NULL, err) : ICA_OK;
}

/* Groups that were described by other means than those asked for, and why the first was. */
static void warn_of_descriptions(const struct ica_result *result)
{
    const char *first = NULL;
    size_t n = 0;
    for (size_t c = 0; c < result->clustering.n_clusters; c++) {
        const char *note = result->descriptions[c].note;
        first = n == 0 ? note : first;
        n += note[0] != '\0';
    }
    if (n > 0) {
        ica_complain("%zu of %zu groups were named by the concepts describer instead of %s: %s", n,
                     result->clustering.n_clusters, result->describer, first);
    }
}

/* Files that were read though their end is missing. */
static void warn_of_missing_ends(const struct ica_result *result)
{
    size_t n = 0;
    for (size_t i = 0; i < result->n_images; i++) {
        n += result->images[i].info.incomplete;
    }
    if (n > 0) {
        ica_complain("%zu %s truncated, and only partly read:", n,
                     n == 1 ? "file is" : "files are");
    }
    size_t told = 0;
    for (size_t i = 0; i < result->n_images && told < MAX_WARNINGS; i++) {
        if (result->images[i].info.incomplete) {
            ica_complain("  %s", result->images[i].id);
            told++;
        }
    }
    if (n > told) {
        ica_complain("  and %zu more; --format json lists all", n - told);
    }
}

/* The format of a file that is never read; NULL if something else is wrong with it. */
static const struct ica_format *unread_format(const struct ica_result_error *error)
{
    const struct ica_format *format = ica_format_by_suffix(error->id);
    return error->status == ICA_EFORMAT && format && format->use != ICA_FORMAT_READ ? format : NULL;
}

/* Files that could not be read, but for those that were named and are of formats that never are:
 * these are counted with the others that were skipped. */
static void warn_of_errors(const struct ica_result *result, bool took_videos,
                           struct ica_format_counts *skipped)
{
    size_t told = 0;
    size_t n = result->n_errors;
    for (size_t i = 0; i < result->n_errors; i++) {
        const struct ica_format *format = unread_format(&result->errors[i]);
        if (format) {
            ica_format_count(
                skipped, took_videos && ica_is_video_name(result->errors[i].id) ? NULL : format);
            n--;
        }
    }
    if (n > 0) {
        ica_complain("%zu of %zu files could not be read:", n, n + result->n_images);
    }
    for (size_t i = 0; told < n && told < MAX_WARNINGS; i++) {
        if (!unread_format(&result->errors[i])) {
            ica_complain("  %s: %s", result->errors[i].id, result->errors[i].reason);
            told++;
        }
    }
    if (n > told) {
        ica_complain("  and %zu more; --format json lists all", n - told);
    }
}

void ica_output_warn(const struct ica_output *output, const struct ica_result *result,
                     size_t n_repeated)
{
    bool took_videos = *ica_folders_wanted(output->settings, NULL).path &&
                       ica_clustering_has_events(&result->clustering);
    struct ica_format_counts skipped = {0};
    for (size_t i = 0; i < result->n_skipped; i++) {
        if (!took_videos || !ica_is_video_name(result->skipped[i].id)) {
            ica_format_count(&skipped, result->skipped[i].format);
        }
    }
    warn_of_errors(result, took_videos, &skipped);
    warn_of_missing_ends(result);
    warn_of_descriptions(result);
    if (output->report && result->warning_start > 0) { /* the table ends with the whole reason */
        ica_complain("%s", result->reason + result->warning_start);
    }
    ica_skipped_tell(&skipped);
    if (n_repeated > 0) {
        ica_complain("%zu %s ignored: symbolic or hard links to images that are already included",
                     n_repeated, n_repeated == 1 ? "file" : "files");
    }
}
