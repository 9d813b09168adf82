/* SPDX-License-Identifier: Apache-2.0 */
/* Computes an identity that distinguishes a database from its copies, from properties of its file
 * or its server. */
#include "adapters/stores/sql/database_identity.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/file_io.h"
#include "base/memory.h"
#include "support/sql/rows.h"

/* A file's identity includes its creation time, because inode numbers are reused. */
static enum ica_status identify_file(const char *path, char out[ICA_DATABASE_IDENTITY_SIZE],
                                     struct ica_error *err)
{
    char real[PATH_MAX];
    struct statx st;
    if (!realpath(path, real) || statx(AT_FDCWD, real, 0, STATX_INO | STATX_BTIME, &st)) {
        return ica_error_prefix_errno(err, errno, "%.200s: ", path);
    }
    const struct statx_timestamp created =
        st.stx_mask & STATX_BTIME ? st.stx_btime : (struct statx_timestamp){0};
    (void)snprintf(out, ICA_DATABASE_IDENTITY_SIZE, "%.900s (inode %llu, created %lld.%09u)", real,
                   (unsigned long long)st.stx_ino, (long long)created.tv_sec, created.tv_nsec);
    return ICA_OK;
}

/* A managed database may withhold the control functions, and on Amazon Aurora the second one fails
 * unless wal_level is logical. Trying them would abort the caller's transaction. */
static enum ica_status read_control_data(const struct ica_database *database, int64_t *cluster,
                                         int64_t *timeline, struct ica_error *err)
{
    const struct {
        const char *is_allowed;
        const char *select;
        int64_t *out;
    } parts[] = {
        {"SELECT 1 WHERE has_function_privilege('pg_control_system()', 'EXECUTE')",
         "SELECT system_identifier FROM pg_control_system()", cluster},
        {"SELECT 1 WHERE has_function_privilege('pg_control_checkpoint()', 'EXECUTE')"
         " AND NOT EXISTS (SELECT FROM pg_proc WHERE proname = 'aurora_version')",
         "SELECT timeline_id FROM pg_control_checkpoint()", timeline},
    };
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < ICA_ARRAY_LEN(parts) && !status; i++) {
        int64_t is_allowed = 0;
        status = ica_sql_number(database, ICA_PLAIN_SQL(parts[i].is_allowed), &is_allowed, err);
        if (!status && is_allowed) {
            status = ica_sql_number(database, ICA_PLAIN_SQL(parts[i].select), parts[i].out, err);
        }
    }
    return status;
}

/* A restored dump has another cluster or table, a copy from a template another database, and a
 * recovered base backup another timeline. A disk snapshot differs only in its address. */
static enum ica_status identify_postgres(const struct ica_database *database,
                                         char out[ICA_DATABASE_IDENTITY_SIZE],
                                         struct ica_error *err)
{
    static const char sql[] =
        "SELECT format('database %s, table %s', oid, to_regclass('blob_store')::oid)"
        " FROM pg_database WHERE datname = current_database()";
    int64_t cluster = 0;
    int64_t timeline = 0;
    const char *user_end = strchr(database->path, '@');
    const char *address = user_end ? user_end + 1 : database->path + strlen("postgres://");
    char ids[64] = "";
    enum ica_status status = read_control_data(database, &cluster, &timeline, err);
    status = status ? status : ica_sql_text(database, ICA_PLAIN_SQL(sql), ids, sizeof ids, err);
    (void)snprintf(out, ICA_DATABASE_IDENTITY_SIZE,
                   "postgres://%s (cluster %lld, timeline %lld, %s)", address, (long long)cluster,
                   (long long)timeline, ids);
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
