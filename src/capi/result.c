/* SPDX-License-Identifier: Apache-2.0 */
/* The C API's access to a clustering result: labels, embeddings, reports and its classifier. */
#include <math.h>
#include <stdlib.h>

#include "application/media/media_file.h"
#include "application/runs/result_sheets.h"
#include "base/file_io.h"
#include "capi/capi.h"
#include "cli/output_file.h"
#include "exports/classifier_file.h"
#include "program/reports.h"

#define MAX_REPORT_BYTES ((size_t)8 << 30)

size_t icai_result_size(const struct icai_result *result)
{
    return result->base.n_images + result->base.n_errors;
}

void icai_result_labels(const struct icai_result *result, int32_t labels[], double probabilities[],
                        double outlier_scores[])
{
    const struct ica_clustering *clustering = &result->base.clustering;
    size_t n = icai_result_size(result);
    size_t image = 0;
    for (size_t i = 0; i < n; i++) { /* images are in the order of their sources */
        bool is_read = image < result->base.n_images && result->base.images[image].source == i;
        const struct ica_membership *place = is_read ? &clustering->memberships[image++] : NULL;
        if (labels) {
            bool is_grouped = place && !clustering->clusters[place->cluster].unclustered;
            labels[i] = is_grouped ? place->cluster : ICA_NOISE;
        }
        if (probabilities) {
            probabilities[i] = place ? place->probability : NAN;
        }
        if (outlier_scores) {
            outlier_scores[i] = place ? place->outlier_score : NAN;
        }
    }
}

const void *icai_result_thumbnail(const struct icai_result *result, size_t i, size_t *size)
{
    const struct ica_buffer none = {0};
    const struct ica_buffer *thumbnail =
        i < result->base.n_images ? &result->base.images[i].thumbnail : &none;
    *size = thumbnail->size;
    return thumbnail->data;
}

int icai_result_write(const struct icai_result *result, const char *format, char **text,
                      size_t *size, struct icai_error *err)
{
    const struct ica_report_options options = {.hierarchy = true};
    const struct ica_report *report = ica_report_find(ica_reports, format);
    struct ica_error reason = {0};
    struct ica_buffer out = {.max_bytes = MAX_REPORT_BYTES};
    enum ica_status status =
        report ? report->write(&result->base, &options, &out, &reason)
               : ica_error_set(&reason, ICA_EINVALID, "Unknown format \"%.80s\".", format);
    if (status) {
        ica_buffer_clear(&out);
    }
    *text = (char *)out.data;
    *size = out.size;
    return ica_capi_finish(status, &reason, err);
}

const float *icai_result_embeddings(const struct icai_result *result, size_t *dim)
{
    *dim = result->kept.grouped.dim;
    return result->kept.grouped.embeddings;
}

enum ica_status ica_capi_result_learn(struct icai_result *result, struct ica_error *err)
{
    if (!result->kept.grouped.embeddings) {
        return ica_error_set(err, ICA_EINVALID,
                             "A classifier needs groups that were found among images.");
    }
    const struct ica_work work = {.parallel = &result->engine->executor->parallel};
    return ica_learnt_classes_add_groups(&result->classes, &result->base, &result->kept, work, err);
}

int icai_result_classifier(struct icai_result *result, char **text, size_t *size,
                           struct icai_error *err)
{
    struct ica_error reason = {0};
    enum ica_status status = ica_capi_result_learn(result, &reason);
    *text = status ? NULL : ica_classifier_file_text(&result->classes);
    *size = *text ? strlen(*text) : 0;
    status = status || *text ? status : ica_error_nomem(&reason, "the classifier");
    return ica_capi_finish(status, &reason, err);
}

enum ica_status ica_capi_result_read(const struct icai_result *result, size_t file,
                                     struct ica_media_file *out, struct ica_error *err)
{
    const char *given = result->paths[file];
    char *joined = *given != '/' && result->folder ? ica_file_path(result->folder, given) : NULL;
    const char *path = joined ? joined : given;
    out->turn = ica_media_turn(result->engine, NULL, path);
    enum ica_status status = ica_media_read(path, out, err);
    free(joined);
    return status;
}

