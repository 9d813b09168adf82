/* SPDX-License-Identifier: Apache-2.0 */
/* Few-shot classification: learns classes from example images, and sorts new images into them or
 * into none. No result depends on the order of the images. */
#ifndef ICA_DOMAIN_AGREEMENT_CLASSIFIER_H
#define ICA_DOMAIN_AGREEMENT_CLASSIFIER_H

#include <stdint.h>

#include "base/error.h"
#include "base/parallel.h"
#include "base/scratch.h"
#include "domain/features.h"

#define ICA_NONE_OF_THESE (-1)

struct ica_weight_rows;

/* Everything is borrowed. */
struct ica_classifier_images {
    const struct ica_features *features;
    const float *const *siglip; /* per row; a row without one is no example, and fits no class */
    size_t siglip_dim;          /* 0 to use `features` alone */
    /* The metric of the last embedding that is used (struct ica_model), or NULL. */
    const struct ica_weight_rows *metric;
};

/* An image's vector is its two embeddings, joined and of unit length. */
struct ica_learnt_class {
    float *weights; /* the class's score is their product with the vector, plus the bias */
    float *mean;    /* the mean vector of its examples */
    float bias;
    float reach; /* the largest squared distance from the mean at which an image can fit */
};

struct ica_classifier {
    struct ica_learnt_class *classes;
    size_t n_classes;
    size_t dim; /* the length of both embeddings together */
};

/* Write an image's vector of `dim` + `siglip_dim` numbers. */
void ica_classifier_join(const float embedding[], size_t dim, const float siglip[],
                         size_t siglip_dim, float out[]);

/* Learning, applying and revising fail with ICA_ECANCELLED or ICA_ENOMEM, and take O(n dim^2 +
 * dim^3). */

/* labels[row] is below `n_classes`, or ICA_NONE_OF_THESE to leave the row out. The classes that
 * `*out` has already stay as they are, and come first; every other needs an example (ICA_EINVALID).
 * The new arrays of `*out` belong to `memory`. */
enum ica_status ica_classifier_learn(struct ica_classifier *out,
                                     const struct ica_classifier_images *examples,
                                     const int32_t labels[], size_t n_classes, struct ica_work work,
                                     struct ica_scratch *memory,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Learn a class without others to tell it from, which leaves only its mean and a short reach. Write
 * the direction of the examples' mean, and the least cosine with it of an image within reach. */
enum ica_status ica_classifier_learn_alone(const struct ica_features *examples, float direction[],
                                           double *least_cosine,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* Give each image its class or ICA_NONE_OF_THESE, and the chance that a class is right. The images
 * need the embeddings that the examples had. They are evidence for each other, so a doubtful one
 * may get another class in another set. */
enum ica_status ica_classifier_apply(const struct ica_classifier *self,
                                     const struct ica_classifier_images *images,
                                     struct ica_work work, int32_t labels[], float chances[],
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Whether these `n` >= 2 rows, which are alike, are of another kind than every class. Each alone
 * may be within a class's reach, but their mean shows a small difference too. `scratch` may fail.
 */
bool ica_classifier_lacks_kind(const struct ica_classifier *self,
                               const struct ica_classifier_images *images, const size_t rows[],
                               size_t n, struct ica_scratch *scratch);

/* ---- Revising a draft by the user's answers ---- */

#define ICA_N_LIKELY 3

enum ica_label_source {
    ICA_LABEL_DRAFTED,   /* weak evidence: it only adds to its class's mean */
    ICA_LABEL_CONFIRMED, /* an example, which keeps its class */
    ICA_LABEL_ANSWERED, /* an example that also draws similar images out of their drafted classes */
    ICA_LABEL_CORRECTED, /* such an answer, where the draft had another class */
};

/* A set whose images have first classes. The arrays are borrowed. */
struct ica_lesson {
    const float **rows; /* the images' vectors, or projections of them */
    float **directions; /* the rows less their mean, of length 1 */
    int32_t *labels;    /* per row; ICA_NONE_OF_THESE if it is yet to be sorted */
    enum ica_label_source *sources;
    size_t n;
    size_t dim;
    size_t n_classes; /* each has a row */
    bool has_siglip;
    bool is_by_aspect; /* the classes are not subjects, so similar vectors say little about them */
};

struct ica_guess {
    int32_t label;                /* a class, or ICA_NONE_OF_THESE */
    float chance;                 /* the probability that this class is right */
    int32_t likely[ICA_N_LIKELY]; /* the best first; filled up with ICA_NONE_OF_THESE */
    float chances[ICA_N_LIKELY];
};

/* Set the label, with its chance if it is a likely one and else with 0. */
void ica_guess_overrule(struct ica_guess *self, int32_t label);

/* Guess the class of every row. */
enum ica_status ica_classifier_revise(const struct ica_lesson *lesson, struct ica_work work,
                                      struct ica_guess guesses[],
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
