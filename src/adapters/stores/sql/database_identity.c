/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/stores/sql/database_identity.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/file_io.h"
#include "support/sql/rows.h"

/* With the time of creation, because inode numbers are reused. */
static enum ica_status identify_file(const char *path, char out[ICA_DATABASE_IDENTITY_SIZE],
                                     struct ica_error *err)
{
    char real[PATH_MAX];
    struct statx facts;
    if (!realpath(path, real) || statx(AT_FDCWD, real, 0, STATX_INO | STATX_BTIME, &facts)) {
        return ica_error_prefix(err, ica_error_set_errno(err, errno), "%.200s: ", path);
    }
    const struct statx_timestamp created =
        facts.stx_mask & STATX_BTIME ? facts.stx_btime : (struct statx_timestamp){0};
    (void)snprintf(out, ICA_DATABASE_IDENTITY_SIZE, "%.900s (inode %llu, created %lld.%09u)", real,
                   (unsigned long long)facts.stx_ino, (long long)created.tv_sec, created.tv_nsec);
    return ICA_OK;
}

/* A restored dump has another cluster or table, a copy from a template another database, and a
 * recovered base backup another timeline. A disk snapshot differs only in its address. */
static enum ica_status identify_postgres(const struct ica_database *database,
                                         char out[ICA_DATABASE_IDENTITY_SIZE],
                                         struct ica_error *err)
{
    static const char sql[] =
        "SELECT format('cluster %s, timeline %s, database %s, table %s', system_identifier,"
        "  timeline_id, pg_database.oid, 'blob_store'::regclass::oid)"
        " FROM pg_control_system(), pg_control_checkpoint(), pg_database"
        " WHERE datname = current_database()";
    const char *user_end = strchr(database->path, '@');
    const char *address = user_end ? user_end + 1 : database->path + strlen("postgres://");
    struct ica_statement *select = NULL;
    bool has_row = false;
    enum ica_status status = ica_database_prepare(database, sql, &select, err);
    status = status ? status : ica_database_step(database, select, &has_row, err);
    (void)snprintf(out, ICA_DATABASE_IDENTITY_SIZE, "postgres://%s (%s)", address,
                   has_row ? ica_row_text(select, 0) : "");
    ica_statement_free(select);
    return status;
}

enum ica_status ica_sql_database_identity(const struct ica_database *database,
                                          char out[ICA_DATABASE_IDENTITY_SIZE],
                                          struct ica_error *err)
{
    return ica_database_dialect(database) == ICA_SQL_POSTGRES
               ? identify_postgres(database, out, err)
               : identify_file(database->path, out, err);
}