/* The files of a result, or the thumbnails of those that were not given by path. */
struct result_files {
    struct ica_file_source base;
    const struct icai_result *result;
};

static int compare_source(const void *file, const void *image)
{
    size_t wanted = *(const size_t *)file;
    size_t source = ((const struct ica_result_image *)image)->source;
    return (wanted > source) - (wanted < source);
}

static enum ica_status read_file(struct ica_file_source *self, size_t file,
                                 struct ica_media_file *out, struct ica_error *err)
{
    const struct icai_result *result = ((const struct result_files *)self)->result;
    if (file >= result->n_paths) {
        const struct ica_result_image *image = bsearch(
            &file, result->base.images, result->base.n_images, sizeof *image, compare_source);
        return ica_buffer_append(&out->content, image->thumbnail.data, image->thumbnail.size, err);
    }
    return ica_capi_result_read(result, file, out, err);
}

static bool has_picture(const struct icai_result *result, size_t i)
{
    const struct ica_result_image *images = result->base.images;
    return result->engine && i < result->base.n_images &&
           (images[i].source < result->n_paths || images[i].thumbnail.size > 0);
}

static bool has_pictures(const struct icai_result *result)
{
    size_t n = 0;
    while (has_picture(result, n)) {
        n++;
    }
    return n == result->base.n_images;
}

int icai_result_pixels(const struct icai_result *result, size_t i, uint32_t side, uint8_t rgb[],
                       uint32_t *width, uint32_t *height, struct icai_error *err)
{
    struct result_files files = {{read_file, result->max_file_bytes}, result};
    struct ica_run_pictures pictures;
    struct ica_pixels pixels = {0};
    struct ica_error reason = {0};
    enum ica_status status =
        has_picture(result, i) && side > 0
            ? ICA_OK
            : ica_error_set(&reason, ICA_EINVALID, "The result has no picture of image %zu.", i);
    if (!status) {
        ica_run_pictures_init(&pictures, result->engine, &files.base, &result->base, false);
        status = ica_pictures_get(&pictures.base, i, &(struct ica_picture_size){.max_side = side},
                                  &pixels, &reason);
    }
    *width = pixels.width;
    *height = pixels.height;
    if (!status) {
        memcpy(rgb, pixels.samples, (size_t)3 * pixels.width * pixels.height);
    }
    ica_pixels_clear(&pixels);
    return ica_capi_finish(status, &reason, err);
}

int icai_result_sheets(const struct icai_result *result, char **jpeg, size_t *size,
                       struct icai_error *err)
{
    struct result_files files = {{read_file, result->max_file_bytes}, result};
    struct ica_error reason = {0};
    struct ica_buffer out = {.max_bytes = ICA_MAX_SHEETS_BYTES};
    enum ica_status status = has_pictures(result)
                                 ? ica_result_write_sheets(&result->base, result->engine,
                                                           &files.base, NULL, &out, &reason)
                                 : ica_error_set(&reason, ICA_EINVALID,
                                                 "Contact sheets need images that were given by "
                                                 "path, or else a run with thumbnails.");
    if (status) {
        ica_buffer_clear(&out);
    }
    *jpeg = (char *)out.data;
    *size = out.size;
    return ica_capi_finish(status, &reason, err);
}

void icai_free(char *text)
{
    free(text);
}

int icai_output_check(const char *path, const char *format, const char *const inputs[], size_t n,
                      struct icai_error *err)
{
    struct ica_error reason = {0};
    enum ica_status status = ica_output_file_may_replace(path, format, inputs, n, &reason);
    status = status ? ica_error_prefix(&reason, status, "%.200s: ", path) : ICA_OK;
    return ica_capi_finish(status, &reason, err);
}

void icai_result_close(struct icai_result *result)
{
    if (result) {
        ica_result_clear(&result->base);
        ica_kept_features_clear(&result->kept);
        ica_scratch_clear(&result->classes.memory);
        while (result->n_paths > 0) {
            free(result->paths[--result->n_paths]);
        }
        free(result->paths);
        free(result->folder);
        free(result);
    }
}
