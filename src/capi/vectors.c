/* SPDX-License-Identifier: Apache-2.0 */
/* Clustering, maps and neighbour search on the caller's embeddings, without an engine. */
#include <stdio.h>
#include <stdlib.h>

#include "adapters/system/threads/thread_executor.h"
#include "base/memory.h"
#include "base/text.h"
#include "capi/capi.h"
#include "domain/clustering/neighbours/neighbour_lists.h"
#include "domain/map/map.h"

/* Add each row to the result as an image whose id is the row number. */
static enum ica_status name_rows(struct ica_result *result, size_t n, struct ica_error *err)
{
    result->images = ica_array_new(n, sizeof *result->images);
    result->descriptions =
        ica_array_new(result->clustering.n_clusters, sizeof *result->descriptions);
    result->node_descriptions =
        ica_array_new(result->clustering.hierarchy.n_nodes, sizeof *result->node_descriptions);
    if (!result->images || !result->descriptions || !result->node_descriptions) {
        return ica_error_nomem(err, "the result");
    }
    for (; result->n_images < n; result->n_images++) {
        char number[24];
        struct ica_result_image *image = &result->images[result->n_images];
        (void)snprintf(number, sizeof number, "%zu", result->n_images);
        image->source = result->n_images;
        image->info.format = "";
        image->id = ica_text_copy(number);
        if (!image->id) {
            return ica_error_nomem(err, "the result");
        }
    }
    return ICA_OK;
}

static enum ica_status cluster(const struct ica_features *features,
                               const struct ica_settings *settings,
                               const struct ica_monitor *monitor, struct ica_result *result,
                               struct ica_error *err)
{
    const struct ica_grouping_options *grouping = &settings->grouping;
    struct ica_executor *executor = NULL;
    if (ica_grouping_has_categories(grouping)) {
        return ica_error_set(err, ICA_EINVALID,
                             "The options \"by\" and \"into\" need images, not embeddings alone.");
    }
    enum ica_status status =
        ica_thread_executor_open(&executor, ica_program_n_threads(settings), err);
    if (!status) {
        const struct ica_work work = {&executor->parallel, monitor};
        status =
            ica_clustering_run(features, &grouping->clustering, work, &result->clustering, err);
    }
    ica_executor_destroy(executor);
    if (!status) {
        ica_reason_write(&grouping->clustering, (struct ica_basis){.kind = ICA_BY_EMBEDDINGS},
                         &result->clustering, grouping->language, result->reason);
        result->n_unused =
            ica_unused_options(&grouping->clustering, grouping->given, result->unused);
        result->granularity = grouping->clustering.granularity;
        result->duplicate_threshold = grouping->clustering.duplicate_threshold;
        result->language = grouping->language;
        (void)snprintf(result->describer, sizeof result->describer, "%s", ICA_NO_DESCRIBER);
        status = name_rows(result, features->n, err);
    }
    return status;
}

int icai_cluster_vectors(const float vectors[], size_t n, size_t dim, const char *const options[],
                         const struct icai_monitor *monitor, struct icai_result **out,
                         struct icai_error *err)
{
    struct ica_error reason = {0};
    struct ica_capi_settings settings = {0};
    struct ica_capi_monitor watched;
    const struct ica_features features = {.n = n, .dim = dim, .embeddings = vectors};
    struct icai_result *result = calloc(1, sizeof *result);
    enum ica_status status =
        result ? ica_capi_settings_read(&settings, ICA_CAPI_VECTORS, options, &reason)
               : ica_error_nomem(&reason, "the result");
    if (!status) {
        settings.base.grouping.clustering.hierarchy = true;
        ica_capi_monitor_init(&watched, monitor);
        status = cluster(&features, &settings.base, &watched.base, &result->base, &reason);
    }
    if (status) {
        icai_result_close(result);
        result = NULL;
    }
    ica_capi_settings_clear(&settings);
    *out = result;
    return ica_capi_finish(status, &reason, err);
}

/* ---- The map --------------------------------------------------------------------------------- */

int icai_map(const float vectors[], size_t n, size_t dim, const struct icai_monitor *monitor,
             double points[], struct icai_error *err)
{
    static_assert(sizeof(struct ica_point) == 2 * sizeof *points, "a point is an x and a y");
    const struct ica_features features = {.n = n, .dim = dim, .embeddings = vectors};
    struct ica_error reason = {0};
    struct ica_executor *executor = NULL;
    struct ica_capi_monitor watched;
    ica_capi_monitor_init(&watched, monitor);
    enum ica_status status =
        n > 0 && dim > 0 ? ica_features_check(&features, &reason)
                         : ica_error_set(&reason, ICA_EINVALID, "There are no embeddings to map.");
    if (!status) {
        status =
            ica_thread_executor_open(&executor, ica_thread_executor_default_workers(), &reason);
    }
    if (!status) {
        const struct ica_work work = {&executor->parallel, &watched.base};
        status = ica_map_lay_out(&features, work, (struct ica_point *)points, &reason);
    }
    ica_executor_destroy(executor);
    return ica_capi_finish(status, &reason, err);
}

/* ---- Neighbours ------------------------------------------------------------------------------ */

struct search {
    struct ica_cosine_distance rows;
    struct ica_cosine_distance queries;
    struct ica_neighbour_lists lists; /* one per query */
};

static void find_neighbours(void *context, size_t query)
{
    struct search *search = context;
    for (size_t row = 0; row < search->rows.base.n; row++) {
        double distance = ica_cosine_distance_across(&search->queries, query, &search->rows, row);
        (void)ica_neighbour_offer(&search->lists, query, (uint32_t)row, distance);
    }
    ica_neighbours_sort(&search->lists, query);
}

static enum ica_status run_search(struct search *search, struct ica_error *err)
{
    struct ica_executor *executor = NULL;
    enum ica_status status =
        ica_thread_executor_open(&executor, ica_thread_executor_default_workers(), err);
    if (!status) {
        ica_parallel_run(&executor->parallel, search->queries.base.n, find_neighbours, search);
    }
    ica_executor_destroy(executor);
    return status;
}

int icai_neighbours(const float vectors[], size_t n, size_t dim, const float queries[],
                    size_t n_queries, size_t k, int64_t indices[], double cosines[],
                    struct icai_error *err)
{
    struct ica_error reason = {0};
    struct search search = {0};
    enum ica_status status =
        k == 0 || k > n || n >= ICA_NO_NEIGHBOUR || dim == 0
            ? ica_error_set(&reason, ICA_EINVALID,
                            "With %zu embeddings, the number of neighbours must be from 1 to %zu.",
                            n, n)
            : ica_cosine_distance_init(&search.rows, vectors, n, dim, NULL, &reason);
    if (!status) {
        status = ica_cosine_distance_init(&search.queries, queries, n_queries, dim, NULL, &reason);
    }
    if (!status) {
        status = ica_neighbour_lists_init(&search.lists, n_queries, k, &reason);
    }
    if (!status) {
        status = run_search(&search, &reason);
    }
    for (size_t i = 0; i < n_queries * k && !status; i++) {
        indices[i] = search.lists.items[i].row;
        cosines[i] = 1 - search.lists.items[i].distance;
    }
    ica_neighbour_lists_clear(&search.lists);
    ica_cosine_distance_clear(&search.queries);
    ica_cosine_distance_clear(&search.rows);
    return ica_capi_finish(status, &reason, err);
}
