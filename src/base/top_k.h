/* SPDX-License-Identifier: Apache-2.0 */
/* The best k items of a stream, in an array that is a heap with the worst item first. */
#ifndef ICA_BASE_TOP_K_H
#define ICA_BASE_TOP_K_H

#include <stddef.h>

struct ica_top_k {
    void *items; /* borrowed; has room for each item that is added, up to `limit` */
    size_t n;
    size_t limit;
    size_t item_size;
    int (*compare)(const void *a, const void *b); /* below 0 if `a` is better */
};

/* Whether the item is among the best so far. */
bool ica_top_k_accepts(const struct ica_top_k *top, const void *item);

/* Copy the item in if it is among the best. At the limit it replaces the first item. */
void ica_top_k_offer(struct ica_top_k *top, const void *item);

/* Sort the items, best first. Nothing may be offered afterwards. */
void ica_top_k_sort(struct ica_top_k *top);

#endif
