/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/description/set_subject.h"

#include <math.h>

#include "domain/description/words/facets.h"
#include "domain/description/zero_shot/name_scores.h"
#include "domain/vectors/dot.h"

/* Groups of icons, signs or toys have a mean logit of 3 to 6 for that word, and groups
 * of other images seldom more than 2. */
#define KIND_LOGIT 2.5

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

static double logit_of(const struct ica_name *name, const float *images, size_t dim, double length)
{
    return ICA_LOGIT_PER_COSINE *
           (ica_dot(images, name->embedding, dim) / length - (double)name->bias);
}

/* What each image depicts cancels out in their sum, and what kind of picture they are adds up. */
struct ica_set_subject ica_set_subject_find(const struct ica_name_tree *tree,
                                            const float *const siglip[], size_t n,
                                            struct ica_scratch *scratch)
{
    size_t dim = tree->vocabulary->dim;
    float *sum = ica_scratch_array(scratch, dim, sizeof *sum);
    float *unit = ica_scratch_array(scratch, dim, sizeof *unit);
    double n_seen = 0;
    for (size_t row = 0; row < n && unit; row++) {
        if (siglip[row] && ica_unit_length(siglip[row], dim, unit)) {
            n_seen++;
            for (size_t k = 0; k < dim; k++) {
                sum[k] += unit[k];
            }
        }
    }
    uint16_t best = ICA_NO_NAME;
    double best_logit = -HUGE_VAL;
    for (uint16_t i = 0; i < tree->n_everyday && n_seen > 0; i++) {
        const struct ica_name *name = &tree->names[i];
        double logit =
            name->embedding && name->is_sayable ? logit_of(name, sum, dim, n_seen) : -HUGE_VAL;
        best = logit > best_logit ? i : best;
        best_logit = fmax(logit, best_logit);
    }
    return best != ICA_NO_NAME && ica_depiction_of(tree, best)
               ? (struct ica_set_subject){.name = best, .has_kinds = true, .is_found = true}
               : (struct ica_set_subject){0};
}

bool ica_cluster_looks_like(const struct ica_cluster *cluster, const struct ica_name_tree *tree,
                            const float *const siglip[], uint16_t kind)
{
    size_t dim = tree->vocabulary->dim;
    double excess = 0;
    for (size_t m = 0; m < cluster->n_members; m++) {
        const float *image = siglip[cluster->members[m]];
        if (image) {
            excess += logit_of(&tree->names[kind], image, dim, sqrt(ica_dot(image, image, dim))) -
                      KIND_LOGIT;
        }
    }
    return excess > 0;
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
