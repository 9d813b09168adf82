/* SPDX-License-Identifier: Apache-2.0 */
/* Turns untrusted names, such as those of uploads, into paths that cannot leave a target folder. */
#include "exports/confined_path.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/file_io.h"
#include "base/text.h"
#include "domain/file_names/file_names.h"
#include "exports/copy_file.h"
#include "support/files/system_folder.h"

#define MAX_EXTENSION_BYTES 32
#define MAX_NUMBER_BYTES    24
#define MAX_UPLOADED_BYTES  1024 /* limit for a path built from an upload's name */

/* ---- Names ---- */

/* Where the extension of a file name begins; its end if it has none. */
static size_t extension_start(const char *name, size_t length)
{
    const char *dot = memrchr(name, '.', length);
    size_t start = dot && dot != name ? (size_t)(dot - name) : length;
    return length - start <= MAX_EXTENSION_BYTES ? start : length;
}

/* stem + number + extension; the stem is cut so that `reserve` bytes can follow. */
static void compose(char out[ICA_NAME_SIZE], const char *stem, const char *number,
                    const char *extension, size_t reserve)
{
    size_t available = ICA_NAME_SIZE - 1 - reserve - strlen(number) - strlen(extension);
    size_t length = strlen(stem) <= available ? strlen(stem) : ica_text_cut(stem, available);
    char *end = mempcpy(out, stem, length);
    end = mempcpy(end, number, strlen(number));
    memcpy(end, extension, strlen(extension) + 1);
}

/* One part of a path, of `length` bytes; "" if nothing is left of it. */
static void make_part(char out[ICA_NAME_SIZE], const char *part, size_t length, bool is_local,
                      size_t reserve)
{
    char stem[ICA_NAME_SIZE + 1] = "_";
    char extension[ICA_NAME_SIZE];
    length = is_local ? length : ica_name_length(part, length);
    size_t start = extension_start(part, length);
    if (is_local) {
        (void)snprintf(stem + 1, ICA_NAME_SIZE, "%.*s", (int)start, part);
        (void)snprintf(extension, sizeof extension, "%.*s", (int)(length - start), part + start);
    } else {
        ica_portable_text(stem + 1, part, start);
        ica_portable_text(extension, part + start, length - start);
    }
    bool is_reserved = !is_local && (stem[1] == '.' || ica_is_device_name(stem + 1));
    compose(out, stem + !is_reserved, "", extension, reserve);
    if (!is_local) {
        out[ica_name_length(out, strlen(out))] = 0;
    }
    if (strcmp(out, ".") == 0 || strcmp(out, "..") == 0) {
        out[0] = 0;
    }
}

void ica_confined_name(char out[ICA_CONFINED_NAME_SIZE], const char *name, bool is_local,
                       size_t reserve)
{
    const char *separators = is_local ? "/" : "/\\";
    size_t limit = is_local ? ICA_CONFINED_NAME_SIZE - 1 : MAX_UPLOADED_BYTES;
    size_t used = 0;
    out[0] = 0;
    /* From the last part to the first, while there is room. */
    for (size_t end = strlen(name); end > 0;) {
        size_t start = end;
        while (start > 0 && !strchr(separators, name[start - 1])) {
            start--;
        }
        char part[ICA_NAME_SIZE];
        make_part(part, name + start, end - start, is_local, used == 0 ? reserve : 0);
        size_t length = strlen(part);
        size_t more = length + (length > 0 && used > 0);
        if (used + more > limit) {
            break;
        }
        memmove(out + more, out, used + 1);
        memcpy(out, part, length);
        memset(out + length, '/', more - length);
        used += more;
        end = start > 0 ? start - 1 : 0;
    }
    if (used == 0) {
        (void)snprintf(out, ICA_CONFINED_NAME_SIZE, "image");
    }
}

/* ---- Paths ---- */

/* Create the folders of `path` that lie behind its first `trusted` bytes, following no link. */
static enum ica_status make_real_folders(char *path, size_t trusted, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (char *slash = path + trusted; !status && (slash = strchr(slash + 1, '/'));) {
        struct stat info;
        *slash = 0;
        if ((mkdir(path, 0777) && errno != EEXIST) || lstat(path, &info)) {
            status = ica_error_prefix_errno(err, errno, "%.300s: ", path);
        } else if (!S_ISDIR(info.st_mode)) {
            status =
                ica_error_set(err, ICA_EINVALID, "%.300s is a link or a file, not a folder.", path);
        }
        *slash = '/';
    }
    return status;
}

/* Take `path` if it is free. */
static enum ica_status claim(struct ica_target_folder *target, const char *path, bool *is_free,
                             struct ica_error *err)
{
    struct ica_taken_name *taken;
    struct stat info;
    enum ica_status status = ica_taken_names_find(&target->names, path, &taken, err);
    /* Local names that differ only in case are different files, and must keep their names. */
    bool is_taken = taken && (!target->has_local_names || strcmp(taken->name, path) == 0);
    bool is_blocked = lstat(path, &info) == 0 && !(target->replaces && S_ISREG(info.st_mode));
    *is_free = !status && !is_taken && !is_blocked;
    return *is_free ? ica_taken_names_add(&target->names, path, &taken, err) : status;
}

