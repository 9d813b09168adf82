/* SPDX-License-Identifier: Apache-2.0 */
/* Computes the attractive weights of t-SNE from nearest neighbours.
 *
 * Affinities are a Gaussian of the distance between unit vectors, whose square is twice the cosine
 * distance. Bisection finds the width that gives the target perplexity (van der Maaten, Hinton
 * 2008). */
#include "domain/map/attraction.h"

#include <math.h>
#include <stdlib.h>

#include "base/memory.h"

#define PERPLEXITY      13 /* smaller sets use less */
#define BISECTION_STEPS 40
#define BLOCK           256

struct weighing {
    const struct ica_neighbour_lists *lists;
    float *weights; /* n x k */
};

/* Weights for one steepness; returns their entropy. */
static double weigh(const struct ica_neighbour *list, size_t k, double steepness, double *weights)
{
    double sum = 0;
    double mean = 0;
    for (size_t j = 0; j < k; j++) {
        bool exists = list[j].row != ICA_NO_NEIGHBOUR;
        double excess = exists ? list[j].distance - list[0].distance : 0;
        weights[j] = exists ? exp(-steepness * excess) : 0;
        sum += weights[j];
        mean += weights[j] * steepness * excess;
    }
    for (size_t j = 0; j < k && sum > 0; j++) {
        weights[j] /= sum;
    }
    return sum > 0 ? log(sum) + mean / sum : 0; /* without a neighbour, all is 0 */
}

void ica_attraction_weigh(const struct ica_neighbour *list, size_t k, size_t n, double *weights)
{
    double wanted = log(fmin(PERPLEXITY, 1 + (double)n / 3));
    double low = 0;
    double high = 1;
    while (high < 1e12 && weigh(list, k, high, weights) > wanted) {
        low = high;
        high *= 4;
    }
    for (size_t i = 0; i < BISECTION_STEPS && high - low > 1e-3 * high; i++) {
        double middle = (low + high) / 2;
        if (weigh(list, k, middle, weights) > wanted) {
            low = middle;
        } else {
            high = middle;
        }
    }
}

static void weigh_block(void *context, size_t block)
{
    const struct weighing *weighing = context;
    const struct ica_neighbour_lists *lists = weighing->lists;
    double weights[ICA_MAP_NEIGHBOURS] = {0};
    size_t end = ica_size_min(lists->n, (block + 1) * BLOCK);
    for (size_t row = block * BLOCK; row < end; row++) {
        ica_attraction_weigh(ica_neighbours_of(lists, row), lists->k, lists->n, weights);
        for (size_t j = 0; j < lists->k; j++) {
            weighing->weights[row * lists->k + j] = (float)(weights[j] / 2 / (double)lists->n);
        }
    }
}

/* Symmetrise: store each edge for both of its rows. */
static void connect(struct ica_attraction *attraction, const struct weighing *weighing)
{
    const struct ica_neighbour_lists *lists = weighing->lists;
    size_t *ends = attraction->starts + 1; /* each row's write offset, which finishes at its end */
    for (size_t i = 0; i < lists->n * lists->k; i++) {
        if (weighing->weights[i] > 0) {
            ends[i / lists->k + 1]++;
            ends[lists->items[i].row + 1]++;
        }
    }
    for (size_t row = 0; row < lists->n; row++) {
        ends[row + 1] += ends[row];
    }
    for (size_t i = 0; i < lists->n * lists->k; i++) {
        if (weighing->weights[i] > 0) {
            uint32_t row = (uint32_t)(i / lists->k);
            uint32_t other = lists->items[i].row;
            float weight = weighing->weights[i];
            attraction->pulls[ends[row]++] = (struct ica_pull){.row = other, .weight = weight};
            attraction->pulls[ends[other]++] = (struct ica_pull){.row = row, .weight = weight};
        }
    }
}

enum ica_status ica_attraction_init(struct ica_attraction *attraction,
                                    const struct ica_neighbour_lists *lists,
                                    struct ica_parallel *parallel, struct ica_error *err)
{
    struct weighing weighing = {
        .lists = lists,
        .weights = ica_array_new(lists->n, lists->k * sizeof *weighing.weights),
    };
    *attraction = (struct ica_attraction){
        .n = lists->n,
        .starts = ica_array_new(lists->n + 2, sizeof *attraction->starts),
        .pulls = ica_array_new(lists->n, 2 * lists->k * sizeof *attraction->pulls),
    };
    enum ica_status status = ICA_OK;
    if (weighing.weights && attraction->starts && attraction->pulls) {
        ica_parallel_run(parallel, (lists->n + BLOCK - 1) / BLOCK, weigh_block, &weighing);
        connect(attraction, &weighing);
    } else {
        ica_attraction_clear(attraction);
        status = ica_error_nomem(err, "the neighbours of a map");
    }
    free(weighing.weights);
    return status;
}

void ica_attraction_clear(struct ica_attraction *attraction)
{
    free(attraction->starts);
    free(attraction->pulls);
    *attraction = (struct ica_attraction){0};
}
