/* SPDX-License-Identifier: Apache-2.0 */
#include "exports/collection_files.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "application/folders/folder_files.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "base/text.h"

static enum ica_status find_sources(struct ica_collection_files *out, struct ica_blob_store *blobs,
                                    const char *folder, struct ica_error *err)
{
    const struct ica_collection_result *made = &out->outline;
    size_t n = made->result.n_images;
    out->paths = ica_array_new(n, sizeof *out->paths);
    out->uploads = *folder ? NULL : ica_array_new(n, sizeof *out->uploads);
    if (!out->paths || (!*folder && !out->uploads)) {
        return ica_error_nomem(err, "the images' paths");
    }
    out->n = n;
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < n && !status; i++) {
        status = *folder ? ICA_OK : ica_upload_init(&out->uploads[i], blobs, made->images[i], err);
        if (!status) {
            out->paths[i] = *folder ? ica_file_path(folder, made->images[i]->path)
                                    : ica_text_copy(out->uploads[i].name);
            status = out->paths[i] ? ICA_OK : ica_error_nomem(err, "the images' paths");
        }
    }
    return status;
}

static enum ica_status add_found(struct ica_found_list *list, const char *folder, const char *name,
                                 struct ica_error *err)
{
    char *path = ica_file_path(folder, name);
    if (!path || !ica_array_reserve((void **)&list->items, &list->capacity, list->n_items + 1,
                                    SIZE_MAX, sizeof *list->items)) {
        free(path);
        return ica_error_nomem(err, "the list of files");
    }
    list->items[list->n_items++] = (struct ica_found){.path = path};
    return ICA_OK;
}

/* A collection does not keep track of videos, so its folder is listed. A folder that is gone has
 * none: its gallery can still be made. */
static enum ica_status find_videos(struct ica_found_list *out,
                                   const struct ica_collections_config *config, const char *path,
                                   const struct ica_monitor *monitor, struct ica_error *err)
{
    struct ica_image_folder *folder = NULL;
    struct ica_folder_files files = {0};
    enum ica_status status = config->open_folder(config->context, path, &folder, err);
    status = status ? status : ica_image_folder_list(folder, monitor, &files, err);
    for (size_t i = 0; i < files.n_items && !status; i++) {
        if (ica_is_video_name(files.items[i].path)) {
            status = add_found(out, path, files.items[i].path, err);
        }
    }
    ica_folder_files_clear(&files);
    ica_image_folder_destroy(folder);
    return status == ICA_ENOTFOUND ? ICA_OK : status;
}

static enum ica_status find_withheld(struct ica_withheld_images *out,
                                     const struct ica_snapshot *snapshot, size_t grouping,
                                     struct ica_error *err)
{
    const struct ica_decided_groups *groups = &snapshot->groups[grouping];
    out->paths = ica_array_new(snapshot->images->n, sizeof *out->paths);
    out->hidden = ica_array_new(snapshot->images->n, sizeof *out->hidden);
    bool has_room = out->paths && out->hidden;
    for (size_t i = 0; i < snapshot->images->n && has_room; i++) {
        const struct ica_collection_image *image = &snapshot->images->items[i];
        const struct ica_decided_group *group = ica_decided_groups_find(groups, groups->groups[i]);
        bool is_hidden = group && group->is_hidden;
        if (is_hidden) {
            out->hidden[out->n_hidden++] = ica_capture_of(&image->info);
        }
        if (is_hidden || snapshot->marks[i].is_aside) {
            out->paths[out->n] = ica_file_path(snapshot->collection.folder, image->path);
            has_room = out->paths[out->n++] != NULL;
        }
    }
    return has_room ? ICA_OK : ica_error_nomem(err, "the images' paths");
}

