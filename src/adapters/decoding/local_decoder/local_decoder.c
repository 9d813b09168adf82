/* SPDX-License-Identifier: Apache-2.0 */
/* The decoder composed of codecs and a colour converter. Nothing of a picture is decoded before its
 * header passed all limits. Work is ordered by size: the codec shrinks while it reads unless the
 * pixels are to be exact, the resize leaves two small pictures, and only those are converted to
 * sRGB and turned. */
#include "adapters/decoding/local_decoder/local_decoder.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/image/format.h"
#include "domain/image/multi_crop.h"
#include "domain/image/pixels.h"
#include "domain/image/raster_sink.h"
#include "domain/image/resize.h"
#include "domain/quality/assessment.h"
#include "domain/quality/page_orientation.h"
#include "support/xmp/embedded_metadata.h"
#include "support/xmp/xmp_visit.h"

/* How much larger than the model's picture the shrunk one is kept, so that the final, better filter
 * decides what is seen. Mean cosine of the embedding to that of an unshrunk decoding, on photos
 * that a JPEG's DCT shrinks: 0.980 to 0.996 with 1, 0.994 to 0.998 with 2. */
#define DETAIL 2
#define WHOLE  UINT32_MAX /* a shorter side that no picture has: nothing is shrunk */

/* Of the side that the model's picture is resized to. This admits the 320 x 240 thumbnails of
 * iPhones; ADR 3 has the cost. */
#define MIN_PREVIEW_PERCENT 75

#define FAST_TAKES_LESS " Decoding in fast mode instead of exact mode may need less."

struct local_decoder {
    struct ica_decoder base;
    const struct ica_codec *const *codecs;
    size_t n_codecs;
    struct ica_colour *colour;
    struct ica_decode_limits limits;
};

static const struct ica_codec *find_codec(const struct local_decoder *decoder, const uint8_t *bytes,
                                          size_t size)
{
    for (size_t i = 0; i < decoder->n_codecs; i++) {
        if (decoder->codecs[i]->sniff(bytes, size)) {
            return decoder->codecs[i];
        }
    }
    return NULL;
}

/* `side` of the longer side, as a length of the shorter one, rounded up. */
static uint64_t shorter_of(uint64_t side, const struct ica_image_info *info)
{
    uint32_t shorter = info->width < info->height ? info->width : info->height;
    uint32_t longer = info->width < info->height ? info->height : info->width;
    return (side * shorter + longer - 1) / longer;
}

/* The shorter side that suffices for the model's picture, also where that is stretched: the longer
 * side has more then. And for a thumbnail of `thumbnail_side`. */
static uint32_t wanted_short_side(const struct ica_decode_request *request, uint32_t thumbnail_side,
                                  const struct ica_image_info *info)
{
    if (request->exact) {
        return WHOLE;
    }
    uint64_t model = (uint64_t)ica_crop_decoded_side(request->crop) * DETAIL;
    if (request->crop.rule == ICA_RESIZE_PAD) {
        model = shorter_of(model, info);
    }
    if (request->assesses_quality && model < ICA_QUALITY_SIDE) {
        model = ICA_QUALITY_SIDE;
    }
    uint64_t thumbnail = shorter_of(thumbnail_side, info);
    return (uint32_t)(thumbnail > model ? thumbnail : model);
}

/* The shorter side that the picture is resized to for the model. */
static uint64_t model_side(const struct ica_decode_request *request,
                           const struct ica_image_info *info)
{
    uint32_t side = ica_crop_decoded_side(request->crop);
    return request->crop.rule == ICA_RESIZE_PAD ? shorter_of(side, info) : side;
}

/* The shorter side from which an embedded preview will do. */
static uint32_t min_preview_side(const struct ica_decode_request *request, uint32_t thumbnail_side,
                                 const struct ica_image_info *info)
{
    uint64_t model = model_side(request, info) * MIN_PREVIEW_PERCENT / 100;
    uint64_t thumbnail = shorter_of(thumbnail_side, info);
    return (uint32_t)(thumbnail > model ? thumbnail : model);
}

