/* SPDX-License-Identifier: Apache-2.0 */
#include "application/search/urgent_paths.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/text.h"

void ica_urgent_paths_init(struct ica_urgent_paths *urgent)
{
    *urgent = (struct ica_urgent_paths){0};
    (void)pthread_mutex_init(&urgent->mutex, NULL);
}

void ica_urgent_paths_add(struct ica_urgent_paths *urgent, const char *path)
{
    (void)pthread_mutex_lock(&urgent->mutex);
    urgent->top = (urgent->top + 1) % ICA_MAX_URGENT_PATHS;
    free(urgent->ring[urgent->top]);
    urgent->ring[urgent->top] = ica_text_copy(path); /* out of memory only loses the priority */
    (void)pthread_mutex_unlock(&urgent->mutex);
}

bool ica_urgent_paths_next(void *context, char path[ICA_MAX_INDEX_PATH])
{
    struct ica_urgent_paths *urgent = context;
    (void)pthread_mutex_lock(&urgent->mutex);
    char *next = urgent->ring[urgent->top];
    urgent->ring[urgent->top] = NULL;
    urgent->top = (urgent->top + ICA_MAX_URGENT_PATHS - 1) % ICA_MAX_URGENT_PATHS;
    (void)pthread_mutex_unlock(&urgent->mutex);
    if (!next) {
        return false;
    }
    (void)snprintf(path, ICA_MAX_INDEX_PATH, "%s", next);
    free(next);
    return true;
}

void ica_urgent_paths_clear(struct ica_urgent_paths *urgent)
{
    for (size_t i = 0; i < ICA_MAX_URGENT_PATHS; i++) {
        free(urgent->ring[i]);
    }
    (void)pthread_mutex_destroy(&urgent->mutex);
}
