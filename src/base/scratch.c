/* SPDX-License-Identifier: Apache-2.0 */
/* An arena: allocate many arrays, check for failure once, and free them in one call. */
#include "base/scratch.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"

void *ica_scratch_array(struct ica_scratch *scratch, size_t count, size_t element_size)
{
    bool has_slot =
        !scratch->failed && ICA_RESERVE(scratch->arrays, scratch->capacity, scratch->n_arrays + 1);
    void *array = has_slot ? ica_array_new(count, element_size) : NULL;
    if (!array) {
        scratch->failed = true;
        return NULL;
    }
    scratch->arrays[scratch->n_arrays++] = array;
    return array;
}

float **ica_scratch_matrix(struct ica_scratch *scratch, size_t n_rows, size_t n_columns)
{
    float *numbers = ica_scratch_array(scratch, n_rows, n_columns * sizeof *numbers);
    float **rows = ica_scratch_array(scratch, n_rows, sizeof *rows);
    for (size_t i = 0; i < n_rows && numbers && rows; i++) {
        rows[i] = numbers + i * n_columns;
    }
    return rows;
}

char *ica_scratch_text(struct ica_scratch *scratch, const char *text)
{
    size_t size = strlen(text) + 1;
    char *copy = ica_scratch_array(scratch, size, 1);
    return copy ? memcpy(copy, text, size) : NULL;
}

void ica_scratch_clear(struct ica_scratch *scratch)
{
    while (scratch->n_arrays > 0) {
        free(scratch->arrays[--scratch->n_arrays]);
    }
    free(scratch->arrays);
    *scratch = (struct ica_scratch){0};
}
