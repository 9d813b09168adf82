/* SPDX-License-Identifier: Apache-2.0 */
/* Finding the files of one run. Folders are listed whole and sorted before they are walked; the set
 * of those entered is what ends symbolic link loops. Files have another one, so that each is listed
 * once. */
#include "support/files/walk.h"

#include <errno.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/locked_files.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/image/format.h"
#include "domain/image/photo_name.h"
#include "domain/stages.h"
#include "support/files/folders.h"
#include "support/files/inode_set.h"
#include "support/files/system_folder.h"
#include "support/files/video_facts.h"

#define NS_PER_S    INT64_C(1000000000)
#define MAX_SECONDS (INT64_MAX / NS_PER_S - 1)

/* Recognises stores of collections and their backups, which no walk enters. */

#define DATABASE "collections.db"

/* Whether the folder in the first `length` bytes of `path` has a database, complete or not. */
static bool has_database(const char *path, int length)
{
    static const char *const names[] = {DATABASE, DATABASE ".incomplete"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        char database[PATH_MAX];
        int size = snprintf(database, sizeof database, "%.*s%s", length, path, names[i]);
        if (size > 0 && (size_t)size < sizeof database && access(database, F_OK) == 0) {
            return true;
        }
    }
    return false;
}

/* Whether the file or folder at `path` is a store's database, its folder of uploads, or a store
 * that a restore has replaced. Other entries of the same folder are the user's. */
static bool is_store_entry(const char *path)
{
    const char *name = ica_path_name(path);
    return (ica_text_starts_with(name, DATABASE) || strcmp(name, "files") == 0 ||
            ica_text_starts_with(name, "replaced-")) &&
           has_database(path, (int)(name - path));
}

/* Whether `path`, with all links resolved, is such an entry or lies below one. */
static bool leads_into_store(const char *path)
{
    char *real = realpath(path, NULL);
    bool found = false;
    for (char *slash = real ? strrchr(real, '/') : NULL; slash && !found;
         slash = strrchr(real, '/')) {
        found = is_store_entry(real);
        *slash = '\0';
    }
    free(real);
    return found;
}

struct walk {
    const struct ica_walk_options *options;
    struct ica_inode_set entered;
    struct ica_inode_set files;
    size_t root;     /* bytes of the folder that was given */
    bool is_at_link; /* the entry that is being added is a symbolic link */
    struct ica_found_list *list;
    struct ica_error *err;
};

static int64_t nanoseconds(const struct timespec *time)
{
    int64_t seconds = time->tv_sec;
    seconds = seconds > MAX_SECONDS ? MAX_SECONDS : seconds;
    seconds = seconds < -MAX_SECONDS ? -MAX_SECONDS : seconds;
    return seconds * NS_PER_S + time->tv_nsec;
}

/* Note that a folder is entered; `*again` if it was already. */
static enum ica_status enter(struct walk *walk, const struct stat *facts, bool *again)
{
    return ica_inode_set_put(&walk->entered, facts, again)
               ? ICA_OK
               : ica_error_nomem(walk->err, "the list of folders");
}

/* Append a file; the list takes `path` (owned, may be NULL for lack of memory) and a copy of the
 * failure. */
static enum ica_status append(struct walk *walk, char *path, bool named, const struct stat *facts,
                              const struct ica_error *failure)
{
    struct ica_found_list *list = walk->list;
    struct ica_found found = {.path = path,
                              .named = named,
                              .is_given = walk->root == 0,
                              .is_link = walk->is_at_link,
                              .input_length = walk->root};
    if (facts) {
        found.size_bytes = (uint64_t)facts->st_size;
        found.mtime_ns = nanoseconds(&facts->st_mtim);
        found.ctime_ns = nanoseconds(&facts->st_ctim);
        found.inode = facts->st_ino;
    }
    if (failure) {
        found.failure = malloc(sizeof *found.failure);
    }
    enum ica_status status = ICA_OK;
    if (list->n_items >= walk->options->max_files) {
        status = ica_error_set(walk->err, ICA_EINVALID, "Too many files: the limit is %zu.",
                               walk->options->max_files);
    } else if (!path || (failure && !found.failure) ||
               !ICA_RESERVE(list->items, list->capacity, list->n_items + 1)) {
        status = ica_error_nomem(walk->err, "the list of files");
    }
    if (status) {
        free(path);
        free(found.failure);
        return status;
    }
    if (failure) {
        *found.failure = *failure;
    }
    list->items[list->n_items++] = found;
    return ICA_OK;
}

