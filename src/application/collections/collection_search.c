/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/collection_search.h"

#include <stdlib.h>

#include "application/search/image_search.h"
#include "base/memory.h"
#include "domain/vectors/dot.h"
#include "domain/vectors/unit_length.h"

#define BLOCK 1024 /* rows that a worker compares at a time */

struct search {
    const struct ica_vector_table *table;
    const float *wanted; /* of length one */
    double *scores;      /* per row */
};

static enum ica_status read_words(const struct ica_engine *engine, const char *words, float *out,
                                  struct ica_error *err)
{
    const struct ica_model *model = &engine->embedder->model;
    struct ica_text_embedder *text =
        engine->models ? ica_model_set_text(engine->models, model) : NULL;
    struct ica_search_query query = {0};
    if (!text) {
        return ica_error_set(err, ICA_EINVALID,
                             "The model %s reads no words: choose one that does, or look for what "
                             "is like an image.",
                             model->name);
    }
    enum ica_status status = ica_search_query_words(&query, text, words, err);
    for (size_t i = 0; i < model->dim && !status; i++) {
        out[i] = query.vector[i];
    }
    ica_search_query_clear(&query);
    return status;
}

/* The mean of the images' vectors. */
static enum ica_status add_images(const struct ica_vector_table *table,
                                  const struct ica_snapshot *snapshot,
                                  const struct ica_collection_query *query, float *out,
                                  struct ica_error *err)
{
    for (size_t i = 0; i < query->n_images; i++) {
        size_t image = ica_snapshot_find_image(snapshot, query->images[i]);
        const float *row = image == SIZE_MAX ? NULL : ica_vector_table_find(table, image);
        if (!row && image != SIZE_MAX && snapshot->images->items[image].problem) {
            return ica_error_set(err, ICA_ENOTFOUND, "%.200s: %.250s",
                                 snapshot->images->items[image].path,
                                 snapshot->images->items[image].problem);
        }
        if (!row) {
            return ica_error_set(err, ICA_ENOTFOUND, "There is no image %lld that was looked at.",
                                 (long long)query->images[i]);
        }
        for (size_t k = 0; k < table->dim; k++) {
            out[k] += row[k];
        }
    }
    (void)ica_unit_length(out, table->dim, out);
    return ICA_OK;
}

static enum ica_status take_vector(const struct ica_vector_table *table,
                                   const struct ica_collection_query *query, float *out,
                                   struct ica_error *err)
{
    if (query->n_vector != table->dim) {
        return ica_error_set(err, ICA_EINVALID,
                             "The vectors of this collection have %zu numbers, not %zu.",
                             table->dim, query->n_vector);
    }
    (void)ica_unit_length(query->vector, table->dim, out);
    return ICA_OK;
}

static void compare_block(void *context, size_t block)
{
    const struct search *search = context;
    size_t end = ica_size_min((block + 1) * BLOCK, search->table->n);
    for (size_t i = block * BLOCK; i < end; i++) {
        search->scores[i] = ica_dot(search->wanted, search->table->rows + i * search->table->dim,
                                    search->table->dim);
    }
}

static bool is_better(struct ica_collection_hit a, struct ica_collection_hit b)
{
    return a.score != b.score ? a.score > b.score : a.image < b.image;
}

/* A heap with the worst hit on top. */
static void sink(struct ica_collection_hit hits[], size_t n, size_t at)
{
    for (size_t child; (child = 2 * at + 1) < n; at = child) {
        child += child + 1 < n && is_better(hits[child], hits[child + 1]);
        if (is_better(hits[child], hits[at])) {
            return;
        }
        struct ica_collection_hit swap = hits[at];
        hits[at] = hits[child];
        hits[child] = swap;
    }
}

static int compare_hits(const void *a, const void *b)
{
    const struct ica_collection_hit *left = a;
    const struct ica_collection_hit *right = b;
    return is_better(*left, *right) ? -1 : is_better(*right, *left);
}

static size_t choose_hits(const struct search *search, const struct ica_collection_query *query,
                          struct ica_collection_hit hits[])
{
    size_t n = 0;
    for (size_t i = 0; i < search->table->n; i++) {
        struct ica_collection_hit hit = {search->table->images[i], search->scores[i]};
        if (hit.score < query->threshold) {
            continue;
        }
        if (n < query->limit) {
            hits[n++] = hit;
            for (size_t at = n / 2; n == query->limit && at-- > 0;) {
                sink(hits, n, at);
            }
        } else if (is_better(hit, hits[0])) {
            hits[0] = hit;
            sink(hits, n, 0);
        }
    }
    qsort(hits, n, sizeof *hits, compare_hits);
    return n;
}

enum ica_status ica_collection_search(struct ica_collections *collections,
                                      const struct ica_snapshot *snapshot,
                                      const struct ica_collection_query *query,
                                      struct ica_collection_hit hits[], size_t *n,
                                      struct ica_error *err)
{
    const struct ica_engine *engine = ica_collections_config(collections)->engine;
    struct ica_vector_table *table;
    *n = 0;
    enum ica_status status = ica_collections_vectors(collections, snapshot, &table, err);
    if (status) {
        return status;
    }
    float *wanted = ica_array_new(table->dim, sizeof *wanted);
    struct search search = {
        .table = table, .wanted = wanted, .scores = ica_array_new(table->n, sizeof(double))};
    if (!wanted || !search.scores) {
        status = ica_error_nomem(err, "a search");
    } else {
        status = query->words    ? read_words(engine, query->words, wanted, err)
                 : query->vector ? take_vector(table, query, wanted, err)
                                 : add_images(table, snapshot, query, wanted, err);
    }
    if (!status) {
        ica_parallel_run(&engine->executor->parallel, (table->n + BLOCK - 1) / BLOCK, compare_block,
                         &search);
        *n = choose_hits(&search, query, hits);
    }
    free(wanted);
    free(search.scores);
    ica_vector_table_release(table);
    return status;
}
