/* SPDX-License-Identifier: Apache-2.0 */
/* Serialises decoded images between a sandboxed worker process and the program, which validates all
 * that it receives. A miniature is a tiny copy for comparing near-duplicates; notes are a photo's
 * title and keywords. */
#include "adapters/decoding/sandboxed_decoder/decode_messages.h"

#include <errno.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/memory.h"
#include "base/text.h"
#include "domain/collection/image_fields.h"
#include "domain/image/format.h"
#include "domain/image/multi_crop.h"
#include "domain/image/photo_notes.h"

/* Limit for a photo's title and keywords, each followed by a newline. */
#define MAX_NOTES_BYTES (ICA_MAX_NOTES_BYTES + ICA_MAX_NOTE_BYTES + 2)

bool ica_message_send(int socket, const void *bytes, size_t size)
{
    for (const uint8_t *at = bytes; size;) {
        ssize_t count = send(socket, at, size, MSG_NOSIGNAL);
        if (count < 0 && errno != EINTR) {
            return false;
        }
        at += count > 0 ? count : 0;
        size -= count > 0 ? (size_t)count : 0;
    }
    return true;
}

bool ica_message_receive(int socket, void *bytes, size_t size)
{
    for (uint8_t *at = bytes; size;) {
        ssize_t count = read(socket, at, size);
        if (count == 0) {
            errno = 0;
        }
        if (count == 0 || (count < 0 && errno != EINTR)) {
            return false;
        }
        at += count > 0 ? count : 0;
        size -= count > 0 ? (size_t)count : 0;
    }
    return true;
}

/* Take the next `size` bytes of the shared memory; NULL if fewer are left. */
static uint8_t *take_bytes(struct ica_decode_memory *shared, size_t size)
{
    uint8_t *place = shared->bytes;
    if (size > shared->size) {
        return NULL;
    }
    shared->bytes += size;
    shared->size -= size;
    return place;
}

static bool put(struct ica_decode_memory *shared, const void *bytes, size_t size)
{
    uint8_t *place = take_bytes(shared, size);
    if (place && size) {
        memcpy(place, bytes, size);
    }
    return place != NULL;
}

static bool put_pixels(struct ica_decode_memory *shared, const struct ica_pixels *pixels,
                       struct ica_side_lengths *sides)
{
    *sides = (struct ica_side_lengths){pixels->width, pixels->height};
    return put(shared, pixels->samples, pixels->height * ica_pixels_row_bytes(pixels));
}

static void flatten_info(const struct ica_image_info *info, struct ica_flat_decoded *flat)
{
    struct ica_photo_facts facts = info->facts;
    flat->foreign = info->foreign;
    flat->incomplete = info->incomplete;
    flat->orientation = info->orientation;
    flat->stored = (struct ica_side_lengths){info->width, info->height};
    if (!facts.has_place) {
        facts.latitude = facts.longitude = 0;
    }
    memcpy(flat->facts, &facts, sizeof facts);
    (void)snprintf(flat->format, sizeof flat->format, "%s", info->format ? info->format : "");
    memcpy(flat->taken_at, info->taken_at, sizeof flat->taken_at);
}

enum ica_status ica_decoded_flatten(const struct ica_decoded *decoded,
                                    struct ica_decode_memory shared, struct ica_flat_decoded *flat,
                                    struct ica_error *err)
{
    const struct ica_miniature *miniature = &decoded->miniature;
    flatten_info(&decoded->info, flat);
    flat->is_from_preview = decoded->is_from_preview;
    flat->miniature = (struct ica_side_lengths){miniature->width, miniature->height};
    memcpy(flat->colours, miniature->colours, sizeof flat->colours);
    memcpy(flat->quality_scores, decoded->quality.scores, sizeof flat->quality_scores);
    flat->notes_bytes = decoded->notes ? strlen(decoded->notes) : 0;
    bool fits =
        put_pixels(&shared, &decoded->model, &flat->model) &&
        put_pixels(&shared, &decoded->second_model, &flat->second_model) &&
        put_pixels(&shared, &decoded->thumbnail, &flat->thumbnail) &&
        put(&shared, miniature->samples, miniature->samples ? ica_miniature_size(miniature) : 0) &&
        put(&shared, decoded->notes, flat->notes_bytes);
    return fits ? ICA_OK
                : ica_error_set(err, ICA_ETOOLARGE, "The requested image sizes are too large.");
}

