/* SPDX-License-Identifier: Apache-2.0 */
/* Finding the files of one run, in an order that depends on their names alone. */
#ifndef ICA_SUPPORT_FILES_WALK_H
#define ICA_SUPPORT_FILES_WALK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/parallel.h"
#include "base/path_pattern.h"

struct ica_found {
    char *path; /* owned; as given, or the folder as given and the way down from it */
    bool named; /* given itself, or its name says that it is an image: a failure is to be told */
    struct ica_error *failure; /* owned; why it cannot be read, or NULL */
    uint64_t size_bytes;
    int64_t mtime_ns; /* since the epoch; a time that no clock shows counts as the farthest */
    int64_t ctime_ns; /* likewise; also changes when the file is renamed */
};

/* Zero-initialised is empty. */
struct ica_found_list {
    struct ica_found *items;
    size_t n_items;
    size_t capacity;
    size_t n_skipped;  /* what lies in the folders and is neither file nor folder */
    size_t n_repeated; /* images that were found by another name before, or are links to one */
    size_t n_folders;  /* folders within folders that were left out, not being recursive */
    size_t n_left_out; /* folders that hold thumbnails, deleted files and the like */
    char *left_out;    /* owned; the first of them */
    size_t n_excluded; /* files and folders that the user wants to be left out */
};

struct ica_walk_options {
    bool recursive;
    bool once;        /* a file with several names, or links to it, is listed by one of them */
    bool skips_links; /* symbolic links inside folders are left out */
    size_t max_files; /* images or not: a bound on the list */
    const struct ica_path_patterns *excluded; /* NULL: nothing is */
    const char *target; /* a folder that is not entered: copies are put there; NULL or "": none */
    const struct ica_monitor *monitor;
};

/* List the files at `paths`. A folder stands for the regular files directly in it and, if
 * recursive, for those of its folders; symbolic links are followed, but no folder is entered twice.
 * A file that is to be listed once has its own name rather than that of a symbolic link, else the
 * first one.
 * Names that begin with a dot are left out unless they are given, and so are, with all in them,
 * folders of systems and devices (system_folder.h) and those marked with a .nomedia file. Entries
 * of a folder come in the order of their bytes; those of stores and open databases
 * are left out. What is missing or cannot be read becomes an item
 * with a failure. ICA_EINVALID (more than max_files), ICA_ECANCELLED (the monitor asks to stop),
 * ICA_ENOMEM. To be cleared whatever is returned. */
enum ica_status ica_walk(const struct ica_walk_options *options, char *const paths[],
                         size_t n_paths, struct ica_found_list *list,
                         struct ica_error *err) ICA_MUST_CHECK;

/* Free everything and return to all zero. */
void ica_found_list_clear(struct ica_found_list *list);

#endif
