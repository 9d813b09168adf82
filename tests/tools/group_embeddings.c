/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the main job on stored embeddings, so that it needs neither photos nor SigLIP.
 *
 *     group_embeddings cluster [OPTION...] FILE.npy...
 *
 * A file has a row per image: the numbers that record_images prints, then SigLIP's embedding. The
 * run gets the latter only for the images that it asks SigLIP about. Prints a line per group, with
 * tabs between the file's index, the theme, the name and the rows.
 *
 * A row may also have the two embeddings alone. Its classes are then estimated and its colours come
 * from SigLIP alone, so the groups may differ from those of `cluster`. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "adapters/describers/concepts/weight_table.h"
#include "base/log.h"
#include "domain/description/concepts/everyday_classes.h"
#include "program/program.h"
#include "support/memory_decoder.h"
#include "support/npy.h"

#define BLOCK 96

static struct program program;
static struct ica_settings settings;
static struct ica_engine engine;
static struct ica_weight_rows classifier;
static struct ica_embedder siglip;
/* The current file is read row by row, so that the memory is that of the job alone. */
static FILE *matrix;
static long first_value;
static size_t n_columns;

/* Read `n` numbers of a row, from that column on. */
static enum ica_status read_row(size_t row, size_t column, size_t n, float out[],
                                struct ica_error *err)
{
    size_t at = (row * n_columns + column) * sizeof *out;
    return pread(fileno(matrix), out, n * sizeof *out, first_value + (off_t)at) ==
                   (ssize_t)(n * sizeof *out)
               ? ICA_OK
               : ica_error_set(err, ICA_EFORMAT, "The embeddings end before row %zu.", row);
}

/* An image is a plain colour that encodes its row. */
static enum ica_status read_image(struct ica_file_source *self, size_t row,
                                  struct ica_media_file *out, struct ica_error *err)
{
    char text[48];
    (void)self;
    (void)snprintf(text, sizeof text, "rgb %zu %zu %zu", row >> 16, row >> 8 & 255, row & 255);
    return ica_buffer_append(&out->content, text, strlen(text), err);
}

static enum ica_status look_up(struct ica_embedder *self, size_t n,
                               const struct ica_pixels images[], float *vectors,
                               float *logits, /* NOLINT(readability-non-const-parameter) */
                               struct ica_error *err)
{
    (void)logits;
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < n && !status; i++) {
        const uint8_t *rgb = images[i].samples;
        status = read_row((size_t)rgb[0] << 16 | (size_t)rgb[1] << 8 | rgb[2],
                          n_columns - self->model.dim, self->model.dim,
                          vectors + i * self->model.dim, err);
    }
    return status;
}

static enum ica_status replace_siglip(struct ica_error *err)
{
    static const struct ica_embedder_ops ops = {.name = "stored", .embed = look_up};
    siglip = (struct ica_embedder){&ops,
                                   {.name = ICA_SIGLIP_MODEL,
                                    .dim = program.metric.dim,
                                    .crop = {.short_side = 1, .size = 1},
                                    .metric = &program.metric}};
    memcpy(siglip.model.weights_sha256, program.metric.weights_sha256, ICA_SHA256_TEXT_SIZE);
    if (program.siglip) { /* --vocabulary needs the installed text encoder */
        memcpy(siglip.model.version, ica_second_embedder_model(program.siglip)->version,
               sizeof siglip.model.version);
    }
    enum ica_status status = ica_second_embedder_open(&engine.siglip, &siglip, err);
    return status ? status : ica_memory_decoder_open(&engine.decoder, err);
}

static size_t embedding_columns(void)
{
    return classifier.dim + siglip.model.dim;
}

static size_t recorded_columns(void)
{
    return embedding_columns() + engine.embedder->model.n_classes + ICA_COLOUR_COUNT + 1;
}

static enum ica_status read_record(size_t row, struct ica_image_features *image,
                                   struct ica_error *err)
{
    size_t n_classes = engine.embedder->model.n_classes;
    float blankness = 0;
    enum ica_status status =
        read_row(row, classifier.dim, n_classes, image->numbers + classifier.dim, err);
    status = status ? status
                    : read_row(row, image->n_numbers, ICA_COLOUR_COUNT, image->colours.share, err);
    status =
        status ? status : read_row(row, image->n_numbers + ICA_COLOUR_COUNT, 1, &blankness, err);
    image->quality.scores[ICA_FAULT_BLANK] = (uint8_t)blankness;
    return status;
}

static void estimate_classes(const float logits[], struct ica_image_features *image)
{
    float *classes = image->numbers + classifier.dim;
    memcpy(classes, logits, classifier.n * sizeof *classes);
    ica_everyday_classes_add(&program.everyday, image->numbers, classes, classifier.n);
    ica_probabilities_from_logits(classes, engine.embedder->model.n_classes);
}

