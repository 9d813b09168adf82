/* SPDX-License-Identifier: Apache-2.0 */
/* Decides which bytes of a collection may leave a server. */
#include "exports/file_gate.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "application/collections/collection_images.h"
#include "base/file_io.h"
#include "base/locked_files.h"
#include "base/outside_links.h"
#include "domain/image/format.h"
#include "support/files/video_facts.h"

#define FOLDER_FLAGS  (O_RDONLY | O_CLOEXEC | O_DIRECTORY)
#define MAX_WITNESSES 64 /* indexed images that are looked for behind a link */
#define NS_PER_S      1000000000

static enum ica_status refuse(struct ica_error *err)
{
    return ica_error_set(err, ICA_ENOTFOUND, "File not found in this collection.");
}

const char *ica_gate_relative_path(const struct ica_file_gate *gate, const char *path)
{
    path += strlen(gate->collection->folder);
    return path + (*path == '/');
}

/* ---- Images ---- */

enum ica_status ica_gate_admit(const struct ica_file_gate *gate,
                               const struct ica_collection_image *image, struct ica_error *err)
{
    if (image->is_hidden && !gate->with_hidden) {
        return ica_error_set(err, ICA_ENOTFOUND, "The image is hidden. Add hidden=true to see it.");
    }
    /* An unreadable upload is the sender's own file. In a folder, it could be any file. */
    bool is_unknown = *gate->collection->folder && image->problem;
    return is_unknown || ica_collection_excludes(gate->collections, gate->collection, image->path)
               ? refuse(err)
               : ICA_OK;
}

enum ica_status ica_gate_read_original(const struct ica_file_gate *gate,
                                       const struct ica_collection_image *image,
                                       struct ica_media_file *out, struct ica_error *err)
{
    struct ica_original_files files = {0};
    enum ica_status status = ica_gate_admit(gate, image, err);
    status =
        status ? status : ica_original_files_open(&files, gate->collections, gate->collection, err);
    status = status ? status : ica_original_files_read_indexed(&files, image, out, err);
    ica_original_files_close(&files);
    return status;
}

/* ---- Related files, and videos that are not indexed ---- */

struct probe {
    const char *path; /* below the collection's folder */
    int folder;       /* `path`, if that is an open folder */
    bool is_found;
};

static enum ica_status find_on_disk(void *context, const struct ica_collection_image *image,
                                    const struct ica_assignment *assignment, struct ica_error *err)
{
    struct probe *probe = context;
    struct stat facts;
    (void)assignment;
    (void)err;
    probe->is_found =
        probe->is_found ||
        (fstatat(probe->folder, image->path + strlen(probe->path) + (*probe->path != 0), &facts,
                 0) == 0 &&
         (uint64_t)facts.st_size == image->size_bytes &&
         facts.st_mtime == image->mtime_ns / NS_PER_S);
    return ICA_OK;
}

static enum ica_status find_hidden(void *context, const struct ica_collection_image *image,
                                   const struct ica_assignment *assignment, struct ica_error *err)
{
    struct probe *probe = context;
    (void)assignment;
    (void)err;
    probe->is_found |= image->is_hidden && strcmp(image->path, probe->path) == 0;
    return ICA_OK;
}

static enum ica_status run_probe(const struct ica_file_gate *gate,
                                 const struct ica_image_query *query,
                                 ica_visit_assigned_image *visit, struct probe *probe,
                                 struct ica_error *err)
{
    struct ica_collection_queries *queries = NULL;
    enum ica_status status =
        ica_collections_query(gate->collections, gate->collection->id, &queries, err);
    status = status ? status : queries->ops->images(queries, query, visit, probe, err);
    ica_collection_queries_close(queries);
    return status;
}

/* Replace `*folder` with its subfolder `name`, the last part of `path`. A link is followed only
 * to the folder that was indexed under its name, which is recognised by its images. */
