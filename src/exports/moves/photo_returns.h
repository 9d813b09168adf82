/* SPDX-License-Identifier: Apache-2.0 */
/* When the decision that set photos aside is undone, their files return from wherever they were
 * moved to: the desktop's bin, or the folders that this user's moves have recorded. */
#ifndef ICA_EXPORTS_MOVES_PHOTO_RETURNS_H
#define ICA_EXPORTS_MOVES_PHOTO_RETURNS_H

#include "application/collections/lookups.h"
#include "exports/moves/photo_moves.h"

/* Before the undo, append the images that are set aside; none for a collection of uploads. Fails
 * like the store. */
enum ica_status ica_photos_list_aside(struct ica_collections *collections,
                                      const struct ica_collection *collection,
                                      struct ica_number_list *out,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* After it, move back the files of those in `before` that are no longer set aside. `moves` needs no
 * snapshot or folder; it counts the files, and reports each that is still away. Without `may_move`,
 * they are only reported. Fails like the store. The caller updates the collection afterwards. */
enum ica_status ica_photos_return(struct ica_photo_moves *moves,
                                  const struct ica_collection *collection,
                                  const struct ica_number_list *before, bool may_move,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
