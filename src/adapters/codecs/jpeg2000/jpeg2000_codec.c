/* SPDX-License-Identifier: Apache-2.0 */
/* JPEG 2000 through OpenJPEG, which decodes the whole picture at once. If 1/2, 1/4, ... of its size
 * is enough, the finer resolution levels are skipped. */
#include "adapters/codecs/jpeg2000/jpeg2000_codec.h"

#include <openjpeg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "base/byte_order.h"
#include "base/error.h"
#include "base/log.h"
#include "base/memory.h"
#include "domain/image/exif.h"
#include "domain/image/raster_sink.h"
#include "domain/image/sample_range.h"

/* ---- The file ---- */

/* An in-memory file that is open in OpenJPEG. */

struct jpeg2000_file {
    const uint8_t *bytes; /* borrowed */
    size_t size;
    size_t position; /* OpenJPEG's read offset */
    opj_stream_t *stream;
    opj_codec_t *codec;
    opj_image_t *image; /* set when the header has been read */
};

#define STREAM_BYTES     65536
#define BOX_HEADER_BYTES 8
#define LONG_SIZE_BYTES  8 /* 64-bit size after a box header whose size is 1 */
#define UUID_BYTES       16

static const uint8_t boxed[] = {0, 0, 0, 12, 'j', 'P', ' ', ' ', '\r', '\n', 0x87, '\n'};
static const uint8_t codestream[] = {0xff, 0x4f, 0xff, 0x51};
static const uint8_t end_mark[] = {0xff, 0xd9};

/* Whether a file begins as JP2 or JPX, or as a bare codestream. */
static bool jpeg2000_is_boxed(const uint8_t *bytes, size_t size)
{
    return size >= sizeof boxed && memcmp(bytes, boxed, sizeof boxed) == 0;
}

static bool jpeg2000_is_bare(const uint8_t *bytes, size_t size)
{
    return size >= sizeof codestream && memcmp(bytes, codestream, sizeof codestream) == 0;
}

/* ---- Stream callbacks ---- */

static OPJ_SIZE_T read_bytes(void *to, OPJ_SIZE_T size, void *context)
{
    struct jpeg2000_file *file = context;
    size_t left = file->size - file->position;
    size_t count = size < left ? size : left;
    memcpy(to, file->bytes + file->position, count);
    file->position += count;
    return count > 0 ? count : (OPJ_SIZE_T)-1;
}

static OPJ_OFF_T skip_bytes(OPJ_OFF_T size, void *context)
{
    struct jpeg2000_file *file = context;
    size_t left = file->size - file->position;
    if (size < 0 || left == 0) {
        return -1;
    }
    size_t count = (uint64_t)size < left ? (size_t)size : left;
    file->position += count;
    return (OPJ_OFF_T)count;
}

static OPJ_BOOL seek(OPJ_OFF_T position, void *context)
{
    struct jpeg2000_file *file = context;
    if (position < 0 || (uint64_t)position > file->size) {
        return OPJ_FALSE;
    }
    file->position = (size_t)position;
    return OPJ_TRUE;
}

static void log_message(const char *message, void *context)
{
    (void)context;
    ica_log(ICA_LOG_DEBUG, "jpeg2000", "%.*s", (int)strcspn(message, "\n"), message);
}

/* ---- Opening ---- */

static opj_stream_t *open_stream(struct jpeg2000_file *file)
{
    opj_stream_t *stream = opj_stream_create(STREAM_BYTES, OPJ_TRUE);
    if (stream) {
        opj_stream_set_read_function(stream, read_bytes);
        opj_stream_set_skip_function(stream, skip_bytes);
        opj_stream_set_seek_function(stream, seek);
        opj_stream_set_user_data(stream, file, NULL);
        opj_stream_set_user_data_length(stream, file->size);
    }
    return stream;
}

/* Read the header into the zeroed `file`, which must not move afterwards. Close it even on failure.
 * Fails with ICA_ECORRUPT or ICA_ENOMEM. */
