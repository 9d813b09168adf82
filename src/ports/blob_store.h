/* SPDX-License-Identifier: Apache-2.0 */
/* Port: blob store. Content-addressed, deduplicated file storage. A completed put survives a crash
 * of the process. Thread-safe. A remote store also fails with ICA_EBUSY while it is unreachable or
 * denies access. */
#ifndef ICA_PORTS_BLOB_STORE_H
#define ICA_PORTS_BLOB_STORE_H

#include <stddef.h>
#include <stdint.h>

#include "base/buffer.h"
#include "base/error.h"
#include "base/sha256.h"

struct ica_blob_store;

/* Arguments are borrowed for the call. A status other than ICA_OK ends the visit. */
typedef enum ica_status ica_visit_blob(void *context, const char *sha256, uint64_t size_bytes,
                                       int64_t put_s, struct ica_error *err);

struct ica_blob_store_ops {
    /* Store the bytes and return their SHA-256. Repairs a damaged copy. Fails with ICA_EFULL (no
     * room left), ICA_EIO, ICA_EDENIED. */
    enum ica_status (*put)(struct ica_blob_store *self, const void *bytes, size_t size,
                           char sha256[ICA_SHA256_TEXT_SIZE], struct ica_error *err);

    /* Make all earlier puts survive a power failure, with one disk flush for many files. Fails with
     * ICA_EFULL, ICA_EIO. */
    enum ica_status (*sync)(struct ica_blob_store *self, struct ica_error *err);

    /* Append the content to `out`. Fails with ICA_ENOTFOUND, ICA_ECORRUPT (hash mismatch),
     * ICA_EWITHHELD (this file is denied or archived), ICA_ETOOLARGE, ICA_EIO, ICA_ENOMEM. */
    enum ica_status (*read)(struct ica_blob_store *self, const char *sha256, struct ica_buffer *out,
                            struct ica_error *err);

    /* The size of the content, without reading it. ICA_ENOTFOUND, ICA_EIO. */
    enum ica_status (*size)(struct ica_blob_store *self, const char *sha256, uint64_t *size_bytes,
                            struct ica_error *err);

    /* The blob's local path, for copying or linking. The file must not be modified, and may be
     * missing or damaged. The caller frees the path; NULL if out of memory. A store without local
     * files lacks this operation. */
    char *(*locate)(struct ica_blob_store *self, const char *sha256);

    /* Visit all blobs, in any order. They may be read and removed during the visit. */
    enum ica_status (*list)(struct ica_blob_store *self, ica_visit_blob *visit, void *context,
                            struct ica_error *err);

    /* Remove a blob unless its latest put was after `until_s` (Unix time). A missing blob is not an
     * error. A put that overlaps the call is never undone, however long either is paused. Fails
     * with ICA_EIO, ICA_EDENIED. */
    enum ica_status (*remove)(struct ica_blob_store *self, const char *sha256, int64_t until_s,
                              struct ica_error *err);

    /* Free space; UINT64_MAX if unknown. */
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
