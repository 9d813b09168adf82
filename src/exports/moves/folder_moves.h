/* SPDX-License-Identifier: Apache-2.0 */
/* Moves files into the folders of a plan, and back. No file is overwritten, and one that cannot be
 * moved stops no other. Of `struct ica_photo_moves`, these need neither collections nor snapshot.
 * All fail with ICA_ECANCELLED, ICA_ENOMEM and the errors of the journal. */
#ifndef ICA_EXPORTS_MOVES_FOLDER_MOVES_H
#define ICA_EXPORTS_MOVES_FOLDER_MOVES_H

#include "exports/folder_plan.h"
#include "exports/moves/photo_moves.h"

/* In a folder while the last run of its journal is incomplete. */
#define ICA_MOVING_MARK ".image-cluster-ai.moving"

/* Like ica_folder_plan_list(), without the files that must stay: links, those in a library, and
 * related files that another photo still needs. To be called once for a plan. */
enum ica_status ica_folder_moves_list(struct ica_photo_moves *moves, struct ica_folder_plan *plan,
                                      ica_visit_entry *visit, void *context,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Write all those files into the journal as one run, then move them. */
enum ica_status ica_folder_moves_run(struct ica_photo_moves *moves, struct ica_folder_plan *plan,
                                     struct ica_error *err) ICA_MUST_CHECK;

bool ica_folder_moves_are_pending(const char *folder);

/* Complete the pending run. */
enum ica_status ica_folder_moves_resume(struct ica_photo_moves *moves,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Told of a move instead of making it. */
typedef void ica_visit_move(void *context, const char *from, const char *to);

/* Undo the last run; ICA_ENOTFOUND if there is none. With `visit`, nothing changes. */
enum ica_status ica_folder_moves_undo(struct ica_photo_moves *moves, ica_visit_move *visit,
                                      void *context, struct ica_error *err) ICA_MUST_CHECK;

#endif
