/* SPDX-License-Identifier: Apache-2.0 */
/* Returns the files of a journal's entries to where they were. */
#ifndef ICA_EXPORTS_MOVES_MOVE_UNDO_H
#define ICA_EXPORTS_MOVES_MOVE_UNDO_H

#include "exports/moves/move_journal.h"
#include "exports/moves/shot_moves.h"

struct ica_undo_order {
    bool (*is_chosen)(const struct ica_move *move, const void *context);
    const void *context;
    /* The folder that the files return to. NULL: that of each entry. The journal's folder is then a
     * sorted one, in which the user may have moved the files, so they are searched for. */
    const char *home;
};

/* Move back the chosen shots of the open journal of `moves->folder`. One that must stay is reported
 * and stops no other. Entries that are undone, or whose photo is gone, leave the journal's list,
 * which the caller saves. Fails with ICA_ECANCELLED, ICA_ENOMEM, or like ica_walk() and
 * ica_move_journal_save(). */
enum ica_status ica_moves_undo_chosen(struct ica_photo_moves *moves,
                                      struct ica_move_journal *journal,
                                      const struct ica_undo_order *order,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
