/* SPDX-License-Identifier: Apache-2.0 */
/* Untrusted text: bounded copies, UTF-8 validation and number parsing. */
#ifndef ICA_BASE_TEXT_H
#define ICA_BASE_TEXT_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

/* Owned copy of `text`; NULL when memory is short. */
char *ica_text_copy(const char *text);

/* Free the first `n` texts and their array, which may be NULL. */
void ica_texts_free(char **texts, size_t n);

/* A growing list (text_list.c). Starts all zero. */
struct ica_text_list {
    char **items; /* owned */
    size_t n;
    size_t capacity;
};

/* Append a copy of `text`. Fails with ICA_ENOMEM. */
enum ica_status ica_text_list_add(struct ica_text_list *list, const char *text,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Free everything and return to all zero. */
void ica_text_list_clear(struct ica_text_list *list);

bool ica_text_starts_with(const char *text, const char *start);

/* In any ASCII case. */
bool ica_text_ends_with(const char *text, const char *end);

/* The ending of a regular noun after the count `n`. */
static inline const char *ica_plural(size_t n)
{
    return n == 1 ? "" : "s";
}

/* Owned copy of the `size` bytes at `bytes` as valid UTF-8: each invalid byte and each control
 * character (below U+0020, U+007F) becomes U+FFFD. NULL when memory is short. */
char *ica_text_copy_utf8(const char *bytes, size_t size);

/* Like ica_text_copy_utf8(), but preserves control characters other than 0. */
char *ica_text_copy_exact(const char *bytes, size_t size);

/* Length of the well-formed UTF-8 sequence (RFC 3629) that the `size` > 0 bytes begin with; 0 if
 * there is none. */
size_t ica_text_utf8_length(const char *bytes, size_t size);

/* Length of the longest start of `text` that has at most `max` bytes and ends with a whole UTF-8
 * character. */
size_t ica_text_cut(const char *text, size_t max);

/* Copy as many whole characters of `text` as fit into the `size` > 0 bytes of `out`. */
void ica_text_store(char *out, size_t size, const char *text);

/* How many of `size` bytes, from their start, are well-formed UTF-8. */
size_t ica_text_utf8_prefix(const char *bytes, size_t size);

/* Whether `size` bytes are well-formed UTF-8 (RFC 3629: no surrogates, no overlong forms). */
bool ica_text_is_utf8(const char *bytes, size_t size);

/* The bytes of the space that `text` begins with; 0 if there is none. Spaces are Unicode's
 * separators, the no-break space among them, and those without a width, like the byte order mark.
 * Tabs and line feeds are not. */
size_t ica_text_space_size(const char *text);

/* Make each run of spaces one plain space, in place. Runs at the ends, and runs without a width,
 * are removed. */
void ica_text_tidy_spaces(char *text);

/* Parse a whole decimal number within [min, max]. False, and `*out` untouched, for anything else:
 * blanks, signs, trailing characters, overflow. */
bool ica_text_parse_uint(const char *text, uint64_t min, uint64_t max, uint64_t *out);

/* Parse a decimal number within [min, max], such as -1, .5 or 1e-3. False, and `*out` untouched,
 * for anything else: blanks, a plus sign, trailing characters, overflow, hexadecimal, NaN. */
bool ica_text_parse_double(const char *text, double min, double max, double *out);

/* Parse a size in bytes: a number with an optional suffix K, M or G (powers of 1024). */
bool ica_text_parse_size(const char *text, uint64_t max, uint64_t *out);

/* What follows the last slash of `path`; all of it if there is none. */
const char *ica_path_name(const char *path);

/* The length of `path` without the suffix of its name. A name's leading dot begins no suffix. */
size_t ica_path_stem_length(const char *path);

/* Make the first letter a capital, in place, unless that has another number of bytes. */
void ica_text_capitalise(char *text);

#define ICA_MAX_EDIT_DISTANCE 64

/* How many bytes must be inserted, removed or replaced to turn `a` into `b` (Levenshtein). A text
 * that is longer than the maximum has that distance from every other. */
size_t ica_text_distance(const char *a, const char *b);

#endif
