/* SPDX-License-Identifier: Apache-2.0 */
/* Similarity routes of a collection: search by text, images or embedding, and outliers. */
#include <stdio.h>
#include <stdlib.h>

#include "application/collections/derived/outliers.h"
#include "application/collections/search/collection_search.h"
#include "base/memory.h"
#include "exports/file_gate.h"
#include "http/collections/collection_json.h"
#include "http/collections/collection_request.h"
#include "http/collections/image_parameters.h"
#include "http/replies/json_reply.h"
#include "http/request/body_members.h"
#include "http/request/request.h"
#include "http/routes/handlers.h"
#include "support/json/domain_json.h"

#define MAX_HITS    10000
#define MAX_FILTER  1024  /* bytes in a JSON body */
#define MAX_NUMBERS 65536 /* dimensions of a query vector */

static const char bad_images[] =
    "\"images\" must list up to 100 image numbers from this collection, such as 12,15.";

/* ---- Search results -------------------------------------------------------------------------- */

#define NUMBER_SIZE 24

struct image_lookup {
    json_t *by_number;
    enum ica_language language;
    struct ica_file_gate gate;
    const struct ica_collection_hits *hits;
};

static enum ica_status add_to_lookup(void *context, const struct ica_collection_image *image,
                                     const struct ica_assignment *assignment, struct ica_error *err)
{
    const struct image_lookup *lookup = context;
    char key[NUMBER_SIZE];
    (void)snprintf(key, sizeof key, "%lld", (long long)image->number);
    const struct ica_collection_hits *hits = lookup->hits;
    json_t *json = ica_http_image_json(image, assignment, lookup->language);
    for (size_t i = 0; hits->lines && i < hits->n; i++) {
        if (hits->items[i].image == image->number && hits->lines[i] &&
            !ica_gate_admit(&lookup->gate, image, NULL)) {
            (void)json_object_set_new(json, "line", json_string(hits->lines[i]));
        }
    }
    return json_object_set_new(lookup->by_number, key, json) ? ica_error_nomem(err, "the answer")
                                                             : ICA_OK;
}

struct search_parameters {
    struct ica_http_image_parameters shared;
    uint64_t offset;
    uint64_t limit;
    const char *images; /* "12,15" */
    struct ica_collection_query query;
};

/* Hits that were removed meanwhile are left out. */
static json_t *answer_json(const json_t *by_number, const struct ica_collection_hits *hits,
                           size_t first)
{
    json_t *images = json_array();
    for (size_t i = first; i < hits->n; i++) {
        char key[NUMBER_SIZE];
        (void)snprintf(key, sizeof key, "%lld", (long long)hits->items[i].image);
        json_t *image = json_incref(json_object_get(by_number, key));
        (void)json_object_set_new(image, "score", json_real(hits->items[i].score));
        if (image && hits->matches) {
            (void)json_object_set_new(image, "match",
                                      json_string(ica_match_names[hits->matches[i]]));
        }
        if (image) {
            ica_json_add(&images, image);
        }
    }
    json_t *unknown = ica_json_words(hits->unknown_words, hits->n_unknown_words);
    json_t *answer = json_pack("{s:o, s:o, s:I, s:b, s:b}", "images", images, "unknown_words",
                               unknown, "pending", (json_int_t)hits->n_pending, "has_more",
                               hits->has_more, "has_weaker", hits->has_weaker);
    return ica_json_with_search_filters(answer, &hits->filters);
}

static enum MHD_Result reply_images(struct ica_http_request *request,
                                    const struct ica_collection_hits *hits,
                                    const struct search_parameters *wanted)
{
    size_t first = ica_size_min((size_t)wanted->offset, hits->n);
    size_t n = hits->n - first;
    struct ica_found_grouping grouping;
    struct ica_error error = {0};
    struct ica_collection_queries *queries =
        ica_http_open_grouping(request, wanted->shared.grouping, &grouping);
    if (!queries) {
        return ica_http_reply_problem(request);
    }
    int64_t *numbers = ica_array_new(n, sizeof *numbers);
    for (size_t i = 0; i < n && numbers; i++) {
        numbers[i] = hits->items[first + i].image;
    }
    const struct ica_image_query query = {
        .grouping = grouping.id, .filter = {.numbers = numbers, .n_numbers = n}, .limit = n};
    /* The search has left out hidden images unless they were asked for. */
    const struct ica_file_gate gate = {request->service->config.collections,
                                       &queries->reader.collection, true};
    struct image_lookup lookup = {json_object(), wanted->shared.language, gate, hits};
    enum ica_status status =
        numbers ? queries->ops->images(queries, &query, add_to_lookup, &lookup, &error)
                : ica_error_nomem(&error, "the answer");
    json_t *answer = answer_json(lookup.by_number, hits, first);
    status = status ? status
                    : ica_http_infer_dates(request->service, queries,
                                           json_object_get(answer, "images"), &error);
    if (!status && wanted->shared.has_facets) {
        struct ica_facets facets = {.language = lookup.language};
        status = queries->ops->count(queries, &query, &n, &facets, &error);
        ica_facets_sort(&facets);
        (void)json_object_set_new(answer, "facets", ica_http_facets_json(&facets));
        ica_facets_clear(&facets);
    }
    json_decref(lookup.by_number);
    free(numbers);
    return ica_http_reply_queried(request, queries, answer, status, &error);
}

