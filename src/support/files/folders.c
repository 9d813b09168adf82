/* SPDX-License-Identifier: Apache-2.0 */
/* Lists folders and joins paths. */
#include "support/files/folders.h"

#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/file_io.h"
#include "base/memory.h"
#include "base/order.h"
#include "base/text.h"
#include "domain/stages.h"

size_t ica_path_length(const char *folder)
{
    size_t length = strlen(folder);
    while (length > 1 && folder[length - 1] == '/') {
        length--;
    }
    return length;
}

size_t ica_path_folder_length(const char *path)
{
    return (size_t)(ica_path_name(path) - path);
}

int ica_path_compare_folders(const char *a, const char *b)
{
    size_t n_a = ica_path_folder_length(a);
    size_t n_b = ica_path_folder_length(b);
    int order = memcmp(a, b, ica_size_min(n_a, n_b));
    return order ? order : ICA_ORDER(n_a, n_b);
}

char *ica_path_below(const char *folder, const char *name)
{
    size_t length = ica_path_length(folder);
    size_t slash = length > 0 && folder[length - 1] != '/';
    size_t size = strlen(name) + 1;
    char *path = malloc(length + slash + size);
    if (path) {
        memcpy(path, folder, length);
        memcpy(path + length, "/", slash);
        memcpy(path + length + slash, name, size);
    }
    return path;
}

/* scandir() does the same, but cannot be interrupted, and a folder on a network drive may have a
 * million entries. */
enum ica_status ica_folder_entries_read(struct ica_text_list *entries, const char *path,
                                        const struct ica_monitor *monitor, size_t n_found,
                                        struct ica_error *err)
{
    DIR *folder = opendir(path);
    if (!folder) {
        return ica_error_set_errno(err, errno);
    }
    enum ica_status status = ICA_OK;
    errno = 0;
    for (struct dirent *entry = readdir(folder); entry && !status; entry = readdir(folder)) {
        if (!ica_monitor_step(monitor, ICA_STAGE_FINDING, n_found, 0)) {
            status = ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
        } else if (strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0) {
            status = ica_text_list_add(entries, entry->d_name, err);
        }
        errno = 0;
    }
    if (!status && errno) {
        status = ica_error_set_errno(err, errno);
    }
    (void)closedir(folder);
    if (!status && entries->n > 0) {
        qsort(entries->items, entries->n, sizeof *entries->items, ica_compare_texts);
    }
    return status;
}
