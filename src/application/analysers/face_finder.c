/* SPDX-License-Identifier: Apache-2.0 */
/* One look at the whole image finds most faces. What it finds, however weakly, tells whether a
 * second look pays: from further away, at another turn, or from closer. */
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
#define LIKELY_SCORE    0.6F /* enough for another look */
#define MIN_FACE_PIXELS 32   /* smaller faces are not recognised reliably */

/* The detector is unsure of close-ups. A weak detection that covers this much of the image's width
 * or height earns a second look at a smaller scale. */
#define CLOSE_UP_SCORE 0.3F
#define CLOSE_UP_SHARE 0.4F

/* Sideways faces get wrong landmarks, and small ones score next to nothing. A sheet shows the best
 * detections in rows, and their four turns in columns, at an eighth of the cost of a look. */
#define MIN_HINT_SCORE 0.01F
#define CUT_OUT_SIDE   64
#define N_CUT_OUTS     3
#define SHEET_WIDTH    ((size_t)4 * CUT_OUT_SIDE)
#define SHEET_HEIGHT   ((size_t)N_CUT_OUTS * CUT_OUT_SIDE)

/* A likely face narrower than this, in the detector's pixels, suggests a crowd. The image is then
 * decoded larger, and seen in four parts that overlap by more than such a face. */
#define SMALL_FACE_PIXELS 16
#define CROWD_SIDE        (2 * ICA_DETECTOR_SIDE - 64)
#define CROWD_IMAGE_SIDE  (2 * ICA_FACE_IMAGE_SIDE)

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
    const struct ica_face_finder *finder;
    uint8_t sheet[SHEET_WIDTH * SHEET_HEIGHT * ICA_PIXELS_RGB];
    float input[ICA_PIXELS_RGB * PLANE];
    float output[CELL_NUMBERS * N_CELLS];
    struct ica_detection faces[ICA_MAX_ANNOTATIONS + N_CELLS]; /* by falling score */
    size_t n_faces;
    const struct ica_pixels *pixels; /* the image that `faces` are in: the input, or `own` */
    struct ica_pixels own;
    unsigned n_turns; /* from the input to `pixels` */
};

static uint32_t longer_side(const struct ica_pixels *pixels)
{
    return pixels->width > pixels->height ? pixels->width : pixels->height;
}

/* Planes of blue, green and red, black beyond the picture. */
static void write_input(struct ica_detector_view view, size_t width, size_t height, float *input)
{
    size_t plane = width * height;
    memset(input, 0, ICA_PIXELS_RGB * plane * sizeof *input);
    for (uint32_t y = 0; y < height && view.top + y < view.picture->height; y++) {
        const uint8_t *pixel =
            ica_pixels_row(view.picture, view.top + y) + (size_t)view.left * ICA_PIXELS_RGB;
        float *row = input + y * width;
        size_t n = ica_size_min(width, view.picture->width - view.left);
        for (size_t x = 0; x < n; x++, pixel += ICA_PIXELS_RGB) {
            row[x] = pixel[2];
            row[plane + x] = pixel[1];
            row[2 * plane + x] = pixel[0];
        }
    }
}

/* Write the detections after the search's faces, and count them in `*n`. */
static enum ica_status run_detector(struct search *search, struct ica_detector_view view,
                                    bool is_sheet, size_t *n, struct ica_error *err)
{
    const size_t width = is_sheet ? SHEET_WIDTH : ICA_DETECTOR_SIDE;
    const size_t height = is_sheet ? SHEET_HEIGHT : ICA_DETECTOR_SIDE;
    const struct ica_tensor input = {
        "input", ICA_ELEMENT_F32, 4, {1, ICA_PIXELS_RGB, height, width}, search->input};
    struct ica_tensor outputs[N_GRIDS * N_PARTS];
    float *next = search->output;
    for (size_t g = 0; g < N_GRIDS; g++) {
        size_t n_cells = width * height / (strides[g] * strides[g]);
        for (size_t p = 0; p < N_PARTS; p++) {
            outputs[g * N_PARTS + p] = (struct ica_tensor){
                output_names[g][p], ICA_ELEMENT_F32, 3, {1, n_cells, part_sizes[p]}, next};
            next += n_cells * part_sizes[p];
        }
    }
    write_input(view, width, height, search->input);
    enum ica_status status =
        ica_network_run(is_sheet ? search->finder->small_detector : search->finder->detector, 1,
                        &input, ICA_ARRAY_LEN(outputs), outputs, err);
    *n = 0;
    for (size_t g = 0; g < N_GRIDS && !status; g++) {
        const struct ica_tensor *parts = &outputs[g * N_PARTS];
        const struct ica_detector_grid grid = {
            strides[g],    width / strides[g], height / strides[g], parts[0].data,
            parts[1].data, parts[2].data,      parts[3].data};
        *n +=
            ica_detections_read(&grid, view, MIN_HINT_SCORE, search->faces + search->n_faces + *n);
    }
    return status;
}

