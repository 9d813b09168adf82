/* SPDX-License-Identifier: Apache-2.0 */
/* Reports on photos that are moved out of a collection's folder, and back. */
#include "cli/collections/copy_moves.h"

#include <stdlib.h>

#include "base/text.h"
#include "cli/console.h"
#include "cli/interrupt.h"
#include "cli/listing.h"
#include "cli/sorting/moving.h"
#include "exports/moves/photo_returns.h"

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

static void report_absent(void *context, const char *path, const struct ica_error *failure)
{
    (void)context;
    ica_complain("%s was not moved back: %s", path, failure->text);
}

enum ica_status ica_undo_with_files(const struct ica_collection_command *command, bool redoes,
                                    struct ica_error *err)
{
    struct ica_collection_client *client = command->tools.client;
    const struct ica_collection *collection = &command->snapshot->collection;
    if (*command->settings->server) { /* it moves the files itself */
        return client->ops->undo(client, collection->id, redoes, err);
    }
    struct ica_number_list aside = {0};
    struct ica_photo_moves moves = {.collections = command->tools.collections,
                                    .report = report_absent};
    enum ica_status status = ica_photos_list_aside(moves.collections, collection, &aside, err);
    status = status ? status : client->ops->undo(client, collection->id, redoes, err);
    status = status ? status : ica_photos_return(&moves, collection, &aside, true, err);
    free(aside.items);
    if (status || moves.n_photos == 0) {
        return status;
    }
    if (!command->settings->quiet) {
        ica_complain("moved %zu photo%s back to %s", moves.n_photos, ica_plural(moves.n_photos),
                     collection->folder);
    }
    return ica_collection_refresh(command, collection->id, ICA_UPDATE_USUAL, err);
}
