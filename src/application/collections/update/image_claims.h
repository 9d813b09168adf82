/* SPDX-License-Identifier: Apache-2.0 */
/* A claim is a candidate match between a file and a stored image; image_identity.c chooses among
 * them. */
#ifndef ICA_APPLICATION_COLLECTIONS_UPDATE_IMAGE_CLAIMS_H
#define ICA_APPLICATION_COLLECTIONS_UPDATE_IMAGE_CLAIMS_H

#include "application/collections/update/image_steps.h"

/* The strongest first. */
enum ica_claim_kind {
    ICA_CLAIM_BYTES,   /* the same file */
    ICA_CLAIM_PICTURE, /* the same picture, with other metadata or encoded again */
    ICA_CLAIM_PATH,    /* an edit in place, or a file that cannot be compared */
};

struct ica_claim {
    enum ica_claim_kind kind;
    double distance; /* perceptual distance between the two */
    struct ica_image_task *task;
    const struct ica_collection_image *image;
};

/* Starts all zero; `items` is to be freed. */
struct ica_claims {
    struct ica_claim *items;
    size_t n;
    size_t capacity;
};

/* What is still to be matched; borrowed. */
struct ica_unmatched {
    struct ica_image_task **tasks; /* `known` is the image that was at the file's path */
    size_t n_tasks;
    const struct ica_collection_image **images; /* ascending by number */
    size_t n_images;
};

/* Fails with ICA_ENOMEM. */
enum ica_status ica_claims_add(struct ica_claims *claims, const struct ica_claim *claim,
                               struct ica_error *err) ICA_MUST_CHECK;

/* Whether a picture may be an edit of a stored one, by their miniatures and capture times. Unless
 * those are equal, ica_picture_edit_score() must reach `min_score`. `now` has its samples in
 * memory. If those of `before` cannot be read, only the times count. */
bool ica_may_be_edit(const struct ica_image_info *stored, const struct ica_miniature *before,
                     const struct ica_image_info *info, const struct ica_miniature *now,
                     double min_score);

/* Decode the files, compare them with the stored miniatures of the images, and add the claims by
 * picture and by path. ICA_ECANCELLED, ICA_ENOMEM, and what the store fails with. */
enum ica_status ica_claims_by_picture(struct ica_claims *claims,
                                      const struct ica_image_intake *intake,
                                      const struct ica_unmatched *unmatched,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
