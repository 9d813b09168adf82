/* SPDX-License-Identifier: Apache-2.0 */
/* Searches a collection by text, by example images or by an embedding. */
#include "application/collections/search/collection_search.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/lookups.h"
#include "application/collections/search/collection_source.h"
#include "application/models/model_set.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/search/text_match.h"
#include "domain/vectors/dot.h"

static struct ica_embedder *embedder_of(const struct ica_collections *collections,
                                        const struct ica_collection_query *query)
{
    return query->embedder ? query->embedder
                           : ica_collections_config(collections)->engine->embedder;
}

/* ---- By image ---- */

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
                                  const struct ica_model *model,
                                  const struct ica_collection_query *query, float *out,
                                  struct ica_error *err)
{
    struct ica_vector_store *vectors = config->store->vectors;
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

static enum ica_status normalise_query_vector(size_t dim, const struct ica_collection_query *query,
                                              float *out, struct ica_error *err)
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

/* Narrow `among` to the images that pass the dates and places of the query's filter. */
static enum ica_status apply_filter(struct ica_collection_source *source,
                                    const struct ica_collection_query *query,
                                    struct ica_number_list *among,
                                    struct ica_search_filters *filters, struct ica_error *err)
{
    const struct ica_text_search search = {.source = &source->base,
                                           .engine = source->engine,
                                           .text = query->filter,
                                           .language = query->language};
    struct ica_text_results passed = {0};
    enum ica_status status = ica_text_search_filter(&search, &passed, err);
    free(among->items);
    *among = (struct ica_number_list){.items = ica_array_new(passed.n_hits, sizeof *among->items)};
    for (; among->items && among->n < passed.n_hits; among->n++) {
        among->items[among->n] = source->numbers[passed.hits[among->n].row];
    }
    among->n = ica_numbers_sort_unique(among->items, among->n);
    *filters = passed.filters;
    free(passed.hits);
    return status || among->items ? status : ica_error_nomem(err, "a search");
}

static enum ica_status find_nearest(struct ica_collections *collections, const char *id,
                                    const struct ica_collection_query *query,
                                    const struct ica_number_list *among,
                                    struct ica_collection_hits *hits, struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    const struct ica_model *model = &embedder_of(collections, query)->model;
    struct ica_vector_store *vectors = config->store->vectors;
    float *wanted = ica_array_new(model->dim, sizeof *wanted);
    hits->items = ica_array_new(query->limit + 1, sizeof *hits->items);
    if (!wanted || !hits->items) {
        free(wanted);
        return ica_error_nomem(err, "a search");
    }
    enum ica_status status = query->vector ? normalise_query_vector(model->dim, query, wanted, err)
                                           : add_images(config, id, model, query, wanted, err);
    if (!status) {
        const struct ica_vector_query nearest = {.vector = wanted,
                                                 .limit = query->limit + 1,
                                                 .threshold = query->threshold,
                                                 .among = among->items,
                                                 .n_among = among->n,
                                                 .parallel = &config->engine->executor->parallel};
        status = vectors->ops->nearest(vectors, id, model, &nearest, hits->items, &hits->n, err);
    }
    hits->has_more = hits->n > query->limit;
    hits->n -= hits->has_more;
    free(wanted);
    return status;
}

/* ---- By text ---- */

/* If the engine's model cannot be searched by text, switch to this one, which has embedded the
 * collection, provided that it is installed and supports text search. */
static enum ica_status try_model(void *context, const char *name, const char *version,
                                 const char *weights_sha256, struct ica_error *err)
{
    struct ica_engine *engine = context;
    struct ica_engine other = *engine;
    (void)err;
    other.embedder = ica_model_set_embedder(engine->models, name);
    if (other.embedder && other.embedder != ica_text_search_refiner(engine) &&
        strcmp(other.embedder->model.version, version) == 0 &&
        strcmp(other.embedder->model.weights_sha256, weights_sha256) == 0 &&
        ica_text_search_require_first_pass(engine, NULL) &&
        !ica_text_search_require_first_pass(&other, NULL)) {
        engine->embedder = other.embedder;
    }
    return ICA_OK;
}

/* Move the pending candidates to the front of the background embedding queue, and return how many
 * wait. Failure, as in a read-only or full store, leaves the results valid. If the store is busy,
 * all candidates stay pending, so the client's next search promotes them. */
static size_t promote(const struct ica_collection_source *source,
                      const struct ica_text_results *results)
{
    const struct ica_collections_config *config = ica_collections_config(source->collections);
    struct ica_embedding_queue *queue = config->store->queue;
    int64_t images[ICA_MAX_PENDING];
    size_t n_waiting = 0;
    if (results->n_pending == 0 || !config->background || source->refines) {
        return 0;
    }
    for (size_t i = 0; i < results->n_pending; i++) {
        images[i] = source->numbers[results->pending[i]];
    }
    enum ica_status status = queue->ops->promote(queue, &config->background->model, source->id,
                                                 images, results->n_pending, &n_waiting, NULL);
    return status == ICA_EBUSY ? results->n_pending : status ? 0 : n_waiting;
}

/* The filters and texts move out of `results`. */
static enum ica_status convert_hits(const struct ica_collection_source *source,
                                    struct ica_text_results *results,
                                    struct ica_collection_hits *hits, struct ica_error *err)
{
    *hits = (struct ica_collection_hits){
        .items = ica_array_new(results->n_hits, sizeof *hits->items),
        .matches = ica_array_new(results->n_hits, sizeof *hits->matches),
        .lines = ica_array_new(results->n_hits, sizeof *hits->lines),
        .has_more = results->has_more,
        .has_weaker = results->has_weaker,
        .filters = results->filters,
        .unknown_words = results->query.unknown_words,
        .n_unknown_words = results->query.n_unknown_words,
        .n_pending = promote(source, results),
        .refiner = results->query.refiner ? &results->query.refiner->model : NULL,
        .english = results->query.english,
    };
    results->filters = (struct ica_search_filters){0};
    results->query.english = NULL;
    results->query.unknown_words = NULL;
    results->query.n_unknown_words = 0;
    if (!hits->items || !hits->matches || !hits->lines) {
        return ica_error_nomem(err, "a search");
    }
    for (; hits->n < results->n_hits; hits->n++) {
        const struct ica_text_hit *hit = &results->hits[hits->n];
        hits->items[hits->n] = (struct ica_vector_hit){source->numbers[hit->row], hit->score};
        hits->matches[hits->n] = hit->match;
    }
    return ICA_OK;
}

static enum ica_status find_line(struct ica_collection_queries *queries, int64_t image,
                                 const char *words, char **out, struct ica_error *err)
{
    struct ica_buffer text = {.max_bytes = SIZE_MAX};
    size_t size = 0;
    enum ica_status status = ica_lookup_text(queries, image, &text, err);
    const char *line = ica_text_best_line(ica_buffer_text(&text), words, &size);
    *out = size > 0 ? ica_text_copy_exact(line, size) : NULL;
    ica_buffer_clear(&text);
    return status || *out || size == 0 ? status : ica_error_nomem(err, "a search");
}

/* Give the hits that matched by their text a line of it. */
static enum ica_status add_lines(const struct ica_collection_source *source,
                                 const struct ica_text_results *results, const char *words,
                                 struct ica_collection_hits *hits, struct ica_error *err)
{
    struct ica_collection_queries *queries = NULL;
    enum ica_status status = ica_collections_query(source->collections, source->id, &queries, err);
    for (size_t i = 0; i < hits->n && !status; i++) {
        if (results->hits[i].is_written) {
            status = find_line(queries, hits->items[i].image, words, &hits->lines[i], err);
        }
    }
    ica_collection_queries_close(queries);
    /* Words need not be in the vocabulary if the best hit has them in writing or as a name. */
    while (hits->n > 0 && (hits->lines[0] || results->hits[0].is_named) &&
           hits->n_unknown_words > 0) {
        free(hits->unknown_words[--hits->n_unknown_words]);
    }
    return status;
}

/* The dates and places were found in the text without its people. Dropping one must keep them. */
static void keep_names(struct ica_search_filters *filters, const char *text)
{
    for (size_t i = 0; i < filters->n; i++) {
        struct ica_search_filter *filter = &filters->items[i];
        char *whole = ica_text_copy_utf8(text, strlen(text));
        char *at = whole ? strstr(whole, filter->text) : NULL;
        if (at) {
            const char *after = at + strlen(filter->text);
            memmove(at, after, strlen(after) + 1);
        }
        free(at ? filter->text_without : whole);
        filter->text_without = at ? whole : filter->text_without;
    }
}

static enum ica_status search_text(struct ica_collection_source *source, struct ica_engine *engine,
                                   const struct ica_collection_query *query,
                                   struct ica_collection_hits *hits, struct ica_error *err)
{
    struct ica_vector_store *vectors = ica_collections_config(source->collections)->store->vectors;
    struct ica_text_search search = {.source = &source->base,
                                     .engine = engine,
                                     .text = query->words,
                                     .language = query->language,
                                     .reach = query->reach,
                                     .limit = query->limit,
                                     .threshold = query->threshold};
    struct ica_text_results results = {0};
    enum ica_status status = engine->models && ica_text_search_require_first_pass(engine, NULL)
                                 ? vectors->ops->models(vectors, source->id, try_model, engine, err)
                                 : ICA_OK;
    char *rest = NULL;
    status = status || !query->words
                 ? status
                 : ica_people_filter(&source->people, query->words, source->numbers,
                                     source->admitted, source->base.catalogue->n_rows, &rest, err);
    search.text = !rest ? query->words : *rest ? rest : NULL;
    status = status ? status : ica_text_search_run(&search, &results, err);
    if (!status && rest) {
        keep_names(&results.filters, query->words);
    }
    status = status ? status : convert_hits(source, &results, hits, err);
    if (!status && query->words && source->base.match_text) {
        status = add_lines(source, &results, query->words, hits, err);
    }
    ica_text_results_clear(&results);
    free(rest);
    return status;
}

/* ---- Both kinds of search -------------------------------------------------------------------- */

/* `out->items` stays NULL if all images match. */
static enum ica_status list_matching(struct ica_collections *collections, const char *id,
                                     struct ica_image_query query, bool only_favourites,
                                     struct ica_number_list *out, struct ica_error *err)
{
    static const int64_t none[1];
    struct ica_number_list favourites = {0};
    struct ica_collection_queries *queries = NULL;
    size_t n = 0;
    query.limit = SIZE_MAX;
    enum ica_status status = ica_collections_query(collections, id, &queries, err);
    if (!status && only_favourites) {
        status = ica_lookup_marked(queries, ICA_MARKED_FAVOURITE, &favourites, err);
        query.filter.numbers = favourites.items ? favourites.items : none;
        query.filter.n_numbers = favourites.n;
    }
    status = status ? status : queries->ops->count(queries, &query, &n, NULL, err);
    if (!status && n < queries->reader.collection.n_images) {
        *out =
            (struct ica_number_list){.items = ica_array_new(n, sizeof *out->items), .capacity = n};
        status = out->items ? ica_lookup_images(queries, &query, out, err)
                            : ica_error_nomem(err, "a search");
    }
    ica_collection_queries_close(queries);
    free(favourites.items);
    return status;
}

/* Search by a sample of the album's images, among those that are neither in it nor set aside. */
static enum ica_status suggest(struct ica_collections *collections, const char *id,
                               struct ica_collection_query query, struct ica_image_query others,
                               struct ica_collection_hits *hits, struct ica_error *err)
{
    struct ica_collection_queries *queries = NULL;
    struct ica_number_list excluded = {0};
    struct ica_number_list among = {0};
    int64_t examples[ICA_MAX_WITNESSES];
    enum ica_status status = ica_collections_query(collections, id, &queries, err);
    status = status ? status : ica_lookup_album(queries, query.album, &excluded, err);
    query.images = examples;
    query.n_images = ica_witnesses_choose(excluded.items, excluded.n, examples);
    status = status ? status : ica_lookup_marked(queries, ICA_MARKED_ASIDE, &excluded, err);
    ica_collection_queries_close(queries);
    others.filter.except = excluded.items;
    others.filter.n_except = ica_numbers_sort_unique(excluded.items, excluded.n);
    if (!status && query.n_images > 0) {
        status = list_matching(collections, id, others, query.only_favourites, &among, err);
        status = status ? status : find_nearest(collections, id, &query, &among, hits, err);
    }
    free(among.items);
    free(excluded.items);
    return status;
}

enum ica_status ica_collection_search(struct ica_collections *collections, const char *id,
                                      const struct ica_collection_query *query,
                                      const struct ica_search_patience *patience,
                                      struct ica_collection_hits *hits, struct ica_error *err)
{
    struct ica_engine engine = *ica_collections_config(collections)->engine;
    engine.embedder = embedder_of(collections, query);
    struct ica_collection_source source = {.collections = collections,
                                           .id = id,
                                           .engine = &engine,
                                           .monitor = patience ? patience->monitor : NULL,
                                           .ignores_people = query->ignores_people,
                                           .ignores_hidden = query->ignores_hidden,
                                           .ignores_additions = query->ignores_additions,
                                           .refines = patience != NULL};
    struct ica_number_list among = {0};
    const struct ica_image_query visible = {.filter.is_visible = true};
    const struct ica_image_query *wanted = query->among ? query->among : &visible;
    if (query->album) {
        return suggest(collections, id, *query, *wanted, hits, err);
    }
    bool is_by_image = !query->words && (query->vector || query->n_images > 0);
    enum ica_status status =
        list_matching(collections, id, *wanted, query->only_favourites, &among, err);
    if (!status && (!is_by_image || query->filter)) {
        status = ica_collection_source_open(&source, among.items, among.n, err);
    }
    if (!status && query->filter) {
        status = apply_filter(&source, query, &among, &hits->filters, err);
    }
    if (!status) {
        status = is_by_image ? find_nearest(collections, id, query, &among, hits, err)
                             : search_text(&source, &engine, query, hits, err);
    }
    hits->model = &engine.embedder->model;
    ica_collection_source_close(&source);
    free(among.items);
    return status;
}
