/* SPDX-License-Identifier: Apache-2.0 */
/* What all images of a set show or are, which every name must then fit. */
#ifndef ICA_DOMAIN_DESCRIPTION_SET_SUBJECT_H
#define ICA_DOMAIN_DESCRIPTION_SET_SUBJECT_H

#include "base/scratch.h"
#include "domain/clustering/clustering.h"
#include "domain/description/words/name_tree.h"
#include "domain/search/parsed_query.h"

struct ica_detail;

/* All zero if there is none. */
struct ica_set_subject {
    const char *words; /* the user's, to be said in place of the name */
    uint16_t name;     /* its noun in the tree, or ICA_NO_NAME */
    bool has_kinds;    /* it is just that noun, so the names below it fit too: "dogs" */
    bool is_found;     /* the images suggest it, so it holds only for groups that look like it */
};

/* The subject that the user has typed. `words` is borrowed. */
struct ica_set_subject ica_set_subject_read(const struct ica_name_tree *tree,
                                            const struct ica_term_index *terms, const char *words,
                                            enum ica_language language);

/* The kind of picture that a set consists of, such as icons; else all zero. `siglip` has an
 * embedding or NULL for each of the `n` images. `scratch` may fail. */
struct ica_set_subject ica_set_subject_find(const struct ica_name_tree *tree,
                                            const float *const siglip[], size_t n,
                                            struct ica_scratch *scratch);

/* Whether the members are pictures of that kind. */
bool ica_cluster_looks_like(const struct ica_cluster *cluster, const struct ica_name_tree *tree,
                            const float *const siglip[], uint16_t kind);

/* For a kind of picture, the detail that puts what it depicts before it: "calendar icons". Else
 * NULL. */
const struct ica_detail *ica_depiction_of(const struct ica_name_tree *tree, uint16_t name);

#endif
