/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/stores/postgres/errors.h"

#include <string.h>

/* SQLSTATEs, or their classes (postgresql.org/docs/current/errcodes-appendix.html). */
static const struct error_kind {
    const char *state;
    enum ica_status status;
    enum ica_sql_failure failure;
    const char *text;
} kinds[] = {
    {"23", ICA_EIO, ICA_SQL_FAILURE_CONSTRAINT, "rejected a change"},
    {"25006", ICA_EDENIED, ICA_SQL_FAILURE_OTHER, "is read-only"},
    {"3F000", ICA_EDENIED, ICA_SQL_FAILURE_OTHER, "has no schema that this user may write to"},
    {"40001", ICA_EBUSY, ICA_SQL_FAILURE_TRANSIENT, "is busy"},
    {"40P01", ICA_EBUSY, ICA_SQL_FAILURE_TRANSIENT, "is busy"},
    {"42501", ICA_EDENIED, ICA_SQL_FAILURE_OTHER, "needs more privileges for this user"},
    {"42P01", ICA_EIO, ICA_SQL_FAILURE_NO_TABLE, "is missing a table"},
    {"42P07", ICA_ECORRUPT, ICA_SQL_FAILURE_OTHER,
     "has tables of another program, so use an empty database or schema"},
    {"53100", ICA_EFULL, ICA_SQL_FAILURE_OTHER, "is out of disk space"},
    {"53", ICA_EBUSY, ICA_SQL_FAILURE_OTHER, "is overloaded"},
    {"55P03", ICA_EBUSY, ICA_SQL_FAILURE_OTHER, "is locked by another process"},
    {"57014", ICA_EBUSY, ICA_SQL_FAILURE_OTHER, "cancelled a statement"},
    {"XX001", ICA_ECORRUPT, ICA_SQL_FAILURE_OTHER, "is damaged"},
    {"XX002", ICA_ECORRUPT, ICA_SQL_FAILURE_OTHER, "is damaged"},
    {"", ICA_EIO, ICA_SQL_FAILURE_OTHER, "reported an error"},
};

static bool is_lost(const struct ica_postgres_connection *connection, const PGresult *result)
{
    const char *severity = PQresultErrorField(result, PG_DIAG_SEVERITY_NONLOCALIZED);
    return PQstatus(connection->libpq) != CONNECTION_OK ||
           (severity && (strcmp(severity, "FATAL") == 0 || strcmp(severity, "PANIC") == 0));
}

enum ica_status ica_postgres_error(struct ica_postgres_connection *connection,
                                   const PGresult *result, bool is_uncommitted,
                                   struct ica_error *err)
{
    const char *name = connection->database.path;
    if (is_lost(connection, result)) {
        connection->failure = is_uncommitted ? ICA_SQL_FAILURE_TRANSIENT : ICA_SQL_FAILURE_OTHER;
        return ica_error_set(err, ICA_EBUSY, "The connection to the database %.200s was lost%s.",
                             name, is_uncommitted ? "" : ": the last change may not be saved");
    }
    const char *state = PQresultErrorField(result, PG_DIAG_SQLSTATE);
    const char *reason = PQresultErrorField(result, PG_DIAG_MESSAGE_PRIMARY);
    const struct error_kind *kind = kinds;
    while (strncmp(state ? state : "", kind->state, strlen(kind->state)) != 0) {
        kind++;
    }
    reason = reason ? reason : PQerrorMessage(connection->libpq);
    connection->failure = kind->failure;
    return ica_error_set(err, kind->status, "The database %.200s %s: %.*s.", name, kind->text,
                         (int)strcspn(reason, "\n"), reason);
}
