/* SPDX-License-Identifier: Apache-2.0 */
/* Each row of a band has a vector lane, so its terms are subtracted in the order of a plain loop.
 */
#include "domain/vectors/cholesky.h"

#include <math.h>
#include <string.h>

#include "base/memory.h"
#include "base/vector_units.h"

#define BAND  ICA_CHOLESKY_BAND
#define LANES 4

typedef double lanes __attribute__((vector_size(LANES * sizeof(double))));

/* Subtract from column `j` of the band each earlier column k, times row[k]. */
EVERY_VECTOR_UNIT
static void eliminate(double band[], size_t j, const double row[])
{
    lanes rest[BAND / LANES];
    memcpy(rest, band + j * BAND, sizeof rest);
    for (size_t k = 0; k < j; k++) {
        for (size_t part = 0; part < BAND / LANES; part++) {
            lanes known;
            memcpy(&known, band + k * BAND + part * LANES, sizeof known);
            rest[part] -= known * row[k];
        }
    }
    memcpy(band + j * BAND, rest, sizeof rest);
}

bool ica_cholesky(double matrix[], size_t n, double ridge, double band[])
{
    for (size_t top = 0; top < n; top += BAND) {
        size_t end = ica_size_min(top + BAND, n);
        for (size_t j = 0; j < end; j++) {
            double *column = band + j * BAND;
            double *pivot = &matrix[j * n + j];
            for (size_t i = top; i < top + BAND; i++) {
                column[i - top] = i >= j && i < end ? matrix[i * n + j] : 0;
            }
            eliminate(band, j, matrix + j * n);
            if (j >= top) {
                *pivot = sqrt(fmax(column[j - top], 0) + ridge);
            }
            if (*pivot == 0) {
                return false;
            }
            for (size_t i = j < top ? top : j + 1; i < end; i++) {
                column[i - top] /= *pivot;
                matrix[i * n + j] = column[i - top];
            }
        }
    }
    return true;
}
