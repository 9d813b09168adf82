/* SPDX-License-Identifier: Apache-2.0 */
/* The last snapshot of each collection is kept, so that only what has changed is read again. */
#include "application/collections/collections.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "application/collections/grouping_settings.h"
#include "base/memory.h"
#include "base/random_id.h"
#include "base/text.h"

#define MAX_SNAPSHOTS 16 /* that are kept */

struct ica_collections {
    struct ica_collections_config config;
    struct ica_engine engine;
    pthread_mutex_t mutex;                         /* of what follows */
    struct ica_snapshot *snapshots[MAX_SNAPSHOTS]; /* the one that was used last comes first */
};

enum ica_status ica_collections_open(struct ica_collections **out,
                                     const struct ica_collections_config *config,
                                     struct ica_error *err)
{
    struct ica_collections *self = *out = calloc(1, sizeof *self);
    if (!self) {
        return ica_error_nomem(err, "the collections");
    }
    self->config = *config;
    self->engine = *config->engine;
    self->config.engine = &self->engine;
    (void)pthread_mutex_init(&self->mutex, NULL);
    return ICA_OK;
}

const struct ica_collections_config *ica_collections_config(const struct ica_collections *self)
{
    return &self->config;
}

void ica_collections_close(struct ica_collections *self)
{
    if (!self) {
        return;
    }
    for (size_t i = 0; i < MAX_SNAPSHOTS; i++) {
        ica_snapshot_release(self->snapshots[i]);
    }
    (void)pthread_mutex_destroy(&self->mutex);
    free(self);
}

/* ---- Snapshots ------------------------------------------------------------------------------- */

/* The last snapshot of the collection, kept for the caller; NULL if there is none. */
static struct ica_snapshot *find_snapshot(struct ica_collections *self, const char *id)
{
    struct ica_snapshot *found = NULL;
    (void)pthread_mutex_lock(&self->mutex);
    for (size_t i = 0; i < MAX_SNAPSHOTS && self->snapshots[i] && !found; i++) {
        if (strcmp(self->snapshots[i]->collection.id, id) == 0) {
            found = ica_snapshot_keep(self->snapshots[i]);
        }
    }
    (void)pthread_mutex_unlock(&self->mutex);
    return found;
}

/* Put a snapshot first, in the place of an older one of the same collection or of the last one.
 * NULL only takes that of the collection out. */
static void remember_snapshot(struct ica_collections *self, const char *id,
                              struct ica_snapshot *snapshot)
{
    struct ica_snapshot *next = snapshot ? ica_snapshot_keep(snapshot) : NULL;
    (void)pthread_mutex_lock(&self->mutex);
    size_t i = 0;
    while (i < MAX_SNAPSHOTS && self->snapshots[i] &&
           strcmp(self->snapshots[i]->collection.id, id) != 0) {
        i++;
    }
    i = ica_size_min(i, MAX_SNAPSHOTS - 1);
    struct ica_snapshot *dropped = self->snapshots[i];
    if (next) {
        memmove(self->snapshots + 1, self->snapshots, i * sizeof(struct ica_snapshot *));
        self->snapshots[0] = next;
    } else {
        memmove(self->snapshots + i, self->snapshots + i + 1,
                (MAX_SNAPSHOTS - 1 - i) * sizeof(struct ica_snapshot *));
        self->snapshots[MAX_SNAPSHOTS - 1] = NULL;
    }
    (void)pthread_mutex_unlock(&self->mutex);
    ica_snapshot_release(dropped);
}

/* Whether nothing has changed between the two, not even quietly. */
static bool is_same(const struct ica_collection *a, const struct ica_collection *b)
{
    return a->revision == b->revision && a->next_image == b->next_image &&
           a->has_news == b->has_news;
}

enum ica_status ica_collections_snapshot(struct ica_collections *self, const char *id,
                                         struct ica_snapshot **out, struct ica_error *err)
{
    struct ica_collection_store *store = self->config.store;
    struct ica_snapshot *older = find_snapshot(self, id);
    struct ica_collection now = {0};
    enum ica_status status = older ? ica_collection_read(store, id, &now, err) : ICA_OK;
    *out = NULL;
    if (!status && older && is_same(&older->collection, &now)) {
        *out = older;
        return ICA_OK;
    }
    if (!status) {
        status = ica_snapshot_load(out, store, id, older, err);
    }
    ica_snapshot_release(older);
    if (!status) {
        remember_snapshot(self, id, *out);
    }
    return status;
}