/* Sanitise the worker's values just like metadata read from a file. */
static void read_facts(const struct ica_flat_decoded *flat, struct ica_image_info *info)
{
    struct ica_collection_image sent = {0};
    const struct ica_photo_facts *facts = &sent.info.facts;
    struct ica_collection_image clean = {0};
    memcpy(&sent.info.facts, flat->facts, sizeof flat->facts);
    for (const struct ica_field *field = ica_image_fields; field->column; field++) {
        const char *from = ica_field_in(field, &sent);
        if (field->correction) {
            continue; /* the date and the place are checked below */
        }
        if (field->type == ICA_FIELD_CHARS) {
            ica_photo_text(from, field->size, ica_field_in(field, &clean), field->size);
        } else if (field->type == ICA_FIELD_INTEGER || field->type == ICA_FIELD_UNSIGNED) {
            ica_field_set_integer(field, &clean, ica_field_integer(field, &sent));
        }
    }
    info->facts = clean.info.facts;
    if ((unsigned)facts->date_kind <= ICA_DATE_TAKEN) {
        ica_photo_take_date(info, facts->date_kind, flat->taken_at, sizeof flat->taken_at,
                            facts->utc_offset, sizeof facts->utc_offset);
    }
    ica_photo_take_place(&info->facts, facts->latitude, facts->longitude);
    info->facts.rating = facts->rating >= -1 && facts->rating <= ICA_MAX_RATING ? facts->rating : 0;
    info->facts.traits &= ICA_ALL_TRAITS | ICA_TRAIT_TURNED | ICA_TRAIT_STRETCHED |
                          ICA_TRAIT_DOUBTFUL_PREVIEW | ICA_TRAIT_TURNED_PAGE;
}

static void read_info(const struct ica_flat_decoded *flat, struct ica_image_info *info)
{
    char format[sizeof flat->format];
    ica_photo_text(flat->format, sizeof flat->format, format, sizeof format);
    const struct ica_format *known = ica_format_find(format);
    info->format = known ? known->name : NULL;
    info->foreign = flat->foreign;
    info->incomplete = flat->incomplete;
    info->orientation = flat->orientation <= 8 ? flat->orientation : ICA_ORIENTATION_UPRIGHT;
    info->width = flat->stored.width;
    info->height = flat->stored.height;
    read_facts(flat, info);
}

static enum ica_status fail_forged(struct ica_error *err)
{
    return ica_error_set(err, ICA_ECORRUPT,
                         "The file is damaged: the decoder returned invalid data.");
}

static enum ica_status read_pixels(struct ica_decode_memory *shared, struct ica_side_lengths sides,
                                   uint32_t max_width, uint32_t max_height,
                                   struct ica_pixels *pixels, struct ica_error *err)
{
    if (sides.width > max_width || sides.height > max_height) {
        return fail_forged(err);
    }
    const uint8_t *samples =
        take_bytes(shared, (size_t)sides.width * sides.height * ICA_PIXELS_RGB);
    if (!samples) {
        return fail_forged(err);
    }
    enum ica_status status =
        ica_pixels_init(pixels, sides.width, sides.height, ICA_PIXELS_RGB, err);
    if (!status) {
        memcpy(pixels->samples, samples, sides.height * ica_pixels_row_bytes(pixels));
    }
    return status;
}

static enum ica_status read_squares(struct ica_decode_memory *shared, struct ica_side_lengths sides,
                                    uint32_t side, struct ica_pixels *pixels, struct ica_error *err)
{
    if (sides.width != side || !sides.height || sides.height % side) {
        return fail_forged(err);
    }
    return read_pixels(shared, sides, side, ICA_MAX_PICTURE_SQUARES * side, pixels, err);
}

