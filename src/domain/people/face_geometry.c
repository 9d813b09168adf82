/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/people/face_geometry.h"

#include <math.h>

#include "domain/image/box.h"

#define MAX_SAMPLES     16  /* along each side of an aligned pixel */
#define CUT_OUT_SAMPLES 2   /* enough for the detector */
#define CUT_OUT_ROOM    1.8 /* the cut-out is this many times as wide as the box */

/* Where face-reidentification-retail-0095 expects the landmarks, in fractions of its input. */
static const double expected[ICA_FACE_LANDMARKS][2] = {
    {0.31556875, 0.46157411}, {0.68262292, 0.46157411}, {0.5002625, 0.64050536},
    {0.34947188, 0.82469196}, {0.65343646, 0.82469196},
};

size_t ica_detections_read(const struct ica_detector_grid *grid, struct ica_detector_view view,
                           float min_score, struct ica_detection out[])
{
    float cell_width = (float)grid->stride / (float)view.picture->width;
    float cell_height = (float)grid->stride / (float)view.picture->height;
    size_t n = 0;
    for (size_t i = 0; i < grid->columns * grid->rows; i++) {
        float score = sqrtf(grid->classes[i] * grid->objects[i]);
        if (!(score >= min_score)) {
            continue;
        }
        float column = (float)(i % grid->columns) + (float)view.left / (float)grid->stride;
        float row = (float)(i / grid->columns) + (float)view.top / (float)grid->stride;
        const float *box = grid->boxes + 4 * i;
        float width = expf(box[2]) * cell_width;
        float height = expf(box[3]) * cell_height;
        struct ica_detection *face = &out[n++];
        face->score = fminf(score, 1);
        face->box = (struct ica_box){(column + box[0]) * cell_width - width / 2,
                                     (row + box[1]) * cell_height - height / 2, width, height};
        for (size_t k = 0; k < ICA_FACE_LANDMARKS; k++) {
            const float *point = grid->landmarks + 2 * (ICA_FACE_LANDMARKS * i + k);
            face->landmarks[k][0] = (column + point[0]) * cell_width;
            face->landmarks[k][1] = (row + point[1]) * cell_height;
        }
    }
    return n;
}

size_t ica_detections_suppress(struct ica_detection detections[], size_t n, size_t max)
{
    size_t kept = 0;
    while (kept < n && kept < max) {
        size_t best = kept;
        for (size_t i = kept; i < n; i++) {
            best = detections[i].score > detections[best].score ? i : best;
        }
        const struct ica_detection face = detections[best];
        detections[best] = detections[kept];
        detections[kept++] = face;
        size_t left = kept;
        for (size_t i = kept; i < n; i++) {
            if (!ica_boxes_coincide(face.box, detections[i].box)) {
                detections[left++] = detections[i];
            }
        }
        n = left;
    }
    return kept;
}

/* Maps (u, v) of the aligned face to (x + a u - b v, y + b u + a v) of the image. */
struct similarity {
    double a;
    double b;
    double x;
    double y;
};

/* The inverse of the least-squares fit from the landmarks to their expected places. */
static struct similarity fit(const struct ica_pixels *image, const struct ica_detection *face,
                             uint32_t side)
{
    double from[2] = {0};
    double to[2] = {0};
    for (size_t k = 0; k < ICA_FACE_LANDMARKS; k++) {
        from[0] += (double)face->landmarks[k][0] * image->width / ICA_FACE_LANDMARKS;
        from[1] += (double)face->landmarks[k][1] * image->height / ICA_FACE_LANDMARKS;
        to[0] += expected[k][0] * side / ICA_FACE_LANDMARKS;
        to[1] += expected[k][1] * side / ICA_FACE_LANDMARKS;
    }
    double dot = 0;
    double cross = 0;
    double spread = 0;
    for (size_t k = 0; k < ICA_FACE_LANDMARKS; k++) {
        double x = (double)face->landmarks[k][0] * image->width - from[0];
        double y = (double)face->landmarks[k][1] * image->height - from[1];
        double u = expected[k][0] * side - to[0];
        double v = expected[k][1] * side - to[1];
        dot += x * u + y * v;
        cross += y * u - x * v;
        spread += x * x + y * y;
    }
    double norm = dot * dot + cross * cross;
    double a = norm > 0 ? spread * dot / norm : 0;
    double b = norm > 0 ? spread * cross / norm : 0;
    return (struct similarity){a, b, from[0] - a * to[0] + b * to[1],
                               from[1] - b * to[0] - a * to[1]};
}

/* Add the pixel at (x, y), if the image has one. */
static inline void add_pixel(const struct ica_pixels *image, double x, double y, double weight,
                             double sum[ICA_PIXELS_RGB])
{
    if (x >= 0 && y >= 0 && x < image->width && y < image->height) {
        const uint8_t *pixel =
            ica_pixels_row(image, (uint32_t)y) + (size_t)(uint32_t)x * ICA_PIXELS_RGB;
        sum[0] += weight * pixel[0];
        sum[1] += weight * pixel[1];
        sum[2] += weight * pixel[2];
    }
}

/* The mean of a square of `n` pixels a side around (x, y). For n = 1 that is bilinear
 * interpolation; larger squares keep a face that shrinks from aliasing. */
static void sample(const struct ica_pixels *image, double x, double y, int n, uint8_t *out)
{
    x -= (n - 1) / 2.0;
    y -= (n - 1) / 2.0;
    double left = floor(x);
    double top = floor(y);
    double sum[ICA_PIXELS_RGB] = {0};
    for (int row = 0; row <= n; row++) {
        double height = row == 0 ? 1 - (y - top) : row == n ? y - top : 1;
        for (int column = 0; column <= n; column++) {
            double width = column == 0 ? 1 - (x - left) : column == n ? x - left : 1;
            add_pixel(image, left + column, top + row, width * height, sum);
        }
    }
    for (size_t c = 0; c < ICA_PIXELS_RGB; c++) {
        out[c] = (uint8_t)lrint(sum[c] / (n * n));
    }
}

static void warp(const struct ica_pixels *image, struct similarity map, int max_samples,
                 struct ica_pixels *out)
{
    int n = (int)fmin(fmax(hypot(map.a, map.b), 1), max_samples);
    uint8_t *pixel = out->samples;
    for (uint32_t v = 0; v < out->height; v++) {
        for (uint32_t u = 0; u < out->width; u++, pixel += ICA_PIXELS_RGB) {
            sample(image, map.x + map.a * u - map.b * v, map.y + map.b * u + map.a * v, n, pixel);
        }
    }
}

void ica_face_align(const struct ica_pixels *image, const struct ica_detection *face,
                    struct ica_pixels *out)
{
    warp(image, fit(image, face, out->width), MAX_SAMPLES, out);
}

void ica_face_cut_out(const struct ica_pixels *image, struct ica_box box, struct ica_pixels *out)
{
    double width = (double)box.width * image->width;
    double height = (double)box.height * image->height;
    double side = CUT_OUT_ROOM * fmax(width, height);
    const struct similarity map = {.a = side / out->width,
                                   .x = (double)box.x * image->width + (width - side) / 2,
                                   .y = (double)box.y * image->height + (height - side) / 2};
    warp(image, map, CUT_OUT_SAMPLES, out);
}
