/* SPDX-License-Identifier: Apache-2.0 */
/* Features of a pair of images within a set, derived from the cosines of embeddings and of square
 * roots of class probabilities (the Bhattacharyya coefficient). An image's context is its vector of
 * residual cosines with the landmarks, a sample of the set. */
#ifndef ICA_DOMAIN_CLUSTERING_AUTO_PAIR_FEATURES_H
#define ICA_DOMAIN_CLUSTERING_AUTO_PAIR_FEATURES_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/vectors/distance_matrix.h"

#define ICA_MAX_LANDMARKS 512

struct ica_pair_features {
    double cosine;  /* cosine of the embeddings */
    double centred; /* cosine after subtracting the set's mean */
    double local;   /* `centred`, reduced where both have many close neighbours */
    double context; /* similarity of the two contexts */
    double classes; /* overlap of the class probabilities */
    double mean;    /* mean of all cosines in the set */
    double spread;  /* their standard deviation */
};

/* Statistics of one image relative to the set. */
struct ica_pair_standing {
    double pull;          /* dot product with the set's centre */
    double density;       /* mean centred cosine with its nearest images */
    double deviation;     /* squared length of the context */
    const float *context; /* n_landmarks: cosines beyond what both images' means explain */
    double mean;          /* mean of all cosines in the set, the image included */
    double spread;        /* their standard deviation */
};

/* Starts all zero. */
struct ica_pair_set {
    const struct ica_distance *embeddings; /* borrowed: cosine distances */
    const struct ica_distance *classes;    /* borrowed, may be NULL */
    const size_t *images;                  /* borrowed, n: rows of the two above */
    size_t n;
    struct ica_distance_matrix cosines; /* cosine distances within the set */
    double mean;                        /* mean of all cosines */
    double spread;                      /* their standard deviation */
    double centre;                      /* squared norm of the centre */
    double density;                     /* mean density of the images */
    /* Mean centred cosine with the 10th to 12th nearest images, divided by that with the three
     * nearest: about 0.4 or less among groups of a few images, 0.6 or more among large groups. */
    double reach;
    double *row_means; /* owned, n: mean cosine with the others */
    size_t n_landmarks;
    size_t *landmarks;                   /* owned, n_landmarks: images of the set, ascending */
    size_t *places;                      /* owned, n: index in `landmarks`, or n_landmarks */
    float *contexts;                     /* owned, n x n_landmarks */
    struct ica_pair_standing *standings; /* owned, n */
};

/* Compute the statistics of the `n` rows `images`, 2 <= n <= ICA_MAX_DISTANCE_MATRIX. Borrows its
 * inputs until cleared. Fails with ICA_EINVALID or ICA_ENOMEM; `*set` is then empty. */
enum ica_status ica_pair_set_init(struct ica_pair_set *set, const struct ica_distance *embeddings,
                                  const struct ica_distance *classes, const size_t *images,
                                  size_t n, struct ica_parallel *parallel,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* The features of images i and j of the set, i != j. `dot` is the dot product of their contexts,
 * `overlap` that of the roots of their class probabilities, 0 without classes. */
struct ica_pair_features ica_pair_set_features(const struct ica_pair_set *set, size_t i, size_t j,
                                               double dot, double overlap);

/* Statistics of an image outside the set. `distances` are the n cosine distances to the set's
 * images; `context` has room for n_landmarks floats and is borrowed by the result. */
struct ica_pair_standing ica_pair_set_place(const struct ica_pair_set *set, const double *distances,
                                            float *context);

/* The features of the outside image `other` and image j of the set. */
struct ica_pair_features ica_pair_set_compare(const struct ica_pair_set *set,
                                              const struct ica_pair_standing *other, size_t j,
                                              double cosine, double dot, double overlap);

/* Accepts an all-zero struct. */
void ica_pair_set_clear(struct ica_pair_set *set);

#endif
