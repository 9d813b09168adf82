/* SPDX-License-Identifier: Apache-2.0 */
/* Finds a query's terms in labels: paths, captions, keywords and names of groups. */
#ifndef ICA_DOMAIN_SEARCH_LABEL_MATCHER_H
#define ICA_DOMAIN_SEARCH_LABEL_MATCHER_H

#include "domain/search/parsed_query.h"

struct ica_spelling;

/* Starts all zero. */
struct ica_label_matcher {
    struct ica_spelling *spellings; /* owned; sorted */
    size_t n;
    size_t capacity;
    bool has_unspaced;
};

/* A term is spelt as it was typed, as any of its synonyms, or as a narrower name, in English or in
 * the query's language. `index`, which has `n_entries` entries, and `query` are borrowed until the
 * caller clears `out`, which it must do even after a failure. Fails with ICA_ENOMEM. */
enum ica_status ica_label_matcher_init(struct ica_label_matcher *out,
                                       const struct ica_parsed_query *query,
                                       const struct ica_term_index *index, size_t n_entries,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Bit i is set if term i occurs in the folded label: as whole words, or anywhere in a script
 * without spaces. */
uint32_t ica_label_matcher_find(const struct ica_label_matcher *matcher, const char *folded);

void ica_label_matcher_clear(struct ica_label_matcher *matcher);

#endif
