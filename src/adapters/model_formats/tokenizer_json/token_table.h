/* SPDX-License-Identifier: Apache-2.0 */
/* Tokens sorted by their text, for finding a token's id, and all tokens that are prefixes of a
 * text. Constant and thread-safe once sorted. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_TOKENIZER_JSON_TOKEN_TABLE_H
#define ICA_ADAPTERS_MODEL_FORMATS_TOKENIZER_JSON_TOKEN_TABLE_H

#include "base/buffer.h"

#define ICA_MAX_TOKENS     1000000
#define ICA_MAX_TOKEN_SIZE 512 /* bytes per token */

struct ica_token_entry {
    size_t start; /* offset in the table's `text` */
    uint32_t size;
    uint32_t id;
};

/* Zero-initialise; ica_token_table_clear releases it. */
struct ica_token_table {
    struct ica_buffer text;          /* all tokens one after the other */
    struct ica_token_entry *entries; /* owned */
    size_t n;
    size_t capacity;
};

void ica_token_table_clear(struct ica_token_table *table);

/* Add a token. Fails with ICA_ETOOLARGE or ICA_ENOMEM; messages name no file. */
enum ica_status ica_token_table_add(struct ica_token_table *table, const char *text, size_t size,
                                    uint32_t id, struct ica_error *err) ICA_MUST_CHECK;

/* The entry of this text, or NULL. */
const struct ica_token_entry *ica_token_table_find(const struct ica_token_table *table,
                                                   const char *text, size_t size);

/* Call this after the last token is added, and before any is looked for. Fails with ICA_EINVALID if
 * one is there twice. */
enum ica_status ica_token_table_sort(struct ica_token_table *table,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Iterates over the tokens that are prefixes of a text, shortest first. */
struct ica_token_walk {
    const struct ica_token_table *table;
    const char *text;
    size_t size;
    size_t depth;
    size_t low; /* entries[low, high) match the first `depth` bytes of the text */
    size_t high;
};

struct ica_token_walk ica_token_walk_begin(const struct ica_token_table *table, const char *text,
                                           size_t size);

/* The next token, or NULL after the last. */
const struct ica_token_entry *ica_token_walk_next(struct ica_token_walk *walk);

#endif
