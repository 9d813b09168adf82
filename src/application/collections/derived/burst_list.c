/* SPDX-License-Identifier: Apache-2.0 */
/* Finds a collection's bursts, and caches them until its images change. A shot is one exposure,
 * which may have several files; a miniature is a tiny copy of an image, used for comparisons. */
#include "application/collections/derived/burst_list.h"

#include <stdlib.h>

#include "application/collections/derived/derived_result.h"
#include "base/memory.h"
#include "base/scratch.h"
#include "domain/bursts/stacking.h"

static_assert(sizeof(struct ica_burst_file) == 16, "the stored layout");

/* The photos that may be in a burst, ascending by number. */
struct candidates {
    struct ica_frame *frames;
    int64_t *numbers;
    size_t n;
};

static void list_candidates(struct candidates *out, const struct ica_snapshot *snapshot,
                            const struct ica_vector_matrix *matrix, const bool is_hidden[])
{
    for (size_t i = 0; i < snapshot->images->n; i++) {
        const struct ica_collection_image *image = &snapshot->images->items[i];
        size_t row = ica_vector_matrix_find(matrix, image->number);
        int64_t clock_s = 0;
        if (!is_hidden[i] && row != SIZE_MAX && !image->info.duration_ms &&
            ica_frame_clock(&image->info, &clock_s)) {
            out->numbers[out->n] = image->number;
            out->frames[out->n++] =
                (struct ica_frame){.image = image->number,
                                   .path = image->path,
                                   .sha256 = image->sha256,
                                   .info = &image->info,
                                   .clock_s = clock_s,
                                   .sharpness = image->sharpness,
                                   .embedding = matrix->rows + row * matrix->dim,
                                   .dim = matrix->dim};
        }
    }
}

static enum ica_status collect_miniature(void *context, int64_t image,
                                         const struct ica_image_features *features,
                                         struct ica_error *err)
{
    const struct candidates *candidates = context;
    (void)err;
    candidates->frames[ica_number_find(candidates->numbers, candidates->n, image)].miniature =
        features->miniature;
    return ICA_OK;
}

static enum ica_status compute(struct ica_bursts *out, const struct ica_collections_config *config,
                               const struct ica_snapshot *snapshot, const bool is_hidden[],
                               const struct ica_monitor *monitor, struct ica_error *err)
{
    const char *id = snapshot->collection.id;
    struct ica_collection_store *store = config->store;
    struct ica_vector_matrix *matrix = NULL;
    struct ica_scratch scratch = {0};
    struct candidates candidates = {0};
    candidates.frames = ica_scratch_array(&scratch, snapshot->images->n, sizeof *candidates.frames);
    candidates.numbers =
        ica_scratch_array(&scratch, snapshot->images->n, sizeof *candidates.numbers);
    enum ica_status status =
        scratch.failed ? ica_error_nomem(err, "bursts")
                       : store->vectors->ops->matrix(
                             store->vectors, id, &config->engine->embedder->model, &matrix, err);
    if (!status) {
        list_candidates(&candidates, snapshot, matrix, is_hidden);
        status = store->ops->features(store, id, NULL, candidates.numbers, candidates.n,
                                      collect_miniature, &candidates, err);
    }
    if (!status) {
        const struct ica_work work = {&config->engine->executor->parallel, monitor};
        status = ica_bursts_find(out, candidates.frames, candidates.n, work, err);
    }
    ica_vector_matrix_release(matrix);
    ica_scratch_clear(&scratch);
    return status;
}

/* The stored list stays valid when images are regrouped, merged or moved. */
static struct ica_derived_result stored_list(struct ica_collections *collections,
                                             const struct ica_snapshot *snapshot,
                                             const bool is_hidden[])
{
    const struct ica_collection *collection = &snapshot->collection;
    struct ica_derived_result result = ica_derived_result_of(collections, collection->id, "bursts");
    if (collection->has_news) { /* images are changing under the same revision */
        result.store = NULL;
    }
    ica_sha256_add(&result.inputs, &collection->images_revision, sizeof(int64_t));
    ica_sha256_add(&result.inputs, is_hidden, snapshot->images->n * sizeof *is_hidden);
    return result;
}

enum ica_status ica_burst_list_get(struct ica_bursts *out, struct ica_collections *collections,
                                   const struct ica_snapshot *snapshot,
                                   const struct ica_monitor *monitor, struct ica_error *err)
{
    bool *is_hidden = ica_array_new(snapshot->images->n, sizeof *is_hidden);
    if (!is_hidden) {
        return ica_error_nomem(err, "bursts");
    }
    for (size_t i = 0; i < snapshot->images->n; i++) {
        is_hidden[i] = snapshot->images->items[i].is_hidden;
    }
    const struct ica_derived_result stored = stored_list(collections, snapshot, is_hidden);
    void *files = NULL;
    enum ica_status status =
        ica_derived_result_load(&stored, sizeof *out->files, &files, &out->n, err);
    out->files = files;
    if (!status && !files) {
        status =
            compute(out, ica_collections_config(collections), snapshot, is_hidden, monitor, err);
    }
    if (!status && !files) {
        ica_derived_result_save(&stored, sizeof *out->files, out->files, out->n);
    }
    for (size_t i = 0; i < out->n && !status; i++) {
        out->files[i].is_suggested |= ica_snapshot_mark(snapshot, out->files[i].image).is_favourite;
    }
    free(is_hidden);
    return status;
}

bool ica_burst_is_decided(const struct ica_snapshot *snapshot, const struct ica_bursts *bursts,
                          size_t first)
{
    bool is_decided = true;
    for (size_t i = first, end = ica_burst_end(bursts, first); i < end && is_decided; i++) {
        is_decided = !bursts->files[i].begins_shot ||
                     ica_snapshot_mark(snapshot, bursts->files[i].image).decision != 0;
    }
    return is_decided;
}
