/* SPDX-License-Identifier: Apache-2.0 */
/* Scratch memory, an arena: allocate many arrays, check for failure once, free them in one call.
 * Each is a separate allocation, so that sanitizers see its bounds. Not thread-safe. */
#ifndef ICA_BASE_SCRATCH_H
#define ICA_BASE_SCRATCH_H

#include <stddef.h>

/* Begins as {0}. */
struct ica_scratch {
    bool failed; /* an allocation has failed */
    void **arrays;
    size_t n_arrays;
    size_t capacity;
};

/* A zeroed array that lives until `scratch` is cleared. Returns NULL and sets `failed` if memory is
 * short or the size overflows; later calls then return NULL too. */
void *ica_scratch_array(struct ica_scratch *scratch, size_t count, size_t element_size);

/* Pointers to `n_rows` consecutive rows of zeros, or NULL like ica_scratch_array(). */
float **ica_scratch_matrix(struct ica_scratch *scratch, size_t n_rows, size_t n_columns);

/* A copy of `text`, or NULL like ica_scratch_array(). */
char *ica_scratch_text(struct ica_scratch *scratch, const char *text);

/* Free all arrays and reset `scratch`. */
void ica_scratch_clear(struct ica_scratch *scratch);

#endif
