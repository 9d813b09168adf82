/* SPDX-License-Identifier: Apache-2.0 */
/* A bare mount point looks like any other folder, so each folder on the way to a destination is
 * compared with what the system and the collection know about it. */
#include "exports/moves/absent_disk.h"

#include <dirent.h>
#include <fnmatch.h>
#include <limits.h>
#include <mntent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "application/collections/derived/derived_result.h"
#include "application/ingest/folder_diff.h"
#include "base/file_io.h"
#include "base/order.h"
#include "base/scratch.h"
#include "support/files/folders.h"

/* Dot files do not count: file managers leave them anywhere. */
static bool is_empty(const char *folder)
{
    DIR *entries = opendir(folder);
    if (!entries) {
        return false;
    }
    const struct dirent *entry = readdir(entries);
    while (entry && entry->d_name[0] == '.') {
        entry = readdir(entries);
    }
    bool has_none = !entry;
    (void)closedir(entries);
    return has_none;
}

static bool is_listed(const char *table, const char *folder)
{
    char wanted[PATH_MAX];
    char found[PATH_MAX];
    char line[2 * PATH_MAX];
    struct mntent entry;
    FILE *file = realpath(folder, wanted) ? setmntent(table, "re") : NULL;
    bool is_found = false;
    while (file && !is_found && getmntent_r(file, &entry, line, sizeof line)) {
        (void)snprintf(found, sizeof found, "%.*s", (int)ica_path_length(entry.mnt_dir),
                       entry.mnt_dir);
        is_found = strcmp(found, wanted) == 0;
    }
    if (file) {
        (void)endmntent(file);
    }
    return is_found;
}

static bool is_mounted(const char *folder)
{
    return is_listed("/proc/self/mounts", folder);
}

/* `is_suspect`: the caller has a reason to expect a disk or files there. */
static enum ica_status check_not_bare(const char *folder, bool is_suspect, struct ica_error *err)
{
    return is_empty(folder) && (is_suspect || is_listed("/etc/fstab", folder))
               ? ica_error_set(err, ICA_ENOTFOUND,
                               "Nothing was moved: %.200s is empty, as if its disk were not "
                               "mounted. Mount it, "
                               "or put any file there if the folder is right.",
                               folder)
               : ICA_OK;
}

/* ---- The target ---- */

/* The target itself may have been deleted and made again, so it counts only as a mount point. */
static enum ica_status check_target_folder(const struct ica_photo_moves *moves, const char *folder,
                                           bool is_parent, struct ica_error *err)
{
    char hash[ICA_SHA256_TEXT_SIZE];
    char name[32];
    ica_sha256_of(folder, strlen(folder), hash);
    (void)snprintf(name, sizeof name, "folder-inode/%.16s", hash);
    const struct ica_derived_result seen =
        ica_derived_result_of(moves->collections, moves->snapshot->collection.id, name);
    uint64_t inode = ica_file_stamp(folder).inode;
    void *before = NULL;
    size_t n = 0;
    enum ica_status status = ica_derived_result_load(&seen, sizeof inode, &before, &n, err);
    bool is_replaced = n == 1 && memcmp(before, &inode, sizeof inode) != 0;
    free(before);
    bool has_disk = is_mounted(folder);
    bool is_usual_place = is_parent && (fnmatch("/mnt/*", folder, FNM_PATHNAME) == 0 ||
                                        fnmatch("/media/*", folder, FNM_PATHNAME) == 0);
    status =
        status || has_disk ? status : check_not_bare(folder, is_replaced || is_usual_place, err);
    if (!status && (is_parent || has_disk)) {
        ica_derived_result_save(&seen, sizeof inode, &inode, 1);
    }
    return status;
}

enum ica_status ica_disk_check_target(const struct ica_photo_moves *moves, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t end = 1, length = ica_path_length(moves->folder); end <= length && !status; end++) {
        char given[PATH_MAX];
        char folder[PATH_MAX];
        (void)snprintf(given, sizeof given, "%.*s", (int)end, moves->folder);
        if ((end == length || moves->folder[end] == '/') && realpath(given, folder)) {
            status = check_target_folder(moves, folder, end < length, err);
        }
    }
    return status;
}

