/* SPDX-License-Identifier: Apache-2.0 */
/* The pictures port over the files of a run. */
#include "application/runs/run_pictures.h"

#include "application/media/media_file.h"
#include "base/buffer.h"

/* A decoder always makes the picture for a model; where only the other one is wanted, this. */
static const struct ica_crop smallest = {.short_side = 1, .size = 1};

enum ica_status ica_run_file_decode(const struct ica_engine *engine, struct ica_file_source *files,
                                    size_t file, struct ica_decode_request request,
                                    struct ica_decoded *out, struct ica_error *err)
{
    struct ica_media_file media = ica_media_empty(files->max_file_bytes);
    enum ica_status status = ica_file_source_read(files, file, &media, err);
    status = status ? status : ica_media_decode(engine, &media, request, out, err);
    ica_media_clear(&media);
    return status;
}

static enum ica_status get(struct ica_pictures *self, size_t row,
                           const struct ica_picture_size *size, struct ica_pixels *out,
                           struct ica_error *err)
{
    const struct ica_run_pictures *pictures = (const struct ica_run_pictures *)self;
    if (size->is_for_siglip &&
        ica_kept_pictures_read(pictures->kept, &pictures->result->images[row], size->crop.size,
                               out)) {
        return ICA_OK;
    }
    bool for_model = size->crop.size > 0;
    const struct ica_decode_request request = {
        .crop = for_model ? size->crop : smallest,
        .exact = for_model && pictures->base.is_exact,
        .thumbnail_side = for_model ? 0 : size->max_side,
    };
    struct ica_decoded decoded = {0};
    enum ica_status status =
        ica_run_file_decode(pictures->engine, pictures->files, pictures->result->images[row].source,
                            request, &decoded, err);
    if (!status) {
        struct ica_pixels *wanted = for_model ? &decoded.model : &decoded.thumbnail;
        *out = *wanted;
        *wanted = (struct ica_pixels){0};
    }
    ica_decoded_clear(&decoded);
    return status;
}

void ica_run_pictures_init(struct ica_run_pictures *pictures, const struct ica_engine *engine,
                           struct ica_file_source *files, const struct ica_result *result,
                           bool exact)
{
    *pictures = (struct ica_run_pictures){
        .base = {.get = get, .is_exact = exact},
        .engine = engine,
        .files = files,
        .result = result,
    };
}
