/* SPDX-License-Identifier: Apache-2.0 */
/* The list of a library's faces. */
#include "domain/people/faces.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/order.h"
#include "base/text.h"

static float year_of(const char *date)
{
    char *rest = NULL;
    long year = strtol(date, &rest, 10);
    long month = *rest ? strtol(rest + 1, NULL, 10) : 0;
    return year > 0 ? (float)year + (month > 0 ? ((float)month - 0.5F) / 12 : 0.5F) : 0;
}

enum ica_status ica_faces_add(struct ica_faces *faces, struct ica_face face,
                              const struct ica_annotation *found, const char *taken_at,
                              struct ica_error *err)
{
    size_t row_bytes = found->dim * sizeof(float);
    if (faces->n > 0 && (found->dim != faces->dim || face.id <= faces->items[faces->n - 1].id)) {
        return ica_error_set(err, ICA_ECORRUPT,
                             "The stored faces are damaged. Turn faces off and on again.");
    }
    if (!ICA_RESERVE(faces->items, faces->capacity, faces->n + 1) ||
        (row_bytes && !ica_array_reserve((void **)&faces->vectors, &faces->vector_capacity,
                                         faces->n + 1, SIZE_MAX, row_bytes))) {
        return ica_error_nomem(err, "the faces");
    }
    faces->dim = found->dim;
    if (row_bytes) {
        memcpy(faces->vectors + faces->n * faces->dim, found->vector, row_bytes);
    }
    if (face.cluster > faces->last_cluster && face.cluster < ICA_DETACHED_CLUSTER) {
        faces->last_cluster = face.cluster;
    }
    bool is_named = found->text && *found->text;
    face.box = found->box;
    face.score = found->score;
    face.year = year_of(taken_at);
    face.name = is_named ? ica_text_copy(found->text) : NULL;
    faces->items[faces->n++] = face;
    return face.name || !is_named ? ICA_OK : ica_error_nomem(err, "the faces");
}

size_t ica_faces_from(const struct ica_faces *faces, int64_t id)
{
    size_t first = 0;
    ICA_LOWER_BOUND(first, faces->n, k, faces->items[k].id < id);
    return first;
}

size_t ica_faces_find(const struct ica_faces *faces, int64_t id)
{
    size_t i = ica_faces_from(faces, id);
    return i < faces->n && faces->items[i].id == id ? i : SIZE_MAX;
}

struct ica_face_range ica_faces_of_image(const struct ica_faces *faces, int64_t image)
{
    return (struct ica_face_range){ica_faces_from(faces, ica_annotation_id(image, 0)),
                                   ica_faces_from(faces, ica_annotation_id(image + 1, 0))};
}

void ica_faces_clear(struct ica_faces *faces)
{
    for (size_t i = 0; i < faces->n; i++) {
        free(faces->items[i].name);
    }
    free(faces->items);
    free(faces->vectors);
    *faces = (struct ica_faces){0};
}
