/* SPDX-License-Identifier: Apache-2.0 */
/* What keeps the processes of one database in step: its clock and its locks. */
#include "adapters/stores/sql/coordination.h"

#include <time.h>

#include "support/sql/rows.h"
#include "support/sql/statement.h"

enum ica_status ica_sql_now_ms(const struct ica_database *database, int64_t *out,
                               struct ica_error *err)
{
    static const char sql[] =
        "SELECT CAST(floor(extract(epoch FROM clock_timestamp()) * 1000) AS bigint)";
    struct ica_statement *statement = NULL;
    bool has_row = false;
    if (ica_database_dialect(database) == ICA_SQL_SQLITE) {
        struct timespec now;
        (void)clock_gettime(CLOCK_REALTIME, &now);
        *out = (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
        return ICA_OK;
    }
    enum ica_status status = ica_database_prepare(database, sql, &statement, err);
    status = status ? status : ica_database_step(database, statement, &has_row, err);
    *out = has_row ? ica_column_int64(statement, 0) : 0;
    ica_statement_free(statement);
    return status;
}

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
