/* SPDX-License-Identifier: Apache-2.0 */
/* Finds similar images by SimHash, a locality-sensitive hash.
 *
 * An embedding is folded into 256 sums, and each bit of its signature says whether a sum is above
 * average. Similar images share most bits, so they lie close together in at least one of several
 * tables that are sorted by different bits (Charikar 2002). */
#include "domain/events/simhash_index.h"

#include <math.h>
#include <string.h>

#include "base/memory.h"
#include "domain/vectors/dot.h"

#define N_BITS        256
#define WORD_BITS     64
#define N_TABLES      8
#define KEY_BITS      16
#define N_KEYS        ((size_t)1 << KEY_BITS)
#define MEAN_ROWS     1024
#define PREFETCH_ROWS 16

struct ica_signature {
    uint64_t words[N_BITS / WORD_BITS];
};

/* The closest rows so far, the closest first. */
struct shortlist {
    struct ica_simhash_match *items;
    size_t n;
};

static void fold(const struct ica_cosine_distance *rows, size_t row, double sums[N_BITS])
{
    const float *values = rows->rows[row];
    double squared = rows->squared_norms[row];
    double scale = squared > 0 ? 1 / sqrt(squared) : 0;
    memset(sums, 0, N_BITS * sizeof *sums);
    for (size_t k = 0; k < rows->dim; k += N_BITS) {
        ica_add_scaled(sums, values + k, scale, ica_size_min(N_BITS, rows->dim - k));
    }
}

static void compute_signatures(struct ica_simhash_index *index)
{
    size_t n = index->rows->base.n;
    size_t n_sampled = ica_size_min(n, MEAN_ROWS);
    double means[N_BITS] = {0};
    double sums[N_BITS];
    for (size_t i = 0; i < n_sampled; i++) {
        fold(index->rows, i * n / n_sampled, sums);
        for (size_t bit = 0; bit < N_BITS; bit++) {
            means[bit] += sums[bit] / (double)n_sampled;
        }
    }
    for (size_t row = 0; row < n; row++) {
        fold(index->rows, row, sums);
        for (size_t w = 0; w < N_BITS / WORD_BITS; w++) {
            uint64_t word = 0;
            for (size_t bit = w * WORD_BITS; bit < (w + 1) * WORD_BITS; bit++) {
                word = word << 1 | (sums[bit] > means[bit]);
            }
            index->signatures[row].words[w] = word;
        }
    }
}

static size_t key_of(const struct ica_signature *signature, size_t table)
{
    size_t bit = table * KEY_BITS;
    return (size_t)(signature->words[bit / WORD_BITS] >> bit % WORD_BITS) % N_KEYS;
}

/* A counting sort; `starts` has room for N_KEYS + 1. */
static void fill_table(struct ica_simhash_index *index, size_t table, uint32_t starts[])
{
    size_t n = index->rows->base.n;
    memset(starts, 0, (N_KEYS + 1) * sizeof *starts);
    for (size_t row = 0; row < n; row++) {
        starts[key_of(&index->signatures[row], table) + 1]++;
    }
    for (size_t key = 0; key < N_KEYS; key++) {
        starts[key + 1] += starts[key];
    }
    for (size_t row = 0; row < n; row++) {
        uint32_t place = starts[key_of(&index->signatures[row], table)]++;
        index->tables[table * n + place] = (uint32_t)row;
        index->places[table * n + row] = place;
    }
}

enum ica_status ica_simhash_prepare(struct ica_simhash_index *index, struct ica_error *err)
{
    size_t n = index->rows->base.n;
    if (index->signatures) {
        return ICA_OK;
    }
    uint32_t *starts = ica_scratch_array(&index->memory, N_KEYS + 1, sizeof *starts);
    index->tables = ica_scratch_array(&index->memory, n, N_TABLES * sizeof *index->tables);
    index->places = ica_scratch_array(&index->memory, n, N_TABLES * sizeof *index->places);
    index->signatures = ica_scratch_array(&index->memory, n, sizeof *index->signatures);
    if (index->memory.failed) {
        return ica_error_nomem(err, "finding similar images");
    }
    compute_signatures(index);
    for (size_t table = 0; table < N_TABLES; table++) {
        fill_table(index, table, starts);
    }
    return ICA_OK;
}

static void offer(struct shortlist *list, struct ica_simhash_match item)
{
    if (list->n == ICA_MAX_SIMHASH_MATCHES && item.distance >= list->items[list->n - 1].distance) {
        return;
    }
    for (size_t i = 0; i < list->n; i++) {
        if (list->items[i].row == item.row) {
            return;
        }
    }
    list->n += list->n < ICA_MAX_SIMHASH_MATCHES;
    size_t place = list->n - 1;
    for (; place > 0 && list->items[place - 1].distance > item.distance; place--) {
        list->items[place] = list->items[place - 1];
    }
    list->items[place] = item;
}

static void offer_signature(struct shortlist *list, const struct ica_simhash_index *index,
                            size_t row, size_t other)
{
    int n_different = 0;
    for (size_t w = 0; w < N_BITS / WORD_BITS; w++) {
        n_different += __builtin_popcountll(index->signatures[row].words[w] ^
                                            index->signatures[other].words[w]);
    }
    offer(list, (struct ica_simhash_match){other, n_different});
}

static size_t rank_exactly(const struct ica_simhash_index *index, size_t row,
                           const struct shortlist *rough, struct ica_simhash_match out[])
{
    struct shortlist exact = {.items = out};
    for (size_t i = 0; i < rough->n; i++) {
        size_t other = rough->items[i].row;
        offer(&exact,
              (struct ica_simhash_match){other, ica_cosine_distance_pair(index->rows, row, other)});
    }
    return exact.n;
}

size_t ica_simhash_find(const struct ica_simhash_index *index, size_t row, const bool is_wanted[],
                        size_t effort, struct ica_simhash_match out[ICA_MAX_SIMHASH_MATCHES])
{
    struct ica_simhash_match items[ICA_MAX_SIMHASH_MATCHES];
    struct shortlist rough = {.items = items};
    size_t n = index->rows->base.n;
    size_t n_tables = effort >= n ? 1 : N_TABLES;
    size_t reach = effort >= n ? n : effort / N_TABLES / 2;
    for (size_t table = 0; table < n_tables; table++) {
        const uint32_t *rows = index->tables + table * n;
        size_t place = index->places[table * n + row];
        size_t end = ica_size_min(place + reach + 1, n);
        for (size_t i = place - ica_size_min(place, reach); i < end; i++) {
            __builtin_prefetch(&index->signatures[rows[ica_size_min(i + PREFETCH_ROWS, n - 1)]]);
            if (is_wanted[rows[i]]) {
                offer_signature(&rough, index, row, rows[i]);
            }
        }
    }
    return rank_exactly(index, row, &rough, out);
}

void ica_simhash_clear(struct ica_simhash_index *index)
{
    ica_scratch_clear(&index->memory);
    *index = (struct ica_simhash_index){0};
}
