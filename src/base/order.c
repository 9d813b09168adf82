/* SPDX-License-Identifier: Apache-2.0 */
#include "base/order.h"

#include <stdlib.h>

#include "base/memory.h"

static int compare_doubles(const void *a, const void *b)
{
    return ICA_ORDER(*(const double *)a, *(const double *)b);
}

double ica_quantile(double numbers[], size_t n, double share)
{
    qsort(numbers, n, sizeof *numbers, compare_doubles);
    return numbers[ica_size_min((size_t)(share * (double)n), n - 1)];
}
