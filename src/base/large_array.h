/* SPDX-License-Identifier: Apache-2.0 */
/* An array that may take much of the process's memory. It is then a mapped temporary file, of which
 * the system keeps in memory what there is room for. */
#ifndef ICA_BASE_LARGE_ARRAY_H
#define ICA_BASE_LARGE_ARRAY_H

#include <stddef.h>

/* Starts all zero. */
struct ica_large_array {
    float *numbers; /* NULL when out of memory */
    size_t mapped_bytes;
};

/* `n_rows` x `dim` zeros. */
struct ica_large_array ica_large_array_new(size_t n_rows, size_t dim);

/* `bytes` of zeros in a file, or on the heap if the temporary folder has no room for them. */
struct ica_large_array ica_large_array_map(size_t bytes);

void ica_large_array_clear(struct ica_large_array *array);

#endif
