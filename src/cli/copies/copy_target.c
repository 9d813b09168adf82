/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/copies/copy_target.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file_io.h"
#include "cli/output_file.h"
#include "exports/folder_plan.h"
#include "exports/moves/absent_disk.h"
#include "exports/moves/folder_moves.h"
#include "exports/moves/move_journal.h"
#include "support/files/system_folder.h"

#define MARK_TEXT                                                                                  \
    "image-cluster-ai is filling this folder, or was stopped while it did: the same command goes " \
    "on.\nAt the end this file is deleted.\n"

/* ---- What a folder holds ---- */

/* Files that the system or this program keeps in any folder. */
static bool is_nothing(const char *name)
{
    return strcmp(name, ".") == 0 || strcmp(name, "..") == 0 || strcmp(name, ".DS_Store") == 0 ||
           strcmp(name, ICA_SORTED_MARK) == 0 || strcmp(name, ICA_MOVE_JOURNAL_NAME) == 0 ||
           strcmp(name, ICA_MOVING_MARK) == 0 || ica_is_system_folder(name);
}

/* Whether ica_folders_fill() makes such names. */
static bool is_group_name(const char *name)
{
    size_t n_digits = strspn(name, "0123456789");
    return strcmp(name, ICA_UNCLUSTERED_FOLDER) == 0 ||
           strcmp(name, ICA_OTHER_VIDEOS_FOLDER) == 0 || ica_is_event_folder_name(name) ||
           (n_digits >= ICA_MIN_FOLDER_DIGITS && (!name[n_digits] || name[n_digits] == ' '));
}

static bool is_group_folder(int parent, const char *name)
{
    (void)parent;
    return is_group_name(name);
}

