/* SPDX-License-Identifier: Apache-2.0 */
/* Updates a collection's sets of near-duplicates incrementally, by comparing embeddings and
 * miniatures (tiny copies). The cached result lists every embedding that was compared, so it is a
 * valid starting point however old it is, and whichever process wrote last. */
#include "application/collections/derived/duplicate_sets.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/collections/derived/derived_result.h"
#include "application/collections/grouping_settings.h"
#include "base/memory.h"
#include "domain/clustering/duplicates/incremental_sets.h"

struct finder {
    struct ica_collections *collections;
    const struct ica_collection *collection;
    double threshold;
    const struct ica_monitor *monitor;
    struct ica_vector_matrix *matrix; /* loaded on demand */
    struct ica_miniature *miniatures; /* while they are being loaded */
    struct ica_compared_images sets;
};

static void finder_clear(struct finder *finder)
{
    ica_vector_matrix_release(finder->matrix);
    free(finder->sets.items);
}

static enum ica_status collect_miniature(void *context, int64_t image,
                                         const struct ica_image_features *features,
                                         struct ica_error *err)
{
    const struct finder *finder = context;
    (void)err;
    finder->miniatures[ica_vector_matrix_find(finder->matrix, image)] = features->miniature;
    return ICA_OK;
}

static enum ica_status load_miniatures(void *context, const size_t rows[], size_t n,
                                       struct ica_miniature miniatures[], struct ica_error *err)
{
    struct finder *finder = context;
    struct ica_collection_store *store = ica_collections_config(finder->collections)->store;
    int64_t *numbers = ica_array_new(n, sizeof *numbers);
    if (!numbers) {
        return ica_error_nomem(err, "near-duplicates");
    }
    for (size_t i = 0; i < n; i++) {
        numbers[i] = finder->matrix->keys[rows[i]].image;
    }
    finder->miniatures = miniatures;
    enum ica_status status = store->ops->features(store, finder->collection->id, NULL, numbers, n,
                                                  collect_miniature, finder, err);
    free(numbers);
    return status;
}

static enum ica_status load_matrix(struct finder *finder, struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(finder->collections);
    struct ica_vector_store *vectors = config->store->vectors;
    return finder->matrix
               ? ICA_OK
               : vectors->ops->matrix(vectors, finder->collection->id,
                                      &config->engine->embedder->model, &finder->matrix, err);
}

/* Replace the sets by those of the matrix. */
static enum ica_status update(struct finder *finder, const bool *is_excluded, struct ica_error *err)
{
    const struct ica_engine *engine = ica_collections_config(finder->collections)->engine;
    const struct ica_duplicate_search search = {
        .matrix = finder->matrix,
        .is_excluded = is_excluded,
        .threshold = finder->threshold,
        .load = load_miniatures,
        .context = finder,
        .work = {&engine->executor->parallel, finder->monitor},
    };
    struct ica_compared_images known = finder->sets;
    enum ica_status status = ica_duplicate_sets_update(&search, known, &finder->sets, err);
    free(known.items);
    return status;
}

/* ---- In the store: the images, then one item whose version is their revision ---- */

static bool is_well_formed(struct ica_compared_images sets)
{
    bool ok = true;
    for (size_t i = 0; i < sets.n && ok; i++) {
        int64_t set = sets.items[i].set;
        ok = set == ICA_NO_DUPLICATE_SET ||
             (set >= 0 && (size_t)set <= i && sets.items[set].set == set);
    }
    return ok;
}

static enum ica_status save(struct finder *finder, const struct ica_derived_result *stored,
                            int64_t revision, struct ica_error *err)
{
    size_t n = finder->sets.n;
    struct ica_compared_image *items = realloc(finder->sets.items, (n + 1) * sizeof *items);
    if (!items) {
        return ica_error_nomem(err, "near-duplicates");
    }
    finder->sets.items = items;
    items[n] = (struct ica_compared_image){.key.version = revision};
    ica_derived_result_save(stored, sizeof *items, items, n + 1);
    return ICA_OK;
}

static enum ica_status refresh(struct finder *finder, struct ica_error *err)
{
    const struct ica_collection *collection = finder->collection;
    int64_t revision = collection->has_news ? 0 : collection->images_revision;
    char name[48];
    (void)snprintf(name, sizeof name, "duplicate-sets/%.17g", finder->threshold);
    const struct ica_derived_result stored =
        ica_derived_result_of(finder->collections, collection->id, name);
    void *items = NULL;
    size_t n = 0;
    enum ica_status status =
        ica_derived_result_load(&stored, sizeof *finder->sets.items, &items, &n, err);
    finder->sets = (struct ica_compared_images){items, n > 0 ? n - 1 : 0};
    if (!is_well_formed(finder->sets)) {
        finder->sets.n = 0;
    } else if (n > 0 && revision > 0 && finder->sets.items[n - 1].key.version == revision) {
        return ICA_OK;
    }
    status = status ? status : load_matrix(finder, err);
    status = status ? status : update(finder, NULL, err);
    return status ? status : save(finder, &stored, revision, err);
}

/* Refresh the sets for a grouping with these settings; there are none if its threshold is 0. */
static enum ica_status refresh_for(struct finder *finder, const char *settings,
                                   struct ica_error *err)
{
    struct ica_grouping_options options;
    enum ica_status status = ica_grouping_settings_read(
        settings, &ica_collections_config(finder->collections)->grouping, &options, err);
    if (status || options.clustering.duplicate_threshold == 0) {
        return status;
    }
    finder->threshold = options.clustering.duplicate_threshold;
    return refresh(finder, err);
}

