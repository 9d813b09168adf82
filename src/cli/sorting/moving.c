/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/sorting/moving.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/file_io.h"
#include "base/text.h"
#include "cli/console.h"
#include "cli/copies/copy_target.h"
#include "cli/folders.h"
#include "cli/interrupt.h"
#include "cli/listing.h"
#include "exports/moves/folder_moves.h"
#include "support/files/folders.h"
#include "support/files/system_folder.h"

#define MAX_NAMED 10 /* files that stay */

/* ---- Lists of files ---- */

static const char *action_of(const struct ica_settings *settings)
{
    return *settings->link_to ? "link" : *settings->copy_to ? "copy" : "move";
}

void ica_file_rows_add(json_t **rows, const char *from, const char *to)
{
    ica_json_add(rows,
                 json_pack("{s:o, s:o}", "from", ica_json_text(from), "to", ica_json_text(to)));
}

enum ica_status ica_file_rows_print(const struct ica_settings *settings, json_t *rows,
                                    size_t n_there, struct ica_error *err)
{
    if (!ica_listing_is_wanted(settings)) {
        json_decref(rows);
        return ICA_OK;
    }
    json_t *document = json_pack("{s:s, s:I, s:o}", "action", action_of(settings), "already_there",
                                 (json_int_t)n_there, "files", rows);
    return ica_listing_print(settings, document, "files", "from,to", err);
}

/* One command's move, with the files that it has moved or would move. */
struct moving {
    struct ica_photo_moves moves;
    const struct ica_settings *settings;
    json_t *rows;
    struct ica_writer *table; /* NULL unless a dry run prints one */
};

static void list_file(void *context, const char *from, const char *to)
{
    struct moving *self = context;
    ica_file_rows_add(&self->rows, from, to);
    if (self->table) {
        ica_write_cut(self->table, from, SIZE_MAX);
        ica_write_text(self->table, " -> ");
        ica_write_line(self->table, to, SIZE_MAX);
    }
}

/* Print the list, unless the work has ended with `status`, and release it. */
static enum ica_status print_list(struct moving *self, size_t n_there, enum ica_status status,
                                  struct ica_error *err)
{
    size_t n = json_array_size(self->rows);
    if (self->table) {
        ica_write(self->table, "This would %s %zu file%s.", action_of(self->settings), n,
                  ica_plural(n));
        if (n_there > 0) {
            ica_write(self->table, " %zu %s there already.", n_there,
                      n_there == 1 ? "image is" : "images are");
        }
        ica_write_text(self->table, "\n");
        status = ica_console_finish(self->table, status);
    }
    if (status) {
        json_decref(self->rows);
        return status;
    }
    return ica_file_rows_print(self->settings, self->rows, n_there, err);
}

/* ---- Moves ---- */

static void report(void *context, const char *path, const struct ica_error *failure)
{
    if (((const struct moving *)context)->moves.n_failed < MAX_NAMED) {
        ica_complain("%s stays where it is: %s", path, failure->text);
    }
}

static void begin(struct moving *self, const struct ica_settings *settings,
                  const struct ica_monitor *monitor)
{
    *self = (struct moving){.moves = {.folder = *settings->move_back
                                                    ? settings->move_back
                                                    : ica_folders_wanted(settings, NULL).path,
                                      .is_dry_run = settings->dry_run,
                                      .monitor = monitor,
                                      .report = report,
                                      .context = self},
                            .settings = settings};
}

/* `table` is a new writer, which only a dry run fills. */
static void begin_list(struct moving *self, struct ica_writer *table)
{
    self->moves.visit = list_file;
    self->rows = json_array();
    self->table = self->settings->dry_run && !ica_listing_is_wanted(self->settings) ? table : NULL;
}

static void tell_moved(const struct ica_photo_moves *moves, bool is_back)
{
    char related[64] = "";
    size_t n = moves->n_photos;
    if (moves->n_related > 0) {
        (void)snprintf(related, sizeof related, " and %zu related file%s", moves->n_related,
                       ica_plural(moves->n_related));
    }
    if (n + moves->n_related > 0) {
        ica_complain(is_back ? "moved %zu image%s%s back from %.300s"
                             : "moved %zu image%s%s; `cluster --move-back %.300s` undoes this",
                     n, ica_plural(n), related, moves->folder);
    }
    if (moves->n_unfinished > 0) {
        ica_complain("%zu %s still being written, and will be moved by a later run",
                     moves->n_unfinished, moves->n_unfinished == 1 ? "image is" : "images are");
    }
}

static enum ica_status end(const struct moving *self, enum ica_status status, struct ica_error *err)
{
    const struct ica_photo_moves *moves = &self->moves;
    bool is_back = *self->settings->move_back;
    if (!self->settings->quiet) {
        tell_moved(moves, is_back);
    }
    if (status || moves->n_failed == 0) {
        return status;
    }
    const char *advice =
        is_back
            ? " Run the same command to try again. If none of them can return then, it goes on to "
              "undo the run before, if there is one."
        : ica_folder_moves_are_pending(moves->folder) ? " Run the same command again to resume."
                                                      : "";
    return ica_error_set(err, moves->first_failure, "%zu %s not moved.%s", moves->n_failed,
                         moves->n_failed == 1 ? "image was" : "images were", advice);
}

