/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/sorting/moving.h"

#include <stdlib.h>

#include "base/file_io.h"
#include "cli/console.h"
#include "cli/folders.h"
#include "cli/interrupt.h"
#include "cli/listing.h"
#include "exports/moves/folder_moves.h"
#include "support/files/folders.h"
#include "support/files/system_folder.h"

#define MAX_NAMED 10 /* files that stay */

/* ---- Dry runs ---- */

struct dry_run {
    const char *target;
    struct ica_writer *table;
    json_t *rows;
};

static void add_row(void *context, const char *from, const char *to)
{
    struct dry_run *self = context;
    ica_write_cut(self->table, from, SIZE_MAX);
    ica_write_text(self->table, " -> ");
    ica_write_line(self->table, to, SIZE_MAX);
    ica_json_add(&self->rows,
                 json_pack("{s:o, s:o}", "from", ica_json_text(from), "to", ica_json_text(to)));
}

static enum ica_status add_entry(void *context, const struct ica_export_entry *entry,
                                 struct ica_error *err)
{
    char *to = ica_path_below(((struct dry_run *)context)->target, entry->target);
    if (!to) {
        return ica_error_nomem(err, "a path");
    }
    add_row(context, entry->source, to);
    free(to);
    return ICA_OK;
}

static enum ica_status print_rows(struct dry_run *self, const struct ica_settings *settings,
                                  size_t n_there, enum ica_status status)
{
    const char *action = *settings->link_to ? "link" : *settings->copy_to ? "copy" : "move";
    size_t n = json_array_size(self->rows);
    ica_write(self->table, "This would %s %zu file%s.", action, n, ica_plural(n));
    if (n_there > 0) {
        ica_write(self->table, " %zu %s there already.", n_there,
                  n_there == 1 ? "image is" : "images are");
    }
    ica_write_text(self->table, "\n");
    if (status) {
        json_decref(self->rows);
        return ica_console_finish(self->table, status);
    }
    json_t *document = json_pack("{s:s, s:I, s:o}", "action", action, "already_there",
                                 (json_int_t)n_there, "files", self->rows);
    return ica_listing_finish_document(settings, self->table, document, "files", "from,to");
}

/* ---- Moves ---- */

static void report(void *context, const char *path, const struct ica_error *failure)
{
    if (((const struct ica_photo_moves *)context)->n_failed < MAX_NAMED) {
        ica_complain("%s stays where it is: %s", path, failure->text);
    }
}

static void begin(struct ica_photo_moves *moves, const char *folder,
                  const struct ica_monitor *monitor)
{
    *moves = (struct ica_photo_moves){
        .folder = folder, .monitor = monitor, .report = report, .context = moves};
}

static enum ica_status end(const struct ica_photo_moves *moves, const struct ica_settings *settings,
                           enum ica_status status, struct ica_error *err)
{
    size_t n = moves->n_photos;
    if (n > 0 && !settings->quiet && *settings->move_back) {
        ica_complain("moved %zu image%s back from %.300s", n, ica_plural(n), moves->folder);
    } else if (n > 0 && !settings->quiet) {
        ica_complain("moved %zu image%s; `cluster --move-back %.300s` undoes this", n,
                     ica_plural(n), moves->folder);
    }
    return status || moves->n_failed == 0
               ? status
               : ica_error_set(err, moves->first_failure, "%zu %s not moved.%s", moves->n_failed,
                               moves->n_failed == 1 ? "file was" : "files were",
                               ica_folder_moves_are_pending(moves->folder)
                                   ? " Run the same command again to resume."
                                   : "");
}

enum ica_status ica_moving_run(const struct ica_settings *settings, struct ica_folder_plan *plan,
                               struct ica_progress *progress, struct ica_error *err)
{
    struct ica_photo_moves moves;
    begin(&moves, settings->move_to, &progress->monitor);
    enum ica_status status = ica_folder_moves_run(&moves, plan, err);
    ica_progress_erase(progress);
    if (plan->n_there > 0 && !settings->quiet) {
        ica_complain("%zu %s not moved, because %.300s has the same file", plan->n_there,
                     plan->n_there == 1 ? "image was" : "images were", moves.folder);
    }
    return end(&moves, settings, status, err);
}

enum ica_status ica_moving_resume(const struct ica_settings *settings, bool *has_resumed,
                                  struct ica_error *err)
{
    struct ica_photo_moves moves;
    begin(&moves, settings->move_to, &ica_interrupt_monitor);
    *has_resumed = *moves.folder && ica_folder_moves_are_pending(moves.folder);
    if (*has_resumed && settings->dry_run) {
        return ica_error_set(err, ICA_EINVALID,
                             "A move to %.300s is unfinished. Resume it without --dry-run, or undo "
                             "it with --move-back.",
                             moves.folder);
    }
    return *has_resumed ? end(&moves, settings, ica_folder_moves_resume(&moves, err), err) : ICA_OK;
}

enum ica_status ica_moving_undo(const struct ica_settings *settings, struct ica_error *err)
{
    struct ica_photo_moves moves;
    begin(&moves, settings->move_back, &ica_interrupt_monitor);
    if (settings->dry_run) {
        struct dry_run dry_run = {.table = ICA_OUTPUT(err), .rows = json_array()};
        enum ica_status status = ica_folder_moves_undo(&moves, add_row, &dry_run, err);
        return print_rows(&dry_run, settings, 0, status);
    }
    enum ica_status status = ica_folder_moves_undo(&moves, NULL, NULL, err);
    if (!status && ica_target_state(moves.folder) == ICA_TARGET_EMPTY) {
        (void)ica_sorted_folder_mark(moves.folder, false);
    }
    return end(&moves, settings, status, err);
}

enum ica_status ica_dry_run_print(const struct ica_settings *settings, struct ica_folder_plan *plan,
                                  struct ica_error *err)
{
    struct dry_run dry_run = {plan->sources.target, ICA_OUTPUT(err), json_array()};
    struct ica_photo_moves moves;
    begin(&moves, settings->move_to, &ica_interrupt_monitor);
    enum ica_status status = *settings->move_to
                                 ? ica_folder_moves_list(&moves, plan, add_entry, &dry_run, err)
                                 : ica_folder_plan_list(plan, add_entry, &dry_run, err);
    return print_rows(&dry_run, settings, plan->n_there, status);
}
