/* SPDX-License-Identifier: Apache-2.0 */
/* Checks a store in PostgreSQL. */
#include "program/database.h"

#include "program/doctor/checks.h"

#ifdef ICA_WITH_POSTGRES
#include "adapters/stores/postgres/inspection.h"
#include "adapters/stores/postgres/schema.h"

#define WITHOUT_INDEX "Searches scan all embeddings until then."

static void report_store(const struct ica_postgres_facts *info, struct ica_checkup *checkup)
{
    if (info->is_read_only) {
        ica_checkup_add(checkup, "database", ICA_CHECK_PROBLEM,
                        "%.250s is read-only: connect to the primary server.", info->name);
    } else if (info->format > 0) {
        ica_checkup_add(checkup, "database", ICA_CHECK_OK, "%.250s, PostgreSQL %s, format %d",
                        info->name, info->server_version, info->format);
    } else if (info->can_create_tables) {
        ica_checkup_add(checkup, "database", ICA_CHECK_OK,
                        "%.250s, PostgreSQL %s; the tables are created at first use", info->name,
                        info->server_version);
    } else {
        ica_checkup_add(checkup, "database", ICA_CHECK_PROBLEM,
                        "This user cannot create tables in %.250s: make it the database's owner, "
                        "or grant it CREATE on a schema in its search_path.",
                        info->name);
    }
}

static void report_pgvector(const struct ica_postgres_facts *info, struct ica_checkup *checkup)
{
    if (!info->has_halfvec) {
        ica_checkup_add(checkup, "pgvector", ICA_CHECK_NOTE,
                        "Install pgvector 0.7 or newer on the database server, which has %s. %s",
                        *info->pgvector ? info->pgvector : "none", WITHOUT_INDEX);
    } else if (info->is_pgvector_denied) {
        ica_checkup_add(checkup, "pgvector", ICA_CHECK_NOTE,
                        "Grant this user USAGE on the schema of the extension vector. %s",
                        WITHOUT_INDEX);
    } else if (!info->is_pgvector_created && !info->is_superuser) {
        ica_checkup_add(checkup, "pgvector", ICA_CHECK_NOTE,
                        "Run CREATE EXTENSION vector in this database as a superuser. %s",
                        WITHOUT_INDEX);
    } else {
        ica_checkup_add(checkup, "pgvector", ICA_CHECK_OK, "version %s", info->pgvector);
    }
}
#endif

void ica_check_database(const char *url, const char *blobs, struct ica_checkup *checkup)
{
    struct ica_error err = {0};
    enum ica_status status = ica_check_database_url(url, &err);
#ifdef ICA_WITH_POSTGRES
    struct ica_postgres_facts info;
    status = status ? status : ica_postgres_inspect(url, &info, &err);
    if (!status) {
        report_store(&info, checkup);
        report_pgvector(&info, checkup);
    }
    struct ica_sql_pool *pool = NULL;
    if (!status && info.format == ica_postgres_newest_format() &&
        !ica_open_database(&pool, url, 0, NULL)) {
        ica_check_blobs_of_database(pool, blobs, checkup);
    } else if (!status && !*blobs) {
        ica_checkup_add(checkup, "blobs", ICA_CHECK_NOTE,
                        "Servers and workers on PostgreSQL need --blobs.");
    }
    ica_pool_release(pool);
#else
    (void)blobs;
#endif
    if (status) {
        ica_checkup_add(checkup, "database", ICA_CHECK_PROBLEM, "%s", err.text);
    }
}

bool ica_is_database_up_to_date(const char *url)
{
#ifdef ICA_WITH_POSTGRES
    struct ica_postgres_facts info;
    return !ica_check_database_url(url, NULL) && !ica_postgres_inspect(url, &info, NULL) &&
           info.format == ica_postgres_newest_format();
#else
    (void)url;
    return false;
#endif
}
