/* SPDX-License-Identifier: Apache-2.0 */
/* What to keep and what to set aside of a collection's undecided duplicates, bursts and bad shots.
 * The page follows the same rules (web/js/insight/clean-up.js). */
#ifndef ICA_APPLICATION_COLLECTIONS_DERIVED_CLEAN_UP_SUGGESTIONS_H
#define ICA_APPLICATION_COLLECTIONS_DERIVED_CLEAN_UP_SUGGESTIONS_H

#include "application/collections/collections.h"

enum ica_clean_up_section {
    ICA_CLEAN_UP_DUPLICATES,
    ICA_CLEAN_UP_BURSTS,
    ICA_CLEAN_UP_BAD_SHOTS,
    ICA_N_CLEAN_UP_SECTIONS,
};

/* Indices of the snapshot's images. */
struct ica_suggestion {
    size_t image;
    size_t keeper; /* `image` if it stays; else the one that stays in its place, or SIZE_MAX */
    enum ica_clean_up_section section;
};

struct ica_suggestions {
    struct ica_suggestion *items; /* owned; no image twice, and each keeper in its own section */
    size_t n;
};

/* Starred images stay, as do those that a user has kept before. A burst or set with a missing or
 * changed file gets no suggestion. `out->items` is to be freed whatever is returned.
 * ICA_ECANCELLED, ICA_ENOMEM, and what the store fails with. */
enum ica_status ica_clean_up_suggest(struct ica_suggestions *out,
                                     struct ica_collections *collections,
                                     const struct ica_snapshot *snapshot,
                                     const struct ica_monitor *monitor,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
