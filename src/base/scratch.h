/* SPDX-License-Identifier: Apache-2.0 */
/* Scratch memory, an arena: take many arrays, ask once whether all are there, free them in one
 * call. Each is an allocation of its own, so that sanitizers see its ends. One thread at a time. */
#ifndef ICA_BASE_SCRATCH_H
#define ICA_BASE_SCRATCH_H

#include <stdbool.h>
#include <stddef.h>

/* Begins as {0}. */
struct ica_scratch {
    bool failed; /* one of the arrays could not be had */
    void **arrays;
    size_t n_arrays;
    size_t capacity;
};

/* A zeroed array that lives until `scratch` is cleared. NULL, and `failed` is set, when memory is
 * short or the size overflows; so are all that follow. */
void *ica_scratch_array(struct ica_scratch *scratch, size_t count, size_t element_size);

/* Free all arrays; `scratch` is as it began. */
void ica_scratch_clear(struct ica_scratch *scratch);

#endif
