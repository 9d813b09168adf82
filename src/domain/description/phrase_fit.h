/* SPDX-License-Identifier: Apache-2.0 */
/* Whether a phrase describes a group better than its words so far, and better than it describes the
 * group's namesakes. Details and captions are judged this way, by SigLIP's embeddings. */
#ifndef ICA_DOMAIN_DESCRIPTION_PHRASE_FIT_H
#define ICA_DOMAIN_DESCRIPTION_PHRASE_FIT_H

#include "domain/description/naming.h"

#define ICA_MAX_JUDGED_PHRASES 9 /* for one group at a time */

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
};

#define ICA_DETAIL_FEATURES 5

struct ica_phrase_fit {
    struct ica_draft draft;
    const struct ica_detail *detail; /* NULL for a narrower name or a caption */
    const float *embedding;          /* of its phrase; NULL if none is shipped */
    const float *bare;               /* of the words that it would replace */
    double lead;                     /* over the other details of its facet, in logits */
    bool is_encoded;                 /* the embeddings are those of this very noun's phrases */
    /* From ica_phrase_weigh(): */
    double features[ICA_DETAIL_FEATURES];
    double contrast; /* how much less its namesakes gain, in logits */
    double share;    /* of the members that it fits better */
    double chance;
    double worth; /* 0 if it must not be said */
};

/* How well a text fits images, in logits. */
double ica_phrase_logit(const struct ica_group_view *view, const float *images, const float *text);

/* The chance that a phrase needs to be said. */
double ica_phrase_min_chance(const struct ica_group_view *view);

/* These need both embeddings of the fit. The first fills its features and contrast, and returns the
 * chance that they give, for encoded phrases or for shipped embeddings. The second takes its chance
 * and fills its share and worth. The third does both. */
double ica_phrase_measure(const struct ica_group_view *view, struct ica_phrase_fit *fit,
                          bool is_encoded);
void ica_phrase_decide(const struct ica_group_view *view, struct ica_phrase_fit *fit);
void ica_phrase_weigh(const struct ica_group_view *view, struct ica_phrase_fit *fit);

/* Whether the phrase with this embedding fits the group better than each of its names. */
bool ica_phrase_beats_names(const struct ica_group_view *view, const float *embedding);

/* What follows the colour that a detail's English pattern begins with, or NULL. */
const char *ica_detail_after_colour(const struct ica_name_tree *tree,
                                    const struct ica_detail *detail, size_t colour);

/* ---- The judge, which looks at groups and encodes their phrases ---- */

struct ica_phrase_judge {
    const struct ica_naming *naming;
    struct ica_group_view view; /* of the current group */
    struct ica_phrases phrases; /* those encoded so far */
    float *vectors;             /* a row for each */
    bool has_failed;            /* the text encoder */
};

/* Whether a judge can be made for this input, and whether it would also have a text encoder. */
bool ica_phrase_judge_has_embeddings(const struct ica_naming_input *input);
bool ica_phrase_judge_can_encode(const struct ica_naming_input *input);

/* It may encode `max_phrases` in all. Its arrays belong to the naming's scratch, which may fail. */
struct ica_phrase_judge ica_phrase_judge_new(struct ica_naming *naming, size_t max_phrases);

/* Make the view that of this group by itself. False if SigLIP has seen none of it. */
bool ica_phrase_judge_look_at(struct ica_phrase_judge *self, const struct ica_named_group *group);

/* Weigh `n` fits by their own phrases. texts[n] is the group's words so far. Once the text encoder
 * has failed, the fits stay as they are. ICA_ENOMEM. */
enum ica_status ica_phrase_judge_encode(struct ica_phrase_judge *self, struct ica_phrase_fit fits[],
                                        const char *const texts[], size_t n,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* `self` may be all zero. */
void ica_phrase_judge_clear(struct ica_phrase_judge *self);

#endif