/* ---- Vectors --------------------------------------------------------------------------------- */

enum ica_status ica_collections_vectors(struct ica_collections *self,
                                        const struct ica_snapshot *snapshot,
                                        struct ica_vector_table **out, struct ica_error *err)
{
    return ica_vector_table_load(out, self->config.store, snapshot, &self->engine.embedder->model,
                                 err);
}

/* ---- Collections ----------------------------------------------------------------------------- */

enum ica_status ica_collection_name_check(const char *name, struct ica_error *err)
{
    size_t size = strlen(name);
    if (size == 0 || size >= ICA_MAX_COLLECTION_NAME || !ica_text_is_utf8(name, size)) {
        return ica_error_set(err, ICA_EINVALID, "A name has 1 to %d bytes of UTF-8.",
                             ICA_MAX_COLLECTION_NAME - 1);
    }
    return ICA_OK;
}

/* The folder's one name, absolute and without links; whoever has the folder knows it. */
static enum ica_status find_folder(struct ica_collections *self, const char *path,
                                   char out[ICA_MAX_COLLECTION_PATH], struct ica_error *err)
{
    struct ica_image_folder *folder = NULL;
    enum ica_status status =
        self->config.open_folder
            ? self->config.open_folder(self->config.context, path, &folder, err)
            : ICA_OK;
    const char *name = folder ? folder->path : path;
    if (!status && strlen(name) >= ICA_MAX_COLLECTION_PATH) {
        status = ica_error_set(err, ICA_EINVALID, "The path of %.200s is too long.", path);
    }
    if (!status) {
        (void)snprintf(out, ICA_MAX_COLLECTION_PATH, "%s", name);
    }
    ica_image_folder_destroy(folder);
    return status;
}

enum ica_status ica_collections_create(struct ica_collections *self, const char *name,
                                       const char *path, const char *settings, const char *owner,
                                       struct ica_collection *out, struct ica_error *err)
{
    struct ica_collection_store *store = self->config.store;
    struct ica_grouping_options options;
    *out = (struct ica_collection){.created_s = (int64_t)time(NULL)};
    enum ica_status status = ica_collection_name_check(name, err);
    if (!status) {
        status = ica_grouping_settings_read(settings, &self->config.grouping, &options, err);
    }
    if (!status && *path) {
        status = find_folder(self, path, out->folder, err);
    }
    if (status) {
        return status;
    }
    ica_random_id(out->id);
    (void)snprintf(out->name, sizeof out->name, "%s", name);
    (void)snprintf(out->owner, sizeof out->owner, "%s", owner);
    const struct ica_grouping grouping = {
        .id = 1, .name = "", .settings = settings, .reason = "", .is_due = true};
    out->revision = 1;
    return store->ops->create(store, out, &grouping, err);
}

static enum ica_status find_new_folder(struct ica_collections *self, const char *id,
                                       const char *path, char out[ICA_MAX_COLLECTION_PATH],
                                       struct ica_error *err)
{
    struct ica_collection now = {0};
    enum ica_status status = ica_collection_read(self->config.store, id, &now, err);
    if (!status && (!*now.folder || !*path)) {
        status = ica_error_set(err, ICA_EINVALID,
                               *path ? "This collection holds uploaded images and has no folder."
                                     : "The folder's path is empty.");
    }
    return status ? status : find_folder(self, path, out, err);
}

enum ica_status ica_collections_change(struct ica_collections *self, const char *id,
                                       int64_t revision, const char *name, const char *path,
                                       struct ica_error *err)
{
    struct ica_collection_store *store = self->config.store;
    char folder[ICA_MAX_COLLECTION_PATH];
    const struct ica_collection_change change = {.name = name, .folder = path ? folder : NULL};
    enum ica_status status = name ? ica_collection_name_check(name, err) : ICA_OK;
    if (!status && path) {
        status = find_new_folder(self, id, path, folder, err);
    }
    return status ? status : store->ops->change(store, id, revision, &change, NULL, err);
}

enum ica_status ica_collections_remove(struct ica_collections *self, const char *id,
                                       struct ica_error *err)
{
    struct ica_collection_store *store = self->config.store;
    enum ica_status status = store->ops->remove(store, id, err);
    if (!status) {
        remember_snapshot(self, id, NULL);
    }
    return status;
}
