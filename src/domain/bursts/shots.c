/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/bursts/shots.h"

#include <string.h>

#include "base/order.h"
#include "base/text.h"
#include "domain/best_copy.h"
#include "domain/bursts/frames.h"
#include "domain/clustering/disjoint_sets.h"
#include "domain/clustering/index_sort.h"
#include "domain/image/photo_name.h"

#define NEIGHBOURS 32 /* files that each is compared with, in each order */
#define UNDATED    INT64_MIN

struct file {
    const struct ica_collection_image *image;
    int64_t clock_s;
    uint64_t pixels;
    int32_t set;
    bool is_raw;
    bool is_edit;
};

/* ---- The rule. In doubt files are different shots, since a gallery drops all but one. ---- */

static bool may_be_one_shot(const struct file *a, const struct file *b)
{
    return (a->clock_s == b->clock_s || a->clock_s == UNDATED || b->clock_s == UNDATED) &&
           a->image->info.duration_ms == b->image->info.duration_ms;
}

static bool are_identical(const struct file *a, const struct file *b)
{
    return *a->image->sha256 && strcmp(a->image->sha256, b->image->sha256) == 0;
}

/* Names such as IMG_0001 recur, so they count only within one folder or for one camera. */
static bool are_versions(const struct file *a, const struct file *b)
{
    const char *x = a->image->path;
    const char *y = b->image->path;
    const char *camera = a->image->info.facts.camera;
    const bool is_same_second = a->clock_s != UNDATED && a->clock_s == b->clock_s;
    if (!may_be_one_shot(a, b) || !(is_same_second || a->is_raw != b->is_raw) ||
        !ica_photo_names_are_versions(x, y) ||
        ica_photo_name_is_back(x) != ica_photo_name_is_back(y)) {
        return false;
    }
    const size_t folder = (size_t)(ica_path_name(x) - x);
    return (strncmp(x, y, folder) == 0 && !strchr(y + folder, '/')) ||
           (is_same_second && *camera && strcmp(camera, b->image->info.facts.camera) == 0);
}

/* Near-duplicates of one size may also be frames of a burst, or pages of a form. */
static bool are_copies(const struct file *a, const struct file *b)
{
    const char *x = a->image->path;
    const char *y = b->image->path;
    return a->set == b->set && may_be_one_shot(a, b) &&
           (a->pixels != b->pixels || a->clock_s != b->clock_s ||
            ica_photo_names_are_versions(x, y) || ica_has_simpler_name(x, y) ||
            ica_has_simpler_name(y, x));
}

/* An edit comes first, as it may have removed something private. */
static int by_merit(const void *context, size_t a, size_t b)
{
    const struct file *files = context;
    int order = files[b].is_edit - files[a].is_edit;
    order = order ? order : files[a].is_raw - files[b].is_raw;
    order = order ? order : ICA_ORDER(files[b].pixels, files[a].pixels);
    order = order ? order : ICA_ORDER(files[b].clock_s, files[a].clock_s);
    return order ? order : ICA_ORDER(a, b);
}

/* ---- Orders that bring the files of a shot together ---- */

static int by_hash(const void *context, size_t a, size_t b)
{
    const struct file *files = context;
    return strcmp(files[a].image->sha256, files[b].image->sha256);
}

static int by_path(const void *context, size_t a, size_t b)
{
    const struct file *files = context;
    return strcmp(files[a].image->path, files[b].image->path);
}

static int by_clock(const void *context, size_t a, size_t b)
{
    const struct file *files = context;
    return ICA_ORDER(files[a].clock_s, files[b].clock_s);
}

/* Originals come first, so that a copy that resembles two of them joins only one. */
static int by_set(const void *context, size_t a, size_t b)
{
    const struct file *files = context;
    int order = ICA_ORDER(files[a].set, files[b].set);
    order = order ? order : by_clock(files, b, a);
    return order ? order : ICA_ORDER(files[b].pixels, files[a].pixels);
}

