/* SPDX-License-Identifier: Apache-2.0 */
/* Serialises an image's features for the caller to store: its details, and its miniature (a tiny
 * copy for comparing near-duplicates).
 *
 * Format 1, little-endian. Both kinds begin with the format number and end with a CRC-32:
 *
 *     details     struct details, the class probabilities as float32, the notes
 *     miniature   struct miniature, the samples */
#include "capi/stored_features.h"

#include <stdio.h>
#include <string.h>
#include <zlib.h>

#include "base/memory.h"
#include "domain/image/format.h"

#define FORMAT 1

struct details {
    uint32_t format_number;
    uint32_t model; /* model_checksum() */
    uint64_t file_bytes;
    double sharpness;
    double latitude;
    double longitude;
    uint32_t width;
    uint32_t height;
    float colours[ICA_COLOUR_COUNT];
    int32_t rating;
    uint8_t orientation;
    uint8_t is_foreign;
    uint8_t is_incomplete;
    uint8_t date_kind;
    uint8_t has_place;
    uint8_t quality[ICA_N_FAULTS];
    char sha256[ICA_SHA256_TEXT_SIZE];
    char format[16];
    char taken_at[ICA_TAKEN_AT_SIZE];
    char utc_offset[ICA_UTC_OFFSET_SIZE];
    char camera[ICA_CAMERA_SIZE];
    char lens[ICA_LENS_SIZE];
};

struct miniature {
    uint32_t format_number;
    uint16_t width;
    uint16_t height;
    int8_t colours[2][ICA_MINIATURE_COLOURS][ICA_MINIATURE_COLOURS];
};

static_assert(__BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__, "the structs are stored as they are");
static_assert(sizeof(struct details) == 328 && sizeof(struct miniature) == 40,
              "no padding, and a new layout needs a new format number");

static uint32_t checksum(uint32_t before, const void *bytes, size_t size)
{
    return (uint32_t)crc32_z(before, bytes, size);
}

static uint32_t model_checksum(const struct ica_model *model)
{
    uint32_t sum = checksum(0, model->name, strlen(model->name) + 1);
    return checksum(sum, model->version, strlen(model->version));
}

static enum ica_status append_checksum(struct ica_buffer *out, struct ica_error *err)
{
    uint32_t sum = checksum(0, out->data, out->size);
    return ica_buffer_append(out, &sum, sizeof sum, err);
}

static enum ica_status damaged(struct ica_error *err)
{
    return ica_error_set(err, ICA_ECORRUPT, "The stored features are damaged.");
}

/* Verify `stored`, copy its header, and point `*body` at what lies between that and the checksum.
 */
static enum ica_status split(struct icai_bytes stored, void *header, size_t header_size,
                             struct icai_bytes *body, struct ica_error *err)
{
    const uint8_t *bytes = stored.data;
    uint32_t format;
    uint32_t sum;
    if (stored.size < sizeof format + sizeof sum) {
        return damaged(err);
    }
    size_t size = stored.size - sizeof sum;
    memcpy(&format, bytes, sizeof format);
    memcpy(&sum, bytes + size, sizeof sum);
    if (sum != checksum(0, bytes, size)) {
        return damaged(err);
    }
    if (format != FORMAT) {
        return ica_error_set(err, ICA_EINVALID,
                             "The stored features have format %u; this version reads format %d.",
                             (unsigned)format, FORMAT);
    }
    if (size < header_size) {
        return damaged(err);
    }
    memcpy(header, bytes, header_size);
    *body = (struct icai_bytes){bytes + header_size, size - header_size};
    return ICA_OK;
}

/* Copy between two fields of `size` bytes. `to` starts all zero, so it ends with a 0. */
static void copy_text(char *to, const char *from, size_t size)
{
    memcpy(to, from, strnlen(from, size - 1));
}

/* ---- Details --------------------------------------------------------------------------------- */

enum ica_status ica_details_pack(const struct ica_image_features *features,
                                 const struct ica_model *model, struct ica_buffer *out,
                                 struct ica_error *err)
{
    const struct ica_image_info *info = &features->info;
    struct details details = {
        .format_number = FORMAT,
        .model = model_checksum(model),
        .file_bytes = features->file_bytes,
        .sharpness = features->sharpness,
        .latitude = info->facts.latitude,
        .longitude = info->facts.longitude,
        .width = info->width,
        .height = info->height,
        .rating = info->facts.rating,
        .orientation = (uint8_t)info->orientation,
        .is_foreign = info->foreign,
        .is_incomplete = info->incomplete,
        .date_kind = (uint8_t)info->facts.date_kind,
        .has_place = info->facts.has_place,
    };
    memcpy(details.colours, features->colours.share, sizeof details.colours);
    memcpy(details.quality, features->quality.scores, sizeof details.quality);
    (void)snprintf(details.format, sizeof details.format, "%s", info->format);
    copy_text(details.sha256, features->sha256, sizeof details.sha256);
    copy_text(details.taken_at, info->taken_at, sizeof details.taken_at);
    copy_text(details.utc_offset, info->facts.utc_offset, sizeof details.utc_offset);
    copy_text(details.camera, info->facts.camera, sizeof details.camera);
    copy_text(details.lens, info->facts.lens, sizeof details.lens);

