/* SPDX-License-Identifier: Apache-2.0 */
/* Creates, reads, changes and deletes collections: stored sets of images with their groupings. */

#include "application/collections/collections.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "application/collections/date_cache.h"
#include "application/collections/grouping_settings.h"
#include "application/collections/search/catalogue_cache.h"
#include "application/describing/user_vocabulary.h"
#include "application/sorting/categories.h"
#include "base/memory.h"
#include "base/outside_links.h"
#include "base/random_id.h"
#include "base/text.h"

struct ica_collections {
    struct ica_collections_config config;
    struct ica_engine engine;
    struct ica_catalogue_cache catalogues;
    struct ica_date_cache dates;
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
    (void)pthread_mutex_init(&self->catalogues.mutex, NULL);
    ica_date_cache_init(&self->dates);
    return ICA_OK;
}

const struct ica_collections_config *ica_collections_config(const struct ica_collections *self)
{
    return &self->config;
}

struct ica_catalogue_cache *ica_collections_catalogue_cache(struct ica_collections *self)
{
    return &self->catalogues;
}

struct ica_date_cache *ica_collections_date_cache(struct ica_collections *self)
{
    return &self->dates;
}

void ica_collections_close(struct ica_collections *self)
{
    if (!self) {
        return;
    }
    ica_shared_catalogue_release(self->catalogues.last);
    (void)pthread_mutex_destroy(&self->catalogues.mutex);
    ica_date_cache_clear(&self->dates);
    free(self);
}

enum ica_status ica_collections_query(struct ica_collections *self, const char *id,
                                      struct ica_collection_queries **out, struct ica_error *err)
{
    return self->config.store->ops->query(self->config.store, id, out, err);
}

enum ica_status ica_collections_snapshot(struct ica_collections *self, const char *id,
                                         struct ica_snapshot **out, struct ica_error *err)
{
    struct ica_collection_queries *queries;
    *out = NULL;
    enum ica_status status = ica_collections_query(self, id, &queries, err);
    return status ? status : ica_snapshot_load(out, &queries->reader, err);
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
        return ica_error_set(err, ICA_EINVALID, "A name must have 1 to %d bytes of UTF-8.",
                             ICA_MAX_COLLECTION_NAME - 1);
    }
    return ICA_OK;
}

enum ica_status ica_collections_check_settings(const struct ica_collections *self,
                                               const char *settings, struct ica_error *err)
{
    struct ica_grouping_options options;
    char model[ICA_MAX_MODEL_NAME];
    enum ica_status status =
        ica_grouping_settings_read(settings, &self->config.grouping, &options, err);
    ica_grouping_settings_model(settings, model);
    struct ica_engine engine = self->engine;
    if (*model) {
        engine.embedder = engine.models ? ica_model_set_embedder(engine.models, model) : NULL;
    }
    if (!status && *model && !engine.embedder) {
        return ica_error_set(err, ICA_EINVALID,
                             "The model \"%s\" is not installed: `image-cluster-ai models` lists "
                             "the models.",
                             model);
    }
    static const char *const choosers[] = {"by", "into", "strategy", "clusters", "granularity"};
    for (size_t i = 0;
         i < ICA_ARRAY_LEN(choosers) && !status && ica_grouping_classes_from(settings); i++) {
        char value[2];
        ica_settings_text_get(settings, choosers[i], value, sizeof value);
        if (*value) {
            status = ica_error_set(err, ICA_EINVALID,
                                   "The option \"" ICA_CLASSES_FROM
                                   "\" chooses the groups, so it cannot be used with \"%s\".",
                                   choosers[i]);
        }
    }
    status = status ? status : ica_user_vocabulary_check(&engine, &options, err);
    return status ? status : ica_categories_check(&engine, &options, err);
}

enum ica_status ica_collections_resolve_folder(struct ica_collections *self, const char *path,
                                               char out[ICA_MAX_COLLECTION_PATH],
                                               struct ica_error *err)
{
    struct ica_image_folder *folder = NULL;
    enum ica_status status = self->config.open_folder(self->config.context, path, &folder, err);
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
    *out = (struct ica_collection){.created_s = (int64_t)time(NULL), .has_videos = *path != 0};
    enum ica_status status = ica_collection_name_check(name, err);
    if (!status) {
        status = ica_collections_check_settings(self, settings, err);
    }
    if (!status && *path) {
        status = ica_collections_resolve_folder(self, path, out->folder, err);
    }
    status = status ? status : ica_random_id(out->id, err);
    if (status) {
        return status;
    }
    (void)snprintf(out->name, sizeof out->name, "%s", name);
    (void)snprintf(out->owner, sizeof out->owner, "%s", owner);
    const struct ica_grouping grouping = {
        .id = 1, .name = "", .settings = settings, .reason = "", .is_due = true};
    out->revision = 1;
    return store->ops->create(store, out, &grouping, err);
}

static enum ica_status resolve_new_folder(struct ica_collections *self, const char *id,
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
    return status ? status : ica_collections_resolve_folder(self, path, out, err);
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
        status = resolve_new_folder(self, id, path, folder, err);
    }
    return status ? status : store->ops->change(store, id, revision, &change, NULL, err);
}

enum ica_status ica_collections_remove(struct ica_collections *self, const char *id,
                                       struct ica_error *err)
{
    struct ica_collection_store *store = self->config.store;
    return store->ops->remove(store, id, err);
}

enum ica_status ica_collection_open_folder(const struct ica_collections_config *config,
                                           const struct ica_collection *collection,
                                           struct ica_image_folder **out, struct ica_error *err)
{
    enum ica_status status = config->open_folder(config->context, collection->folder, out, err);
    if (status || !ica_lies_outside(config->followed, collection->folder, (*out)->path)) {
        return status;
    }
    return ica_error_set(err, ICA_EINVALID,
                         "The collection's folder has become a link. If it has moved, run "
                         "`image-cluster-ai collections relocate %s DIR`, or PATCH the "
                         "collection's \"folder\".",
                         collection->id);
}

bool ica_collection_excludes(const struct ica_collections *self,
                             const struct ica_collection *collection, const char *path)
{
    return *collection->folder &&
           (ica_path_patterns_reach(self->config.excluded, collection->folder, path) ||
            ica_leads_outside(self->config.followed, collection->folder, path));
}
