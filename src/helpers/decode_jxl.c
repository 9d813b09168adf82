/* SPDX-License-Identifier: Apache-2.0 */
/* Helper: converts a JPEG XL to a TIFF, or reconstructs its original JPEG if it has one. That takes
 * a fifth of the time, and a JPEG can be decoded at a reduced size. */
#include <stdlib.h>
#include <string.h>

#include <jxl/decode.h>
#include <jxl/version.h>

#include "domain/image/cicp_profile.h"
#include "domain/image/frame_choice.h"
#include "domain/image/raster_sink.h"
#include "helpers/limits.h"
#include "helpers/tiff_out.h"

#define MAX_SECONDS          60
#define MAX_EXIF_BYTES       ((size_t)1 << 16) /* the tags that we need are near the start */
#define MAX_XMP_BYTES        ((size_t)1 << 18)
#define EXIF_OFFSET_BYTES    4 /* precede the EXIF block */
#define MAX_ANIMATION_PIXELS ((size_t)1 << 25)
#define RGBA_BYTES           4
#define JPEG_BYTES           ((size_t)1 << 20) /* initial buffer size */

/* The output colour space. Lossy pictures are stored in XYB, which libjxl can convert to any space.
 * It would often choose a linear one, which is too coarse in 8 bits. HDR is left unchanged for our
 * own tone mapping. */

/* An ICC profile; never freed, since the process decodes one picture. */
struct jxl_profile {
    uint8_t *icc;
    size_t size;
};

/* libjxl 0.9 removed an argument from the profile functions. */
#if JPEGXL_NUMERIC_VERSION < JPEGXL_COMPUTE_NUMERIC_VERSION(0, 9, 0)
#define OF_FILE   NULL, JXL_COLOR_PROFILE_TARGET_ORIGINAL
#define OF_PIXELS NULL, JXL_COLOR_PROFILE_TARGET_DATA
#else
#define OF_FILE   JXL_COLOR_PROFILE_TARGET_ORIGINAL
#define OF_PIXELS JXL_COLOR_PROFILE_TARGET_DATA
#endif

static bool is_high_range(const JxlColorEncoding *colours)
{
    return colours->transfer_function == JXL_TRANSFER_FUNCTION_PQ ||
           colours->transfer_function == JXL_TRANSFER_FUNCTION_HLG;
}

static void read_profile(const JxlDecoder *decoder, struct jxl_profile *profile)
{
    size_t size = 0;
    if (JxlDecoderGetICCProfileSize(decoder, OF_PIXELS, &size) != JXL_DEC_SUCCESS || size == 0 ||
        size > ICA_MAX_ICC_BYTES) {
        return;
    }
    uint8_t *icc = malloc(size);
    if (icc && JxlDecoderGetColorAsICCProfile(decoder, OF_PIXELS, icc, size) == JXL_DEC_SUCCESS) {
        *profile = (struct jxl_profile){.icc = icc, .size = size};
    } else {
        free(icc);
    }
}

/* Call on JXL_DEC_COLOR_ENCODING. Requests sRGB where the library can convert, and fills the empty
 * `profile` with the output's profile, if any. */
static void jxl_choose_colours(JxlDecoder *decoder, const JxlBasicInfo *basics,
                               struct jxl_profile *profile)
{
    static uint8_t numbered[ICA_NUMBERED_PROFILE_BYTES];
    JxlColorEncoding colours;
    if (JxlDecoderGetColorAsEncodedProfile(decoder, OF_FILE, &colours) == JXL_DEC_SUCCESS &&
        is_high_range(&colours)) {
        if (ica_numbered_profile((unsigned)colours.primaries, (unsigned)colours.transfer_function,
                                 numbered)) {
            *profile = (struct jxl_profile){.icc = numbered, .size = sizeof numbered};
        }
        return;
    }
    colours = (JxlColorEncoding){
        .color_space = basics->num_color_channels == 1 ? JXL_COLOR_SPACE_GRAY : JXL_COLOR_SPACE_RGB,
        .white_point = JXL_WHITE_POINT_D65,
        .primaries = JXL_PRIMARIES_SRGB,
        .transfer_function = JXL_TRANSFER_FUNCTION_SRGB,
        .rendering_intent = JXL_RENDERING_INTENT_PERCEPTUAL,
    };
    (void)JxlDecoderSetPreferredColorProfile(decoder, &colours); /* no effect if lossless */
    read_profile(decoder, profile);
}