/* Add the faces that show when the image's longer side is `side`. If that is more than the detector
 * takes, it sees each corner. */
static enum ica_status look(struct search *search, uint32_t side, struct ica_error *err)
{
    struct ica_pixels seen = {0};
    enum ica_status status = ica_resize_fit(search->pixels, side, &seen, err);
    const uint32_t right = seen.width > ICA_DETECTOR_SIDE ? seen.width - ICA_DETECTOR_SIDE : 0;
    const uint32_t bottom = seen.height > ICA_DETECTOR_SIDE ? seen.height - ICA_DETECTOR_SIDE : 0;
    for (uint32_t row = 0; row <= (bottom > 0) && !status; row++) {
        for (uint32_t column = 0; column <= (right > 0) && !status; column++) {
            const struct ica_detector_view view = {&seen, column * right, row * bottom};
            size_t n = 0;
            status = run_detector(search, view, false, &n, err);
            search->n_faces =
                ica_detections_suppress(search->faces, search->n_faces + n, ICA_MAX_ANNOTATIONS);
        }
    }
    ica_pixels_clear(&seen);
    return status;
}

static enum ica_status detect(struct search *search, struct ica_error *err)
{
    uint32_t side = (uint32_t)ica_size_min(longer_side(search->pixels), ICA_DETECTOR_SIDE);
    search->n_faces = 0;
    enum ica_status status = look(search, side, err);
    for (size_t i = 0; i < search->n_faces && search->faces[i].score >= CLOSE_UP_SCORE && !status;
         i++) {
        const struct ica_detection *face = &search->faces[i];
        if (face->score < MIN_SCORE && fmaxf(face->box.width, face->box.height) >= CLOSE_UP_SHARE) {
            return look(search, (side + 2) / 3, err);
        }
    }
    return status;
}

/* ---- Sideways images ---- */

/* Fill the black `sheet` with the best detections. */
static enum ica_status draw_sheet(const struct search *search, struct ica_pixels *sheet,
                                  struct ica_error *err)
{
    struct ica_pixels square = {0};
    enum ica_status status =
        ica_pixels_init(&square, CUT_OUT_SIDE, CUT_OUT_SIDE, ICA_PIXELS_RGB, err);
    const size_t size = ica_pixels_row_bytes(&square);
    for (uint32_t i = 0; i < N_CUT_OUTS && i < search->n_faces && !status; i++) {
        ica_face_cut_out(search->pixels, search->faces[i].box, &square);
        for (size_t turn = 0; turn < 4 && !status; turn++) {
            for (uint32_t y = 0; y < CUT_OUT_SIDE; y++) {
                memcpy(ica_pixels_row(sheet, i * CUT_OUT_SIDE + y) + turn * size,
                       ica_pixels_row(&square, y), size);
            }
            status = ica_orientation_apply(&square, ica_orientation_of_turns(1), err);
        }
    }
    ica_pixels_clear(&square);
    return status;
}

/* The quarter turns after which a cut-out is most surely a face; 0 if none is likely. */
static enum ica_status find_turn(struct search *search, unsigned *n_turns, struct ica_error *err)
{
    struct ica_pixels sheet = {search->sheet, SHEET_WIDTH, SHEET_HEIGHT, ICA_PIXELS_RGB};
    struct ica_detection *found = search->faces + search->n_faces;
    size_t n = 0;
    memset(search->sheet, 0, sizeof search->sheet);
    enum ica_status status = draw_sheet(search, &sheet, err);
    status =
        status ? status
               : run_detector(search, (struct ica_detector_view){.picture = &sheet}, true, &n, err);
    bool is_likely = ica_detections_suppress(found, n, 1) > 0 && found->score >= LIKELY_SCORE;
    const struct ica_box box = ica_box_clamp(is_likely ? found->box : (struct ica_box){0});
    *n_turns = (unsigned)(4 * (box.x + box.width / 2)) % 4;
    return status;
}

