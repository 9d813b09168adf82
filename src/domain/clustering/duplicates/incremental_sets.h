/* SPDX-License-Identifier: Apache-2.0 */
/* Sets of near-duplicates, brought up to date without comparing known images again. */
#ifndef ICA_DOMAIN_CLUSTERING_DUPLICATES_INCREMENTAL_SETS_H
#define ICA_DOMAIN_CLUSTERING_DUPLICATES_INCREMENTAL_SETS_H

#include "base/parallel.h"
#include "domain/image/miniature.h"
#include "domain/vectors/vector_matrix.h"

#define ICA_NO_DUPLICATE_SET (-1)

/* An image that was compared with all others. Has no padding, so that it can be stored. */
struct ica_compared_image {
    struct ica_vector_key key;
    int64_t set; /* index of the set's first image in the same list, or ICA_NO_DUPLICATE_SET */
};

struct ica_compared_images {
    struct ica_compared_image *items; /* ascending by image */
    size_t n;
};

/* Load the miniature (the thumbnail that confirms duplicates) into `miniatures[rows[i]]` for each
 * of the `n` ascending rows that has one. */
typedef enum ica_status ica_load_miniatures(void *context, const size_t rows[], size_t n,
                                            struct ica_miniature miniatures[],
                                            struct ica_error *err);

struct ica_duplicate_search {
    const struct ica_vector_matrix *matrix;
    const bool *is_excluded; /* per row: treat it as removed; NULL: exclude none */
    double threshold;        /* as for ica_near_duplicates_find() */
    ica_load_miniatures *load;
    void *context;
    struct ica_work work;
};

/* Fill `out` (to be freed), an item per row, with the sets of ica_near_duplicates_find(). `known`,
 * which may be empty, is an earlier result for the same threshold: only new and changed rows are
 * compared with the rest, and the members of a set that lost an image with each other. Above 1,500
 * rows, a new image's pixels are compared only with its 32 nearest neighbours. Fails with
 * ICA_ECANCELLED, ICA_ENOMEM or the error of `load`. */
enum ica_status ica_duplicate_sets_update(const struct ica_duplicate_search *search,
                                          struct ica_compared_images known,
                                          struct ica_compared_images *out,
                                          struct ica_error *err) ICA_MUST_CHECK;

#endif
