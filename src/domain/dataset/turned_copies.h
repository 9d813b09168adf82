/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the copies that augmenting a dataset makes and near-duplicates miss, because their
 * embeddings are far apart: turned by right angles, upside down, or made grey. */
#ifndef ICA_DOMAIN_DATASET_TURNED_COPIES_H
#define ICA_DOMAIN_DATASET_TURNED_COPIES_H

#include "base/parallel.h"
#include "domain/image/miniature.h"

/* For each of the `n` miniatures, `out` gets the index of such a copy with another of the `splits`,
 * or SIZE_MAX. Those without samples or a shelf have none. ICA_ECANCELLED, ICA_ENOMEM. */
enum ica_status ica_turned_copies_find(const struct ica_miniature miniatures[], const int splits[],
                                       size_t n, const struct ica_monitor *monitor, size_t out[],
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
