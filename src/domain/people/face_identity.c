/* SPDX-License-Identifier: Apache-2.0 */
/* Recognises the faces of an edited photo among those that it had before. Their vectors decide,
 * because an edit can put any face where another was. Their places only tell apart faces that look
 * the same, as in a collage. */
#include <math.h>
#include <stdlib.h>

#include "base/memory.h"
#include "domain/collection/collection.h"
#include "domain/people/faces.h"
#include "domain/vectors/dot.h"

/* Heuristics. The place must outweigh the noise in a cosine, and the cost that in a box. */
#define PLACE_WEIGHT 0.5F
#define MIRROR_COST  0.02F

struct pair {
    struct ica_face *former;
    struct ica_face *found;
    double score;
};

struct pairs {
    struct pair *items;
    size_t n;
    size_t capacity;
};

/* How much the margins on both sides of a face differ along one axis, from 0 to 1. They are
 * measured in face sizes, so resizing keeps them, and a crop takes the same from those of every
 * face. */
static float margin_change(float a, float a_size, float b, float b_size)
{
    return (fabsf(a * b_size - b * a_size) + fabsf((1 - a) * b_size - (1 - b) * a_size)) /
           (a_size + b_size);
}

static float place_change(struct ica_box a, struct ica_box b)
{
    float straight = margin_change(a.x, a.width, b.x, b.width);
    float mirrored = margin_change(a.x, a.width, 1 - b.x - b.width, b.width) + MIRROR_COST;
    return (fminf(straight, mirrored) + margin_change(a.y, a.height, b.y, b.height)) / 2;
}

/* Pair the former face `i` with each new face of its photo that could be it. */
static bool add_pairs(struct pairs *pairs, const struct ica_faces *faces, size_t i)
{
    struct ica_face *former = &faces->items[i];
    const struct ica_face_range photo = ica_faces_of_image(faces, ica_annotation_image(former->id));
    size_t dim = faces->dim;
    for (size_t k = photo.first; k < photo.end; k++) {
        struct ica_face *found = &faces->items[k];
        double cosine =
            found->cluster ? 0 : ica_dot(faces->vectors + i * dim, faces->vectors + k * dim, dim);
        if (cosine < ICA_SAME_FACE_COSINE) {
            continue;
        }
        if (!ICA_RESERVE(pairs->items, pairs->capacity, pairs->n + 1)) {
            return false;
        }
        pairs->items[pairs->n++] = (struct pair){
            former, found, cosine - (double)(PLACE_WEIGHT * place_change(former->box, found->box))};
    }
    return true;
}

static int best_first(const void *a, const void *b)
{
    const struct pair *x = a;
    const struct pair *y = b;
    int order = (x->score < y->score) - (x->score > y->score);
    order = order ? order : ica_number_compare(&x->former->id, &y->former->id);
    return order ? order : ica_number_compare(&x->found->id, &y->found->id);
}

enum ica_status ica_faces_recognise(struct ica_faces *faces, struct ica_error *err)
{
    struct pairs pairs = {0};
    for (size_t i = 0; i < faces->n; i++) {
        if (faces->items[i].is_former && !add_pairs(&pairs, faces, i)) {
            free(pairs.items);
            return ica_error_nomem(err, "the faces");
        }
    }
    if (pairs.n > 0) {
        qsort(pairs.items, pairs.n, sizeof *pairs.items, best_first);
    }
    for (size_t i = 0; i < pairs.n; i++) {
        struct ica_face *former = pairs.items[i].former;
        struct ica_face *found = pairs.items[i].found;
        if (former->is_former && !found->same_as) {
            former->is_former = false;
            former->box = found->box;
            found->is_former = true;
            found->cluster = former->cluster;
            found->same_as = former->id;
        }
    }
    free(pairs.items);
    return ICA_OK;
}
