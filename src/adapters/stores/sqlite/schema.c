/* SPDX-License-Identifier: Apache-2.0 */
/* Bringing a database to the version of its schema that this program knows. */
#include "adapters/stores/sqlite/schema.h"
#include "base/deadline.h"
#include "support/sql/rows.h"

#include <stdio.h>

#define RETRY_MS 10

/* The database's version, 0 if it is empty. */
static enum ica_status read_version(const struct ica_database *database, int64_t *version,
                                    struct ica_error *err)
{
    int64_t n_tables;
    int64_t application;
    enum ica_status status = ica_sql_number(
        database, ICA_PLAIN_SQL("SELECT count(*) FROM sqlite_master"), &n_tables, err);
    if (!status) {
        status =
            ica_sql_number(database, ICA_PLAIN_SQL("PRAGMA application_id"), &application, err);
    }
    if (!status) {
        status = ica_sql_number(database, ICA_PLAIN_SQL("PRAGMA user_version"), version, err);
    }
    if (status || n_tables == 0) {
        *version = 0;
        return status;
    }
    const struct ica_schema *schema = database->schema;
    if (application != schema->application || *version < 1) {
        return ica_error_set(
            err, ICA_ECORRUPT,
            "The file %.200s is another program's database: choose another file with %s.",
            database->path, schema->option);
    }
    if (*version > schema->version) {
        return ica_error_set(
            err, ICA_EUNAVAILABLE,
            "The %s %.200s was written by a newer version of this program (format %lld; this "
            "version supports up to %d): update the program, or choose another file with %s.",
            schema->what, database->path, (long long)*version, schema->version, schema->option);
    }
    return ICA_OK;
}

static enum ica_status upgrade_within(const struct ica_database *database, struct ica_error *err)
{
    const struct ica_schema *schema = database->schema;
    int64_t version;
    char numbers[96];
    enum ica_status status = read_version(database, &version, err);
    for (size_t i = 0; i < schema->n_upgrades && !status; i++) {
        const struct ica_upgrade *step = &schema->upgrades[i];
        if (step->version > version) {
            status = step->sql ? ica_database_run(database, step->sql, err) : ICA_OK;
            status = !status && step->run ? step->run(database, err) : status;
        }
    }
    (void)snprintf(numbers, sizeof numbers, "PRAGMA application_id = %d; PRAGMA user_version = %d",
                   schema->application, schema->version);
    return status ? status : ica_database_run(database, numbers, err);
}

/* Where two processes make the same new database, SQLite tells one of them at once that the file is
 * busy: its own waiting is not for a change of the journal. */
static enum ica_status apply_settings(const struct ica_database *database, struct ica_error *err)
{
    const double end_s = ica_now_s() + ICA_BUSY_TIMEOUT_MS / 1e3;
    enum ica_status status = ica_database_run(database, database->schema->settings, err);
    while (status == ICA_EBUSY && ica_now_s() < end_s) {
        (void)sqlite3_sleep(RETRY_MS);
        status = ica_database_run(database, database->schema->settings, err);
    }
    return status;
}

static enum ica_status adapt(const struct ica_database *database, int64_t version,
                             struct ica_error *err)
{
    const struct ica_schema *schema = database->schema;
    if (version == schema->version) {
        return ICA_OK;
    }
    return version > 0 && schema->adapt ? schema->adapt(database, err)
                                        : ica_database_refuse_write(database, err);
}

enum ica_status ica_schema_prepare(const struct ica_database *database, struct ica_error *err)
{
    int64_t version;
    /* First, so that a file of another program stays as it is. */
    enum ica_status status = read_version(database, &version, err);
    if (database->is_read_only) {
        return status ? status : adapt(database, version, err);
    }
    if (!status) {
        status = apply_settings(database, err);
    }
    if (status || version == database->schema->version) {
        return status;
    }
    /* In a transaction, with another look: another process may be doing the same at this moment. */
    status = ica_database_begin(database, err);
    return status ? status : ica_database_end(database, upgrade_within(database, err), err);
}

enum ica_status ica_schema_recognise(const struct ica_database *database, struct ica_error *err)
{
    int64_t version;
    return read_version(database, &version, err);
}

enum ica_status ica_schema_accept(const struct ica_database *database, struct ica_error *err)
{
    int64_t version;
    enum ica_status status = read_version(database, &version, err);
    return status ? status : adapt(database, version, err);
}
