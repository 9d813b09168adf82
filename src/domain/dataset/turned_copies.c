/* SPDX-License-Identifier: Apache-2.0 */
/* A grid of mean brightnesses finds each picture's one likeliest original and how it is turned. The
 * test for near-duplicates then judges that pair, so the slow part grows only with the images. */
#include "domain/dataset/turned_copies.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/order.h"
#include "domain/image/same_picture.h"

#define SIDE     ICA_MINIATURE_COLOURS
#define N_CELLS  (SIDE * SIDE)
#define MIRRORED 1 /* near-duplicates include this and the upright one */

/* What resizing and encoding again may change. */
#define MAX_MEAN_GAP   2
#define MAX_CELL_GAP   4
#define MAX_COLOUR_GAP 3

struct outline {
    size_t image;
    int split;
    bool is_grey;
    float mean;
    float cells[N_CELLS];
    const struct ica_miniature *miniature;
};

static bool draw_outline(const struct ica_miniature *miniature, struct outline *out)
{
    struct ica_miniature loaded;
    if (miniature->width < SIDE || miniature->height < SIDE || miniature->duration_ms ||
        !ica_miniature_load(miniature, &loaded)) {
        return false;
    }
    int sums[N_CELLS] = {0};
    int counts[N_CELLS] = {0};
    for (int y = 0; y < loaded.height; y++) {
        int row = (2 * y + 1) * SIDE / (2 * loaded.height);
        for (int x = 0; x < loaded.width; x++) {
            int cell = row * SIDE + (2 * x + 1) * SIDE / (2 * loaded.width);
            sums[cell] += loaded.samples[y * loaded.width + x];
            counts[cell]++;
        }
    }
    ica_miniature_clear(&loaded);
    *out =
        (struct outline){.is_grey = ica_miniature_chroma(miniature) == 0, .miniature = miniature};
    for (int cell = 0; cell < N_CELLS; cell++) {
        out->cells[cell] = counts[cell] ? (float)sums[cell] / (float)counts[cell] : 0;
        out->mean += out->cells[cell] / N_CELLS;
    }
    return true;
}

/* How far `b`, turned, is from `a`; infinity if it is another picture or has other colours. */
static float gap_between(const struct outline *a, const struct outline *b, unsigned orientation)
{
    float sum = 0;
    for (int cell = 0; cell < N_CELLS; cell++) {
        int other = ica_turned_index(cell % SIDE, cell / SIDE, SIDE, SIDE, orientation);
        float gap = fabsf(a->cells[cell] - b->cells[other]);
        if (gap > MAX_CELL_GAP) {
            return INFINITY;
        }
        for (int plane = 0; plane < 2 && !a->is_grey && !b->is_grey; plane++) {
            if (abs(a->miniature->colours[plane][cell / SIDE][cell % SIDE] -
                    b->miniature->colours[plane][other / SIDE][other % SIDE]) > MAX_COLOUR_GAP) {
                return INFINITY;
            }
        }
        sum += gap;
    }
    return sum;
}

static bool is_turned_copy(const struct ica_miniature *a, const struct ica_miniature *b,
                           unsigned orientation)
{
    int width = orientation & ICA_TURN_SWAPS ? b->height : b->width;
    int height = orientation & ICA_TURN_SWAPS ? b->width : b->height;
    struct ica_miniature loaded = {0};
    struct ica_miniature turned = {0};
    struct ica_pixels pixels = {0};
    bool is_copy =
        ica_miniature_load(b, &loaded) &&
        !ica_pixels_init(&pixels, (uint32_t)width, (uint32_t)height, ICA_PIXELS_RGB, NULL);
    for (int i = 0; i < width * height && is_copy; i++) {
        memset(pixels.samples + (size_t)i * ICA_PIXELS_RGB,
               loaded.samples[ica_turned_index(i % width, i / width, width, height, orientation)],
               ICA_PIXELS_RGB);
    }
    is_copy = is_copy && !ica_miniature_make(&turned, &pixels, NULL);
    memcpy(turned.colours, a->colours, sizeof turned.colours); /* they were compared already */
    is_copy = is_copy && ica_same_picture(a, &turned);
    ica_miniature_clear(&loaded);
    ica_miniature_clear(&turned);
    ica_pixels_clear(&pixels);
    return is_copy;
}

/* `others` begin with the first whose mean may be near enough. */
static size_t find_copy(const struct outline *self, const struct outline others[], size_t n)
{
    const struct outline *best = NULL;
    unsigned best_orientation = 0;
    float least = INFINITY;
    for (size_t i = 0; i < n && others[i].mean <= self->mean + MAX_MEAN_GAP; i++) {
        unsigned first = self->is_grey == others[i].is_grey ? MIRRORED + 1 : 0;
        for (unsigned turn = first; turn < ICA_N_TURNS && others[i].split != self->split; turn++) {
            float gap = gap_between(self, &others[i], turn);
            if (gap < least) {
                least = gap;
                best = &others[i];
                best_orientation = turn;
            }
        }
    }
    return best && is_turned_copy(self->miniature, best->miniature, best_orientation) ? best->image
                                                                                      : SIZE_MAX;
}

static int by_mean(const void *a, const void *b)
{
    const struct outline *x = a;
    const struct outline *y = b;
    int order = ICA_ORDER(x->mean, y->mean);
    return order ? order : ICA_ORDER(x->image, y->image);
}

enum ica_status ica_turned_copies_find(const struct ica_miniature miniatures[], const int splits[],
                                       size_t n, const struct ica_monitor *monitor, size_t out[],
                                       struct ica_error *err)
{
    struct outline *outlines = ica_array_new(n, sizeof *outlines);
    if (!outlines) {
        return ica_error_nomem(err, "the search for leaks");
    }
    size_t n_outlines = 0;
    bool goes_on = true;
    for (size_t i = 0; i < n && goes_on; i++) {
        out[i] = SIZE_MAX;
        if (draw_outline(&miniatures[i], &outlines[n_outlines])) {
            outlines[n_outlines].image = i;
            outlines[n_outlines++].split = splits[i];
        }
        goes_on = ica_monitor_step(monitor, "comparing", i, 2 * n);
    }
    qsort(outlines, n_outlines, sizeof *outlines, by_mean);
    for (size_t i = 0, first = 0; i < n_outlines && goes_on; i++) {
        while (outlines[first].mean < outlines[i].mean - MAX_MEAN_GAP) {
            first++;
        }
        out[outlines[i].image] = find_copy(&outlines[i], outlines + first, n_outlines - first);
        goes_on = ica_monitor_step(monitor, "comparing", n + i, 2 * n);
    }
    free(outlines);
    return goes_on ? ICA_OK : ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
}
