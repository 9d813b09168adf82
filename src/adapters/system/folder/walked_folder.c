/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/system/folder/walked_folder.h"

#include <errno.h>
#include <limits.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/vfs.h>

#include "base/file_io.h"
#include "base/log.h"
#include "base/memory.h"
#include "base/outside_links.h"
#include "base/text.h"
#include "support/files/folders.h"
#include "support/files/walk.h"
#include "support/takeout/other_parts.h"

#define MAX_FILES   ((size_t)10000000)
#define FAT_MAGIC   0x4d44 /* linux/magic.h */
#define EXFAT_MAGIC 0x2011BAB0

struct walked_folder {
    struct ica_image_folder base; /* its path and what it has left out are owned */
    const char *target;
};

/* One file that the walk has found, whose path begins with `prefix` bytes of the folder; its
 * failure changes hands. */
static enum ica_status take_found(struct ica_folder_file *file, struct ica_found *found,
                                  size_t prefix, struct ica_error *err)
{
    *file = (struct ica_folder_file){
        .path = ica_text_copy(found->path + prefix),
        .size_bytes = found->size_bytes,
        .mtime_ns = found->mtime_ns,
        .ctime_ns = found->ctime_ns,
        .inode = found->inode,
        .named = found->named,
        .is_video = found->is_video,
        .is_ignored = found->is_ignored,
        .failure = found->failure,
    };
    found->failure = NULL;
    return file->path ? ICA_OK : ica_error_nomem(err, "the list of files");
}

static int by_path(const void *a, const void *b)
{
    return strcmp(((const struct ica_folder_file *)a)->path,
                  ((const struct ica_folder_file *)b)->path);
}

/* On FAT and exFAT, Linux makes up a new inode whenever it loads a file's entry. */
static bool has_lasting_inodes(const char *path)
{
    struct statfs system;
    return statfs(path, &system) != 0 ||
           (system.f_type != FAT_MAGIC && system.f_type != EXFAT_MAGIC);
}

/* The answer for the previous file's folder, since resolving the path of each file would take
 * longer than the walk. */
struct last_parent {
    char path[PATH_MAX]; /* relative; "" at first, which is the folder itself */
    bool is_outside;
};

/* `path` is absolute, and `relative` is its end. */
static bool is_outside(const struct ica_image_folder *folder, const char *path,
                       const char *relative, struct last_parent *last)
{
    if (!folder->followed) {
        return false;
    }
    if (ica_path_is_link(path)) {
        return ica_leads_outside(folder->followed, folder->path, relative);
    }
    size_t length = (size_t)(ica_path_name(relative) - relative);
    if (strlen(last->path) != length || strncmp(last->path, relative, length) != 0) {
        (void)snprintf(last->path, sizeof last->path, "%.*s", (int)length, relative);
        last->is_outside = ica_leads_outside(folder->followed, folder->path, last->path);
    }
    return last->is_outside;
}

/* A server lists its folders every few minutes, so only the first such listing is a warning. */
static void log_outside(const struct ica_image_folder *folder)
{
    static atomic_flag has_warned = ATOMIC_FLAG_INIT;
    if (folder->n_outside > 0) {
        ica_log(atomic_flag_test_and_set(&has_warned) ? ICA_LOG_INFO : ICA_LOG_WARNING, "folder",
                "files left out because links lead out of %.300s: %zu; --follow-links-to includes "
                "them",
                folder->path, folder->n_outside);
    }
}

static enum ica_status take_all(struct ica_image_folder *folder, const struct ica_found_list *found,
                                struct ica_folder_files *out, struct ica_error *err)
{
    size_t prefix = strcmp(folder->path, "/") == 0 ? 1 : strlen(folder->path) + 1;
    enum ica_status status = ICA_OK;
    out->items = ica_array_new(found->n_items, sizeof *out->items);
    if (!out->items) {
        return ica_error_nomem(err, "the list of files");
    }
    out->capacity = found->n_items;
    folder->n_outside = 0;
    struct last_parent last_parent = {0};
    bool has_inodes = has_lasting_inodes(folder->path);
    for (size_t i = 0; i < found->n_items && !status; i++) {
        struct ica_found *item = &found->items[i];
        if (item->failure && strcmp(item->path, folder->path) == 0) { /* the folder itself */
            return ica_error_set(err, item->failure->status, "%.300s: %s", folder->given,
                                 item->failure->text);
        }
        item->inode = has_inodes ? item->inode : 0;
        if (is_outside(folder, item->path, item->path + prefix, &last_parent)) {
            folder->n_outside += item->named || item->is_video;
        } else if (!ica_path_patterns_reach(folder->excluded, folder->path, item->path + prefix)) {
            status = take_found(&out->items[out->n_items++], item, prefix, err);
        }
    }
    if (!status && out->n_items > 0) {
        qsort(out->items, out->n_items, sizeof *out->items, by_path);
    }
    return status;
}

