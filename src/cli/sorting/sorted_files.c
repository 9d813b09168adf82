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

#define MAX_FILES   ((size_t)10000000)
#define FAT_TIME_NS INT64_C(2000000000) /* FAT's timestamp resolution */

/* ---- Subfolders and their examples ---- */

static size_t folder_length(const char *path)
{
    return (size_t)(ica_path_name(path) - path);
}

static int compare_folders(const char *a, const char *b)
{
    int order = memcmp(a, b, ica_size_min(folder_length(a), folder_length(b)));
    return order ? order : ICA_ORDER(folder_length(a), folder_length(b));
}

/* The newest arrivals come first, which include the files that the user has moved by hand. */
static int by_folder_and_arrival(const void *items, size_t a, size_t b)
{
    const struct ica_found *x = (const struct ica_found *)items + a;
    const struct ica_found *y = (const struct ica_found *)items + b;
    int order = compare_folders(x->path, y->path);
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

/* Add the folder of the file at `path`, and return its number. ICA_NOISE if no image may join it,
 * and ICA_NOT_THERE if it is an input. */
static int32_t add_folder(struct ica_sorted_files *self, const char *path, const char *root,
                          const struct ica_settings *settings)
{
    char folder[PATH_MAX];
    (void)snprintf(folder, sizeof folder, "%.*s", (int)folder_length(path) - 1, path);
    const char *name = folder + ica_size_min(ica_path_length(root), strlen(folder));
    name += strspn(name, "/");
    if (is_input(folder, root, settings)) {
        return ICA_NOT_THERE;
    }
    if (!*name || strlen(name) >= ICA_NAME_SIZE || strcmp(name, ICA_UNCLUSTERED_FOLDER) == 0 ||
        ica_path_is_link(folder) || !ica_path_is_within(folder, root) ||
        ica_path_check_outside_library(folder, NULL)) {
        return ICA_NOISE;
    }
    char *copy = ica_scratch_array(&self->memory, strlen(name) + 1, 1);
    if (!copy) {
        return ICA_NOISE;
    }
    self->folders[self->n_folders] = memcpy(copy, name, strlen(name) + 1);
    return (int32_t)self->n_folders++;
}

static void choose_examples(struct ica_sorted_files *self, const size_t order[])
{
    size_t most = ALL_EXAMPLES / (self->n_folders ? self->n_folders : 1);
    most = most > LEAST_EXAMPLES ? most : LEAST_EXAMPLES;
    for (size_t i = 0, n = 0; i < self->found.n_items; i++) {
        struct ica_found *file = &self->found.items[order[i]];
        int32_t folder = self->folder_of[order[i]];
        n = i > 0 && folder == self->folder_of[order[i - 1]] ? n : 0;
        file->is_ignored = folder < 0 || !file->named || file->failure || n == most ||
                           ica_theme_is_other(self->folders[folder]);
        n += !file->is_ignored;
    }
}

enum ica_status ica_sorted_files_read(struct ica_sorted_files *self, const char *path,
                                      const struct ica_settings *settings, struct ica_error *err)
{
    const struct ica_walk_options options = {
        .recursive = true, .max_files = MAX_FILES, .monitor = &ica_interrupt_monitor};
    char *root = (char *)(uintptr_t)path;
    enum ica_status status = ica_walk(&options, &root, 1, &self->found, err);
    if (status) {
        return status;
    }
    struct ica_found *files = self->found.items;
    size_t n = self->found.n_items;
    for (size_t i = 0; i < n; i++) { /* a link's own time tells when it was moved */
        struct stat facts;
        if (lstat(files[i].path, &facts) == 0 && S_ISLNK(facts.st_mode)) {
            files[i].ctime_ns = (int64_t)facts.st_ctim.tv_sec * 1000000000 + facts.st_ctim.tv_nsec;
        }
    }
    self->folder_of = ica_scratch_array(&self->memory, n, sizeof *self->folder_of);
    self->folders = ica_scratch_array(&self->memory, n, sizeof *self->folders);
    const size_t *order = ica_index_order(n, by_folder_and_arrival, files, &self->memory);
    for (size_t i = 0; i < n && order; i++) {
        const char *file = files[order[i]].path;
        self->folder_of[order[i]] = i > 0 && compare_folders(files[order[i - 1]].path, file) == 0
                                        ? self->folder_of[order[i - 1]]
                                        : add_folder(self, file, path, settings);
    }
    if (!order || self->memory.failed) {
        return ica_error_nomem(err, "the list of files");
    }
    choose_examples(self, order);
    return ICA_OK;
}

void ica_sorted_files_clear(struct ica_sorted_files *self)
{
    ica_found_list_clear(&self->found);
    ica_scratch_clear(&self->memory);
}

/* ---- The inputs that are there already ---- */

struct candidate {
    const struct ica_found *file;
    int32_t *match;                    /* an input's result; NULL for a sorted file */
    int32_t folder;                    /* the subfolder that a sorted file is in */
    char sha256[ICA_SHA256_TEXT_SIZE]; /* "" unless it was read */
};

/* Of equal files, the sorted ones come first. */
static int by_content(const void *a, const void *b)
{
    const struct candidate *x = a;
    const struct candidate *y = b;
    int order = ICA_ORDER(x->file->size_bytes, y->file->size_bytes);
    order = order ? order : strcmp(x->sha256, y->sha256);
    order = order ? order : (x->match != NULL) - (y->match != NULL);
    return order ? order : strcmp(x->file->path, y->file->path);
}

static bool has_same_name_and_time(const struct ica_found *a, const struct ica_found *b)
{
    return strcmp(ica_path_name(a->path), ica_path_name(b->path)) == 0 &&
           llabs(a->mtime_ns / FAT_TIME_NS - b->mtime_ns / FAT_TIME_NS) <= 1;
}

/* Files of one size. Uncompressed images from archives share their size, date and even their name,
 * so those only count if no third file has the size. */
static void match_same_size(struct candidate files[], size_t n)
{
    if (n == 2 && has_same_name_and_time(files[0].file, files[1].file)) {
        *files[1].match = files[0].folder;
        return;
    }
    for (size_t i = 0; i < n && !ica_interrupted(); i++) {
        if (ica_file_hash(files[i].file->path, files[i].sha256, NULL)) {
            *files[i].sha256 = 0;
        }
    }
    qsort(files, n, sizeof *files, by_content);
    for (size_t i = 0, first = 0; i < n; i++) {
        first = strcmp(files[first].sha256, files[i].sha256) == 0 ? first : i;
        if (files[i].match && !files[first].match && *files[i].sha256) {
            *files[i].match = files[first].folder;
        }
    }
}

enum ica_status ica_sorted_files_match(const struct ica_sorted_files *self,
                                       const struct ica_found_list *inputs, int32_t out[],
                                       struct ica_error *err)
{
    struct candidate *files = ica_array_new(self->found.n_items + inputs->n_items, sizeof *files);
    if (!files) {
        return ica_error_nomem(err, "the list of files");
    }
    size_t n = 0;
    for (size_t i = 0; i < self->found.n_items; i++) {
        if (self->folder_of[i] != ICA_NOT_THERE) {
            files[n++] = (struct candidate){&self->found.items[i], .folder = self->folder_of[i]};
        }
    }
    for (size_t i = 0; i < inputs->n_items; i++) {
        out[i] = ICA_NOT_THERE;
        files[n++] = (struct candidate){&inputs->items[i], .match = &out[i]};
    }
    qsort(files, n, sizeof *files, by_content);
    for (size_t first = 0, end = 0; first < n; first = end) {
        uint64_t size = files[first].file->size_bytes;
        while (end < n && files[end].file->size_bytes == size) {
            end++;
        }
        if (size > 0 && !files[first].match && files[end - 1].match) {
            match_same_size(files + first, end - first);
        }
    }
    free(files);
    return ica_interrupted() ? ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.")
                             : ICA_OK;
}
