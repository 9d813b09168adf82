/* SPDX-License-Identifier: Apache-2.0 */
/* qsort_r() need not be stable, so it sorts the indices' positions, and these break ties. */
#include "domain/clustering/index_sort.h"

#include <stdint.h>
#include <stdlib.h>

#include "base/memory.h"
#include "base/order.h"

struct sorting {
    const size_t *indices;
    ica_index_compare *compare;
    const void *context;
};

static int compare_positions(const void *a, const void *b, void *context)
{
    const struct sorting *sorting = context;
    size_t first = *(const size_t *)a;
    size_t second = *(const size_t *)b;
    int order =
        sorting->compare(sorting->context, sorting->indices[first], sorting->indices[second]);
    return order ? order : ICA_ORDER(first, second);
}

bool ica_index_sort(size_t *indices, size_t n, ica_index_compare *compare, const void *context)
{
    size_t *positions = ica_array_new(n, sizeof *positions);
    if (!positions) {
        return false;
    }
    ica_index_fill(positions, n);
    qsort_r(positions, n, sizeof *positions, compare_positions,
            &(struct sorting){indices, compare, context});
    for (size_t i = 0; i < n; i++) {
        positions[i] = indices[positions[i]];
    }
    for (size_t i = 0; i < n; i++) {
        indices[i] = positions[i];
    }
    free(positions);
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