    enum ica_status status = ica_buffer_append(out, &details, sizeof details, err);
    if (!status) {
        status = ica_buffer_append(out, features->numbers + model->dim,
                                   model->n_classes * sizeof(float), err);
    }
    if (!status && features->notes) {
        status = ica_buffer_append_text(out, features->notes, err);
    }
    return status ? status : append_checksum(out, err);
}

/* False if a value is out of range. */
static bool read_details(struct details *details, struct ica_image_features *out)
{
    details->format[sizeof details->format - 1] = 0;
    const struct ica_format *format = ica_format_find(details->format);
    if (!format || details->date_kind > ICA_DATE_TAKEN) {
        return false;
    }
    struct ica_image_info *info = &out->info;
    *info = (struct ica_image_info){
        .format = format->name,
        .foreign = details->is_foreign != 0,
        .width = details->width,
        .height = details->height,
        .orientation = details->orientation,
        .incomplete = details->is_incomplete != 0,
        .facts = {.date_kind = (enum ica_date_kind)details->date_kind, .rating = details->rating},
    };
    if (details->has_place) {
        ica_photo_take_place(&info->facts, details->latitude, details->longitude);
    }
    out->file_bytes = details->file_bytes;
    out->sharpness = details->sharpness;
    out->quality = ica_quality_from_bytes(details->quality);
    memcpy(out->colours.share, details->colours, sizeof details->colours);
    copy_text(out->sha256, details->sha256, sizeof details->sha256);
    copy_text(info->taken_at, details->taken_at, sizeof details->taken_at);
    copy_text(info->facts.utc_offset, details->utc_offset, sizeof details->utc_offset);
    copy_text(info->facts.camera, details->camera, sizeof details->camera);
    copy_text(info->facts.lens, details->lens, sizeof details->lens);
    return true;
}

enum ica_status ica_details_unpack(const struct icai_features *stored,
                                   const struct ica_model *model, struct ica_image_features *out,
                                   struct ica_error *err)
{
    struct details details = {0};
    struct icai_bytes body = {0};
    enum ica_status status = split(stored->details, &details, sizeof details, &body, err);
    if (status) {
        return status;
    }
    if (details.model != model_checksum(model) || stored->dim != model->dim) {
        return ica_error_set(err, ICA_EINVALID,
                             "The stored features were made with a model other than %s.",
                             model->name);
    }
    size_t class_bytes = model->n_classes * sizeof(float);
    if (!body.data || body.size < class_bytes || !read_details(&details, out)) {
        return damaged(err);
    }
    size_t note_bytes = body.size - class_bytes;
    out->n_numbers = model->dim + model->n_classes;
    out->numbers = ica_array_new(out->n_numbers, sizeof(float));
    out->notes = note_bytes ? strndup((const char *)body.data + class_bytes, note_bytes) : NULL;
    if (!out->numbers || (note_bytes && !out->notes)) {
        return ica_error_nomem(err, "an image's features");
    }
    memcpy(out->numbers, stored->embedding, model->dim * sizeof(float));
    memcpy(out->numbers + model->dim, body.data, class_bytes);
    return ICA_OK;
}

/* ---- Miniatures ------------------------------------------------------------------------------ */

enum ica_status ica_miniature_pack(const struct ica_miniature *miniature, struct ica_buffer *out,
                                   struct ica_error *err)
{
    if (!miniature->samples && !miniature->shelf) {
        return ICA_OK;
    }
    struct ica_miniature loaded;
    if (!ica_miniature_load(miniature, &loaded)) {
        return ica_error_nomem(err, "a miniature");
    }
    struct miniature header = {FORMAT, loaded.width, loaded.height, {{{0}}}};
    memcpy(header.colours, loaded.colours, sizeof header.colours);
    enum ica_status status = ica_buffer_append(out, &header, sizeof header, err);
    if (!status) {
        status = ica_buffer_append(out, loaded.samples, ica_miniature_size(&loaded), err);
    }
    ica_miniature_clear(&loaded);
    return status ? status : append_checksum(out, err);
}

/* The samples stay in the caller's memory; `place` is their address. */
static bool read_borrowed(const struct ica_miniature_source *self, uint64_t place, uint8_t *samples,
                          size_t size)
{
    (void)self;
    memcpy(samples, (const void *)(uintptr_t)place, size);
    return true;
}

enum ica_status ica_miniature_unpack(struct icai_bytes stored, struct ica_miniature *out,
                                     struct ica_error *err)
{
    static const struct ica_miniature_source borrowed = {read_borrowed};
    struct miniature header = {0};
    struct icai_bytes samples = {0};
    *out = (struct ica_miniature){0};
    if (stored.size == 0) {
        return ICA_OK;
    }
    enum ica_status status = split(stored, &header, sizeof header, &samples, err);
    if (status) {
        return status;
    }
    struct ica_miniature miniature = {
        .shelf = &borrowed,
        .place = (uintptr_t)samples.data,
        .width = header.width,
        .height = header.height,
    };
    if (samples.size == 0 || samples.size != ica_miniature_size(&miniature)) {
        return damaged(err);
    }
    memcpy(miniature.colours, header.colours, sizeof header.colours);
    *out = miniature;
    return ICA_OK;
}
