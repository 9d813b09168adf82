/* SPDX-License-Identifier: Apache-2.0 */
/* The details that a description may add to a name: data/concepts/attributes.tsv, which explains
 * the members. Those of one facet compete. Immutable once read. */
#ifndef ICA_DOMAIN_DESCRIPTION_WORDS_FACETS_H
#define ICA_DOMAIN_DESCRIPTION_WORDS_FACETS_H

#include "domain/description/description.h"
#include "domain/description/words/name_tree.h"

#define ICA_MAX_FACET_BRANCHES 20

struct ica_branch {
    enum { ICA_BRANCH_ALL, ICA_BRANCH_THEME, ICA_BRANCH_BELOW, ICA_BRANCH_EXACT } kind;
    uint16_t index; /* of the theme or the name */
    bool is_excluded;
};

struct ica_detail {
    char patterns[ICA_LANGUAGE_COUNT][ICA_MAX_NAME]; /* "rotten _"; "" where it is not said */
    const float *embedding; /* with its facet's noun; NULL if it takes a subject: "_ of {many}" */
    const struct ica_facet *facet;
};

struct ica_facet {
    struct ica_branch branches[ICA_MAX_FACET_BRANCHES];
    size_t n_branches;
    const struct ica_detail *details;
    size_t n_details;
    const float *embedding; /* of its bare noun */
    bool is_always_said;
    bool is_state;
    enum ica_attribute attribute; /* what it tells of an image; ICA_N_ATTRIBUTES for none */
};

/* Whether the facet's details may be said of the name, which need not be in the tree. */
bool ica_facet_suits(const struct ica_facet *facet, const struct ica_name_tree *tree,
                     uint16_t name);

#endif
