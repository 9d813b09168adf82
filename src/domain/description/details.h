/* SPDX-License-Identifier: Apache-2.0 */
/* Adds to the names of sibling groups what sets each apart: "rotten apples", "duck memes". */
#ifndef ICA_DOMAIN_DESCRIPTION_DETAILS_H
#define ICA_DOMAIN_DESCRIPTION_DETAILS_H

#include "domain/description/phrase_fit.h"

/* The groups that have one text; it may be a single group. */
struct ica_namesakes {
    const size_t *groups;
    size_t n;
    size_t n_images;
};

struct ica_detailer {
    struct ica_phrase_judge judge; /* to be cleared */
    size_t budget;                 /* of phrases to encode; 0 without a text encoder */
    float *sum;                    /* of the namesakes' means */
    size_t n_done;
};

/* Its arrays belong to the naming's scratch, which may fail. The input must allow a judge. */
struct ica_detailer ica_detailer_new(struct ica_naming *naming);

/* Try one more detail for each of the groups that SigLIP has seen. If the text encoder fails, this
 * goes on without it. ICA_ECANCELLED, ICA_ENOMEM. */
enum ica_status ica_details_add(struct ica_detailer *self, struct ica_namesakes same,
                                struct ica_error *err) ICA_MUST_CHECK;

/* The detail that best tells this attribute of the group in view, judged by shipped embeddings;
 * NULL if none is sure. Its draft must have room for one more. */
const struct ica_detail *ica_detail_find(struct ica_group_view *view, enum ica_attribute attribute);

#endif
