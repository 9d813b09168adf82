/* SPDX-License-Identifier: Apache-2.0 */
/* Selects the images of a large collection whose features incremental clustering (growth) has to
 * read. */
#ifndef ICA_APPLICATION_COLLECTIONS_UPDATE_GROWTH_SELECTION_H
#define ICA_APPLICATION_COLLECTIONS_UPDATE_GROWTH_SELECTION_H

#include "application/collections/collections.h"
#include "application/collections/lookups.h"

/* Each image of the snapshot has a row: the known ones first. */
struct ica_growth_rows {
    const size_t *rows;      /* per image */
    const int64_t *clusters; /* per row */
    size_t n_known;
};

/* Append the numbers, ascending, of the new images and of what they are to be compared with
 * (growth_context.h); none if no new image has an embedding. ICA_ECANCELLED, ICA_ENOMEM, and what
 * the store fails with. */
enum ica_status ica_growth_select(struct ica_collections *collections,
                                  const struct ica_snapshot *snapshot,
                                  const struct ica_growth_rows *rows,
                                  const struct ica_monitor *monitor, struct ica_number_list *out,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
