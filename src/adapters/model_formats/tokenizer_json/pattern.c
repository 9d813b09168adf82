/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/model_formats/tokenizer_json/pattern.h"

#include <ctype.h>
#include <string.h>

#include "base/buffer.h"
#include "base/text.h"

#define MAX_PATTERN_BYTES 8192
#define MAX_HEAP_KIB      (16 * 1024) /* for backtracking */

/* Unicode's White_Space and the rest, as members of a class. PCRE2's own \s includes U+180E. */
#define SPACES     "\\t-\\r\\x85\\p{Z}"
#define NON_SPACES "\\x{180E}\\S"

/* The files are written for Oniguruma. PCRE2 would silently give another meaning to classes within
 * classes, to && and {,n} and {m,n}+, to the flag m, and to escapes such as \h and \w. */
static bool is_common_syntax(const char *at, bool is_in_class)
{
    if (*at == '\\') {
        return at[1] && (!isalnum((unsigned char)at[1]) || strchr("dDsSpPfnrt", at[1]));
    }
    if (is_in_class) {
        return *at != '[' && !ica_text_starts_with(at, "&&");
    }
    if (ica_text_starts_with(at, "(?")) {
        return strchr(":=!<>", at[2]) || ica_text_starts_with(at, "(?i:");
    }
    return !ica_text_starts_with(at, "{,") && !ica_text_starts_with(at, "(*") &&
           !ica_text_starts_with(at, "[]") && !ica_text_starts_with(at, "[^]") &&
           !(isdigit((unsigned char)*at) &&
             (ica_text_starts_with(at + 1, "}+") || ica_text_starts_with(at + 1, ",}+")));
}

/* Write the expression for PCRE2. False if it is unsupported or too long. */
static bool translate(const char *text, size_t size, struct ica_buffer *out)
{
    bool is_in_class = false;
    for (size_t i = 0; i < size;) {
        const char *at = text + i;
        size_t length = *at == '\\' ? 2 : 1;
        const char *members = ica_text_starts_with(at, "\\s")   ? SPACES
                              : ica_text_starts_with(at, "\\S") ? NON_SPACES
                                                                : NULL;
        if (!is_common_syntax(at, is_in_class) ||
            (members ? ica_buffer_printf(out, NULL, is_in_class ? "%s" : "[%s]", members)
                     : ica_buffer_append(out, at, length, NULL))) {
            return false;
        }
        is_in_class = is_in_class ? *at != ']' : *at == '[';
        i += length;
    }
    return true;
}

enum ica_status ica_pattern_compile(pcre2_code **out, const struct ica_json_document *reader,
                                    const char *text, size_t size, bool is_literal)
{
    uint32_t syntax =
        is_literal ? PCRE2_LITERAL : PCRE2_UCP | PCRE2_MULTILINE | PCRE2_NEVER_BACKSLASH_C;
    uint32_t matches_empty = 0;
    int failure;
    size_t offset;
    struct ica_buffer source = {.max_bytes = MAX_PATTERN_BYTES};
    *out = NULL;
    if (is_literal ? !ica_buffer_append(&source, text, size, NULL)
                   : translate(text, size, &source)) {
        *out = pcre2_compile(source.data, source.size, syntax | PCRE2_UTF | PCRE2_AUTO_CALLOUT,
                             &failure, &offset, NULL);
    }
    ica_buffer_clear(&source);
    if (!*out || pcre2_pattern_info(*out, PCRE2_INFO_MATCHEMPTY, &matches_empty) || matches_empty) {
        return ica_token_unknown(
            reader, "pattern", text,
            "regular expressions that PCRE2 reads as Oniguruma does, and that match no empty text");
    }
    return ICA_OK;
}

enum ica_status ica_pattern_read_member(pcre2_code **out, const struct ica_json_document *reader,
                                        const json_t *step)
{
    const json_t *node = json_object_get(step, "pattern");
    const json_t *literal = json_object_get(node, "String");
    const json_t *text = json_is_string(literal) ? literal : json_object_get(node, "Regex");
    size_t size = json_string_length(text);
    return size > 0
               ? ica_pattern_compile(out, reader, json_string_value(text), size, text == literal)
               : ica_member_wrong(reader, "pattern",
                                  "an object with a text in \"String\" or \"Regex\"");
}

struct progress {
    size_t *n_steps;
    size_t position;
};

/* PCRE2's match limit is reset for each match, so it does not bound the time for a whole text. */
static int count_steps(pcre2_callout_block *block, void *context)
{
    struct progress *progress = context;
    size_t at = block->current_position;
    *progress->n_steps += 1 + (at > progress->position ? at - progress->position : 0);
    progress->position = at;
    return *progress->n_steps > ICA_PATTERN_STEPS ? PCRE2_ERROR_MATCHLIMIT : 0;
}

static enum ica_status explain(int failure, struct ica_error *err)
{
    if (failure <= PCRE2_ERROR_UTF8_ERR1 && failure >= PCRE2_ERROR_UTF8_ERR21) {
        return ica_error_set(err, ICA_EINVALID, "The tokenizer's normalizer gives invalid UTF-8.");
    }
    return failure == PCRE2_ERROR_NOMEMORY
               ? ica_error_nomem(err, "a tokenizer pattern")
               : ica_error_set(
                     err, ICA_ETOOLARGE,
                     "A tokenizer pattern takes too long on this text; shorten the text.");
}

enum ica_status ica_pattern_split(const pcre2_code *pattern, const char *text, size_t size,
                                  struct ica_pattern_visitor *visitor, struct ica_error *err)
{
    struct progress progress = {.n_steps = &visitor->n_steps};
    pcre2_match_data *match = pcre2_match_data_create(1, NULL);
    pcre2_match_context *limits = pcre2_match_context_create(NULL);
    enum ica_status status = match && limits ? ICA_OK : explain(PCRE2_ERROR_NOMEMORY, err);
    if (!status) {
        (void)pcre2_set_callout(limits, count_steps, &progress);
        (void)pcre2_set_heap_limit(limits, MAX_HEAP_KIB);
    }
    for (size_t at = 0; at < size && !status;) {
        /* The first call validates the whole text. */
        int result = pcre2_match(pattern, (PCRE2_SPTR)text, size, at,
                                 PCRE2_NOTEMPTY | (at ? PCRE2_NO_UTF_CHECK : 0), match, limits);
        const size_t *found =
            result >= 0 ? pcre2_get_ovector_pointer(match) : (size_t[]){size, size};
        status = result >= 0 || result == PCRE2_ERROR_NOMATCH
                     ? visitor->visit(visitor->context, text + at, found[0] - at, false, err)
                     : explain(result, err);
        if (result >= 0 && !status) {
            status =
                visitor->visit(visitor->context, text + found[0], found[1] - found[0], true, err);
        }
        at = found[1];
    }
    pcre2_match_context_free(limits);
    pcre2_match_data_free(match);
    return status;
}
