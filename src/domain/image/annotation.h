/* SPDX-License-Identifier: Apache-2.0 */
/* Something that an analyser has found in an image, such as a face. */
#ifndef ICA_DOMAIN_IMAGE_ANNOTATION_H
#define ICA_DOMAIN_IMAGE_ANNOTATION_H

#include <stddef.h>
#include <stdint.h>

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
    const float *vector; /* of unit length; NULL if none */
    size_t dim;
};

#endif
