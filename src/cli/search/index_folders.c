/* SPDX-License-Identifier: Apache-2.0 */
/* The folders that `search` and `index update` are given. */
#include "cli/search/index_folders.h"

#include <stdlib.h>
#include <string.h>

#include "application/search/index_update.h"
#include "base/memory.h"
#include "cli/console.h"
#include "cli/progress.h"
#include "cli/skipped.h"

#define MAX_WARNINGS 10 /* files that are named */

static bool has_folder(const struct ica_index_folders *folders, const char *path)
{
    for (size_t i = 0; i < folders->n; i++) {
        if (strcmp(folders->items[i]->path, path) == 0) {
            return true;
        }
    }
    return false;
}

enum ica_status ica_index_folders_open(struct ica_index_folders *folders,
                                       struct ica_program *program,
                                       const struct ica_settings *settings, char *const paths[],
                                       size_t n_paths, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    folders->readers = (struct ica_fact_readers){program->sidecar, program->takeout};
    folders->items = ica_array_new(n_paths, sizeof *folders->items);
    if (!folders->items) {
        return ica_error_nomem(err, "the list of folders");
    }
    for (size_t i = 0; i < n_paths && !status; i++) {
        struct ica_image_folder *folder;
        status = program->open_folder(settings, paths[i], settings->recursive, &folder, err);
        if (status || has_folder(folders, folder->path)) {
            ica_image_folder_destroy(folder);
        } else {
            folders->items[folders->n++] = folder;
        }
    }
    return status;
}

/* The first warnings are kept until the progress line is gone. */
struct warnings {
    const char *folder;
    struct ica_buffer text;
    size_t n;
};

static void warn(void *context, const char *path, const struct ica_error *reason)
{
    struct warnings *warnings = context;
    if (warnings->n++ < MAX_WARNINGS) {
        (void)!ica_buffer_printf(&warnings->text, NULL, "%s/%s: %s\n", warnings->folder, path,
                                 reason->text);
    }
}

static void tell(const struct warnings *warnings)
{
    if (warnings->n == 0) {
        return;
    }
    ica_complain("%zu %s in %s could not be read:", warnings->n,
                 warnings->n == 1 ? "file" : "files", warnings->folder);
    const char *line = ica_buffer_text(&warnings->text);
    for (const char *end = strchr(line, '\n'); end; end = strchr(line, '\n')) {
        ica_complain("  %.*s", (int)(end - line), line);
        line = end + 1;
    }
    if (warnings->n > MAX_WARNINGS) {
        ica_complain("  and %zu more", warnings->n - MAX_WARNINGS);
    }
}

static void tell_missing(const struct ica_index_update *update,
                         const struct ica_index_summary *summary)
{
    struct ica_error error = {0};
    if (summary->n_missing > 0) {
        (void)ica_index_tell_missing(summary, update->folder->given, &error);
        ica_complain("%s", error.text);
        ica_complain("  image-cluster-ai index update --forget-missing DIR");
    }
}

static enum ica_status update_folder(struct ica_image_folder *folder,
                                     struct ica_fact_readers readers,
                                     const struct ica_settings *settings, bool verifies,
                                     struct ica_image_index *index, const struct ica_engine *engine,
                                     struct ica_error *err)
{
    struct ica_progress progress;
    struct ica_index_summary summary;
    struct warnings warnings = {.folder = folder->given};
    ica_buffer_init(&warnings.text, MAX_WARNINGS * (ICA_MAX_INDEX_PATH + ICA_MAX_ERROR_TEXT));
    ica_progress_init(&progress, engine->clock, 0, settings->quiet);
    const struct ica_index_update update = {
        .index = index,
        .engine = engine,
        .folder = folder,
        .readers = readers,
        .monitor = &progress.monitor,
        .tell = warn,
        .tell_context = &warnings,
        .forgets_missing = settings->forget_missing,
        .verifies = verifies,
    };
    enum ica_status status = ica_index_update_run(&update, &summary, err);
    ica_progress_erase(&progress);
    if (!settings->quiet) {
        tell(&warnings);
        ica_skipped_tell(&summary.skipped);
        ica_skipped_tell_private(summary.n_private);
    }
    if (!settings->quiet && !status) {
        tell_missing(&update, &summary);
    }
    if (!settings->quiet && summary.is_new) { /* once is enough */
        ica_skipped_tell_folders(folder->n_left_out, folder->left_out);
    }
    ica_buffer_clear(&warnings.text);
    return status;
}

static enum ica_status note_found(void *is_found, const char *folder,
                                  const struct ica_index_generation *generation,
                                  struct ica_error *err)
{
    (void)folder;
    (void)generation;
    (void)err;
    *(bool *)is_found = true;
    return ICA_OK;
}

static bool is_indexed(struct ica_image_index *index, const struct ica_image_folder *folder)
{
    bool is_found = false;
    return !ica_image_index_list(index, folder->path, note_found, &is_found, NULL) && is_found;
}

enum ica_status ica_index_folders_update(struct ica_index_folders *folders,
                                         const struct ica_settings *settings, bool verifies,
                                         struct ica_image_index *index,
                                         const struct ica_engine *engine, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < folders->n && !status; i++) {
        status = update_folder(folders->items[i], folders->readers, settings, verifies, index,
                               engine, err);
    }
    /* Damage that a later folder revealed has emptied the index of the earlier ones. */
    for (size_t i = 0; i + 1 < folders->n && !status && !is_indexed(index, folders->items[i]);
         i++) {
        status =
            update_folder(folders->items[i], folders->readers, settings, false, index, engine, err);
    }
    return status;
}

void ica_index_folders_clear(struct ica_index_folders *folders)
{
    for (size_t i = 0; i < folders->n; i++) {
        ica_image_folder_destroy(folders->items[i]);
    }
    free(folders->items);
    *folders = (struct ica_index_folders){0};
}
