/* SPDX-License-Identifier: Apache-2.0 */
/* Maintains a grouping that was "sorted by names": assigned to labels by zero-shot classification
 * (domain/themes/sorting.h). A shelf is such a label, a theme and a name. Themes and groups keep
 * their names and ids; new ones are added when enough images match them. */
#ifndef ICA_APPLICATION_COLLECTIONS_UPDATE_GROUPING_SHELVES_H
#define ICA_APPLICATION_COLLECTIONS_UPDATE_GROUPING_SHELVES_H

#include "application/collections/collections.h"

bool ica_grouping_is_sorted(const struct ica_grouping *grouping);

/* Assign the images that the snapshot's grouping of that index lacks. No other image moves. Fails
 * like a run, and like ica_grouping_put(). */
enum ica_status ica_grouping_shelve_new(struct ica_collections *collections,
                                        const struct ica_snapshot *snapshot, size_t grouping,
                                        const struct ica_monitor *monitor,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Review that grouping now that SigLIP has embedded `n_embedded` images. An image moves only if its
 * group's name proves wrong, or if it had none and gets one. Groups and images that a user has
 * corrected stay as they are. Fails in the same ways. */
enum ica_status ica_grouping_review_shelves(struct ica_collections *collections,
                                            const struct ica_snapshot *snapshot, size_t grouping,
                                            size_t n_embedded, const struct ica_monitor *monitor,
                                            struct ica_error *err) ICA_MUST_CHECK;

#endif
