/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/sorting/sorted_files.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/file_io.h"
#include "base/memory.h"
#include "base/order.h"
#include "base/text.h"
#include "cli/interrupt.h"
#include "domain/clustering/index_sort.h"
#include "domain/result.h"
#include "domain/themes/contents.h"
#include "exports/confined_path.h"
#include "support/files/folders.h"

/* The examples are limited, so that adding takes no longer as the folder grows. */
#define ALL_EXAMPLES   1000
#define LEAST_EXAMPLES 8 /* a subfolder may give this many, whatever the total */
/* This many of the examples may be unclustered images, whose kind may deserve a folder by now. */
#define MOST_UNCLUSTERED 200

#define MAX_FILES ((size_t)10000000)

/* The newest arrivals come first, which include the files that the user has moved by hand. */
static int by_folder_and_arrival(const void *items, size_t a, size_t b)
{
    const struct ica_found *x = (const struct ica_found *)items + a;
    const struct ica_found *y = (const struct ica_found *)items + b;
    int order = ica_path_compare_folders(x->path, y->path);
    return order ? order : ICA_ORDER(y->ctime_ns, x->ctime_ns);
}

static bool is_input(const char *folder, const char *root, const struct ica_settings *settings)
{
    bool found = false;
    for (size_t i = 0; i < settings->n_paths && !found; i++) {
        const char *input = settings->paths[i];
        found = ica_path_is_folder(input) && ica_path_is_within(input, root) &&
                ica_path_is_within(folder, input);
    }
    return found;
}

/* Add the folder in the first `length` bytes of `path`, and return its number, or why no image may
 * join it. */
static int32_t add_folder(struct ica_sorted_files *self, const char *path, size_t length,
                          const char *root, const struct ica_settings *settings)
{
    char folder[PATH_MAX];
    (void)snprintf(folder, sizeof folder, "%.*s", (int)length, path);
    const char *name = folder + ica_size_min(ica_path_length(root), strlen(folder));
    name += strspn(name, "/");
    if (is_input(folder, root, settings)) {
        return ICA_IN_AN_INPUT;
    }
    if (!*name || strlen(name) >= ICA_NAME_SIZE || ica_path_is_link(folder) ||
        !ica_path_is_within(folder, root) || ica_path_check_outside_library(folder, NULL)) {
        return ICA_NOISE;
    }
    if (strcmp(name, ICA_UNCLUSTERED_FOLDER) == 0) {
        return ICA_IN_UNCLUSTERED;
    }
    self->folders[self->n_folders] = ica_scratch_text(&self->memory, name);
    return self->memory.failed ? ICA_NOISE : (int32_t)self->n_folders++;
}

static void choose_examples(struct ica_sorted_files *self, const size_t order[])
{
    size_t n_unclustered = 0;
    for (size_t i = 0; i < self->found.n_items; i++) {
        n_unclustered += self->folder_of[i] == ICA_IN_UNCLUSTERED;
    }
    size_t share = (ALL_EXAMPLES - ica_size_min(n_unclustered, MOST_UNCLUSTERED)) /
                   (self->n_folders ? self->n_folders : 1);
    share = share > LEAST_EXAMPLES ? share : LEAST_EXAMPLES;
    for (size_t i = 0, n = 0; i < self->found.n_items; i++) {
        struct ica_found *file = &self->found.items[order[i]];
        int32_t folder = self->folder_of[order[i]];
        bool has_a_kind = folder >= 0 && !ica_theme_is_other(self->folders[folder]);
        size_t most = folder == ICA_IN_UNCLUSTERED ? MOST_UNCLUSTERED : has_a_kind ? share : 0;
        n = i > 0 && folder == self->folder_of[order[i - 1]] ? n : 0;
        file->is_ignored = !file->named || file->failure || n == most;
        n += !file->is_ignored;
    }
}

enum ica_status ica_sorted_files_read(struct ica_sorted_files *self, const char *path,
                                      const struct ica_settings *settings, struct ica_error *err)
{
    const struct ica_walk_options options = {.recursive = true,
                                             .lists_empty_folders = true,
                                             .max_files = MAX_FILES,
                                             .monitor = &ica_interrupt_monitor};
    char *root = (char *)(uintptr_t)path;
    enum ica_status status = ica_walk(&options, &root, 1, &self->found, err);
    if (status) {
        return status;
    }
    struct ica_found *files = self->found.items;
    size_t n = self->found.n_items;
    for (size_t i = 0; i < n; i++) { /* a link's own time tells when it was moved */
        struct stat facts;
        if (files[i].is_link && lstat(files[i].path, &facts) == 0) {
            files[i].ctime_ns = (int64_t)facts.st_ctim.tv_sec * 1000000000 + facts.st_ctim.tv_nsec;
        }
    }
    self->folder_of = ica_scratch_array(&self->memory, n, sizeof *self->folder_of);
    const struct ica_text_list *empty = &self->found.empty_folders;
    self->folders = ica_scratch_array(&self->memory, n + empty->n, sizeof *self->folders);
    const size_t *order = ica_index_order(n, by_folder_and_arrival, files, &self->memory);
    for (size_t i = 0; i < n && order; i++) {
        const char *file = files[order[i]].path;
        self->folder_of[order[i]] =
            i > 0 && ica_path_compare_folders(files[order[i - 1]].path, file) == 0
                ? self->folder_of[order[i - 1]]
                : add_folder(self, file, ica_path_folder_length(file) - 1, path, settings);
    }
    if (!order || self->memory.failed) {
        return ica_error_nomem(err, "the list of files");
    }
    choose_examples(self, order);
    for (size_t i = 0; i < empty->n; i++) {
        (void)add_folder(self, empty->items[i], strlen(empty->items[i]), path, settings);
    }
    return ICA_OK;
}

void ica_sorted_files_clear(struct ica_sorted_files *self)
{
    ica_found_list_clear(&self->found);
    ica_scratch_clear(&self->memory);
}