static enum ica_status jpeg2000_open(struct jpeg2000_file *file, const uint8_t *bytes, size_t size,
                                     struct ica_error *err)
{
    opj_dparameters_t parameters;
    opj_set_default_decoder_parameters(&parameters);
    file->bytes = bytes;
    file->size = size;
    file->stream = open_stream(file);
    file->codec =
        opj_create_decompress(jpeg2000_is_boxed(bytes, size) ? OPJ_CODEC_JP2 : OPJ_CODEC_J2K);
    if (!file->stream || !file->codec || !opj_setup_decoder(file->codec, &parameters)) {
        return ica_error_nomem(err, "a JPEG 2000 image");
    }
    (void)opj_set_warning_handler(file->codec, log_message, NULL);
    (void)opj_set_error_handler(file->codec, log_message, NULL);
    return opj_read_header(file->stream, file->codec, &file->image)
               ? ICA_OK
               : ica_error_set(err, ICA_ECORRUPT, "The JPEG 2000 data is damaged or truncated.");
}

static void jpeg2000_close(struct jpeg2000_file *file)
{
    opj_image_destroy(file->image);
    if (file->codec) {
        opj_destroy_codec(file->codec);
    }
    if (file->stream) {
        opj_stream_destroy(file->stream);
    }
}

/* ---- Boxes ---- */

/* The content of the box at `bytes`, and the box's total size; NULL if it is truncated or
 * damaged. */
static const uint8_t *open_box(const uint8_t *bytes, size_t size, size_t *content, size_t *whole)
{
    size_t header = BOX_HEADER_BYTES;
    if (size < header) {
        return NULL;
    }
    uint64_t length = ica_big_endian(bytes, 4);
    if (length == 1 && size >= header + LONG_SIZE_BYTES) {
        length = ica_big_endian(bytes + header, LONG_SIZE_BYTES);
        header += LONG_SIZE_BYTES;
    } else if (length == 0) { /* the box extends to the end of the file */
        length = size;
    }
    if (length < header || length > size) {
        return NULL;
    }
    *whole = (size_t)length;
    *content = *whole - header;
    return bytes + header;
}

/* The content of the vendor box with this UUID. */
static const uint8_t *find_extension(const uint8_t *bytes, size_t size,
                                     const uint8_t uuid[UUID_BYTES], size_t *length)
{
    const uint8_t *content;
    size_t whole;
    while ((content = open_box(bytes, size, length, &whole))) {
        if (memcmp(bytes + 4, "uuid", 4) == 0 && *length > UUID_BYTES &&
            memcmp(content, uuid, UUID_BYTES) == 0) {
            *length -= UUID_BYTES;
            return content + UUID_BYTES;
        }
        bytes += whole;
        size -= whole;
    }
    return NULL;
}

/* The EXIF block, a TIFF structure; NULL without one. */
static const uint8_t *jpeg2000_exif(const uint8_t *bytes, size_t size, size_t *length)
{
    static const char name[] = "JpgTiffExif->JP2"; /* the customary UUID for EXIF */
    static_assert(sizeof name - 1 == UUID_BYTES, "a name as a number");
    return find_extension(bytes, size, (const uint8_t *)name, length);
}

/* The XMP packet; NULL without one. */
static const uint8_t *jpeg2000_xmp(const uint8_t *bytes, size_t size, size_t *length)
{
    static const uint8_t uuid[UUID_BYTES] = {0xbe, 0x7a, 0xcf, 0xcb, 0x97, 0xa9, 0x42, 0xe8,
                                             0x9c, 0x71, 0x99, 0x94, 0x91, 0xe3, 0xaf, 0xac};
    return find_extension(bytes, size, uuid, length);
}

/* Whether the codestream has its end marker. Only the codestream is searched: a marker's bytes
 * cannot occur in pixel data, but can in earlier boxes. */
static bool jpeg2000_is_complete(const uint8_t *bytes, size_t size)
{
    const uint8_t *begin = memmem(bytes, size, codestream, sizeof codestream);
    return begin && memmem(begin, size - (size_t)(begin - bytes), end_mark, sizeof end_mark);
}

/* ---- The codec ---- */

#define SAMPLE_BYTES 4u /* memory per decoded sample */
#define PIXEL_BYTES  2u /* additional working memory per pixel */

