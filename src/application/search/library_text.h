/* SPDX-License-Identifier: Apache-2.0 */
/* A library's text search, and what its thread does for it between updates: it keeps a large
 * library's embeddings in memory, and has SigLIP embed all images, the latest candidates first. */
#ifndef ICA_APPLICATION_SEARCH_LIBRARY_TEXT_H
#define ICA_APPLICATION_SEARCH_LIBRARY_TEXT_H

#include <pthread.h>

#include "application/search/folder_search.h"
#include "application/search/image_search.h"
#include "application/search/library.h"

/* ---- Urgent paths ---- */

/* The images that searches want embedded before all others: the latest search's first. Thread-safe.
 */

#define ICA_MAX_URGENT_PATHS 512 /* beyond this the oldest are dropped */

struct ica_urgent_paths {
    pthread_mutex_t mutex;
    char *ring[ICA_MAX_URGENT_PATHS]; /* owned; a stack that overwrites its bottom */
    size_t top;
};

/* ---- The search ---- */

struct ica_library_text {
    const struct ica_library_config *config; /* borrowed */
    struct ica_urgent_paths urgent;
    pthread_rwlock_t lock;         /* guards the members below; only the library's thread writes */
    struct ica_index_view *packed; /* int8 embeddings in memory; NULL: searches read the index */
    /* the index snapshots in `packed` */
    struct ica_index_generation generations[ICA_N_SEARCH_PASSES];
};

void ica_library_text_init(struct ica_library_text *text, const struct ica_library_config *config);

/* For the library's thread: the index is about to change. */
void ica_library_text_invalidate(struct ica_library_text *text);

/* For the library's thread, after an update. Returns when SigLIP has embedded every image, or with
 * ICA_ECANCELLED when `monitor` says so; the next call goes on from there. Fails like an update. */
enum ica_status ica_library_text_complete(struct ica_library_text *text,
                                          const struct ica_monitor *monitor,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* Whether the engine's model is known to have a complete generation. Thread-safe. */
bool ica_library_text_is_packed(struct ica_library_text *text);

/* Search with `engine`, the library's or a copy with another model. Thread-safe. Fails like
 * ica_index_view_search(). */
enum ica_status ica_library_text_search(struct ica_library_text *text,
                                        const struct ica_engine *engine,
                                        const struct ica_library_query *query,
                                        const struct ica_search_options *options,
                                        struct ica_library_answer *answer,
                                        struct ica_error *err) ICA_MUST_CHECK;

void ica_library_text_clear(struct ica_library_text *text);

#endif
