/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/vectors/dot.h"

#include <math.h>

#define MAX_ERROR 0.01 /* of the square of a length */

bool ica_unit_length(const float *row, size_t dim, float *out)
{
    double length = sqrt(ica_dot(row, row, dim));
    for (size_t i = 0; i < dim; i++) {
        out[i] = length > 0 ? (float)((double)row[i] / length) : 0.0F;
    }
    return length > 0;
}

bool ica_is_unit_length(const float *row, size_t dim)
{
    double square = ica_dot(row, row, dim);
    return square == 0 || fabs(square - 1) < MAX_ERROR;
}
