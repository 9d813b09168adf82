/* SPDX-License-Identifier: Apache-2.0 */
/* Finds a query's terms, their synonyms and narrower names in labels: paths, captions, keywords and
 * group names. Folded text has its case and accents removed. */
#include "domain/search/label_matcher.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/order.h"
#include "domain/search/folded_text.h"

struct ica_spelling {
    const char *phrase; /* folded */
    uint32_t term_bit;
};

static enum ica_status add(struct ica_label_matcher *matcher, const char *phrase, size_t term,
                           struct ica_error *err)
{
    if (!ICA_RESERVE(matcher->spellings, matcher->capacity, matcher->n + 1)) {
        return ica_error_nomem(err, "a search");
    }
    matcher->spellings[matcher->n++] = (struct ica_spelling){phrase, UINT32_C(1) << term};
    return ICA_OK;
}

static enum ica_status add_known(struct ica_label_matcher *matcher,
                                 const struct ica_parsed_query *query, size_t term,
                                 const struct ica_term_index *index, size_t n_entries,
                                 struct ica_error *err)
{
    uint32_t entry = query->terms[term].entry;
    bool *is_narrower = ica_array_new(n_entries, sizeof *is_narrower);
    if (!is_narrower) {
        return ica_error_nomem(err, "a search");
    }
    is_narrower[entry] = true;
    ica_term_index_mark_narrower(index, is_narrower);
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < index->n_terms && !status; i++) {
        const struct ica_term *known = &index->terms[i];
        const struct ica_term_meaning *meaning = &known->meaning;
        bool is_query_language =
            meaning->language == ICA_LANGUAGE_EN || meaning->language == query->language;
        if (is_query_language && meaning->entry != ICA_NO_TERM && is_narrower[meaning->entry] &&
            (meaning->entry == entry || meaning->rank == ICA_TERM_MAIN)) {
            /* "on the beach" is to match a folder called "beach". */
            bool is_modifier = meaning->role == ICA_TERM_MODIFIER;
            status = add(matcher, is_modifier ? ica_term_index_object(index, known) : known->phrase,
                         term, err);
        }
    }
    free(is_narrower);
    return status;
}

static int compare_spellings(const void *a, const void *b)
{
    return strcmp(((const struct ica_spelling *)a)->phrase,
                  ((const struct ica_spelling *)b)->phrase);
}

enum ica_status ica_label_matcher_init(struct ica_label_matcher *out,
                                       const struct ica_parsed_query *query,
                                       const struct ica_term_index *index, size_t n_entries,
                                       struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < query->n_terms && !status; i++) {
        const struct ica_query_term *term = &query->terms[i];
        bool is_in_phrase = term->is_excluded && strcmp(term->phrase, term->folded) != 0;
        status = add(out, is_in_phrase ? term->phrase : term->folded, i, err);
        out->has_unspaced |= ica_text_is_unspaced(term->folded);
        if (!status && !is_in_phrase && term->entry != ICA_NO_TERM) {
            status = add_known(out, query, i, index, n_entries, err);
        }
    }
    if (out->n > 0) {
        qsort(out->spellings, out->n, sizeof *out->spellings, compare_spellings);
    }
    return status;
}

/* The terms whose spelling `text` begins with. Its first word has `size` bytes. */
static uint32_t find_at(const struct ica_label_matcher *matcher, const char *text, size_t size)
{
    size_t first = 0;
    ICA_LOWER_BOUND(first, matcher->n, k, strncmp(matcher->spellings[k].phrase, text, size) < 0);
    uint32_t found = 0;
    for (; first < matcher->n && strncmp(matcher->spellings[first].phrase, text, size) == 0;
         first++) {
        const struct ica_spelling *spelling = &matcher->spellings[first];
        size_t length = strlen(spelling->phrase);
        if (strncmp(spelling->phrase, text, length) == 0 &&
            (!text[length] || text[length] == ' ')) {
            found |= spelling->term_bit;
        }
    }
    return found;
}

uint32_t ica_label_matcher_find(const struct ica_label_matcher *matcher, const char *folded)
{
    uint32_t found = 0;
    size_t length = strlen(folded);
    for (size_t i = 0; i < matcher->n && matcher->has_unspaced; i++) {
        const struct ica_spelling *spelling = &matcher->spellings[i];
        if (ica_text_is_unspaced(spelling->phrase) && strstr(folded, spelling->phrase)) {
            found |= spelling->term_bit;
        }
    }
    for (size_t at = 0, size = 0; at < length; at += size + 1) {
        size = strcspn(folded + at, " ");
        found |= find_at(matcher, folded + at, size);
    }
    return found;
}

void ica_label_matcher_clear(struct ica_label_matcher *matcher)
{
    free(matcher->spellings);
    *matcher = (struct ica_label_matcher){0};
}
