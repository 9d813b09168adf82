/* SPDX-License-Identifier: Apache-2.0 */
/* Scores how foreign each image is: how unlike the rest of its set.
 *
 * An image's familiarity is its mean similarity to its nearest neighbours in a sample of the set.
 * It counts from the similarity of unrelated images, which differs from model to model. An image is
 * foreign if it falls well below what is usual in the set; the more uniform the set, the less it
 * has to fall.
 *
 * A sample of a large set misses rare subjects. So the suspects get a second chance: they are
 * compared with one another as well. */
#include "domain/quality/foreign.h"

#include <math.h>
#include <stdint.h>
#include <string.h>

#include "base/memory.h"
#include "base/order.h"
#include "base/scratch.h"
#include "base/top_k.h"
#include "domain/clustering/cancellation.h"
#include "domain/vectors/dot.h"

#define MIN_IMAGES   30
#define SAMPLE_SIZE  ((size_t)1000)
#define N_NEIGHBOURS 8
#define SAME_PICTURE 0.98 /* from this cosine on, an image is a copy and not a neighbour */
#define BLOCK        32   /* references between two checks for an early end */
#define BATCH        4096 /* images between cancellation checks */

/* The limit of familiarity is SLOPE * (lower quartile) - OFFSET; tuned on sets of objects and
 * clothes. */
#define SLOPE     1.3
#define OFFSET    0.34
#define MAX_LIMIT 0.3 /* for sets of nearly equal images */
#define RARE      0.1 /* at most this share of a set can be foreign */
#define MARGIN    0.1 /* the score is 0 this far above the limit, and 1 this far below */

struct reference {
    uint64_t hash; /* hash of the embedding */
    size_t row;
};

struct search {
    const float *embeddings;
    size_t dim;
    struct reference *references;
    size_t n_references;
    double *lengths;      /* per row */
    const size_t *rows;   /* the rows that the workers score */
    double enough;        /* similarity at which a search ends */
    double *similarities; /* per row */
};

static const float *row_at(const struct search *search, size_t row)
{
    return search->embeddings + row * search->dim;
}

/* FNV-1a over the floats' bits, with a final mix. */
static uint64_t hash_of(const float *row, size_t dim)
{
    uint64_t hash = UINT64_C(0xcbf29ce484222325);
    for (size_t i = 0; i < dim; i++) {
        uint32_t bits;
        memcpy(&bits, &row[i], sizeof bits);
        hash = (hash ^ bits) * UINT64_C(0x100000001b3);
    }
    return (hash ^ hash >> 32) * UINT64_C(0x9e3779b97f4a7c15);
}

static int compare_references(const void *a, const void *b)
{
    uint64_t x = ((const struct reference *)a)->hash;
    uint64_t y = ((const struct reference *)b)->hash;
    return (x > y) - (x < y);
}

/* Append up to SAMPLE_SIZE of the rows, chosen by their content. */
static void add_references(struct search *search, const size_t rows[], size_t n)
{
    struct ica_top_k top = {search->references + search->n_references, 0, SAMPLE_SIZE,
                            sizeof(struct reference), compare_references};
    for (size_t i = 0; i < n; i++) {
        ica_top_k_offer(
            &top, &(struct reference){hash_of(row_at(search, rows[i]), search->dim), rows[i]});
    }
    ica_top_k_sort(&top);
    search->n_references += top.n;
}

static double cosine_of(const struct search *search, size_t a, size_t b, double product)
{
    double lengths = search->lengths[a] * search->lengths[b];
    return lengths > 0 ? product / lengths : 0;
}

static int compare_nearest_first(const void *a, const void *b)
{
    return ICA_ORDER(*(const double *)b, *(const double *)a);
}

/* An image with too few neighbours has only copies around it, and is as familiar as can be. */
static void find_similarity(void *context, size_t i)
{
    const struct search *search = context;
    size_t row = search->rows[i];
    const float *embedding = row_at(search, row);
    double nearest[N_NEIGHBOURS];
    struct ica_top_k top = {nearest, 0, N_NEIGHBOURS, sizeof *nearest, compare_nearest_first};
    double mean = 1;
    for (size_t first = 0; first < search->n_references; first += BLOCK) {
        const struct reference *block = search->references + first;
        size_t n = ica_size_min(BLOCK, search->n_references - first);
        const float *others[BLOCK];
        double products[BLOCK];
        for (size_t k = 0; k < n; k++) {
            others[k] = row_at(search, block[k].row);
        }
        ica_dot_block_fast(others, n, &embedding, 1, search->dim, products);
        for (size_t k = 0; k < n; k++) {
            double cosine = cosine_of(search, row, block[k].row, products[k]);
            if (cosine < SAME_PICTURE) {
                ica_top_k_offer(&top, &cosine);
            }
        }
        if (top.n == N_NEIGHBOURS) {
            mean = 0;
            for (size_t k = 0; k < N_NEIGHBOURS; k++) {
                mean += nearest[k] / N_NEIGHBOURS;
            }
            if (mean >= search->enough) {
                break;
            }
        }
    }
    search->similarities[row] = mean;
}

