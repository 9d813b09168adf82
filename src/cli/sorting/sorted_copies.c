/* SPDX-License-Identifier: Apache-2.0 */
/* Only files whose size occurs on both sides are hashed. Names and dates prove nothing: scans share
 * them, and tools that edit metadata keep them. */
#include "cli/sorting/sorted_copies.h"

#include <stdlib.h>
#include <string.h>

#include "base/hash_cache.h"
#include "base/memory.h"
#include "base/order.h"
#include "base/text.h"
#include "cli/interrupt.h"
#include "exports/confined_path.h"

#define MAX_COMPARED 100 /* identical images, of which one may have an input's related files */

struct candidate {
    const struct ica_found *file;
    bool is_input;
    char sha256[ICA_SHA256_TEXT_SIZE]; /* "" unless it was read */
};

struct matching {
    struct ica_sorted_copies *out;
    const char *path;
    const struct ica_found *sorted;
    const struct ica_found *inputs;
    bool wants_links;
    struct ica_feature_cache *cache;  /* may be NULL */
    struct ica_companions companions; /* the related files of the input images */
};

/* A repeated command would otherwise read all its images and their copies again. False if the file
 * cannot be read. */
static bool hash_file(struct ica_feature_cache *cache, const char *path,
                      char out[ICA_SHA256_TEXT_SIZE])
{
    const struct ica_file_stamp stamp = ica_file_stamp(path);
    struct ica_feature_key key = {0};
    struct ica_sha256 hash;
    ica_sha256_init(&hash);
    ica_sha256_add(&hash, &stamp, sizeof stamp);
    ica_sha256_add(&hash, path, strlen(path));
    ica_sha256_text(&hash, key.text);
    if (cache && cache->ops->find_hash(cache, &key, out)) {
        return true;
    }
    bool is_lasting = cache && ica_change_time_settles(stamp.ctime_ns);
    if (ica_file_hash(path, out, NULL)) {
        return false;
    }
    if (is_lasting) {
        cache->ops->keep_hash(cache, &key, out);
    }
    return true;
}

/* ---- Related files ---- */

static void drop_gaps(struct ica_sorted_copies *self, size_t n_kept)
{
    for (; self->n_gaps > n_kept; self->n_gaps--) {
        free(self->gaps[self->n_gaps - 1].source);
        free(self->gaps[self->n_gaps - 1].target);
    }
}

/* A sorted folder may hold links from --link-to, or lead elsewhere through a linked folder. */
static bool may_stand_for_input(const struct matching *self, const char *path)
{
    return self->wants_links || (!ica_path_is_link(path) && ica_path_is_within(path, self->path));
}

static bool has_same_bytes(const struct matching *self, const char *input, const char *sorted)
{
    char hashes[2][ICA_SHA256_TEXT_SIZE];
    return may_stand_for_input(self, sorted) && hash_file(self->cache, input, hashes[0]) &&
           hash_file(self->cache, sorted, hashes[1]) && strcmp(hashes[0], hashes[1]) == 0;
}

/* Add a gap for each related file of the set that the sorted image `copy` lacks. */
static enum ica_status add_gaps(const struct matching *self, const struct ica_photo_set *set,
                                const char *copy, struct ica_error *err)
{
    struct ica_sorted_copies *out = self->out;
    for (size_t i = 1; i < set->n; i++) {
        char *target = ica_companion_path(set, i, copy);
        if (target && has_same_bytes(self, set->paths[i], target)) {
            free(target);
            continue;
        }
        char *source = ica_text_copy(set->paths[i]);
        if (!source || !target || !ICA_RESERVE(out->gaps, out->capacity, out->n_gaps + 1)) {
            free(source);
            free(target);
            return ica_error_nomem(err, "the list of files");
        }
        out->gaps[out->n_gaps++] =
            (struct ica_related_gap){source, target, ica_path_exists(target)};
    }
    return ICA_OK;
}

/* ---- Images ---- */

static enum ica_status refuse_link(const char *link, const char *input, struct ica_error *err)
{
    return ica_error_set(err, ICA_EINVALID,
                         "%.180s only links to %.180s. Choose another folder for the files "
                         "themselves, or delete the links.",
                         link, input);
}

