/* SPDX-License-Identifier: Apache-2.0 */
/* Checks that the files of near-duplicates are unchanged since they were indexed, and reads their
 * traits: flags such as "edited" that can protect a photo from clean-up. */
#include "application/collections/derived/copy_check.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "application/collections/collection_images.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/dataset/masks.h"

/* Reading a blob verifies it. */
static enum ica_status verify_blob(struct ica_blob_store *blobs, const char *sha256,
                                   struct ica_error *err)
{
    struct ica_buffer content = {.max_bytes = SIZE_MAX};
    enum ica_status status = blobs ? blobs->ops->read(blobs, sha256, &content, err) : ICA_ENOTFOUND;
    ica_buffer_clear(&content);
    return status;
}

static enum ica_status check_upload(struct ica_blob_store *blobs,
                                    const struct ica_collection_image *image,
                                    struct ica_copy_facts *out, struct ica_error *err)
{
    const char *sidecar = image->sidecar.sha256;
    struct ica_error failure = {0};
    enum ica_status status =
        out->is_untouched ? ICA_OK : verify_blob(blobs, image->sha256, &failure);
    status = status || !*sidecar ? status : verify_blob(blobs, sidecar, &failure);
    if (status == ICA_EBUSY) { /* an outage must not be cached as a changed file */
        return ica_error_set(err, status, "%s", failure.text);
    }
    out->is_changed = status != ICA_OK;
    if (!*sidecar) {
        return ICA_OK;
    }
    out->companions = malloc(sizeof *out->companions);
    if (!out->companions) {
        return ica_error_nomem(err, "related files");
    }
    memcpy(out->companions[out->n_companions++], sidecar, sizeof *out->companions);
    return ICA_OK;
}

static enum ica_status check_folder(const struct ica_collections_config *config, const char *folder,
                                    const struct ica_collection_image *const images[],
                                    struct ica_result *result, struct ica_error *err)
{
    struct ica_image_folder *opened = NULL; /* knows the folder's path without links */
    char **paths = ica_array_new(result->n_images, sizeof *paths);
    if (!paths) {
        return ica_error_nomem(err, "the images' paths");
    }
    enum ica_status status = config->open_folder(config->context, folder, &opened, err);
    for (size_t i = 0; i < result->n_images && !status; i++) {
        paths[i] = ica_file_path(opened->path[1] ? opened->path : "", images[i]->path);
        status = paths[i] ? ICA_OK : ica_error_nomem(err, "the images' paths");
    }
    if (!status) {
        status = config->inspect_copies(result, (const char *const *)paths, true, err);
    }
    ica_texts_free(paths, result->n_images);
    ica_image_folder_destroy(opened);
    return status;
}

char *ica_copy_path(const struct ica_collections_config *config,
                    const struct ica_collection *collection,
                    const struct ica_collection_image *image)
{
    if (*collection->folder) {
        return ica_file_path(collection->folder, image->path);
    }
    struct ica_blob_store *blobs = config->blobs;
    return blobs && blobs->ops->locate ? blobs->ops->locate(blobs, image->sha256) : strdup("");
}

/* An upload is named by its hash and never rewritten; its times are not recorded. */
static bool is_untouched(const struct ica_collections_config *config,
                         const struct ica_collection *collection,
                         const struct ica_collection_image *image)
{
    if (!*collection->folder) {
        uint64_t size_bytes = 0;
        return config->blobs &&
               !config->blobs->ops->size(config->blobs, image->sha256, &size_bytes, NULL) &&
               size_bytes > 0 && size_bytes == image->size_bytes;
    }
    char *path = ica_copy_path(config, collection, image);
    const struct ica_file_stamp stamp = ica_file_stamp(path ? path : "");
    free(path);
    return stamp.size_bytes > 0 && stamp.size_bytes == image->size_bytes &&
           stamp.mtime_ns == image->mtime_ns && stamp.ctime_ns == image->ctime_ns &&
           (stamp.inode == image->inode || image->inode == 0);
}

bool ica_copy_is_intact(const struct ica_collections_config *config,
                        const struct ica_collection *collection,
                        const struct ica_collection_image *image)
{
    if (is_untouched(config, collection, image)) {
        return true;
    }
    if (!*collection->folder) {
        return !verify_blob(config->blobs, image->sha256, NULL);
    }
    char *path = ica_copy_path(config, collection, image);
    bool is_intact = path && ica_media_file_has_hash(path, image->sha256);
    free(path);
    return is_intact;
}

bool ica_image_is_outdated(const struct ica_collections *collections,
                           const struct ica_collection *collection,
                           const struct ica_collection_image *image)
{
    return *collection->folder && image->is_embedded &&
           !ica_copy_is_intact(ica_collections_config(collections), collection, image) &&
           !ica_collection_excludes(collections, collection, image->path);
}

