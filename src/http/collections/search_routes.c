/* SPDX-License-Identifier: Apache-2.0 */
/* Images of a collection by how much they are like something: words, others, their own groups. */
#include <stdlib.h>

#include "application/collections/collection_search.h"
#include "application/collections/outliers.h"
#include "base/memory.h"
#include "http/collections/collection_json.h"
#include "http/collections/collection_request.h"
#include "http/collections/collection_routes.h"
#include "http/replies/json_reply.h"
#include "http/request/body_members.h"
#include "http/request/parameters.h"
#include "http/server/client_monitor.h"

#define N_ROWS(table) (sizeof(table) / sizeof *(table))
#define MAX_HITS      10000
#define MAX_NUMBERS   65536 /* of a vector */

static const char bad_images[] =
    "\"images\" lists the numbers of up to 100 images of the collection: 12,15.";

/* ---- What is like something ------------------------------------------------------------------ */

/* An image as in other lists, with its score. */
static json_t *hit_json(const struct ica_snapshot *snapshot, size_t grouping, size_t image,
                        double score)
{
    const struct ica_decided_groups *groups = &snapshot->groups[grouping];
    const struct ica_assignment assignment = {.group = groups->groups[image],
                                              .position = (uint32_t)groups->positions[image]};
    json_t *json = ica_http_image_json(&snapshot->images->items[image], &assignment);
    if (json) {
        (void)json_object_set_new(json, "score", json_real(score));
    }
    return json;
}

/* Search, and release the snapshot. */
static enum MHD_Result reply_hits(struct ica_http_request *request, struct ica_snapshot *snapshot,
                                  const struct ica_collection_query *query)
{
    struct ica_error error = {0};
    size_t n = 0;
    json_t *list = json_array();
    struct ica_vector_hit *hits = ica_array_new(query->limit, sizeof *hits);
    enum ica_status status =
        hits ? ica_collection_search(request->service->config.collections, snapshot->collection.id,
                                     query, hits, &n, &error)
             : ica_error_nomem(&error, "the answer");
    for (size_t i = 0; i < n; i++) {
        size_t image = ica_snapshot_find_image(snapshot, hits[i].image);
        if (image != SIZE_MAX) {
            list = ica_http_json_append(list, hit_json(snapshot, 0, image, hits[i].score));
        }
    }
    free(hits);
    ica_snapshot_release(snapshot);
    if (status) {
        json_decref(list);
        return ica_http_reply_collection_failure(request, &error);
    }
    return ica_http_reply_value(request, json_pack("{s:o}", "images", list));
}

/* ---- GET /v1/collections/{id}/search --------------------------------------------------------- */

struct search_parameters {
    const char *text;
    const char *images; /* "12,15" */
    uint64_t limit;
    double threshold;
};

#define INTO(member) .offset = offsetof(struct search_parameters, member)

/* clang-format off */
static const struct ica_option search_options[] = {
    {.name = "text", .type = ICA_OPTION_TEXT, INTO(text)},
    {.name = "images", .type = ICA_OPTION_TEXT, INTO(images)},
    {.name = "limit", .type = ICA_OPTION_NUMBER, INTO(limit), .fallback = "20", .min = 1, .max = MAX_HITS},
    {.name = "threshold", .type = ICA_OPTION_REAL, INTO(threshold), .fallback = "-1", .min = -1, .max = 1},
};
/* clang-format on */

#undef INTO

enum MHD_Result ica_http_collection_search_reply(struct ica_http_request *request)
{
    struct search_parameters wanted = {0};
    int64_t images[ICA_MAX_HTTP_IMAGES];
    struct ica_snapshot *snapshot =
        ica_http_begin_snapshot(request, search_options, N_ROWS(search_options), &wanted);
    if (!snapshot) {
        return ica_http_reply_problem(request);
    }
    struct ica_collection_query query = {.words = wanted.text,
                                         .images = images,
                                         .limit = (size_t)wanted.limit,
                                         .threshold = wanted.threshold};
    if (!wanted.text == !wanted.images ||
        (wanted.images && !ica_http_read_images(wanted.images, images, &query.n_images))) {
        ica_snapshot_release(snapshot);
        ica_http_refuse_field(request, "images",
                              "Look for words with \"text\", or for what is like up to 100 images, "
                              "whose numbers \"images\" lists: 12,15.");
        return ica_http_reply_problem(request);
    }
    return reply_hits(request, snapshot, &query);
}

/* ---- POST /v1/collections/{id}/search -------------------------------------------------------- */

