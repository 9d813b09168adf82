/* SPDX-License-Identifier: Apache-2.0 */
/* Mean cosine distances to clusters. */
#include "domain/clustering/centroids.h"

#include <math.h>
#include <stdlib.h>

#include "base/memory.h"
#include "domain/clustering/block_loop.h"
#include "domain/clustering/partition.h"
#include "domain/vectors/dot.h"
#include "domain/vectors/row_packs.h"

static void add_member(struct ica_centroids *centroids, size_t row, size_t cluster)
{
    const struct ica_cosine_distance *rows = centroids->rows;
    double *sum = centroids->sums + cluster * rows->dim;
    double squared = rows->squared_norms[row];
    centroids->sizes[cluster]++;
    if (squared == 0) {
        centroids->zero_sizes[cluster]++;
        return;
    }
    ica_add_scaled(sum, rows->rows[row], 1 / sqrt(squared), rows->dim);
}

void ica_centroids_add_cluster(struct ica_centroids *centroids, size_t part, size_t cluster)
{
    size_t dim = centroids->rows->dim;
    for (size_t k = 0; k < dim; k++) {
        centroids->sums[cluster * dim + k] += centroids->sums[part * dim + k];
    }
    centroids->sizes[cluster] += centroids->sizes[part];
    centroids->zero_sizes[cluster] += centroids->zero_sizes[part];
}

enum ica_status ica_centroids_init(struct ica_centroids *centroids,
                                   const struct ica_cosine_distance *rows, const int32_t *labels,
                                   size_t n_clusters, struct ica_error *err)
{
    *centroids = (struct ica_centroids){
        .rows = rows,
        .sums = ica_array_new(n_clusters, rows->dim * sizeof *centroids->sums),
        .sizes = ica_array_new(n_clusters, sizeof *centroids->sizes),
        .zero_sizes = ica_array_new(n_clusters, sizeof *centroids->zero_sizes),
    };
    if (!centroids->sums || !centroids->sizes || !centroids->zero_sizes) {
        ica_centroids_clear(centroids);
        return ica_error_nomem(err, "cluster centres");
    }
    for (size_t i = 0; i < rows->base.n; i++) {
        if (labels[i] >= 0 && (size_t)labels[i] < n_clusters) {
            add_member(centroids, i, (size_t)labels[i]);
        }
    }
    return ICA_OK;
}

/* Sum of the distances to all members. */
static double total_distance(const struct ica_centroids *centroids, size_t row, size_t cluster)
{
    const struct ica_cosine_distance *rows = centroids->rows;
    double size = (double)centroids->sizes[cluster];
    double squared = rows->squared_norms[row];
    if (squared == 0) {
        return size - (double)centroids->zero_sizes[cluster];
    }
    const double *sum = centroids->sums + cluster * rows->dim;
    return fmax(0, size - ica_dot_mixed(sum, rows->rows[row], rows->dim) / sqrt(squared));
}

double ica_centroids_distance(const struct ica_centroids *centroids, size_t row, size_t cluster)
{
    return total_distance(centroids, row, cluster) / (double)centroids->sizes[cluster];
}

double ica_centroids_member_distance(const struct ica_centroids *centroids, size_t row,
                                     size_t cluster)
{
    size_t others = centroids->sizes[cluster] - 1;
    return others ? total_distance(centroids, row, cluster) / (double)others : 0;
}

struct search {
    const struct ica_centroids *centroids;
    const int32_t *labels;
    size_t n_candidates;
    int32_t *nearest;
    float **means; /* per candidate */
};

static int32_t nearer_neighbour(const struct search *search, size_t row)
{
    size_t label = (size_t)search->labels[row]; /* noise is beyond all candidates */
    if (label >= search->n_candidates || search->n_candidates == 1) {
        return ICA_NOISE;
    }
    bool is_next = label == 0 || (label + 1 < search->n_candidates &&
                                  ica_centroids_distance(search->centroids, row, label + 1) <
                                      ica_centroids_distance(search->centroids, row, label - 1));
    return (int32_t)(is_next ? label + 1 : label - 1);
}

/* The row's rough `products` with the means rule out all but a few candidates. */
static int32_t nearest_candidate(const struct search *search, size_t row, const float products[])
{
    const struct ica_cosine_distance *rows = search->centroids->rows;
    double square = rows->squared_norms[row];
    bool is_bounded = square >= ICA_MIN_FAST_SQUARE && square <= ICA_MAX_FAST_SQUARE;
    float highest = -HUGE_VALF;
    for (size_t c = 0; c < search->n_candidates; c++) {
        bool is_other = search->labels[row] != (int32_t)c && search->centroids->sizes[c] > 0;
        highest = is_other && products[c] > highest ? products[c] : highest;
    }
    double bar =
        is_bounded ? (double)highest - 2 * ica_product_error(rows->dim) * sqrt(square) : -HUGE_VAL;
    double best = HUGE_VAL;
    int32_t nearest = ICA_NOISE;
    for (size_t c = 0; c < search->n_candidates; c++) {
        if (search->labels[row] == (int32_t)c || (double)products[c] < bar) {
            continue;
        }
        double distance = ica_centroids_distance(search->centroids, row, c);
        if (distance < best) {
            best = distance;
            nearest = (int32_t)c;
        }
    }
    return nearest;
}

static void search_block(void *context, size_t first, size_t n_rows, struct ica_scratch *scratch)
{
    const struct search *search = context;
    const struct ica_cosine_distance *rows = search->centroids->rows;
    if (search->centroids->is_sequence) {
        for (size_t r = 0; r < n_rows; r++) {
            search->nearest[first + r] = nearer_neighbour(search, first + r);
        }
        return;
    }
    const float *products =
        ica_products(rows->rows + first, n_rows, (const float *const *)search->means,
                     search->n_candidates, rows->dim, scratch);
    for (size_t r = 0; r < n_rows && products; r++) {
        search->nearest[first + r] =
            nearest_candidate(search, first + r, products + r * search->n_candidates);
    }
}

enum ica_status ica_centroids_nearest(const struct ica_centroids *centroids, const int32_t *labels,
                                      size_t n_candidates, struct ica_work work, int32_t *nearest,
                                      struct ica_error *err)
{
    size_t n = centroids->rows->base.n;
    size_t dim = centroids->rows->dim;
    struct ica_scratch scratch = {0};
    struct search search = {
        .centroids = centroids,
        .labels = labels,
        .n_candidates = n_candidates,
        .nearest = nearest,
        .means = ica_scratch_matrix(&scratch, n_candidates, dim),
    };
    for (size_t c = 0; c < n_candidates && search.means; c++) {
        for (size_t k = 0; k < dim && centroids->sizes[c] > 0; k++) {
            search.means[c][k] =
                (float)(centroids->sums[c * dim + k] / (double)centroids->sizes[c]);
        }
    }
    const struct ica_block_loop loop = {.n_rows = n,
                                        .block_rows = ICA_PACK_ROWS,
                                        .visit = search_block,
                                        .context = &search,
                                        .first_step = n,
                                        .total_steps = n};
    enum ica_status status = search.means ? ica_block_loop_run(&loop, work, err)
                                          : ica_error_nomem(err, "cluster centres");
    ica_scratch_clear(&scratch);
    return status;
}

void ica_centroids_clear(struct ica_centroids *centroids)
{
    free(centroids->sums);
    free(centroids->sizes);
    free(centroids->zero_sizes);
    *centroids = (struct ica_centroids){0};
}
