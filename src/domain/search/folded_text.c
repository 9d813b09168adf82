/* SPDX-License-Identifier: Apache-2.0 */
/* Splits text into words and folds case and accents, so that "São_João2019" equals "sao joao
 * 2019". */
#include "domain/search/folded_text.h"

#include <stdint.h>
#include <string.h>

#include <utf8proc.h>

#define MAX_PARTS 18 /* the longest decomposition in Unicode */

enum kind { SEPARATOR, LETTER, DIGIT, UNSPACED, ACCENT };

struct character {
    enum kind kind;
    size_t typed_size;
    size_t folded_size;
    char folded[4 * MAX_PARTS];
};

static enum kind kind_of(int32_t code)
{
    utf8proc_category_t category = utf8proc_category(code);
    bool is_thai_to_hangul = code >= 0xE00 && code <= 0x11FF;
    bool is_khmer = code >= 0x1780 && code <= 0x17FF;
    if (code >= 0x300 && code <= 0x36F) { /* other marks, as in Hindi, are part of the spelling */
        return ACCENT;
    }
    if (category >= UTF8PROC_CATEGORY_LU && category <= UTF8PROC_CATEGORY_ME) {
        return is_thai_to_hangul || is_khmer || code >= 0x2E80 ? UNSPACED : LETTER;
    }
    bool is_emoji = category == UTF8PROC_CATEGORY_SO && code >= 0x2600;
    return category == UTF8PROC_CATEGORY_ND ? DIGIT : is_emoji ? UNSPACED : SEPARATOR;
}

/* Unicode does not decompose these letters, but people type them without their stroke. */
static int32_t without_stroke(int32_t code)
{
    static const uint32_t stroked[] = U"æðøþđħıłŋœŧ";
    static const char plain[] = "adotdhilnot";
    for (size_t i = 0; plain[i]; i++) {
        code = (uint32_t)code == stroked[i] ? plain[i] : code;
    }
    return code;
}

/* `*text` is not 0. */
static void fold_character(const char *text, struct character *out)
{
    int32_t code = (unsigned char)*text;
    out->typed_size = out->folded_size = 1;
    out->folded[0] = (char)(code >= 'A' && code <= 'Z' ? code - 'A' + 'a' : code);
    out->kind = code < 0x80 ? kind_of(code) : SEPARATOR;
    utf8proc_ssize_t size =
        code < 0x80
            ? 0
            : utf8proc_iterate((const uint8_t *)text, (utf8proc_ssize_t)strnlen(text, 4), &code);
    if (size <= 0) {
        return;
    }
    int32_t parts[MAX_PARTS];
    utf8proc_ssize_t n = utf8proc_decompose_char(
        code, parts, MAX_PARTS, UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT | UTF8PROC_CASEFOLD, NULL);
    *out = (struct character){.kind = n > 0 ? kind_of(parts[0]) : SEPARATOR,
                              .typed_size = (size_t)size};
    for (utf8proc_ssize_t i = 0; i < n && i < MAX_PARTS; i++) {
        if (kind_of(parts[i]) == out->kind && out->kind != ACCENT) {
            out->folded_size += (size_t)utf8proc_encode_char(
                without_stroke(parts[i]), (uint8_t *)out->folded + out->folded_size);
        }
    }
}

/* Fold the next word into `size` bytes, and return the length that it has if it is not cut. With
 * `splits`, each character of an unspaced script is a word. */
static size_t fold_word(const char **text, bool splits, const char **typed, char *out, size_t size)
{
    enum kind kind = SEPARATOR;
    size_t length = 0;
    for (struct character next; **text; *text += next.typed_size) {
        fold_character(*text, &next);
        if (kind == SEPARATOR && next.kind != ACCENT) {
            kind = next.kind;
            *typed = *text;
        }
        if (kind == SEPARATOR || next.kind == ACCENT) {
            continue;
        }
        if (next.kind != kind || (splits && kind == UNSPACED && length > 0)) {
            break;
        }
        if (length + next.folded_size < size) {
            memcpy(out + length, next.folded, next.folded_size);
            out[length + next.folded_size] = '\0';
        }
        length += next.folded_size;
    }
    return length;
}

static bool read_word(const char **text, bool splits, struct ica_text_word *out)
{
    out->folded[0] = '\0';
    bool found = fold_word(text, splits, &out->typed, out->folded, sizeof out->folded) > 0;
    out->typed_size = found ? (size_t)(*text - out->typed) : 0;
    return found;
}

bool ica_text_next_word(const char **text, struct ica_text_word *out)
{
    return read_word(text, false, out);
}

bool ica_text_next_short_word(const char **text, struct ica_text_word *out)
{
    return read_word(text, true, out);
}

size_t ica_text_fold(const char *text, char *out, size_t size)
{
    const char *typed = NULL;
    size_t length = 0;
    for (size_t at = 0; at < size; at = length + 1) {
        size_t added = fold_word(&text, false, &typed, out + at, size - at);
        if (added == 0 || at + added >= size) {
            break;
        }
        length = at + added;
        out[length] = ' ';
    }
    out[length] = '\0';
    return length;
}

void ica_text_fold_case(const char *text, char *out, size_t size)
{
    size_t length = 0;
    for (struct character next; *text; text += next.typed_size) {
        fold_character(text, &next);
        if (length + next.folded_size >= size) {
            break;
        }
        memcpy(out + length, next.folded, next.folded_size);
        length += next.folded_size;
    }
    out[length] = '\0';
}

bool ica_text_is_unspaced(const char *folded)
{
    int32_t code = 0;
    return (unsigned char)*folded >= 0xE0 &&
           utf8proc_iterate((const uint8_t *)folded, (utf8proc_ssize_t)strnlen(folded, 4), &code) >
               0 &&
           kind_of(code) == UNSPACED;
}

/* The start of the one of `marks` that ends at `at`; else `at`. The list ends with NULL. */
static const char *step_back(const char *text, const char *at, const char *const marks[])
{
    for (; *marks; marks++) {
        size_t size = strlen(*marks);
        if ((size_t)(at - text) >= size && memcmp(at - size, *marks, size) == 0) {
            return at - size;
        }
    }
    return at;
}

size_t ica_text_minus_size(const char *text, const struct ica_text_word *word)
{
    static const char *const quotes[] = {"\"", "“", "”", "«", NULL};
    static const char *const dashes[] = {"-", "–", "—", "−", NULL};
    const char *end = step_back(text, word->typed, quotes);
    const char *dash = step_back(text, end, dashes);
    return dash < end && (dash == text || dash[-1] == ' ') ? (size_t)(word->typed - dash) : 0;
}