static void note_left_out(struct ica_image_folder *folder, struct ica_found_list *found)
{
    folder->n_folders = found->n_folders;
    folder->n_left_out = found->n_left_out;
    free((char *)folder->left_out);
    folder->left_out = found->left_out;
    found->left_out = NULL;
    if (folder->n_left_out > 0) {
        ica_log(ICA_LOG_INFO, "folder", "folders skipped: %zu, the first is %s", folder->n_left_out,
                folder->left_out);
    }
}

static enum ica_status list(struct ica_image_folder *self, const struct ica_monitor *monitor,
                            struct ica_folder_files *out, struct ica_error *err)
{
    const struct ica_walk_options options = {
        .recursive = self->recursive,
        .max_files = MAX_FILES,
        .excluded = self->excluded,
        .target = ((const struct walked_folder *)self)->target,
        .monitor = monitor,
    };
    char *const paths[] = {(char *)self->path};
    struct ica_found_list found = {0};
    enum ica_status status = ica_walk(&options, paths, 1, &found, err);
    if (!status) {
        note_left_out(self, &found);
        status = take_all(self, &found, out, err);
        log_outside(self);
    }
    ica_found_list_clear(&found);
    return status;
}

static enum ica_status read_file(struct ica_image_folder *self, const char *path, size_t max_bytes,
                                 struct ica_buffer *out, struct ica_error *err)
{
    char *whole = ica_path_below(self->path, path);
    if (!whole) {
        return ica_error_nomem(err, "a path");
    }
    int fd = -1;
    uint64_t size = 0;
    enum ica_status status = ica_file_open(whole, &fd, &size, err);
    status = status ? status : ica_check_file_inside(self->followed, self->path, path, fd, err);
    status = status ? status : ica_file_read_open(fd, size, max_bytes, out, err);
    ica_file_release(fd);
    free(whole);
    return status;
}

static void prefetch(struct ica_image_folder *self, const char *path)
{
    char *whole = ica_path_below(self->path, path);
    if (whole) {
        ica_file_prefetch(whole);
    }
    free(whole);
}

static void destroy(struct ica_image_folder *self)
{
    free((char *)self->path);
    free((char *)self->left_out);
    free(self);
}

/* The folder's one name. */
static enum ica_status resolve(const char *given, char **path, struct ica_error *err)
{
    struct stat facts;
    *path = realpath(given, NULL);
    if (!*path || stat(*path, &facts)) {
        return ica_error_prefix_errno(err, errno, "Folder %.300s: ", given);
    }
    return S_ISDIR(facts.st_mode)
               ? ICA_OK
               : ica_error_set(err, ICA_EINVALID,
                               "%.300s is not a folder: pass the folder that contains it.", given);
}

enum ica_status ica_walked_folder_open(struct ica_image_folder **out, const char *given,
                                       const struct ica_walked_folder_options *options,
                                       struct ica_error *err)
{
    char *path;
    enum ica_status status = resolve(given, &path, err);
    struct walked_folder *folder = status ? NULL : malloc(sizeof *folder);
    *out = NULL;
    if (!folder) {
        free(path);
        return status ? status : ica_error_nomem(err, "a folder");
    }
    *folder = (struct walked_folder){
        .base =
            {
                .path = path,
                .given = given,
                .recursive = options->recursive,
                .max_file_bytes = options->max_file_bytes,
                .excluded = options->excluded,
                .followed = options->followed,
                .list = list,
                .list_other_parts = ica_takeout_list_other_parts,
                .read = read_file,
                .prefetch = prefetch,
                .destroy = destroy,
            },
        .target = options->target,
    };
    *out = &folder->base;
    return ICA_OK;
}
