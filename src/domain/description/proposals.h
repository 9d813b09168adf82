/* SPDX-License-Identifier: Apache-2.0 */
/* Phrases that might describe a group better than its words so far, and the chance that they do. */
#ifndef ICA_DOMAIN_DESCRIPTION_PROPOSALS_H
#define ICA_DOMAIN_DESCRIPTION_PROPOSALS_H

#include "domain/description/details.h"

#define ICA_MAX_PROPOSALS 9

/* A group among its namesakes. Everything is borrowed, and the embeddings are SigLIP's. */
struct ica_group_view {
    const struct ica_name_tree *tree;
    enum ica_language language;
    const struct ica_named_group *group;
    char words[ICA_MAX_DESCRIPTION]; /* its English text so far */
    float **members;                 /* of unit length */
    size_t n_members;
    float *mean;
    float *others; /* the mean of its namesakes' means; without any, its own */
    bool has_namesakes;
    bool can_encode;
};

#define ICA_DETAIL_FEATURES 5

struct ica_proposal {
    struct ica_draft draft;
    const struct ica_detail *detail; /* NULL for a narrower name or a caption */
    const float *embedding;          /* of its phrase; NULL if none is shipped */
    const float *bare;               /* of the words that it would replace */
    double lead;                     /* over the other details of its facet, in logits */
    bool is_encoded;                 /* the embeddings are those of this very noun's phrases */
    /* From ica_proposal_weigh(): */
    double features[ICA_DETAIL_FEATURES];
    double contrast; /* how much less its namesakes gain, in logits */
    double share;    /* of the members that it fits better */
    double chance;
    double worth; /* 0 if it must not be said */
};

/* The details that are worth encoding, weighed by their shipped embeddings. */
size_t ica_details_propose(const struct ica_group_view *view,
                           struct ica_proposal out[ICA_MAX_PROPOSALS]);

/* The group's true names below its own, weighed. They need no text encoder. */
size_t ica_narrower_names_propose(const struct ica_group_view *view,
                                  struct ica_proposal out[ICA_MAX_CANDIDATES]);

/* The proposal must have both embeddings. */
void ica_proposal_weigh(const struct ica_group_view *view, struct ica_proposal *proposal);

#endif
