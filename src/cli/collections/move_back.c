/* SPDX-License-Identifier: Apache-2.0 */
/* `--move-back`. Anyone may have edited the journal, so its paths are checked against directory
 * traversal, like the names of uploads. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/file_io.h"
#include "cli/collections/copy_moves.h"
#include "cli/copies/move_file.h"
#include "cli/copies/move_journal.h"
#include "cli/interrupt.h"
#include "exports/confined_path.h"

struct returning {
    const struct ica_collection *collection;
    const char *source;
    struct ica_move_tally tally;
};

/* The path of the journal's `name` below `folder`; NULL if it leads elsewhere. */
static char *path_below(const char *folder, const char *name)
{
    char relative[ICA_CONFINED_NAME_SIZE];
    ica_confined_name(relative, name, true, 0);
    char *path = strcmp(relative, name) == 0 ? ica_file_path(folder, relative) : NULL;
    if (path && !ica_path_is_within(path, folder)) {
        free(path);
        return NULL;
    }
    return path;
}

static bool exists(const char *path)
{
    struct stat facts;
    return lstat(path, &facts) == 0 || errno != ENOENT;
}

static bool has_hash(const char *path, const char *sha256)
{
    char found[ICA_SHA256_TEXT_SIZE];
    return !ica_file_hash(path, found, NULL) && strcmp(found, sha256) == 0;
}

static enum ica_status put_back(struct returning *returning, const struct ica_move *move,
                                const char *away, const char *home, struct ica_error *err)
{
    bool is_away = has_hash(away, move->sha256);
    /* It was never moved, or is back already; a move between disks may have left both. */
    if (exists(home) && (!exists(away) || has_hash(home, move->sha256))) {
        return ICA_OK;
    }
    if (!is_away) {
        return exists(away)
                   ? ica_error_set(err, ICA_ECONFLICT, "It has changed since it was moved.")
                   : ica_error_set(err, ICA_ENOTFOUND, "It is no longer there.");
    }
    enum ica_status status = ica_move_file(away, home, err);
    returning->tally.n_photos += !status && !move->is_related;
    return status;
}

/* Move one file back. True on success. */
static bool undo(struct returning *returning, const struct ica_move *move)
{
    struct ica_error failure = {0};
    char *away = path_below(returning->source, move->to);
    char *home = path_below(returning->collection->folder, move->from);
    enum ica_status status =
        away && home ? put_back(returning, move, away, home, &failure)
                     : ica_error_set(&failure, ICA_EINVALID,
                                     "Its path in the journal points outside the folder.");
    if (status) {
        ica_move_tally_fail(&returning->tally, move->to, &failure);
    }
    free(away);
    free(home);
    return !status;
}

/* Undo this collection's moves. Failed moves and those of other collections are gathered at the
 * front of `moves`; returns their count. */
static size_t undo_all(struct returning *returning, struct ica_move moves[], size_t n,
                       size_t *n_own)
{
    const struct ica_collection *collection = returning->collection;
    size_t n_left = 0;
    bool is_photo_back = true; /* related files must not turn up beside another photo */
    for (size_t i = 0; i < n; i++) {
        const struct ica_move move = moves[i];
        bool is_own = strcmp(move.collection, collection->id) == 0 ||
                      strcmp(move.folder, collection->folder) == 0;
        bool is_back = is_own && !ica_interrupted() && (!move.is_related || is_photo_back) &&
                       undo(returning, &move);
        is_photo_back = move.is_related ? is_photo_back : is_back;
        *n_own += is_own;
        if (!is_back) {
            moves[n_left++] = move;
        }
    }
    return n_left;
}

enum ica_status ica_copies_move_back(const struct ica_collection_command *command,
                                     const struct ica_snapshot *snapshot, const char *source,
                                     struct ica_error *err)
{
    const struct ica_collection *collection = &snapshot->collection;
    struct returning returning = {.collection = collection, .source = source};
    struct ica_move_journal journal;
    size_t n_own = 0;
    if (!exists(collection->folder)) { /* a disk that is not mounted */
        return ica_error_set(err, ICA_ENOTFOUND, "The folder %.300s is missing.",
                             collection->folder);
    }
    enum ica_status status = ica_move_journal_open(&journal, source, false, err);
    if (!status) {
        size_t n_left = undo_all(&returning, journal.moves, journal.n_moves, &n_own);
        status = n_own > 0
                     ? ica_move_journal_replace(source, journal.moves, n_left, err)
                     : ica_error_set(err, ICA_ENOTFOUND,
                                     "No file of this collection was moved to %.300s.", source);
    }
    if (!status && ica_interrupted()) {
        status = ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.");
    }
    ica_move_journal_close(&journal);
    return ica_move_tally_end(&returning.tally, command, collection->id, collection->folder, status,
                              err);
}
