/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/search/collection_search.h"

#include <stdlib.h>

#include "application/collections/lookups.h"
#include "application/collections/search/image_selection.h"
#include "application/collections/search/text_search.h"
#include "base/memory.h"
#include "domain/vectors/unit_length.h"

static enum ica_status refuse_unreadable(void *context, const struct ica_collection_image *image,
                                         const struct ica_assignment *assignment,
                                         struct ica_error *err)
{
    (void)context;
    (void)assignment;
    return ica_error_set(err, ICA_ENOTFOUND, "%.200s: %.250s", image->path, image->problem);
}

/* Fail with the reason why the image has no embedding. */
static enum ica_status explain_missing(struct ica_collection_store *store, const char *id,
                                       int64_t number, struct ica_error *err)
{
    const struct ica_image_query query = {
        .filter = {.numbers = &number, .n_numbers = 1, .has_problem = true}, .limit = 1};
    struct ica_collection_queries *queries = NULL;
    enum ica_status status = store->ops->query(store, id, &queries, err);
    status = status ? status : queries->ops->images(queries, &query, refuse_unreadable, NULL, err);
    ica_collection_queries_close(queries);
    return status ? status
                  : ica_error_set(err, ICA_ENOTFOUND, "Image %lld is missing or has no embedding.",
                                  (long long)number);
}

struct vector_sum {
    float *sum;
    float *unit; /* scratch */
    size_t dim;
    size_t n;
};

static enum ica_status add_vector(void *context, int64_t image, const float *vector,
                                  struct ica_error *err)
{
    struct vector_sum *total = context;
    (void)image;
    (void)err;
    (void)ica_unit_length(vector, total->dim, total->unit);
    for (size_t k = 0; k < total->dim; k++) {
        total->sum[k] += total->unit[k];
    }
    total->n++;
    return ICA_OK;
}

/* The mean of the images' embeddings. */
static enum ica_status add_images(const struct ica_collections_config *config, const char *id,
                                  const struct ica_collection_query *query, float *out,
                                  struct ica_error *err)
{
    struct ica_vector_store *vectors = config->store->vectors;
    const struct ica_model *model = &config->engine->embedder->model;
    struct vector_sum total = {out, ica_array_new(model->dim, sizeof *out), model->dim, 0};
    enum ica_status status = total.unit ? ICA_OK : ica_error_nomem(err, "a search");
    for (size_t i = 0; i < query->n_images && !status; i++) {
        status =
            vectors->ops->scan(vectors, id, model, &query->images[i], 1, add_vector, &total, err);
        if (!status && total.n == i) {
            status = explain_missing(config->store, id, query->images[i], err);
        }
    }
    (void)ica_unit_length(out, model->dim, out);
    free(total.unit);
    return status;
}

static enum ica_status take_vector(size_t dim, const struct ica_collection_query *query, float *out,
                                   struct ica_error *err)
{
    if (query->n_vector != dim) {
        return ica_error_set(
            err, ICA_EINVALID,
            "This collection's embeddings have %zu dimensions, but the query has %zu.", dim,
            query->n_vector);
    }
    (void)ica_unit_length(query->vector, dim, out);
    return ICA_OK;
}

/* The images that pass the query's filter, ascending. The caller frees them whatever is returned.
 */
static enum ica_status apply_filter(struct ica_collections *collections, const char *id,
                                    const struct ica_collection_query *query,
                                    struct ica_number_list *out, struct ica_search_filters *filters,
                                    struct ica_error *err)
{
    struct ica_image_selection selection = {0};
    enum ica_status status =
        ica_image_selection_make(&selection, collections, id, query->filter, query->language, err);
    *filters = selection.text.filters;
    out->items = selection.images;
    if (status) {
        return status;
    }
    if (selection.text.content) {
        return ica_error_set(err, ICA_EINVALID,
                             "\"filter\" takes only dates and places, such as \"Portugal 2024\". A "
                             "place is recognised only if the collection has a photo from there.");
    }
    out->n = ica_numbers_sort_unique(out->items, filters->n_passing);
    return ICA_OK;
}

static enum ica_status find_nearest(struct ica_collections *collections, const char *id,
                                    const struct ica_collection_query *query,
                                    const struct ica_number_list *among,
                                    struct ica_collection_hits *hits, struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    const struct ica_model *model = &config->engine->embedder->model;
    struct ica_vector_store *vectors = config->store->vectors;
    float *wanted = ica_array_new(model->dim, sizeof *wanted);
    hits->items = ica_array_new(query->limit, sizeof *hits->items);
    if (!wanted || !hits->items) {
        free(wanted);
        return ica_error_nomem(err, "a search");
    }
    enum ica_status status = query->vector ? take_vector(model->dim, query, wanted, err)
                                           : add_images(config, id, query, wanted, err);
    if (!status) {
        const struct ica_vector_query nearest = {.vector = wanted,
                                                 .limit = query->limit,
                                                 .threshold = query->threshold,
                                                 .among = among->items,
                                                 .n_among = among->n,
                                                 .parallel = &config->engine->executor->parallel};
        status = vectors->ops->nearest(vectors, id, model, &nearest, hits->items, &hits->n, err);
    }
    free(wanted);
    return status;
}

enum ica_status ica_collection_search(struct ica_collections *collections, const char *id,
                                      const struct ica_collection_query *query,
                                      const struct ica_search_patience *patience,
                                      struct ica_collection_hits *hits, struct ica_error *err)
{
    if (query->words) {
        return ica_collection_text_search(collections, id, query, patience, hits, err);
    }
    struct ica_number_list among = {0};
    enum ica_status status =
        query->filter ? apply_filter(collections, id, query, &among, &hits->filters, err) : ICA_OK;
    status = status ? status : find_nearest(collections, id, query, &among, hits, err);
    free(among.items);
    return status;
}