static enum ica_status read_miniature(struct ica_decode_memory *shared,
                                      const struct ica_flat_decoded *flat, uint32_t n_pixels,
                                      struct ica_miniature *miniature, struct ica_error *err)
{
    /* One side is rounded up, and is 1 at least. */
    uint64_t most = 2 * (uint64_t)n_pixels + ICA_MAX_SIDE;
    uint32_t width = flat->miniature.width;
    uint32_t height = flat->miniature.height;
    if (!width || !height || width > ICA_MAX_SIDE || height > ICA_MAX_SIDE ||
        (uint64_t)width * height > most) {
        return fail_forged(err);
    }
    *miniature = (struct ica_miniature){.width = (uint16_t)width, .height = (uint16_t)height};
    size_t size = ica_miniature_size(miniature);
    const uint8_t *samples = take_bytes(shared, size);
    if (!samples) {
        return fail_forged(err);
    }
    miniature->samples = ica_array_new(size, 1);
    if (!miniature->samples) {
        return ica_error_nomem(err, "a thumbnail");
    }
    memcpy(miniature->samples, samples, size);
    memcpy(miniature->colours, flat->colours, sizeof flat->colours);
    return ICA_OK;
}

/* Whether the text has the format of photo notes (photo_notes.h): lines without control
 * characters. */
static bool are_valid_notes(const char *text, size_t size)
{
    for (size_t i = 0; i < size; i++) {
        unsigned char c = (unsigned char)text[i];
        if ((c < ' ' && c != '\n') || c == 0x7f) {
            return false;
        }
    }
    return text[size - 1] == '\n' && ica_text_is_utf8(text, size);
}

/* Copy the notes before validating them, because the worker could still change them. */
static enum ica_status read_notes(struct ica_decode_memory *shared, uint64_t size, char **notes,
                                  struct ica_error *err)
{
    const uint8_t *bytes = size <= MAX_NOTES_BYTES ? take_bytes(shared, (size_t)size) : NULL;
    if (!bytes) {
        return fail_forged(err);
    }
    char *text = ica_array_new((size_t)size + 1, 1);
    if (!text) {
        return ica_error_nomem(err, "a photo's metadata");
    }
    memcpy(text, bytes, (size_t)size);
    if (!are_valid_notes(text, (size_t)size)) {
        free(text);
        return fail_forged(err);
    }
    *notes = text;
    return ICA_OK;
}

static enum ica_status read_pictures(const struct ica_flat_decoded *flat,
                                     const struct ica_decode_request *request,
                                     struct ica_decode_memory *shared, struct ica_decoded *out,
                                     struct ica_error *err)
{
    enum ica_status status =
        read_squares(shared, flat->model, request->crop.size, &out->model, err);
    if (!status && request->second_crop.size) {
        status = read_squares(shared, flat->second_model, request->second_crop.size,
                              &out->second_model, err);
    }
    if (!status && flat->thumbnail.width) {
        uint32_t longest = ica_cut_thumbnail_side(request->thumbnail_side, ICA_MAX_SIDE, 1);
        status = read_pixels(shared, flat->thumbnail, longest, longest, &out->thumbnail, err);
    }
    if (!status && request->miniature_pixels) {
        status = read_miniature(shared, flat, request->miniature_pixels, &out->miniature, err);
    }
    if (request->assesses_quality) {
        out->quality = ica_quality_from_bytes(flat->quality_scores);
    }
    return status;
}

enum ica_status ica_decoded_take(const struct ica_worker_message *message,
                                 const struct ica_decode_request *request,
                                 struct ica_decode_memory shared, struct ica_decoded *out,
                                 struct ica_error *err)
{
    const struct ica_flat_decoded *flat = &message->decoded;
    read_info(flat, &out->info);
    out->is_from_preview = flat->is_from_preview;
    if (message->status) {
        char reason[ICA_MAX_ERROR_TEXT];
        ica_photo_text(message->text, sizeof message->text, reason, sizeof reason);
        return message->status < ICA_STATUS_COUNT && *reason
                   ? ica_error_set(err, (enum ica_status)message->status, "%s", reason)
                   : fail_forged(err);
    }
    enum ica_status status = request->header_only || request->metadata_only
                                 ? ICA_OK
                                 : read_pictures(flat, request, &shared, out, err);
    if (!status && flat->notes_bytes) {
        status = read_notes(&shared, flat->notes_bytes, &out->notes, err);
    }
    return status;
}
