/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/model_fingerprint.h"

#include <math.h>

#define STEP         37  /* difference of adjacent samples; gives edges in every direction */
#define MAX_DISTANCE 0.5 /* tolerance between fingerprints; opposite vectors are 2 apart */

enum ica_status ica_proof_picture(uint32_t side, struct ica_pixels *out, struct ica_error *err)
{
    enum ica_status status = ica_pixels_init(out, side, side, ICA_PIXELS_RGB, err);
    size_t n_samples = status ? 0 : ica_pixels_row_bytes(out) * side;
    for (size_t i = 0; i < n_samples; i++) {
        out->samples[i] = (uint8_t)((i * STEP + i / side) % 256);
    }
    return status;
}

/* Pseudo-random signs for dimension `i`, one bit per number of the fingerprint (MurmurHash3's
 * finalizer). */
static uint32_t signs_of(size_t i)
{
    uint32_t x = (uint32_t)i + 1;
    x = (x ^ x >> 16) * 0x85EBCA6BU;
    x = (x ^ x >> 13) * 0xC2B2AE35U;
    return x ^ x >> 16;
}

void ica_proof_make(const float *vector, size_t dim, float proof[ICA_PROOF_NUMBERS])
{
    double sums[ICA_PROOF_NUMBERS] = {0};
    double square = 0;
    for (size_t i = 0; i < dim; i++) {
        uint32_t signs = signs_of(i);
        square += (double)vector[i] * (double)vector[i];
        for (size_t k = 0; k < ICA_PROOF_NUMBERS; k++) {
            sums[k] += signs >> k & 1 ? (double)vector[i] : -(double)vector[i];
        }
    }
    double length = sqrt(square * ICA_PROOF_NUMBERS);
    for (size_t k = 0; k < ICA_PROOF_NUMBERS; k++) {
        proof[k] = length > 0 ? (float)(sums[k] / length) : 0;
    }
}

bool ica_proof_holds(const float proof[ICA_PROOF_NUMBERS], const float *vector, size_t dim)
{
    float found[ICA_PROOF_NUMBERS];
    double square = 0;
    ica_proof_make(vector, dim, found);
    for (size_t k = 0; k < ICA_PROOF_NUMBERS; k++) {
        double difference = (double)found[k] - (double)proof[k];
        square += difference * difference;
    }
    return square <= MAX_DISTANCE * MAX_DISTANCE;
}
