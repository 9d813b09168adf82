/* SPDX-License-Identifier: Apache-2.0 */
/* Compares a folder's listing with stored paths. Both are sorted bytewise, so one pass is
 * enough. */
#include "application/ingest/folder_diff.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"

enum ica_status ica_folder_diff_begin(struct ica_folder_diff *diff, struct ica_error *err)
{
    const struct ica_folder_files *files = diff->files;
    diff->unread = ica_array_new(files->n_items, sizeof *diff->unread);
    if (!diff->unread) {
        return ica_error_nomem(err, "the list of files");
    }
    for (size_t i = 0; i < files->n_items; i++) {
        if (files->items[i].failure) { /* a file has nothing below it */
            diff->unread[diff->n_unread++] = files->items[i].path;
        }
    }
    return ICA_OK;
}

static void report_new_file(struct ica_folder_diff *diff)
{
    if (diff->on_new) {
        diff->on_new(diff->context, &diff->files->items[diff->next]);
    }
    diff->next++;
}

const struct ica_folder_file *ica_folder_diff_match(struct ica_folder_diff *diff, const char *path)
{
    while (diff->next < diff->files->n_items) {
        int order = strcmp(diff->files->items[diff->next].path, path);
        if (order >= 0) {
            return order == 0 ? &diff->files->items[diff->next++] : NULL;
        }
        report_new_file(diff);
    }
    return NULL;
}

bool ica_folder_diff_hides(const struct ica_folder_diff *diff, const char *path)
{
    const struct ica_image_folder *folder = diff->folder;
    for (size_t i = 0; i < diff->n_unread; i++) {
        size_t length = strlen(diff->unread[i]);
        if (length > 0 && strncmp(path, diff->unread[i], length) == 0 && path[length] == '/') {
            return true;
        }
    }
    return (strchr(path, '/') && !folder->recursive) ||
           ica_path_patterns_cover(folder->excluded, folder->path, path);
}

void ica_folder_diff_finish(struct ica_folder_diff *diff)
{
    while (diff->next < diff->files->n_items) {
        report_new_file(diff);
    }
}

void ica_folder_diff_clear(struct ica_folder_diff *diff)
{
    free(diff->unread);
    *diff = (struct ica_folder_diff){0};
}
