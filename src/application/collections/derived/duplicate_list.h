/* SPDX-License-Identifier: Apache-2.0 */
/* The near-duplicates of a collection with the copies to keep, as the API lists them. The list is
 * stored, and reused while the collection, the copies' files and their folders are unchanged. */
#ifndef ICA_APPLICATION_COLLECTIONS_DERIVED_DUPLICATE_LIST_H
#define ICA_APPLICATION_COLLECTIONS_DERIVED_DUPLICATE_LIST_H

#include "application/collections/collections.h"

/* Has no padding, so that it can be stored. */
struct ica_listed_copy {
    int64_t image;
    int64_t instead;      /* the copy that makes this one spare, or 0 */
    uint32_t differences; /* why it stays beside the best: enum ica_copy_difference */
    uint16_t because;     /* why the best copy won: a bit per enum ica_merit */
    bool begins_set;
    bool is_best;
    bool is_kept;      /* a user has decided on the set, and this copy stays */
    bool is_suggested; /* it stays unless a user decides otherwise */
    bool is_changed;   /* its file is missing or has other content */
    bool is_untouched; /* its file has the size and times of the last update */
    bool is_unpicked;  /* see struct ica_copy_facts */
    uint8_t padding[3];
};

struct ica_duplicate_list {
    struct ica_listed_copy *copies; /* owned; set after set */
    size_t n;
    int64_t revision; /* the collection's revision */
};

/* The list for the first grouping; to be freed whatever is returned. ICA_ENOTFOUND, ICA_ECANCELLED,
 * ICA_ENOMEM, and what the store fails with. */
enum ica_status ica_duplicate_list_get(struct ica_duplicate_list *out,
                                       struct ica_collections *collections, const char *id,
                                       const struct ica_monitor *monitor,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