static enum ica_status check_limits(const struct ica_decode_limits *limits,
                                    const struct ica_image_info *info, uint32_t wanted,
                                    struct ica_error *err)
{
    if (info->width > ICA_MAX_SIDE || info->height > ICA_MAX_SIDE) {
        return ica_error_set(err, ICA_ETOOLARGE,
                             "The image is %u x %u pixels; the limit is %u pixels per side.",
                             info->width, info->height, ICA_MAX_SIDE);
    }
    uint64_t pixels = (uint64_t)info->width * info->height;
    if (pixels > limits->max_pixels) {
        return ica_error_set(err, ICA_ETOOLARGE,
                             "The image is %u x %u pixels; the limit is %" PRIu64 " pixels.",
                             info->width, info->height, limits->max_pixels);
    }
    uint64_t factor = ica_shrink_factor(info->width, info->height, wanted);
    uint64_t raster = (info->width / factor + 1) * (info->height / factor + 1) * ICA_PIXELS_CMYK;
    uint64_t codec = info->decode_bytes >> 2 * ica_halvings((uint32_t)factor, info->halvings);
    if (codec > limits->max_decode_bytes || raster > limits->max_decode_bytes - codec) {
        return ica_error_set(err, ICA_ETOOLARGE,
                             "Decoding the image would take %" PRIu64 " bytes of memory; the limit "
                             "is %" PRIu64 ".%s",
                             codec + raster, limits->max_decode_bytes,
                             wanted == WHOLE ? FAST_TAKES_LESS : "");
    }
    return ICA_OK;
}

/* One of the two results: colours first, then upright. */
static enum ica_status finish(struct local_decoder *decoder, const struct ica_raster_sink *sink,
                              unsigned orientation, struct ica_pixels *pixels,
                              struct ica_error *err)
{
    enum ica_status status =
        ica_colour_to_srgb(decoder->colour, pixels, sink->icc, sink->icc_bytes, err);
    return status ? status : ica_orientation_apply(pixels, orientation, err);
}

/* The square that a model sees of `from`. Padding comes last: it is sRGB, and its odd pixel belongs
 * to a side of the upright picture. */
static enum ica_status make_square(struct local_decoder *decoder,
                                   const struct ica_raster_sink *sink,
                                   const struct ica_pixels *from, unsigned orientation,
                                   struct ica_crop crop, struct ica_pixels *square,
                                   struct ica_error *err)
{
    enum ica_status status = ica_resize_crop(from, orientation, crop, square, err);
    if (!status) {
        status = finish(decoder, sink, orientation, square, err);
    }
    if (!status && crop.rule == ICA_RESIZE_PAD) {
        status = ica_resize_pad(square, crop, err);
    }
    return status;
}

/* Square `i` of the `n` of a long picture, into its place in `out`. */
static enum ica_status add_square(struct local_decoder *decoder, const struct ica_raster_sink *sink,
                                  struct ica_crop crop, uint32_t i, uint32_t n,
                                  unsigned orientation, struct ica_pixels *out,
                                  struct ica_error *err)
{
    struct ica_pixels whole = {0};
    struct ica_pixels square = {0};
    enum ica_status status = ica_picture_square(&sink->raster, i, n, &whole, err);
    if (!status) {
        status = make_square(decoder, sink, &whole, orientation, crop, &square, err);
    }
    if (!status) {
        memcpy(ica_pixels_row(out, i * crop.size), square.samples,
               crop.size * ica_pixels_row_bytes(&square));
    }
    ica_pixels_clear(&square);
    ica_pixels_clear(&whole);
    return status;
}

static enum ica_status make_model_picture(struct local_decoder *decoder,
                                          const struct ica_raster_sink *sink, struct ica_crop crop,
                                          const struct ica_image_info *info, struct ica_pixels *out,
                                          struct ica_error *err)
{
    uint32_t n = ica_picture_squares(crop, info->width, info->height);
    if (n == 1) {
        return make_square(decoder, sink, &sink->raster, info->orientation, crop, out, err);
    }
    enum ica_status status = ica_pixels_init(out, crop.size, n * crop.size, ICA_PIXELS_RGB, err);
    for (uint32_t i = 0; i < n && !status; i++) {
        status = add_square(decoder, sink, crop, i, n, info->orientation, out, err);
    }
    return status;
}

