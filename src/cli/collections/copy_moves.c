/* SPDX-License-Identifier: Apache-2.0 */
/* Reports on photos that are moved out of a collection's folder, and back. */
#include "cli/collections/copy_moves.h"

#include "cli/console.h"
#include "cli/interrupt.h"
#include "cli/listing.h"
#include "cli/sorting/moving.h"

static void report(void *context, const char *path, const struct ica_error *failure)
{
    (void)context;
    ica_complain("%s was not moved: %s", path, failure->text);
}

static void list_file(void *context, const char *from, const char *to)
{
    ica_file_rows_add(&((struct ica_command_moves *)context)->rows, from, to);
}

void ica_moves_begin(struct ica_command_moves *self, const struct ica_collection_command *command,
                     const char *folder)
{
    self->rows = json_array();
    self->moves = (struct ica_photo_moves){
        .collections = command->tools.collections,
        .snapshot = command->snapshot,
        .folder = folder,
        .monitor = &ica_interrupt_monitor,
        .takes_catalogued = command->settings->move_catalogued,
        .report = report,
        .visit = list_file,
        .context = self,
    };
}

enum ica_status ica_moves_end(const struct ica_collection_command *command,
                              struct ica_command_moves *self, enum ica_status status,
                              struct ica_error *err)
{
    const struct ica_photo_moves *moves = &self->moves;
    const struct ica_settings *settings = command->settings;
    const struct ica_collection *collection = &moves->snapshot->collection;
    if (moves->n_photos > 0) {
        struct ica_error later = {0};
        enum ica_status updated = ica_collection_refresh(
            command, collection->id,
            command->settings->forget_missing ? ICA_UPDATE_FORGETTING : ICA_UPDATE_USUAL, &later);
        if (!ica_listing_is_wanted(settings)) {
            printf("%zu %s now in %s\n", moves->n_photos,
                   moves->n_photos == 1 ? "photo is" : "photos are",
                   *settings->move_back ? collection->folder : moves->folder);
        }
        if (!*settings->move_back && !settings->quiet) {
            ica_complain("`collections %s %s --move-back %s` undoes this", settings->paths[0],
                         command->arguments[0], moves->folder);
        }
        if (updated && !status) {
            *err = later;
            status = updated;
        }
    }
    if (status) {
        json_decref(self->rows);
        return status;
    }
    status = ica_file_rows_print(settings, self->rows, 0, err);
    return status || moves->n_failed == 0
               ? status
               : ica_error_set(err, moves->first_failure, "%zu %s not moved.", moves->n_failed,
                               moves->n_failed == 1 ? "file was" : "files were");
}

enum ica_status ica_moves_undo(const struct ica_collection_command *command, struct ica_error *err)
{
    struct ica_command_moves self;
    ica_moves_begin(&self, command, command->settings->move_back);
    return ica_moves_end(command, &self, ica_photos_move_back(&self.moves, err), err);
}
