/* SPDX-License-Identifier: Apache-2.0 */
#include "application/search/packed_vectors.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/vectors/unit_length.h"

#define MAX_LEVEL 127 /* its square times ICA_MAX_DIM fits in an int32_t */

struct ica_packed_row {
    float step;
    int8_t levels[]; /* dim, followed by the path and the notes */
};

/* Returns the value of one level. */
static float quantise(const float *vector, size_t dim, int8_t *levels)
{
    float largest = 0;
    for (size_t i = 0; i < dim; i++) {
        largest = fabsf(vector[i]) > largest ? fabsf(vector[i]) : largest;
    }
    float factor = largest > 0 ? MAX_LEVEL / largest : 0;
    for (size_t i = 0; i < dim; i++) {
        levels[i] = (int8_t)(vector[i] * factor + copysignf(0.5F, vector[i]));
    }
    return largest / MAX_LEVEL;
}

static enum ica_status add_row(void *context, const struct ica_index_file *file,
                               struct ica_error *err)
{
    struct ica_packed_vectors *packed = context;
    size_t dim = packed->generation.model.dim;
    size_t path_size = strlen(file->path) + 1;
    const char *notes = file->notes ? file->notes : "";
    size_t notes_size = strlen(notes) + 1;
    if (!ica_is_unit_length(file->vector, dim)) {
        return ica_error_set(err, ICA_ECORRUPT, "The embedding of %.200s is damaged.", file->path);
    }
    struct ica_packed_row *row = malloc(sizeof *row + dim + path_size + notes_size);
    if (!row || !ica_array_reserve((void **)&packed->rows, &packed->capacity, packed->n_rows + 1,
                                   SIZE_MAX, sizeof(struct ica_packed_row *))) {
        free(row);
        return ica_error_nomem(err, "the library's embeddings");
    }
    row->step = quantise(file->vector, dim, row->levels);
    memcpy(row->levels + dim, file->path, path_size);
    memcpy(row->levels + dim + path_size, notes, notes_size);
    packed->rows[packed->n_rows++] = row;
    return ICA_OK;
}

enum ica_status ica_packed_vectors_read(struct ica_packed_vectors *out,
                                        struct ica_image_index *index,
                                        const struct ica_index_generation *generation,
                                        struct ica_error *err)
{
    out->generation = *generation;
    return ica_image_index_vectors(index, generation->id, NULL, add_row, out, err);
}

static int32_t dot(const int8_t *a, const int8_t *b, size_t dim)
{
    int32_t sum = 0;
    for (size_t i = 0; i < dim; i++) {
        sum += a[i] * b[i];
    }
    return sum;
}

enum ica_status ica_packed_vectors_scan(const struct ica_packed_vectors *packed,
                                        const float *vector, ica_admit_path *admits,
                                        ica_visit_cosine *visit, void *context,
                                        struct ica_error *err)
{
    size_t dim = packed->generation.model.dim;
    int8_t *levels = ica_array_new(dim, sizeof *levels);
    if (!levels) {
        return ica_error_nomem(err, "a search");
    }
    double step = vector ? quantise(vector, dim, levels) : 0;
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < packed->n_rows && !status; i++) {
        const struct ica_packed_row *row = packed->rows[i];
        const char *path = (const char *)row->levels + dim;
        if (!admits(context, path)) {
            continue;
        }
        double cosine = vector ? step * row->step * dot(levels, row->levels, dim) : 0;
        const struct ica_index_file file = {.path = path, .notes = path + strlen(path) + 1};
        status = visit(context, &file, cosine, err);
    }
    free(levels);
    return status;
}

void ica_packed_vectors_clear(struct ica_packed_vectors *packed)
{
    for (size_t i = 0; i < packed->n_rows; i++) {
        free(packed->rows[i]);
    }
    free((void *)packed->rows);
    *packed = (struct ica_packed_vectors){0};
}
