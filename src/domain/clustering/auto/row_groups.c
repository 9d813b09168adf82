/* SPDX-License-Identifier: Apache-2.0 */
/* Divides rows into groups by a counting sort. */
#include "domain/clustering/auto/row_groups.h"

struct ica_row_groups ica_rows_divide(struct ica_rows rows, const int32_t labels[], size_t n_labels,
                                      struct ica_scratch *scratch)
{
    struct ica_row_groups out = {ica_scratch_array(scratch, n_labels, sizeof *out.items), 0};
    size_t *next = ica_scratch_array(scratch, n_labels, sizeof *next);
    size_t *sorted = ica_scratch_array(scratch, rows.n, sizeof *sorted);
    if (scratch->failed) {
        return out;
    }
    for (size_t i = 0; i < rows.n; i++) {
        if (labels[rows.items[i]] >= 0) {
            next[labels[rows.items[i]]]++;
        }
    }
    for (size_t label = 0, start = 0; label < n_labels; label++) {
        size_t size = next[label];
        if (size > 0) {
            out.items[out.n++] = (struct ica_rows){sorted + start, size};
        }
        next[label] = start;
        start += size;
    }
    for (size_t i = 0; i < rows.n; i++) {
        if (labels[rows.items[i]] >= 0) {
            sorted[next[labels[rows.items[i]]]++] = rows.items[i];
        }
    }
    return out;
}
