/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether index entries written by an older release are still valid. */
#include "application/search/index_steps.h"

#include <stdint.h>

#include "application/media/media_file.h"
#include "base/word_list.h"
#include "domain/image/format.h"
#include "domain/image/multi_crop.h"

#define HEAD_BYTES ((size_t)256 << 10) /* enough for the header of most files */

/* FNV-1a, isthe.com/chongo/tech/comp/fnv */
static uint32_t add_to_hash(uint32_t hash, const char *text)
{
    for (; *text; text++) {
        hash = (hash ^ (unsigned char)*text) * 16777619u;
    }
    return hash;
}

int ica_reading_of_failures(void)
{
    uint32_t hash = add_to_hash(2166136261u, ICA_BUILD);
    for (const struct ica_format *format = ica_formats; format->name; format++) {
        hash = format->use == ICA_FORMAT_READ ? add_to_hash(hash, format->suffixes) : hash;
    }
    return (int)(hash >> 1);
}

/* Whether this format decodes as in older releases. In the others, some images now differ. */
static bool is_read_as_before(const char *format)
{
    return ica_word_is_listed(format, "jpeg heic avif");
}

/* Replace `out` by what the first `max_bytes` bytes of the file give, or all of it if that is 0. */
static bool decode(const struct ica_index_update *update, const char *path, size_t max_bytes,
                   bool header_only, struct ica_decoded *out)
{
    ica_decoded_clear(out);
    struct ica_buffer content = {.max_bytes =
                                     max_bytes ? max_bytes : update->folder->max_file_bytes};
    bool ok = ica_image_folder_read(update->folder, path, max_bytes, &content, NULL) == ICA_OK;
    if (ok) {
        const struct ica_decode_request request = {
            .bytes = content.data,
            .size_bytes = content.size,
            .header_only = header_only,
            .metadata_only = true,
            .crop = update->engine->embedder->model.crop,
        };
        ok = ica_decoder_decode(update->engine->decoder, &request, out, NULL) == ICA_OK;
    }
    ica_buffer_clear(&content);
    return ok;
}

static bool read_header(const struct ica_index_update *update, const char *path, size_t max_bytes,
                        struct ica_image_info *info)
{
    struct ica_decoded decoded = {0};
    bool ok = decode(update, path, max_bytes, true, &decoded);
    *info = decoded.info;
    ica_decoded_clear(&decoded);
    return ok;
}

bool ica_index_read_facts(const struct ica_index_update *update, const char *path,
                          bool tries_header, struct ica_decoded *out)
{
    return (tries_header && decode(update, path, HEAD_BYTES, true, out) && *out->info.taken_at) ||
           decode(update, path, 0, false, out);
}

static bool is_stretched(const struct ica_index_update *update, const char *path)
{
    const struct ica_format *format = ica_format_by_suffix(path);
    struct ica_media_file media = ica_media_empty(update->folder->max_file_bytes);
    bool is_narrow = (!format || ica_format_may_be_stretched(format->name)) &&
                     !ica_media_read_in(update->folder, path, &media, NULL) &&
                     ica_media_is_stretched(update->engine, &media);
    ica_media_clear(&media);
    return is_narrow;
}

bool ica_old_vector_holds(const struct ica_index_update *update, const char *path, int reading)
{
    if (reading == 2) {
        return !is_stretched(update, path);
    }
    struct ica_image_info info;
    return (read_header(update, path, HEAD_BYTES, &info) || read_header(update, path, 0, &info)) &&
           is_read_as_before(info.format) &&
           ica_picture_squares(update->engine->embedder->model.crop, info.width, info.height) == 1;
}