/* The numbers of a list; NULL if the request is refused. */
static float *read_vector(struct ica_http_members *members, size_t *n)
{
    const json_t *list = ica_http_member_list(members, "vector");
    *n = json_array_size(list);
    float *vector = ica_array_new(*n, sizeof *vector);
    bool good = vector && *n > 0 && *n <= MAX_NUMBERS;
    for (size_t i = 0; i < *n && good; i++) {
        const json_t *number = json_array_get(list, i);
        vector[i] = (float)json_number_value(number);
        good = json_is_number(number);
    }
    if (!good) {
        free(vector);
        vector = NULL;
        ica_http_member_refuse(members, "vector", "a list of numbers, as POST /v1/embed gives it");
    }
    return vector;
}

enum MHD_Result ica_http_vector_search_reply(struct ica_http_request *request)
{
    uint64_t limit = 20;
    struct ica_collection_query query = {.threshold = -1};
    struct ica_http_members members = ica_http_members_of(request);
    ica_http_members_need(&members, "vector");
    (void)ica_http_member_size(&members, "limit", 1, MAX_HITS, &limit);
    (void)ica_http_member_real(&members, "threshold", -1, 1, &query.threshold);
    float *vector = members.is_refused ? NULL : read_vector(&members, &query.n_vector);
    struct ica_snapshot *snapshot =
        ica_http_members_end(&members) ? ica_http_find_snapshot(request) : NULL;
    query.vector = vector;
    query.limit = (size_t)limit;
    enum MHD_Result answer =
        snapshot ? reply_hits(request, snapshot, &query) : ica_http_reply_problem(request);
    free(vector);
    return answer;
}

/* ---- GET /v1/collections/{id}/outliers ------------------------------------------------------- */

struct outlier_parameters {
    uint64_t grouping;
    const char *images; /* "12,15" */
    uint64_t limit;
    double threshold;
};

#define INTO(member) .offset = offsetof(struct outlier_parameters, member)

/* clang-format off */
static const struct ica_option outlier_options[] = {
    {.name = "grouping", .type = ICA_OPTION_NUMBER, INTO(grouping), .fallback = "0", .min = 0, .max = 1000000},
    {.name = "images", .type = ICA_OPTION_TEXT, INTO(images)},
    {.name = "limit", .type = ICA_OPTION_NUMBER, INTO(limit), .fallback = "100", .min = 1, .max = MAX_HITS},
    {.name = "threshold", .type = ICA_OPTION_REAL, INTO(threshold), .fallback = "0", .min = 0, .max = 1},
};
/* clang-format on */

#undef INTO

static json_t *outliers_json(const struct ica_snapshot *snapshot, size_t grouping,
                             const struct ica_outlier outliers[], size_t n)
{
    json_t *list = json_array();
    for (size_t i = 0; i < n; i++) {
        json_t *image = hit_json(snapshot, grouping, outliers[i].image, outliers[i].score);
        if (image) {
            (void)json_object_set_new(image, "nearest", ica_http_group_id(outliers[i].nearest));
        }
        list = ica_http_json_append(list, image);
    }
    return json_pack("{s:o}", "images", list);
}

enum MHD_Result ica_http_outliers_reply(struct ica_http_request *request)
{
    struct outlier_parameters wanted = {0};
    int64_t images[ICA_MAX_HTTP_IMAGES];
    struct ica_error error = {0};
    size_t n = 0;
    struct ica_snapshot *snapshot =
        ica_http_begin_snapshot(request, outlier_options, N_ROWS(outlier_options), &wanted);
    if (!snapshot) {
        return ica_http_reply_problem(request);
    }
    const struct ica_monitor monitor = ica_http_client_monitor(request);
    struct ica_outlier_query query = {
        .monitor = &monitor,
        .grouping = ica_snapshot_find_grouping(snapshot, (int64_t)wanted.grouping),
        .threshold = wanted.threshold,
        .images = wanted.images ? images : NULL,
        .limit = (size_t)wanted.limit};
    if (wanted.images && !ica_http_read_images(wanted.images, images, &query.n_images)) {
        ica_http_refuse_field(request, "images", bad_images);
    } else if (query.grouping == SIZE_MAX) {
        ica_http_refuse(request, MHD_HTTP_NOT_FOUND, 0, "The collection has no such grouping.");
    }
    if (request->problem.status) {
        ica_snapshot_release(snapshot);
        return ica_http_reply_problem(request);
    }
    struct ica_outlier *outliers = ica_array_new(query.limit, sizeof *outliers);
    enum ica_status status = outliers ? ica_outliers_find(request->service->config.collections,
                                                          snapshot, &query, outliers, &n, &error)
                                      : ica_error_nomem(&error, "the answer");
    json_t *answer = status ? NULL : outliers_json(snapshot, query.grouping, outliers, n);
    free(outliers);
    ica_snapshot_release(snapshot);
    return status ? ica_http_reply_collection_failure(request, &error)
                  : ica_http_reply_value(request, answer);
}
