/* SPDX-License-Identifier: Apache-2.0 */
/* Comparing, sorting and searching. */
#ifndef ICA_BASE_ORDER_H
#define ICA_BASE_ORDER_H

#include <stddef.h>

/* -1, 0 or 1, as qsort() expects. Each argument is evaluated twice. */
#define ICA_ORDER(a, b) (((a) > (b)) - ((a) < (b)))

/* Sort the `n` numbers, and return the one at `index`, which is below `n`. */
double ica_nth_least(double numbers[], size_t n, size_t index);

/* For qsort() and bsearch() on an array of texts: the order of strcmp(). */
int ica_compare_texts(const void *a, const void *b);

/* Binary search: advance the variable `first` to the first index below `end` for which `is_before`
 * is false, or else to `end`. `is_before` is an expression of the index, which it calls `i`. */
#define ICA_LOWER_BOUND(first, end, i, is_before)                                                  \
    for (size_t bound_ = (end); (first) < bound_;) {                                               \
        const size_t i = (first) + (bound_ - (first)) / 2;                                         \
        if (is_before) {                                                                           \
            (first) = (i) + 1;                                                                     \
        } else {                                                                                   \
            bound_ = (i);                                                                          \
        }                                                                                          \
    }

#endif
