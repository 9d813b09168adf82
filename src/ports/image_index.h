/* SPDX-License-Identifier: Apache-2.0 */
/* Port: image index. Stores the embeddings of image folders, so that each image is embedded
 * once.
 *
 * A generation is the set of a folder's embeddings by one model. Per model name, at most one
 * generation is current (complete, and used by searches) and at most one is next (being filled).
 * The next one replaces the current one atomically.
 *
 * Thread-safe: calls are serialised. A completed change survives a crash of the process. A
 * visitor must not call the index. */
#ifndef ICA_PORTS_IMAGE_INDEX_H
#define ICA_PORTS_IMAGE_INDEX_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "domain/image/image.h"
#include "domain/model.h"

#define ICA_MAX_INDEX_PATH 4096 /* bytes, including the terminator */

#define ICA_NO_FACTS_STAMP (-1) /* indexed by a version that stored no dates or positions */

/* Only the name, version, weights_sha256 and dim of `model` are stored; the rest is zero. */
struct ica_index_generation {
    int64_t id; /* > 0, never reused; 0: no generation */
    struct ica_model model;
    bool is_current;
    size_t n_images; /* files with an embedding */
    size_t n_failed; /* unreadable files */
};

/* What a new vector tells about the outdated entries that the file has for the folder's other
 * models, which are those without a content hash, or of an older reading. */
enum ica_index_verdict {
    ICA_INDEX_UNCHECKED,
    ICA_INDEX_CONFIRMED, /* it equals the file's old vector: they take its hash and reading */
    ICA_INDEX_REFUTED,   /* they are removed */
};

/* A file of a generation. Paths are bytes as the file system has them, relative to the folder. */
struct ica_index_file {
    const char *path;
    uint64_t size_bytes;
    int64_t mtime_ns; /* since the epoch */
    int64_t ctime_ns; /* 0 before format 5 */
    uint64_t inode;
    int64_t content_hash; /* ica_sha256_prefix() of the bytes that were embedded; 0: unknown */
    int reading;          /* version of the decoding pipeline, defined by the caller */
    const char *reason;   /* why it has no vector: a sentence, or "" for a non-image; else NULL */
    const float *vector;  /* model.dim floats of length one or all 0, unless there is a reason */
    const char *notes;    /* title and keywords (photo_notes.h); may be NULL */
    /* Only the date, its kind and the position are kept. `files` always gives it, `vectors` never;
     * NULL in a write means that there are none. */
    const struct ica_image_info *info;
    /* the caller's hash of the file name and sidecars that the metadata came from */
    int64_t facts_stamp;
    enum ica_index_verdict verdict; /* for a write; not stored */
};

struct ica_image_index;

/* Arguments are borrowed for the call. A status other than ICA_OK ends the visit and is
 * returned. */
typedef enum ica_status ica_index_visit_generation(void *context, const char *folder,
                                                   const struct ica_index_generation *generation,
                                                   struct ica_error *err);
typedef enum ica_status ica_index_visit_file(void *context, const struct ica_index_file *file,
                                             struct ica_error *err);

/* All fail with ICA_EBUSY (another process keeps the index locked), ICA_ECORRUPT (it was damaged,
 * or a visitor said so: the index is then emptied, so that the next call may succeed), ICA_EIO,
 * ICA_ENOMEM, and the errors listed below. Writes fail with ICA_EDENIED if the index is read only.
 * A change that fails changes nothing. */
struct ica_image_index_ops {
    /* The generations of `folder`, or of all folders if it is NULL, sorted bytewise by folder, then
     * by model and the current one first. */
    enum ica_status (*list)(struct ica_image_index *self, const char *folder,
                            ica_index_visit_generation *visit, void *context,
                            struct ica_error *err);

    /* The next generation of `folder` for `model`: the one that is being filled, or a new one. One
     * for another model of the same name is dropped. */
    enum ica_status (*begin)(struct ica_image_index *self, const char *folder,
                             const struct ica_model *model, int64_t *generation,
                             struct ica_error *err);

    /* Visit a generation's files, sorted bytewise by path, without their vectors. */
    enum ica_status (*files)(struct ica_image_index *self, int64_t generation,
                             ica_index_visit_file *visit, void *context, struct ica_error *err);

    /* Visit the embedded files with their vectors, in any order; only `path` if it is not NULL. */
    enum ica_status (*vectors)(struct ica_image_index *self, int64_t generation, const char *path,
                               ica_index_visit_file *visit, void *context, struct ica_error *err);

    /* Put or replace `n` files and take the `n_gone` paths out. A file that comes with neither
     * vector nor reason keeps its vector, and without `info` its notes and facts too. ICA_ENOTFOUND
     * (the generation is gone: another process has replaced it). */
    enum ica_status (*write)(struct ica_image_index *self, int64_t generation, size_t n,
                             const struct ica_index_file files[], size_t n_gone,
                             const char *const gone[], struct ica_error *err);

    /* Make the next generation current and drop its predecessor. Does nothing if it is current
     * already. Fails with ICA_ENOTFOUND if the generation is gone. */
    enum ica_status (*promote)(struct ica_image_index *self, int64_t generation,
                               struct ica_error *err);

    /* Delete a folder's generations; only those of the named `model` if it is not NULL. Finding
     * none is not an error: `*n_removed` is 0. */
    enum ica_status (*remove)(struct ica_image_index *self, const char *folder, const char *model,
                              size_t *n_removed, struct ica_error *err);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_image_index *self);
};

struct ica_image_index {
    const struct ica_image_index_ops *ops;
    bool is_read_only; /* constant after open */
};

static inline enum ica_status ica_image_index_list(struct ica_image_index *self, const char *folder,
                                                   ica_index_visit_generation *visit, void *context,
                                                   struct ica_error *err)
{
    return self->ops->list(self, folder, visit, context, err);
}

static inline enum ica_status ica_image_index_begin(struct ica_image_index *self,
                                                    const char *folder,
                                                    const struct ica_model *model,
                                                    int64_t *generation, struct ica_error *err)
{
    return self->ops->begin(self, folder, model, generation, err);
}

static inline enum ica_status ica_image_index_files(struct ica_image_index *self,
                                                    int64_t generation, ica_index_visit_file *visit,
                                                    void *context, struct ica_error *err)
{
    return self->ops->files(self, generation, visit, context, err);
}

static inline enum ica_status ica_image_index_vectors(struct ica_image_index *self,
                                                      int64_t generation, const char *path,
                                                      ica_index_visit_file *visit, void *context,
                                                      struct ica_error *err)
{
    return self->ops->vectors(self, generation, path, visit, context, err);
}

static inline enum ica_status ica_image_index_write(struct ica_image_index *self,
                                                    int64_t generation, size_t n,
                                                    const struct ica_index_file files[],
                                                    size_t n_gone, const char *const gone[],
                                                    struct ica_error *err)
{
    return self->ops->write(self, generation, n, files, n_gone, gone, err);
}

static inline enum ica_status ica_image_index_promote(struct ica_image_index *self,
                                                      int64_t generation, struct ica_error *err)
{
    return self->ops->promote(self, generation, err);
}

static inline enum ica_status ica_image_index_remove(struct ica_image_index *self,
                                                     const char *folder, const char *model,
                                                     size_t *n_removed, struct ica_error *err)
{
    return self->ops->remove(self, folder, model, n_removed, err);
}

static inline void ica_image_index_destroy(struct ica_image_index *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