static _Noreturn void fail(void)
{
    ica_helper_fail(ICA_ECORRUPT, "The JPEG XL data is damaged or truncated.");
}

static void *get_memory(size_t count, size_t size)
{
    void *memory = calloc(count, size);
    if (!memory) {
        ica_helper_fail(ICA_ETOOLARGE, "The JPEG XL image needs too much memory.");
    }
    return memory;
}

/* A decoder subscribed to `events`. */
static JxlDecoder *open_decoder(const struct ica_helper_input *input, int events)
{
    JxlDecoder *decoder = JxlDecoderCreate(NULL);
    if (!decoder || JxlDecoderSubscribeEvents(decoder, events) != JXL_DEC_SUCCESS ||
        JxlDecoderSetInput(decoder, input->bytes, input->size) != JXL_DEC_SUCCESS) {
        ica_helper_fail(ICA_ENOMEM, "Not enough memory for a JPEG XL image.");
    }
    return decoder;
}

/* ---- JPEG reconstruction --------------------------------------------------------------------- */

static void give_jpeg(const struct ica_helper_input *input)
{
    JxlDecoder *decoder = open_decoder(input, JXL_DEC_JPEG_RECONSTRUCTION | JXL_DEC_FULL_IMAGE);
    size_t room = JPEG_BYTES;
    size_t size = 0;
    uint8_t *jpeg = get_memory(room, 1);
    JxlDecoderStatus event = JxlDecoderProcessInput(decoder);
    if (event != JXL_DEC_JPEG_RECONSTRUCTION) {
        goto out;
    }
    do {
        if (event == JXL_DEC_JPEG_NEED_MORE_OUTPUT) {
            size = room - JxlDecoderReleaseJPEGBuffer(decoder);
            room *= 2;
            uint8_t *larger = realloc(jpeg, room);
            if (!larger) {
                goto out;
            }
            jpeg = larger;
        }
        if (JxlDecoderSetJPEGBuffer(decoder, jpeg + size, room - size) != JXL_DEC_SUCCESS) {
            goto out;
        }
        event = JxlDecoderProcessInput(decoder);
    } while (event == JXL_DEC_JPEG_NEED_MORE_OUTPUT);
    if (event == JXL_DEC_FULL_IMAGE) {
        (void)fwrite(jpeg, 1, room - JxlDecoderReleaseJPEGBuffer(decoder), stdout);
        ica_helper_end();
    }
out:
    free(jpeg);
    JxlDecoderDestroy(decoder);
}

/* ---- Pixels ---- */

struct box {
    uint8_t *bytes; /* NULL: there is none */
    size_t size;
};

/* The content of the first box of that type, up to `max` bytes. It may come after the pixels, and
 * may be compressed. */
static struct box read_box(const struct ica_helper_input *input, const char *wanted, size_t max)
{
    JxlBoxType type = "";
    struct box box = {.bytes = get_memory(max, 1)};
    JxlDecoder *decoder = open_decoder(input, JXL_DEC_BOX);
    JxlDecoderCloseInput(decoder);
    (void)JxlDecoderSetDecompressBoxes(decoder, JXL_TRUE);
    JxlDecoderStatus event = JxlDecoderProcessInput(decoder);
    while (event == JXL_DEC_BOX && memcmp(type, wanted, sizeof type) != 0) {
        (void)JxlDecoderGetBoxType(decoder, type, JXL_TRUE);
        if (memcmp(type, wanted, sizeof type) == 0) {
            (void)JxlDecoderSetBoxBuffer(decoder, box.bytes, max);
            box.size = max;
        }
        event = JxlDecoderProcessInput(decoder);
    }
    if (box.size) {
        box.size -= JxlDecoderReleaseBoxBuffer(decoder);
    }
    JxlDecoderDestroy(decoder);
    if (!box.size) {
        free(box.bytes);
        box.bytes = NULL;
    }
    return box;
}