static void trust_inputs(const struct ica_settings *settings)
{
    for (size_t i = 0; i < settings->n_paths && !settings->dry_run; i++) {
        ica_folder_moves_trust(settings->paths[i]);
    }
}

static void tell_gaps(const struct ica_additions *additions)
{
    for (size_t i = 0; i < additions->n_gaps && i < MAX_NAMED; i++) {
        const struct ica_related_gap *gap = &additions->gaps[i];
        ica_complain("%s stays with its image: the sorted copy of that has %s", gap->source,
                     gap->differs ? "another version of it" : "no such file");
    }
    if (additions->n_gaps > MAX_NAMED) {
        ica_complain("and so do %zu more", additions->n_gaps - MAX_NAMED);
    }
}

enum ica_status ica_moving_run(const struct ica_settings *settings, struct ica_folder_plan *plan,
                               struct ica_progress *progress, struct ica_error *err)
{
    struct moving self;
    begin(&self, settings, &progress->monitor);
    enum ica_status status = ica_folder_moves_run(&self.moves, plan, err);
    ica_progress_erase(progress);
    if (plan->n_there > 0 && !settings->quiet) {
        ica_complain("%zu %s not moved, because %.300s has the same file", plan->n_there,
                     plan->n_there == 1 ? "image was" : "images were", self.moves.folder);
    }
    if (plan->sources.additions && !settings->quiet) {
        tell_gaps(plan->sources.additions);
    }
    return end(&self, status, err);
}

/* A file that never fits on the disk must not hold up new ones. So what has failed again is left to
 * a new run, which meets it among the inputs. Only the pending run can reunite a shot, or add to
 * the folders of events. */
static bool leaves_rest_to_new_run(const struct moving *self)
{
    return ica_folder_moves_are_pending(self->moves.folder) && self->moves.n_parted == 0 &&
           self->settings->grouping.clustering.strategy != ICA_STRATEGY_EVENTS;
}

enum ica_status ica_moving_resume(const struct ica_settings *settings, bool *has_resumed,
                                  struct ica_error *err)
{
    struct moving self;
    begin(&self, settings, &ica_interrupt_monitor);
    if (*settings->move_to) {
        trust_inputs(settings);
    }
    *has_resumed = *settings->move_to && ica_folder_moves_are_pending(settings->move_to);
    if (*has_resumed && settings->dry_run) {
        return ica_error_set(err, ICA_EINVALID,
                             "A move to %.300s is unfinished. Resume it without --dry-run, or undo "
                             "it with --move-back.",
                             settings->move_to);
    }
    if (!*has_resumed) {
        return ICA_OK;
    }
    enum ica_status status = ica_folder_moves_resume(&self.moves, err);
    if (!status && leaves_rest_to_new_run(&self)) {
        self.moves.n_failed = 0;
    }
    return end(&self, status, err);
}

enum ica_status ica_moving_undo(const struct ica_settings *settings, struct ica_error *err)
{
    struct moving self;
    struct ica_writer *table = ICA_OUTPUT(err);
    begin(&self, settings, &ica_interrupt_monitor);
    begin_list(&self, table);
    trust_inputs(settings);
    enum ica_status status = print_list(&self, 0, ica_folder_moves_undo(&self.moves, err), err);
    if (settings->dry_run) {
        return status;
    }
    if (!status && ica_target_state(self.moves.folder) == ICA_TARGET_EMPTY) {
        ica_sorted_folder_unmark(self.moves.folder);
    }
    return end(&self, status, err);
}

/* ---- Dry runs ---- */

static enum ica_status list_entry(void *context, const struct ica_export_entry *entry,
                                  struct ica_error *err)
{
    char *to = ica_path_below(((struct moving *)context)->moves.folder, entry->target);
    if (!to) {
        return ica_error_nomem(err, "a path");
    }
    list_file(context, entry->source, to);
    free(to);
    return ICA_OK;
}

static enum ica_status list_copies(struct moving *self, const struct ica_folder_plan *plan,
                                   struct ica_error *err)
{
    const struct ica_additions *additions = plan->sources.additions;
    for (size_t i = 0; additions && i < additions->n_gaps; i++) {
        if (!additions->gaps[i].differs) {
            list_file(self, additions->gaps[i].source, additions->gaps[i].target);
        }
    }
    return ica_folder_plan_list(plan, list_entry, self, err);
}

enum ica_status ica_dry_run_print(const struct ica_settings *settings, struct ica_folder_plan *plan,
                                  struct ica_error *err)
{
    struct moving self;
    struct ica_writer *table = ICA_OUTPUT(err);
    begin(&self, settings, &ica_interrupt_monitor);
    begin_list(&self, table);
    enum ica_status status = *settings->move_to ? ica_folder_moves_run(&self.moves, plan, err)
                                                : list_copies(&self, plan, err);
    return print_list(&self, plan->n_there, status, err);
}
