/* SPDX-License-Identifier: Apache-2.0 */
/* Finding the files of one run, in an order that depends on their names alone. */
#ifndef ICA_SUPPORT_FILES_WALK_H
#define ICA_SUPPORT_FILES_WALK_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/parallel.h"
#include "base/path_pattern.h"
#include "support/files/folders.h"

struct ica_found {
    char *path;          /* owned; as given, or the given folder plus the relative path */
    bool named;          /* given explicitly or named like an image, so failures are reported */
    bool is_given;       /* it is one of the paths, not only in a folder among them */
    bool is_video;       /* named like a video, and not the moving part of a photo in the list */
    bool is_ignored;     /* a video's THM file, or a file that only shares a suffix with videos */
    bool is_link;        /* a symbolic link; the facts below are those of its target */
    size_t input_length; /* bytes of the given folder that `path` begins with; 0 if `is_given` */
    struct ica_error *failure; /* owned; why it cannot be read, or NULL */
    uint64_t size_bytes;
    int64_t mtime_ns; /* since the epoch; out-of-range times are clamped */
    int64_t ctime_ns; /* like `mtime_ns`, but a rename changes it too */
    uint64_t inode;
};

/* Zero-initialised is empty. */
struct ica_found_list {
    struct ica_found *items;
    size_t n_items;
    size_t capacity;
    size_t n_skipped;  /* entries that are neither regular files nor folders */
    size_t n_repeated; /* images that were found by another name before, or are links to one */
    size_t n_folders;  /* subfolders skipped because the walk is not recursive */
    size_t n_left_out; /* folders that hold thumbnails, deleted files and the like */
    char *left_out;    /* owned; the first folder counted in `n_left_out` */
    size_t n_sorted;   /* folders left out by `skips_sorted` */
    char *sorted;      /* owned; the first of them */
    struct ica_text_list empty_folders; /* paths; only with `lists_empty_folders` */
    size_t n_excluded;                  /* files and folders that match `excluded` */
};

struct ica_walk_options {
    bool recursive;
    bool once;        /* a file with several names, or links to it, is listed by one of them */
    size_t max_files; /* limit on the list, including non-images */
    const struct ica_path_patterns *excluded; /* may be NULL */
    const char *target;       /* output folder, which is not entered; NULL or "": none */
    bool skips_sorted;        /* earlier output is not entered either, unless it is given */
    bool lists_empty_folders; /* the subfolders in and below which no file is found */
    const struct ica_monitor *monitor;
};

/* List the files at `paths`. A folder yields its regular files, sorted bytewise, and, if recursive,
 * those of its subfolders. Symbolic links are followed, but no folder is entered twice. With
 * `once`, a file's real name is preferred to a symbolic link; otherwise the first name wins. Unless
 * given explicitly, dot files, system folders (system_folder.h) and folders with a .nomedia file
 * are skipped. Files of stores and open databases are skipped too. A missing or unreadable path
 * becomes an item with a failure. Fails with ICA_EINVALID (more than max_files), ICA_ECANCELLED or
 * ICA_ENOMEM. Clear `list` even on failure. */
enum ica_status ica_walk(const struct ica_walk_options *options, char *const paths[],
                         size_t n_paths, struct ica_found_list *list,
                         struct ica_error *err) ICA_MUST_CHECK;

/* Free everything and return to all zero. */
void ica_found_list_clear(struct ica_found_list *list);

#endif
