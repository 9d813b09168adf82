/* SPDX-License-Identifier: Apache-2.0 */
/* GET and POST /v1/collections/{id}/sheets: contact sheets of a grouping, or of some of its images.
 */
#include <stdlib.h>

#include "application/collections/collection_images.h"
#include "application/collections/collection_result.h"
#include "application/runs/result_sheets.h"
#include "base/memory.h"
#include "http/collections/collection_request.h"
#include "http/request/body_members.h"
#include "http/request/parameters.h"
#include "http/routes/handlers.h"

struct parameters {
    uint64_t grouping;
    int hidden;
};

#define INTO(member) .offset = offsetof(struct parameters, member)

/* clang-format off */
static const struct ica_option parameter_options[] = {
    {.name = "grouping", .type = ICA_OPTION_NUMBER, INTO(grouping), .max = 1000000},
    {.name = "hidden", .type = ICA_OPTION_CHOICE, INTO(hidden), .choices = ica_http_truths},
};
/* clang-format on */

/* Put the body's `images` into `options`; `*numbers` is to be freed. False if the request is
 * refused. */
static bool read_images(struct ica_http_request *request, uint64_t **numbers,
                        struct ica_result_options *options)
{
    struct ica_http_members members = ica_http_members_of(request);
    size_t n = json_array_size(json_object_get(request->json, "images"));
    *numbers = ica_array_new(n, sizeof **numbers);
    if (!*numbers) {
        ica_http_refuse(request, MHD_HTTP_INTERNAL_SERVER_ERROR, 0, "Out of memory.");
        return false;
    }
    ica_http_members_require(&members, "images");
    if (ica_http_member_sizes(&members, "images", 1, INT32_MAX, ica_size_min(n, ICA_MAX_IMAGES),
                              *numbers, &options->n_only) &&
        n == 0) {
        ica_http_member_refuse(&members, "images", "a list of at least one image");
    }
    options->only = (const int64_t *)*numbers;
    options->with_aside = true;
    return ica_http_members_end(&members);
}

static enum ica_status draw(struct ica_collections *collections,
                            const struct ica_snapshot *snapshot,
                            const struct ica_result_options *options, struct ica_buffer *jpeg,
                            struct ica_error *err)
{
    if (options->grouping == SIZE_MAX) {
        return ica_error_set(err, ICA_ENOTFOUND, "Grouping not found in this collection.");
    }
    struct ica_collection_result made = {0};
    enum ica_status status = ica_collection_result_make(&made, collections, snapshot, options, err);
    if (!status) {
        struct ica_original_files files;
        ica_original_files_open_indexed(&files, collections, &snapshot->collection, made.images);
        status = ica_result_write_sheets(&made.result, files.config->engine, &files.base,
                                         options->monitor, jpeg, err);
        ica_original_files_close(&files);
    }
    ica_collection_result_clear(&made);
    return status;
}

enum MHD_Result ica_http_sheets_reply(struct ica_http_request *request)
{
    struct parameters wanted = {0};
    const struct ica_monitor monitor = ica_http_client_monitor(request);
    struct ica_result_options options = {
        .finds_duplicates = true, .trusts_stamps = true, .monitor = &monitor};
    uint64_t *numbers = NULL;
    const struct ica_snapshot *snapshot = ica_http_begin_snapshot(
        request, parameter_options, ICA_ARRAY_LEN(parameter_options), &wanted);
    if (!snapshot || (request->route->json && !read_images(request, &numbers, &options))) {
        free(numbers);
        return ica_http_reply_problem(request);
    }
    options.grouping = ica_snapshot_find_grouping(snapshot, (int64_t)wanted.grouping);
    options.with_hidden = wanted.hidden && !request->is_viewer;
    struct ica_buffer jpeg = {.max_bytes = ICA_MAX_SHEETS_BYTES};
    struct ica_error error = {0};
    enum ica_status status =
        draw(request->service->config.collections, snapshot, &options, &jpeg, &error);
    free(numbers);
    if (status) {
        ica_buffer_clear(&jpeg);
        return ica_http_reply_collection_failure(request, &error);
    }
    return ica_http_reply_text(request, &jpeg, "image/jpeg");
}
