/* SPDX-License-Identifier: Apache-2.0 */
/* Lists a collection's near-duplicates and which copies to keep. Two results are cached per
 * revision: the paths of the copies, and the list, whose key includes the sizes and times of the
 * files at these paths. */
#include "application/collections/derived/duplicate_list.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/collection_result.h"
#include "application/collections/derived/clean_up.h"
#include "application/collections/derived/copy_check.h"
#include "application/collections/derived/derived_result.h"
#include "application/collections/derived/duplicate_sets.h"
#include "base/file_io.h"
#include "base/memory.h"

#define MAX_PATH_BYTES ((size_t)256 << 20)

static_assert(ICA_N_MERITS <= 16 && sizeof(struct ica_listed_copy) == 32, "the stored layout");

static struct ica_derived_result cache_entry(struct ica_collections *collections,
                                             const struct ica_collection *collection,
                                             const char *name)
{
    struct ica_derived_result result = ica_derived_result_of(collections, collection->id, name);
    ica_sha256_add(&result.inputs, &collection->revision, sizeof collection->revision);
    if (collection->has_news) { /* images are changing under the same revision */
        result.store = NULL;
    }
    return result;
}

/* `paths` are 0-terminated, one after the other. */
static struct ica_derived_result list_cache_entry(struct ica_collections *collections,
                                                  const struct ica_collection *collection,
                                                  const char *paths, size_t size)
{
    struct ica_derived_result result = cache_entry(collections, collection, "duplicate-list");
    for (size_t at = 0; at < size; at += strlen(paths + at) + 1) {
        const struct ica_file_stamp stamp = ica_file_stamp(paths + at);
        ica_sha256_add(&result.inputs, &stamp, sizeof stamp);
    }
    return result;
}

/* Leaves `out->copies` NULL if there is no current list. */
static enum ica_status load(struct ica_duplicate_list *out, struct ica_collections *collections,
                            const struct ica_collection *collection, struct ica_error *err)
{
    struct ica_derived_result stored = cache_entry(collections, collection, "duplicate-paths");
    void *paths = NULL;
    void *copies = NULL;
    size_t size = 0;
    enum ica_status status = ica_derived_result_load(&stored, 1, &paths, &size, err);
    if (!status && paths) {
        stored = list_cache_entry(collections, collection, paths, size);
        status = ica_derived_result_load(&stored, sizeof *out->copies, &copies, &out->n, err);
    }
    out->copies = copies;
    out->revision = collection->revision;
    free(paths);
    return status;
}

/* The file of a copy, and in a folder also its directory: related files may come or go there. */
static enum ica_status add_paths(struct ica_buffer *paths,
                                 const struct ica_collections_config *config,
                                 const struct ica_collection *collection,
                                 const struct ica_collection_image *image, struct ica_error *err)
{
    char *path = ica_copy_path(config, collection, image);
    if (!path) {
        return ica_error_nomem(err, "the images' paths");
    }
    char *slash = strrchr(path, '/');
    enum ica_status status = ica_buffer_append(paths, path, strlen(path) + 1, err);
    if (!status && *collection->folder && slash) {
        slash[1] = 0;
        status = ica_buffer_append(paths, path, strlen(path) + 1, err);
    }
    free(path);
    return status;
}

static enum ica_status list_paths(struct ica_buffer *paths, struct ica_collections *collections,
                                  const struct ica_snapshot *snapshot,
                                  const struct ica_monitor *monitor, struct ica_error *err)
{
    int32_t *sets = NULL;
    enum ica_status status = ica_duplicate_sets_find(collections, snapshot, 0, monitor, &sets, err);
    for (size_t i = 0; i < snapshot->images->n && !status; i++) {
        if (sets[i] != ICA_NOISE) {
            status = add_paths(paths, ica_collections_config(collections), &snapshot->collection,
                               &snapshot->images->items[i], err);
        }
    }
    free(sets);
    return status;
}

