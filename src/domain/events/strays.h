/* SPDX-License-Identifier: Apache-2.0 */
/* A stray is a screenshot or document whose folder holds none of its group's photos, or if its
 * group has no photos, none of any group's. A screenshot beside the photos is one too, unless the
 * export has hardly any photos. Events take such images in by their dates, and they are
 * often private. The page has the same rule in web/js/export/strays.js. */
#ifndef ICA_DOMAIN_EVENTS_STRAYS_H
#define ICA_DOMAIN_EVENTS_STRAYS_H

#include "domain/collection/collection.h"
#include "domain/result.h"

struct ica_strays {
    size_t *rows;
    size_t n;
    struct ica_result rest; /* borrows from the result, but its clusters lack the strays */
};

/* Fill `out` with arrays of `memory`. The tags are those of `stored`, which has one image per row,
 * or the result's if it is NULL. Clusters that become empty are dropped, so the memberships
 * of `rest` are not valid. ICA_ENOMEM. */
enum ica_status ica_strays_find(struct ica_strays *out, const struct ica_result *result,
                                const struct ica_collection_image *const stored[],
                                struct ica_scratch *memory, struct ica_error *err) ICA_MUST_CHECK;

#endif
