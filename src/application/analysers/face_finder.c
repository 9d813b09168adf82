/* SPDX-License-Identifier: Apache-2.0 */
#include "application/analysers/face_finder.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "application/models/network_embedder.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "domain/image/box.h"
#include "domain/image/resize.h"
#include "domain/people/face_geometry.h"
#include "domain/vectors/dot.h"

#define MIN_SCORE       0.8F /* a third of the detections scoring 0.5 to 0.8 are not faces */
#define MIN_FACE_PIXELS 32   /* smaller faces are not recognised reliably */

/* The detector is unsure of close-ups. A weak detection that covers this much of the image's width
 * or height earns a second look at a smaller scale. */
#define MIN_HINT_SCORE 0.3F
#define CLOSE_UP_SHARE 0.4F

#define PLANE        ((size_t)ICA_DETECTOR_SIDE * ICA_DETECTOR_SIDE)
#define N_CELLS      (PLANE / 64 + PLANE / 256 + PLANE / 1024)
#define N_GRIDS      3
#define N_PARTS      4
#define CELL_NUMBERS 16

static const size_t strides[N_GRIDS] = {8, 16, 32};
static const size_t part_sizes[N_PARTS] = {1, 1, 4, 10};
static const char *const output_names[N_GRIDS][N_PARTS] = {
    {"cls_8", "obj_8", "bbox_8", "kps_8"},
    {"cls_16", "obj_16", "bbox_16", "kps_16"},
    {"cls_32", "obj_32", "bbox_32", "kps_32"},
};

/* The memory for one image. */
struct search {
    float input[ICA_PIXELS_RGB * PLANE];
    float output[CELL_NUMBERS * N_CELLS];
    struct ica_detection faces[ICA_MAX_ANNOTATIONS + N_CELLS];
    size_t n_faces;
};

/* Planes of blue, green and red, black beyond the picture. */
static void write_input(const struct ica_pixels *seen, struct search *search)
{
    memset(search->input, 0, sizeof search->input);
    for (uint32_t y = 0; y < seen->height; y++) {
        const uint8_t *pixel = ica_pixels_row(seen, y);
        float *row = search->input + (size_t)y * ICA_DETECTOR_SIDE;
        for (uint32_t x = 0; x < seen->width; x++, pixel += ICA_PIXELS_RGB) {
            row[x] = pixel[2];
            row[PLANE + x] = pixel[1];
            row[2 * PLANE + x] = pixel[0];
        }
    }
}

/* Add the faces that show when the image's longer side is `side`. */
static enum ica_status look(struct ica_network *detector, const struct ica_pixels *pixels,
                            uint32_t side, struct search *search, struct ica_error *err)
{
    const struct ica_tensor input = {"input",
                                     ICA_ELEMENT_F32,
                                     4,
                                     {1, ICA_PIXELS_RGB, ICA_DETECTOR_SIDE, ICA_DETECTOR_SIDE},
                                     search->input};
    struct ica_tensor outputs[N_GRIDS * N_PARTS];
    float *next = search->output;
    for (size_t g = 0; g < N_GRIDS; g++) {
        size_t n_cells = PLANE / (strides[g] * strides[g]);
        for (size_t p = 0; p < N_PARTS; p++) {
            outputs[g * N_PARTS + p] = (struct ica_tensor){
                output_names[g][p], ICA_ELEMENT_F32, 3, {1, n_cells, part_sizes[p]}, next};
            next += n_cells * part_sizes[p];
        }
    }
    struct ica_pixels seen = {0};
    enum ica_status status = ica_resize_fit(pixels, side, &seen, err);
    if (!status) {
        write_input(&seen, search);
        status = ica_network_run(detector, 1, &input, ICA_ARRAY_LEN(outputs), outputs, err);
    }
    for (size_t g = 0; g < N_GRIDS && !status; g++) {
        const struct ica_tensor *parts = &outputs[g * N_PARTS];
        const struct ica_detector_grid grid = {strides[g], parts[0].data, parts[1].data,
                                               parts[2].data, parts[3].data};
        search->n_faces +=
            ica_detections_read(&grid, &seen, MIN_HINT_SCORE, search->faces + search->n_faces);
    }
    search->n_faces = ica_detections_suppress(search->faces, search->n_faces, ICA_MAX_ANNOTATIONS);
    ica_pixels_clear(&seen);
    return status;
}