/* OpenJPEG returns one plane per component. Each has its own bit depth, and chroma may be
 * subsampled. Extra planes are used only if the file marks them as alpha. */

#define MAX_DEPTH        31
#define MAX_PLANES       4
#define ICC_SPACE_OFFSET 16

enum colours {
    COLOURS_GREY,
    COLOURS_RGB,
    COLOURS_YCC,
    COLOURS_CMYK,
};

struct planes {
    enum colours colours;
    const opj_image_comp_t *plane[MAX_PLANES]; /* colour planes, then alpha */
    size_t n;
    bool transparent;
    const struct ica_sample_range *range; /* of the colour planes, if they are stretched */
};

static bool has_cmyk_profile(const opj_image_t *image)
{
    return image->icc_profile_len > ICC_SPACE_OFFSET + 4 &&
           memcmp(image->icc_profile_buf + ICC_SPACE_OFFSET, "CMYK", 4) == 0;
}

static enum colours find_colours(const opj_image_t *image)
{
    const opj_image_comp_t *planes = image->comps;
    if (image->numcomps < 3) {
        return COLOURS_GREY;
    }
    if (image->numcomps > 3 && (image->color_space == OPJ_CLRSPC_CMYK || has_cmyk_profile(image))) {
        return COLOURS_CMYK;
    }
    bool coarse = planes[1].dx > planes[0].dx && planes[2].dx > planes[0].dx;
    return image->color_space == OPJ_CLRSPC_SYCC || image->color_space == OPJ_CLRSPC_EYCC || coarse
               ? COLOURS_YCC
               : COLOURS_RGB;
}

static struct planes choose_planes(const opj_image_t *image)
{
    static const size_t n_colours[] = {
        [COLOURS_GREY] = 1, [COLOURS_RGB] = 3, [COLOURS_YCC] = 3, [COLOURS_CMYK] = 4};
    struct planes planes = {.colours = find_colours(image)};
    for (size_t n = n_colours[planes.colours]; planes.n < n; planes.n++) {
        planes.plane[planes.n] = &image->comps[planes.n];
    }
    if (planes.n < MAX_PLANES && image->numcomps > planes.n && image->comps[planes.n].alpha) {
        planes.plane[planes.n] = &image->comps[planes.n];
        planes.n++;
        planes.transparent = true;
    }
    return planes;
}

/* Check that the planes' count, depth and colour space are supported. Fails with ICA_EUNAVAILABLE
 * or ICA_ECORRUPT. */
static enum ica_status jpeg2000_check(const opj_image_t *image, struct ica_error *err)
{
    for (size_t i = 0; i < image->numcomps && i < MAX_PLANES; i++) {
        const opj_image_comp_t *plane = &image->comps[i];
        if (plane->w == 0 || plane->h == 0 || plane->prec == 0) {
            return ica_error_set(err, ICA_ECORRUPT, "The JPEG 2000 image is empty.");
        }
        if (plane->prec > MAX_DEPTH) {
            return ica_error_set(err, ICA_EUNAVAILABLE,
                                 "JPEG 2000 images with %u bits per sample are not supported.",
                                 plane->prec);
        }
    }
    /* OpenJPEG signals CIELAB with a profile of length 0. */
    if (image->icc_profile_buf && image->icc_profile_len == 0) {
        return ica_error_set(err, ICA_EUNAVAILABLE,
                             "JPEG 2000 images in the Lab colour space are not supported.");
    }
    return image->numcomps > 0 ? ICA_OK
                               : ica_error_set(err, ICA_ECORRUPT, "The JPEG 2000 image is empty.");
}

static uint32_t white_of(const opj_image_comp_t *plane)
{
    return (uint32_t)((UINT64_C(1) << plane->prec) - 1);
}

/* From 0 to white, also if the plane is signed. */
static uint32_t level_at(const opj_image_comp_t *plane, size_t i)
{
    int64_t white = white_of(plane);
    int64_t level = plane->data[i] + (plane->sgnd ? white / 2 + 1 : 0);
    return (uint32_t)(level < 0 ? 0 : level > white ? white : level);
}

