/* SPDX-License-Identifier: Apache-2.0 */
#include "base/locked_files.h"

#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/memory.h"

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static struct ica_locked_file *first;

void ica_locked_file_add(struct ica_locked_file *file, const char *path)
{
    file->path = realpath(path, NULL); /* SQLite puts its other files beside a link's target */
    if (file->path) {
        (void)pthread_mutex_lock(&mutex);
        file->next = first;
        first = file;
        (void)pthread_mutex_unlock(&mutex);
    }
}

void ica_locked_file_remove(struct ica_locked_file *file)
{
    (void)pthread_mutex_lock(&mutex);
    struct ica_locked_file **at = &first;
    while (*at && *at != file) {
        at = &(*at)->next;
    }
    if (*at) {
        *at = file->next;
    }
    (void)pthread_mutex_unlock(&mutex);
    free(file->path);
    *file = (struct ica_locked_file){0};
}

/* Looked up each time: the files come and go, and a damaged database is replaced. */
static bool is_part_of(const char *database, const struct stat *facts)
{
    static const char *const suffixes[] = {"", "-wal", "-shm"};
    for (size_t i = 0; i < ICA_ARRAY_LEN(suffixes); i++) {
        char path[PATH_MAX + sizeof "-wal"];
        struct stat part;
        (void)snprintf(path, sizeof path, "%s%s", database, suffixes[i]);
        if (stat(path, &part) == 0 && part.st_dev == facts->st_dev &&
            part.st_ino == facts->st_ino) {
            return true;
        }
    }
    return false;
}

bool ica_is_locked_file(const struct stat *facts)
{
    bool found = false;
    (void)pthread_mutex_lock(&mutex);
    for (const struct ica_locked_file *file = first; file && !found; file = file->next) {
        found = is_part_of(file->path, facts);
    }
    (void)pthread_mutex_unlock(&mutex);
    return found;
}
