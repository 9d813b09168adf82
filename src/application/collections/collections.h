/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: reading and changing persistent collections. Thread-safe; other processes may work on
 * the same store. */
#ifndef ICA_APPLICATION_COLLECTIONS_COLLECTIONS_H
#define ICA_APPLICATION_COLLECTIONS_COLLECTIONS_H

#include <stddef.h>

#include "application/collections/snapshot.h"
#include "application/folders/outside_facts.h"
#include "application/runs/cluster_images.h"
#include "ports/blob_store.h"
#include "ports/collection_store.h"
#include "ports/image_folder.h"
#include "ports/sidecar.h"

#define ICA_MAX_COLLECTION_IMAGES 1000000

/* All borrowed. */
struct ica_collections_config {
    struct ica_collection_store *store;
    const char *store_folder; /* where the store has its files; NULL or "" if it has none */
    struct ica_blob_store *blobs;
    bool offloads_previews;          /* new previews go to the blob store: collection_images.h */
    const struct ica_engine *engine; /* copied */
    struct ica_embedder *background; /* second model, run on all images when idle; may be NULL */
    struct ica_grouping_options grouping; /* defaults for options that a grouping does not set */
    size_t max_file_bytes;
    const struct ica_path_patterns *excluded; /* --exclude; may be NULL */
    const char *followed;                     /* as in the folders that `open_folder` opens */
    const struct ica_sidecar *sidecar;        /* reads XMP files; NULL: they are ignored */
    ica_takeout_read *takeout; /* reads Google Takeout's JSON files; NULL: they are ignored */
    /* Open a folder with the program's settings. Error messages name the folder. */
    enum ica_status (*open_folder)(void *context, const char *path, struct ica_image_folder **out,
                                   struct ica_error *err);
    void *context;
    /* Fill in the file system's facts (struct ica_copy_facts) about the near-duplicates, whose
     * absolute paths are indexed by `source`. If NULL, no copy in a folder can be removed. */
    enum ica_status (*inspect_copies)(struct ica_result *result, const char *const paths[],
                                      bool verifies, struct ica_error *err);
    /* For each wanted image of `n`, add the traits found in its related files. May be NULL. */
    enum ica_status (*inspect_related)(const struct ica_fact_readers *readers,
                                       const char *const paths[], const bool is_wanted[], size_t n,
                                       unsigned traits[], struct ica_error *err);
};

struct ica_collections;
struct ica_catalogue_cache;
struct ica_date_cache;

/* Fails with ICA_ENOMEM. */
enum ica_status ica_collections_open(struct ica_collections **out,
                                     const struct ica_collections_config *config,
                                     struct ica_error *err) ICA_MUST_CHECK;

const struct ica_collections_config *ica_collections_config(const struct ica_collections *self);

/* Open the collection's folder, to be destroyed whatever is returned. Fails like `open_folder`, and
 * with ICA_EINVALID if the folder has become a link that is not followed. */