/* Only grey and RGB are stretched. */
static struct ica_sample_range find_range(const struct planes *planes)
{
    struct ica_sample_range range = ica_sample_range_empty(white_of(planes->plane[0]));
    bool is_light = planes->colours == COLOURS_GREY || planes->colours == COLOURS_RGB;
    for (size_t p = 0; p + planes->transparent < planes->n && is_light; p++) {
        const opj_image_comp_t *plane = planes->plane[p];
        for (size_t i = 0; i < (size_t)plane->w * plane->h && !ica_sample_range_is_wide(&range);
             i++) {
            ica_sample_range_add(&range, level_at(plane, i));
        }
    }
    return range;
}

/* A row of one plane as bytes, each `stride` after the one before. `range` is NULL unless the
 * samples are stretched. */
static void read_plane(const opj_image_comp_t *plane, const struct ica_sample_range *range,
                       uint32_t y, uint32_t width, uint32_t height, uint8_t *to, size_t stride)
{
    size_t row = (size_t)((uint64_t)y * plane->h / height) * plane->w;
    for (uint32_t x = 0; x < width; x++, to += stride) {
        uint32_t column = plane->w == width ? x : (uint32_t)((uint64_t)x * plane->w / width);
        uint32_t level = level_at(plane, row + column);
        *to = (uint8_t)(range             ? ica_sample_stretch(range, level)
                        : plane->prec > 8 ? level >> (plane->prec - 8)
                                          : level * 255 / white_of(plane));
    }
}

static uint8_t clamp(int32_t level)
{
    return (uint8_t)(level < 0 ? 0 : level > 255 ? 255 : level);
}

/* Full-range ITU-R BT.601, as in JPEG, in 16.16 fixed point. */
static void convert_ycc(uint8_t *pixel)
{
    int32_t luma = pixel[0] * 65536 + 32768;
    int32_t cb = pixel[1] - 128;
    int32_t cr = pixel[2] - 128;
    pixel[0] = clamp((luma + 91881 * cr) >> 16);
    pixel[1] = clamp((luma - 22554 * cb - 46802 * cr) >> 16);
    pixel[2] = clamp((luma + 116130 * cb) >> 16);
}

/* Build row `y` with `samples` samples per pixel. */
static void make_row(const struct planes *planes, uint32_t y, size_t samples, uint8_t *row)
{
    uint32_t width = planes->plane[0]->w;
    uint32_t height = planes->plane[0]->h;
    bool grey = planes->colours == COLOURS_GREY;
    for (size_t i = 0; i < planes->n; i++) {
        size_t place = grey && i > 0 ? ICA_PIXELS_RGB : i;
        bool is_alpha = planes->transparent && i + 1 == planes->n;
        read_plane(planes->plane[i], is_alpha ? NULL : planes->range, y, width, height, row + place,
                   samples);
    }
    for (uint32_t x = 0; x < width && planes->colours != COLOURS_RGB; x++, row += samples) {
        if (grey) {
            row[1] = row[2] = row[0];
        } else if (planes->colours == COLOURS_YCC) {
            convert_ycc(row);
        }
    }
}

/* Begin the sink and give it the profile and all rows of a decoded image. */
static enum ica_status jpeg2000_put_rows(const opj_image_t *image, struct ica_raster_sink *sink,
                                         struct ica_error *err)
{
    struct planes planes = choose_planes(image);
    for (size_t i = 0; i < planes.n; i++) {
        if (!planes.plane[i]->data) {
            return ica_error_set(err, ICA_ECORRUPT,
                                 "The JPEG 2000 image is missing a colour channel.");
        }
    }
    uint32_t width = planes.plane[0]->w;
    uint32_t height = planes.plane[0]->h;
    const struct ica_sample_range range = find_range(&planes);
    sink->is_stretched = ica_sample_range_is_narrow(&range);
    planes.range = sink->is_stretched ? &range : NULL;
    ica_raster_sink_profile(sink, image->icc_profile_buf, image->icc_profile_len);
    enum ica_status status =
        planes.colours == COLOURS_CMYK
            ? ica_raster_sink_begin(sink, width, height, ICA_PIXELS_CMYK, err)
            : ica_raster_sink_begin_rgba(sink, width, height, planes.transparent, err);
    size_t samples = planes.transparent || planes.colours == COLOURS_CMYK ? 4 : ICA_PIXELS_RGB;
    uint8_t *row = ica_array_new(width, samples);
    if (!row && !status) {
        status = ica_error_nomem(err, "a row of pixels");
    }
    bool premultiplied = planes.transparent && planes.plane[planes.n - 1]->alpha == 2;
    for (uint32_t y = 0; y < height && !status; y++) {
        make_row(&planes, y, samples, row);
        if (planes.transparent) {
            ica_raster_sink_rgba_row(sink, row, premultiplied);
        } else {
            ica_raster_sink_row(sink, row);
        }
    }
    free(row);
    return status;
}

