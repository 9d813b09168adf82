/* SPDX-License-Identifier: Apache-2.0 */
/* The databases that this process has open. Closing any descriptor of a file drops all POSIX locks
 * that the process holds on it (sqlite.org/howtocorrupt.html, 2.2), so nothing else may open them.
 * Thread-safe. */
#ifndef ICA_BASE_LOCKED_FILES_H
#define ICA_BASE_LOCKED_FILES_H

#include <sys/stat.h>

/* Embedded in the owner of a database; starts all zero. */
struct ica_locked_file {
    char *path;
    struct ica_locked_file *next;
};

/* Register the database at `path`, which exists, with its log and shared memory. */
void ica_locked_file_add(struct ica_locked_file *file, const char *path);

/* Unregister the database. Does nothing if it was never registered. */
void ica_locked_file_remove(struct ica_locked_file *file);

/* Whether `info` describes a registered file, by device and inode. */
bool ica_is_locked_file(const struct stat *info);

#endif