/* Among the `n` identical sorted images, choose the one that lacks the fewest related files. */
static enum ica_status match_input(const struct matching *self, const struct ica_found *input,
                                   const struct candidate same[], size_t n, struct ica_error *err)
{
    struct ica_sorted_copies *out = self->out;
    const struct ica_photo_set set = ica_related_files_of(&self->companions, input->path);
    const size_t n_before = out->n_gaps;
    const struct ica_found *best = NULL;
    size_t fewest = SIZE_MAX;
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < n && i < MAX_COMPARED && fewest > 0 && !status; i++) {
        const struct ica_found *copy = same[i].file;
        if (!may_stand_for_input(self, copy->path)) {
            status =
                copy->inode == input->inode ? refuse_link(copy->path, input->path, err) : ICA_OK;
            continue;
        }
        status = add_gaps(self, &set, copy->path, err);
        if (out->n_gaps - n_before < fewest) {
            fewest = out->n_gaps - n_before;
            best = copy;
        }
        drop_gaps(out, n_before);
    }
    if (status || !best) {
        return status;
    }
    out->copies[input - self->inputs] = (size_t)(best - self->sorted);
    out->presences[input - self->inputs] = fewest == 0 ? ICA_IS_THERE : ICA_LACKS_RELATED_FILES;
    return fewest == 0 ? ICA_OK : add_gaps(self, &set, best->path, err);
}

/* Of equal files, the sorted ones come first. */
static int by_content(const void *a, const void *b)
{
    const struct candidate *x = a;
    const struct candidate *y = b;
    int order = ICA_ORDER(x->file->size_bytes, y->file->size_bytes);
    order = order ? order : strcmp(x->sha256, y->sha256);
    order = order ? order : x->is_input - y->is_input;
    return order ? order : strcmp(x->file->path, y->file->path);
}

static enum ica_status match_same_size(const struct matching *self, struct candidate files[],
                                       size_t n, struct ica_error *err)
{
    for (size_t i = 0; i < n; i++) {
        if (ica_interrupted()) {
            return ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.");
        }
        if (!hash_file(self->cache, files[i].file->path, files[i].sha256)) {
            *files[i].sha256 = 0;
        }
    }
    qsort(files, n, sizeof *files, by_content);
    enum ica_status status = ICA_OK;
    for (size_t i = 0, first = 0, n_sorted = 0; i < n && !status; i++) {
        if (strcmp(files[first].sha256, files[i].sha256) != 0) {
            first = i;
            n_sorted = 0;
        }
        n_sorted += !files[i].is_input;
        if (files[i].is_input && n_sorted > 0 && *files[i].sha256) {
            status = match_input(self, files[i].file, files + first, n_sorted, err);
        }
    }
    return status;
}

static enum ica_status match(const struct matching *self, struct candidate files[], size_t n,
                             struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    qsort(files, n, sizeof *files, by_content);
    for (size_t first = 0, end = 0; first < n && !status; first = end) {
        uint64_t size = files[first].file->size_bytes;
        while (end < n && files[end].file->size_bytes == size) {
            end++;
        }
        if (size > 0 && !files[first].is_input && files[end - 1].is_input) {
            status = match_same_size(self, files + first, end - first, err);
        }
    }
    return status;
}

enum ica_status ica_sorted_copies_find(struct ica_sorted_copies *self, const char *path,
                                       const struct ica_sorted_files *sorted,
                                       const struct ica_feed *feed, const struct ica_engine *engine,
                                       struct ica_error *err)
{
    const struct ica_found_list *inputs = &feed->found;
    struct matching matching = {self,
                                path,
                                sorted->found.items,
                                inputs->items,
                                .wants_links = *feed->settings->link_to,
                                .cache = engine->features};
    struct ica_scratch memory = {0};
    struct candidate *files =
        ica_scratch_array(&memory, sorted->found.n_items + inputs->n_items, sizeof *files);
    const char **images = ica_scratch_array(&memory, inputs->n_items, sizeof *images);
    self->copies = ica_scratch_array(&self->memory, inputs->n_items, sizeof *self->copies);
    self->presences = ica_scratch_array(&self->memory, inputs->n_items, sizeof *self->presences);
    if (memory.failed || self->memory.failed) {
        ica_scratch_clear(&memory);
        return ica_error_nomem(err, "the list of files");
    }
    size_t n = 0;
    for (size_t i = 0; i < inputs->n_items; i++) {
        self->copies[i] = ICA_NO_COPY;
        if (ica_feed_takes(feed, engine, &inputs->items[i])) {
            images[n] = inputs->items[i].path;
            files[n++] = (struct candidate){&inputs->items[i], .is_input = true};
        }
    }
    enum ica_status status = ica_companions_find(&matching.companions, images, n, err);
    for (size_t i = 0; i < sorted->found.n_items; i++) {
        if (sorted->folder_of[i] != ICA_IN_AN_INPUT) {
            files[n++] = (struct candidate){.file = &sorted->found.items[i]};
        }
    }
    status = status ? status : match(&matching, files, n, err);
    ica_companions_clear(&matching.companions);
    ica_scratch_clear(&memory);
    return status;
}

void ica_sorted_copies_clear(struct ica_sorted_copies *self)
{
    drop_gaps(self, 0);
    free(self->gaps);
    ica_scratch_clear(&self->memory);
    *self = (struct ica_sorted_copies){0};
}
