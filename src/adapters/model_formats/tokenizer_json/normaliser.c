/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/model_formats/tokenizer_json/normaliser.h"

#include <stdlib.h>
#include <string.h>

#include "adapters/model_formats/tokenizer_json/pattern.h"
#include "adapters/model_formats/tokenizer_json/unicode.h"
#include "base/base64.h"
#include "base/buffer.h"
#include "base/byte_order.h"
#include "base/memory.h"
#include "base/text.h"

/* SentencePiece's table of replacements: a trie of what is replaced, as a double array, and the
 * texts that come instead. Source: S. Yata's darts-clone (layout of the array), SentencePiece's
 * normalizer.cc (of the whole); which part of a text is looked up as in Hugging Face's tokenizers.
 * Thread-safe once read.
 * File: the trie's size in bytes, the trie, the texts; numbers are 32 bits, low byte first. */

#define ICA_MAX_CHARSMAP_BYTES ((size_t)8 << 20)

struct charsmap {
    uint32_t *units; /* owned */
    size_t n_units;
    char *texts; /* owned; each ends with a 0, and so does the last */
    size_t texts_size;
};

#define MAX_CLUSTER_BYTES 5 /* a longer grapheme cluster is looked up character by character */

static bool split(struct charsmap *map, const struct ica_buffer *file)
{
    size_t trie_size = ica_little_endian(file->data, 4);
    if (trie_size < 4 || trie_size % 4 != 0 || trie_size > file->size - 4) {
        return false;
    }
    const char *texts = (const char *)file->data + 4 + trie_size;
    size_t texts_size = file->size - 4 - trie_size;
    return texts_size > 0 && texts[texts_size - 1] == 0 && ica_text_is_utf8(texts, texts_size) &&
           (map->n_units = trie_size / 4) > 0 && (map->texts_size = texts_size) > 0;
}

/* Read the table from base64. ICA_EINVALID, ICA_ETOOLARGE, ICA_ENOMEM; messages name no file. */
static enum ica_status charsmap_read(struct charsmap *map, const char *base64, size_t size,
                                     struct ica_error *err)
{
    struct ica_buffer file = {.max_bytes = ICA_MAX_CHARSMAP_BYTES};
    enum ica_status status = ica_base64_read(&file, base64, size, err);
    if (!status && (file.size < 4 || !split(map, &file))) {
        status =
            ica_error_set(err, ICA_EINVALID, "The tokenizer's normalisation table is damaged.");
    }
    if (!status) {
        map->units = ica_array_new(map->n_units, sizeof *map->units);
        map->texts = malloc(map->texts_size);
        if (!map->units || !map->texts) {
            status = ica_error_nomem(err, "the normalisation table");
        }
    }
    if (!status) {
        for (size_t i = 0; i < map->n_units; i++) {
            map->units[i] = ica_little_endian(file.data + 4 + 4 * i, 4);
        }
        memcpy(map->texts, file.data + 4 + 4 * map->n_units, map->texts_size);
    }
    ica_buffer_clear(&file);
    return status;
}

/* How far a unit's children are away. */
static size_t offset_of(uint32_t unit)
{
    return (size_t)(unit >> 10) << ((unit & (1U << 9)) >> 6);
}

/* What comes instead of the shortest start of these bytes that the trie has, or NULL. */
static const char *replacement(const struct charsmap *map, const char *bytes, size_t size)
{
    size_t node = offset_of(map->units[0]);
    for (size_t i = 0; i < size && bytes[i]; i++) {
        node ^= (unsigned char)bytes[i];
        if (node >= map->n_units || (map->units[node] & 0x800000FFU) != (unsigned char)bytes[i]) {
            return NULL;
        }
        bool has_leaf = map->units[node] & (1U << 8);
        node ^= offset_of(map->units[node]);
        if (has_leaf) {
            size_t start = node < map->n_units ? map->units[node] & 0x7FFFFFFFU : SIZE_MAX;
            bool is_inside =
                start < map->texts_size && ((unsigned char)map->texts[start] & 0xC0) != 0x80;
            return is_inside ? map->texts + start : NULL;
        }
    }
    return NULL;
}

static size_t cluster_size(const char *text, size_t size)
{
    size_t end;
    int state = 0;
    uint32_t before = ica_unicode_next(text, size, &end);
    while (end < size) {
        size_t n_bytes;
        uint32_t after = ica_unicode_next(text + end, size - end, &n_bytes);
        if (!ica_unicode_is_joined(before, after, &state)) {
            break;
        }
        before = after;
        end += n_bytes;
    }
    return end;
}

static enum ica_status apply_to_characters(const struct charsmap *map, struct ica_buffer *out,
                                           const char *text, size_t size, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    size_t n_bytes;
    for (size_t at = 0; at < size && !status; at += n_bytes) {
        (void)ica_unicode_next(text + at, size - at, &n_bytes);
        const char *found = replacement(map, text + at, n_bytes);
        status = found ? ica_buffer_append_text(out, found, err)
                       : ica_buffer_append(out, text + at, n_bytes, err);
    }
    return status;
}