static enum ica_status append_failure(struct walk *walk, char *path, int error_number)
{
    struct ica_error failure;
    (void)ica_error_set_errno(&failure, error_number);
    return append(walk, path, true, NULL, &failure);
}

/* Append a file that is there, once if that is wanted: the name that comes first, a file's own
 * before a link. The name that has to go is NULL until the end of the walk. */
static enum ica_status append_file(struct walk *walk, char *path, bool named,
                                   const struct stat *facts)
{
    bool again = false;
    struct ica_inode *slot = NULL;
    if (path && walk->options->once && S_ISREG(facts->st_mode)) {
        slot = ica_inode_set_put(&walk->files, facts, &again);
        if (!slot) {
            free(path);
            return ica_error_nomem(walk->err, "the list of files");
        }
    }
    if (again) {
        struct ica_found *first = &walk->list->items[slot->item];
        walk->list->n_repeated += named;
        if (!ica_path_is_link(first->path) || ica_path_is_link(path)) {
            free(path);
            return ICA_OK;
        }
        free(first->path);
        first->path = NULL;
    }
    if (slot) {
        slot->item = walk->list->n_items;
    }
    return append(walk, path, named, facts, NULL);
}

static void close_gaps(struct ica_found_list *list)
{
    size_t n = 0;
    for (size_t i = 0; i < list->n_items; i++) {
        if (list->items[i].path) {
            list->items[n++] = list->items[i];
        }
    }
    list->n_items = n;
}

static enum ica_status walk_folder(struct walk *walk, const char *folder);

/* Count a folder that is not entered, and keep the first one's name. */
static enum ica_status leave_out(struct walk *walk, const char *folder, size_t *n, char **first)
{
    if ((*n)++ == 0) {
        *first = ica_text_copy(folder);
    }
    return *first ? ICA_OK : ica_error_nomem(walk->err, "a path");
}

/* A folder in a folder. */
static enum ica_status walk_deeper(struct walk *walk, const char *folder, const char *name,
                                   const struct stat *facts)
{
    bool is_system_folder = ica_is_system_folder(name);
    if (!walk->options->recursive) {
        walk->list->n_folders += !is_system_folder;
        return ICA_OK;
    }
    if (is_system_folder || ica_is_no_media_folder(folder)) {
        return leave_out(walk, folder, &walk->list->n_left_out, &walk->list->left_out);
    }
    bool again;
    enum ica_status status = enter(walk, facts, &again);
    if (!status && !again && walk->options->skips_sorted && ica_is_sorted_folder(folder)) {
        return leave_out(walk, folder, &walk->list->n_sorted, &walk->list->sorted);
    }
    if (status || again) {
        return status;
    }
    size_t n_before = walk->list->n_items;
    status = walk_folder(walk, folder);
    return !status && walk->options->lists_empty_folders && walk->list->n_items == n_before
               ? ica_text_list_add(&walk->list->empty_folders, folder, walk->err)
               : status;
}

static bool is_excluded(struct walk *walk, const char *path, bool is_folder)
{
    const struct ica_path_patterns *patterns = walk->options->excluded;
    bool excluded = patterns && ica_path_patterns_fit(patterns, path, walk->root, is_folder);
    walk->list->n_excluded += excluded;
    return excluded;
}

