/* SPDX-License-Identifier: Apache-2.0 */
/* A connection that threads take turns to use. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_SHARED_CONNECTION_H
#define ICA_ADAPTERS_STORES_SQLITE_SHARED_CONNECTION_H

#include <pthread.h>

#include "adapters/stores/sqlite/statement.h"

/* Both borrowed. */
struct ica_shared_connection {
    const struct ica_database *database;
    pthread_mutex_t *mutex;
};

static inline const struct ica_database *ica_connection_lock(struct ica_shared_connection shared)
{
    (void)pthread_mutex_lock(shared.mutex);
    return shared.database;
}

/* Returns `status`. */
static inline enum ica_status ica_connection_unlock(struct ica_shared_connection shared,
                                                    enum ica_status status)
{
    (void)pthread_mutex_unlock(shared.mutex);
    return status;
}

#endif
