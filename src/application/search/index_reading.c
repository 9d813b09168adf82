/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether index entries written by an older release are still valid. */
#include "application/search/index_steps.h"

#include <stdint.h>

#include "domain/image/format.h"
#include "domain/vectors/dot.h"

#define HEAD_BYTES ((size_t)256 << 10) /* enough for the header of most files */
#define READING_WITH_PREVIEWS                                                                      \
    3                        /* it differs from the current one only by the previews that it used */
#define MIN_SAME_COSINE 0.98 /* allows for another precision, processor or way of resizing */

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
                          struct ica_decoded *out)
{
    return decode(update, path, 0, false, out);
}

bool ica_old_vector_holds(const struct ica_index_update *update, const char *path, int reading)
{
    struct ica_image_info info;
    return reading == READING_WITH_PREVIEWS &&
           (read_header(update, path, HEAD_BYTES, &info) || read_header(update, path, 0, &info)) &&
           !(info.facts.traits & ICA_TRAIT_DOUBTFUL_PREVIEW);
}

struct judgement {
    const float *vector;
    size_t dim;
    enum ica_index_verdict verdict;
};

static enum ica_status judge(void *context, const struct ica_index_file *old, struct ica_error *err)
{
    struct judgement *judgement = context;
    (void)err;
    bool is_same = ica_dot(old->vector, judgement->vector, judgement->dim) >= MIN_SAME_COSINE;
    judgement->verdict = is_same ? ICA_INDEX_CONFIRMED : ICA_INDEX_REFUTED;
    return ICA_OK;
}

enum ica_status ica_old_vector_judge(const struct ica_index_update *update, int64_t generation,
                                     const char *path, const float vector[],
                                     enum ica_index_verdict *out, struct ica_error *err)
{
    struct judgement judgement = {vector, update->engine->embedder->model.dim, ICA_INDEX_UNCHECKED};
    enum ica_status status =
        ica_image_index_vectors(update->index, generation, path, judge, &judgement, err);
    *out = judgement.verdict;
    return status;
}
