/* SPDX-License-Identifier: Apache-2.0 */
/* "added_tokens" of a tokenizer.json: tokens that are matched literally, either before or after
 * normalisation. Thread-safe once read. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_TOKENIZER_JSON_ADDED_TOKENS_H
#define ICA_ADAPTERS_MODEL_FORMATS_TOKENIZER_JSON_ADDED_TOKENS_H

#include "adapters/model_formats/tokenizer_json/normaliser.h"
#include "adapters/model_formats/tokenizer_json/token_table.h"

#define ICA_MAX_ADDED_TOKENS 65536

struct ica_added_token {
    uint32_t id;
    bool strips_left; /* the token absorbs preceding white space */
    bool strips_right;
};

/* Tokens that are matched in one pass; the table's ids are indices into `tokens`. */
struct ica_added_tokens {
    struct ica_token_table table;
    struct ica_added_token *tokens; /* owned */
    size_t capacity;
};

/* A part of a text: a token, or what is between two. */
struct ica_text_part {
    size_t start;
    size_t end;
    bool is_token;
    uint32_t id;
};

/* Read the list `node`, which may be absent, into tokens matched in the raw text (`plain`) and in
 * the normalised text. Both start zeroed; ica_added_tokens_clear() releases them. `known` is the
 * model's vocabulary. Fails with ICA_EINVALID, ICA_EUNAVAILABLE, ICA_ETOOLARGE or ICA_ENOMEM. */
enum ica_status ica_added_tokens_read(struct ica_added_tokens *plain,
                                      struct ica_added_tokens *normalised,
                                      const struct ica_json_document *reader, const json_t *node,
                                      const struct ica_normaliser *normaliser,
                                      const struct ica_token_table *known) ICA_MUST_CHECK;

void ica_added_tokens_clear(struct ica_added_tokens *added);

/* Find the id of the added token with this text in the list `node`. */
bool ica_added_tokens_id(const json_t *node, const char *content, uint32_t *id);

/* Split the text from `from` < size at the leftmost longest token. Sets parts[0], and parts[1] if
 * parts[0] is plain text followed by a token; neither is empty. Returns the number of parts.
 * Continue from the end of the last part. */
size_t ica_added_tokens_next(const struct ica_added_tokens *added, const char *text, size_t size,
                             size_t from, struct ica_text_part parts[2]);

#endif
