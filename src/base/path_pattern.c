/* SPDX-License-Identifier: Apache-2.0 */
/* Patterns for names of files and folders: each part between slashes is matched by fnmatch(3). */
#include "base/path_pattern.h"

#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MAX_NAME (NAME_MAX + 1) /* no file system has longer names; patterns need not be longer */

/* What follows the next slash, or the end. */
static const char *next_name(const char *path)
{
    path += strcspn(path, "/");
    return path + strspn(path, "/");
}

/* Whether the first component of `pattern` matches that of `path`. */
static bool name_matches(const struct ica_path_patterns *all, const char *pattern, const char *path)
{
    char wanted[MAX_NAME];
    char name[MAX_NAME];
    size_t wanted_length = strcspn(pattern, "/");
    size_t length = strcspn(path, "/");
    if (wanted_length >= sizeof wanted || length >= sizeof name) {
        return false;
    }
    memcpy(wanted, pattern, wanted_length);
    wanted[wanted_length] = 0;
    memcpy(name, path, length);
    name[length] = 0;
    if (all->compose) {
        all->compose(wanted);
        all->compose(name);
    }
    bool is_dot_entry = strcmp(name, ".") == 0 || strcmp(name, "..") == 0;
    return is_dot_entry ? strcmp(wanted, name) == 0 : fnmatch(wanted, name, 0) == 0;
}

static bool is_any_depth(const char *pattern)
{
    return strncmp(pattern, "**", 2) == 0 && (pattern[2] == '/' || !pattern[2]);
}

/* Whether the pattern matches the whole path or, with `anywhere`, its end. On a mismatch, the last
 * "**" consumes one more folder; earlier ones need no backtracking. */
static bool path_matches(const struct ica_path_patterns *all, const char *pattern, const char *path,
                         bool anywhere)
{
    const char *after_globstar = anywhere ? pattern : NULL;
    const char *taken = path; /* end of what the last "**" has consumed */
    while (*path) {
        if (is_any_depth(pattern)) {
            pattern = next_name(pattern);
            if (!*pattern) {
                return true;
            }
            after_globstar = pattern;
            taken = path;
        } else if (*pattern && name_matches(all, pattern, path)) {
            pattern = next_name(pattern);
            path = next_name(path);
        } else if (after_globstar) {
            taken = next_name(taken);
            pattern = after_globstar;
            path = taken;
        } else {
            return false;
        }
    }
    return !*pattern;
}

static bool pattern_matches(const struct ica_path_patterns *all, const char *pattern,
                            const char *path, size_t root, bool is_folder)
{
    size_t length = strlen(pattern);
    if (length == 0 || (pattern[length - 1] == '/' && !is_folder)) {
        return false;
    }
    if (*pattern != '/') {
        return path_matches(all, pattern, path, true);
    }
    const char *from_root = path + root + strspn(path + root, "/");
    return path_matches(all, pattern + 1, from_root, false) ||
           (*path == '/' && path_matches(all, pattern + 1, path + 1, false));
}

bool ica_path_patterns_fit(const struct ica_path_patterns *patterns, const char *path, size_t root,
                           bool is_folder)
{
    for (size_t i = 0; i < patterns->n; i++) {
        if (pattern_matches(patterns, patterns->items[i], path, root, is_folder)) {
            return true;
        }
    }
    return false;
}

bool ica_path_patterns_cover(const struct ica_path_patterns *patterns, const char *folder,
                             const char *path)
{
    char whole[2 * PATH_MAX];
    size_t root = strlen(folder);
    int length = snprintf(whole, sizeof whole, "%s/%s", folder, path);
    if (!patterns || patterns->n == 0 || length < 0 || (size_t)length >= sizeof whole) {
        return false;
    }
    for (char *slash = strchr(whole + root + 1, '/'); slash; slash = strchr(slash + 1, '/')) {
        *slash = 0;
        if (ica_path_patterns_fit(patterns, whole, root, true)) {
            return true;
        }
        *slash = '/';
    }
    return ica_path_patterns_fit(patterns, whole, root, false);
}

bool ica_path_patterns_reach(const struct ica_path_patterns *patterns, const char *folder,
                             const char *path)
{
    if (!patterns || patterns->n == 0) {
        return false;
    }
    char whole[PATH_MAX];
    char real[PATH_MAX];
    size_t length = strlen(folder);
    bool is_inside = snprintf(whole, sizeof whole, "%s/%s", folder, path) < PATH_MAX &&
                     realpath(whole, real) && strncmp(real, whole, length + 1) == 0;
    return ica_path_patterns_cover(patterns, folder, path) ||
           (is_inside && ica_path_patterns_cover(patterns, folder, real + length + 1));
}