static bool is_empty(const char *folder)
{
    DIR *entries = opendir(folder);
    const struct dirent *entry = entries ? readdir(entries) : NULL;
    while (entry && entry->d_name[0] == '.') {
        entry = readdir(entries);
    }
    if (entries) {
        (void)closedir(entries);
    }
    return !entry;
}

bool ica_image_is_out_of_reach(const struct ica_collection *collection,
                               const struct ica_collection_image *image)
{
    char path[PATH_MAX];
    if (!*collection->folder ||
        snprintf(path, sizeof path, "%s/%s", collection->folder, image->path) >= PATH_MAX ||
        access(path, R_OK) == 0) {
        return false;
    }
    bool is_missing = errno == ENOENT;
    *strrchr(path, '/') = 0;
    return !is_missing || !ica_path_is_folder(path) || is_empty(collection->folder);
}

void ica_copies_trust_stamps(const struct ica_collections_config *config,
                             const struct ica_collection *collection,
                             const struct ica_collection_image *const images[],
                             struct ica_result *result)
{
    for (size_t row = 0; row < result->n_images; row++) {
        result->images[row].copy.is_untouched =
            result->clustering.memberships[row].duplicate_set != ICA_NOISE &&
            is_untouched(config, collection, images[row]);
    }
}

enum ica_status ica_copies_check(const struct ica_collections_config *config,
                                 const struct ica_collection *collection,
                                 const struct ica_collection_image *const images[],
                                 struct ica_result *result, struct ica_error *err)
{
    const struct ica_near_duplicates *found = &result->clustering.near_duplicates;
    if (*collection->folder && config->inspect_copies && found->n_sets > 0) {
        enum ica_status checked = check_folder(config, collection->folder, images, result, err);
        if (checked != ICA_ENOTFOUND) {
            return checked;
        }
    }
    enum ica_status status = ICA_OK;
    for (size_t s = 0; s < found->n_sets; s++) {
        for (size_t m = 0; m < found->sets[s].n_members && !status; m++) {
            size_t row = found->sets[s].members[m];
            struct ica_copy_facts *copy = &result->images[row].copy;
            copy->is_changed = true;
            status =
                *collection->folder ? ICA_OK : check_upload(config->blobs, images[row], copy, err);
        }
    }
    return status;
}

/* An image that an earlier version stored has no traits until the next update. */
static unsigned own_traits(const struct ica_original_files *files,
                           const struct ica_collection_image *image)
{
    unsigned traits = ica_photo_traits(&image->info.facts, image->path);
    if (image->facts_stamp == ICA_OUTDATED_FACTS) {
        struct ica_decoded decoded = {0};
        bool is_read =
            !*image->sidecar.sha256 && ica_original_files_read_metadata(files, image, &decoded);
        traits |= is_read ? decoded.info.facts.traits : ICA_TRAIT_EDITED;
        ica_decoded_clear(&decoded);
    }
    return traits;
}

enum ica_status ica_current_traits(const struct ica_collections *collections,
                                   const struct ica_snapshot *snapshot, const bool is_wanted[],
                                   unsigned traits[], struct ica_error *err)
{
    const struct ica_snapshot_images *images = snapshot->images;
    struct ica_original_files files;
    if (ica_original_files_open(&files, collections, &snapshot->collection, NULL)) {
        return ICA_OK; /* the folder is not mounted, so every file counts as changed */
    }
    char **paths = ica_array_new(images->n, sizeof *paths);
    size_t *photos = ica_masks_find(images->items, images->n);
    bool has_paths = paths && photos;
    for (size_t i = 0; i < images->n && has_paths; i++) {
        traits[i] = is_wanted[i] ? own_traits(&files, &images->items[i]) : 0;
        traits[i] |= photos[i] != ICA_NO_MASK ? ICA_TRAIT_SERIES : 0U;
        traits[i] |= snapshot->marks[i].is_favourite ? ICA_TRAIT_CHOSEN : 0U;
        paths[i] = ica_file_path(snapshot->collection.folder, images->items[i].path);
        has_paths = paths[i] != NULL;
    }
    enum ica_status status = has_paths ? ICA_OK : ica_error_nomem(err, "the images' paths");
    if (!status && files.folder && files.config->inspect_related) {
        const struct ica_fact_readers readers = {files.config->sidecar, files.config->takeout};
        status = files.config->inspect_related(&readers, (const char *const *)paths, is_wanted,
                                               images->n, traits, err);
    }
    free(photos);
    ica_texts_free(paths, images->n);
    ica_original_files_close(&files);
    return status;
}
