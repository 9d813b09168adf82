/* SPDX-License-Identifier: Apache-2.0 */
/* Comparing and sorting plain numbers. */
#ifndef ICA_BASE_ORDER_H
#define ICA_BASE_ORDER_H

#include <stddef.h>

/* -1, 0 or 1, as qsort() expects. Each argument is evaluated twice. */
#define ICA_ORDER(a, b) (((a) > (b)) - ((a) < (b)))

/* Sort the `n` numbers, and return the one at `index`, which is below `n`. */
double ica_nth_least(double numbers[], size_t n, size_t index);

#endif