static float sum_sure_scores(const struct search *search)
{
    float sum = 0;
    for (size_t i = 0; i < search->n_faces && search->faces[i].score >= MIN_SCORE; i++) {
        sum += search->faces[i].score;
    }
    return sum;
}

/* A turn must show more than the image as it is, in which one person may just be lying down. */
static enum ica_status set_upright(struct search *search, struct ica_error *err)
{
    const struct ica_pixels *given = search->pixels;
    const float before = sum_sure_scores(search);
    unsigned n_turns = 0;
    enum ica_status status = search->n_faces > 0 ? find_turn(search, &n_turns, err) : ICA_OK;
    if (status || n_turns == 0) {
        return status;
    }
    search->pixels = &search->own;
    status = ica_pixels_turn(given, n_turns, &search->own, err);
    status = status ? status : detect(search, err);
    if (status || sum_sure_scores(search) > before) {
        search->n_turns = n_turns;
        return status;
    }
    search->pixels = given;
    return detect(search, err);
}

/* ---- Crowds ---- */

static bool has_small_face(const struct search *search)
{
    float width = (float)search->pixels->width / (float)longer_side(search->pixels);
    for (size_t i = 0; i < search->n_faces && search->faces[i].score >= LIKELY_SCORE; i++) {
        if (search->faces[i].box.width * width * ICA_DETECTOR_SIDE < SMALL_FACE_PIXELS) {
            return true;
        }
    }
    return false;
}

static enum ica_status look_closer(struct search *search, const struct ica_analyser_input *input,
                                   struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    if (input->enlarge && longer_side(search->pixels) == ICA_FACE_IMAGE_SIDE) {
        ica_pixels_clear(&search->own);
        search->pixels = &search->own;
        status = input->enlarge(input->context, CROWD_IMAGE_SIDE, &search->own, err);
        status = status ? status
                        : ica_orientation_apply(&search->own,
                                                ica_orientation_of_turns(search->n_turns), err);
    }
    return status ? status : look(search, CROWD_SIDE, err);
}

/* ---- The faces of an image ---- */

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
                                    const struct ica_analyser_input *input,
                                    ica_visit_annotation *visit, void *context,
                                    struct ica_error *err)
{
    size_t dim = finder->embedder->model.dim;
    struct search *search = malloc(sizeof *search);
    float *vector = ica_array_new(dim, sizeof *vector);
    if (!search || !vector) {
        free(vector);
        free(search);
        return ica_error_nomem(err, "finding faces");
    }
    search->finder = finder;
    search->pixels = input->pixels;
    search->own = (struct ica_pixels){0};
    search->n_turns = 0;
    enum ica_status status = detect(search, err);
    status = status ? status : set_upright(search, err);
    if (!status && longer_side(search->pixels) >= CROWD_SIDE && has_small_face(search)) {
        status = look_closer(search, input, err);
    }
    for (size_t i = 0; !status && i < search->n_faces; i++) {
        const struct ica_pixels *pixels = search->pixels;
        const struct ica_detection *face = &search->faces[i];
        const struct ica_box box = ica_box_clamp(face->box);
        const struct ica_annotation found = {
            .box = ica_box_to_stored(box, ica_orientation_of_turns(search->n_turns)),
            .score = face->score,
            .vector = vector,
            .dim = dim};
        float size = fminf(box.width * (float)pixels->width, box.height * (float)pixels->height);
        if (face->score >= MIN_SCORE && size >= MIN_FACE_PIXELS) {
            status = embed(finder->embedder, pixels, face, vector, err);
            status = status ? status : visit(context, &found, err);
        }
    }
    ica_pixels_clear(&search->own);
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
        struct ica_network_config sheet = config;
        memcpy(sheet.input_shape, (const int64_t[]){1, ICA_PIXELS_RGB, SHEET_HEIGHT, SHEET_WIDTH},
               sizeof sheet.input_shape);
        sheet.cache_dir = NULL;
        status = ica_inference_open(engine, &sheet, &finder->small_detector, err);
    }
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
    ica_network_destroy(finder->small_detector);
    ica_network_destroy(finder->detector);
    *finder = (struct ica_face_finder){0};
}