struct picture {
    JxlDecoder *decoder;
    JxlBasicInfo basics;
    JxlPixelFormat format; /* RGB, RGBA, or the inks cyan, magenta and yellow */
    uint8_t *pixels;
    uint8_t *black; /* the fourth ink, or NULL */
    uint32_t black_index;
    bool incomplete;
};

static size_t count_pixels(const struct picture *picture)
{
    return (size_t)picture->basics.xsize * picture->basics.ysize;
}

/* Find the black channel, whose presence means CMYK. */
static bool find_black(const struct picture *picture, uint32_t *index)
{
    JxlExtraChannelInfo channel;
    for (uint32_t i = 0; i < picture->basics.num_extra_channels; i++) {
        if (JxlDecoderGetExtraChannelInfo(picture->decoder, i, &channel) == JXL_DEC_SUCCESS &&
            channel.type == JXL_CHANNEL_BLACK) {
            *index = i;
            return true;
        }
    }
    return false;
}

/* Read the size and colour encoding, then allocate the pixels. */
static void begin(struct picture *picture, struct jxl_profile *profile)
{
    JxlBasicInfo *basics = &picture->basics;
    if (JxlDecoderProcessInput(picture->decoder) != JXL_DEC_BASIC_INFO ||
        JxlDecoderGetBasicInfo(picture->decoder, basics) != JXL_DEC_SUCCESS ||
        JxlDecoderProcessInput(picture->decoder) != JXL_DEC_COLOR_ENCODING) {
        fail();
    }
    if (basics->xsize > ICA_MAX_SIDE || basics->ysize > ICA_MAX_SIDE ||
        count_pixels(picture) > ICA_DEFAULT_MAX_PIXELS) {
        ica_helper_fail(ICA_ETOOLARGE, "The image is %u x %u pixels; the limit is %d pixels.",
                        basics->xsize, basics->ysize, ICA_DEFAULT_MAX_PIXELS);
    }
    jxl_choose_colours(picture->decoder, basics, profile);
    bool inks = find_black(picture, &picture->black_index);
    bool four = !inks && (basics->alpha_bits > 0 || basics->have_animation);
    picture->format = (JxlPixelFormat){
        .num_channels = four ? RGBA_BYTES : 3,
        .data_type = JXL_TYPE_UINT8,
    };
    picture->pixels = get_memory(count_pixels(picture), picture->format.num_channels);
    picture->black = inks ? get_memory(count_pixels(picture), 1) : NULL;
}

static bool set_buffers(const struct picture *picture)
{
    size_t n = count_pixels(picture);
    return JxlDecoderSetImageOutBuffer(picture->decoder, &picture->format, picture->pixels,
                                       n * picture->format.num_channels) == JXL_DEC_SUCCESS &&
           (!picture->black ||
            JxlDecoderSetExtraChannelBuffer(picture->decoder, &picture->format, picture->black, n,
                                            picture->black_index) == JXL_DEC_SUCCESS);
}

/* Decode the next frame, or what is there of it. False if there is none. */
static bool next_frame(struct picture *picture)
{
    JxlDecoderStatus event = JxlDecoderProcessInput(picture->decoder);
    if (event == JXL_DEC_NEED_IMAGE_OUT_BUFFER && set_buffers(picture)) {
        event = JxlDecoderProcessInput(picture->decoder);
        picture->incomplete = event == JXL_DEC_NEED_MORE_INPUT &&
                              JxlDecoderFlushImage(picture->decoder) == JXL_DEC_SUCCESS;
    }
    return event == JXL_DEC_FULL_IMAGE || picture->incomplete;
}

static void multiply(uint8_t *rgba, size_t n)
{
    for (size_t i = 0; i < n; i++, rgba += RGBA_BYTES) {
        for (size_t s = 0; s < 3; s++) {
            rgba[s] = (uint8_t)((rgba[s] * rgba[3] + 127) / 255);
        }
    }
}