/* Only the models see a turned page upright; it is shown as its file says. */
static enum ica_status make_model_pictures(struct local_decoder *decoder,
                                           const struct ica_raster_sink *sink,
                                           const struct ica_decode_request *request,
                                           struct ica_decoded *out, struct ica_error *err)
{
    struct ica_image_info seen = out->info;
    enum ica_status status =
        request->exact ? ICA_OK : ica_page_orientation(&sink->raster, &seen.orientation, err);
    out->info.facts.traits |=
        seen.orientation != out->info.orientation ? ICA_TRAIT_TURNED_PAGE : 0U;
    if (!status) {
        status = make_model_picture(decoder, sink, request->crop, &seen, &out->model, err);
    }
    if (!status && request->second_crop.size) {
        status =
            make_model_picture(decoder, sink, request->second_crop, &seen, &out->second_model, err);
    }
    return status;
}

/* The whole raster, no side longer than `side`. */
static enum ica_status make_small_picture(struct local_decoder *decoder,
                                          const struct ica_raster_sink *sink, uint32_t side,
                                          unsigned orientation, struct ica_pixels *pixels,
                                          struct ica_error *err)
{
    enum ica_status status = ica_resize_fit(&sink->raster, side, pixels, err);
    return status ? status : finish(decoder, sink, orientation, pixels, err);
}

static enum ica_status make_miniature(struct local_decoder *decoder,
                                      const struct ica_raster_sink *sink, uint32_t n_pixels,
                                      struct ica_decoded *out, struct ica_error *err)
{
    struct ica_pixels pixels = {0};
    uint32_t side = ica_miniature_side(sink->raster.width, sink->raster.height, n_pixels);
    enum ica_status status =
        make_small_picture(decoder, sink, side, out->info.orientation, &pixels, err);
    if (!status) {
        status = ica_miniature_make(&out->miniature, &pixels, err);
    }
    ica_pixels_clear(&pixels);
    return status;
}

static uint32_t choose_thumbnail_side(const struct ica_decode_request *request,
                                      const struct ica_image_info *info)
{
    if (request->foreign_only && !info->foreign) {
        return 0;
    }
    return request->thumbnail_is_cut
               ? ica_cut_thumbnail_side(request->thumbnail_side, info->width, info->height)
               : request->thumbnail_side;
}

/* What the outer file says of the picture, where it says it. */
static void adopt(struct ica_image_info *info, const struct ica_image_info *outer)
{
    /* A helper gives a JPEG with its orientation, or pixels that are upright. */
    info->is_pre_turned = outer->is_pre_turned || strcmp(info->format, "jpeg") != 0;
    info->format = outer->format;
    info->foreign = outer->foreign;
    if (outer->orientation) {
        info->orientation = outer->orientation;
    }
    struct ica_image_info inner = *info;
    memcpy(info->taken_at, outer->taken_at, sizeof info->taken_at);
    info->facts = outer->facts;
    ica_photo_complete(info, &inner);
}

/* Pixels are never turned twice: not if the codec has turned them, and not if their shape shows
 * that an editor has since the sidecar measured them. */
static void apply_turn(struct ica_turn turn, struct ica_image_info *info)
{
    bool is_reshaped =
        turn.width && turn.height && (turn.width > turn.height) != (info->width > info->height);
    if (turn.orientation && turn.orientation != info->orientation && !info->is_pre_turned &&
        !is_reshaped) {
        info->orientation = turn.orientation;
        info->facts.traits |= ICA_TRAIT_TURNED;
    }
}

/* Samsung appends the video, followed by a directory that ends the file with "SEFT". Older models
 * do not mention it in XMP. */
static bool has_samsung_video(const uint8_t *bytes, size_t size)
{
    static const char name[] = "MotionPhoto_Data";
    return size > 4 && memcmp(bytes + size - 4, "SEFT", 4) == 0 &&
           memmem(bytes, size, name, sizeof name - 1);
}

/* What XMP and IPTC tell beside EXIF. */
static void read_metadata(const struct ica_codec *codec, const uint8_t *bytes, size_t size,
                          struct ica_decoded *out)
{
    struct ica_buffer packet = {.max_bytes = ICA_MAX_XMP_BYTES};
    if (codec->find_xmp) {
        codec->find_xmp(bytes, size, &packet);
    }
    if (packet.size) {
        ica_xmp_read(packet.data, packet.size, &out->info, &out->notes);
    }
    ica_buffer_clear(&packet);
    if (!ica_iptc_to_xmp(bytes, size, &packet, NULL) && packet.size) {
        ica_xmp_read(packet.data, packet.size, &out->info, &out->notes);
    }
    ica_buffer_clear(&packet);
    out->info.facts.traits |= has_samsung_video(bytes, size) ? ICA_TRAIT_VIDEO : 0U;
}