static enum ica_status find_similarities(struct search *search, const size_t rows[], size_t n,
                                         struct ica_work work, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t first = 0; first < n && !status; first += BATCH) {
        search->rows = rows + first;
        ica_parallel_run(work.parallel, ica_size_min(BATCH, n - first), find_similarity, search);
        status = ica_clustering_look(work.monitor, 0, n, err);
    }
    return status;
}

/* The median over pairs of references, whose order is as good as random. */
static double unrelated_similarity(const struct search *search, double values[])
{
    size_t n = search->n_references;
    for (size_t i = 0; i < SAMPLE_SIZE; i++) {
        size_t a = search->references[i % n].row;
        size_t b = search->references[(i + 1 + i / n % (n - 1)) % n].row;
        values[i] =
            cosine_of(search, a, b, ica_dot(row_at(search, a), row_at(search, b), search->dim));
    }
    return ica_nth_least(values, SAMPLE_SIZE, SAMPLE_SIZE / 2);
}

/* The threshold for being foreign; both members are similarities. */
struct limit {
    double value;
    double margin; /* 0: nothing is foreign */
};

/* `rows` is scratch. */
static enum ica_status find_limit(struct search *search, size_t rows[], struct ica_work work,
                                  struct limit *limit, struct ica_error *err)
{
    double values[SAMPLE_SIZE];
    size_t n = search->n_references;
    double zero = unrelated_similarity(search, values);
    double unit = 1 - zero;
    if (zero >= SAME_PICTURE) {
        return ICA_OK;
    }
    for (size_t i = 0; i < n; i++) {
        rows[i] = search->references[i].row;
    }
    search->enough = HUGE_VAL;
    enum ica_status status = find_similarities(search, rows, n, work, err);
    for (size_t i = 0; i < n; i++) {
        values[i] = (search->similarities[rows[i]] - zero) / unit;
    }
    double familiarity = fmin(SLOPE * ica_nth_least(values, n, n / 4) - OFFSET, MAX_LIMIT);
    familiarity = fmin(familiarity, values[(size_t)(RARE * (double)n)] - MARGIN);
    *limit = (struct limit){zero + familiarity * unit, MARGIN * unit};
    return status;
}

static enum ica_status rate(struct search *search, struct limit limit, size_t rows[], size_t n,
                            struct ica_work work, struct ica_error *err)
{
    search->enough = limit.value + limit.margin;
    for (size_t i = 0; i < n; i++) {
        rows[i] = i;
    }
    enum ica_status status = find_similarities(search, rows, n, work, err);
    if (status || n <= SAMPLE_SIZE) {
        return status;
    }
    uint64_t last_sampled = search->references[SAMPLE_SIZE - 1].hash;
    size_t n_suspects = 0;
    size_t n_sampled = 0; /* suspects that are already references; they go to the front */
    for (size_t row = 0; row < n; row++) {
        if (search->similarities[row] <= limit.value) {
            rows[n_suspects++] = row;
            if (hash_of(row_at(search, row), search->dim) <= last_sampled) {
                rows[n_suspects - 1] = rows[n_sampled];
                rows[n_sampled++] = row;
            }
        }
    }
    add_references(search, rows + n_sampled, n_suspects - n_sampled);
    return find_similarities(search, rows, n_suspects, work, err);
}

enum ica_status ica_foreign_scores(const float *embeddings, size_t n, size_t dim,
                                   struct ica_work work, double scores[], struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    struct limit limit = {0};
    struct search search = {
        .embeddings = embeddings,
        .dim = dim,
        .references = ica_scratch_array(&scratch, 2 * SAMPLE_SIZE, sizeof *search.references),
        .lengths = ica_scratch_array(&scratch, n, sizeof *search.lengths),
        .similarities = scores,
    };
    size_t *rows = ica_scratch_array(&scratch, n, sizeof *rows);
    enum ica_status status = scratch.failed ? ica_error_nomem(err, "foreign images") : ICA_OK;
    if (!status && n >= MIN_IMAGES) {
        for (size_t i = 0; i < n; i++) {
            rows[i] = i;
            search.lengths[i] = sqrt(ica_dot(row_at(&search, i), row_at(&search, i), dim));
        }
        add_references(&search, rows, n);
        status = find_limit(&search, rows, work, &limit, err);
    }
    if (!status && limit.margin > 0) {
        status = rate(&search, limit, rows, n, work, err);
    }
    for (size_t i = 0; i < n; i++) {
        scores[i] = limit.margin > 0
                        ? fmin(fmax(0.5 + (limit.value - scores[i]) / (2 * limit.margin), 0), 1)
                        : 0;
    }
    ica_scratch_clear(&scratch);
    return status;
}