/* Whether it belongs to a store, index or cache. Images by name are spared the look at open
 * databases, unless they are links: reading refuses those files anyway. */
static bool is_own_data(const char *path, bool linked, const struct stat *facts)
{
    bool may_be_locked =
        S_ISREG(facts->st_mode) && (linked || facts->st_nlink > 1 || !ica_is_image_name(path));
    return is_store_entry(path) || (linked && leads_into_store(path)) ||
           (may_be_locked && ica_is_locked_file(facts));
}

/* The entry `name` of a folder, which is `path`. */
static enum ica_status walk_entry(struct walk *walk, const char *path, const char *name)
{
    struct stat facts;
    bool is_hidden = name[0] == '.';
    if (!ica_monitor_step(walk->options->monitor, ICA_STAGE_FINDING, walk->list->n_items, 0)) {
        return ica_error_set(walk->err, ICA_ECANCELLED, "The operation was cancelled.");
    }
    if (is_hidden && !ica_is_system_folder(name)) {
        return ICA_OK;
    }
    int failure = lstat(path, &facts) ? errno : 0;
    bool linked = !failure && S_ISLNK(facts.st_mode);
    walk->is_at_link = linked;
    if (linked && stat(path, &facts)) {
        failure = errno;
    }
    bool is_folder = !failure && S_ISDIR(facts.st_mode);
    if ((is_hidden && !is_folder) || is_excluded(walk, path, is_folder)) {
        return ICA_OK;
    }
    if (failure) {
        return append_failure(walk, ica_text_copy(path), failure);
    }
    if (is_own_data(path, linked, &facts)) {
        return ICA_OK;
    }
    if (is_folder) {
        return walk_deeper(walk, path, name, &facts);
    }
    if (S_ISREG(facts.st_mode)) {
        return append_file(walk, ica_text_copy(path), ica_is_image_name(path), &facts);
    }
    walk->list->n_skipped++;
    return ICA_OK;
}

/* The recursion is as deep as the path, whose length the system limits. */
static enum ica_status walk_folder(struct walk *walk, const char *folder)
{
    struct ica_error failure = {0};
    struct ica_text_list entries = {0};
    enum ica_status status = ica_folder_entries_read(&entries, folder, walk->options->monitor,
                                                     walk->list->n_items, &failure);
    if (status == ICA_ECANCELLED || status == ICA_ENOMEM) {
        (void)ica_error_set(walk->err, status, "%s", failure.text);
    } else if (status) {
        status = append(walk, ica_text_copy(folder), true, NULL, &failure);
    }
    for (size_t i = 0; i < entries.n && !status; i++) {
        char *path = ica_path_below(folder, entries.items[i]);
        status =
            path ? walk_entry(walk, path, entries.items[i]) : ica_error_nomem(walk->err, "a path");
        free(path);
    }
    ica_text_list_clear(&entries);
    return status;
}

/* A path that was given. */
static enum ica_status walk_given(struct walk *walk, const char *path)
{
    struct stat facts;
    int failure = stat(path, &facts) ? errno : 0;
    walk->root = 0;
    walk->is_at_link = ica_path_is_link(path);
    if (is_excluded(walk, path, !failure && S_ISDIR(facts.st_mode))) {
        return ICA_OK;
    }
    if (failure) {
        return append_failure(walk, ica_text_copy(path), failure);
    }
    if (!S_ISDIR(facts.st_mode)) {
        return append_file(walk, ica_text_copy(path), true, &facts);
    }
    bool again;
    walk->root = ica_path_length(path);
    enum ica_status status = enter(walk, &facts, &again);
    return status || again ? status : walk_folder(walk, path);
}

/* Compare paths without their suffixes. */
static int by_stem(const void *a, const void *b)
{
    const char *x = *(const char *const *)a;
    const char *y = *(const char *const *)b;
    size_t n_x = ica_photo_stem_length(x);
    size_t n_y = ica_photo_stem_length(y);
    int order = strncmp(x, y, ica_size_min(n_x, n_y));
    return order ? order : (n_x > n_y) - (n_x < n_y);
}

