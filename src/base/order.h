/* SPDX-License-Identifier: Apache-2.0 */
/* Comparing and sorting plain numbers. */
#ifndef ICA_BASE_ORDER_H
#define ICA_BASE_ORDER_H

#include <stddef.h>

/* -1, 0 or 1, as qsort() expects. Each argument is evaluated twice. */
#define ICA_ORDER(a, b) (((a) > (b)) - ((a) < (b)))

/* Sort `n` > 0 numbers, and return the one with this share of them before it: 0.5 is the median. */
double ica_quantile(double numbers[], size_t n, double share);

#endif
