/* SPDX-License-Identifier: Apache-2.0 */
/* The opaque `details` and `miniature` (a thumbnail for duplicate checks) of struct icai_features.
 * Callers store them, so a change of their layout needs a new format number. */
#ifndef ICA_CAPI_STORED_FEATURES_H
#define ICA_CAPI_STORED_FEATURES_H

#include "base/buffer.h"
#include "domain/model.h"
#include "image_cluster_ai.h"
#include "ports/feature_cache.h"

/* Append everything but the embedding and the miniature to the empty `out`. ICA_ENOMEM. */
enum ica_status ica_details_pack(const struct ica_image_features *features,
                                 const struct ica_model *model, struct ica_buffer *out,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Fill the all-zero `*out` from the embedding and details of `stored`. Free its numbers and notes
 * even after a failure. Fails with ICA_EINVALID (another model or format), ICA_ECORRUPT or
 * ICA_ENOMEM. */
enum ica_status ica_details_unpack(const struct icai_features *stored,
                                   const struct ica_model *model, struct ica_image_features *out,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Append a miniature to the empty `out`; nothing if it has no samples. ICA_ENOMEM. */
enum ica_status ica_miniature_pack(const struct ica_miniature *miniature, struct ica_buffer *out,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* `*out` borrows its samples from `stored`, and is all zero if that is empty. ICA_EINVALID (another
 * format), ICA_ECORRUPT. */
enum ica_status ica_miniature_unpack(struct icai_bytes stored, struct ica_miniature *out,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