/* Fill the sink from an embedded preview, if one will do. Otherwise it stays empty. */
static bool decode_preview(const struct ica_codec *codec, const struct ica_decode_request *request,
                           uint32_t thumbnail_side, const struct ica_image_info *info,
                           struct ica_raster_sink *sink)
{
    if (!codec->decode_preview || request->exact || request->main_image_only) {
        return false;
    }
    if (codec->decode_preview(request->bytes, request->size_bytes, info,
                              min_preview_side(request, thumbnail_side, info), sink)) {
        return true;
    }
    uint32_t wanted = sink->wanted_short_side;
    ica_raster_sink_clear(sink);
    ica_raster_sink_init(sink, wanted);
    return false;
}

/* Where the preview leaves doubt, the main image gives the scores. Everything else stays the
 * preview's, so that the shots of a burst remain comparable. */
static enum ica_status assess_preview(const struct ica_codec *codec,
                                      const struct ica_decode_request *request,
                                      const struct ica_raster_sink *preview,
                                      struct ica_decoded *out, struct ica_error *err)
{
    bool is_in_doubt = false;
    enum ica_status status =
        ica_quality_assess_preview(&preview->raster, &out->info, &out->quality, &is_in_doubt, err);
    bool is_slow = ica_is_slow_to_decode(&out->info);
    /* Phones soften their thumbnails, so these can prove only that a photo is sharp. */
    is_in_doubt |= is_slow && ica_quality_has(&out->quality, ICA_FAULT_BLURRED);
    if (status || !is_in_doubt) {
        return status;
    }
    if (request->defers_blur && is_slow) {
        out->quality.scores[ICA_FAULT_BLURRED] = ICA_DEFERRED_BLUR;
        return ICA_OK;
    }
    struct ica_raster_sink sink;
    ica_raster_sink_init(&sink, preview->wanted_short_side);
    status = codec->decode(request->bytes, request->size_bytes, &out->info, &sink, err);
    if (!status) {
        status = ica_quality_assess(&sink.raster, &out->info, &out->quality, err);
    }
    ica_raster_sink_clear(&sink);
    return status;
}

/* Read the request's file with `codec`. `outer` is what the file says that it came from, or NULL.
 */
static enum ica_status decode_picture(struct local_decoder *decoder, const struct ica_codec *codec,
                                      const struct ica_decode_request *request,
                                      const struct ica_image_info *outer, struct ica_decoded *out,
                                      struct ica_error *err)
{
    enum ica_status status =
        codec->read_header(request->bytes, request->size_bytes, &out->info, err);
    if (status || request->header_only) {
        return status;
    }
    if (outer) {
        adopt(&out->info, outer);
    }
    apply_turn(request->turn, &out->info);
    read_metadata(codec, request->bytes, request->size_bytes, out);
    if (request->metadata_only) {
        return ICA_OK;
    }
    uint32_t thumbnail_side = choose_thumbnail_side(request, &out->info);
    uint32_t wanted = wanted_short_side(request, thumbnail_side, &out->info);
    if ((status = check_limits(&decoder->limits, &out->info, wanted, err))) {
        return status;
    }
    struct ica_raster_sink sink;
    ica_raster_sink_init(&sink, wanted);
    out->is_from_preview = decode_preview(codec, request, thumbnail_side, &out->info, &sink);
    if (!out->is_from_preview) {
        status = codec->decode(request->bytes, request->size_bytes, &out->info, &sink, err);
    }
    out->info.incomplete = sink.incomplete;
    out->info.facts.traits |= sink.is_stretched ? ICA_TRAIT_STRETCHED : 0U;
    if (!status) {
        status = make_model_pictures(decoder, &sink, request, out, err);
    }
    if (!status && thumbnail_side) {
        status = make_small_picture(decoder, &sink, thumbnail_side, out->info.orientation,
                                    &out->thumbnail, err);
    }
    if (!status && request->miniature_pixels) {
        status = make_miniature(decoder, &sink, request->miniature_pixels, out, err);
    }
    if (!status && request->assesses_quality) {
        const struct ica_image_info *sized = outer && outer->width ? outer : &out->info;
        status = out->is_from_preview ? assess_preview(codec, request, &sink, out, err)
                                      : ica_quality_assess(&sink.raster, sized, &out->quality, err);
    }
    ica_raster_sink_clear(&sink);
    return status;
}

