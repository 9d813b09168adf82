/* SPDX-License-Identifier: Apache-2.0 */
/* Bottom-up merge sort: O(n log n) comparisons always, n indices of extra memory. */
#include "domain/clustering/index_sort.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/order.h"

static void merge(const size_t *from, size_t begin, size_t middle, size_t end, size_t *to,
                  ica_index_compare *compare, const void *context)
{
    size_t left = begin;
    size_t right = middle;
    for (size_t i = begin; i < end; i++) {
        bool take_left =
            left < middle && (right == end || compare(context, from[left], from[right]) <= 0);
        to[i] = take_left ? from[left++] : from[right++];
    }
}

bool ica_index_sort(size_t *indices, size_t n, ica_index_compare *compare, const void *context)
{
    size_t *scratch = ica_array_new(n, sizeof *scratch);
    if (!scratch) {
        return false;
    }
    size_t *from = indices;
    size_t *to = scratch;
    for (size_t width = 1; width < n; width *= 2) {
        for (size_t begin = 0; begin < n; begin += 2 * width) {
            size_t middle = begin + width < n ? begin + width : n;
            size_t end = begin + 2 * width < n ? begin + 2 * width : n;
            merge(from, begin, middle, end, to, compare, context);
        }
        size_t *swap = from;
        from = to;
        to = swap;
    }
    if (from != indices) {
        memcpy(indices, from, n * sizeof *indices);
    }
    free(scratch);
    return true;
}

size_t *ica_index_order(size_t n, ica_index_compare *compare, const void *context,
                        struct ica_scratch *scratch)
{
    size_t *order = ica_scratch_array(scratch, n, sizeof *order);
    if (order) {
        ica_index_fill(order, n);
        scratch->failed = !ica_index_sort(order, n, compare, context);
    }
    return scratch->failed ? NULL : order;
}

int ica_index_by_double(const void *context, size_t a, size_t b)
{
    const double *numbers = context;
    return ICA_ORDER(numbers[a], numbers[b]);
}

int ica_index_by_int64(const void *context, size_t a, size_t b)
{
    const int64_t *numbers = context;
    return ICA_ORDER(numbers[a], numbers[b]);
}

void ica_index_group(const size_t groups[], size_t n, size_t n_groups, size_t begins[],
                     size_t members[])
{
    for (size_t i = 0; i < n; i++) {
        begins[groups[i]]++;
    }
    for (size_t g = 0; g < n_groups; g++) {
        begins[g + 1] += begins[g];
    }
    for (size_t i = n; i-- > 0;) {
        members[--begins[groups[i]]] = i;
    }
}

void ica_index_fill(size_t *indices, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        indices[i] = i;
    }
}
