/* SPDX-License-Identifier: Apache-2.0 */
/* Reports the state of a PostgreSQL database without changing it. */
#include "adapters/stores/postgres/inspection.h"

#include "adapters/stores/postgres/connection.h"
#include "adapters/stores/postgres/schema.h"
#include "adapters/stores/sql/database_identity.h"
#include "adapters/stores/sql/migration/target.h"
#include "support/sql/rows.h"
#include "support/sql/statement.h"

static enum ica_status read_database_info(const struct ica_database *database,
                                          struct ica_postgres_facts *out, struct ica_error *err)
{
    static const char sql[] =
        "SELECT split_part(current_setting('server_version'), ' ', 1),"
        "  current_setting('transaction_read_only')::boolean,"
        "  has_schema_privilege(current_schema(), 'CREATE'),"
        "  current_setting('is_superuser')::boolean,"
        "  version, is_created, version !~ '^0[.][0-6][.]',"
        "  EXISTS (SELECT FROM pg_extension WHERE extname = 'vector'"
        "   AND NOT has_schema_privilege(extnamespace, 'USAGE'))"
        " FROM (SELECT 1) AS one LEFT JOIN (SELECT installed_version IS NOT NULL AS is_created,"
        "  coalesce(installed_version, default_version) AS version"
        "  FROM pg_available_extensions WHERE name = 'vector') AS pgvector ON true";
    struct ica_cursor facts = ica_cursor_open(database, ICA_PLAIN_SQL(sql), err);
    if (ica_cursor_next(&facts)) {
        (void)ica_column_text(facts.row, 0, out->server_version, sizeof out->server_version);
        out->is_read_only = ica_column_int(facts.row, 1);
        out->can_create_tables = ica_column_int(facts.row, 2);
        out->is_superuser = ica_column_int(facts.row, 3);
        (void)ica_column_text(facts.row, 4, out->pgvector, sizeof out->pgvector);
        out->is_pgvector_created = ica_column_int(facts.row, 5);
        out->has_halfvec = ica_column_int(facts.row, 6);
        out->is_pgvector_denied = ica_column_int(facts.row, 7);
    }
    return ica_cursor_close(&facts);
}

enum ica_status ica_postgres_inspect(const char *url, struct ica_postgres_facts *out,
                                     struct ica_error *err)
{
    struct ica_postgres_connection connection = {0};
    char identity[ICA_DATABASE_IDENTITY_SIZE];
    *out = (struct ica_postgres_facts){0};
    enum ica_status status = ica_postgres_url_name(url, out->name, err);
    status = status ? status : ica_postgres_connect(&connection, url, out->name, err);
    status = status ? status : ica_postgres_read_format(&connection.database, &out->format, err);
    status = status ? status : read_database_info(&connection.database, out, err);
    /* Every server and worker takes these two steps when it starts. */
    status = status ? status : ica_migration_check_finished(&connection.database, err);
    status = status ? status : ica_sql_database_identity(&connection.database, identity, err);
    ica_postgres_disconnect(&connection);
    return status;
}
