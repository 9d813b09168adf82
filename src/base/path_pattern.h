/* SPDX-License-Identifier: Apache-2.0 */
/* Patterns for names of files and folders, as users of rsync, git and ripgrep know them.
 *
 * "*" stands for any part of a name, "?" for one character, "[a-c]" for one of these, and "**" for
 * any number of folders; a backslash takes the meaning away from what follows it. A pattern fits
 * the end of a path: "raw" and "2019/raw" both fit photos/2019/raw. One that begins with a slash
 * fits from the folder that was named on, or a whole absolute path; one that ends with a slash fits
 * folders only. */
#ifndef ICA_BASE_PATH_PATTERN_H
#define ICA_BASE_PATH_PATTERN_H

#include <stdbool.h>
#include <stddef.h>

#define ICA_MAX_PATH_PATTERNS 256

struct ica_path_patterns {
    const char *items[ICA_MAX_PATH_PATTERNS]; /* borrowed */
    size_t n;
    /* Put a name into one Unicode form, in place, as macOS decomposes accents; may be NULL. */
    void (*compose)(char *name);
};

/* Whether one of the patterns fits `path`, of which the first `root` bytes are the folder that was
 * named, or 0 if it was named itself. */
bool ica_path_patterns_fit(const struct ica_path_patterns *patterns, const char *path, size_t root,
                           bool is_folder);

/* Whether one of them fits a file in `folder`, or a folder that it lies in there; `path` is the way
 * down to it. False for NULL instead of patterns. */
bool ica_path_patterns_cover(const struct ica_path_patterns *patterns, const char *folder,
                             const char *path);

#endif
