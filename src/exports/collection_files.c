/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the files for a collection's export: images, videos and companions (related files such as
 * sidecars). Withheld images are those that the user has hidden or set aside. */
#include "exports/collection_files.h"

#include <stdlib.h>
#include <string.h>

#include "base/file_io.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/collection/settings_text.h"
#include "ports/image_folder.h"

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
    if (!path || !ICA_RESERVE(list->items, list->capacity, list->n_items + 1)) {
        free(path);
        return ica_error_nomem(err, "the list of files");
    }
    list->items[list->n_items++] = (struct ica_found){.path = path};
    return ICA_OK;
}

/* A collection does not keep track of the videos that it skips, so its folder is listed. A folder
 * that is gone has none. */
static enum ica_status find_videos(struct ica_found_list *out,
                                   const struct ica_collections_config *config,
                                   const struct ica_collection *collection,
                                   const struct ica_monitor *monitor, struct ica_error *err)
{
    struct ica_image_folder *folder = NULL;
    struct ica_folder_files files = {0};
    enum ica_status status = ica_collection_open_folder(config, collection, &folder, err);
    status = status ? status : ica_image_folder_list(folder, monitor, &files, err);
    for (size_t i = 0; i < files.n_items && !status; i++) {
        if (!files.items[i].is_ignored && ica_is_video_name(files.items[i].path)) {
            status = add_found(out, collection->folder, files.items[i].path, err);
        }
    }
    ica_folder_files_clear(&files);
    ica_image_folder_destroy(folder);
    return status == ICA_ENOTFOUND ? ICA_OK : status;
}

static bool is_all_hidden(const struct ica_snapshot *snapshot,
                          const struct ica_decided_group *group)
{
    size_t m = 0;
    while (m < group->n_members && snapshot->images->items[group->members[m]].is_hidden) {
        m++;
    }
    return m == group->n_members;
}

static enum ica_status find_withheld(struct ica_withheld_images *out,
                                     const struct ica_snapshot *snapshot, size_t grouping,
                                     struct ica_error *err)
{
    const struct ica_decided_groups *groups = &snapshot->groups[grouping];
    out->paths = ica_array_new(snapshot->images->n, sizeof *out->paths);
    out->hidden = ica_array_new(snapshot->images->n, sizeof *out->hidden);
    bool has_memory = out->paths && out->hidden;
    for (size_t g = 0; g < groups->n_groups && has_memory; g++) {
        const struct ica_decided_group *group = &groups->items[g];
        size_t n = is_all_hidden(snapshot, group) ? group->n_members : 0;
        for (size_t m = 0; m < n; m++) {
            out->hidden[out->n_hidden++] =
                ica_capture_of(&snapshot->images->items[group->members[m]].info);
        }
    }
    for (size_t i = 0; i < snapshot->images->n && has_memory; i++) {
        const struct ica_collection_image *image = &snapshot->images->items[i];
        if (image->is_hidden || snapshot->marks[i].is_aside) {
            out->paths[out->n] = ica_file_path(snapshot->collection.folder, image->path);
            has_memory = out->paths[out->n++] != NULL;
        }
    }
    return has_memory ? ICA_OK : ica_error_nomem(err, "the images' paths");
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
    ica_settings_text_get(snapshot->groupings->items[result_options->grouping].settings, "into",
                          out->into, sizeof out->into);
    out->sources =
        (struct ica_export_sources){.result = &out->outline.result,
                                    .files = (const char *const *)out->paths,
                                    .uploads = out->uploads,
                                    .stored = out->outline.images,
                                    .found = &out->found,
                                    .takeout = config->takeout,
                                    .into = out->into,
                                    .withheld = {.folder = folder, .excluded = config->excluded}};
    out->sources.splits = ica_split_layout_find(snapshot->images->items, snapshot->images->n);
    if (!status && *folder && ica_clustering_has_events(&out->outline.result.clustering)) {
        status =
            find_videos(&out->found, config, &snapshot->collection, result_options->monitor, err);
    }
    if (!status && *folder && !result_options->with_hidden) {
        status = find_withheld(&out->sources.withheld, snapshot, result_options->grouping, err);
    }
    return status;
}

void ica_collection_files_clear(struct ica_collection_files *files)
{
    ica_collection_result_clear(&files->outline);
    ica_found_list_clear(&files->found);
    ica_texts_free(files->sources.withheld.paths, files->sources.withheld.n);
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
    ica_sha256_of(path, strlen(path), key);
}
