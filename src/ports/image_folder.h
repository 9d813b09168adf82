/* SPDX-License-Identifier: Apache-2.0 */
/* Port: image folder. Lists the files of one folder and gives their content, so that an index of
 * its images can be kept. */
#ifndef ICA_PORTS_IMAGE_FOLDER_H
#define ICA_PORTS_IMAGE_FOLDER_H

#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include "base/buffer.h"
#include "base/error.h"
#include "base/parallel.h"
#include "base/path_pattern.h"

struct ica_folder_file {
    char *path; /* owned; relative to the folder */
    uint64_t size_bytes;
    int64_t mtime_ns;          /* since the epoch */
    int64_t ctime_ns;          /* since the epoch; also changes on a rename */
    uint64_t inode;            /* 0 where the file system has no lasting ones */
    bool named;                /* has an image extension, so failures are reported */
    bool is_video;             /* to be read as a video, which is not part of a photo */
    bool is_ignored;           /* counts as no image and no video, whatever it holds */
    struct ica_error *failure; /* owned; why this file or folder is unreadable, or NULL */
};

/* Zero-initialised is empty. */
struct ica_folder_files {
    struct ica_folder_file *items; /* sorted bytewise by path */
    size_t n_items;
    size_t capacity;
};

static inline void ica_folder_files_clear(struct ica_folder_files *files)
{
    for (size_t i = 0; i < files->n_items; i++) {
        free(files->items[i].path);
        free(files->items[i].failure);
    }
    free(files->items);
    *files = (struct ica_folder_files){0};
}

struct ica_image_folder {
    const char *path;                         /* canonical: absolute, with links resolved */
    const char *given;                        /* the path as the user gave it, for messages */
    bool recursive;                           /* include subfolders */
    size_t max_file_bytes;                    /* larger files are not read */
    const struct ica_path_patterns *excluded; /* not listed; borrowed; NULL: none */
    /* Files that links lead to are listed and read only if they are in this folder, or in one of
     * these (base/outside_links.h); borrowed. NULL: links may lead anywhere. */
    const char *followed;

    /* Skipped by the last listing: */
    size_t n_folders;     /* subfolders, if not recursive */
    size_t n_left_out;    /* folders that hold none of the user's own photos */
    const char *left_out; /* the first such folder */
    size_t n_outside;     /* images and videos that links lead to, outside the `followed` folders */

    /* Fill the all-zero `out`, to be cleared by the caller even on failure. Fails only if the
     * folder itself cannot be read: ICA_ENOTFOUND, ICA_EDENIED, ICA_EIO, ICA_EINVALID (too many
     * files), ICA_ECANCELLED (the monitor asks to stop), ICA_ENOMEM. */
    enum ica_status (*list)(struct ica_image_folder *self, const struct ica_monitor *monitor,
                            struct ica_folder_files *out, struct ica_error *err);

    /* For each folder of `files` that is in a Google Takeout export, append the JSON files of the
     * same folder in the parts that `files` lacks. They are not sorted, and their paths are
     * absolute. ICA_ENOMEM. May be NULL. */
    enum ica_status (*list_other_parts)(struct ica_image_folder *self,
                                        const struct ica_folder_files *files,
                                        struct ica_folder_files *out, struct ica_error *err);

    /* Append the content of the file at `path`, or at most its first `max_bytes` bytes if that is
     * not 0. ICA_ENOTFOUND, ICA_EDENIED, ICA_EIO, ICA_ETOOLARGE, ICA_ENOMEM. */
    enum ica_status (*read)(struct ica_image_folder *self, const char *path, size_t max_bytes,
                            struct ica_buffer *out, struct ica_error *err);

    /* A hint that the file at `path` will be read soon. May be NULL. */
    void (*prefetch)(struct ica_image_folder *self, const char *path);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_image_folder *self);
};

static inline enum ica_status ica_image_folder_list(struct ica_image_folder *self,
                                                    const struct ica_monitor *monitor,
                                                    struct ica_folder_files *out,
                                                    struct ica_error *err)
{
    return self->list(self, monitor, out, err);
}

static inline enum ica_status ica_image_folder_read(struct ica_image_folder *self, const char *path,
                                                    size_t max_bytes, struct ica_buffer *out,
                                                    struct ica_error *err)
{
    return self->read(self, path, max_bytes, out, err);
}

static inline void ica_image_folder_destroy(struct ica_image_folder *self)
{
    if (self) {
        self->destroy(self);
    }
}

#endif
