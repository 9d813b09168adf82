/* SPDX-License-Identifier: Apache-2.0 */
#include "exports/moves/photo_returns.h"

#include <stdlib.h>
#include <string.h>

#include "application/media/media_file.h"
#include "base/memory.h"
#include "base/order.h"
#include "exports/confined_path.h"
#include "exports/moves/desktop_bin.h"
#include "exports/moves/known_folders.h"

struct awaited_photo {
    const struct ica_collection_image *image;
    bool is_tried; /* a journal has it, so its move was made or reported */
};

struct awaited {
    struct awaited_photo *photos; /* owned; by path */
    size_t n;
    struct ica_error obstacle; /* why those that no journal has are still away */
};

enum ica_status ica_photos_list_aside(struct ica_collections *collections,
                                      const struct ica_collection *collection,
                                      struct ica_number_list *out, struct ica_error *err)
{
    if (!*collection->folder) {
        return ICA_OK;
    }
    struct ica_collection_queries *queries = NULL;
    enum ica_status status = ica_collections_query(collections, collection->id, &queries, err);
    status = status ? status : ica_lookup_marked(queries, ICA_MARKED_ASIDE, out, err);
    ica_collection_queries_close(queries);
    return status;
}

static int by_path(const void *a, const void *b)
{
    return strcmp(((const struct awaited_photo *)a)->image->path,
                  ((const struct awaited_photo *)b)->image->path);
}

/* Several photos may have had the same path, one after the other, so the content counts too. */
static bool is_awaited(const struct ica_move *move, void *context)
{
    struct awaited *self = context;
    size_t i = 0;
    ICA_LOWER_BOUND(i, self->n, k, strcmp(self->photos[k].image->path, move->from) < 0);
    for (; i < self->n && strcmp(self->photos[i].image->path, move->from) == 0; i++) {
        const struct ica_collection_image *image = self->photos[i].image;
        if (!ica_media_hash_is_whole(&image->info) || strcmp(image->sha256, move->sha256) == 0) {
            self->photos[i].is_tried = true;
            return true;
        }
    }
    return false;
}

static void return_from(struct ica_photo_moves *moves, const char *folder, struct awaited *awaited)
{
    struct ica_error failure = {0};
    moves->folder = folder;
    if (ica_photos_move_some_back(moves, is_awaited, awaited, &failure) &&
        ica_photos_count_moved(&moves->snapshot->collection, folder) > 0) {
        awaited->obstacle = failure;
    }
    moves->folder = NULL;
}

static enum ica_status return_from_all(struct ica_photo_moves *moves, struct awaited *awaited,
                                       struct ica_error *err)
{
    const struct ica_collection *collection = &moves->snapshot->collection;
    struct ica_text_list folders = {0};
    struct ica_desktop_bin bin;
    bool has_bin = ica_desktop_bin_find(&bin, collection);
    char real_bin[PATH_MAX] = "";
    enum ica_status status = ica_known_targets_list(collection->id, &folders, err);
    if (!status && has_bin &&
        ica_path_resolve(bin.folder, real_bin)) { /* also if it is not listed */
        return_from(moves, bin.folder, awaited);
        ica_desktop_bin_tidy(&bin);
    }
    for (size_t i = 0; i < folders.n && !status; i++) {
        if (strcmp(folders.items[i], real_bin) != 0) {
            return_from(moves, folders.items[i], awaited);
        }
    }
    ica_text_list_clear(&folders);
    return status;
}

static void report_absent(struct ica_photo_moves *moves, const struct awaited *awaited)
{
    for (size_t i = 0; i < awaited->n; i++) {
        const char *name = awaited->photos[i].image->path;
        char *path = ica_file_path(moves->snapshot->collection.folder, name);
        if (!awaited->photos[i].is_tried && !(path && ica_path_exists(path))) {
            ica_photo_moves_fail(moves, name, &awaited->obstacle);
        }
        free(path);
    }
}

/* `images` include those whose files are gone. */
static enum ica_status return_files(struct ica_photo_moves *moves,
                                    const struct ica_snapshot_images *images,
                                    const struct ica_number_list *freed, bool may_move,
                                    struct ica_error *err)
{
    struct awaited awaited = {.photos = ica_array_new(freed->n, sizeof *awaited.photos)};
    if (!awaited.photos) {
        return ica_error_nomem(err, "the images");
    }
    for (size_t i = 0; i < freed->n; i++) {
        size_t image = ica_number_find(images->numbers, images->n, freed->items[i]);
        if (image != SIZE_MAX) {
            awaited.photos[awaited.n++].image = &images->items[image];
        }
    }
    qsort(awaited.photos, awaited.n, sizeof *awaited.photos, by_path);
    (void)ica_error_set(&awaited.obstacle, may_move ? ICA_ENOTFOUND : ICA_EDENIED, "%s",
                        may_move ? "It was deleted, or is in a place that is not known."
                                 : "Moving it back requires an API key with admin rights.");
    enum ica_status status = may_move ? return_from_all(moves, &awaited, err) : ICA_OK;
    if (!status) {
        report_absent(moves, &awaited);
    }
    free(awaited.photos);
    return status;
}

static enum ica_status list_freed(struct ica_collections *collections,
                                  const struct ica_collection *collection,
                                  const struct ica_number_list *before, struct ica_number_list *out,
                                  struct ica_error *err)
{
    struct ica_number_list now = {0};
    enum ica_status status =
        before->n > 0 ? ica_photos_list_aside(collections, collection, &now, err) : ICA_OK;
    for (size_t i = 0; i < before->n && !status; i++) {
        if (ica_number_find(now.items, now.n, before->items[i]) == SIZE_MAX) {
            status = ica_number_list_add(out, before->items[i], err);
        }
    }
    free(now.items);
    return status;
}

enum ica_status ica_photos_return(struct ica_photo_moves *moves,
                                  const struct ica_collection *collection,
                                  const struct ica_number_list *before, bool may_move,
                                  struct ica_error *err)
{
    struct ica_number_list freed = {0};
    struct ica_snapshot *snapshot = NULL;
    struct ica_snapshot_images *images = NULL;
    enum ica_status status = list_freed(moves->collections, collection, before, &freed, err);
    if (!status && freed.n > 0) {
        struct ica_collection_store *store = ica_collections_config(moves->collections)->store;
        status = ica_collections_snapshot(moves->collections, collection->id, &snapshot, err);
        status = status ? status
                        : ica_snapshot_images_load(&images, store, collection->id, NULL, true, err);
        moves->snapshot = snapshot;
        status = status ? status : return_files(moves, images, &freed, may_move, err);
        moves->snapshot = NULL;
    }
    ica_snapshot_images_release(images);
    ica_snapshot_release(snapshot);
    free(freed.items);
    return status;
}
