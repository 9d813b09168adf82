/* SPDX-License-Identifier: Apache-2.0 */
/* The vector index port with pgvector 0.7 or newer. Without the extension nothing is indexed. */
#ifndef ICA_ADAPTERS_STORES_POSTGRES_PGVECTOR_PGVECTOR_INDEX_H
#define ICA_ADAPTERS_STORES_POSTGRES_PGVECTOR_PGVECTOR_INDEX_H

#include "ports/vector_index.h"
#include "support/sql/pool.h"

/* Borrows a pool of PostgreSQL connections. ICA_ENOMEM. */
enum ica_status ica_pgvector_index_open(struct ica_vector_index **out, struct ica_sql_pool *pool,
                                        struct ica_error *err) ICA_MUST_CHECK;

#endif
