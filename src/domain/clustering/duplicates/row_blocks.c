/* SPDX-License-Identifier: Apache-2.0 */
/* The leaves of a k-d tree (Bentley 1975). O(n log^2 n) time, O(n) memory. */
#include "domain/clustering/duplicates/row_blocks.h"

#include <math.h>
#include <stdint.h>
#include <stdlib.h>

#include "base/memory.h"
#include "domain/clustering/cancellation.h"
#include "domain/clustering/index_sort.h"

#define WIDTH ICA_SKETCH_MIN_AXES

struct divider {
    struct ica_row_blocks *blocks;
    const struct ica_sketch *sketch;
    const struct ica_monitor *monitor;
    size_t n_rows;
};

static struct ica_row_box bounding_box(const struct divider *d, size_t begin, size_t end)
{
    struct ica_row_box box;
    for (size_t k = 0; k < WIDTH; k++) {
        box.low[k] = HUGE_VALF;
        box.high[k] = -HUGE_VALF;
    }
    for (size_t i = begin; i < end; i++) {
        const float *sketch = d->sketch->values + d->blocks->points[i] * d->sketch->width;
        for (size_t k = 0; k < WIDTH; k++) {
            box.low[k] = sketch[k] < box.low[k] ? sketch[k] : box.low[k];
            box.high[k] = sketch[k] > box.high[k] ? sketch[k] : box.high[k];
        }
    }
    return box;
}

struct column {
    const float *values;
    size_t stride;
};

static int compare_column(const void *context, size_t a, size_t b)
{
    const struct column *column = context;
    float x = column->values[a * column->stride];
    float y = column->values[b * column->stride];
    return (x > y) - (x < y);
}

/* The first of equally wide columns wins. */
static size_t widest_column(const struct ica_row_box *box)
{
    size_t widest = 0;
    for (size_t k = 1; k < WIDTH; k++) {
        if (box->high[k] - box->low[k] > box->high[widest] - box->low[widest]) {
            widest = k;
        }
    }
    return widest;
}

/* Divide the points from `begin` on; as they halve, the depth is logarithmic. */
static enum ica_status divide(struct divider *d, size_t begin, size_t end, struct ica_error *err)
{
    struct ica_row_blocks *blocks = d->blocks;
    struct ica_row_box box = bounding_box(d, begin, end);
    if (end - begin <= ICA_ROW_BLOCK) {
        blocks->boxes[blocks->n_blocks] = box;
        blocks->begins[blocks->n_blocks++] = begin;
        return ICA_OK;
    }
    const struct column column = {d->sketch->values + widest_column(&box), d->sketch->width};
    if (!ica_index_sort(blocks->points + begin, end - begin, compare_column, &column)) {
        return ica_error_nomem(err, "dividing images");
    }
    size_t middle = begin + ica_pack_count(end - begin) / 2 * ICA_ROW_BLOCK;
    enum ica_status status = ica_clustering_look(d->monitor, d->n_rows, d->n_rows, err);
    status = status ? status : divide(d, begin, middle, err);
    return status ? status : divide(d, middle, end, err);
}

static enum ica_status pack(struct ica_row_blocks *blocks, const struct ica_sketch *sketch,
                            struct ica_error *err)
{
    blocks->packs = ica_row_packs_new(blocks->n_blocks, sketch->width, &blocks->memory);
    if (blocks->memory.failed) {
        return ica_error_nomem(err, "dividing images");
    }
    for (size_t i = 0; i < blocks->begins[blocks->n_blocks]; i++) {
        float *to = ica_row_packs_at(&blocks->packs, i / ICA_ROW_BLOCK) + i % ICA_ROW_BLOCK;
        for (size_t k = 0; k < sketch->width; k++) {
            to[k * ICA_PACK_ROWS] = sketch->values[blocks->points[i] * sketch->width + k];
        }
    }
    return ICA_OK;
}

enum ica_status ica_row_blocks_init(struct ica_row_blocks *blocks, const struct ica_sketch *sketch,
                                    const uint32_t members[], size_t n,
                                    const struct ica_monitor *monitor, size_t n_rows,
                                    struct ica_error *err)
{
    size_t n_blocks = ica_pack_count(n);
    *blocks = (struct ica_row_blocks){
        .points = ica_array_new(n, sizeof *blocks->points),
        .begins = ica_array_new(n_blocks + 1, sizeof *blocks->begins),
        .error = sketch->error,
        .boxes = ica_array_new(n_blocks, sizeof *blocks->boxes),
    };
    struct divider divider = {
        .blocks = blocks,
        .sketch = sketch,
        .monitor = monitor,
        .n_rows = n_rows,
    };
    enum ica_status status;
    if (!blocks->points || !blocks->begins || !blocks->boxes) {
        status = ica_error_nomem(err, "dividing images");
    } else {
        for (size_t i = 0; i < n; i++) {
            blocks->points[i] = members ? members[i] : i;
        }
        status = divide(&divider, 0, n, err);
        blocks->begins[blocks->n_blocks] = n;
    }
    status = status ? status : pack(blocks, sketch, err);
    if (status) {
        ica_row_blocks_clear(blocks);
    }
    return status;
}

/* The squared length between unit rows is twice their cosine distance. */
bool ica_row_blocks_near(const struct ica_row_blocks *blocks, size_t a, size_t b, double threshold)
{
    const struct ica_row_box *x = blocks->boxes + a;
    const struct ica_row_box *y = blocks->boxes + b;
    double length = sqrt(2 * threshold) + 2 * blocks->error;
    const float most = (float)(length * length);
    float sum = 0;
    for (size_t k = 0; k < WIDTH && sum <= most; k++) {
        float gap = fmaxf(0, fmaxf(x->low[k] - y->high[k], y->low[k] - x->high[k]));
        sum += gap * gap;
    }
    return sum <= most;
}

void ica_row_blocks_clear(struct ica_row_blocks *blocks)
{
    free(blocks->points);
    free(blocks->begins);
    ica_scratch_clear(&blocks->memory);
    free(blocks->boxes);
    *blocks = (struct ica_row_blocks){0};
}