/* Advance from the first frame to one that is not blank. */
static void choose_frame(struct picture *picture)
{
    struct ica_frame_choice choice = {0};
    size_t n = count_pixels(picture);
    uint8_t *best = get_memory(n, RGBA_BYTES);
    bool more = true;
    do {
        if (!picture->basics.alpha_premultiplied) {
            multiply(picture->pixels, n);
        }
        more = ica_frame_choice_look(&choice, picture->pixels, n) && n <= MAX_ANIMATION_PIXELS;
        if (choice.take) {
            memcpy(best, picture->pixels, n * RGBA_BYTES);
        }
    } while (more && next_frame(picture) && !picture->incomplete);
    free(picture->pixels);
    picture->pixels = best;
    picture->basics.alpha_premultiplied = JXL_TRUE;
    picture->incomplete = false;
}

/* How many rows to output. In a truncated picture, missing rows are black and are dropped. The last
 * row is dropped even if all arrived at lower quality, so that the TIFF appears truncated too. */
static uint32_t count_rows(const struct picture *picture)
{
    uint32_t rows = picture->basics.ysize - picture->incomplete;
    size_t bytes = (size_t)picture->basics.xsize * picture->format.num_channels;
    for (; picture->incomplete && rows > 0; rows--) {
        const uint8_t *row = picture->pixels + (rows - 1) * bytes;
        if (row[0] || memcmp(row, row + 1, bytes - 1) != 0) {
            break;
        }
    }
    if (rows < picture->basics.ysize / 2) {
        fail();
    }
    return rows;
}

/* The library has 0 for full ink. */
static void put_inks(const struct picture *picture, uint32_t rows)
{
    const uint8_t *colours = picture->pixels;
    for (size_t i = 0; i < (size_t)rows * picture->basics.xsize; i++, colours += 3) {
        const uint8_t inks[] = {
            (uint8_t)(255 - colours[0]),
            (uint8_t)(255 - colours[1]),
            (uint8_t)(255 - colours[2]),
            (uint8_t)(255 - picture->black[i]),
        };
        (void)fwrite(inks, sizeof inks, 1, stdout);
    }
}

static void put_picture(const struct picture *picture, const struct jxl_profile *profile,
                        const struct box *exif, const struct box *xmp)
{
    uint32_t rows = count_rows(picture);
    /* Some programs leave the offset out. */
    size_t skipped = exif->size > EXIF_OFFSET_BYTES && exif->bytes[0] == 0 ? EXIF_OFFSET_BYTES : 0;
    const struct ica_tiff_out tiff = {
        .width = picture->basics.xsize,
        .height = picture->basics.ysize,
        .samples = picture->black ? 4 : picture->format.num_channels,
        .inks = picture->black != NULL,
        .premultiplied = picture->basics.alpha_premultiplied,
        .icc = profile->icc,
        .icc_bytes = profile->size,
        .exif = exif->bytes ? exif->bytes + skipped : NULL,
        .exif_bytes = exif->size - skipped,
        .xmp = xmp->bytes,
        .xmp_bytes = xmp->size,
    };
    ica_tiff_out_begin(&tiff);
    if (picture->black) {
        put_inks(picture, rows);
    } else {
        (void)fwrite(picture->pixels, (size_t)picture->basics.xsize * tiff.samples, rows, stdout);
    }
}

int main(void)
{
    struct ica_helper_input input = ica_helper_begin(MAX_SECONDS, ICA_SANDBOX_NO_FILES);
    struct picture picture = {0};
    struct jxl_profile profile = {0};
    struct box exif = {0};
    struct box xmp = {0};
    if (JxlSignatureCheck(input.bytes, input.size) == JXL_SIG_CONTAINER) {
        give_jpeg(&input);
        exif = read_box(&input, "Exif", MAX_EXIF_BYTES);
        xmp = read_box(&input, "xml ", MAX_XMP_BYTES);
    }
    picture.decoder =
        open_decoder(&input, JXL_DEC_BASIC_INFO | JXL_DEC_COLOR_ENCODING | JXL_DEC_FULL_IMAGE);
    begin(&picture, &profile);
    if (!next_frame(&picture)) {
        fail();
    }
    if (picture.basics.have_animation && !picture.black && !picture.incomplete) {
        choose_frame(&picture);
    }
    put_picture(&picture, &profile, &exif, &xmp);
    ica_helper_end();
}