/* `suggested` has room for the set's members. */
static void list_set(struct ica_duplicate_list *out, const struct ica_snapshot *snapshot,
                     const struct ica_collection_result *made, size_t s,
                     struct ica_copy_fate suggested[])
{
    const struct ica_duplicate_set *set = &made->result.clustering.near_duplicates.sets[s];
    const struct ica_best_copy best = ica_best_copy(&made->result, s);
    ica_copy_fates(&made->result, s, false, suggested);
    ica_copy_fates_keep_albums(&made->result, s, suggested);
    for (size_t m = 0; m < set->n_members; m++) {
        size_t row = set->members[m];
        size_t image = (size_t)(made->images[row] - snapshot->images->items);
        size_t keeper = (size_t)(made->images[suggested[m].instead] - snapshot->images->items);
        out->copies[out->n++] = (struct ica_listed_copy){
            .image = made->images[row]->number,
            .instead = made->fates[row].verdict == ICA_COPY_SPARE
                           ? made->images[made->fates[row].instead]->number
                           : 0,
            .because = row == best.row ? (uint16_t)best.because : 0,
            .differences = suggested[m].differences,
            .begins_set = m == 0,
            .is_best = row == best.row,
            .is_kept = made->is_decided[s] && made->fates[row].verdict != ICA_COPY_SPARE,
            .is_suggested = suggested[m].verdict != ICA_COPY_SPARE ||
                            ica_clean_up_is_grouped_apart(snapshot, image, keeper, 0),
            .is_changed = made->fates[row].verdict == ICA_COPY_CHANGED,
            .is_untouched = made->result.images[row].copy.is_untouched,
            .is_unpicked = made->result.images[row].copy.is_unpicked,
        };
    }
}

static enum ica_status list_sets(struct ica_duplicate_list *out,
                                 const struct ica_snapshot *snapshot,
                                 const struct ica_collection_result *made, struct ica_error *err)
{
    struct ica_copy_fate *suggested = ica_array_new(made->result.n_images, sizeof *suggested);
    out->copies = ica_array_new(made->result.n_images, sizeof *out->copies);
    bool is_allocated = suggested && out->copies;
    for (size_t s = 0; s < made->result.clustering.near_duplicates.n_sets && is_allocated; s++) {
        list_set(out, snapshot, made, s, suggested);
    }
    free(suggested);
    return is_allocated ? ICA_OK : ica_error_nomem(err, "near-duplicates");
}

static enum ica_status compute(struct ica_duplicate_list *out, struct ica_collections *collections,
                               const struct ica_snapshot *snapshot,
                               const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_result_options result_options = {.finds_duplicates = true,
                                                      .only_duplicates = true,
                                                      .with_aside = true,
                                                      .trusts_stamps = true,
                                                      .monitor = monitor};
    struct ica_collection_result made = {0};
    struct ica_buffer paths = {.max_bytes = MAX_PATH_BYTES};
    enum ica_status status = list_paths(&paths, collections, snapshot, monitor, err);
    /* Read sizes and times first: a file that changes during the work then invalidates the list. */
    const struct ica_derived_result list =
        list_cache_entry(collections, &snapshot->collection, ica_buffer_text(&paths), paths.size);
    status = status
                 ? status
                 : ica_collection_result_make(&made, collections, snapshot, &result_options, err);
    /* ICA_ENOTFOUND: the folder is not mounted, or no image is embedded. */
    if (!status) {
        status = list_sets(out, snapshot, &made, err);
    } else if (status == ICA_ENOTFOUND) {
        status = ICA_OK;
    }
    if (!status && out->copies) {
        const struct ica_derived_result stored =
            cache_entry(collections, &snapshot->collection, "duplicate-paths");
        ica_derived_result_save(&stored, 1, paths.data, paths.size);
        ica_derived_result_save(&list, sizeof *out->copies, out->copies, out->n);
    }
    out->revision = snapshot->collection.revision;
    ica_collection_result_clear(&made);
    ica_buffer_clear(&paths);
    return status;
}

enum ica_status ica_duplicate_list_get(struct ica_duplicate_list *out,
                                       struct ica_collections *collections, const char *id,
                                       const struct ica_monitor *monitor, struct ica_error *err)
{
    struct ica_collection collection = {0};
    *out = (struct ica_duplicate_list){0};
    enum ica_status status =
        ica_collection_read(ica_collections_config(collections)->store, id, &collection, err);
    status = status ? status : load(out, collections, &collection, err);
    if (status || out->copies) {
        return status;
    }
    struct ica_snapshot *snapshot = NULL;
    status = ica_collections_snapshot(collections, id, &snapshot, err);
    status = status ? status : compute(out, collections, snapshot, monitor, err);
    ica_snapshot_release(snapshot);
    return status;
}