/* `is_wanted` is asked about each entry, until one fails it. */
static enum ica_status look_into(int parent, const char *path,
                                 bool (*is_wanted)(int parent, const char *name),
                                 struct ica_target_contents *out, struct ica_error *err)
{
    *out = (struct ica_target_contents){.are_all_wanted = true};
    int fd = openat(parent, path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    DIR *folder = fd < 0 ? NULL : fdopendir(fd);
    if (!folder) {
        enum ica_status status = ica_error_set_errno(err, errno);
        ica_file_release(fd);
        return status;
    }
    for (struct dirent *entry = readdir(folder); entry; entry = readdir(folder)) {
        if (strcmp(entry->d_name, ICA_UNFINISHED_MARK) == 0) {
            out->is_unfinished = true;
        } else if (!is_nothing(entry->d_name)) {
            out->n++;
            out->are_all_wanted = out->are_all_wanted && is_wanted(fd, entry->d_name);
        }
    }
    (void)closedir(folder);
    return ICA_OK;
}

enum ica_status ica_target_look_into(int folder, struct ica_target_contents *out,
                                     struct ica_error *err)
{
    return look_into(folder, ".", is_group_folder, out, err);
}

/* A theme or a category's parent can have any name, so its folder is recognised by the groups in
 * it. A link is looked into only once, since it may lead in a circle. */
static bool is_group_or_theme_folder(int parent, const char *name)
{
    struct stat facts;
    struct ica_target_contents contents;
    bool may_nest =
        fstatat(parent, name, &facts, AT_SYMLINK_NOFOLLOW) == 0 && S_ISDIR(facts.st_mode);
    return is_group_name(name) ||
           (!look_into(parent, name, may_nest ? is_group_or_theme_folder : is_group_folder,
                       &contents, NULL) &&
            contents.n > 0 && contents.are_all_wanted);
}

/* Output without a mark is recognised by its first group, since users number their folders too. */
static bool lacks_first_group(int parent, const char *name)
{
    struct ica_target_contents theme;
    size_t n = strspn(name, "0");
    return (n < ICA_MIN_FOLDER_DIGITS || (name[n] && name[n] != ' ')) &&
           (is_group_name(name) || look_into(parent, name, lacks_first_group, &theme, NULL) ||
            theme.are_all_wanted);
}

static bool is_unclustered_folder(int parent, const char *name)
{
    (void)parent;
    return strcmp(name, ICA_UNCLUSTERED_FOLDER) == 0;
}

static bool has_no_file(int parent, const char *name)
{
    struct stat facts;
    struct ica_target_contents contents;
    return fstatat(parent, name, &facts, AT_SYMLINK_NOFOLLOW) == 0 && S_ISDIR(facts.st_mode) &&
           !look_into(parent, name, has_no_file, &contents, NULL) && contents.are_all_wanted;
}

static bool holds_only(const char *path, bool (*is_such)(int parent, const char *name))
{
    struct ica_target_contents contents;
    return !look_into(AT_FDCWD, path, is_such, &contents, NULL) && contents.are_all_wanted;
}

enum ica_target_state ica_target_state(const char *path)
{
    struct ica_target_contents contents;
    if (look_into(AT_FDCWD, path, is_group_or_theme_folder, &contents, NULL) || contents.n == 0) {
        return ICA_TARGET_EMPTY;
    }
    if (ica_is_sorted_folder(path)) {
        return ICA_TARGET_SORTED;
    }
    if (contents.is_unfinished) {
        return ICA_TARGET_UNFINISHED;
    }
    if (contents.are_all_wanted &&
        (!holds_only(path, lacks_first_group) || holds_only(path, is_unclustered_folder))) {
        return ICA_TARGET_SORTED;
    }
    return holds_only(path, has_no_file) ? ICA_TARGET_PREPARED : ICA_TARGET_OTHER;
}

/* ---- Preparing ---- */

/* Create the folder and its parents where they are missing, and see what it holds. */
static enum ica_status make_target(const char *path, struct ica_target_contents *contents,
                                   struct ica_error *err)
{
    enum ica_status status = ica_output_check(path, ICA_OUTPUT_FOLDER, err);
    status = status ? status : ica_disk_check(path, ICA_DISK_COPY_TARGET, err);
    if (!status) {
        ica_disk_remember(path, ICA_DISK_COPY_TARGET);
        char copy[PATH_MAX];
        (void)snprintf(copy, sizeof copy, "%s", path);
        ica_file_make_folders(copy);
        status = mkdir(path, 0777) == 0 || errno == EEXIST
                     ? look_into(AT_FDCWD, path, is_group_or_theme_folder, contents, err)
                     : ica_error_set_errno(err, errno);
    }
    return status ? ica_error_prefix(err, status, "Folder %.300s: ", path) : ICA_OK;
}

enum ica_status ica_target_refuse(const char *path, struct ica_error *err)
{
    return ica_error_set(err, ICA_EINVALID,
                         "Folder %.300s is not empty. Choose a new or empty folder.", path);
}

enum ica_status ica_folders_prepare(const char *path, bool in_groups, struct ica_error *err)
{
    struct ica_target_contents contents = {0};
    enum ica_status status = make_target(path, &contents, err);
    return status || contents.n == 0 || contents.is_unfinished || !in_groups ||
                   contents.are_all_wanted
               ? status
               : ica_target_refuse(path, err);
}

enum ica_status ica_folders_prepare_empty(const char *path, struct ica_error *err)
{
    struct ica_target_contents contents = {0};
    enum ica_status status = make_target(path, &contents, err);
    return status || contents.n == 0 ? status : ica_target_refuse(path, err);
}

enum ica_status ica_target_claim(int root, int *mark, struct ica_error *err)
{
    *mark = openat(root, ICA_UNFINISHED_MARK, O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0666);
    if (*mark < 0) {
        return ica_error_set_errno(err, errno);
    }
    if (flock(*mark, LOCK_EX | LOCK_NB) && errno == EWOULDBLOCK) {
        return ica_error_set(err, ICA_EBUSY, "Another process is writing to it.");
    }
    (void)!ica_file_write_all(*mark, MARK_TEXT, strlen(MARK_TEXT), NULL);
    return ICA_OK;
}

/* ---- The folder of a gallery ---- */

/* A file has a further suffix while it is being written. */
static bool is_gallery_entry(int parent, const char *name)
{
    struct stat facts;
    struct ica_target_contents media;
    if (fstatat(parent, name, &facts, AT_SYMLINK_NOFOLLOW)) {
        return false;
    }
    return S_ISDIR(facts.st_mode) ? strcmp(name, "media") == 0 &&
                                        !look_into(parent, name, is_gallery_entry, &media, NULL) &&
                                        media.are_all_wanted
                                  : fnmatch("@(index.html|+([0-9]).@(jpg|mp4))?(.+([0-9a-f]))",
                                            name, FNM_EXTMATCH) == 0;
}

static bool remove_gallery_entry(int parent, const char *name)
{
    struct ica_target_contents media;
    return is_gallery_entry(parent, name) &&
           (unlinkat(parent, name, 0) == 0 ||
            (!look_into(parent, name, remove_gallery_entry, &media, NULL) && media.are_all_wanted));
}

enum ica_status ica_gallery_folder_begin(const char *path, int *mark, struct ica_error *err)
{
    struct ica_target_contents contents = {0};
    enum ica_status status = make_target(path, &contents, err);
    status = status ? status : look_into(AT_FDCWD, path, is_gallery_entry, &contents, err);
    if (status || (contents.n > 0 && !(contents.is_unfinished && contents.are_all_wanted))) {
        return status ? status : ica_target_refuse(path, err);
    }
    int root = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (root < 0) {
        return ica_error_set_errno(err, errno);
    }
    status = ica_target_claim(root, mark, err);
    status = status ? status : look_into(root, ".", remove_gallery_entry, &contents, err);
    (void)close(root);
    return status || contents.are_all_wanted ? status : ica_target_refuse(path, err);
}

void ica_gallery_folder_end(const char *path, int mark, bool is_complete)
{
    char *name = mark >= 0 && is_complete ? ica_file_path(path, ICA_UNFINISHED_MARK) : NULL;
    if (name) {
        (void)unlink(name);
    }
    ica_file_release(mark);
    free(name);
}
