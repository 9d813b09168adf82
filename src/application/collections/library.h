/* SPDX-License-Identifier: Apache-2.0 */
/* A server's library: the collection of one folder, searched by paths instead of image numbers.
 *
 * Its callers need no role in that collection. So they learn only what the visible photos' files
 * say, and nothing of hidden photos, people, groups, albums or the text that was read. Thread-safe.
 */
#ifndef ICA_APPLICATION_COLLECTIONS_LIBRARY_H
#define ICA_APPLICATION_COLLECTIONS_LIBRARY_H

#include "application/jobs/jobs.h"
#include "application/search/image_search.h"
#include "ports/collection_search.h"

struct ica_library;

/* Find or create the collection of the folder at `path`, and queue its update. `*out` is to be
 * freed whatever is returned. Fails like ica_collections_create(). */
enum ica_status ica_library_open(struct ica_library **out, struct ica_collections *collections,
                                 struct ica_jobs *jobs, const char *path,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* The functions below fail like the store, and with ICA_ECONFLICT if the collection has been
 * deleted or relocated. */

enum ica_status ica_library_request_update(struct ica_library *self, enum ica_update_kind kind,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* Pointers are borrowed. */
struct ica_library_status {
    const char *folder;
    const struct ica_model *model;   /* whose embeddings are searched; NULL: none are complete */
    const struct ica_model *next;    /* the engine's, unless that is `model` */
    const struct ica_model *refiner; /* re-ranks text searches; may be NULL */
    size_t n_images;
    size_t n_failed; /* unreadable files */
    size_t n_refined;
    size_t n_missing; /* missing files, kept in case a disk is unmounted */
    bool is_updating;
    size_t done; /* progress through the changed files; 0 of 0: not known */
    size_t total;
    char error[ICA_MAX_ERROR_TEXT]; /* why the last update failed or kept missing files, or "" */
};

enum ica_status ica_library_status(struct ica_library *self, struct ica_library_status *out,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Starts all zero. */
struct ica_library_answer {
    struct ica_collection_hits found;
    struct ica_search_hits hits; /* the same images by their paths, the best first */
};

/* Search by `query.words`, or else for images like the one at the path `like`. `answer` is to be
 * cleared whatever is returned. Also fails like ica_collection_search(), and with ICA_EBUSY while
 * no model's embeddings are complete. */
enum ica_status ica_library_search(struct ica_library *self, struct ica_collection_query query,
                                   const char *like, struct ica_library_answer *answer,
                                   struct ica_error *err) ICA_MUST_CHECK;

void ica_library_answer_clear(struct ica_library_answer *answer);

#endif
