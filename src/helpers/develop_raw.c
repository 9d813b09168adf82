/* SPDX-License-Identifier: Apache-2.0 */
/* Helper: extracts a raw photo's embedded JPEG if it is large enough, or else develops a TIFF with
 * the camera's white balance. */
#include <libraw/libraw.h>

#include "domain/image/image.h"
#include "domain/image/raw_photo.h"
#include "helpers/limits.h"

#define MAX_SECONDS 60 /* a hundred megapixels on a slow processor */

static int open_photo(libraw_data_t *photo, const struct ica_helper_input *input)
{
    return libraw_open_buffer(photo, (void *)(uintptr_t)input->bytes, input->size);
}

/* The photo's JPEG, with its orientation and date; NULL if it has none. */
static libraw_processed_image_t *take_preview(libraw_data_t *photo)
{
    int failed = libraw_unpack_thumb(photo);
    libraw_processed_image_t *preview = failed ? NULL : libraw_dcraw_make_mem_thumb(photo, &failed);
    return preview && preview->type == LIBRAW_IMAGE_JPEG ? preview : NULL;
}

static bool suffices(const libraw_processed_image_t *preview)
{
    uint32_t width;
    uint32_t height;
    return preview && ica_jpeg_size(preview->data, preview->data_size, &width, &height) &&
           ica_raw_preview_suffices(width, height);
}

static _Noreturn void give(const libraw_processed_image_t *preview)
{
    (void)fwrite(preview->data, 1, preview->data_size, stdout);
    ica_helper_end();
}

/* Develop to sRGB at half size, which needs no demosaicing, unless that is too small. The photo is
 * reopened, because a damaged preview closes it. */
static int develop(libraw_data_t *photo, const struct ica_helper_input *input)
{
    photo->params.use_camera_wb = 1;
    photo->params.gamm[0] = 1 / 2.4;
    photo->params.gamm[1] = 12.92;
    photo->params.output_tiff = 1;
    int failed = open_photo(photo, input);
    if (failed) {
        return failed;
    }
    uint32_t width = photo->sizes.raw_width;
    uint32_t height = photo->sizes.raw_height;
    if ((uint64_t)width * height > ICA_DEFAULT_MAX_PIXELS) {
        return LIBRAW_TOO_BIG;
    }
    photo->params.half_size = ica_raw_preview_suffices(width / 2, height / 2);
    failed = libraw_unpack(photo);
    return failed ? failed : libraw_dcraw_process(photo);
}

int main(void)
{
    struct ica_helper_input input = ica_helper_begin(MAX_SECONDS, ICA_SANDBOX_NO_FILES);
    libraw_data_t *photo = libraw_init(LIBRAW_OPTIONS_NONE);
    if (!photo) {
        ica_helper_fail(ICA_ENOMEM, "Not enough memory for a RAW photo.");
    }
    int failed = open_photo(photo, &input);
    if (failed) {
        ica_helper_fail(ICA_EUNAVAILABLE, "Unsupported RAW format: %s.", libraw_strerror(failed));
    }
    libraw_processed_image_t *preview = take_preview(photo);
    if (suffices(preview)) {
        give(preview);
    }
    failed = develop(photo, &input);
    if (failed && preview) {
        give(preview);
    }
    if (failed || (failed = libraw_dcraw_ppm_tiff_writer(photo, "-"))) {
        ica_helper_fail(ICA_ECORRUPT, "Cannot decode the RAW photo: %s.", libraw_strerror(failed));
    }
    ica_helper_end();
}
