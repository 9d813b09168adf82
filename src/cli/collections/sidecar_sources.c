/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/collections/sidecar_sources.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/file_io.h"

/* `part` is the last segment of the file's API URL. */
static enum ica_status read_upload(const struct ica_collection_command *command,
                                   const struct ica_collection *collection,
                                   const struct ica_collection_image *image, const char *part,
                                   const char *sha256, struct ica_buffer *out,
                                   struct ica_error *err)
{
    char path[128];
    struct ica_collections *collections = command->tools.collections;
    struct ica_blob_store *blobs = collections ? ica_collections_config(collections)->blobs : NULL;
    (void)snprintf(path, sizeof path, "/v1/collections/%s/images/%lld/%s", collection->id,
                   (long long)image->number, part);
    return blobs ? blobs->ops->read(blobs, sha256, out, err)
                 : command->tools.fetch(command->program, path, out, err);
}

static enum ica_status read_uploaded_sidecar(const struct ica_collection_command *command,
                                             const struct ica_collection *collection,
                                             const struct ica_collection_image *image,
                                             struct ica_sidecar_sources *out, struct ica_error *err)
{
    bool is_remote = command->tools.fetch != NULL; /* remote lists do not mention sidecars */
    enum ica_sidecar_naming naming = image->sidecar.naming;
    if (!is_remote && !*image->sidecar.sha256) {
        return ICA_OK;
    }
    enum ica_status status = read_upload(command, collection, image, "sidecar",
                                         image->sidecar.sha256, &out->sidecars[naming], err);
    if (is_remote && status == ICA_ENOTFOUND) {
        ica_buffer_clear(&out->sidecars[naming]);
        return ICA_OK;
    }
    out->names[naming] = ica_sidecar_path(image->path, naming);
    return out->names[naming] ? status : ica_error_nomem(err, "a path");
}

/* Read the sidecar with the given naming scheme from beside the photo, ignoring letter case. */
static enum ica_status read_beside(const struct ica_photo_set *set, size_t folder_length,
                                   enum ica_sidecar_naming naming, struct ica_sidecar_sources *out,
                                   struct ica_error *err)
{
    char *usual = ica_sidecar_path(set->paths[0], naming);
    const char *found = NULL;
    for (size_t i = 1; usual && i < set->n; i++) {
        bool is_better = !found || strcmp(set->paths[i], usual) == 0;
        found = is_better && strcasecmp(set->paths[i], usual) == 0 ? set->paths[i] : found;
    }
    out->names[naming] = found ? strdup(found + folder_length) : NULL;
    bool is_short = !usual || (found && !out->names[naming]);
    free(usual);
    if (is_short || !found) {
        return is_short ? ica_error_nomem(err, "a path") : ICA_OK;
    }
    enum ica_status status = ica_file_read(found, &out->sidecars[naming], err);
    return status ? ica_error_prefix(err, status, "%.200s: ", out->names[naming]) : ICA_OK;
}

enum ica_status ica_sidecar_sources_open(const struct ica_collection_command *command,
                                         const struct ica_collection *collection,
                                         const struct ica_companions *companions,
                                         const struct ica_collection_image *image,
                                         struct ica_sidecar_sources *out, struct ica_error *err)
{
    *out = (struct ica_sidecar_sources){0};
    ica_buffer_init(&out->sidecars[ICA_SIDECAR_OF_FILE], ICA_MAX_SIDECAR_BYTES);
    ica_buffer_init(&out->sidecars[ICA_SIDECAR_OF_NAME], ICA_MAX_SIDECAR_BYTES);
    if (!*collection->folder) {
        return read_uploaded_sidecar(command, collection, image, out, err);
    }
    char *photo = ica_file_path(collection->folder, image->path);
    if (!photo) {
        return ica_error_nomem(err, "a path");
    }
    const struct ica_photo_set set = ica_companions_of(companions, photo);
    size_t length = strlen(photo) - strlen(image->path);
    enum ica_status first = read_beside(&set, length, ICA_SIDECAR_OF_FILE, out, err);
    enum ica_status second =
        read_beside(&set, length, ICA_SIDECAR_OF_NAME, out, first ? NULL : err);
    free(photo);
    return first ? first : second;
}

/* A file that has changed may be another picture, which is not in the same group. */
static enum ica_status read_local_photo(const struct ica_collection *collection,
                                        const struct ica_collection_image *image,
                                        struct ica_buffer *out, struct ica_error *err)
{
    char found[ICA_SHA256_TEXT_SIZE];
    struct ica_sha256 hash;
    char *path = ica_file_path(collection->folder, image->path);
    enum ica_status status = path ? ica_file_read(path, out, err) : ica_error_nomem(err, "a path");
    free(path);
    ica_sha256_init(&hash);
    ica_sha256_add(&hash, ica_buffer_text(out), out->size);
    ica_sha256_text(&hash, found);
    return status || strcmp(found, image->sha256) == 0
               ? status
               : ica_error_set(err, ICA_ECONFLICT,
                               "It has changed since the last update: run `image-cluster-ai "
                               "collections update` first.");
}

enum ica_status ica_sidecar_sources_read_photo(const struct ica_collection_command *command,
                                               const struct ica_collection *collection,
                                               const struct ica_collection_image *image,
                                               struct ica_sidecar_sources *sources,
                                               struct ica_error *err)
{
    struct ica_buffer photo;
    ica_buffer_init(&photo, (size_t)command->settings->max_file_size_bytes);
    ica_buffer_init(&sources->iptc, ICA_MAX_SIDECAR_BYTES);
    enum ica_status status =
        *collection->folder
            ? read_local_photo(collection, image, &photo, err)
            : read_upload(command, collection, image, "original", image->sha256, &photo, err);
    if (!status && photo.size > 0) {
        /* A codec leaves out a packet that does not fit; the writer says if it is too large. */
        ica_buffer_init(&sources->embedded, photo.size + ICA_MAX_SIDECAR_BYTES);
        command->program->find_xmp(photo.data, photo.size, &sources->embedded);
        status = command->sidecar->from_iptc(photo.data, photo.size, &sources->iptc, err);
    }
    ica_buffer_clear(&photo);
    return status;
}

void ica_sidecar_sources_clear(struct ica_sidecar_sources *sources)
{
    for (size_t i = 0; i < ICA_N_SIDECAR_NAMINGS; i++) {
        ica_buffer_clear(&sources->sidecars[i]);
        free(sources->names[i]);
    }
    ica_buffer_clear(&sources->embedded);
    ica_buffer_clear(&sources->iptc);
}