/* `logits` is NULL for a recorded image. */
static enum ica_status add_image(struct ica_run *run, size_t file, size_t row,
                                 const float embedding[], const float logits[],
                                 struct ica_error *err)
{
    const struct ica_model *model = &engine.embedder->model;
    struct ica_image_features image = {.info = {.format = "jpeg", .width = 640, .height = 480},
                                       .n_numbers = model->dim + model->n_classes};
    image.numbers = calloc(image.n_numbers, sizeof *image.numbers);
    if (!image.numbers) {
        return ica_error_nomem(err, "an image");
    }
    memcpy(image.numbers, embedding, model->dim * sizeof *image.numbers);
    if (logits) {
        estimate_classes(logits, &image);
    } else if (read_record(row, &image, err)) {
        free(image.numbers);
        return ICA_EFORMAT;
    }
    (void)snprintf(image.sha256, sizeof image.sha256, "%zu-%zu", file, row);
    return ica_run_add_known(run, image.sha256, strlen(image.sha256), &image, err);
}

static enum ica_status add_block(struct ica_run *run, size_t file, size_t first, size_t n,
                                 struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    float **rows = ica_scratch_matrix(&scratch, n, classifier.dim);
    float **logits = ica_scratch_matrix(&scratch, n, classifier.n);
    bool is_recorded = n_columns == recorded_columns();
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < n && !scratch.failed && !status; i++) {
        status = read_row(first + i, 0, classifier.dim, rows[i], err);
    }
    if (!scratch.failed && !is_recorded) {
        ica_weight_rows_apply_block(&classifier, (const float *const *)rows, n, logits, &scratch);
    }
    status = scratch.failed ? ica_error_nomem(err, "the classes") : status;
    for (size_t i = 0; i < n && !scratch.failed && !status; i++) {
        status = add_image(run, file, first + i, rows[i], is_recorded ? NULL : logits[i], err);
    }
    ica_scratch_clear(&scratch);
    return status;
}

static void print_groups(size_t file, const struct ica_result *result)
{
    for (size_t c = 0; c < result->clustering.n_clusters; c++) {
        const struct ica_cluster *cluster = &result->clustering.clusters[c];
        (void)printf("%zu\t%s\t%s", file, result->descriptions[c].theme,
                     result->descriptions[c].text);
        for (size_t m = 0; m < cluster->n_members; m++) {
            (void)printf("\t%zu", result->images[cluster->members[m]].source);
        }
        (void)putchar('\n');
    }
}

static enum ica_status group_rows(size_t file, size_t n, struct ica_error *err)
{
    struct ica_file_source images = {.read = read_image, .max_file_bytes = 32};
    const struct ica_run_options options = {.max_images = n, .files = &images};
    struct ica_run *run = NULL;
    struct ica_result result = {0};
    enum ica_status status = ica_run_open(&run, &engine, &options, NULL, err);
    status = status ? status : ica_run_reserve(run, n, err);
    for (size_t row = 0; row < n && !status; row += BLOCK) {
        status = add_block(run, file, row, n - row < BLOCK ? n - row : BLOCK, err);
    }
    status = status ? status : ica_run_finish(run, &settings.grouping, &result, err);
    print_groups(file, &result);
    ica_log(ICA_LOG_INFO, "timing", "grouped in %.2f s, named in %.2f s", result.timings.cluster_s,
            result.timings.describe_s);
    ica_result_clear(&result);
    ica_run_close(run);
    return status;
}

static enum ica_status group_file(size_t file, struct ica_error *err)
{
    struct npy shape = {0};
    matrix = npy_open_floats(&shape, settings.paths[file]);
    first_value = matrix ? ftell(matrix) : 0;
    n_columns = shape.n_columns;
    enum ica_status status =
        matrix && (n_columns == embedding_columns() || n_columns == recorded_columns())
            ? group_rows(file, shape.n_rows, err)
            : ica_error_set(err, ICA_EFORMAT, "%s lacks the embeddings of both models.",
                            settings.paths[file]);
    if (matrix) {
        (void)fclose(matrix);
    }
    return status;
}

int main(int argc, char **argv)
{
    struct ica_error err = {0};
    bool has_failed = ica_settings_read(&settings, argc, argv, &err) ||
                      ica_program_open_engine(&program.base, &settings, &engine, &err) ||
                      ica_weight_table_read(&classifier, ICA_DATA_DIR "/concepts",
                                            "imagenet.weights.tsv", &err) ||
                      replace_siglip(&err);
    ica_log_set_level((enum ica_log_level)settings.log_level);
    settings.grouping.clustering.duplicate_threshold = 0;
    for (size_t file = 0; file < settings.n_paths && !has_failed; file++) {
        has_failed = group_file(file, &err) != ICA_OK;
    }
    if (has_failed) {
        (void)fprintf(stderr, "%s\n", err.text);
        return EXIT_FAILURE;
    }
    ica_second_embedder_close(engine.siglip);
    ica_decoder_destroy(engine.decoder);
    ica_weight_rows_clear(&classifier);
    ica_program_close_engine(&program);
    ica_settings_clear(&settings);
    return EXIT_SUCCESS;
}
