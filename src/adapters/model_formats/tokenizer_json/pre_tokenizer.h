/* SPDX-License-Identifier: Apache-2.0 */
/* "pre_tokenizer" of a tokenizer.json: splits a text into pieces before tokenizing. Supports
 * Sequence, Split, ByteLevel, Metaspace, WhitespaceSplit and Digits. Thread-safe once read. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_TOKENIZER_JSON_PRE_TOKENIZER_H
#define ICA_ADAPTERS_MODEL_FORMATS_TOKENIZER_JSON_PRE_TOKENIZER_H

#include "adapters/model_formats/tokenizer_json/pieces.h"
#include "adapters/model_formats/tokenizer_json/token_members.h"

struct ica_pre_tokenizer_step;

/* Zero-initialise; ica_pre_tokenizer_clear releases it. */
struct ica_pre_tokenizer {
    struct ica_pre_tokenizer_step *steps; /* owned */
    size_t n_steps;
    bool depends_on_place; /* the start of the input is treated specially: see `is_first` */
    bool is_of_bytes;      /* pieces have a character for each byte: ByteLevel */
};

/* Read `node`, which may be null. ICA_EINVALID, ICA_EUNAVAILABLE, ICA_ENOMEM. */
enum ica_status ica_pre_tokenizer_read(struct ica_pre_tokenizer *pre_tokenizer,
                                       const struct ica_json_document *reader,
                                       const json_t *node) ICA_MUST_CHECK;

void ica_pre_tokenizer_clear(struct ica_pre_tokenizer *pre_tokenizer);

/* Cut a text that is not empty; `is_first` says whether the user's text begins with it. Replaces
 * what is in `pieces`. ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_pre_tokenizer_apply(const struct ica_pre_tokenizer *pre_tokenizer,
                                        const char *text, size_t size, bool is_first,
                                        struct ica_pieces *pieces,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Undo ByteLevel: append the bytes that a token encodes, skipping characters that encode no byte.
 * Fails with ICA_ETOOLARGE or ICA_ENOMEM. */
enum ica_status ica_pre_tokenizer_undo(const char *token, size_t size, struct ica_buffer *out,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
