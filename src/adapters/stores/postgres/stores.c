/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the SQL collection store on PostgreSQL. */
#include "adapters/stores/postgres/stores.h"

#include "adapters/stores/postgres/pgvector/pgvector_index.h"
#include "adapters/stores/sql/collections/collection_store.h"

enum ica_status ica_postgres_collection_store_open(struct ica_collection_store **out,
                                                   struct ica_sql_pool *pool, struct ica_error *err)
{
    enum ica_status status = ica_sql_collection_store_open(out, pool, NULL, err);
    status = status ? status : ica_pgvector_index_open(&(*out)->vectors->index, pool, err);
    if (status) {
        ica_collection_store_destroy(*out);
        *out = NULL;
    }
    return status;
}
