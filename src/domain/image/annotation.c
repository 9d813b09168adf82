/* SPDX-License-Identifier: Apache-2.0 */
/* Collects the annotations of one image. */
#include "domain/image/annotation.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"

static size_t grid_line(float start, float length)
{
    return (size_t)fminf(fmaxf((start + length / 2) * ICA_ANNOTATION_GRID, 0),
                         ICA_ANNOTATION_GRID - 1);
}

enum ica_status ica_annotations_add(void *context, const struct ica_annotation *annotation,
                                    struct ica_error *err)
{
    struct ica_annotations *list = context;
    if (!ica_array_reserve((void **)&list->items, &list->capacity, list->n + 1,
                           ICA_ANNOTATION_CELLS, sizeof *list->items)) {
        return ica_error_nomem(err, "the annotations");
    }
    const struct ica_box *box = &annotation->box;
    size_t cell =
        grid_line(box->y, box->height) * ICA_ANNOTATION_GRID + grid_line(box->x, box->width);
    size_t at = 0;
    while (at < list->n && list->items[at].cell <= cell) {
        cell += list->items[at++].cell == cell;
        if (cell == ICA_ANNOTATION_CELLS) {
            cell = at = 0;
        }
    }
    struct ica_annotation copy = *annotation;
    float *vector = ica_array_new(copy.dim, sizeof *vector);
    if (vector && copy.vector) {
        memcpy(vector, copy.vector, copy.dim * sizeof *vector);
    }
    copy.vector = vector;
    copy.text = ica_text_copy(copy.text ? copy.text : "");
    memmove(list->items + at + 1, list->items + at, (list->n++ - at) * sizeof *list->items);
    list->items[at] = (struct ica_placed_annotation){cell, copy};
    return vector && copy.text ? ICA_OK : ica_error_nomem(err, "the annotations");
}

void ica_annotations_clear(struct ica_annotations *list)
{
    for (size_t i = 0; i < list->n; i++) {
        free((void *)list->items[i].annotation.text);
        free((void *)list->items[i].annotation.vector);
    }
    free(list->items);
    *list = (struct ica_annotations){0};
}
