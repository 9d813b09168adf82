/* SPDX-License-Identifier: Apache-2.0 */
/* Moves files into the folders of a plan, and back. No file is overwritten, and a shot that cannot
 * be moved stops no other. All fail with ICA_ECANCELLED, ICA_ENOMEM and the errors of the journal.
 */
#ifndef ICA_EXPORTS_MOVES_FOLDER_MOVES_H
#define ICA_EXPORTS_MOVES_FOLDER_MOVES_H

#include "exports/folder_plan.h"
#include "exports/moves/shot_moves.h"

/* In a folder while the last run of its journal is incomplete. */
#define ICA_MOVING_MARK ".image-cluster-ai.moving"

/* Write the plan's files into the journal as one run, then move them. A shot stays if one of its
 * files is unfinished or a link, and so does a related file that another photo still needs. To be
 * called once for a plan. */
enum ica_status ica_folder_moves_run(struct ica_photo_moves *moves, struct ica_folder_plan *plan,
                                     struct ica_error *err) ICA_MUST_CHECK;

bool ica_folder_moves_are_pending(const char *folder);

/* Remember that the user moves files from this folder, or from the folder of this file. A journal
 * may be a stranger's, so resuming and undoing fail with ICA_EDENIED if it names any other. */
void ica_folder_moves_trust(const char *input);

/* Complete the pending run. */
enum ica_status ica_folder_moves_resume(struct ica_photo_moves *moves,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Undo the last run; ICA_ENOTFOUND if there is none. If an undo has left files of that run, and
 * these still cannot return, the run before is undone. */
enum ica_status ica_folder_moves_undo(struct ica_photo_moves *moves,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
