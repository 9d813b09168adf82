/* SPDX-License-Identifier: Apache-2.0 */
/* The stored 2D layout of a collection's images (domain/map/map.h). */
#include "application/collections/update/image_steps.h"

#include <stdlib.h>
#include <string.h>

#include "base/large_array.h"
#include "base/memory.h"
#include "domain/map/map.h"

/* The embeddings to lay out in 2D: rows that already have a position, then the others. */
struct mapping {
    const struct ica_snapshot *snapshot;
    const struct ica_vector_table *table;
    struct ica_map_place *places; /* owned, per image of the snapshot; image 0 = none */
    const float *rows;            /* the table's, or `copy` */
    struct ica_large_array copy;  /* empty if the table has the rows in this order */
    size_t *images;               /* owned, per row: index in the snapshot */
    struct ica_point *points;     /* owned, per row */
    size_t n_known;
};

static enum ica_status collect_position(void *context, const struct ica_map_place *place,
                                        struct ica_error *err)
{
    struct mapping *mapping = context;
    size_t image = ica_snapshot_find_image(mapping->snapshot, place->image);
    (void)err;
    if (image != SIZE_MAX) {
        mapping->places[image] = *place;
    }
    return ICA_OK;
}

static void add_rows(struct mapping *mapping, bool known, size_t *n)
{
    const struct ica_vector_table *table = mapping->table;
    for (size_t i = 0; i < table->n; i++) {
        const struct ica_map_place *place = &mapping->places[table->images[i]];
        if ((place->image != 0) == known) {
            if (mapping->copy.numbers) {
                memcpy(mapping->copy.numbers + *n * table->dim, table->rows + i * table->dim,
                       table->dim * sizeof *table->rows);
            }
            mapping->images[*n] = table->images[i];
            mapping->points[(*n)++] = (struct ica_point){place->x, place->y};
        }
    }
}

static enum ica_status place_new(struct mapping *mapping, const struct ica_engine *engine,
                                 const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_vector_table *table = mapping->table;
    const struct ica_features known = {
        .n = mapping->n_known, .dim = table->dim, .embeddings = mapping->rows};
    const struct ica_features added = {.n = table->n - mapping->n_known,
                                       .dim = table->dim,
                                       .embeddings = mapping->rows + mapping->n_known * table->dim};
    enum ica_status status = ica_map_place(&known, mapping->points, &added,
                                           (struct ica_work){&engine->executor->parallel, monitor},
                                           mapping->points + mapping->n_known, err);
    for (size_t i = 0; i < table->n && !status; i++) {
        size_t image = mapping->images[i];
        mapping->places[image] =
            (struct ica_map_place){.image = mapping->snapshot->images->numbers[image],
                                   .x = mapping->points[i].x,
                                   .y = mapping->points[i].y};
    }
    return status;
}

static enum ica_status store_positions(const struct mapping *mapping,
                                       struct ica_collection_store *store, struct ica_error *err)
{
    size_t n = 0;
    for (size_t i = 0; i < mapping->snapshot->images->n; i++) {
        if (mapping->places[i].image) {
            mapping->places[n++] = mapping->places[i];
        }
    }
    const struct ica_collection_change change = {.map = mapping->places, .n_map = n};
    return store->ops->change(store, mapping->snapshot->collection.id, 0, &change, NULL, err);
}

/* Whether any embedded image has no position yet. */
static bool lacks_positions(const struct mapping *mapping)
{
    const struct ica_snapshot_images *images = mapping->snapshot->images;
    size_t i = 0;
    while (i < images->n && (mapping->places[i].image || !images->items[i].is_embedded)) {
        i++;
    }
    return i < images->n;
}

/* Whether the rows with a position come first, as they do unless an old image lacks one. */
static bool is_in_order(const struct mapping *mapping)
{
    const size_t *images = mapping->table->images;
    for (size_t i = 1; i < mapping->table->n; i++) {
        if (mapping->places[images[i]].image && !mapping->places[images[i - 1]].image) {
            return false;
        }
    }
    return true;
}

/* Compute the missing positions. */
static enum ica_status add_missing_positions(struct mapping *mapping,
                                             struct ica_collections *collections,
                                             const struct ica_monitor *monitor,
                                             struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    const struct ica_vector_table *table = mapping->table;
    mapping->rows = table->rows;
    if (!is_in_order(mapping)) {
        mapping->copy = ica_large_array_new(table->n, table->dim);
        mapping->rows = mapping->copy.numbers;
    }
    mapping->images = ica_array_new(table->n, sizeof *mapping->images);
    mapping->points = ica_array_new(table->n, sizeof *mapping->points);
    if ((!mapping->rows && table->n > 0) || !mapping->images || !mapping->points) {
        return ica_error_nomem(err, "the similarity map");
    }
    add_rows(mapping, true, &mapping->n_known);
    size_t n = mapping->n_known;
    add_rows(mapping, false, &n);
    if (table->n == 0 || mapping->n_known == table->n) {
        return ICA_OK;
    }
    enum ica_status status = place_new(mapping, config->engine, monitor, err);
    return status ? status : store_positions(mapping, config->store, err);
}

enum ica_status ica_collection_map_update(struct ica_collections *collections, const char *id,
                                          const struct ica_monitor *monitor, struct ica_error *err)
{
    struct ica_collection_store *store = ica_collections_config(collections)->store;
    struct ica_snapshot *snapshot;
    struct ica_vector_table *table = NULL;
    enum ica_status status = ica_collections_snapshot(collections, id, &snapshot, err);
    if (status) {
        return status;
    }
    struct mapping mapping = {.snapshot = snapshot,
                              .places = ica_array_new(snapshot->images->n, sizeof *mapping.places)};
    status = mapping.places ? store->ops->map(store, id, collect_position, &mapping, err)
                            : ica_error_nomem(err, "the similarity map");
    if (!status && lacks_positions(&mapping)) { /* else skip loading the embeddings */
        status = ica_collections_vectors(collections, snapshot, &table, err);
        mapping.table = table;
        status = status ? status : add_missing_positions(&mapping, collections, monitor, err);
    }
    free(mapping.places);
    ica_large_array_clear(&mapping.copy);
    free(mapping.images);
    free(mapping.points);
    ica_vector_table_release(table);
    ica_snapshot_release(snapshot);
    return status;
}