/* A search reads embeddings, which a viewer's queries do not filter. */
static enum ica_status confine_search(struct ica_collection_queries *queries,
                                      struct search_parameters *wanted, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    wanted->shared.filter.is_visible = wanted->query.ignores_hidden = true;
    for (size_t i = 0; i < wanted->query.n_images && !status; i++) {
        const int64_t *image = &wanted->query.images[i];
        const struct ica_image_query example = {.filter = {.numbers = image, .n_numbers = 1}};
        size_t n = 0;
        status = queries->ops->count(queries, &example, &n, NULL, err);
        if (!status && n == 0) {
            status = ica_error_set(err, ICA_ENOTFOUND, "Image %lld not found.", (long long)*image);
        }
    }
    return status;
}

/* No queries stay open during the search, which may have to load the embeddings. */
static enum MHD_Result reply_hits(struct ica_http_request *request, const char *id,
                                  struct search_parameters *wanted)
{
    struct ica_found_grouping grouping;
    struct ica_collection_queries *queries =
        ica_http_image_parameters_narrow(request, &wanted->shared)
            ? ica_http_open_grouping(request, wanted->shared.grouping, &grouping)
            : NULL;
    if (!queries) {
        free(wanted->shared.narrowed.items);
        return ica_http_reply_problem(request);
    }
    wanted->query.ignores_people = !ica_http_sees_people(request, queries);
    struct ica_error error = {0};
    enum ica_status status = request->is_viewer ? confine_search(queries, wanted, &error) : ICA_OK;
    ica_collection_queries_close(queries);
    struct ica_collection_hits hits = {0};
    struct ica_collection_query query = wanted->query;
    query.among =
        &(struct ica_image_query){.grouping = grouping.id, .filter = wanted->shared.filter};
    query.language = wanted->shared.language;
    query.limit = (size_t)(wanted->offset + wanted->limit);
    status = status ? status
                    : ica_collection_search(request->service->config.collections, id, &query, NULL,
                                            &hits, &error);
    enum MHD_Result answer = status ? ica_http_reply_collection_failure(request, &error)
                                    : reply_images(request, &hits, wanted);
    ica_collection_hits_clear(&hits);
    free(wanted->shared.narrowed.items);
    return answer;
}

/* ---- GET /v1/collections/{id}/search --------------------------------------------------------- */

#define INTO(member)    .offset = offsetof(struct search_parameters, member)
#define N_RANGE_OPTIONS 3 /* An album's suggestions take only the first rows. */

/* clang-format off */
static const struct ica_option search_options[] = {
    /* A search by embedding uses only the first row; its other parameters are in the body. */
    {.name = "offset", .type = ICA_OPTION_NUMBER, INTO(offset), .max = ICA_MAX_SEARCH_OFFSET},
    {.name = "limit", .type = ICA_OPTION_NUMBER, INTO(limit), .fallback = "20", .min = 1, .max = MAX_HITS},
    {.name = "threshold", .type = ICA_OPTION_REAL, INTO(query.threshold), .fallback = "-1", .min = -1, .max = 1},
    {.name = "text", .type = ICA_OPTION_TEXT, INTO(query.words)},
    {.name = "weaker", .type = ICA_OPTION_CHOICE, INTO(query.reach), .fallback = "false", .choices = ica_search_reaches},
    {.name = "images", .type = ICA_OPTION_TEXT, INTO(images)},
    {.name = "filter", .type = ICA_OPTION_TEXT, INTO(query.filter)},
};
/* clang-format on */

#undef INTO

enum MHD_Result ica_http_collection_search_reply(struct ica_http_request *request)
{
    struct search_parameters wanted = {0};
    int64_t images[ICA_MAX_HTTP_IMAGES];
    struct ica_collection collection;
    if (!ica_http_image_parameters_read(request, search_options, ICA_ARRAY_LEN(search_options),
                                        &wanted.shared) ||
        !ica_http_find_collection(request, &collection)) {
        return ica_http_reply_problem(request);
    }
    wanted.query.images = images;
    bool can_list = wanted.shared.is_favourite || wanted.shared.filter.media;
    if ((wanted.query.words ? wanted.images != NULL : !wanted.images && !can_list) ||
        (wanted.images && !ica_http_read_images(wanted.images, images, &wanted.query.n_images))) {
        return ica_http_reply_bad_field(
            request, "images",
            "Give either \"text\" for a text search, or \"images\" with up to "
            "100 image numbers, such as 12,15, to find similar images.");
    }
    if (!wanted.images && wanted.query.filter) {
        return ica_http_reply_bad_field(
            request, "filter",
            "\"filter\" goes with \"images\". In a text search, put dates and "
            "places into \"text\".");
    }
    return reply_hits(request, collection.id, &wanted);
}

