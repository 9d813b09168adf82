/* SPDX-License-Identifier: Apache-2.0 */
/* The images that searches want embedded before all others: the latest search's first. Thread-safe.
 */
#ifndef ICA_APPLICATION_SEARCH_URGENT_PATHS_H
#define ICA_APPLICATION_SEARCH_URGENT_PATHS_H

#include <pthread.h>

#include "application/search/image_search.h"

#define ICA_MAX_URGENT_PATHS 512 /* beyond this the oldest are dropped */

struct ica_urgent_paths {
    pthread_mutex_t mutex;
    char *ring[ICA_MAX_URGENT_PATHS]; /* owned; a stack that overwrites its bottom */
    size_t top;
};

void ica_urgent_paths_init(struct ica_urgent_paths *urgent);

/* A copy of `path` becomes the most urgent one. */
void ica_urgent_paths_add(struct ica_urgent_paths *urgent, const char *path);

/* Take the most urgent one out; false if there is none. `context` is the struct, so that this can
 * be an index update's `next_urgent`. */
bool ica_urgent_paths_next(void *context, char path[ICA_MAX_INDEX_PATH]);

void ica_urgent_paths_clear(struct ica_urgent_paths *urgent);

#endif
