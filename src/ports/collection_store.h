/* SPDX-License-Identifier: Apache-2.0 */
/* Port: collection store. Keeps collections: their images with all that models have seen in them,
 * groupings, and what users decided.
 *
 * Whatever a call changes is changed whole or not at all, and outlives the process once the call
 * has returned. Several processes may use one store. Thread-safe; a visitor that is called back
 * must not call the store. */
#ifndef ICA_PORTS_COLLECTION_STORE_H
#define ICA_PORTS_COLLECTION_STORE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/buffer.h"
#include "base/error.h"
#include "domain/collection/collection.h"
#include "domain/collection/decision.h"
#include "domain/model.h"
#include "ports/collection_queries.h"
#include "ports/derived_store.h"
#include "ports/embedding_queue.h"
#include "ports/feature_cache.h"
#include "ports/vector_store.h"

/* An image as it is put: what is known of its file, and what a model has seen. All borrowed. */
struct ica_image_entry {
    struct ica_collection_image image;
    /* With miniature, colours and `model`'s numbers; NULL: the embeddings stay, unless the image
     * has other content or a problem now. Other models' embeddings stay unless the content differs.
     */
    const struct ica_image_features *features;
    const struct ica_buffer *preview; /* a small JPEG; likewise */
    bool is_new;                      /* there is none of its number yet; 0 takes the next one */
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
    const char *failure; /* the first one; "" without */
};

/* Changes of one collection, made at a stroke. */
struct ica_collection_change {
    const char *name;   /* NULL: as it is */
    const char *folder; /* likewise; ICA_EINVALID if another collection has it */
    /* A key's new role; NULL: none. A new owner replaces the old one, who keeps no role.
     * ICA_EINVALID: too many grants. */
    const struct ica_grant *grant;
    const struct ica_model *model;        /* of the features below */
    const struct ica_image_entry *images; /* put, or replaced by number */
    size_t n_images;
    const struct ica_image_quality *qualities; /* replaced; unknown numbers are ignored */
    size_t n_qualities;
    const struct ica_batch_report *batch; /* NULL: none */
    const int64_t *gone;                  /* numbers of images that are forgotten */
    size_t n_gone;
    const struct ica_grouping *grouping;          /* put, or replaced by id; NULL: none */
    const struct ica_grouping *grouping_settings; /* only its name, settings and is_due change */
    /* Only its texts are put, each in place of one for the same group and decision; nothing else
     * may change with it. Those who saw the revision before may still make their changes. */
    const struct ica_grouping *grouping_texts;
    /* `grouping` only moves images between the categories that it had. Here too, those who saw the
     * revision before may still make their changes. */
    bool keeps_groups;
    int64_t removed_grouping;            /* 0: none */
    const struct ica_decision *decision; /* a new one; those that are undone now are past */
    int64_t toggled_decision; /* the number of one that is undone, or redone if it was; 0: none */
    const struct ica_map_place *map; /* all places, ascending by image; NULL: as it is */
    size_t n_map;
    int64_t next_image; /* 0: as it is */
    int64_t next_group; /* 0: as it is */
    bool is_quiet;      /* images are only on their way: the revision stays, as readers need not
                           look again yet, */
    bool ends_quiet;    /* but now they should */
};

/* An unused file is kept this long after its upload, and after its collection's removal. */
#define ICA_FILE_GRACE_S 86400

struct ica_collection_store;

/* Visitors are as in collection_reader.h. */
/* The numbers are borrowed too; the miniature's samples are on a shelf of the store's. */
typedef enum ica_status ica_visit_features(void *context, int64_t image,
                                           const struct ica_image_features *features,
                                           struct ica_error *err);

/* All fail with ICA_EBUSY (another process keeps the store locked), ICA_ECORRUPT, ICA_EFULL (no
 * room left), ICA_EIO, ICA_ENOMEM, and what is named; those that change something with ICA_EDENIED
 * where the store is read only. */
struct ica_collection_store_ops {
    /* All, the oldest first; or only that of `id` unless it is NULL. */
    enum ica_status (*list)(struct ica_collection_store *self, const char *id,
                            ica_visit_collection *visit, void *context, struct ica_error *err);

    /* Of the new collection id, name, folder, owner and the time count; it has the one grouping,
     * and the revision 1. ICA_EINVALID: there is one of that id or folder. */
    enum ica_status (*create)(struct ica_collection_store *self,
                              const struct ica_collection *collection,
                              const struct ica_grouping *grouping, struct ica_error *err);

    /* ICA_ENOTFOUND. */
    enum ica_status (*remove)(struct ica_collection_store *self, const char *id,
                              struct ica_error *err);

    /* By number. Whether `model` has seen them is said, or any at all for NULL. */
    enum ica_status (*images)(struct ica_collection_store *self, const char *id,
                              const struct ica_model *model, ica_visit_image *visit, void *context,
                              struct ica_error *err);

    /* What `model` has seen, by number; only of the `n` images `which`, ascending, unless that is
     * NULL. Features of another length than the model has now are left out. Without a
     * model: the miniatures of the images `which`, whichever model has seen them, and no numbers.
     */
    enum ica_status (*features)(struct ica_collection_store *self, const char *id,
                                const struct ica_model *model, const int64_t which[], size_t n,
                                ica_visit_features *visit, void *context, struct ica_error *err);

    /* Append the JPEG to `out`, and nothing if there is none. */
    enum ica_status (*preview)(struct ica_collection_store *self, const char *id, int64_t image,
                               struct ica_buffer *out, struct ica_error *err);

    /* Open queries about the collection as it is now. ICA_ENOTFOUND. */
    enum ica_status (*query)(struct ica_collection_store *self, const char *id,
                             struct ica_collection_queries **out, struct ica_error *err);

    /* By image. */
    enum ica_status (*map)(struct ica_collection_store *self, const char *id,
                           ica_visit_map_place *visit, void *context, struct ica_error *err);

    /* Make the changes if the collection still has the `revision`, unless that is 0; `*now`, which
     * may be NULL, gets the new one. ICA_ECONFLICT (it has another), ICA_ENOTFOUND. */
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
    const char *path;                  /* of the store itself, as its messages have it */
    struct ica_vector_store *vectors;  /* the embeddings of its images */
    struct ica_embedding_queue *queue; /* those that are yet to be computed */
    struct ica_derived_store *derived; /* what was computed from them */
};

static inline void ica_collection_store_destroy(struct ica_collection_store *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
