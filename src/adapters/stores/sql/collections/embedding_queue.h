/* SPDX-License-Identifier: Apache-2.0 */
/* The embedding queue port in the database of collections. */
#ifndef ICA_ADAPTERS_STORES_SQL_COLLECTIONS_EMBEDDING_QUEUE_H
#define ICA_ADAPTERS_STORES_SQL_COLLECTIONS_EMBEDDING_QUEUE_H

#include "ports/embedding_queue.h"
#include "support/sql/pool.h"

struct ica_sql_embedding_queue {
    struct ica_embedding_queue base;
    struct ica_sql_pool *pool; /* borrowed */
};

void ica_sql_embedding_queue_init(struct ica_sql_embedding_queue *queue, struct ica_sql_pool *pool);

#endif