enum ica_status ica_collection_files_find(struct ica_collection_files *out,
                                          struct ica_collections *collections,
                                          const struct ica_snapshot *snapshot,
                                          const struct ica_result_options *result_options,
                                          struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    const char *folder = snapshot->collection.folder;
    enum ica_status status =
        ica_collection_result_outline(&out->outline, collections, snapshot, result_options, err);
    status = status ? status : find_sources(out, config->blobs, folder, err);
    out->sources = (struct ica_export_sources){.result = &out->outline.result,
                                               .files = (const char *const *)out->paths,
                                               .uploads = out->uploads,
                                               .found = &out->found,
                                               .takeout = config->takeout};
    if (!status && *folder && ica_clustering_has_events(&out->outline.result.clustering)) {
        status = find_videos(&out->found, config, folder, result_options->monitor, err);
    }
    if (!status && out->found.n_items > 0 && !result_options->with_hidden) {
        status = find_withheld(&out->sources.withheld, snapshot, result_options->grouping, err);
    }
    return status;
}

void ica_collection_files_clear(struct ica_collection_files *files)
{
    ica_collection_result_clear(&files->outline);
    ica_found_list_clear(&files->found);
    for (size_t i = 0; i < files->sources.withheld.n; i++) {
        free(files->sources.withheld.paths[i]);
    }
    free(files->sources.withheld.paths);
    free(files->sources.withheld.hidden);
    for (size_t i = 0; i < files->n; i++) {
        free(files->paths[i]);
        if (files->uploads) {
            ica_upload_clear(&files->uploads[i]);
        }
    }
    free(files->paths);
    free(files->uploads);
}

void ica_collection_file_key(const char *path, char key[ICA_SHA256_TEXT_SIZE])
{
    struct ica_sha256 hash;
    ica_sha256_init(&hash);
    ica_sha256_add(&hash, path, strlen(path));
    ica_sha256_text(&hash, key);
}

/* Returns -1 unless it is a regular file. Without O_NONBLOCK, opening a pipe would hang. */
static int open_regular(const char *path, uint64_t *size)
{
    struct stat facts = {0};
    int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
    if (fd >= 0 && (fstat(fd, &facts) || !S_ISREG(facts.st_mode) || fcntl(fd, F_SETFL, 0))) {
        (void)close(fd);
        return -1;
    }
    *size = (uint64_t)facts.st_size;
    return fd;
}

static enum ica_status open_among(const struct ica_found_list *owners, const char *key, int *fd,
                                  uint64_t *size, struct ica_error *err)
{
    struct ica_companions companions = {0};
    const char **paths = ica_array_new(owners->n_items, sizeof *paths);
    if (!paths) {
        return ica_error_nomem(err, "the list of files");
    }
    for (size_t i = 0; i < owners->n_items; i++) {
        paths[i] = owners->items[i].path;
    }
    enum ica_status status = ica_companions_find(&companions, paths, owners->n_items, err);
    for (size_t i = 0; i < owners->n_items && !status; i++) {
        const struct ica_photo_set set = ica_related_files_of(&companions, paths[i]);
        for (size_t f = 0; f < set.n && *fd < 0; f++) {
            char own[ICA_SHA256_TEXT_SIZE];
            ica_collection_file_key(set.paths[f], own);
            *fd = strcmp(own, key) == 0 ? open_regular(set.paths[f], size) : -1;
        }
    }
    ica_companions_clear(&companions);
    free((void *)paths);
    return status;
}

enum ica_status ica_collection_file_open(const struct ica_collections *collections,
                                         const char *folder, const char *image, const char *key,
                                         int *fd, uint64_t *size, struct ica_error *err)
{
    struct ica_found_list owners = {0};
    enum ica_status status = ICA_OK;
    *fd = -1;
    if (*folder) {
        status = image
                     ? add_found(&owners, folder, image, err)
                     : find_videos(&owners, ica_collections_config(collections), folder, NULL, err);
    }
    status = status ? status : open_among(&owners, key, fd, size, err);
    ica_found_list_clear(&owners);
    return status || *fd >= 0
               ? status
               : ica_error_set(err, ICA_ENOTFOUND, "File not found in this collection.");
}