/* ---- For an update ---- */

/* Append the settings, with their final 0, to the buffer. */
static enum ica_status add_settings(void *buffer, const struct ica_grouping_summary *summary,
                                    struct ica_error *err)
{
    const char *settings = summary->grouping.settings;
    enum ica_status status = ica_buffer_append(buffer, settings, strlen(settings) + 1, NULL);
    return status ? ica_error_nomem(err, "the groupings") : ICA_OK;
}

enum ica_status ica_duplicate_sets_refresh(struct ica_collections *collections, const char *id,
                                           const struct ica_monitor *monitor, struct ica_error *err)
{
    struct ica_collection_queries *queries;
    struct ica_buffer settings = {.max_bytes = SIZE_MAX};
    enum ica_status status = ica_collections_query(collections, id, &queries, err);
    if (status) {
        return status;
    }
    const struct ica_collection collection = queries->reader.collection;
    status = queries->ops->groupings(queries, add_settings, &settings, err);
    ica_collection_queries_close(queries);
    const char *texts = ica_buffer_text(&settings);
    for (size_t at = 0; at < settings.size && !status; at += strlen(texts + at) + 1) {
        struct finder finder = {
            .collections = collections, .collection = &collection, .monitor = monitor};
        status = refresh_for(&finder, texts + at, err);
        finder_clear(&finder);
    }
    ica_buffer_clear(&settings);
    return status;
}

/* ---- For a snapshot ---- */

/* Label the snapshot's images by the finder's sets. */
static void label(const struct finder *finder, const struct ica_snapshot *snapshot, int32_t sets[])
{
    for (size_t i = 0; i < snapshot->images->n; i++) {
        sets[i] = ICA_NOISE;
    }
    for (size_t i = 0; i < finder->sets.n; i++) {
        const struct ica_compared_image *item = &finder->sets.items[i];
        size_t image = item->set == ICA_NO_DUPLICATE_SET
                           ? SIZE_MAX
                           : ica_snapshot_find_image(snapshot, item->key.image);
        if (image != SIZE_MAX) {
            sets[image] = (int32_t)item->set;
        }
    }
}

/* Count the hidden images that are in a set, and mark their rows unless `is_excluded` is NULL. */
static size_t find_hidden(const struct finder *finder, const struct ica_snapshot *snapshot,
                          const int32_t sets[], bool is_excluded[])
{
    size_t n = 0;
    for (size_t image = 0; image < snapshot->images->n; image++) {
        if (snapshot->images->items[image].is_hidden) {
            size_t row = is_excluded ? ica_vector_matrix_find(finder->matrix,
                                                              snapshot->images->numbers[image])
                                     : SIZE_MAX;
            n += sets[image] != ICA_NOISE;
            if (row != SIZE_MAX) {
                is_excluded[row] = true;
            }
        }
    }
    return n;
}

/* A hidden image may be all that connects the others of its set. */
static enum ica_status exclude_hidden(struct finder *finder, const struct ica_snapshot *snapshot,
                                      int32_t sets[], struct ica_error *err)
{
    enum ica_status status = load_matrix(finder, err);
    if (status) {
        return status;
    }
    bool *is_excluded = ica_array_new(finder->matrix->n, sizeof *is_excluded);
    if (!is_excluded) {
        return ica_error_nomem(err, "near-duplicates");
    }
    (void)find_hidden(finder, snapshot, sets, is_excluded);
    status = update(finder, is_excluded, err);
    label(finder, snapshot, sets);
    free(is_excluded);
    return status;
}

enum ica_status ica_duplicate_sets_find(struct ica_collections *collections,
                                        const struct ica_snapshot *snapshot, size_t grouping,
                                        const struct ica_monitor *monitor, int32_t **sets,
                                        struct ica_error *err)
{
    struct finder finder = {
        .collections = collections, .collection = &snapshot->collection, .monitor = monitor};
    *sets = ica_array_new(snapshot->images->n, sizeof **sets);
    if (!*sets) {
        return ica_error_nomem(err, "near-duplicates");
    }
    enum ica_status status =
        refresh_for(&finder, snapshot->groupings->items[grouping].settings, err);
    label(&finder, snapshot, *sets);
    if (!status && find_hidden(&finder, snapshot, *sets, NULL) > 0) {
        status = exclude_hidden(&finder, snapshot, *sets, err);
    }
    finder_clear(&finder);
    return status;
}

enum ica_status ica_collection_shots_find(struct ica_collections *collections,
                                          const struct ica_snapshot *snapshot,
                                          const struct ica_monitor *monitor,
                                          struct ica_scratch *memory,
                                          const struct ica_shot_file **shots, struct ica_error *err)
{
    struct finder finder = {
        .collections = collections, .collection = &snapshot->collection, .monitor = monitor};
    int32_t *sets = ica_scratch_array(memory, snapshot->images->n, sizeof *sets);
    if (!sets) {
        return ica_error_nomem(err, "the shots");
    }
    enum ica_status status = refresh_for(&finder, snapshot->groupings->items[0].settings, err);
    label(&finder, snapshot, sets);
    finder_clear(&finder);
    *shots = ica_shots_find(snapshot->images->items, sets, snapshot->images->n, memory);
    return status || *shots ? status : ica_error_nomem(err, "the shots");
}