/* Read the file that `codec` finds in the request's, or makes of it. */
static enum ica_status decode_inner(struct local_decoder *decoder, const struct ica_codec *codec,
                                    const struct ica_decode_request *request,
                                    struct ica_decoded *out, struct ica_error *err)
{
    struct ica_image_info outer = {0};
    struct ica_inner_file inner = {0};
    ica_buffer_init(&inner.made, (size_t)decoder->limits.max_decode_bytes);
    enum ica_status status =
        codec->unwrap(request->bytes, request->size_bytes, &outer, &inner, err);
    if (!status) {
        const struct ica_codec *inner_codec = find_codec(decoder, inner.bytes, inner.size);
        struct ica_decode_request inner_request = *request;
        inner_request.bytes = inner.bytes;
        inner_request.size_bytes = inner.size;
        outer.format = codec->name;
        status = inner_codec && inner_codec->decode
                     ? decode_picture(decoder, inner_codec, &inner_request, &outer, out, err)
                     : ica_error_set(err, ICA_ECORRUPT, "The embedded image is damaged.");
    }
    read_metadata(codec, request->bytes, request->size_bytes, out);
    if (outer.width) {
        out->info.width = outer.width;
        out->info.height = outer.height;
    }
    ica_buffer_clear(&inner.made);
    return status;
}

/* Why there is no codec. */
static enum ica_status fail_unknown(const struct ica_decode_request *request, struct ica_error *err)
{
    const struct ica_format *format = ica_format_unread("", request->bytes, request->size_bytes);
    if (!format) {
        const char *advice = ica_format_advice(request->bytes, request->size_bytes);
        return ica_error_set(err, ICA_EFORMAT, "%s",
                             advice ? advice : "The file is not in a recognised image format.");
    }
    return ica_error_set(
        err, ICA_EFORMAT,
        format->use == ICA_FORMAT_NOT_BUILT
            ? "%s is not supported by this build: its library was missing at compile time."
            : "%s files are not supported.",
        format->title);
}

static enum ica_status decode(struct ica_decoder *self, const struct ica_decode_request *request,
                              struct ica_decoded *out, struct ica_error *err)
{
    struct local_decoder *decoder = (struct local_decoder *)self;
    if (ica_crop_check(request->crop, NULL) ||
        (request->second_crop.size && ica_crop_check(request->second_crop, NULL)) ||
        request->thumbnail_side > ICA_MAX_PICTURE_SIDE) {
        return ica_error_set(err, ICA_EINVALID, "The requested image size is zero or too large.");
    }
    if (request->size_bytes == 0) {
        return ica_error_set(err, ICA_EFORMAT, "The file is empty.");
    }
    const struct ica_codec *codec = find_codec(decoder, request->bytes, request->size_bytes);
    if (!codec) {
        return fail_unknown(request, err);
    }
    if (codec->unwrap && request->header_only) {
        out->info.format = codec->name;
        return ICA_OK;
    }
    return codec->unwrap ? decode_inner(decoder, codec, request, out, err)
                         : decode_picture(decoder, codec, request, NULL, out, err);
}

static void destroy(struct ica_decoder *self)
{
    free(self);
}

static const struct ica_decoder_ops ops = {.decode = decode, .destroy = destroy};

enum ica_status ica_local_decoder_open(struct ica_decoder **out,
                                       const struct ica_codec *const codecs[], size_t n_codecs,
                                       struct ica_colour *colour,
                                       const struct ica_decode_limits *limits,
                                       struct ica_error *err)
{
    struct local_decoder *decoder = ica_array_new(1, sizeof *decoder);
    if (!decoder) {
        return ica_error_nomem(err, "the decoder");
    }
    decoder->base.ops = &ops;
    decoder->codecs = codecs;
    decoder->n_codecs = n_codecs;
    decoder->colour = colour;
    decoder->limits = *limits;
    *out = &decoder->base;
    return ICA_OK;
}
