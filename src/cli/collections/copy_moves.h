/* SPDX-License-Identifier: Apache-2.0 */
/* The command line's side of moving photos out of a collection's folder, and back. */
#ifndef ICA_CLI_COLLECTIONS_COPY_MOVES_H
#define ICA_CLI_COLLECTIONS_COPY_MOVES_H

#include <jansson.h>

#include "cli/collections/collection_verbs.h"
#include "exports/moves/photo_moves.h"

struct ica_command_moves {
    struct ica_photo_moves moves;
    json_t *rows; /* the files that have moved */
};

/* Begin a move to or from `folder` that names failed files on stderr, and stops at Ctrl-C. */
void ica_moves_begin(struct ica_command_moves *self, const struct ica_collection_command *command,
                     const char *folder);

/* Update the collection, print where the photos are now, and release `self`. Returns `status` if it
 * is an error, or else any other failure. */
enum ica_status ica_moves_end(const struct ica_collection_command *command,
                              struct ica_command_moves *self, enum ica_status status,
                              struct ica_error *err) ICA_MUST_CHECK;

/* --move-back. */
enum ica_status ica_moves_undo(const struct ica_collection_command *command,
                               struct ica_error *err) ICA_MUST_CHECK;

/* Undo or redo, and move back the files of the photos that are then no longer set aside. A file
 * that cannot return is named on stderr, and is no failure. */
enum ica_status ica_undo_with_files(const struct ica_collection_command *command, bool redoes,
                                    struct ica_error *err) ICA_MUST_CHECK;

#endif
