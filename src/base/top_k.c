/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the best k items of a stream, in a heap with the worst item first. */
#include "base/top_k.h"

#include <stdlib.h>
#include <string.h>

static void *item_at(const struct ica_top_k *top, size_t i)
{
    return (char *)top->items + i * top->item_size;
}

/* Move better parents down from a new last slot. Returns the slot for `item`. */
static size_t sift_up(struct ica_top_k *top, const void *item)
{
    size_t at = top->n++;
    while (at > 0 && top->compare(item_at(top, (at - 1) / 2), item) < 0) {
        memcpy(item_at(top, at), item_at(top, (at - 1) / 2), top->item_size);
        at = (at - 1) / 2;
    }
    return at;
}

/* Move worse children up over the first item. Returns the slot for `item`. */
static size_t sift_down(const struct ica_top_k *top, const void *item)
{
    size_t at = 0;
    for (size_t child = 1; child < top->n; child = 2 * at + 1) {
        child +=
            child + 1 < top->n && top->compare(item_at(top, child), item_at(top, child + 1)) < 0;
        if (top->compare(item, item_at(top, child)) >= 0) {
            break;
        }
        memcpy(item_at(top, at), item_at(top, child), top->item_size);
        at = child;
    }
    return at;
}

bool ica_top_k_accepts(const struct ica_top_k *top, const void *item)
{
    return top->n < top->limit || (top->n > 0 && top->compare(item, top->items) < 0);
}

void ica_top_k_offer(struct ica_top_k *top, const void *item)
{
    if (ica_top_k_accepts(top, item)) {
        size_t at = top->n < top->limit ? sift_up(top, item) : sift_down(top, item);
        memcpy(item_at(top, at), item, top->item_size);
    }
}

void ica_top_k_sort(struct ica_top_k *top)
{
    if (top->n > 0) {
        qsort(top->items, top->n, top->item_size, top->compare);
    }
}
