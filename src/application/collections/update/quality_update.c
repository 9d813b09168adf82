/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the quality scores of a collection's images up to date. */
#include "application/collections/update/image_steps.h"

#include <stdatomic.h>
#include <stdlib.h>

#include "application/collections/collection_images.h"
#include "application/collections/derived/derived_result.h"
#include "application/collections/lookups.h"
#include "base/memory.h"
#include "domain/quality/foreign.h"
#include "domain/quality/usual.h"
#include "domain/stages.h"

#define LARGE_COLLECTION 20000
#define LARGE_CHANGE     20 /* a twentieth of the images */

/* ---- Images without scores ---- */

/* A batch of images that the workers assess in parallel. */
struct chunk {
    atomic_bool has_outage;
    const struct ica_original_files *files;
    const struct ica_collection_image *images;
    struct ica_image_quality found[ICA_IMAGE_CHUNK];
};

static void assess(void *context, size_t i)
{
    struct chunk *chunk = context;
    const struct ica_collections_config *config = chunk->files->config;
    struct ica_decoded decoded = {0};
    struct ica_media_file file;
    chunk->found[i] = (struct ica_image_quality){.image = chunk->images[i].number};
    enum ica_status status = ica_original_files_read(chunk->files, &chunk->images[i], &file, NULL);
    if (status == ICA_EBUSY) {
        atomic_store(&chunk->has_outage, true);
    } else if (!status) {
        /* With the model's crop, the image is shrunk as it is for new images. */
        const struct ica_decode_request request = {.crop = config->engine->embedder->model.crop,
                                                   .assesses_quality = true};
        if (!ica_media_decode(config->engine, &file, request, &decoded, NULL)) {
            chunk->found[i].quality = decoded.quality;
        }
    }
    ica_decoded_clear(&decoded);
    ica_media_clear(&file);
}

static enum ica_status assess_all(const struct ica_original_files *files,
                                  const struct ica_snapshot *snapshot,
                                  const struct ica_monitor *monitor, struct ica_error *err)
{
    struct ica_collection_store *store = files->config->store;
    const struct ica_snapshot_images *images = snapshot->images;
    struct ica_collection_change end = {0};
    enum ica_status status = ICA_OK;
    for (size_t first = 0; first < images->n && !status; first += ICA_IMAGE_CHUNK) {
        if (!ica_monitor_step(monitor, ICA_STAGE_EMBEDDING, first, images->n)) {
            return ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
        }
        struct chunk chunk = {.files = files, .images = images->items + first};
        struct ica_collection_change change = {.qualities = chunk.found, .is_quiet = true};
        size_t n = ica_size_min(ICA_IMAGE_CHUNK, images->n - first);
        ica_parallel_run(&files->config->engine->executor->parallel, n, assess, &chunk);
        for (size_t i = 0; i < n; i++) {
            if (chunk.found[i].quality.is_measured) {
                chunk.found[change.n_qualities++] = chunk.found[i];
            }
        }
        if (change.n_qualities > 0) {
            status = store->ops->change(store, snapshot->collection.id, 0, &change, NULL, err);
            end.ends_quiet = true;
        }
        if (!status && atomic_load(&chunk.has_outage)) {
            status = ica_error_set(err, ICA_EBUSY, "The file store is unavailable.");
        }
    }
    return status || !end.ends_quiet
               ? status
               : store->ops->change(store, snapshot->collection.id, 0, &end, NULL, err);
}

enum ica_status ica_quality_load_unmeasured(struct ica_collections *collections, const char *id,
                                            struct ica_snapshot **out, struct ica_error *err)
{
    const struct ica_image_query query = {.filter = {.is_unmeasured = true, .is_embedded = true},
                                          .limit = SIZE_MAX};
    struct ica_collection_queries *queries = NULL;
    struct ica_number_list numbers = {0};
    enum ica_status status = ica_collections_query(collections, id, &queries, err);
    status = status ? status : ica_lookup_images(queries, &query, &numbers, err);
    if (!status && numbers.n > 0) {
        status = ica_snapshot_load_images(out, queries, numbers.items, numbers.n, err);
    }
    ica_collection_queries_close(queries);
    free(numbers.items);
    return status;
}

enum ica_status ica_quality_update(struct ica_collections *collections,
                                   const struct ica_snapshot *snapshot,
                                   const struct ica_monitor *monitor, struct ica_error *err)
{
    struct ica_original_files files = {0};
    enum ica_status status =
        ica_original_files_open(&files, collections, &snapshot->collection, err);
    status = status ? status : assess_all(&files, snapshot, monitor, err);
    ica_original_files_close(&files);
    return status;
}

