/* SPDX-License-Identifier: Apache-2.0 */
/* The database's clock and advisory locks, which coordinate the processes that share it. */
#include "adapters/stores/sql/coordination.h"

#include <time.h>

#include "support/sql/rows.h"

enum ica_status ica_sql_now_ms(const struct ica_database *database, int64_t *out,
                               struct ica_error *err)
{
    static const char sql[] =
        "SELECT CAST(floor(extract(epoch FROM clock_timestamp()) * 1000) AS bigint)";
    if (ica_database_dialect(database) == ICA_SQL_SQLITE) {
        struct timespec now;
        (void)clock_gettime(CLOCK_REALTIME, &now);
        *out = (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
        return ICA_OK;
    }
    return ica_sql_number(database, ICA_PLAIN_SQL(sql), out, err);
}

/* The schema is part of the key, because advisory locks belong to the whole database. */
enum ica_status ica_sql_lock_name(const struct ica_database *database, const char *name,
                                  struct ica_error *err)
{
    const struct ica_sql lock = {
        .text = "SELECT 1 FROM pg_advisory_xact_lock(('x' || left(encode(sha256(convert_to("
                "current_schema() || '/' || ?1, 'UTF8')), 'hex'), 16))::bit(64)::bigint)",
        .values = {ICA_AS_TEXT(name)},
    };
    return ica_database_dialect(database) == ICA_SQL_POSTGRES
               ? ica_sql_execute(database, &lock, err)
               : ICA_OK;
}