enum MHD_Result ica_http_album_suggestions_reply(struct ica_http_request *request)
{
    struct search_parameters wanted = {0};
    struct ica_collection collection;
    wanted.query.album = ica_http_path_number(request, "album");
    if (wanted.query.album <= 0) {
        return ica_http_reply_refusal(request, MHD_HTTP_NOT_FOUND,
                                      "Album not found in this collection.");
    }
    return ica_http_image_parameters_read(request, search_options, N_RANGE_OPTIONS,
                                          &wanted.shared) &&
                   ica_http_find_collection(request, &collection)
               ? reply_hits(request, collection.id, &wanted)
               : ica_http_reply_problem(request);
}

/* ---- POST /v1/collections/{id}/search -------------------------------------------------------- */

/* Read the member "vector" as floats; NULL if the request is refused. */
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
        ica_http_member_refuse(members, "vector",
                               "an array of numbers, as returned by POST /v1/embed");
    }
    return vector;
}

enum MHD_Result ica_http_vector_search_reply(struct ica_http_request *request)
{
    char filter[MAX_FILTER + 1];
    struct search_parameters wanted = {.limit = 20, .query.threshold = -1};
    struct ica_http_members members = ica_http_members_of(request);
    ica_http_members_require(&members, "vector");
    (void)ica_http_member_size(&members, "limit", 1, MAX_HITS, &wanted.limit);
    (void)ica_http_member_real(&members, "threshold", -1, 1, &wanted.query.threshold);
    wanted.query.filter =
        ica_http_member_text(&members, "filter", filter, sizeof filter) ? filter : NULL;
    float *vector = members.is_refused ? NULL : read_vector(&members, &wanted.query.n_vector);
    struct ica_collection collection;
    bool is_good = ica_http_members_end(&members) &&
                   ica_http_image_parameters_read(request, search_options, 1, &wanted.shared) &&
                   ica_http_find_collection(request, &collection);
    wanted.query.vector = vector;
    enum MHD_Result answer =
        is_good ? reply_hits(request, collection.id, &wanted) : ica_http_reply_problem(request);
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
    {.name = "grouping", .type = ICA_OPTION_NUMBER, INTO(grouping), .max = 1000000},
    {.name = "images", .type = ICA_OPTION_TEXT, INTO(images)},
    {.name = "limit", .type = ICA_OPTION_NUMBER, INTO(limit), .fallback = "100", .min = 1, .max = MAX_HITS},
    {.name = "threshold", .type = ICA_OPTION_REAL, INTO(threshold), .max = 1},
};
/* clang-format on */

#undef INTO

static json_t *outliers_json(const struct ica_snapshot *snapshot, size_t grouping,
                             const struct ica_outlier outliers[], size_t n)
{
    const struct ica_decided_groups *groups = &snapshot->groups[grouping];
    json_t *list = json_array();
    for (size_t i = 0; i < n; i++) {
        size_t at = outliers[i].image;
        const struct ica_assignment assignment = {.group = groups->groups[at],
                                                  .position = (uint32_t)groups->positions[at]};
        json_t *image =
            ica_http_image_json(&snapshot->images->items[at], &assignment, ICA_LANGUAGE_EN);
        (void)json_object_set_new(image, "score", json_real(outliers[i].score));
        (void)json_object_set_new(image, "atypicality", json_real(outliers[i].atypicality));
        (void)json_object_del(image, "inferred_date");
        ica_json_set(&image, "nearest", ica_json_id(outliers[i].nearest));
        ica_json_add(&list, image);
    }
    return json_pack("{s:o}", "images", list);
}

enum MHD_Result ica_http_outliers_reply(struct ica_http_request *request)
{
    struct outlier_parameters wanted = {0};
    int64_t images[ICA_MAX_HTTP_IMAGES];
    struct ica_error error = {0};
    size_t n = 0;
    const struct ica_snapshot *snapshot =
        ica_http_begin_snapshot(request, outlier_options, ICA_ARRAY_LEN(outlier_options), &wanted);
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
        return ica_http_reply_bad_field(request, "images", bad_images);
    }
    if (query.grouping == SIZE_MAX) {
        return ica_http_reply_refusal(request, MHD_HTTP_NOT_FOUND,
                                      "Grouping not found in this collection.");
    }
    struct ica_outlier *outliers = ica_array_new(query.limit, sizeof *outliers);
    enum ica_status status = outliers ? ica_outliers_find(request->service->config.collections,
                                                          snapshot, &query, outliers, &n, &error)
                                      : ica_error_nomem(&error, "the answer");
    json_t *answer = status ? NULL : outliers_json(snapshot, query.grouping, outliers, n);
    free(outliers);
    return ica_http_reply_outcome(request, answer, status, &error);
}
