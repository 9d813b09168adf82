/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/stores/sql/clock.h"

#include <time.h>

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
