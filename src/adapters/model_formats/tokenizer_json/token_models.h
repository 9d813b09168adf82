/* SPDX-License-Identifier: Apache-2.0 */
/* The models that turn a piece of text into token ids: BPE and Unigram. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_TOKENIZER_JSON_TOKEN_MODELS_H
#define ICA_ADAPTERS_MODEL_FORMATS_TOKENIZER_JSON_TOKEN_MODELS_H

#include <stddef.h>
#include <stdint.h>

#include "adapters/model_formats/tokenizer_json/token_members.h"
#include "adapters/model_formats/tokenizer_json/token_table.h"

/* ---- A bounded output list of token ids ---- */

struct ica_token_ids {
    int64_t *ids; /* borrowed; room for `max` */
    size_t n;
    size_t max;
};

static inline bool ica_token_ids_is_full(const struct ica_token_ids *ids)
{
    return ids->n == ids->max;
}

/* Append an id, unless the list is full. */
static inline void ica_token_ids_add(struct ica_token_ids *ids, uint32_t id)
{
    if (ids->n < ids->max) {
        ids->ids[ids->n++] = id;
    }
}

/* ---- Vocabulary (vocabulary.c) --------------------------------------------------------------- */

/* The vocabulary of a BPE or Unigram model: token ids, the unknown token and byte fallback tokens.
 * Thread-safe once read. */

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

/* ica_token_table_sort(), with an error that names the file. */
enum ica_status ica_token_vocabulary_sort(struct ica_token_vocabulary *vocabulary,
                                          const struct ica_json_document *reader) ICA_MUST_CHECK;

/* Turn a failure of ica_token_table_add() into an error that names the file. */
enum ica_status ica_token_vocabulary_refuse(const struct ica_json_document *reader,
                                            enum ica_status status);

/* ---- BPE (byte_pairs.c) ---------------------------------------------------------------------- */

/* Byte-pair encoding: a piece's characters are joined pair by pair, the pair that was learnt first
 * before the others. Source: R. Sennrich et al., "Neural Machine Translation of Rare Words with
 * Subword Units", 2016; unknown characters and bytes as Hugging Face's tokenizers treat them.
 * Thread-safe once read. */

#define ICA_MAX_MERGES      2000000
#define ICA_MAX_WORD_SUFFIX 32

struct ica_merge;

/* Zero-initialise; ica_byte_pairs_clear releases it. */
struct ica_byte_pairs {
    struct ica_token_vocabulary vocabulary;
    struct ica_merge *merges; /* owned; sorted by their pairs */
    size_t n_merges;
    char suffix[ICA_MAX_WORD_SUFFIX + 1]; /* end-of-word suffix */
    bool ignores_merges;                  /* skip merging if the whole piece is in the vocabulary */
};

/* Read the member "model". ICA_EINVALID, ICA_EUNAVAILABLE, ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_byte_pairs_read(struct ica_byte_pairs *model,
                                    const struct ica_json_document *reader,
                                    const json_t *node) ICA_MUST_CHECK;

void ica_byte_pairs_clear(struct ica_byte_pairs *model);

/* Append the ids of a piece, which is not empty, in O(n log n). ICA_ENOMEM. */
enum ica_status ica_byte_pairs_encode(const struct ica_byte_pairs *model, const char *piece,
                                      size_t size, struct ica_token_ids *ids,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* ---- Unigram (unigram.c) --------------------------------------------------------------------- */

/* The unigram model: splits a piece of text into the tokens with the highest total score (log
 * probability). Source: T. Kudo, "Subword Regularization", 2018. Scores are added in the order of
 * SentencePiece's EncodeOptimized, which decides ties. Thread-safe once read. */

/* Zero-initialise; ica_unigram_clear releases it. */
struct ica_unigram {
    struct ica_token_vocabulary vocabulary;
    double *scores; /* owned; indexed by token id */
    double min_score;
};

/* Read the member "model". ICA_EINVALID, ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_unigram_read(struct ica_unigram *model, const struct ica_json_document *reader,
                                 const json_t *node) ICA_MUST_CHECK;

void ica_unigram_clear(struct ica_unigram *model);

/* Append the ids of a piece, which is not empty, in O(n) times the longest token. ICA_ENOMEM. */
enum ica_status ica_unigram_encode(const struct ica_unigram *model, const char *piece, size_t size,
                                   struct ica_token_ids *ids, struct ica_error *err) ICA_MUST_CHECK;

#endif