struct ica_normaliser_step {
    enum ica_status (*apply)(const struct ica_normaliser_step *step, struct ica_buffer *out,
                             const char *text, size_t size, struct ica_error *err);
    enum ica_normal_form form;
    bool strips_left;
    bool strips_right;
    char *content;       /* owned; what is put instead, or before */
    pcre2_code *pattern; /* owned */
    struct charsmap map;
};

/* ---- Steps ------------------------------------------------------------------------------------
 */

static enum ica_status apply_form(const struct ica_normaliser_step *step, struct ica_buffer *out,
                                  const char *text, size_t size, struct ica_error *err)
{
    return ica_unicode_normalise(out, step->form, text, size, err);
}

static enum ica_status apply_lower(const struct ica_normaliser_step *step, struct ica_buffer *out,
                                   const char *text, size_t size, struct ica_error *err)
{
    (void)step;
    return ica_unicode_lower(out, text, size, err);
}

static enum ica_status apply_strip_accents(const struct ica_normaliser_step *step,
                                           struct ica_buffer *out, const char *text, size_t size,
                                           struct ica_error *err)
{
    (void)step;
    enum ica_status status = ICA_OK;
    size_t n_bytes;
    for (size_t at = 0; at < size && !status; at += n_bytes) {
        if (!ica_unicode_is_mark(ica_unicode_next(text + at, size - at, &n_bytes))) {
            status = ica_buffer_append(out, text + at, n_bytes, err);
        }
    }
    return status;
}

static enum ica_status apply_strip(const struct ica_normaliser_step *step, struct ica_buffer *out,
                                   const char *text, size_t size, struct ica_error *err)
{
    size_t start = step->strips_left ? ica_unicode_skip_space(text, size, 0) : 0;
    size_t end = step->strips_right ? ica_unicode_skip_space_back(text, start, size) : size;
    return ica_buffer_append(out, text + start, end - start, err);
}

static enum ica_status apply_prepend(const struct ica_normaliser_step *step, struct ica_buffer *out,
                                     const char *text, size_t size, struct ica_error *err)
{
    enum ica_status status = size ? ica_buffer_append_text(out, step->content, err) : ICA_OK;
    return status ? status : ica_buffer_append(out, text, size, err);
}

struct replacement {
    const char *content;
    struct ica_buffer *out;
};

static enum ica_status replace_part(void *context, const char *part, size_t size, bool is_match,
                                    struct ica_error *err)
{
    const struct replacement *replacement = context;
    return is_match ? ica_buffer_append_text(replacement->out, replacement->content, err)
                    : ica_buffer_append(replacement->out, part, size, err);
}

static enum ica_status apply_replace(const struct ica_normaliser_step *step, struct ica_buffer *out,
                                     const char *text, size_t size, struct ica_error *err)
{
    struct replacement replacement = {step->content, out};
    struct ica_pattern_visitor visitor = {.visit = replace_part, .context = &replacement};
    return ica_pattern_split(step->pattern, text, size, &visitor, err);
}

static enum ica_status apply_charsmap(const struct ica_normaliser_step *step,
                                      struct ica_buffer *out, const char *text, size_t size,
                                      struct ica_error *err)
{
    const struct charsmap *map = &step->map;
    enum ica_status status = ICA_OK;
    size_t n_bytes;
    for (size_t at = 0; at < size && !status; at += n_bytes) {
        n_bytes = cluster_size(text + at, size - at);
        const char *found =
            n_bytes <= MAX_CLUSTER_BYTES ? replacement(map, text + at, n_bytes) : NULL;
        status = found ? ica_buffer_append_text(out, found, err)
                       : apply_to_characters(map, out, text + at, n_bytes, err);
    }
    return status;
}

/* ---- Reading ----------------------------------------------------------------------------------
 */

static enum ica_status read_content(struct ica_normaliser_step *step,
                                    const struct ica_json_document *reader, const json_t *node,
                                    const char *member)
{
    const char *content = json_string_value(json_object_get(node, member));
    if (!content || strlen(content) > 64) {
        return ica_member_wrong(reader, member, "a string of at most 64 bytes");
    }
    step->content = ica_text_copy(content);
    return step->content ? ICA_OK : ica_error_nomem(reader->err, "the tokenizer");
}

static enum ica_status read_strip(struct ica_normaliser_step *step,
                                  const struct ica_json_document *reader, const json_t *node)
{
    enum ica_status status = ica_token_flag(reader, node, "strip_left", true, &step->strips_left);
    return status ? status : ica_token_flag(reader, node, "strip_right", true, &step->strips_right);
}

