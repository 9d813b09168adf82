/* SPDX-License-Identifier: Apache-2.0 */
/* Tells whether symbolic links lead out of a folder. */
#include "base/outside_links.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/file_io.h"
#include "base/option.h"

bool ica_followed_folders_are_absolute(const char *followed)
{
    size_t start = 0;
    for (size_t length; (length = ica_option_list_next(followed, &start)) > 0; start += length) {
        if (followed[start] != '/') {
            return false;
        }
    }
    return true;
}

static bool is_within(const char *real, const char *folder)
{
    size_t length = strcmp(folder, "/") == 0 ? 0 : strlen(folder);
    return strncmp(real, folder, length) == 0 && (real[length] == '/' || !real[length]);
}

/* The folders are resolved each time, because their disk may be mounted after the start. */
static bool is_followed(const char *followed, const char *real)
{
    size_t start = 0;
    for (size_t length; (length = ica_option_list_next(followed, &start)) > 0; start += length) {
        char given[PATH_MAX];
        char folder[PATH_MAX];
        bool fits = snprintf(given, sizeof given, "%.*s", (int)length, followed + start) < PATH_MAX;
        if (fits && realpath(given, folder) && is_within(real, folder)) {
            return true;
        }
    }
    return false;
}

bool ica_lies_outside(const char *followed, const char *folder, const char *real)
{
    return followed && !is_within(real, folder) && !is_followed(followed, real);
}

static bool join(char whole[static PATH_MAX], const char *folder, const char *path)
{
    return snprintf(whole, PATH_MAX, "%s/%s", folder, path) < PATH_MAX;
}

bool ica_leads_outside(const char *followed, const char *folder, const char *path)
{
    char whole[PATH_MAX];
    char real[PATH_MAX];
    if (!followed || !join(whole, folder, path)) {
        return false;
    }
    while (!realpath(whole, real)) {
        if (strlen(whole) <= strlen(folder)) {
            return false; /* the folder itself is gone, as when its disk is not mounted */
        }
        *strrchr(whole, '/') = '\0';
    }
    return ica_lies_outside(followed, folder, real);
}

/* Whether `fd` is the file at the absolute path `real`, which this cuts up. The path is opened one
 * part at a time, so that a part which has become a link is not followed. */
static bool is_file_at(int fd, char *real)
{
    int place = open("/", O_PATH | O_CLOEXEC);
    char *rest = real + 1;
    while (rest && place >= 0) {
        int parent = place;
        place = openat(parent, strsep(&rest, "/"), O_PATH | O_NOFOLLOW | O_CLOEXEC);
        ica_file_release(parent);
    }
    struct stat opened;
    struct stat found;
    bool is_same = place >= 0 && fstat(fd, &opened) == 0 && fstat(place, &found) == 0 &&
                   opened.st_dev == found.st_dev && opened.st_ino == found.st_ino;
    ica_file_release(place);
    return is_same;
}

enum ica_status ica_check_file_inside(const char *followed, const char *folder, const char *path,
                                      int fd, struct ica_error *err)
{
    if (!followed) {
        return ICA_OK;
    }
    char whole[PATH_MAX];
    char real[PATH_MAX];
    bool is_inside = join(whole, folder, path) && realpath(whole, real) &&
                     !ica_lies_outside(followed, folder, real) && is_file_at(fd, real);
    return is_inside ? ICA_OK
                     : ica_error_set(err, ICA_ENOTFOUND,
                                     "The file was replaced, or lies outside the folder.");
}
