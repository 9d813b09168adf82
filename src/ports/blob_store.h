/* SPDX-License-Identifier: Apache-2.0 */
/* Port: blob store. Keeps files by their content, each once, however often and by whatever names
 * they come. What a call that returned has put outlives the process. Thread-safe.
 * A store on another machine also fails with ICA_EBUSY while it is unreachable or refuses us. */
#ifndef ICA_PORTS_BLOB_STORE_H
#define ICA_PORTS_BLOB_STORE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/buffer.h"
#include "base/error.h"
#include "base/sha256.h"

struct ica_blob_store;

/* What is visited is borrowed for the call; what it returns but ICA_OK ends the visit. */
typedef enum ica_status ica_visit_blob(void *context, const char *sha256, uint64_t size_bytes,
                                       int64_t put_s, struct ica_error *err);

struct ica_blob_store_ops {
    /* Keep the bytes, and write their SHA-256. A file that was damaged is whole again. ICA_EFULL
     * (no room left), ICA_EIO, ICA_EDENIED. */
    enum ica_status (*put)(struct ica_blob_store *self, const void *bytes, size_t size,
                           char sha256[ICA_SHA256_TEXT_SIZE], struct ica_error *err);

    /* Have all that was put outlive a loss of power, too: one wait for the disk for many files.
     * ICA_EFULL, ICA_EIO. */
    enum ica_status (*sync)(struct ica_blob_store *self, struct ica_error *err);

    /* Append the content to `out`. ICA_ENOTFOUND, ICA_ECORRUPT (the file is not what it was),
     * ICA_ETOOLARGE, ICA_EIO, ICA_ENOMEM. */
    enum ica_status (*read)(struct ica_blob_store *self, const char *sha256, struct ica_buffer *out,
                            struct ica_error *err);

    /* The size of the content, without reading it. ICA_ENOTFOUND, ICA_EIO. */
    enum ica_status (*size)(struct ica_blob_store *self, const char *sha256, uint64_t *size_bytes,
                            struct ica_error *err);

    /* The path of the file that has the content, for copying it or linking to it; it is only to be
     * read, and may be missing or damaged. Owned; NULL when memory is short. A store without
     * local files lacks this operation. */
    char *(*locate)(struct ica_blob_store *self, const char *sha256);

    /* All of them, in any order; they may be read and removed meanwhile. */
    enum ica_status (*list)(struct ica_blob_store *self, ica_visit_blob *visit, void *context,
                            struct ica_error *err);

    /* Remove a file unless it was put, once more perhaps, after `until_s`, since the epoch. ICA_OK
     * also where there is none. A put that overlaps the call is never undone, however long either
     * is paused. ICA_EIO, ICA_EDENIED. */
    enum ica_status (*remove)(struct ica_blob_store *self, const char *sha256, int64_t until_s,
                              struct ica_error *err);

    /* The room that is left for more files; UINT64_MAX if it is not known. */
    uint64_t (*free_bytes)(struct ica_blob_store *self);

    /* Whether the latest request found the whole store unusable. Does not wait. Optional. */
    bool (*is_down)(struct ica_blob_store *self);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_blob_store *self);
};

struct ica_blob_store {
    const struct ica_blob_store_ops *ops;
};

static inline bool ica_blob_store_is_down(struct ica_blob_store *self)
{
    return self && self->ops->is_down && self->ops->is_down(self);
}

static inline void ica_blob_store_destroy(struct ica_blob_store *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
