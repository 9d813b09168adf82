/* SPDX-License-Identifier: Apache-2.0 */
/* Something that an analyser has found in an image, such as a face. */
#ifndef ICA_DOMAIN_IMAGE_ANNOTATION_H
#define ICA_DOMAIN_IMAGE_ANNOTATION_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

/* In fractions of the upright image's sides, from its top left corner. All zero: no box. */
struct ica_box {
    float x;
    float y;
    float width;
    float height;
};

/* Pointers are borrowed. */
struct ica_annotation {
    struct ica_box box;
    int64_t time_ms;     /* within a video; else 0 */
    const char *text;    /* valid UTF-8; NULL or "" if none */
    float score;         /* confidence, from 0 to 1 */
    const float *vector; /* a unit-length embedding; NULL if none */
    size_t dim;
};

/* An annotation's id is its image and the cell of a grid in which its centre lay when it was
 * first found, or the next free cell. A face keeps its id when an edit moves it. */
#define ICA_ANNOTATION_GRID  32
#define ICA_ANNOTATION_CELLS 1024

static inline int64_t ica_annotation_id(int64_t image, size_t cell)
{
    return image * ICA_ANNOTATION_CELLS + (int64_t)cell;
}

static inline int64_t ica_annotation_image(int64_t id)
{
    return id / ICA_ANNOTATION_CELLS;
}

/* The annotations of one image, ascending by cell. Starts all zero. */
struct ica_annotations {
    struct ica_placed_annotation {
        size_t cell;
        struct ica_annotation annotation; /* owns its text and vector */
    } *items;
    size_t n;
    size_t capacity;
};

/* Copy an annotation into the list `context`, at its cell or the next free one. ICA_ENOMEM. */
enum ica_status ica_annotations_add(void *context, const struct ica_annotation *annotation,
                                    struct ica_error *err) ICA_MUST_CHECK;

void ica_annotations_clear(struct ica_annotations *list);

#endif