/* `plain` with a number above 1 before its extension, and the suffix. NULL if out of memory. */
static char *numbered(const char *plain, size_t number, const char *suffix)
{
    const char *name = strrchr(plain, '/') + 1;
    size_t start = extension_start(name, strlen(name));
    char stem[ICA_NAME_SIZE];
    char counter[MAX_NUMBER_BYTES] = "";
    char last[ICA_NAME_SIZE];
    char *path = NULL;
    (void)snprintf(stem, sizeof stem, "%.*s", (int)start, name);
    if (number > 1) {
        (void)snprintf(counter, sizeof counter, " (%zu)", number);
    }
    compose(last, stem, counter, name + start, strlen(suffix));
    return asprintf(&path, "%.*s%s%s", (int)(name - plain), plain, last, suffix) < 0 ? NULL : path;
}

/* Create the folders above `name` in the target. `*out` gets its path, to be freed in any case. */
static enum ica_status prepare_path(const struct ica_target_folder *target, const char *name,
                                    size_t reserve, char **out, struct ica_error *err)
{
    char relative[ICA_CONFINED_NAME_SIZE];
    size_t trusted = strlen(target->path);
    ica_confined_name(relative, name, target->has_local_names, reserve);
    char *path = *out = ica_file_path(target->path, relative);
    if (trusted == 0) {
        return ica_error_set(err, ICA_EINVALID, "The name of the target folder is empty.");
    }
    if (!path) {
        return ica_error_nomem(err, "a path");
    }
    if (ica_path_check_outside_library(path, err)) {
        return ICA_EINVALID;
    }
    path[trusted + 1] = 0;
    ica_file_make_folders(path);
    path[trusted + 1] = relative[0];
    return make_real_folders(path, trusted, err);
}

enum ica_status ica_confined_folder_open(const char *target, const char *name, int *fd,
                                         struct ica_error *err)
{
    const struct ica_target_folder folder = {.path = target, .has_local_names = true};
    char *path = NULL;
    enum ica_status status = prepare_path(&folder, name, 0, &path, err);
    *fd = status ? -1 : ica_parent_folder_open(path);
    status = status || *fd >= 0 ? status : ica_error_set_errno(err, errno);
    free(path);
    return status;
}

enum ica_status ica_confined_path(struct ica_target_folder *target, const char *name,
                                  const char *suffix, char **out, struct ica_error *err)
{
    char *plain = NULL;
    *out = NULL;
    enum ica_status status = prepare_path(target, name, strlen(suffix), &plain, err);
    for (size_t number = 1; !status && !*out; number++) {
        bool is_free = false;
        char *path = numbered(plain, number, suffix);
        status = path ? claim(target, path, &is_free, err) : ica_error_nomem(err, "a path");
        if (!status && is_free) {
            *out = path;
        } else {
            free(path);
        }
    }
    free(plain);
    return status;
}

void ica_target_folder_clear(struct ica_target_folder *target)
{
    ica_taken_names_clear(&target->names);
}

bool ica_path_resolve(const char *path, char out[PATH_MAX])
{
    if (!realpath(*path == '/' ? "/" : ".", out)) {
        return false;
    }
    for (size_t length; *path; path += length + (path[length] == '/')) {
        char next[PATH_MAX];
        length = strcspn(path, "/");
        if (length == 2 && strncmp(path, "..", 2) == 0) {
            char *slash = strrchr(out, '/');
            slash[slash == out] = 0;
        } else if (length > 1 || (length == 1 && *path != '.')) {
            if (snprintf(next, sizeof next, "%s/%.*s", out[1] ? out : "", (int)length, path) >=
                PATH_MAX) {
                return false;
            }
            if (!realpath(next, out)) {
                memcpy(out, next, PATH_MAX);
            }
        }
    }
    return true;
}

bool ica_path_is_within(const char *path, const char *folder)
{
    char inner[PATH_MAX];
    char outer[PATH_MAX];
    if (!*folder || !ica_path_resolve(path, inner) || !ica_path_resolve(folder, outer)) {
        return false;
    }
    size_t length = outer[1] ? strlen(outer) : 0;
    return strncmp(inner, outer, length) == 0 && (inner[length] == '/' || !inner[length]);
}

enum ica_status ica_path_check_outside_library(const char *path, struct ica_error *err)
{
    char folder[PATH_MAX];
    if (!*path || !ica_path_resolve(path, folder)) {
        return ICA_OK; /* nothing can be written there */
    }
    for (char *slash; (slash = strrchr(folder, '/')); *slash = 0) {
        if (ica_is_library_folder(folder)) {
            return ica_error_set(
                err, ICA_EINVALID,
                "%.300s is another program's library, which is treated as read-only.", folder);
        }
    }
    return ICA_OK;
}
