/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/stores/sql/locking.h"

#include "support/sql/rows.h"

/* The schema is part of the key, because advisory locks belong to the whole database. */
enum ica_status ica_sql_lock_name(const struct ica_database *database, const char *name,
                                  struct ica_error *err)
{
    const struct ica_sql lock = {
        .text = "SELECT 1 FROM pg_advisory_xact_lock(('x' || left(encode(sha256(convert_to("
                "current_schema() || '/' || ?1, 'UTF8')), 'hex'), 16))::bit(64)::bigint)",
        .collection = name,
    };
    return ica_database_dialect(database) == ICA_SQL_POSTGRES
               ? ica_sql_run(database, &lock, NULL, NULL, err)
               : ICA_OK;
}
