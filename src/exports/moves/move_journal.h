/* SPDX-License-Identifier: Apache-2.0 */
/* The record of the files that were moved into a folder, kept in that folder.
 *
 * Format 1 is text. The first line is "image-cluster-ai moves 1". Each further line has six fields,
 * separated by tabs: "photo" or "related" (to the photo before it), the collection's id, its
 * folder (see also folder_moves.c), the file's path below that, its path below the journal's
 * folder, and its SHA-256. Control characters and "%" are written as "%0A" and "%25". A line is on
 * the disk before its file is moved, so a move may not have happened; a line that was cut short is
 * ignored. */
#ifndef ICA_EXPORTS_MOVES_MOVE_JOURNAL_H
#define ICA_EXPORTS_MOVES_MOVE_JOURNAL_H

#include <stddef.h>

#include "base/buffer.h"
#include "base/error.h"
#include "base/scratch.h"

#define ICA_MOVE_JOURNAL_NAME ".image-cluster-ai.moves"

/* Texts are borrowed, and untrusted when read. */
struct ica_move {
    bool is_related;
    const char *collection;
    const char *folder;
    const char *from;
    const char *to;
    const char *sha256;
};

struct ica_move_journal {
    int fd;
    int folder_fd;
    bool is_own; /* the file belongs to this user */
    struct ica_buffer text;
    struct ica_move *moves; /* owned; the entries read on opening, oldest first */
    size_t n_moves;
    struct ica_scratch memory; /* for texts that replace those of an entry */
};

#define ICA_CLOSED_JOURNAL ((struct ica_move_journal){.fd = -1, .folder_fd = -1})

/* Open, lock and read the journal of `folder`. `creates` makes both if they are missing. Close it
 * even on failure: ICA_ENOTFOUND, ICA_EBUSY, ICA_EINVALID (unknown format), or a file system
 * error. */
enum ica_status ica_move_journal_open(struct ica_move_journal *journal, const char *folder,
                                      bool creates, struct ica_error *err) ICA_MUST_CHECK;

/* Append moves, and wait until they are on the disk. */
enum ica_status ica_move_journal_add(struct ica_move_journal *journal,
                                     const struct ica_move moves[], size_t n,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Rewrite the open journal of `folder` to hold what is left in its `moves`; delete it if that is
 * nothing. Nothing can be added afterwards. */
enum ica_status ica_move_journal_save(struct ica_move_journal *journal, const char *folder,
                                      struct ica_error *err) ICA_MUST_CHECK;

void ica_move_journal_close(struct ica_move_journal *journal);

/* The owned path of a journal's `name` below `folder`; NULL if it leads elsewhere. Anyone may have
 * edited the journal, so its paths are checked against directory traversal. */
char *ica_move_path(const char *folder, const char *name);

/* How many of the `n` entries, at least one, are the first photo and its related files. */
size_t ica_moves_shot_length(const struct ica_move moves[], size_t n);

#endif
