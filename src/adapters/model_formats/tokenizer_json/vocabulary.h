/* SPDX-License-Identifier: Apache-2.0 */
/* The vocabulary of a BPE or Unigram model: token ids, the unknown token and byte fallback tokens.
 * Thread-safe once read. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_TOKENIZER_JSON_VOCABULARY_H
#define ICA_ADAPTERS_MODEL_FORMATS_TOKENIZER_JSON_VOCABULARY_H

#include "adapters/model_formats/tokenizer_json/token_ids.h"
#include "adapters/model_formats/tokenizer_json/token_members.h"
#include "adapters/model_formats/tokenizer_json/token_table.h"

struct ica_token_vocabulary {
    struct ica_token_table table;
    bool has_unknown;
    uint32_t unknown;
    bool fuses_unknown;  /* consecutive unknown tokens become one */
    bool has_bytes[256]; /* which bytes have a token, if the model falls back to them */
    uint32_t byte_tokens[256];
};

/* Look for the tokens <0x00> to <0xFF>, if the member "byte_fallback" says so. ICA_EINVALID. */
enum ica_status ica_token_vocabulary_read_bytes(struct ica_token_vocabulary *vocabulary,
                                                const struct ica_json_document *reader,
                                                const json_t *model) ICA_MUST_CHECK;

/* Whether each of these bytes has a token. */
bool ica_token_vocabulary_has_bytes(const struct ica_token_vocabulary *vocabulary, const char *text,
                                    size_t size);

/* Turn a failure of ica_token_table_add() into an error that names the file. */
enum ica_status ica_token_vocabulary_refuse(const struct ica_json_document *reader,
                                            enum ica_status status);

#endif