/* ---- What depends on the set: usual flags and foreign images ---- */

/* The collection when it was last scored. */
struct scoring_state {
    int64_t images_revision;
    int64_t n_images;
};

static enum ica_status is_due(const struct ica_derived_result *stored,
                              const struct ica_collection *collection, bool *out,
                              struct ica_error *err)
{
    void *items = NULL;
    size_t n = 0;
    enum ica_status status =
        ica_derived_result_load(stored, sizeof(struct scoring_state), &items, &n, err);
    const struct scoring_state *last = items;
    *out = !last || n != 1;
    if (!*out && last->images_revision != collection->images_revision) {
        int64_t change = llabs((int64_t)collection->n_images - last->n_images);
        *out = collection->n_images < LARGE_COLLECTION || change * LARGE_CHANGE >= last->n_images;
    }
    free(items);
    return status;
}

/* Write the qualities that have changed; `*revision` becomes that of the images afterwards. */
static enum ica_status store_flags(struct ica_collection_store *store,
                                   const struct ica_snapshot *snapshot,
                                   const struct ica_vector_table *table, const double foreign[],
                                   int64_t *revision, struct ica_error *err)
{
    struct ica_image_quality *found = ica_array_new(table->n, sizeof *found);
    struct ica_judged_image *judged = ica_array_new(table->n, sizeof *judged);
    if (!found || !judged) {
        free(found);
        free(judged);
        return ica_error_nomem(err, "the quality flags");
    }
    for (size_t row = 0; row < table->n; row++) {
        const struct ica_collection_image *image = &snapshot->images->items[table->images[row]];
        found[row] = (struct ica_image_quality){image->number, image->quality};
        judged[row] = ica_judged_image_of(image->path, &image->info, &found[row].quality);
    }
    ica_quality_find_usual(judged, table->n);
    free(judged);
    struct ica_collection_change change = {.qualities = found};
    for (size_t row = 0; row < table->n; row++) {
        const struct ica_quality *before = &snapshot->images->items[table->images[row]].quality;
        struct ica_quality *now = &found[row].quality;
        ica_quality_set_foreign(now, foreign[row]);
        if (now->usual != before->usual ||
            now->scores[ICA_FAULT_FOREIGN] != before->scores[ICA_FAULT_FOREIGN]) {
            found[change.n_qualities++] = found[row];
        }
    }
    *revision = snapshot->collection.images_revision;
    enum ica_status status =
        change.n_qualities > 0
            ? store->ops->change(store, snapshot->collection.id, 0, &change, revision, err)
            : ICA_OK;
    free(found);
    return status;
}

static enum ica_status judge_all(struct ica_collections *collections,
                                 const struct ica_snapshot *snapshot,
                                 const struct ica_monitor *monitor, int64_t *revision,
                                 struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    const struct ica_work work = {&config->engine->executor->parallel, monitor};
    struct ica_vector_table *table = NULL;
    double *scores = ica_array_new(snapshot->images->n, sizeof *scores);
    if (!scores) {
        return ica_error_nomem(err, "foreign images");
    }
    enum ica_status status = ica_collections_vectors(collections, snapshot, &table, err);
    status =
        status ? status : ica_foreign_scores(table->rows, table->n, table->dim, work, scores, err);
    status = status ? status : store_flags(config->store, snapshot, table, scores, revision, err);
    ica_vector_table_release(table);
    free(scores);
    return status;
}

enum ica_status ica_quality_update_flags(struct ica_collections *collections, const char *id,
                                         const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_derived_result stored = ica_derived_result_of(collections, id, "flags");
    struct ica_collection collection;
    bool has_work = false;
    enum ica_status status =
        ica_collection_read(ica_collections_config(collections)->store, id, &collection, err);
    status = status ? status : is_due(&stored, &collection, &has_work, err);
    if (status || !has_work) {
        return status;
    }
    struct ica_snapshot *snapshot = NULL;
    struct scoring_state now = {.n_images = (int64_t)collection.n_images};
    status = ica_collections_snapshot(collections, id, &snapshot, err);
    status = status ? status : judge_all(collections, snapshot, monitor, &now.images_revision, err);
    if (!status) {
        ica_derived_result_save(&stored, sizeof now, &now, 1);
    }
    ica_snapshot_release(snapshot);
    return status;
}
