/* SPDX-License-Identifier: Apache-2.0 */
/* A statement of the job store with its parameters. */
#include "adapters/stores/sql/jobs/job_tables.h"

#include "base/memory.h"

static void bind(struct ica_statement *statement, const struct ica_job_query *query)
{
    int parameter = 1;
    for (size_t i = 0; i < ICA_ARRAY_LEN(query->texts); i++) {
        ica_bind_text(statement, parameter++, query->texts[i]);
    }
    for (size_t i = 0; i < ICA_ARRAY_LEN(query->numbers); i++) {
        ica_bind_int(statement, parameter++, query->numbers[i]);
    }
}

enum ica_status ica_job_query_run(const struct ica_database *database,
                                  const struct ica_job_query *query, struct ica_error *err)
{
    struct ica_statement *statement = NULL;
    enum ica_status status = ica_database_prepare(database, query->sql, &statement, err);
    if (!status) {
        bind(statement, query);
        status = ica_rows_visit(database, statement, query->read, query->out, err);
    }
    ica_statement_free(statement);
    return status;
}

enum ica_status ica_job_query_read(struct ica_sql_pool *pool, const struct ica_job_query *query,
                                   struct ica_error *err)
{
    const struct ica_database *database = NULL;
    enum ica_status status = ica_pool_take(pool, ICA_CONNECTION_READ, &database, err);
    return status ? status
                  : ica_pool_give_back(pool, database, ica_job_query_run(database, query, err));
}

enum ica_status ica_job_query_note_row(void *out, struct ica_statement *row, struct ica_error *err)
{
    (void)row;
    (void)err;
    *(bool *)out = true;
    return ICA_OK;
}