static enum ica_status read_prepend(struct ica_normaliser_step *step,
                                    const struct ica_json_document *reader, const json_t *node)
{
    return read_content(step, reader, node, "prepend");
}

static enum ica_status read_replace(struct ica_normaliser_step *step,
                                    const struct ica_json_document *reader, const json_t *node)
{
    enum ica_status status = ica_pattern_read_member(&step->pattern, reader, node);
    return status ? status : read_content(step, reader, node, "content");
}

static enum ica_status read_charsmap(struct ica_normaliser_step *step,
                                     const struct ica_json_document *reader, const json_t *node)
{
    const json_t *base64 = json_object_get(node, "precompiled_charsmap");
    if (!json_is_string(base64)) {
        return ica_member_wrong(reader, "precompiled_charsmap", "a table in base64");
    }
    enum ica_status status = charsmap_read(&step->map, json_string_value(base64),
                                           json_string_length(base64), reader->err);
    return status ? ica_error_prefix(reader->err, status,
                                     "%.200s: \"precompiled_charsmap\": ", reader->path)
                  : ICA_OK;
}

static enum ica_status read_step(const struct ica_json_document *reader, const json_t *node,
                                 void *context)
{
    static const struct {
        const char *type;
        enum ica_status (*apply)(const struct ica_normaliser_step *step, struct ica_buffer *out,
                                 const char *text, size_t size, struct ica_error *err);
        enum ica_status (*read)(struct ica_normaliser_step *step,
                                const struct ica_json_document *reader, const json_t *node);
        enum ica_normal_form form;
    } types[] = {
        {"NFC", apply_form, .form = ICA_FORM_NFC},
        {"NFD", apply_form, .form = ICA_FORM_NFD},
        {"NFKC", apply_form, .form = ICA_FORM_NFKC},
        {"NFKD", apply_form, .form = ICA_FORM_NFKD},
        {"Lowercase", apply_lower, .read = NULL},
        {"StripAccents", apply_strip_accents, .read = NULL},
        {"Strip", apply_strip, .read = read_strip},
        {"Prepend", apply_prepend, .read = read_prepend},
        {"Replace", apply_replace, .read = read_replace},
        {"Precompiled", apply_charsmap, .read = read_charsmap},
    };
    struct ica_normaliser *normaliser = context;
    if (normaliser->n_steps == ICA_MAX_TOKENIZER_STEPS) {
        return ica_member_wrong(reader, "normalizer", "a sequence of at most 16 steps");
    }
    for (size_t i = 0; i < sizeof types / sizeof *types; i++) {
        if (strcmp(ica_token_type(node), types[i].type) == 0) {
            struct ica_normaliser_step *step = &normaliser->steps[normaliser->n_steps++];
            step->apply = types[i].apply;
            step->form = types[i].form;
            return types[i].read ? types[i].read(step, reader, node) : ICA_OK;
        }
    }
    return ica_token_unknown(reader, "normalizer", ica_token_type(node),
                             "Sequence, NFC, NFD, NFKC, NFKD, Lowercase, StripAccents, Strip, "
                             "Prepend, Replace, Precompiled");
}

enum ica_status ica_normaliser_read(struct ica_normaliser *normaliser,
                                    const struct ica_json_document *reader, const json_t *node,
                                    bool is_lower_case)
{
    normaliser->steps = ica_array_new(ICA_MAX_TOKENIZER_STEPS, sizeof *normaliser->steps);
    if (!normaliser->steps) {
        return ica_error_nomem(reader->err, "the tokenizer");
    }
    if (is_lower_case) {
        normaliser->steps[normaliser->n_steps++].apply = apply_lower;
    }
    return ica_token_steps(reader, node, "normalizer", "normalizers", read_step, normaliser);
}

void ica_normaliser_clear(struct ica_normaliser *normaliser)
{
    for (size_t i = 0; i < normaliser->n_steps; i++) {
        free(normaliser->steps[i].content);
        pcre2_code_free(normaliser->steps[i].pattern);
        free(normaliser->steps[i].map.units);
        free(normaliser->steps[i].map.texts);
    }
    free(normaliser->steps);
    *normaliser = (struct ica_normaliser){0};
}

enum ica_status ica_normaliser_apply(const struct ica_normaliser *normaliser,
                                     struct ica_buffer *out, const char *text, size_t size,
                                     struct ica_error *err)
{
    struct ica_buffer before = {.max_bytes = out->max_bytes};
    ica_buffer_clear(out);
    enum ica_status status = ica_buffer_append(out, text, size, err);
    for (size_t i = 0; i < normaliser->n_steps && !status; i++) {
        const struct ica_normaliser_step *step = &normaliser->steps[i];
        ica_buffer_move(&before, out);
        status = step->apply(step, out, ica_buffer_text(&before), before.size, err);
    }
    ica_buffer_clear(&before);
    return status;
}
