/* SPDX-License-Identifier: Apache-2.0 */
/* Zero-shot classification of single images: the names that each one matches best. Groups are found
 * from these short lists alone. */
#ifndef ICA_DOMAIN_DESCRIPTION_ZERO_SHOT_NAME_SCORES_H
#define ICA_DOMAIN_DESCRIPTION_ZERO_SHOT_NAME_SCORES_H

#include "base/error.h"
#include "base/parallel.h"
#include "base/scratch.h"
#include "domain/description/words/name_tree.h"
#include "domain/features.h"

#define ICA_MAX_SCORED_NAMES 40
#define ICA_MAX_PREFERRED    5
#define ICA_LOGIT_PER_COSINE 100.0 /* about SigLIP's own scale */

/* The user's own vocabulary. */
struct ica_preferred_names {
    size_t n; /* at most INT16_MAX */
    const char *const *texts;
    const float *embeddings; /* SigLIP's, one unit row per text */
};

/* A bit for each enum ica_colour_term. */
struct ica_subject_colours {
    uint16_t clear;     /* at most one */
    uint16_t plausible; /* this, and the colours that come close: navy passes for black or blue */
    bool is_doubtful;   /* the clear one leads too little to be said of this image alone */
};

struct ica_name_scores {
    uint16_t names[ICA_MAX_SCORED_NAMES];
    /* each name's share of the evidence; they sum to at most 1 */
    float shares[ICA_MAX_SCORED_NAMES];
    /* the best of the user's names, which never decide an image's group */
    struct ica_preferred_share {
        uint16_t name;
        float share;
    } preferred[ICA_MAX_PREFERRED];
    struct ica_subject_colours colours;
    float mean_logit;  /* over all names */
    float clothing;    /* the share of garments, before a person ruled them out */
    float people_odds; /* the log-odds of the classifier of people; 0 for garments */
    uint16_t n;        /* 0 for a blank image, or if nothing is known */
    bool is_estimate;  /* based on an estimated SigLIP embedding */
    bool shows_person; /* a person is the subject, so names of things are excluded */
};

/* Everything is borrowed, and has one entry per row of `features`. */
struct ica_scoring {
    const struct ica_name_tree *tree;
    const struct ica_features *features;
    const struct ica_weight_rows *projection; /* NULL if there is none for the features' model */
    const float *const *siglip;               /* an image's SigLIP embedding, or NULL */
    const struct ica_capture *captures;       /* for names with a season or a place */
    const struct ica_colour_shares *colours;
    struct ica_preferred_names preferred;
    bool skips_specific_names; /* for images; a group's mean is always scored against them */
};

/* Other work that needs the images' SigLIP embeddings or their estimates. `read` gets a block of at
 * most ICA_ESTIMATE_BLOCK rows once it is scored, and is called from several threads at once.
 * Real embeddings are lightly smoothed (estimator.h). When out of memory it lets `scratch` fail. */
struct ica_embedding_reader {
    void (*read)(void *context, size_t first, size_t n, const float embeddings[],
                 struct ica_scratch *scratch);
    void *context;
};

/* The one pass over all images. It fills out[row] for every row and feeds `reader`; either may be
 * NULL. The scores do not depend on the order of the rows. ICA_ECANCELLED, ICA_ENOMEM. */
enum ica_status ica_name_scores_compute(const struct ica_scoring *scoring,
                                        const struct ica_embedding_reader *reader,
                                        struct ica_work work, struct ica_name_scores out[],
                                        struct ica_error *err) ICA_MUST_CHECK;

/* The scores of a row by its classes and colours alone, for a model that SigLIP's embeddings cannot
 * be estimated from. */
struct ica_name_scores ica_name_scores_of_classes(const struct ica_scoring *scoring, size_t row);

/* The colour of an image's subject (subject_colours.c). `siglip` may be NULL. */
struct ica_subject_colours ica_subject_colours_find(const struct ica_name_tree *tree,
                                                    const float *siglip,
                                                    const struct ica_colour_shares *pixels);

/* ---- The steps that a group's mean embedding takes too (group_scores.h) ---- */

struct ica_name_list {
    uint16_t *names; /* ascending */
    size_t n;
};

/* What scoring needs of a tree's first `n` names, in columns: the names themselves are too large to
 * be read for every image. */
struct ica_name_columns {
    const struct ica_name_tree *tree;
    size_t n;
    const float **embeddings; /* zeros for a name without one */
    float *biases;            /* infinite for such a name */
    uint16_t *themes;
    struct ica_name_list penalised, breeds, wild_animals, persons, people_themes;
};

struct ica_name_columns ica_name_columns_new(const struct ica_name_tree *tree, size_t n,
                                             struct ica_scratch *scratch);

/* What a name's logit loses by its condition, and gains by the log-odds of people. */
double ica_name_penalty(const struct ica_name *name, enum ica_confirmation verdict);
double ica_people_prior(const struct ica_name_tree *tree, const struct ica_name *name, double odds);

/* Rule out all breeds but the best. */
void ica_keep_best_breed(const struct ica_name_columns *columns, double logits[]);

/* List the best of the first `n` names, with shares that sum to at most `weight`. */
void ica_list_best_names(const struct ica_name_tree *tree, const double logits[], size_t n,
                         double weight, struct ica_name_scores *out);

/* ---- Reading scores ---- */

#define ICA_NAME_VECTOR_DIM 256

/* Add to `vector` the roots of the image's shares, times `weight`, by feature hashing. The dot
 * product of two images is then about the overlap of their shares (Bhattacharyya coefficient). */
void ica_name_scores_hash(const struct ica_name_scores *scores, float weight,
                          float vector[ICA_NAME_VECTOR_DIM]);

/* A sparse vector: for each name, the shares of all names that imply it. */
struct ica_support {
    float *of;       /* per name of the tree */
    uint16_t *names; /* the names with a non-zero value */
    size_t n;
};

/* All zero, with its memory from `scratch`. */
struct ica_support ica_support_new(const struct ica_name_tree *tree, struct ica_scratch *scratch);

void ica_support_reset(struct ica_support *support);

/* `amount` is positive. */
void ica_support_add(struct ica_support *support, uint16_t name, float amount);

/* Replace the support with that of one image. */
void ica_support_of_image(struct ica_support *support, const struct ica_name_tree *tree,
                          const struct ica_name_scores *scores);

/* The share of the image's best name. */
float ica_best_share(const struct ica_name_scores *scores);

#endif