static enum ica_status detect(struct ica_network *detector, const struct ica_pixels *pixels,
                              struct search *search, struct ica_error *err)
{
    uint32_t longer = pixels->width > pixels->height ? pixels->width : pixels->height;
    uint32_t side = longer < ICA_DETECTOR_SIDE ? longer : ICA_DETECTOR_SIDE;
    search->n_faces = 0;
    enum ica_status status = look(detector, pixels, side, search, err);
    for (size_t i = 0; i < search->n_faces && !status; i++) {
        const struct ica_detection *face = &search->faces[i];
        if (face->score < MIN_SCORE && fmaxf(face->box.width, face->box.height) >= CLOSE_UP_SHARE) {
            return look(detector, pixels, (side + 2) / 3, search, err);
        }
    }
    return status;
}

static enum ica_status embed(struct ica_embedder *embedder, const struct ica_pixels *pixels,
                             const struct ica_detection *face, float *vector, struct ica_error *err)
{
    const struct ica_model *model = &embedder->model;
    struct ica_pixels aligned = {0};
    enum ica_status status =
        ica_pixels_init(&aligned, model->crop.size, model->crop.size, ICA_PIXELS_RGB, err);
    if (status) {
        return status;
    }
    ica_face_align(pixels, face, &aligned);
    status = ica_embedder_embed(embedder, 1, &aligned, vector, NULL, err);
    ica_pixels_clear(&aligned);
    if (!status && (!isfinite(ica_dot(vector, vector, model->dim)) ||
                    !ica_unit_length(vector, model->dim, vector))) {
        return ica_error_set(err, ICA_EMODEL,
                             "The model returned an invalid embedding for a face.");
    }
    return status;
}

enum ica_status ica_face_finder_run(const struct ica_face_finder *finder,
                                    const struct ica_pixels *pixels, ica_visit_annotation *visit,
                                    void *context, struct ica_error *err)
{
    size_t dim = finder->embedder->model.dim;
    struct search *search = malloc(sizeof *search);
    float *vector = ica_array_new(dim, sizeof *vector);
    enum ica_status status = search && vector ? detect(finder->detector, pixels, search, err)
                                              : ica_error_nomem(err, "finding faces");
    for (size_t i = 0; !status && i < search->n_faces; i++) {
        const struct ica_detection *face = &search->faces[i];
        const struct ica_annotation found = {
            .box = ica_box_clamp(face->box), .score = face->score, .vector = vector, .dim = dim};
        float size =
            fminf(found.box.width * (float)pixels->width, found.box.height * (float)pixels->height);
        if (face->score >= MIN_SCORE && size >= MIN_FACE_PIXELS) {
            status = embed(finder->embedder, pixels, face, vector, err);
            status = status ? status : visit(context, &found, err);
        }
    }
    free(vector);
    free(search);
    return status;
}

enum ica_status ica_face_finder_init(struct ica_face_finder *finder, struct ica_inference *engine,
                                     const struct ica_catalogue_entry *entry,
                                     struct ica_network_config config, struct ica_error *err)
{
    char *detector_path = ica_file_path(entry->folder, entry->package.face_detector);
    config.package = &entry->package;
    config.folder = entry->folder;
    config.precision = ICA_PRECISION_F32; /* workers on different processors must agree */
    config.graph_path = detector_path;
    enum ica_status status = detector_path
                                 ? ica_inference_open(engine, &config, &finder->detector, err)
                                 : ica_error_nomem(err, "a path");
    if (!status) {
        config.graph_path = entry->graph_path;
        status = ica_network_embedder_open(&finder->embedder, engine, &entry->model, &config, err);
    }
    if (status) {
        ica_face_finder_clear(finder);
    }
    free(detector_path);
    return status;
}

void ica_face_finder_clear(struct ica_face_finder *finder)
{
    ica_embedder_destroy(finder->embedder);
    ica_network_destroy(finder->detector);
    *finder = (struct ica_face_finder){0};
}
