/* SPDX-License-Identifier: Apache-2.0 */
/* A bare mount point looks like any other folder, so each folder on the way to a destination is
 * compared with what the system, earlier runs and the collection know about it. */
#include "exports/moves/absent_disk.h"

#include <dirent.h>
#include <fnmatch.h>
#include <limits.h>
#include <mntent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "application/collections/collections.h"
#include "application/ingest/folder_diff.h"
#include "base/file_io.h"
#include "base/order.h"
#include "base/scratch.h"
#include "exports/confined_path.h"
#include "exports/moves/known_folders.h"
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
    FILE *file = ica_path_resolve(folder, wanted) ? setmntent(table, "re") : NULL;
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
    bool is_missing = !ica_path_exists(folder);
    if ((!is_missing && !is_empty(folder)) || is_mounted(folder)) {
        return ICA_OK;
    }
    return is_suspect || is_listed("/etc/fstab", folder)
               ? ica_error_set(
                     err, ICA_ENOTFOUND,
                     "%.200s is %s, as if its disk were not mounted. Mount it, or put any "
                     "file there if the folder is right.",
                     folder, is_missing ? "missing" : "empty")
               : ICA_OK;
}

/* ---- Any folder ---- */

/* Cut the real path `folder` to its parent; false if that is the root. */
static bool go_up(char *folder)
{
    char *slash = strrchr(folder, '/');
    *slash = 0;
    return slash > folder;
}

static bool is_usual_mount_point(const char *folder)
{
    return fnmatch("/@(mnt|media)/*", folder, FNM_PATHNAME | FNM_EXTMATCH) == 0;
}

/* A target itself may have been deleted and made again, and so may the parents of copies. */
static bool is_suspect_parent(const char *folder, enum ica_disk_use use)
{
    uint64_t inode = ica_file_stamp(folder).inode;
    uint64_t before =
        use == ICA_DISK_MOVE_TARGET ? ica_known_folder_find(ICA_TARGET_PARENT, folder) : 0;
    bool is_replaced = before && before != inode;
    return inode && (is_replaced || is_usual_mount_point(folder));
}

enum ica_status ica_disk_check(const char *folder, enum ica_disk_use use, struct ica_error *err)
{
    char real[PATH_MAX];
    enum ica_status status = ICA_OK;
    bool is_parent = false;
    for (bool goes_on = ica_path_resolve(folder, real); goes_on && !status; goes_on = go_up(real)) {
        bool is_suspect = ica_known_folder_find(ICA_MOUNT_POINT, real) ||
                          (is_parent && is_suspect_parent(real, use));
        status = check_not_bare(real, is_suspect, err);
        is_parent = true;
    }
    return status;
}

void ica_disk_remember(const char *folder, enum ica_disk_use use)
{
    char real[PATH_MAX];
    bool is_parent = false;
    for (bool goes_on = ica_path_resolve(folder, real); goes_on; goes_on = go_up(real)) {
        if (is_mounted(real)) {
            ica_known_folder_add(ICA_MOUNT_POINT, real);
        } else if (is_parent && use == ICA_DISK_MOVE_TARGET) {
            ica_known_folder_add(ICA_TARGET_PARENT, real);
        }
        is_parent = true;
    }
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
    return ica_path_exists(folder) ? check_not_bare(folder, n[GONE] > 0 || had_subfolder, err)
                                   : ICA_OK;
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
