/* SPDX-License-Identifier: Apache-2.0 */
/* Deletes uploaded files that are no longer used, and queues jobs for uploads that a killed process
 * left unembedded. */
#include "application/jobs/maintenance.h"

#include <stdlib.h>
#include <string.h>

#include "application/jobs/jobs.h"
#include "base/memory.h"

#define NEARLY_FULL_BYTES ((uint64_t)256 << 20)
#define NS_PER_S          INT64_C(1000000000)

/* ---- Unused files ---------------------------------------------------------------------------- */

#define MAX_FAILED_REMOVALS 8 /* More in a row are the fault of the store, not of its files. */

struct sweep {
    const struct ica_collections_config *config;
    int64_t until_s;
    const atomic_bool *is_over;
    struct ica_blob_usage *usage;
    size_t n_failed; /* removals since the last that worked */
};

static enum ica_status sweep_file(void *context, const char *sha256, uint64_t size_bytes,
                                  int64_t put_s, struct ica_error *err)
{
    struct sweep *sweep = context;
    struct ica_collection_store *store = sweep->config->store;
    struct ica_blob_store *blobs = sweep->config->blobs;
    bool used = true;
    if (sweep->is_over && atomic_load(sweep->is_over)) {
        return ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
    }
    enum ica_status status = store->ops->uses(store, sha256, &used, err);
    if (!status && !used && put_s <= sweep->until_s) {
        int64_t released_s = 0;
        status = store->ops->released_at(store, sha256, &released_s, err);
        if (!status && released_s <= sweep->until_s) {
            status = blobs->ops->remove(blobs, sha256, sweep->until_s, err);
            sweep->n_failed = status ? sweep->n_failed + 1 : 0;
            if (status != ICA_EBUSY || sweep->n_failed > MAX_FAILED_REMOVALS) {
                return status;
            }
            status = ICA_OK; /* The store has logged the cause, and the file still takes space. */
        }
    }
    sweep->usage->n++;
    sweep->usage->bytes += size_bytes;
    return status;
}

enum ica_status ica_maintenance_sweep(struct ica_collections *collections, int64_t until_s,
                                      const atomic_bool *is_over, struct ica_blob_usage *usage,
                                      struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    struct sweep sweep = {.config = config, .until_s = until_s, .is_over = is_over, .usage = usage};
    *usage = (struct ica_blob_usage){0};
    return config->blobs->ops->list(config->blobs, sweep_file, &sweep, err);
}

/* ---- Unprocessed uploads --------------------------------------------------------------------- */

struct ids {
    char (*items)[ICA_COLLECTION_ID_SIZE];
    size_t n;
    size_t capacity;
};

static enum ica_status collect_id(void *context, const struct ica_collection *collection,
                                  struct ica_error *err)
{
    struct ids *ids = context;
    if (*collection->folder || collection->n_images == 0) {
        return ICA_OK;
    }
    if (!ICA_RESERVE(ids->items, ids->capacity, ids->n + 1)) {
        return ica_error_nomem(err, "the collections");
    }
    memcpy(ids->items[ids->n++], collection->id, sizeof *ids->items);
    return ICA_OK;
}

/* Stops the visit at the first unprocessed image. */
static enum ica_status find_unprocessed(void *context, const struct ica_collection_image *image,
                                        struct ica_error *err)
{
    bool *found = context;
    (void)err;
    *found = !image->is_embedded && !image->problem;
    return *found ? ICA_ECANCELLED : ICA_OK;
}

enum ica_status ica_maintenance_resume(struct ica_collections *collections,
                                       struct ica_job_store *jobs, struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    struct ica_collection_store *store = config->store;
    struct ids ids = {0};
    enum ica_status status = store->ops->list(store, NULL, collect_id, &ids, err);
    for (size_t i = 0; i < ids.n && !status; i++) {
        bool found = false;
        status = store->ops->images(store, ids.items[i], &config->engine->embedder->model,
                                    find_unprocessed, &found, err);
        if (found) {
            status = jobs->ops->add_routine(jobs, ids.items[i], ICA_MAX_WAITING_JOBS, err);
        }
    }
    free(ids.items);
    return status;
}

/* ---- Removing a collection ---- */

struct upload {
    char sha256[ICA_SHA256_TEXT_SIZE];
    int64_t received_s;
};

struct uploads {
    struct upload *items;
    size_t n;
    size_t capacity;
};

static enum ica_status collect_upload(void *context, const struct ica_collection_image *image,
                                      struct ica_error *err)
{
    struct uploads *uploads = context;
    if (!ICA_RESERVE(uploads->items, uploads->capacity, uploads->n + 1)) {
        return ica_error_nomem(err, "the uploads");
    }
    struct upload *upload = &uploads->items[uploads->n++];
    memcpy(upload->sha256, image->sha256, sizeof upload->sha256);
    upload->received_s = image->mtime_ns / NS_PER_S;
    return ICA_OK;
}

/* A file that has been uploaded again stays, because that upload may still be in progress. */
static void delete_uploads(const struct ica_collections_config *config,
                           const struct uploads *uploads)
{
    for (size_t i = 0; i < uploads->n; i++) {
        const struct upload *upload = &uploads->items[i];
        bool used = true;
        if (!config->store->ops->uses(config->store, upload->sha256, &used, NULL) && !used) {
            (void)config->blobs->ops->remove(config->blobs, upload->sha256, upload->received_s,
                                             NULL);
        }
    }
}

enum ica_status ica_maintenance_remove(struct ica_collections *collections, const char *id,
                                       struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    struct uploads uploads = {0};
    if (config->blobs && config->blobs->ops->free_bytes(config->blobs) < NEARLY_FULL_BYTES) {
        (void)config->store->ops->images(config->store, id, NULL, collect_upload, &uploads, NULL);
    }
    enum ica_status status = ica_collections_remove(collections, id, err);
    if (!status) {
        delete_uploads(config, &uploads);
    }
    free(uploads.items);
    return status;
}
