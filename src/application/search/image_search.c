/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: search. The hits are a heap whose root is the worst of them while they are collected.
 */
#include "application/search/image_search.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "application/search/index_generation.h"
#include "base/memory.h"
#include "base/text.h"
#include "base/top_k.h"
#include "domain/vectors/dot.h"

#define ROUNDING 0.001 /* of a scalar product of rows of length one */

struct collection {
    const struct ica_search_query *query;
    const struct ica_search_options *options;
    const char *folder;
    size_t number;
    struct ica_search_hits *hits;
};

/* Below 0 if `a` comes before `b`. */
static int by_rank(const void *left, const void *right)
{
    const struct ica_search_hit *a = left;
    const struct ica_search_hit *b = right;
    if (a->score != b->score) {
        return a->score > b->score ? -1 : 1;
    }
    if (a->folder != b->folder) {
        return a->folder < b->folder ? -1 : 1;
    }
    return strcmp(a->path, b->path);
}

/* Keep a copy of the hit if it is among the best `limit`. */
static enum ica_status offer(struct ica_search_hits *hits, size_t limit,
                             const struct ica_search_hit *hit, struct ica_error *err)
{
    struct ica_top_k top = {hits->items, hits->n_items, limit, sizeof *hit, by_rank};
    if (!ica_top_k_accepts(&top, hit)) {
        return ICA_OK;
    }
    struct ica_search_hit kept = *hit;
    kept.path = ica_text_copy(hit->path);
    if (!kept.path || !ica_array_reserve((void **)&hits->items, &hits->capacity, hits->n_items + 1,
                                         ICA_MAX_SEARCH_HITS + 1, sizeof *hits->items)) {
        free(kept.path);
        return ica_error_nomem(err, "the search results");
    }
    if (hits->n_items >= limit) {
        free(hits->items[0].path); /* the worst hit, which is replaced */
    }
    top.items = hits->items;
    ica_top_k_offer(&top, &kept);
    hits->n_items = top.n;
    return ICA_OK;
}

bool ica_search_options_admit(const struct ica_search_options *options, const char *folder,
                              const char *path)
{
    return (options->recursive || !strchr(path, '/')) &&
           !ica_path_patterns_cover(options->excluded, folder, path);
}

enum ica_status ica_search_cosine(const float *vector, size_t dim,
                                  const struct ica_index_file *file, double *out,
                                  struct ica_error *err)
{
    double cosine = ica_dot(vector, file->vector, dim);
    *out = fmax(-1, fmin(1, cosine)); /* lengths are one but for rounding */
    /* A damaged vector is none of length one, which shows where it matters. */
    return fabs(cosine) <= 1 + ROUNDING
               ? ICA_OK
               : ica_error_set(err, ICA_ECORRUPT, "The embedding of %.200s is damaged.",
                               file->path);
}

static enum ica_status collect(void *context, const struct ica_index_file *file,
                               struct ica_error *err)
{
    struct collection *collection = context;
    const struct ica_search_query *query = collection->query;
    double score = 0;
    if (!ica_search_options_admit(collection->options, collection->folder, file->path)) {
        return ICA_OK;
    }
    enum ica_status status = ica_search_cosine(query->vector, query->model.dim, file, &score, err);
    collection->hits->n_searched += !status;
    if (status || score < collection->options->threshold) {
        return status;
    }
    const struct ica_search_hit hit = {
        .folder = collection->number,
        .path = (char *)file->path,
        .score = score,
    };
    return offer(collection->hits, collection->options->limit, &hit, err);
}

enum ica_status ica_search_folder(const struct ica_search_query *query,
                                  const struct ica_search_options *options,
                                  struct ica_image_index *index, const char *folder, size_t number,
                                  struct ica_search_hits *hits, struct ica_error *err)
{
    struct ica_index_generation current;
    struct collection collection = {
        .query = query,
        .options = options,
        .folder = folder,
        .number = number,
        .hits = hits,
    };
    if (options->limit == 0 || options->limit > ICA_MAX_SEARCH_HITS) {
        return ica_error_set(err, ICA_EINVALID, "The number of search results must be 1 to %d.",
                             ICA_MAX_SEARCH_HITS);
    }
    enum ica_status status = ica_index_require_current(index, folder, &query->model, &current, err);
    return status ? status
                  : ica_image_index_vectors(index, current.id, NULL, collect, &collection, err);
}

void ica_search_hits_sort(struct ica_search_hits *hits)
{
    if (hits->n_items > 0) {
        qsort(hits->items, hits->n_items, sizeof *hits->items, by_rank);
    }
}

void ica_search_hits_clear(struct ica_search_hits *hits)
{
    for (size_t i = 0; i < hits->n_items; i++) {
        free(hits->items[i].path);
    }
    free(hits->items);
    *hits = (struct ica_search_hits){0};
}
