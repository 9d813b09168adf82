/* SPDX-License-Identifier: Apache-2.0 */
/* The log-odds that an image shows one term, from its SigLIP embedding or, through the projection,
 * from the default model's.
 *
 * A plain cosine says little: some images are close to every text, and a dog is close to "cat". So
 * the term competes with the vocabulary's mean and with its nearest rivals, and is helped by its
 * narrower names and by the default model's class scores. Two logistic regressions weigh all this,
 * one for real and one for projected embeddings, which puts both on one scale. */
#ifndef ICA_DOMAIN_SEARCH_TERM_EVIDENCE_H
#define ICA_DOMAIN_SEARCH_TERM_EVIDENCE_H

#include "base/scratch.h"
#include "domain/description/words/vocabulary.h"
#include "domain/search/term_index.h"

#define ICA_MAX_NARROWER 96
#define ICA_MAX_RIVALS   64
#define ICA_MAX_PROBES   (2 + ICA_MAX_NARROWER + ICA_MAX_RIVALS)

enum ica_embedding_space {
    ICA_SPACE_SIGLIP,
    ICA_SPACE_DEFAULT_MODEL,
    ICA_SPACE_COUNT,
};

/* What the terms of one query share. */
struct ica_evidence_source {
    const struct ica_vocabulary *vocabulary; /* borrowed, as are the next three */
    const struct ica_term_index *index;
    /* The default model's classes, numbered in this order; both may be NULL. */
    const struct ica_weight_rows *imagenet;
    const struct ica_weight_rows *everyday;
    bool projects; /* the default model's embeddings are to be scored */
    /* Set by ica_evidence_source_init(): */
    struct ica_scratch memory; /* arena for this struct and all evidence made from it */
    float *mean;               /* mean embedding of all names */
    const float **columns;     /* columns of the projection matrix */
};

/* A linear function of an image's unit embedding, such as its cosine with a text. */
struct ica_probe {
    const float *weights;
    double offset;
};

struct ica_term_evidence {
    const struct ica_evidence_source *source;
    /* In order: the term, the mean, the narrower names, the rivals. */
    struct ica_probe probes[ICA_SPACE_COUNT][ICA_MAX_PROBES];
    bool is_sentence; /* it has no narrower names and no rivals */
    size_t n_narrower;
    size_t n_rivals;
    double bias;               /* how much more generic it is than other entries of its kind */
    struct ica_probe *classes; /* log-odds of the classes that equal the term or are narrower */
    size_t n_classes;
};

size_t ica_evidence_dim(const struct ica_evidence_source *source, enum ica_embedding_space space);

/* This and the next function set `source->memory.failed` when out of memory; the caller clears that
 * memory. */
void ica_evidence_source_init(struct ica_evidence_source *source);

/* For an entry of the vocabulary, or with ICA_NO_TERM for the unit embedding `sentence`, which is
 * borrowed. `related` flags the entries that must not be rivals. */
void ica_term_evidence_init(struct ica_term_evidence *out, struct ica_evidence_source *source,
                            uint32_t entry, const float *sentence, const bool related[]);

/* Per-image values that all terms share. */
struct ica_weighed_image {
    enum ica_embedding_space space;
    const float *embedding; /* borrowed */
    double length;
    double all_classes; /* sum of all classes' odds, with ImageNet's together counting 1 */
};

struct ica_weighed_image ica_evidence_image(const struct ica_evidence_source *source,
                                            enum ica_embedding_space space, const float *embedding);

/* The embedding's norm, `image->length`, must be above 0. */
double ica_term_evidence_odds(const struct ica_term_evidence *evidence,
                              const struct ica_weighed_image *image);

/* Add the direction in which the log-odds grow, times `weight`, to `sum`. */
void ica_term_evidence_add_direction(const struct ica_term_evidence *evidence,
                                     enum ica_embedding_space space, double weight, float *sum);

#endif
