/* SPDX-License-Identifier: Apache-2.0 */
#include "base/order.h"

#include <stdlib.h>
#include <string.h>

static int compare_doubles(const void *a, const void *b)
{
    return ICA_ORDER(*(const double *)a, *(const double *)b);
}

double ica_nth_least(double numbers[], size_t n, size_t index)
{
    qsort(numbers, n, sizeof *numbers, compare_doubles);
    return numbers[index];
}

int ica_compare_texts(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}
