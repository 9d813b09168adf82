/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a query for each of many keys by index lookups. A plain join may take quadratic time in
 * PostgreSQL, which has no statistics for rows that were just written. */
#include "support/sql/lookups.h"

#include <inttypes.h>
#include <stdlib.h>

#include "base/buffer.h"
#include "base/memory.h"

#define MAX_TEXT_BYTES ((size_t)64 << 10)
#define BATCH          512 /* numbers for each round trip */

/* Make `sql` a subquery that runs for each element of the array in `parameter`. */
static enum ica_status append_for_each(struct ica_buffer *out, const char *sql, int parameter,
                                       struct ica_error *err)
{
    enum ica_status status = ica_buffer_printf(
        out, err, "SELECT found.* FROM unnest(CAST(?%d AS bigint[])) AS wanted, LATERAL (",
        parameter);
    for (const char *at = sql; *at && !status;) {
        char *end;
        if (*at == '?' && strtol(at + 1, &end, 10) == parameter) {
            status = ica_buffer_append_text(out, "wanted", err);
            at = end;
        } else {
            status = ica_buffer_append(out, at++, 1, err);
        }
    }
    return status ? status : ica_buffer_append_text(out, " OFFSET 0) AS found", err);
}

enum ica_status ica_lookup_prepare(const struct ica_database *database, const struct ica_sql *sql,
                                   int parameter, struct ica_lookup *out, struct ica_error *err)
{
    *out = (struct ica_lookup){.database = database, .parameter = parameter};
    if (ica_database_dialect(database) == ICA_SQL_SQLITE) {
        return ica_sql_prepare(database, sql, &out->statement, err);
    }
    struct ica_buffer text = {.max_bytes = MAX_TEXT_BYTES};
    enum ica_status status = append_for_each(&text, sql->text, parameter, err);
    if (!status) {
        struct ica_sql batched = *sql;
        batched.text = ica_buffer_text(&text);
        status = ica_sql_prepare(database, &batched, &out->statement, err);
    }
    ica_buffer_clear(&text);
    return status;
}

static enum ica_status visit_batch(const struct ica_lookup *lookup, const int64_t numbers[],
                                   size_t n, ica_visit_row *visit, void *context,
                                   struct ica_error *err)
{
    struct ica_buffer array = {.max_bytes = MAX_TEXT_BYTES};
    enum ica_status status = ica_buffer_append_text(&array, "{", err);
    for (size_t i = 0; i < n && !status; i++) {
        status = ica_buffer_printf(&array, err, "%" PRId64 "%c", numbers[i], i + 1 < n ? ',' : '}');
    }
    if (!status) {
        ica_bind_text(lookup->statement, lookup->parameter, ica_buffer_text(&array));
        status = ica_rows_visit(lookup->database, lookup->statement, visit, context, err);
    }
    ica_buffer_clear(&array);
    return status;
}

enum ica_status ica_lookup_visit(const struct ica_lookup *lookup, const int64_t numbers[], size_t n,
                                 ica_visit_row *visit, void *context, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    if (ica_database_dialect(lookup->database) == ICA_SQL_POSTGRES) {
        for (size_t i = 0; i < n && !status; i += BATCH) {
            status =
                visit_batch(lookup, numbers + i, ica_size_min(n - i, BATCH), visit, context, err);
        }
        return status;
    }
    for (size_t i = 0; i < n && !status; i++) {
        ica_bind_int(lookup->statement, lookup->parameter, numbers[i]);
        status = ica_rows_visit(lookup->database, lookup->statement, visit, context, err);
    }
    return status;
}

enum ica_status ica_lookup_run(const struct ica_database *database, const struct ica_sql *sql,
                               int parameter, const int64_t numbers[], size_t n,
                               ica_visit_row *visit, void *context, struct ica_error *err)
{
    struct ica_lookup lookup;
    enum ica_status status = ica_lookup_prepare(database, sql, parameter, &lookup, err);
    status = status ? status : ica_lookup_visit(&lookup, numbers, n, visit, context, err);
    ica_statement_free(lookup.statement);
    return status;
}