enum ica_status ica_collection_open_folder(const struct ica_collections_config *config,
                                           const struct ica_collection *collection,
                                           struct ica_image_folder **out,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* Whether the file at `path` below the collection's folder is left out: --exclude covers it, or it
 * lies behind a link that is not followed. */
bool ica_collection_excludes(const struct ica_collections *self,
                             const struct ica_collection *collection, const char *path);

struct ica_date_cache *ica_collections_date_cache(struct ica_collections *self);

/* For text search: search/catalogue_cache.h. */
struct ica_catalogue_cache *ica_collections_catalogue_cache(struct ica_collections *self);

/* Fails with ICA_EINVALID if the name is not valid for a collection or grouping. */
enum ica_status ica_collection_name_check(const char *name, struct ica_error *err) ICA_MUST_CHECK;

/* ICA_EINVALID: a grouping cannot have these settings (grouping_settings.h), or their model is not
 * installed. */
enum ica_status ica_collections_check_settings(const struct ica_collections *self,
                                               const char *settings,
                                               struct ica_error *err) ICA_MUST_CHECK;

/* Queries about the collection as it is now; to be closed. ICA_ENOTFOUND, and what the store fails
 * with. */
enum ica_status ica_collections_query(struct ica_collections *self, const char *id,
                                      struct ica_collection_queries **out,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Load the whole collection, which is slow for a large one. The caller releases it. Fails with
 * ICA_ENOTFOUND, or an error of the store. */
enum ica_status ica_collections_snapshot(struct ica_collections *self, const char *id,
                                         struct ica_snapshot **out,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* The vectors of the snapshot's images by the engine's model; to be released. Fails like
 * ica_vector_table_load(). */
enum ica_status ica_collections_vectors(struct ica_collections *self,
                                        const struct ica_snapshot *snapshot,
                                        struct ica_vector_table **out,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* The path by which a collection knows a folder: absolute, with links resolved. Fails like
 * `open_folder`. */
enum ica_status ica_collections_resolve_folder(struct ica_collections *self, const char *path,
                                               char out[ICA_MAX_COLLECTION_PATH],
                                               struct ica_error *err) ICA_MUST_CHECK;

/* Create a collection for the folder at `path`, or for uploads if `path` is "". `owner` is the id
 * of an API key, or "" for none. The collection starts with no images and one grouping with
 * `settings` (grouping_settings.h), which is yet to be computed. Fails with ICA_EINVALID (name too
 * long, unknown option, the folder already has a collection), or an error of the folder or the
 * store. */
enum ica_status ica_collections_create(struct ica_collections *self, const char *name,
                                       const char *path, const char *settings, const char *owner,
                                       struct ica_collection *out,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Change a collection's name, the `path` of its folder, or both; NULL keeps one. The next update
 * finds the images in the new folder. Fails with ICA_EINVALID (also: it has no folder, or another
 * collection has that one), ICA_ENOTFOUND, ICA_ECONFLICT (`revision` is stale; 0 = any), or an
 * error from opening the folder. */
enum ica_status ica_collections_change(struct ica_collections *self, const char *id,
                                       int64_t revision, const char *name, const char *path,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Delete a collection with everything in it; its folder is left alone. Fails with ICA_ENOTFOUND. */
enum ica_status ica_collections_remove(struct ica_collections *self, const char *id,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* An upload that is already in the blob store. */
struct ica_uploaded_file {
    const char *name; /* any bytes but 0 */
    char sha256[ICA_SHA256_TEXT_SIZE];
    uint64_t size_bytes;
    struct ica_sent_sidecar sidecar; /* also in the blob store */
};

/* Add uploads to a collection, to be embedded by the next update. `numbers` gets their image
 * numbers. A file with the name and bytes of an image is that image; it only gains a sidecar that
 * comes with it. Fails with ICA_EINVALID (the collection is folder-based or full), ICA_ENOTFOUND,
 * ICA_EBUSY (other changes kept coming first), or an error of the store. */
enum ica_status ica_collections_upload(struct ica_collections *self, const char *id,
                                       const struct ica_uploaded_file files[], size_t n,
                                       int64_t numbers[], struct ica_error *err) ICA_MUST_CHECK;

/* Change a grouping, or create one if `*grouping` is 0 and return its id there. New settings mark
 * it for recomputation. A NULL name or settings stays unchanged. Fails with ICA_EINVALID,
 * ICA_ENOTFOUND, ICA_ECONFLICT. */
enum ica_status ica_collections_put_grouping(struct ica_collections *self, const char *id,
                                             int64_t revision, int64_t *grouping, const char *name,
                                             const char *settings,
                                             struct ica_error *err) ICA_MUST_CHECK;

/* Record which grouping the page shows on every device. ICA_ENOTFOUND, ICA_ECONFLICT. */
enum ica_status ica_collections_choose_grouping(struct ica_collections *self, const char *id,
                                                int64_t grouping,
                                                struct ica_error *err) ICA_MUST_CHECK;

/* ICA_EINVALID (it is the last one), ICA_ENOTFOUND, ICA_ECONFLICT. */
enum ica_status ica_collections_remove_grouping(struct ica_collections *self, const char *id,
                                                int64_t revision, int64_t grouping,
                                                struct ica_error *err) ICA_MUST_CHECK;

/* ---- Decisions ------------------------------------------------------------------------------- */

/* Record an edit as a decision, and clear the redo history. `*group`, which may be NULL, gets the
 * id of the affected group. Fails with ICA_EINVALID (incomplete edit, no step to continue),
 * ICA_ENOTFOUND (collection, grouping, group or image), ICA_ECONFLICT. */
enum ica_status ica_collections_edit(struct ica_collections *self, const char *id, int64_t revision,
                                     const struct ica_edit *edit, int64_t *group,
                                     struct ica_error *err) ICA_MUST_CHECK;

struct ica_undo {
    bool redoes;
    bool sees_people; /* else decisions about people are skipped */
};

/* Undo the last active step, or redo the first undone one. A step is a decision with those that
 * continue it. Fails with ICA_EINVALID (there is
 * none), ICA_EWITHHELD (all were skipped), ICA_ENOTFOUND, ICA_ECONFLICT. */
enum ica_status ica_collections_undo(struct ica_collections *self, const char *id, int64_t revision,
                                     struct ica_undo undo, struct ica_error *err) ICA_MUST_CHECK;

/* `self` may be NULL. Snapshots may be kept longer. */
void ica_collections_close(struct ica_collections *self);

#endif
