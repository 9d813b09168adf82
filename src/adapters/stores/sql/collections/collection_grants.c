/* SPDX-License-Identifier: Apache-2.0 */
/* The owner of a collection, and the keys that it is shared with. */
#include "adapters/stores/sql/collections/collection_database.h"

enum ica_status ica_collection_read_grants(const struct ica_database *database, const char *id,
                                           struct ica_grants *out, struct ica_error *err)
{
    const struct ica_sql sql = {
        "SELECT key, can_write, is_view_only FROM grants WHERE collection = ?1 ORDER BY key",
        {ICA_AS_TEXT(id)}};
    struct ica_cursor rows = ica_cursor_open(database, &sql, err);
    while (ica_cursor_next(&rows)) {
        struct ica_grant grant = {.role = ica_column_int(rows.row, 1)   ? ICA_ROLE_WRITE
                                          : ica_column_int(rows.row, 2) ? ICA_ROLE_VIEW
                                                                        : ICA_ROLE_READ};
        rows.status = ica_column_text(rows.row, 0, grant.key, sizeof grant.key)
                          ? ica_grants_put(out, &grant, err)
                          : ica_collection_damaged(database, err);
    }
    return ica_cursor_close(&rows);
}

/* Run `sql` with the collection as ?1, the key as ?2, and its role as ?3 and ?4. */
static enum ica_status run(const struct ica_database *database, const char *sql, const char *id,
                           const struct ica_grant *grant, struct ica_error *err)
{
    return ica_sql_execute(database,
                           ICA_SQL(sql, ICA_AS_TEXT(id), ICA_AS_TEXT(grant->key),
                                   ICA_AS_BOOL(grant->role == ICA_ROLE_WRITE),
                                   ICA_AS_BOOL(grant->role == ICA_ROLE_VIEW)),
                           err);
}

enum ica_status ica_collection_write_grant(const struct ica_database *database, const char *id,
                                           const struct ica_grant *grant, struct ica_error *err)
{
    struct ica_grants grants = {0};
    enum ica_status status = ica_collection_read_grants(database, id, &grants, err);
    if (!status) {
        status = ica_grants_put(&grants, grant, err); /* checks the limit */
    }
    if (!status) {
        status =
            run(database, "DELETE FROM grants WHERE collection = ?1 AND key = ?2", id, grant, err);
    }
    if (status || grant->role == ICA_ROLE_NONE) {
        return status;
    }
    return run(database,
               grant->role == ICA_ROLE_OWNER
                   ? "UPDATE collections SET owner = ?2 WHERE id = ?1"
                   : "INSERT INTO grants (collection, key, can_write, is_view_only)"
                     " VALUES (?1, ?2, ?3, ?4)",
               id, grant, err);
}
