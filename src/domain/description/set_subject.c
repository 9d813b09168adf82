/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/description/set_subject.h"

#include "domain/description/words/facets.h"

/* The noun of a phrase is its last in English, "coffee leaves", and else its first, "folhas de
 * café". */
struct ica_set_subject ica_set_subject_read(const struct ica_name_tree *tree,
                                            const struct ica_term_index *terms, const char *words,
                                            enum ica_language language)
{
    struct ica_parsed_query phrase;
    ica_query_parse(&phrase, terms, words, language);
    struct ica_set_subject subject = {.words = words, .name = ICA_NO_NAME};
    if (phrase.n_terms > 0) {
        const struct ica_query_term *noun =
            &phrase.terms[language == ICA_LANGUAGE_EN ? phrase.n_terms - 1 : 0];
        if (noun->entry < tree->vocabulary->n_names && !noun->is_corrected) {
            subject.name = (uint16_t)noun->entry;
            subject.has_kinds = phrase.n_terms == 1;
        }
    }
    return subject;
}

const struct ica_detail *ica_depiction_of(const struct ica_name_tree *tree, uint16_t name)
{
    for (const struct ica_facet *facet = tree->facets; facet < tree->facets + tree->n_facets;
         facet++) {
        if (facet->n_details > 0 && *facet->details->patterns[ICA_LANGUAGE_EN] == '{' &&
            ica_facet_suits(facet, tree, name)) {
            return facet->details;
        }
    }
    return NULL;
}
