/* SPDX-License-Identifier: Apache-2.0 */
/* Port: embedding queue. The images that a second model has yet to embed, in the background.
 * Analysers use it too, as ica_analyser_model() (ports/annotation_store.h).
 *
 * The store maintains it: an image enters when it is added or its file changes, and leaves when its
 * embedding is put (ports/vector_store.h), by whichever process. Putting one twice does no harm, so
 * a lease only saves work. Thread-safe; several processes may use one queue. */
#ifndef ICA_PORTS_EMBEDDING_QUEUE_H
#define ICA_PORTS_EMBEDDING_QUEUE_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "domain/collection/collection.h"
#include "domain/model.h"

#define ICA_MAX_QUEUE_BATCH 64
#define ICA_MAX_PROMOTED    1000
/* An unreadable image is tried again after a minute, then after ten times as long, and so on. A
 * change of its file resets the count. */
#define ICA_MAX_EMBEDDING_ATTEMPTS 6

struct ica_queue_progress {
    size_t total;  /* images of the collection */
    size_t done;   /* those that do not wait for their first attempt */
    size_t failed; /* those of `done` that could not be read again */
};

struct ica_queue_batch {
    char collection[ICA_COLLECTION_ID_SIZE];
    int64_t images[ICA_MAX_QUEUE_BATCH]; /* image numbers */
    size_t n;                            /* 0: there is nothing to do now */
    bool is_promoted;                    /* a search waits for some of them */
};

struct ica_embedding_queue;

/* All fail like the collection store. */
struct ica_embedding_queue_ops {
    /* Lease up to `limit` <= ICA_MAX_QUEUE_BATCH images of one collection: promoted ones first,
     * then the newest. Gives none while any job (ports/job_store.h) waits or runs. */
    enum ica_status (*take)(struct ica_embedding_queue *self, const struct ica_model *model,
                            size_t limit, unsigned lease_ms, struct ica_queue_batch *out,
                            struct ica_error *err);

    /* End the lease of a batch, count an attempt for the `n_failed` images `failed`, and log the
     * progress (ports/event_log.h): at the end, for a promoted batch, else once a second. */
    enum ica_status (*finish)(struct ica_embedding_queue *self, const struct ica_model *model,
                              const struct ica_queue_batch *batch, const int64_t failed[],
                              size_t n_failed, struct ica_error *err);

    /* Give out no images of the collection `id` for `pause_ms`. */
    enum ica_status (*pause)(struct ica_embedding_queue *self, const struct ica_model *model,
                             const char *id, unsigned pause_ms, struct ica_error *err);

    /* Move `n` <= ICA_MAX_PROMOTED images to the front, in this order. `*n_waiting` gets how many
     * of them wait for their first attempt; the others stay where they are. Does not wait for a
     * long write: ICA_EBUSY. */
    enum ica_status (*promote)(struct ica_embedding_queue *self, const struct ica_model *model,
                               const char *id, const int64_t images[], size_t n, size_t *n_waiting,
                               struct ica_error *err);

    /* Never waits for a writer. An unknown collection is empty. */
    enum ica_status (*progress)(struct ica_embedding_queue *self, const struct ica_model *model,
                                const char *id, struct ica_queue_progress *out,
                                struct ica_error *err);
};

/* Owned by its collection store. */
struct ica_embedding_queue {
    const struct ica_embedding_queue_ops *ops;
};

#endif
