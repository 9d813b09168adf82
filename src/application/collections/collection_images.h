/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the files of a collection's images: originals and previews. */
#ifndef ICA_APPLICATION_COLLECTIONS_COLLECTION_IMAGES_H
#define ICA_APPLICATION_COLLECTIONS_COLLECTION_IMAGES_H

#include "application/collections/collections.h"
#include "application/media/media_file.h"
#include "ports/blob_store.h"
#include "ports/pictures.h"

/* ---- Originals, from the folder or the blob store ---- */

struct ica_original_files {
    struct ica_file_source base; /* file i is that of images[i] */
    const struct ica_collections_config *config;
    struct ica_image_folder *folder;                  /* owned; NULL for uploads */
    const struct ica_collection_image *const *images; /* borrowed; may be set later */
};

/* Open the folder of `collection`, if it has one. Returns the error of `open_folder`. */
enum ica_status ica_original_files_open(struct ica_original_files *files,
                                        const struct ica_collections *collections,
                                        const struct ica_collection *collection,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_original_files_open(), but `base` reads `images` only as they were indexed. If the
 * folder is gone, each reading fails instead. */
void ica_original_files_open_indexed(struct ica_original_files *files,
                                     const struct ica_collections *collections,
                                     const struct ica_collection *collection,
                                     const struct ica_collection_image *const images[]);

/* Read an image's file into the all-zero `out`. Fails like ica_media_read(). To be cleared whatever
 * is returned. */
enum ica_status ica_original_files_read(const struct ica_original_files *files,
                                        const struct ica_collection_image *image,
                                        struct ica_media_file *out,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Read the metadata and notes in an image's file; false on failure. `out` starts all zero, and is
 * to be cleared whatever is returned. */
bool ica_original_files_read_metadata(const struct ica_original_files *files,
                                      const struct ica_collection_image *image,
                                      struct ica_decoded *out);

/* Like ica_original_files_read(), but ICA_ENOTFOUND unless the file still has
 * the bytes that were indexed. */
enum ica_status ica_original_files_read_indexed(const struct ica_original_files *files,
                                                const struct ica_collection_image *image,
                                                struct ica_media_file *out,
                                                struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_media_frames(), if the file is as it was indexed. */
enum ica_status ica_original_files_frames(const struct ica_original_files *files,
                                          const struct ica_collection_image *image, uint32_t side,
                                          struct ica_storyboard *out,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* Accepts an all-zero struct. */
void ica_original_files_close(struct ica_original_files *files);

/* ---- Previews ----
 * Previews that are kept in the blob store. The collection store then holds a preview's SHA-256 in
 * place of the JPEG, as 64 digits; no JPEG is that short. */

#define ICA_PREVIEW_SIDE 320

/* Put the JPEGs into the blob store, several at a time, and replace each with its reference. Empty
 * ones are left alone. Fails like the blob store. */
enum ica_status ica_previews_offload(struct ica_blob_store *blobs,
                                     struct ica_buffer *const previews[], size_t n,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* If the collection store has returned a reference, replace it with the JPEG, or with nothing if
 * that is lost. Otherwise fails like the blob store. */
enum ica_status ica_preview_resolve(struct ica_blob_store *blobs, struct ica_buffer *preview,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Append to `out` a JPEG like the image's preview, but of up to `side` pixels. It is made from the
 * file, so this fails like ica_original_files_frames(). */
enum ica_status ica_preview_render(const struct ica_collections *collections,
                                   const struct ica_collection *collection,
                                   const struct ica_collection_image *image, uint32_t side,
                                   struct ica_buffer *out, struct ica_error *err) ICA_MUST_CHECK;

/* Resolve `n` previews, several at a time. */
enum ica_status ica_previews_resolve(struct ica_blob_store *blobs,
                                     struct ica_buffer *const previews[], size_t n,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
