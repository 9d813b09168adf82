/* SPDX-License-Identifier: Apache-2.0 */
/* Reports on photos that are moved out of a collection's folder, and back. */
#include "cli/collections/copy_moves.h"

#include "cli/console.h"
#include "cli/interrupt.h"

static void report(void *context, const char *path, const struct ica_error *failure)
{
    (void)context;
    ica_complain("%s was not moved: %s", path, failure->text);
}

struct ica_photo_moves ica_moves_begin(const struct ica_collection_command *command,
                                       const char *folder)
{
    return (struct ica_photo_moves){
        .collections = command->tools.collections,
        .snapshot = command->snapshot,
        .folder = folder,
        .monitor = &ica_interrupt_monitor,
        .report = report,
    };
}

enum ica_status ica_moves_end(const struct ica_collection_command *command,
                              const struct ica_photo_moves *moves, enum ica_status status,
                              struct ica_error *err)
{
    const struct ica_settings *settings = command->settings;
    const struct ica_collection *collection = &moves->snapshot->collection;
    if (moves->n_photos > 0) {
        struct ica_error later = {0};
        enum ica_status updated = ica_collection_refresh(
            command, collection->id,
            command->settings->forget_missing ? ICA_UPDATE_FORGETTING : ICA_UPDATE_USUAL, &later);
        printf("%zu %s now in %s\n", moves->n_photos,
               moves->n_photos == 1 ? "photo is" : "photos are",
               *settings->move_back ? collection->folder : moves->folder);
        if (!*settings->move_back && !settings->quiet) {
            ica_complain("`collections %s %s --move-back %s` undoes this", settings->paths[0],
                         command->arguments[0], moves->folder);
        }
        if (updated && !status) {
            *err = later;
            status = updated;
        }
    }
    return status || moves->n_failed == 0
               ? status
               : ica_error_set(err, moves->first_failure, "%zu %s not moved.", moves->n_failed,
                               moves->n_failed == 1 ? "file was" : "files were");
}

enum ica_status ica_moves_undo(const struct ica_collection_command *command, struct ica_error *err)
{
    struct ica_photo_moves moves = ica_moves_begin(command, command->settings->move_back);
    return ica_moves_end(command, &moves, ica_photos_move_back(&moves, err), err);
}