struct finder {
    struct file *files;
    size_t *parents; /* a forest, whose roots are the best files of their shots */
    size_t *order;
};

/* Sort the first `n` of the order, and join each to the nearest earlier file that matches. */
static bool join(const struct finder *f, size_t n, ica_index_compare *compare,
                 bool (*match)(const struct file *a, const struct file *b))
{
    const bool is_sorted = ica_index_sort(f->order, n, compare, f->files);
    for (size_t i = 0; i < n && is_sorted; i++) {
        for (size_t k = i; k-- > 0 && i - k <= NEIGHBOURS;) {
            const size_t a = ica_forest_root(f->parents, f->order[k]);
            const size_t b = ica_forest_root(f->parents, f->order[i]);
            if (a != b && match(&f->files[f->order[k]], &f->files[f->order[i]])) {
                f->parents[a] = f->parents[b] = by_merit(f->files, a, b) < 0 ? a : b;
                break;
            }
        }
    }
    return is_sorted;
}

static bool join_all(const struct finder *f, size_t n)
{
    ica_index_fill(f->parents, n);
    ica_index_fill(f->order, n);
    if (!join(f, n, by_hash, are_identical) || !join(f, n, by_path, are_versions) ||
        !join(f, n, by_clock, are_versions)) {
        return false;
    }
    /* One file per shot, or a frame's raw file would pass for a copy of the next frame's JPEG. */
    size_t n_alike = 0;
    for (size_t i = 0; i < n; i++) {
        struct file *best = &f->files[ica_forest_root(f->parents, i)];
        best->set = best->set < 0 ? f->files[i].set : best->set;
    }
    for (size_t i = 0; i < n; i++) {
        f->order[n_alike] = i;
        n_alike += f->parents[i] == i && f->files[i].set >= 0;
    }
    return join(f, n_alike, by_set, are_copies);
}

struct ica_shot_file *ica_shots_find(const struct ica_collection_image images[],
                                     const int32_t sets[], size_t n, struct ica_scratch *memory)
{
    const struct finder f = {ica_scratch_array(memory, n, sizeof *f.files),
                             ica_scratch_array(memory, n, sizeof *f.parents),
                             ica_scratch_array(memory, n, sizeof *f.order)};
    struct ica_shot_file *shots = ica_scratch_array(memory, n, sizeof *shots);
    bool *has_hidden = ica_scratch_array(memory, n, sizeof *has_hidden);
    if (!f.files || !f.parents || !f.order || !shots || !has_hidden) {
        return NULL;
    }
    for (size_t i = 0; i < n; i++) {
        const struct ica_image_info *info = &images[i].info;
        int64_t clock_s = 0;
        f.files[i] = (struct file){.image = &images[i],
                                   .clock_s = ica_frame_clock(info, &clock_s) ? clock_s : UNDATED,
                                   .pixels = (uint64_t)info->width * info->height,
                                   .set = sets[i],
                                   .is_raw = info->format && strcmp(info->format, "raw") == 0,
                                   .is_edit = ica_photo_name_is_edit(images[i].path)};
    }
    const bool is_joined = join_all(&f, n);
    ica_index_fill(f.order, n);
    if (!is_joined || !ica_index_sort(f.order, n, by_merit, f.files)) {
        return NULL;
    }
    for (size_t i = 0; i < n; i++) {
        shots[i] = (struct ica_shot_file){.first = ica_forest_root(f.parents, i), .next = SIZE_MAX};
        has_hidden[shots[i].first] |= images[i].is_hidden;
    }
    for (size_t k = n; k-- > 0;) {
        const size_t i = f.order[k];
        const size_t first = shots[i].first;
        shots[i].is_hidden_twin = has_hidden[first] && !images[i].is_hidden;
        if (i != first) {
            shots[i].next = shots[first].next;
            shots[first].next = i;
        }
    }
    return shots;
}
