/* SPDX-License-Identifier: Apache-2.0 */
/* Splits a search text into terms of the vocabulary, and finds out its language. */
#ifndef ICA_DOMAIN_SEARCH_PARSED_QUERY_H
#define ICA_DOMAIN_SEARCH_PARSED_QUERY_H

#include <stddef.h>
#include <stdint.h>

#include "base/buffer.h"
#include "domain/description/words/vocabulary.h"
#include "domain/search/term_index.h"

/* ---- Parsing ---- */

/* Further words are ignored, so that each term has a bit in a uint32_t. */
#define ICA_MAX_QUERY_WORDS 32

#define ICA_MAX_QUERY_PHRASE 256 /* bytes with the final 0; further words are ignored */

struct ica_query_term {
    const char *typed; /* points into the text */
    size_t typed_size;
    char folded[ICA_MAX_TERM_BYTES];
    /* What the text in an image must have: the term, or the whole amount, code, quotation or
     * excluded phrase that it is in. `phrase` is folded, and `written` is as typed. */
    char phrase[ICA_MAX_QUERY_PHRASE];
    char written[ICA_MAX_QUERY_PHRASE];
    bool may_be_start; /* a longer word in an image matches too */
    bool is_quoted;
    uint32_t entry;   /* ICA_NO_TERM: an unknown word */
    uint32_t setting; /* the term read as a setting ("on the beach"), or ICA_NO_TERM */
    bool is_modifier;
    bool is_corrected;      /* an unknown word, taken for a typo of `entry` */
    bool is_excluded;       /* "without people", "-people" */
    bool extends_exclusion; /* it and the previous term exclude only together: -"red team" */
    bool is_alternative;    /* ORed with the previous term: "cats or dogs" */
    bool is_adjacent;       /* follows the previous term with no stop word between them */
    bool is_foreign;        /* found in another language than the query's */
};

struct ica_parsed_query {
    enum ica_language language;
    bool has_only_stop_words; /* the stop words then serve as terms */
    size_t n_terms;           /* 0 only if the text has no letters or digits */
    struct ica_query_term terms[ICA_MAX_QUERY_WORDS];
};

/* The longest phrases win; plurals and diminutives are reduced. The language is the one that
 * explains most words; among equals `preferred`, then English, Portuguese, Spanish. Stop words give
 * no terms, unless the text has nothing else. An unknown word in lower case that is one edit from
 * exactly one known word is corrected. In a quotation, "no" and "or" are mere stop words. */
void ica_query_parse(struct ica_parsed_query *out, const struct ica_term_index *index,
                     const char *text, enum ica_language preferred);

/* A bit for each term that is excluded, or for each that is not. */
uint32_t ica_query_terms(const struct ica_parsed_query *query, bool excluded);

/* Whether the wanted terms are several, and any one of them is enough: "cats or dogs", but not
 * "cats or dogs in the snow". */
bool ica_query_is_choice(const struct ica_parsed_query *query);

/* ---- Settings of a scene ----
 * Reads "dog beach" as "dog on the beach". As a name, "beach" would have to be the main subject. */

/* Find the wanted terms that are the object of a setting or time, where the query requires another
 * name too. A known term gets that modifier as its `setting` and keeps its entry, because "table
 * and chairs" are not on a table. An unknown word becomes the modifier. */
void ica_query_find_settings(struct ica_parsed_query *query, const struct ica_term_index *index,
                             const struct ica_vocabulary *vocabulary);

/* ---- A parsed query as an English phrase for a text encoder ---- */

/* Append the terms in English word order: "cachorro preto na praia" gives "black dog on the beach".
 * Unknown words stay as typed. Excluded terms are left out, because text encoders overlook
 * "without". Passes on the buffer's errors. */
enum ica_status ica_query_write_english(const struct ica_parsed_query *query,
                                        const struct ica_vocabulary *vocabulary,
                                        struct ica_buffer *out,
                                        struct ica_error *err) ICA_MUST_CHECK;

#endif
