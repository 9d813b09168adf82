/* SPDX-License-Identifier: Apache-2.0 */
/* Unicode helpers for tokenizers. Categories and normal forms follow the Unicode version of the
 * installed utf8proc. Thread-safe. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_TOKENIZER_JSON_UNICODE_H
#define ICA_ADAPTERS_MODEL_FORMATS_TOKENIZER_JSON_UNICODE_H

#include "base/buffer.h"

enum ica_normal_form { ICA_FORM_NFC, ICA_FORM_NFD, ICA_FORM_NFKC, ICA_FORM_NFKD };

/* Decode the first character of `text` (`size` > 0) and its length; U+FFFD and 1 for invalid
 * UTF-8. */
uint32_t ica_unicode_next(const char *text, size_t size, size_t *n_bytes);

/* Append a character. ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_unicode_append(struct ica_buffer *out, uint32_t character,
                                   struct ica_error *err) ICA_MUST_CHECK;

bool ica_unicode_is_mark(uint32_t character); /* M */

/* The end of the White_Space that begins at `at`, and the start, `least` or later, of that which
 * ends at `end`. */
size_t ica_unicode_skip_space(const char *text, size_t size, size_t at);
size_t ica_unicode_skip_space_back(const char *text, size_t least, size_t end);

/* Whether no extended grapheme cluster (UAX 29) ends between the two; `*state` is 0 at the text's
 * beginning and carried from pair to pair. */
bool ica_unicode_is_joined(uint32_t before, uint32_t after, int *state);

/* Append `size` bytes as UTF-8: each byte that belongs to no character becomes U+FFFD.
 * ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_unicode_read(struct ica_buffer *out, const char *bytes, size_t size,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Append a text in a normal form (UAX 15). ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_unicode_normalise(struct ica_buffer *out, enum ica_normal_form form,
                                      const char *text, size_t size,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Append a text in lower case, mapping each character without context. Fails with ICA_ETOOLARGE or
 * ICA_ENOMEM. */
enum ica_status ica_unicode_lower(struct ica_buffer *out, const char *text, size_t size,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
