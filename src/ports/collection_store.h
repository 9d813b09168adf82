/* SPDX-License-Identifier: Apache-2.0 */
/* Port: collection store. Persists collections: their images and features, groupings, and users'
 * decisions.
 *
 * Every change is atomic, and survives a crash of the process once the call has returned.
 * Several processes may use one store. Thread-safe; a visitor must not call the store. */
#ifndef ICA_PORTS_COLLECTION_STORE_H
#define ICA_PORTS_COLLECTION_STORE_H

#include <stddef.h>
#include <stdint.h>

#include "base/buffer.h"
#include "base/error.h"
#include "domain/collection/collection.h"
#include "domain/collection/decision.h"
#include "domain/collection/inheritance.h"
#include "domain/model.h"
#include "ports/collection_queries.h"
#include "ports/derived_store.h"
#include "ports/embedding_queue.h"
#include "ports/feature_cache.h"
#include "ports/vector_store.h"

/* An image to store: its file metadata and its features. Pointers are borrowed. */
struct ica_image_entry {
    struct ica_collection_image image;
    /* Miniature (the tiny copy that near-duplicate detection compares), colours and the output of
     * `model`. NULL: the embeddings stay, unless the image has other content or a problem now.
     * Other models' embeddings stay unless the content differs. */
    const struct ica_image_features *features;
    const struct ica_buffer *preview; /* a small JPEG; NULL is treated as for `features` */
    bool is_new; /* its number is not in use yet; number 0 takes the next free one */
};

struct ica_image_quality {
    int64_t image;
    struct ica_quality quality;
};

/* Finishes a batch of a job (ports/job_store.h) in the transaction that writes its images, so that
 * they are written exactly once. */
struct ica_batch_report {
    int64_t batch;
    size_t n_embedded;
    size_t n_failed;
    const char *failure; /* the first error message, or "" */
};

/* Changes to one collection, applied in one transaction. */
struct ica_collection_change {
    const char *name;       /* NULL: unchanged */
    const char *folder;     /* NULL: unchanged; ICA_EINVALID if another collection has it */
    const bool *has_videos; /* NULL: unchanged */
    /* A key's new role; NULL: none. A new owner replaces the old one, who keeps no role.
     * ICA_EINVALID: too many grants. */
    const struct ica_grant *grant;
    const struct ica_model *model;        /* the model that computed the images' features */
    const struct ica_image_entry *images; /* inserted, or replaced by number */
    size_t n_images;
    int64_t *numbers; /* gets the number of each of `images`; may be NULL */
    const struct ica_image_quality *qualities; /* replaced; unknown numbers are ignored */
    size_t n_qualities;
    const struct ica_batch_report *batch; /* NULL: none */
    const int64_t *gone;                  /* numbers of the images to delete */
    size_t n_gone;
    const struct ica_succession *successions; /* the heirs of images whose files have gone */
    size_t n_successions;
    const struct ica_grouping *grouping;          /* inserted, or replaced by id; NULL: none */
    const struct ica_grouping *grouping_settings; /* only its name, settings and is_due change */
    /* Store only this grouping's texts, replacing those for the same group and decision. Cannot be
     * combined with other changes. Changes based on the previous revision remain valid. */
    const struct ica_grouping *grouping_texts;
    /* `grouping` only moves images between its existing categories. Changes based on the previous
     * revision remain valid. */
    bool keeps_groups;
    /* 0: unchanged. Changes based on the previous revision remain valid. */
    int64_t chosen_grouping;
    int64_t removed_grouping;            /* 0: none */
    const struct ica_decision *decision; /* a new decision; clears the redo history */
    bool keeps_people_redo;              /* `decision` leaves the redo history about people alone */
    /* The first decision of a step to undo, or to redo if it is undone; 0: none. */
    int64_t toggled_decision;
    const struct ica_map_place *map; /* all 2D map positions, ascending by image; NULL: unchanged */
    size_t n_map;
    int64_t next_image; /* 0: unchanged */
    int64_t next_group; /* 0: unchanged */
    /* an import is in progress: keep the revision, so that readers do not reload yet */
    bool is_quiet;
    bool ends_quiet; /* announce the earlier quiet changes to readers */
};

/* An unused file is kept this long after its upload, and after its collection's removal. */
#define ICA_FILE_GRACE_S 86400

struct ica_collection_store;

