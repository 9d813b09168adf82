/* SPDX-License-Identifier: Apache-2.0 */
/* The turned, flipped and grey copies that cross the splits of a collection's dataset. */
#ifndef ICA_APPLICATION_COLLECTIONS_DERIVED_TURNED_LEAKS_H
#define ICA_APPLICATION_COLLECTIONS_DERIVED_TURNED_LEAKS_H

#include "application/collections/collections.h"
#include "domain/dataset/dataset.h"

/* `*out` gets, for each sample, the index of such a copy or SIZE_MAX. The caller frees it whatever
 * is returned. Fails with ICA_ECANCELLED, ICA_ENOMEM, and like the store. */
enum ica_status ica_turned_leaks_find(size_t **out, const struct ica_dataset *dataset,
                                      struct ica_collections *collections,
                                      const struct ica_snapshot *snapshot,
                                      const struct ica_monitor *monitor,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
