/* SPDX-License-Identifier: Apache-2.0 */
/* Helper: converts a JPEG XL to a TIFF, or reconstructs its original JPEG if it has one. That takes
 * a fifth of the time, and a JPEG can be decoded at a reduced size. */
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jxl/decode.h>
#include <jxl/version.h>

#include "domain/image/cicp_profile.h"
#include "domain/image/exif.h"
#include "domain/image/frame_choice.h"
#include "domain/image/image.h"
#include "domain/image/raster_sink.h"
#include "helpers/limits.h"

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
#define FILE_PROFILE  NULL, JXL_COLOR_PROFILE_TARGET_ORIGINAL
#define PIXEL_PROFILE NULL, JXL_COLOR_PROFILE_TARGET_DATA
#else
#define FILE_PROFILE  JXL_COLOR_PROFILE_TARGET_ORIGINAL
#define PIXEL_PROFILE JXL_COLOR_PROFILE_TARGET_DATA
#endif

static bool is_hdr(const JxlColorEncoding *colours)
{
    return colours->transfer_function == JXL_TRANSFER_FUNCTION_PQ ||
           colours->transfer_function == JXL_TRANSFER_FUNCTION_HLG;
}

static void read_profile(const JxlDecoder *decoder, struct jxl_profile *profile)
{
    size_t size = 0;
    if (JxlDecoderGetICCProfileSize(decoder, PIXEL_PROFILE, &size) != JXL_DEC_SUCCESS ||
        size == 0 || size > ICA_MAX_ICC_BYTES) {
        return;
    }
    uint8_t *icc = malloc(size);
    if (icc &&
        JxlDecoderGetColorAsICCProfile(decoder, PIXEL_PROFILE, icc, size) == JXL_DEC_SUCCESS) {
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
    if (JxlDecoderGetColorAsEncodedProfile(decoder, FILE_PROFILE, &colours) == JXL_DEC_SUCCESS &&
        is_hdr(&colours)) {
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

static void *allocate(size_t count, size_t size)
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

static void write_jpeg(const struct ica_helper_input *input)
{
    JxlDecoder *decoder = open_decoder(input, JXL_DEC_JPEG_RECONSTRUCTION | JXL_DEC_FULL_IMAGE);
    size_t capacity = JPEG_BYTES;
    size_t size = 0;
    uint8_t *jpeg = allocate(capacity, 1);
    JxlDecoderStatus event = JxlDecoderProcessInput(decoder);
    if (event != JXL_DEC_JPEG_RECONSTRUCTION) {
        goto out;
    }
    do {
        if (event == JXL_DEC_JPEG_NEED_MORE_OUTPUT) {
            size = capacity - JxlDecoderReleaseJPEGBuffer(decoder);
            capacity *= 2;
            uint8_t *larger = realloc(jpeg, capacity);
            if (!larger) {
                goto out;
            }
            jpeg = larger;
        }
        if (JxlDecoderSetJPEGBuffer(decoder, jpeg + size, capacity - size) != JXL_DEC_SUCCESS) {
            goto out;
        }
        event = JxlDecoderProcessInput(decoder);
    } while (event == JXL_DEC_JPEG_NEED_MORE_OUTPUT);
    if (event == JXL_DEC_FULL_IMAGE) {
        (void)fwrite(jpeg, 1, capacity - JxlDecoderReleaseJPEGBuffer(decoder), stdout);
        ica_helper_end();
    }
out:
    free(jpeg);
    JxlDecoderDestroy(decoder);
}

/* ---- TIFF ----
 * An uncompressed TIFF 6.0 on standard output: one directory, its out-of-line values, one strip. */

#define MAX_ENTRIES 13
#define ENTRY_BYTES 12
#define FIRST_BYTES 10 /* the header and the number of entries */

struct tiff_header {
    uint32_t width;
    uint32_t height;
    uint32_t samples; /* per pixel, 8 bits each: RGB, RGBA or CMYK */
    bool inks;
    bool premultiplied;
    const uint8_t *icc; /* borrowed; NULL without one */
    size_t icc_bytes;
    const uint8_t *exif; /* the source's EXIF block, borrowed; NULL if none */
    size_t exif_bytes;
    const uint8_t *xmp; /* the source's XMP packet, borrowed; NULL if none */
    size_t xmp_bytes;
};

enum type { BYTE = 1, SHORT = 3, LONG = 4, UNDEFINED = 7 };

struct entry {
    uint16_t tag;
    uint16_t type;
    uint32_t count;
    uint32_t value; /* the value, or its offset */
};

struct directory {
    struct entry entries[MAX_ENTRIES]; /* in the order of their tags */
    uint16_t n;
    uint32_t end; /* offset after the last out-of-line value */
};

static void add_entry(struct directory *directory, uint16_t tag, enum type type, uint32_t count,
                      uint32_t value)
{
    directory->entries[directory->n++] = (struct entry){tag, (uint16_t)type, count, value};
}

/* Add an entry with an out-of-line value. These values must be written in the same order. */
static void add_out_of_line(struct directory *directory, uint16_t tag, enum type type, size_t count,
                            size_t bytes)
{
    add_entry(directory, tag, type, (uint32_t)count, directory->end);
    directory->end += (uint32_t)(bytes + bytes % 2);
}

static void write_out_of_line(const void *bytes, size_t size)
{
    (void)fwrite(bytes, 1, size, stdout);
    if (size % 2) {
        (void)putchar(0);
    }
}

/* Write everything before the pixels. They follow row by row, and may end early. */
static void write_tiff_header(const struct tiff_header *tiff)
{
    static const uint16_t bits[] = {8, 8, 8, 8};
    enum { RGB = 2, SEPARATED = 5, PREMULTIPLIED = 1, STRAIGHT = 2 };
    struct directory directory = {.end = FIRST_BYTES + MAX_ENTRIES * ENTRY_BYTES + 4};
    uint32_t pixels = (uint32_t)((uint64_t)tiff->width * tiff->height * tiff->samples);
    add_entry(&directory, 256, LONG, 1, tiff->width);
    add_entry(&directory, 257, LONG, 1, tiff->height);
    add_out_of_line(&directory, 258, SHORT, tiff->samples, tiff->samples * sizeof *bits);
    add_entry(&directory, 259, SHORT, 1, 1); /* uncompressed */
    add_entry(&directory, 262, SHORT, 1, tiff->inks ? SEPARATED : RGB);
    add_entry(&directory, 273, LONG, 1, 0);
    struct entry *strip = &directory.entries[directory.n - 1];
    add_entry(&directory, 277, SHORT, 1, tiff->samples);
    add_entry(&directory, 279, LONG, 1, pixels);
    if (tiff->samples == 4 && !tiff->inks) {
        add_entry(&directory, 338, SHORT, 1, tiff->premultiplied ? PREMULTIPLIED : STRAIGHT);
    }
    if (tiff->xmp) {
        add_out_of_line(&directory, 700, BYTE, tiff->xmp_bytes, tiff->xmp_bytes);
    }
    if (tiff->icc) {
        add_out_of_line(&directory, 34675, UNDEFINED, tiff->icc_bytes, tiff->icc_bytes);
    }
    if (tiff->exif) {
        add_out_of_line(&directory, ICA_EXIF_BLOCK_TAG, UNDEFINED, tiff->exif_bytes,
                        tiff->exif_bytes);
    }
    strip->value = directory.end;
    static const uint8_t nothing[MAX_ENTRIES * ENTRY_BYTES + 4];
    (void)fwrite("II*\0\10\0\0\0", 1, 8, stdout);
    (void)fwrite(&directory.n, sizeof directory.n, 1, stdout);
    (void)fwrite(directory.entries, ENTRY_BYTES, directory.n, stdout);
    (void)fwrite(nothing, 1, sizeof nothing - directory.n * ENTRY_BYTES, stdout);
    write_out_of_line(bits, tiff->samples * sizeof *bits);
    if (tiff->xmp) {
        write_out_of_line(tiff->xmp, tiff->xmp_bytes);
    }
    if (tiff->icc) {
        write_out_of_line(tiff->icc, tiff->icc_bytes);
    }
    if (tiff->exif) {
        write_out_of_line(tiff->exif, tiff->exif_bytes);
    }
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
    struct box box = {.bytes = allocate(max, 1)};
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
    picture->pixels = allocate(count_pixels(picture), picture->format.num_channels);
    picture->black = inks ? allocate(count_pixels(picture), 1) : NULL;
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
    uint8_t *best = allocate(n, RGBA_BYTES);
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
static void write_cmyk(const struct picture *picture, uint32_t rows)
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

static void write_picture(const struct picture *picture, const struct jxl_profile *profile,
                          const struct box *exif, const struct box *xmp)
{
    uint32_t rows = count_rows(picture);
    /* Some programs leave the offset out. */
    size_t skipped = exif->size > EXIF_OFFSET_BYTES && exif->bytes[0] == 0 ? EXIF_OFFSET_BYTES : 0;
    const struct tiff_header tiff = {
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
    write_tiff_header(&tiff);
    if (picture->black) {
        write_cmyk(picture, rows);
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
        write_jpeg(&input);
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
    write_picture(&picture, &profile, &exif, &xmp);
    ica_helper_end();
}
