/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: the decoder with every codec that works in this process. tests/data/images is a good
 * first corpus. Checks that a success gives whole pictures and a failure gives a reason and none.
 */
#include "adapters/decoding/lcms/lcms_colour.h"
#include "adapters/decoding/local_decoder/local_decoder.h"
#include "domain/image/multi_crop.h"
#include "fuzz.h"
#include "program/codecs/codecs.h"

#define CROP_SIDE      16
#define THUMBNAIL_SIDE 12

/* Opened once and never closed: it lives as long as the fuzzer. Low limits keep it fast. */
static struct ica_decoder *shared_decoder(void)
{
    static struct ica_colour *colour;
    static struct ica_decoder *decoder;
    const struct ica_decode_limits limits = {.max_pixels = 1u << 20, .max_decode_bytes = 1u << 26};
    if (!decoder) {
        ica_fuzz_check(ica_lcms_colour_open(&colour, NULL) == ICA_OK);
        ica_fuzz_check(ica_local_decoder_open(&decoder, ica_codecs, ica_n_codecs, colour, &limits,
                                              NULL) == ICA_OK);
    }
    return decoder;
}

/* Helpers take long to start, and what they do cannot hurt; see fuzz_raw_photo.c. */
static bool needs_helper(const uint8_t *data, size_t size)
{
    for (size_t i = 0; i < ica_n_codecs; i++) {
        if (ica_codecs[i]->unwrap && ica_codecs[i]->sniff(data, size)) {
            return true;
        }
    }
    return false;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    if (needs_helper(data, size)) {
        return 0;
    }
    static const struct ica_crop cut = {.short_side = CROP_SIDE + CROP_SIDE / 8, .size = CROP_SIDE};
    static const struct ica_crop padded = {
        .short_side = CROP_SIDE, .size = CROP_SIDE, .rule = ICA_RESIZE_PAD};
    struct ica_decoded decoded = {0};
    struct ica_error err = {0};
    const struct ica_decode_request request = {
        .bytes = data,
        .size_bytes = size,
        .crop = size % 2 ? cut : padded,
        .exact = size % 3 == 0,
        .thumbnail_side = THUMBNAIL_SIDE,
    };
    if (ica_decoder_decode(shared_decoder(), &request, &decoded, &err)) {
        ica_fuzz_check(err.text[0] != '\0');
    } else {
        ica_fuzz_check(decoded.model.width == CROP_SIDE &&
                       decoded.model.height ==
                           CROP_SIDE * ica_picture_squares(request.crop, decoded.info.width,
                                                           decoded.info.height));
        ica_fuzz_check(decoded.model.layout == ICA_PIXELS_RGB && decoded.thumbnail.samples);
        ica_fuzz_check(decoded.info.orientation >= 1 && decoded.info.orientation <= 8);
    }
    ica_decoded_clear(&decoded);
    return 0;
}
