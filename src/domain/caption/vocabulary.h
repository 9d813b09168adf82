/* SPDX-License-Identifier: Apache-2.0 */
/* A WordPiece vocabulary, and the decoding of token ids to text. */
#ifndef ICA_DOMAIN_CAPTION_VOCABULARY_H
#define ICA_DOMAIN_CAPTION_VOCABULARY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

#define ICA_MAX_VOCABULARY  262144
#define ICA_MAX_PIECE_BYTES 128

/* Starts all zero; not to be copied. */
struct ica_token_list {
    char *text;          /* owned: the pieces, a 0 after each */
    const char **pieces; /* owned list, by id; each points into `text` */
    bool *special;       /* owned: marks pieces omitted from the text, such as [SEP] */
    size_t n;
};

/* Read one piece per line from the `size` bytes at `text`, which must be `n` lines of UTF-8, none
 * of them empty or longer than ICA_MAX_PIECE_BYTES. ICA_EINVALID (the message says what is wrong
 * where), ICA_ENOMEM; `*vocabulary` is empty then. */
enum ica_status ica_token_list_init(struct ica_token_list *vocabulary, const char *text,
                                    size_t size, size_t n, struct ica_error *err) ICA_MUST_CHECK;

void ica_token_list_clear(struct ica_token_list *vocabulary);

/* Decode the `n` ids into `size` > 0 bytes, truncating if necessary. Special and unknown ids are
 * skipped. Pieces that begin with ## continue the previous word. Spaces before punctuation and in
 * contractions are removed: "dog ' s ." becomes "dog's.". */
void ica_token_list_decode(const struct ica_token_list *vocabulary, const uint32_t *ids, size_t n,
                           char *text, size_t size);

#endif
