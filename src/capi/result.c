/* SPDX-License-Identifier: Apache-2.0 */
/* The C API's access to a clustering result: labels, thumbnails and reports. */
#include <math.h>
#include <stdlib.h>

#include "capi/capi.h"
#include "cli/output_file.h"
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
        free(result);
    }
}
