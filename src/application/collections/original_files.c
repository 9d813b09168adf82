/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/original_files.h"

enum ica_status ica_original_files_read(const struct ica_original_files *files,
                                        const struct ica_collection_image *image,
                                        struct ica_buffer *out, struct ica_error *err)
{
    struct ica_blob_store *blobs = files->config->blobs;
    return files->folder ? ica_image_folder_read(files->folder, image->path, 0, out, err)
                         : blobs->ops->read(blobs, image->sha256, out, err);
}

enum ica_status ica_original_files_decode(const struct ica_original_files *files,
                                          const struct ica_collection_image *image,
                                          struct ica_decode_request request,
                                          struct ica_decoded *out, struct ica_error *err)
{
    const struct ica_engine *engine = files->config->engine;
    struct ica_buffer file;
    ica_buffer_init(&file, files->config->max_file_bytes);
    enum ica_status status = ica_original_files_read(files, image, &file, err);
    request.bytes = file.data;
    request.size_bytes = file.size;
    request.crop = engine->embedder->model.crop;
    status = status ? status : ica_decoder_decode(engine->decoder, &request, out, err);
    ica_buffer_clear(&file);
    return status;
}

static enum ica_status read_file(struct ica_file_source *self, size_t file, struct ica_buffer *out,
                                 struct ica_error *err)
{
    const struct ica_original_files *files = (const struct ica_original_files *)self;
    return ica_original_files_read(files, files->images[file], out, err);
}

enum ica_status ica_original_files_open(struct ica_original_files *files,
                                        const struct ica_collections *collections,
                                        const struct ica_collection *collection,
                                        struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    *files = (struct ica_original_files){
        .base = {.read = read_file, .max_file_bytes = config->max_file_bytes}, .config = config};
    return *collection->folder
               ? config->open_folder(config->context, collection->folder, &files->folder, err)
               : ICA_OK;
}

void ica_original_files_close(struct ica_original_files *files)
{
    ica_image_folder_destroy(files->folder);
    files->folder = NULL;
}
