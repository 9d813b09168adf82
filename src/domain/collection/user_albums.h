/* SPDX-License-Identifier: Apache-2.0 */
/* The albums that users make: named, ordered lists of images. They are replayed from the decisions,
 * so they need no table, and undo, backups and moved files need no code of their own. */
#ifndef ICA_DOMAIN_COLLECTION_USER_ALBUMS_H
#define ICA_DOMAIN_COLLECTION_USER_ALBUMS_H

#include "domain/collection/decision.h"

struct ica_user_album {
    int64_t id;      /* the number of the decision that made it */
    char *name;      /* owned */
    int64_t *images; /* owned; in the album's order; includes hidden and missing ones */
    size_t n;
    size_t capacity;
};

/* The oldest first. Starts all zero. */
struct ica_user_albums {
    struct ica_user_album *items;
    size_t n;
    size_t capacity;
};

/* Apply the next decision, of any kind. An image that a cull sets aside gives its place to the one
 * that is kept, or to its heir if the cull is undone. Fails with ICA_ENOMEM. */
enum ica_status ica_user_albums_apply(struct ica_user_albums *albums,
                                      const struct ica_decision *decision,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* NULL if there is none. */
struct ica_user_album *ica_user_albums_find(const struct ica_user_albums *albums, int64_t id);

/* An album that has the image, or NULL. */
const struct ica_user_album *ica_user_albums_of_image(const struct ica_user_albums *albums,
                                                      int64_t image);

/* Keep only the images that are among the `n` ascending `numbers`. */
void ica_user_album_narrow(struct ica_user_album *album, const int64_t numbers[], size_t n);

void ica_user_albums_clear(struct ica_user_albums *albums);

#endif
