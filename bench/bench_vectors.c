/* SPDX-License-Identifier: Apache-2.0 */
/* Latency and recall of nearest-neighbour searches in PostgreSQL, through the vector store.
 *     bench_vectors URL N_IMAGES DIM
 * The database must be empty; bench_vectors.py starts a server and runs this. */
#include <stdio.h>
#include <stdlib.h>

#include "adapters/stores/postgres/pool.h"
#include "adapters/stores/postgres/stores.h"
#include "base/deadline.h"
#include "base/memory.h"
#include "base/top_k.h"
#include "domain/vectors/dot.h"
#include "ports/vector_index.h"
#include "support/clustered_collection.h"

#define LIMIT     20
#define N_QUERIES 500
#define N_CHECKED 100 /* of them, against an exact scan */

/* A filter passes every `step`th image. */
static const int64_t steps[] = {1, 10, 100};
#define N_FILTERS ICA_ARRAY_LEN(steps)

struct bench {
    struct test_clustered collection;
    struct ica_vector_store *vectors;
    float *queries; /* N_QUERIES rows, and one of scratch */
    int64_t *among;
    struct ica_vector_hit truth[N_FILTERS][N_CHECKED][LIMIT];
};

static void find_truth(struct bench *bench)
{
    const size_t dim = bench->collection.model->dim;
    float *row = bench->queries + N_QUERIES * dim;
    struct ica_top_k tops[N_FILTERS][N_CHECKED];
    for (size_t f = 0; f < N_FILTERS; f++) {
        for (size_t q = 0; q < N_CHECKED; q++) {
            tops[f][q] = (struct ica_top_k){bench->truth[f][q], 0, LIMIT,
                                            sizeof(struct ica_vector_hit), ica_vector_hit_compare};
        }
    }
    for (int64_t image = 1; image <= (int64_t)bench->collection.n_images; image++) {
        test_clustered_vector(&bench->collection, image, row);
        for (size_t q = 0; q < N_CHECKED; q++) {
            const struct ica_vector_hit hit = {image, ica_dot(bench->queries + q * dim, row, dim)};
            for (size_t f = 0; f < N_FILTERS && image % steps[f] == 0; f++) {
                ica_top_k_offer(&tops[f][q], &hit);
            }
        }
    }
}

static size_t count_shared(const struct ica_vector_hit hits[], size_t n,
                           const struct ica_vector_hit truth[LIMIT])
{
    size_t shared = 0;
    for (size_t i = 0; i < n; i++) {
        for (size_t k = 0; k < LIMIT; k++) {
            shared += hits[i].image == truth[k].image;
        }
    }
    return shared;
}

static int compare_doubles(const void *a, const void *b)
{
    return (*(const double *)a > *(const double *)b) - (*(const double *)a < *(const double *)b);
}

static enum ica_status measure(struct bench *bench, size_t filter, struct ica_error *err)
{
    const struct test_clustered *collection = &bench->collection;
    const size_t n_queries = filter ? N_CHECKED : N_QUERIES;
    struct ica_vector_query query = {
        .limit = LIMIT, .threshold = -1, .among = filter ? bench->among : NULL};
    for (int64_t image = steps[filter]; filter && image <= (int64_t)collection->n_images;
         image += steps[filter]) {
        bench->among[query.n_among++] = image;
    }
    double ms[N_QUERIES] = {0};
    size_t n_found = 0;
    enum ica_status status = ICA_OK;
    for (size_t q = 0; q < n_queries && !status; q++) {
        struct ica_vector_hit hits[LIMIT];
        size_t n = 0;
        query.vector = bench->queries + q * collection->model->dim;
        double start_s = ica_now_s();
        status = bench->vectors->ops->nearest(bench->vectors, collection->id, collection->model,
                                              &query, hits, &n, err);
        ms[q] = 1000 * (ica_now_s() - start_s);
        n_found += q < N_CHECKED ? count_shared(hits, n, bench->truth[filter][q]) : 0;
    }
    qsort(ms, n_queries, sizeof *ms, compare_doubles);
    if (!status) {
        (void)printf("among %3d %% of the images: recall@%d %.3f, p50 %.1f ms, p99 %.1f ms\n",
                     (int)(100 / steps[filter]), LIMIT, (double)n_found / (N_CHECKED * LIMIT),
                     ms[n_queries / 2], ms[n_queries * 99 / 100 - 1]);
    }
    return status;
}

static enum ica_status run(struct bench *bench, struct ica_collection_store *store,
                           struct ica_sql_pool *pool, struct ica_error *err)
{
    const struct test_clustered *collection = &bench->collection;
    const atomic_bool never = false;
    bench->vectors = store->vectors;
    double start_s = ica_now_s();
    enum ica_status status = test_clustered_load(collection, store, pool, err);
    double loaded_s = ica_now_s();
    struct ica_vector_index *index = store->vectors->index;
    status = status ? status : index->ops->update(index, collection->model, &never, err);
    if (status) {
        return status;
    }
    (void)printf("%zu vectors of %zu dimensions: loaded in %.0f s, indexed in %.0f s\n",
                 collection->n_images, collection->model->dim, loaded_s - start_s,
                 ica_now_s() - loaded_s);
    (void)fflush(stdout);
    for (size_t q = 0; q < N_QUERIES; q++) {
        test_clustered_vector(collection, (int64_t)(collection->n_images + 1 + q),
                              bench->queries + q * collection->model->dim);
    }
    find_truth(bench);
    for (size_t filter = 0; filter < N_FILTERS && !status; filter++) {
        status = measure(bench, filter, err);
    }
    return status;
}

int main(int argc, char *argv[])
{
    static struct bench bench;
    static struct ica_model model = {.name = "clustered", .version = "1", .weights_sha256 = "0"};
    const size_t n_images = argc == 4 ? strtoul(argv[2], NULL, 10) : 0;
    model.dim = argc == 4 ? strtoul(argv[3], NULL, 10) : 0;
    if (n_images == 0 || model.dim == 0 || model.dim > ICA_MAX_DIM) {
        (void)fprintf(stderr, "usage: bench_vectors URL N_IMAGES DIM\n");
        return 2;
    }
    bench.collection = (struct test_clustered){"0123456789abcdef", &model, n_images};
    bench.queries = ica_array_new(N_QUERIES + 1, model.dim * sizeof(float));
    bench.among = ica_array_new(n_images, sizeof *bench.among);
    struct ica_error err = {0};
    struct ica_sql_pool *pool = NULL;
    struct ica_collection_store *store = NULL;
    enum ica_status status = bench.queries && bench.among
                                 ? ica_postgres_pool_open(&pool, argv[1], &err)
                                 : ica_error_nomem(&err, "the queries");
    status = status ? status : ica_postgres_collection_store_open(&store, pool, &err);
    status = status ? status : run(&bench, store, pool, &err);
    if (status) {
        (void)fprintf(stderr, "%s\n", err.text);
    }
    ica_collection_store_destroy(store);
    ica_pool_release(pool);
    free(bench.among);
    free(bench.queries);
    return status != ICA_OK;
}
