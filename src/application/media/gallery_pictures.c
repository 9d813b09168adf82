/* SPDX-License-Identifier: Apache-2.0 */
#include "application/media/gallery_pictures.h"

#include <math.h>

#include "base/memory.h"
#include "domain/stages.h"

#define ONE_FILE_BYTES     14.5e6 /* As Base64, and with the page, these stay under 20 MB. */
#define MIN_SIDE           320
#define MAX_SIDE           1600
#define SIDE_PER_ROOT_BYTE 3.5 /* A typical photo of this size just fits its bytes. */
#define PANORAMA_RATIO     2
#define ORDINARY_RATIO     (4.0 / 3)
#define BATCH              32

struct batch {
    const struct ica_gallery_pictures *all;
    double max_bytes;
    uint32_t side;
    size_t first;
};

uint32_t ica_gallery_side(uint32_t side, const struct ica_image_info *info)
{
    double ratio = fmax(info->width, info->height) / fmax(1, fmin(info->width, info->height));
    return ratio > PANORAMA_RATIO
               ? (uint32_t)fmin(ICA_MAX_PICTURE_SIDE, side * sqrt(ratio / ORDINARY_RATIO))
               : side;
}

/* A picture with much detail shrinks until it fits. */
static enum ica_status encode(const struct batch *batch, const struct ica_pixels *whole,
                              struct ica_buffer *jpeg)
{
    uint32_t side = whole->width > whole->height ? whole->width : whole->height;
    for (;;) {
        struct ica_pixels pixels = {0};
        ica_buffer_clear(jpeg);
        enum ica_status status = ica_resize_fit(whole, side, &pixels, NULL);
        status = status ? status : batch->all->engine->encoder->encode_compact(&pixels, jpeg, NULL);
        ica_pixels_clear(&pixels);
        if (status || (double)jpeg->size <= batch->max_bytes || side <= MIN_SIDE) {
            return status;
        }
        side = (uint32_t)fmax(MIN_SIDE, 0.97 * side * sqrt(batch->max_bytes / (double)jpeg->size));
    }
}

static void make_one(void *context, size_t i)
{
    struct batch *batch = context;
    const struct ica_gallery_pictures *all = batch->all;
    size_t position = batch->first + i;
    struct ica_result_image *image = &all->images[all->rows ? all->rows[position] : position];
    const struct ica_decode_request request = {.crop = all->engine->embedder->model.crop,
                                               .thumbnail_side =
                                                   ica_gallery_side(batch->side, &image->info)};
    struct ica_decoded decoded = {0};
    struct ica_buffer jpeg = {.max_bytes = SIZE_MAX};
    if (!ica_run_file_decode(all->engine, all->files, image->source, request, &decoded, NULL) &&
        !encode(batch, &decoded.thumbnail, &jpeg)) {
        ica_buffer_move(&image->thumbnail, &jpeg);
    }
    ica_buffer_clear(&jpeg);
    ica_decoded_clear(&decoded);
}

enum ica_status ica_gallery_pictures_make(struct ica_gallery_pictures *pictures,
                                          const struct ica_monitor *monitor, struct ica_error *err)
{
    const size_t n = pictures->n;
    struct batch batch = {.all = pictures, .max_bytes = HUGE_VAL};
    if (!pictures->is_folder && n > 0) {
        batch.max_bytes = ONE_FILE_BYTES / (double)n;
    }
    batch.side = (uint32_t)fmin(MAX_SIDE, SIDE_PER_ROOT_BYTE * sqrt(batch.max_bytes));
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < n && !status; i++) {
        if (i % BATCH == 0 && batch.side > MIN_SIDE) {
            batch.first = i;
            ica_parallel_run(&pictures->engine->executor->parallel, ica_size_min(BATCH, n - i),
                             make_one, &batch);
        }
        status = pictures->take ? pictures->take(pictures->context, i, err) : ICA_OK;
        if (!status && !ica_monitor_step(monitor, ICA_STAGE_GALLERY, i + 1, n)) {
            status = ica_error_set(err, ICA_ECANCELLED, "The gallery was cancelled.");
        }
    }
    return status;
}