static enum ica_status descend(const struct ica_file_gate *gate, const char *path, const char *name,
                               int *folder, struct ica_error *err)
{
    int parent = *folder;
    *folder = openat(parent, name, FOLDER_FLAGS | O_NOFOLLOW);
    bool is_plain = *folder >= 0;
    *folder = is_plain ? *folder : openat(parent, name, FOLDER_FLAGS);
    (void)close(parent);
    if (is_plain || *folder < 0) {
        return is_plain ? ICA_OK : refuse(err);
    }
    const struct ica_image_query indexed = {.filter = {.folder = path, .is_embedded = true},
                                            .limit = MAX_WITNESSES};
    struct probe probe = {.path = path, .folder = *folder};
    enum ica_status status = run_probe(gate, &indexed, find_on_disk, &probe, err);
    return status || probe.is_found ? status : refuse(err);
}

/* Open the folder that holds a file, one part of its path at a time. The collection's own
 * folder may have been replaced with a link too. */
static enum ica_status open_parent(const struct ica_file_gate *gate, const char *file, int *folder,
                                   struct ica_error *err)
{
    char path[PATH_MAX];
    bool fits = snprintf(path, sizeof path, "%s", ica_gate_relative_path(gate, file)) < PATH_MAX;
    *folder = open("/", FOLDER_FLAGS);
    enum ica_status status = fits && *folder >= 0
                                 ? descend(gate, "", gate->collection->folder, folder, err)
                                 : refuse(err);
    char *name = path;
    for (char *slash = strchr(name, '/'); slash && !status; slash = strchr(name, '/')) {
        *slash = '\0';
        status = descend(gate, path, name, folder, err);
        *slash = '/';
        name = slash + 1;
    }
    return status;
}

/* Returns -1 unless it is a regular file and no link. Without O_NONBLOCK, a pipe would hang.
 * Closing one of this program's databases would release its locks, so those are never opened. */
static int open_regular(int folder, const char *name, struct stat *facts)
{
    if (fstatat(folder, name, facts, AT_SYMLINK_NOFOLLOW) || ica_is_locked_file(facts)) {
        return -1;
    }
    int fd = openat(folder, name, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
    if (fd >= 0 && (fstat(fd, facts) || !S_ISREG(facts->st_mode) || fcntl(fd, F_SETFL, 0))) {
        (void)close(fd);
        return -1;
    }
    return fd;
}

/* Backups are full of hard links, but there a related file is no more private than its photo. */
static bool is_foreign_hard_link(const struct stat *file, const struct stat *photo)
{
    return file->st_nlink > 1 && (file->st_uid != photo->st_uid ||
                                  (photo->st_mode & ~file->st_mode & (S_IRGRP | S_IROTH)));
}

/* A raw file or video beside a JPEG may be an image of its own, and hidden. */
static enum ica_status admit_path(const struct ica_file_gate *gate, const char *path,
                                  struct ica_error *err)
{
    const struct ica_image_query named = {.filter.name = path, .limit = SIZE_MAX};
    struct probe hidden = {.path = path};
    enum ica_status status =
        (ica_is_image_name(path) || ica_is_video_name(path)) && !gate->with_hidden
            ? run_probe(gate, &named, find_hidden, &hidden, err)
            : ICA_OK;
    return hidden.is_found || ica_collection_excludes(gate->collections, gate->collection, path)
               ? refuse(err)
               : status;
}

static bool is_outside(const struct ica_file_gate *gate, const char *path, int fd)
{
    return ica_check_file_inside(ica_collections_config(gate->collections)->followed,
                                 gate->collection->folder, ica_gate_relative_path(gate, path), fd,
                                 NULL) != ICA_OK;
}

enum ica_status ica_gate_open(const struct ica_file_gate *gate, const char *owner, const char *path,
                              int *fd, struct stat *facts, struct ica_error *err)
{
    int folder = -1;
    enum ica_status status = admit_path(gate, ica_gate_relative_path(gate, path), err);
    status = status ? status : open_parent(gate, path, &folder, err);
    struct stat owner_facts = {0};
    bool has_owner = !status && fstatat(folder, basename(owner), &owner_facts, 0) == 0;
    *fd = has_owner ? open_regular(folder, basename(path), facts) : -1;
    if (*fd >= 0 && (is_outside(gate, path, *fd) ||
                     (strcmp(owner, path) == 0 ? !ica_video_has_content(*fd)
                                               : is_foreign_hard_link(facts, &owner_facts)))) {
        (void)close(*fd);
        *fd = -1;
    }
    ica_file_release(folder);
    return status || *fd >= 0 ? status : refuse(err);
}
