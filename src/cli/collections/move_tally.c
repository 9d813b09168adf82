/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/collections/copy_moves.h"
#include "cli/console.h"

void ica_move_tally_fail(struct ica_move_tally *tally, const char *path,
                         const struct ica_error *failure)
{
    ica_complain("%s was not moved: %s", path, failure->text);
    if (tally->n_failed++ == 0) {
        tally->failure = failure->status;
    }
}

enum ica_status ica_move_tally_end(const struct ica_move_tally *tally,
                                   const struct ica_collection_command *command, const char *id,
                                   const char *folder, enum ica_status status,
                                   struct ica_error *err)
{
    if (tally->n_photos > 0) {
        struct ica_error later = {0};
        enum ica_status updated = ica_collection_refresh(command, id, &later);
        printf("%zu %s now in %s\n", tally->n_photos,
               tally->n_photos == 1 ? "photo is" : "photos are", folder);
        if (updated && !status) {
            *err = later;
            status = updated;
        }
    }
    return status || tally->n_failed == 0
               ? status
               : ica_error_set(err, tally->failure, "%zu %s not moved.", tally->n_failed,
                               tally->n_failed == 1 ? "file was" : "files were");
}