static bool sniff(const uint8_t *bytes, size_t size)
{
    return jpeg2000_is_boxed(bytes, size) || jpeg2000_is_bare(bytes, size);
}

/* How often all planes can be halved. */
static unsigned count_halvings(opj_codec_t *codec, uint32_t n_planes)
{
    unsigned least = 0;
    opj_codestream_info_v2_t *stream_info = opj_get_cstr_info(codec);
    const opj_tccp_info_t *planes = stream_info ? stream_info->m_default_tile_info.tccp_info : NULL;
    for (uint32_t i = 0; planes && i < n_planes; i++) {
        unsigned halvings = planes[i].numresolutions > 0 ? planes[i].numresolutions - 1 : 0;
        least = i == 0 || halvings < least ? halvings : least;
    }
    opj_destroy_cstr_info(&stream_info);
    return least;
}

static enum ica_status read_header(const uint8_t *bytes, size_t size, struct ica_image_info *info,
                                   struct ica_error *err)
{
    struct jpeg2000_file file = {0};
    enum ica_status status = jpeg2000_open(&file, bytes, size, err);
    if (!status) {
        status = jpeg2000_check(file.image, err);
    }
    if (!status) {
        const opj_image_comp_t *plane = &file.image->comps[0];
        uint64_t pixels = (uint64_t)plane->w * plane->h;
        size_t length = 0;
        const uint8_t *exif = jpeg2000_exif(bytes, size, &length);
        *info = (struct ica_image_info){
            .format = ica_jpeg2000_codec.name,
            .foreign = true,
            .width = plane->w,
            .height = plane->h,
            .orientation = ICA_ORIENTATION_UPRIGHT,
            .halvings = count_halvings(file.codec, file.image->numcomps),
            .decode_bytes = pixels * (file.image->numcomps * SAMPLE_BYTES + PIXEL_BYTES),
        };
        if (exif) {
            ica_exif_read(exif, length, info);
        }
    }
    jpeg2000_close(&file);
    return status;
}

static void find_xmp(const uint8_t *bytes, size_t size, struct ica_buffer *packet)
{
    size_t length = 0;
    const uint8_t *xmp = jpeg2000_xmp(bytes, size, &length);
    if (xmp) {
        (void)!ica_buffer_append(packet, xmp, length, NULL);
    }
}

static enum ica_status decode(const uint8_t *bytes, size_t size, const struct ica_image_info *info,
                              struct ica_raster_sink *sink, struct ica_error *err)
{
    struct jpeg2000_file file = {0};
    enum ica_status status = jpeg2000_open(&file, bytes, size, err);
    if (status) {
        goto out;
    }
    uint32_t factor = ica_shrink_factor(info->width, info->height, sink->wanted_short_side);
    if (!opj_set_decoded_resolution_factor(file.codec, ica_halvings(factor, info->halvings)) ||
        !opj_decode(file.codec, file.stream, file.image)) {
        status = ica_error_set(err, ICA_ECORRUPT, "The JPEG 2000 data is damaged or truncated.");
        goto out;
    }
    status = jpeg2000_put_rows(file.image, sink, err);
    if (!status && (jpeg2000_is_complete(bytes, size) || !ica_raster_sink_end_early(sink))) {
        status = ica_raster_sink_end(sink, err);
    }
out:
    jpeg2000_close(&file);
    return status;
}

const struct ica_codec ica_jpeg2000_codec = {.name = "jp2",
                                             .sniff = sniff,
                                             .read_header = read_header,
                                             .find_xmp = find_xmp,
                                             .decode = decode};
