/* SPDX-License-Identifier: Apache-2.0 */
/* Adds metadata (facts) from sidecar files to a run's images. They are processed folder by folder,
 * so that each folder is listed once. */
#include "exports/sidecars.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/file_io.h"
#include "base/memory.h"
#include "base/text.h"
#include "support/files/folders.h"
#include "support/takeout/other_parts.h"

struct photo {
    const char *path;
    size_t name; /* offset of the file name in the path */
    struct ica_result_image *image;
};

static int by_folder(const void *a, const void *b)
{
    const struct photo *x = a;
    const struct photo *y = b;
    return x->name != y->name ? (x->name > y->name) - (x->name < y->name)
                              : strncmp(x->path, y->path, x->name);
}

static enum ica_status read_file(struct ica_image_folder *self, const char *path, size_t max_bytes,
                                 struct ica_buffer *out, struct ica_error *err)
{
    char *whole = ica_path_below(self->path, path);
    enum ica_status status =
        whole ? ica_file_read(whole, out, err) : ica_error_nomem(err, "a path");
    (void)max_bytes;
    free(whole);
    return status;
}

/* A folder that cannot be listed has no files. False when out of memory. */
static bool add_files(struct ica_folder_files *files, const char *folder)
{
    struct ica_text_list entries = {0};
    size_t n = ica_folder_entries_read(&entries, folder, NULL, 0, NULL) ? 0 : entries.n;
    bool ok = n == 0 || ICA_RESERVE(files->items, files->capacity, files->n_items + n);
    for (size_t i = 0; i < n && ok; i++) {
        char *path = ica_text_copy(entries.items[i]);
        files->items[files->n_items++] = (struct ica_folder_file){.path = path};
        ok = path != NULL;
    }
    ica_text_list_clear(&entries);
    return ok;
}

/* The photos share one folder. */
static enum ica_status read_folder(const struct ica_fact_readers *readers,
                                   const struct photo photos[], size_t n, struct ica_error *err)
{
    char path[PATH_MAX + 1];
    char real[PATH_MAX];
    (void)snprintf(path, sizeof path, "%.*s.", (int)photos->name, photos->path);
    if (!realpath(path, real)) {
        return ICA_OK;
    }
    struct ica_image_folder folder = {
        .path = real, .list_other_parts = ica_takeout_list_other_parts, .read = read_file};
    struct ica_folder_files files = {0};
    struct ica_fact_files index = {0};
    enum ica_status status = add_files(&files, real) ? ica_fact_files_index(&index, &folder, &files,
                                                                            readers->takeout, err)
                                                     : ica_error_nomem(err, "the list of files");
    for (size_t i = 0; i < n && !status; i++) {
        const char *name = photos[i].path + photos[i].name;
        struct ica_photo_files found = ica_fact_files_of(&index, name);
        found.is_json_foreign = false; /* a run shows its user only what they can read anyway */
        ica_outside_facts_read(readers, &folder, name, &found, &photos[i].image->info,
                               &photos[i].image->notes);
    }
    ica_fact_files_clear(&index);
    ica_folder_files_clear(&files);
    return status;
}

enum ica_status ica_sidecars_read(const struct ica_sidecars *sidecars,
                                  struct ica_result_image images[], size_t n, struct ica_error *err)
{
    struct photo *photos = ica_array_new(n, sizeof *photos);
    if (!photos) {
        return ica_error_nomem(err, "the list of images");
    }
    for (size_t i = 0; i < n; i++) {
        const char *path = sidecars->names[images[i].source];
        const char *slash = strrchr(path, '/');
        photos[i] = (struct photo){path, slash ? (size_t)(slash + 1 - path) : 0, &images[i]};
    }
    qsort(photos, n, sizeof *photos, by_folder);
    enum ica_status status = ICA_OK;
    for (size_t first = 0, end = 0; first < n && !status; first = end) {
        while (end < n && by_folder(&photos[first], &photos[end]) == 0) {
            end++;
        }
        status = read_folder(&sidecars->readers, photos + first, end - first, err);
    }
    free(photos);
    return status;
}

enum ica_status ica_sidecars_find_private(ica_takeout_read *takeout, const char *const paths[],
                                          size_t n, bool is_private[], struct ica_error *err)
{
    struct ica_result_image *images = ica_array_new(n, sizeof *images);
    if (!images) {
        return ica_error_nomem(err, "the list of images");
    }
    for (size_t i = 0; i < n; i++) {
        images[i].source = i;
    }
    const struct ica_sidecars sidecars = {{.takeout = takeout}, paths};
    enum ica_status status = ica_sidecars_read(&sidecars, images, n, err);
    for (size_t i = 0; i < n; i++) {
        is_private[i] = (images[i].info.facts.traits & ICA_TRAIT_PRIVATE) != 0;
        free(images[i].notes);
    }
    free(images);
    return status;
}

static enum ica_status add_facts(void *context, struct ica_result *result, struct ica_error *err)
{
    return ica_sidecars_read(context, result->images, result->n_images, err);
}

void ica_sidecars_attach(struct ica_sidecars *sidecars, struct ica_run *run)
{
    ica_run_set_fact_source(run, (struct ica_run_fact_source){add_facts, sidecars});
}