/* `photos` are sorted by stem; several may have the video's. */
static bool belongs_to_any(const char *video, const char *const photos[], size_t n)
{
    const char *const *photo = bsearch(&video, photos, n, sizeof *photos, by_stem);
    while (photo && photo > photos && by_stem(photo - 1, &video) == 0) {
        photo--;
    }
    for (; photo && photo < photos + n && by_stem(photo, &video) == 0; photo++) {
        if (ica_video_pairing(video, *photo) == ICA_PAIRING_PROVEN) {
            return true;
        }
    }
    return false;
}

/* An unreadable file counts as a video, so that it is reported. */
static bool has_other_content(const char *path)
{
    int fd = -1;
    uint64_t size;
    bool is_other = !ica_file_open(path, &fd, &size, NULL) && !ica_video_has_content(fd);
    ica_file_release(fd);
    return is_other;
}

static bool is_thumbnail_of_any(const char *path, const char *const videos[], size_t n)
{
    return strcasecmp(path + ica_photo_stem_length(path), ".thm") == 0 &&
           bsearch(&path, videos, n, sizeof *videos, by_stem);
}

static enum ica_status mark_videos(struct ica_found_list *list, const struct ica_monitor *monitor,
                                   struct ica_error *err)
{
    const char **photos = ica_array_new(2 * list->n_items, sizeof *photos);
    if (!photos) {
        return ica_error_nomem(err, "the list of files");
    }
    const char **videos = photos + list->n_items;
    size_t n_photos = 0;
    size_t n_videos = 0;
    for (size_t i = 0; i < list->n_items; i++) {
        struct ica_found *item = &list->items[i];
        if (ica_is_image_name(item->path)) {
            photos[n_photos++] = item->path;
        } else if (!item->named && ica_is_ambiguous_video_name(item->path) &&
                   has_other_content(item->path)) {
            item->is_ignored = true;
        } else if (ica_is_video_name(item->path)) {
            item->is_video = true;
            videos[n_videos++] = item->path;
        }
    }
    qsort(photos, n_videos ? n_photos : 0, sizeof *photos, by_stem);
    qsort(videos, n_videos, sizeof *videos, by_stem);
    bool goes_on = true;
    for (size_t i = 0; i < list->n_items && goes_on; i++) {
        struct ica_found *item = &list->items[i];
        item->is_ignored |= !item->named && is_thumbnail_of_any(item->path, videos, n_videos);
        if (item->is_video && ica_is_motion_name(item->path)) {
            item->is_video = !belongs_to_any(item->path, photos, n_photos);
            goes_on = ica_monitor_step(monitor, ICA_STAGE_FINDING, list->n_items, 0);
        }
    }
    free(photos);
    return goes_on ? ICA_OK : ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
}

enum ica_status ica_walk(const struct ica_walk_options *options, char *const paths[],
                         size_t n_paths, struct ica_found_list *list, struct ica_error *err)
{
    struct walk walk = {.options = options, .list = list, .err = err};
    struct stat target;
    bool again;
    enum ica_status status = options->target && stat(options->target, &target) == 0
                                 ? enter(&walk, &target, &again)
                                 : ICA_OK;
    for (size_t i = 0; i < n_paths && !status; i++) {
        status = walk_given(&walk, paths[i]);
    }
    close_gaps(list);
    ica_inode_set_clear(&walk.files);
    ica_inode_set_clear(&walk.entered);
    return status ? status : mark_videos(list, options->monitor, err);
}

void ica_found_list_clear(struct ica_found_list *list)
{
    for (size_t i = 0; i < list->n_items; i++) {
        free(list->items[i].path);
        free(list->items[i].failure);
    }
    free(list->items);
    free(list->left_out);
    free(list->sorted);
    ica_text_list_clear(&list->empty_folders);
    *list = (struct ica_found_list){0};
}