/* ---- The collection's folder ---- */

enum presence {
    PRESENT,
    MISSING, /* since the last update */
    GONE,    /* before it; an update cannot tell an absent disk in a subfolder from deleted files */
    IGNORED, /* moved out on purpose, or no photo */
    N_PRESENCES,
};

struct census {
    const char *root;
    struct ica_snapshot_images *images;
    enum presence *presences; /* per image */
};

static bool exists(const char *root, const char *path)
{
    char whole[2 * PATH_MAX];
    (void)snprintf(whole, sizeof whole, "%s/%s", root, path);
    return access(whole, F_OK) == 0;
}

static enum ica_status take_census(struct census *census, const struct ica_decisions *decisions,
                                   const char *const moved[], size_t n_moved,
                                   struct ica_scratch *memory, struct ica_error *err)
{
    const struct ica_snapshot_images *images = census->images;
    struct ica_cull_mark *marks = ica_scratch_array(memory, images->n, sizeof *marks);
    census->presences = ica_scratch_array(memory, images->n, sizeof *census->presences);
    if (memory->failed) {
        return ica_error_nomem(err, "the images");
    }
    ica_cull_marks_make(decisions, images->numbers, images->n, marks);
    for (size_t i = 0; i < images->n; i++) {
        const struct ica_collection_image *image = &images->items[i];
        bool is_ignored = marks[i].is_aside || image->problem ||
                          bsearch(&image->path, moved, n_moved, sizeof *moved, ica_compare_texts);
        census->presences[i] = is_ignored                          ? IGNORED
                               : exists(census->root, image->path) ? PRESENT
                               : image->is_gone                    ? GONE
                                                                   : MISSING;
    }
    return ICA_OK;
}

/* The folder is the first `length` bytes of `path`, with their final slash. */
static enum ica_status check_origin(const struct census *census, const char *path, size_t length,
                                    struct ica_error *err)
{
    size_t n[N_PRESENCES] = {0};
    for (size_t i = 0; i < census->images->n; i++) {
        n[census->presences[i]] += strncmp(census->images->items[i].path, path, length) == 0;
    }
    char folder[2 * PATH_MAX];
    (void)snprintf(folder, sizeof folder, "%s/%.*s", census->root, (int)length, path);
    if (ica_disk_seems_unmounted(n[PRESENT] + n[MISSING], n[MISSING], n[PRESENT])) {
        return ica_error_set(
            err, ICA_ENOTFOUND,
            "Nothing was moved: the photos in %.200s are missing. Is its disk mounted? If "
            "they were removed, run `collections update --forget-missing`.",
            folder);
    }
    bool had_subfolder = strchr(path + length, '/') != NULL; /* moving out removes none */
    return is_mounted(folder) ? ICA_OK : check_not_bare(folder, n[GONE] > 0 || had_subfolder, err);
}

enum ica_status ica_disk_check_origins(const struct ica_photo_moves *moves, const char *paths[],
                                       size_t n, struct ica_error *err)
{
    const struct ica_snapshot *snapshot = moves->snapshot;
    struct census census = {.root = snapshot->collection.folder};
    struct ica_scratch memory = {0};
    qsort(paths, n, sizeof *paths, ica_compare_texts);
    enum ica_status status =
        ica_snapshot_images_load(&census.images, ica_collections_config(moves->collections)->store,
                                 snapshot->collection.id, NULL, true, err);
    status = status ? status : take_census(&census, snapshot->decisions, paths, n, &memory, err);
    for (size_t i = 0; i < n; i++) {
        for (size_t length = 0; paths[i][length] && !status; length++) {
            bool is_folder = length == 0 || paths[i][length - 1] == '/';
            if (is_folder && (i == 0 || strncmp(paths[i], paths[i - 1], length) != 0)) {
                status = check_origin(&census, paths[i], length, err);
            }
        }
    }
    ica_scratch_clear(&memory);
    ica_snapshot_images_release(census.images);
    return status;
}
