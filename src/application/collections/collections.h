/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: collections, which are kept: looking at them, and changing them. Thread-safe; other
 * processes may work on the same store. */
#ifndef ICA_APPLICATION_COLLECTIONS_COLLECTIONS_H
#define ICA_APPLICATION_COLLECTIONS_COLLECTIONS_H

#include <stdbool.h>
#include <stddef.h>

#include "application/collections/snapshot.h"
#include "application/collections/vector_table.h"
#include "application/folders/outside_facts.h"
#include "application/runs/cluster_images.h"
#include "ports/blob_store.h"
#include "ports/collection_store.h"
#include "ports/image_folder.h"
#include "ports/takeout.h"

#define ICA_MAX_COLLECTION_IMAGES 1000000

/* All borrowed. */
struct ica_collections_config {
    struct ica_collection_store *store;
    struct ica_blob_store *blobs;
    bool offloads_previews;               /* new previews go to the blob store: previews.h */
    const struct ica_engine *engine;      /* copied */
    struct ica_embedder *background;      /* embeds all images as well, when idle; may be NULL */
    struct ica_grouping_options grouping; /* what counts where a grouping says nothing else */
    size_t max_file_bytes;
    const struct ica_sidecar *sidecar; /* reads XMP files; NULL: none are */
    ica_takeout_read *takeout;         /* likewise for JSON files beside photos */
    /* A folder to be read as the program's settings say. Fails with a message that names it. */
    enum ica_status (*open_folder)(void *context, const char *path, struct ica_image_folder **out,
                                   struct ica_error *err);
    void *context;
    /* Fill in what the disk says of the near-duplicates (struct ica_copy_facts), whose absolute
     * paths are indexed by `source`. NULL: it cannot be asked, and no copy in a folder can go. */
    enum ica_status (*inspect_copies)(struct ica_result *result, const char *const paths[],
                                      bool verifies, struct ica_error *err);
    /* Add the traits that their related files give the wanted ones of `n` images. May be NULL. */
    enum ica_status (*inspect_related)(const struct ica_fact_readers *readers,
                                       const char *const paths[], const bool is_wanted[], size_t n,
                                       unsigned traits[], struct ica_error *err);
};

struct ica_collections;
struct ica_label_cache;

/* ICA_ENOMEM. */
enum ica_status ica_collections_open(struct ica_collections **out,
                                     const struct ica_collections_config *config,
                                     struct ica_error *err) ICA_MUST_CHECK;

const struct ica_collections_config *ica_collections_config(const struct ica_collections *self);

/* For text search: search/collection_source.h. */
struct ica_label_cache *ica_collections_label_cache(struct ica_collections *self);

/* ICA_EINVALID: collections and groupings cannot be called so. */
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

/* All of the collection, which takes long for a large one; to be released. ICA_ENOTFOUND, and what
 * the store fails with. */
enum ica_status ica_collections_snapshot(struct ica_collections *self, const char *id,
                                         struct ica_snapshot **out,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* The vectors of the snapshot's images by the engine's model; to be released. Fails like
 * ica_vector_table_load(). */
enum ica_status ica_collections_vectors(struct ica_collections *self,
                                        const struct ica_snapshot *snapshot,
                                        struct ica_vector_table **out,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Make a collection of the folder at `path`, or, for "", one that images are sent to. It belongs to
 * the key with the id `owner`, or, for "", to nobody. It has no images yet, and one grouping with
 * `settings` (grouping_settings.h) that is due. ICA_EINVALID (a name that is too long, no such
 * option, there is a collection of the folder), what opening the folder fails with, and the store.
 */
enum ica_status ica_collections_create(struct ica_collections *self, const char *name,
                                       const char *path, const char *settings, const char *owner,
                                       struct ica_collection *out,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Change its name, the `path` of its folder, or both; NULL keeps one. The next update finds the
 * images in the new folder. ICA_EINVALID (also: it has no folder, or another collection has that
 * one), ICA_ENOTFOUND, ICA_ECONFLICT (it has not that `revision`; 0 = any), and what opening the
 * folder fails with. */
enum ica_status ica_collections_change(struct ica_collections *self, const char *id,
                                       int64_t revision, const char *name, const char *path,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Forget a collection with everything in it; its folder is left alone. ICA_ENOTFOUND. */
enum ica_status ica_collections_remove(struct ica_collections *self, const char *id,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* A file that was sent and is in the blob store already. */
struct ica_sent_file {
    const char *name; /* any bytes but 0 */
    char sha256[ICA_SHA256_TEXT_SIZE];
    uint64_t size_bytes;
    struct ica_sent_sidecar sidecar; /* likewise there */
};

/* Add images to a collection, which the next update looks at; `numbers` gets theirs. A file with
 * the name and bytes of an image is that image; it only gains a sidecar that comes with it.
 * ICA_EINVALID (the collection is one of a folder, or full), ICA_ENOTFOUND, and what the store
 * fails with. */
enum ica_status ica_collections_send(struct ica_collections *self, const char *id,
                                     const struct ica_sent_file files[], size_t n,
                                     int64_t numbers[], struct ica_error *err) ICA_MUST_CHECK;

/* Put a grouping: a new one for id 0, whose id is written there. It is due, if its settings differ
 * from before. Name and settings may be NULL: as they are. ICA_EINVALID, ICA_ENOTFOUND,
 * ICA_ECONFLICT. */
enum ica_status ica_collections_put_grouping(struct ica_collections *self, const char *id,
                                             int64_t revision, int64_t *grouping, const char *name,
                                             const char *settings,
                                             struct ica_error *err) ICA_MUST_CHECK;

/* ICA_EINVALID (it is the last one), ICA_ENOTFOUND, ICA_ECONFLICT. */
enum ica_status ica_collections_remove_grouping(struct ica_collections *self, const char *id,
                                                int64_t revision, int64_t grouping,
                                                struct ica_error *err) ICA_MUST_CHECK;

/* ---- Decisions ------------------------------------------------------------------------------- */

/* Make the decision, and what was undone can be redone no more. `*group`, which may be NULL, gets
 * the id of the group that it is about. ICA_EINVALID (an edit that says too little), ICA_ENOTFOUND
 * (collection, grouping, group or image), ICA_ECONFLICT. */
enum ica_status ica_collections_edit(struct ica_collections *self, const char *id, int64_t revision,
                                     const struct ica_edit *edit, int64_t *group,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Undo the last decision that holds, or redo the one that was undone last. ICA_EINVALID (there is
 * none), ICA_ENOTFOUND, ICA_ECONFLICT. */
enum ica_status ica_collections_undo(struct ica_collections *self, const char *id, int64_t revision,
                                     struct ica_error *err) ICA_MUST_CHECK;
enum ica_status ica_collections_redo(struct ica_collections *self, const char *id, int64_t revision,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* `self` may be NULL. Snapshots may be kept longer. */
void ica_collections_close(struct ica_collections *self);

#endif
