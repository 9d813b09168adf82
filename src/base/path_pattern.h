/* SPDX-License-Identifier: Apache-2.0 */
/* Glob patterns for files and folders, in the style of rsync, git and ripgrep.
 *
 * "*" matches any part of a name, "?" one character, "[a-c]" one of a set, and "**" any number of
 * folders; a backslash escapes the next character. A pattern matches the end of a path: "raw" and
 * "2019/raw" both match photos/2019/raw. A leading slash anchors it at the folder that the user
 * named, or at the root of an absolute path. A trailing slash matches only folders. */
#ifndef ICA_BASE_PATH_PATTERN_H
#define ICA_BASE_PATH_PATTERN_H

#include <stddef.h>

#define ICA_MAX_PATH_PATTERNS 256

struct ica_path_patterns {
    const char *items[ICA_MAX_PATH_PATTERNS]; /* borrowed */
    size_t n;
    /* Put a name into one Unicode form, in place, as macOS decomposes accents; may be NULL. */
    void (*compose)(char *name);
};

/* Whether any pattern matches `path`. Its first `root` bytes are the folder that the user named;
 * `root` is 0 if the user named `path` itself. */
bool ica_path_patterns_fit(const struct ica_path_patterns *patterns, const char *path, size_t root,
                           bool is_folder);

/* Whether any pattern matches the file `path`, relative to `folder`, or one of its parent folders
 * below `folder`. False if `patterns` is NULL. */
bool ica_path_patterns_cover(const struct ica_path_patterns *patterns, const char *folder,
                             const char *path);

/* Like ica_path_patterns_cover(), but also true if links lead from `path` to an excluded file. */
bool ica_path_patterns_reach(const struct ica_path_patterns *patterns, const char *folder,
                             const char *path);

#endif
