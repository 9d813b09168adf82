/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the output of the detector YuNet into faces, and aligns a face for its embedding. */
#ifndef ICA_DOMAIN_PEOPLE_FACE_GEOMETRY_H
#define ICA_DOMAIN_PEOPLE_FACE_GEOMETRY_H

#include "domain/image/annotation.h"
#include "domain/image/pixels.h"

#define ICA_DETECTOR_SIDE  640
#define ICA_FACE_LANDMARKS 5 /* the eyes, the tip of the nose, the corners of the mouth */

/* In fractions of the image's sides. It may reach beyond the image. */
struct ica_detection {
    struct ica_box box;
    float landmarks[ICA_FACE_LANDMARKS][2];
    float score;
};

/* The detector's output for square cells of `stride` pixels, in row order. */
struct ica_detector_grid {
    size_t stride;
    size_t columns;
    size_t rows;
    const float *classes;
    const float *objects;
    const float *boxes;     /* 4 per cell */
    const float *landmarks; /* 10 per cell */
};

/* The part of a picture that the detector sees begins at (`left`, `top`). */
struct ica_detector_view {
    const struct ica_pixels *picture;
    uint32_t left;
    uint32_t top;
};

/* Write the cells that reach `min_score` to `out`, which has room for all, and return their number.
 */
size_t ica_detections_read(const struct ica_detector_grid *grid, struct ica_detector_view view,
                           float min_score, struct ica_detection out[]);

/* Keep the best detection of each face, by falling score, and return their number: at most `max`.
 */
size_t ica_detections_suppress(struct ica_detection detections[], size_t n, size_t max);

/* Fill the RGB square `out` with the face, turned and scaled so that its landmarks lie where the
 * embedding model expects them. What lies outside the RGB `image` is black. */
void ica_face_align(const struct ica_pixels *image, const struct ica_detection *face,
                    struct ica_pixels *out);

/* Fill the RGB square `out` with the box and some room around it. */
void ica_face_cut_out(const struct ica_pixels *image, struct ica_box box, struct ica_pixels *out);

#endif
