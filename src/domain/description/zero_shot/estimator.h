/* SPDX-License-Identifier: Apache-2.0 */
/* Estimates the SigLIP embeddings of a set's images from those of a faster model, and from the few
 * images that SigLIP has embedded. The estimates do not depend on the order of the rows. */
#ifndef ICA_DOMAIN_DESCRIPTION_ZERO_SHOT_ESTIMATOR_H
#define ICA_DOMAIN_DESCRIPTION_ZERO_SHOT_ESTIMATOR_H

#include "base/error.h"
#include "base/parallel.h"
#include "base/scratch.h"
#include "domain/features.h"
#include "domain/vectors/product_kernel.h"
#include "domain/weight_rows.h"

#define ICA_ESTIMATE_BLOCK ICA_PACK_ROWS /* the most rows per call */

struct ica_estimator;

/* siglip[row] has `dim` numbers, or is NULL. `projection` may be NULL. The arguments are borrowed
 * until `*out` is freed; free it even after a failure. Fails with ICA_ENOMEM. */
enum ica_status ica_estimator_fit(struct ica_estimator **out, const struct ica_features *features,
                                  const struct ica_weight_rows *projection,
                                  const float *const siglip[], size_t dim,
                                  struct ica_parallel *parallel,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Write `dim` numbers for each of `n` rows: its true embedding, lightly smoothed, else the
 * estimate, or zeros if nothing is known. Thread-safe. `scratch` fails when out of memory. */
void ica_estimator_apply(const struct ica_estimator *estimator, size_t first_row, size_t n,
                         float out[], struct ica_scratch *scratch);

/* Accepts NULL. */
void ica_estimator_free(struct ica_estimator *estimator);

#endif
