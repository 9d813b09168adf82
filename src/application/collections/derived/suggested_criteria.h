/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: a captioning server suggests ways to sort a collection. */
#ifndef ICA_APPLICATION_COLLECTIONS_DERIVED_SUGGESTED_CRITERIA_H
#define ICA_APPLICATION_COLLECTIONS_DERIVED_SUGGESTED_CRITERIA_H

#include "application/collections/collections.h"
#include "domain/description/description.h"

/* Fill the all-zero `out`, in the language and with the subject of the first grouping. It stays
 * empty without a server, or without a believable answer. An answer is stored until the images
 * change. Fails like a run and the store. */
enum ica_status ica_suggested_criteria_find(struct ica_criteria *out,
                                            struct ica_collections *collections,
                                            const struct ica_snapshot *snapshot,
                                            const struct ica_monitor *monitor,
                                            struct ica_error *err) ICA_MUST_CHECK;

#endif
