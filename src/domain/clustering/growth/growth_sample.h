/* SPDX-License-Identifier: Apache-2.0 */
/* Samples the known images that new ones are compared with. Open rows are those being placed;
 * resting rows are known images in no cluster. */
#ifndef ICA_DOMAIN_CLUSTERING_GROWTH_GROWTH_SAMPLE_H
#define ICA_DOMAIN_CLUSTERING_GROWTH_GROWTH_SAMPLE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/vectors/cosine_distance.h"

#define ICA_GROWTH_SAMPLE 1024 /* maximum number of clustered images */

/* Set chosen[i] for up to ICA_GROWTH_SAMPLE of the rows that are in clusters; other elements stay.
 * labels[i] is the cluster of row i below `n_clusters`, or negative. All are chosen if they fit;
 * otherwise some from the clusters nearest to the `n_open` rows `open`, and some from all clusters.
 * Fails with ICA_ENOMEM. */
enum ica_status ica_growth_sample(const struct ica_cosine_distance *rows, const int32_t *labels,
                                  size_t n_clusters, const size_t *open, size_t n_open,
                                  struct ica_parallel *parallel, bool *chosen,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Move the up to `most` rows of `resting` that are nearest to an `open` row to the front,
 * ascending, and return their number. If all fit, nothing moves. Many open rows are sampled.
 * Returns 0 when out of memory. */
size_t ica_growth_nearest_resting(const struct ica_cosine_distance *rows, const size_t *open,
                                  size_t n_open, size_t *resting, size_t n_resting, size_t most,
                                  struct ica_parallel *parallel);

#endif
