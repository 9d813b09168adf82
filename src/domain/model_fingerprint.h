/* SPDX-License-Identifier: Apache-2.0 */
/* A proof is a fingerprint of a model's embedding of a synthetic test picture. If it differs from
 * the recorded one, the model is computing wrongly, because of a damaged file, the engine, the
 * device or its driver. Pure functions. */
#ifndef ICA_DOMAIN_MODEL_FINGERPRINT_H
#define ICA_DOMAIN_MODEL_FINGERPRINT_H

#include <stddef.h>
#include <stdint.h>

#include "domain/image/pixels.h"
#include "domain/model.h"

/* Draw the square picture of `side` pixels. ICA_ENOMEM. `*out` must be cleared. */
enum ica_status ica_proof_picture(uint32_t side, struct ica_pixels *out,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Compute the fingerprint: a random-sign projection, which roughly preserves the distances between
 * normalised embeddings. */
void ica_proof_make(const float *vector, size_t dim, float proof[ICA_PROOF_NUMBERS]);

/* Whether `vector` matches the fingerprint. Devices and precisions differ by a few hundredths,
 * other pictures or weights by far more. */
bool ica_proof_holds(const float proof[ICA_PROOF_NUMBERS], const float *vector, size_t dim);

#endif