/* Visitors are as in collection_reader.h. */
/* `features` and its numbers are borrowed. The miniature's pixels are read from the store on
 * demand. */
typedef enum ica_status ica_visit_features(void *context, int64_t image,
                                           const struct ica_image_features *features,
                                           struct ica_error *err);

/* All fail with ICA_EBUSY (another process keeps the store locked), ICA_ECORRUPT, ICA_EFULL (no
 * room left), ICA_EIO, ICA_ENOMEM, and the errors listed below. Writes fail with ICA_EDENIED if the
 * store is read only. */
struct ica_collection_store_ops {
    /* Visit all collections, oldest first, or only `id` if it is not NULL. */
    enum ica_status (*list)(struct ica_collection_store *self, const char *id,
                            ica_visit_collection *visit, void *context, struct ica_error *err);

    /* Create a collection at revision 1 with one grouping. Uses only the id, name, folder, owner
     * and time of `collection`. Fails with ICA_EINVALID if the id or folder is taken. */
    enum ica_status (*create)(struct ica_collection_store *self,
                              const struct ica_collection *collection,
                              const struct ica_grouping *grouping, struct ica_error *err);

    /* Fails with ICA_ENOTFOUND. */
    enum ica_status (*remove)(struct ica_collection_store *self, const char *id,
                              struct ica_error *err);

    /* Visit the images, ordered by number. `is_embedded` refers to `model`, or to any model if
     * NULL. */
    enum ica_status (*images)(struct ica_collection_store *self, const char *id,
                              const struct ica_model *model, ica_visit_image *visit, void *context,
                              struct ica_error *err);

    /* Like `images` for any model, but only the hidden ones, also those whose files have gone. */
    enum ica_status (*hidden_images)(struct ica_collection_store *self, const char *id,
                                     ica_visit_image *visit, void *context, struct ica_error *err);

    /* Visit the features computed by `model`, ordered by image number: for the `n` images `which`
     * (ascending), or for all if NULL. Skips features whose length does not match the model. If
     * `model` is NULL, gives only the miniatures of `which`, from any model. */
    enum ica_status (*features)(struct ica_collection_store *self, const char *id,
                                const struct ica_model *model, const int64_t which[], size_t n,
                                ica_visit_features *visit, void *context, struct ica_error *err);

    /* Append the JPEG to `out`, and nothing if there is none. */
    enum ica_status (*preview)(struct ica_collection_store *self, const char *id, int64_t image,
                               struct ica_buffer *out, struct ica_error *err);

    /* Open queries about the collection as it is now. ICA_ENOTFOUND. */
    enum ica_status (*query)(struct ica_collection_store *self, const char *id,
                             struct ica_collection_queries **out, struct ica_error *err);

    /* Visit the 2D map positions, ordered by image. */
    enum ica_status (*map)(struct ica_collection_store *self, const char *id,
                           ica_visit_map_place *visit, void *context, struct ica_error *err);

    /* Apply the change if the collection is still at `revision` (0: any). `*now`, which may be
     * NULL, gets the new revision. Fails with ICA_ECONFLICT (revision mismatch), ICA_ENOTFOUND. */
    enum ica_status (*change)(struct ica_collection_store *self, const char *id, int64_t revision,
                              const struct ica_collection_change *change, int64_t *now,
                              struct ica_error *err);

    /* Whether any collection has an upload or a preview of this content in the blob store. */
    enum ica_status (*uses)(struct ica_collection_store *self, const char *sha256, bool *used,
                            struct ica_error *err);

    /* When a collection that used the file was last removed, since the epoch; 0 if none was. A
     * removal is remembered for at least ICA_FILE_GRACE_S, unless the disk was full. */
    enum ica_status (*released_at)(struct ica_collection_store *self, const char *sha256,
                                   int64_t *time_s, struct ica_error *err);

    /* Bytes that the store takes. */
    enum ica_status (*size)(struct ica_collection_store *self, uint64_t *bytes,
                            struct ica_error *err);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_collection_store *self);
};

struct ica_collection_store {
    const struct ica_collection_store_ops *ops;
    const char *path;                  /* the store's location, for messages */
    struct ica_vector_store *vectors;  /* the embeddings of its images */
    struct ica_embedding_queue *queue; /* embeddings yet to be computed */
    struct ica_derived_store *derived; /* cached results, such as duplicate sets */
    struct ica_annotation_store *annotations;
};

static inline void ica_collection_store_destroy(struct ica_collection_store *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
