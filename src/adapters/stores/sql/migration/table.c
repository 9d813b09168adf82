/* SPDX-License-Identifier: Apache-2.0 */
/* Copies and verifies one table of a migration. Resuming needs no checkpoint: rows are committed in
 * key order, so the target's row count says where to continue, and their checksum says whether the
 * source still begins with them. */
#include "adapters/stores/sql/migration/table.h"

#include <stdlib.h>
#include <string.h>

#include "base/buffer.h"
#include "base/choice.h"
#include "base/text.h"
#include "base/writer.h"
#include "domain/stages.h"
#include "support/sql/rows.h"

#define MAX_COLUMNS     64
#define MAX_NAME_BYTES  64
#define MAX_SQL_BYTES   ((size_t)16 << 10)
#define MAX_BATCH_ROWS  10000
#define MAX_BATCH_BYTES ((size_t)16 << 20)

enum type { INTEGER, BOOLEAN, REAL, TEXT, BLOB, OFFLOADED };

struct column {
    char name[MAX_NAME_BYTES];
    enum type type;
};

struct columns {
    struct column items[MAX_COLUMNS];
    size_t n;
};

/* The sum of the rows' hashes, because the two databases may sort text differently. */
struct checksum {
    size_t n_rows;
    uint8_t sum[ICA_SHA256_TEXT_SIZE];
};

/* ---- Columns ---- */

static enum type type_from_name(const char *name)
{
    static const struct ica_choice types[] = {
        {"integer", INTEGER},       {"bigint", INTEGER}, {"smallint", INTEGER},
        {"boolean", BOOLEAN},       {"real", REAL},      {"blob", BLOB},
        {"double precision", REAL}, {"bytea", BLOB},     {0}};
    int type = TEXT;
    (void)ica_choice_find(types, name, &type);
    return (enum type)type;
}

static enum ica_status read_columns(const struct ica_database *database, const char *table,
                                    struct columns *out, struct ica_error *err)
{
    const char *sql = ica_database_choose(
        database, "SELECT name, lower(type) FROM pragma_table_info(?1)",
        "SELECT attname::text, format_type(atttypid, NULL) FROM pg_attribute"
        " WHERE attrelid = to_regclass(?1) AND attnum > 0 AND NOT attisdropped");
    struct ica_cursor rows = ica_cursor_open(database, ICA_SQL(sql, ICA_AS_TEXT(table)), err);
    out->n = 0;
    while (ica_cursor_next(&rows)) {
        if (out->n == MAX_COLUMNS) {
            rows.status =
                ica_error_set(err, ICA_ECORRUPT, "Table %s of %.200s has over %d columns.", table,
                              database->path, MAX_COLUMNS);
            break;
        }
        struct column *column = &out->items[out->n++];
        ica_row_copy_text(rows.row, 0, column->name, sizeof column->name);
        column->type = type_from_name(ica_row_text(rows.row, 1));
    }
    enum ica_status status = ica_cursor_close(&rows);
    return status || out->n > 0
               ? status
               : ica_error_set(err, ICA_ECORRUPT, "%.200s has no table %s.", database->path, table);
}

static bool has_column(const struct columns *columns, const char *name)
{
    for (size_t i = 0; i < columns->n; i++) {
        if (strcmp(columns->items[i].name, name) == 0) {
            return true;
        }
    }
    return false;
}

static enum ica_status find_shared_columns(const struct ica_table_pair *pair, struct columns *out,
                                           struct ica_error *err)
{
    struct columns source;
    struct columns target;
    enum ica_status status = read_columns(pair->source, pair->source_name, &source, err);
    status = status ? status : read_columns(pair->target, pair->target_name, &target, err);
    out->n = 0;
    for (size_t i = 0; !status && i < target.n; i++) {
        if (pair->offloaded && strcmp(target.items[i].name, pair->offloaded) == 0) {
            target.items[i].type = OFFLOADED;
        }
        if (has_column(&source, target.items[i].name)) {
            out->items[out->n++] = target.items[i];
        }
    }
    return status;
}

/* ---- Statements ---- */

static void write_names(struct ica_writer *sql, const struct columns *columns)
{
    for (size_t i = 0; i < columns->n; i++) {
        ica_write(sql, "%s\"%s\"", i ? ", " : "", columns->items[i].name);
    }
}

/* `order` may be NULL. */
static enum ica_status prepare_select(const struct ica_database *database, const char *table,
                                      const struct columns *columns, const char *order,
                                      struct ica_statement **out, struct ica_error *err)
{
    struct ica_buffer sql = {.max_bytes = MAX_SQL_BYTES};
    struct ica_writer *text = ICA_WRITER(&sql, err);
    ica_write_text(text, "SELECT ");
    write_names(text, columns);
    ica_write(text, " FROM %s%s%s", table, order ? " ORDER BY " : "", order ? order : "");
    ICA_WRITE_WITH(text, ica_database_prepare(database, ica_buffer_text(&sql), out, err));
    if (!text->status) {
        ica_statement_stream(*out);
    }
    ica_buffer_clear(&sql);
    return text->status;
}

static enum ica_status prepare_insert(const struct ica_table_pair *pair,
                                      const struct columns *columns, struct ica_statement **out,
                                      struct ica_error *err)
{
    const char *values =
        ica_database_choose(pair->target, ") VALUES (", ") OVERRIDING SYSTEM VALUE VALUES (");
    struct ica_buffer sql = {.max_bytes = MAX_SQL_BYTES};
    struct ica_writer *text = ICA_WRITER(&sql, err);
    ica_write(text, "INSERT INTO %s (", pair->target_name);
    write_names(text, columns);
    for (size_t i = 0; i < columns->n; i++) {
        ica_write(text, "%s?%zu", i ? ", " : values, i + 1);
    }
    ica_write_text(text, ")");
    ICA_WRITE_WITH(text, ica_database_prepare(pair->target, ica_buffer_text(&sql), out, err));
    ica_buffer_clear(&sql);
    return text->status;
}

static enum ica_status report(const struct ica_table_pair *pair, const char *stage, size_t n_rows,
                              struct ica_error *err)
{
    return ica_monitor_step(pair->monitor, stage, n_rows, 0)
               ? ICA_OK
               : ica_error_set(err, ICA_ECANCELLED, "The migration was cancelled.");
}

/* ---- Checksums ---- */

void ica_offloaded_hash(struct ica_statement *row, int column, char out[ICA_SHA256_TEXT_SIZE])
{
    const void *bytes = ica_column_blob(row, column);
    const size_t size = ica_column_size(row, column);
    if (size == ICA_SHA256_TEXT_SIZE - 1) {
        memcpy(out, bytes, size);
        out[size] = 0;
        return;
    }
    ica_sha256_of(size ? bytes : "", size, out);
}

static void hash_bytes(struct ica_sha256 *hash, const void *bytes, size_t size)
{
    ica_sha256_add(hash, &size, sizeof size);
    ica_sha256_add(hash, size ? bytes : "", size);
}

/* SQLite accepts invalid UTF-8, which is repaired on the way to PostgreSQL. */
static void hash_text(struct ica_sha256 *hash, const char *text)
{
    size_t size = strlen(text);
    char *repaired = ica_text_is_utf8(text, size) ? NULL : ica_text_copy_exact(text, size);
    hash_bytes(hash, repaired ? repaired : text, repaired ? strlen(repaired) : size);
    free(repaired);
}

static void hash_value(struct ica_sha256 *hash, struct ica_statement *row, int column,
                       enum type type)
{
    const bool is_null = ica_column_is_null(row, column);
    ica_sha256_add(hash, &is_null, sizeof is_null);
    if (is_null) {
        return;
    }
    if (type == INTEGER || type == BOOLEAN) {
        const int64_t value = ica_column_int64(row, column);
        ica_sha256_add(hash, &value, sizeof value);
    } else if (type == REAL) {
        const double value = ica_column_double(row, column) + 0.0; /* SQLite drops the sign of -0 */
        ica_sha256_add(hash, &value, sizeof value);
    } else if (type == OFFLOADED) {
        char sha256[ICA_SHA256_TEXT_SIZE];
        ica_offloaded_hash(row, column, sha256);
        hash_text(hash, sha256);
    } else if (type == TEXT) {
        hash_text(hash, ica_row_text(row, column));
    } else {
        const void *bytes = ica_column_blob(row, column);
        hash_bytes(hash, bytes, ica_column_size(row, column));
    }
}

static void add_row(struct checksum *checksum, struct ica_statement *row,
                    const struct columns *columns)
{
    struct ica_sha256 hash;
    char digest[ICA_SHA256_TEXT_SIZE];
    ica_sha256_init(&hash);
    for (size_t i = 0; i < columns->n; i++) {
        hash_value(&hash, row, (int)i, columns->items[i].type);
    }
    ica_sha256_text(&hash, digest);
    for (size_t i = 0; i < sizeof digest; i++) {
        checksum->sum[i] = (uint8_t)(checksum->sum[i] + digest[i]);
    }
    checksum->n_rows++;
}

static bool is_same(const struct checksum *a, const struct checksum *b)
{
    return a->n_rows == b->n_rows && memcmp(a->sum, b->sum, sizeof a->sum) == 0;
}

/* Add the next rows of `select` until the checksum covers `limit`. */
static enum ica_status add_rows(const struct ica_table_pair *pair,
                                const struct ica_database *database, struct ica_statement *select,
                                const struct columns *columns, size_t limit,
                                struct checksum *checksum, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (bool row = true; row && !status && checksum->n_rows < limit;) {
        status = ica_database_step(database, select, &row, err);
        if (!status && row) {
            add_row(checksum, select, columns);
            status = report(pair, ICA_STAGE_VERIFYING, checksum->n_rows, err);
        }
    }
    return status;
}

static enum ica_status checksum_table(const struct ica_table_pair *pair,
                                      const struct ica_database *database, const char *table,
                                      const struct columns *columns, struct checksum *out,
                                      struct ica_error *err)
{
    struct ica_statement *select = NULL;
    enum ica_status status = prepare_select(database, table, columns, NULL, &select, err);
    status = status ? status : add_rows(pair, database, select, columns, SIZE_MAX, out, err);
    ica_statement_free(select);
    return status;
}

enum ica_status ica_table_verify(const struct ica_table_pair *pair, struct ica_error *err)
{
    struct columns columns;
    struct checksum source = {0};
    struct checksum target = {0};
    enum ica_status status = find_shared_columns(pair, &columns, err);
    status = status ? status
                    : checksum_table(pair, pair->source, pair->source_name, &columns, &source, err);
    status = status ? status
                    : checksum_table(pair, pair->target, pair->target_name, &columns, &target, err);
    return status || is_same(&source, &target)
               ? status
               : ica_error_set(
                     err, ICA_ECORRUPT,
                     "The copy of table %s (%zu rows) differs from its source (%zu rows).",
                     pair->source_name, target.n_rows, source.n_rows);
}

/* ---- Copying ---- */

static bool has_null(struct ica_statement *row, const struct columns *columns)
{
    for (int i = 0; i < (int)columns->n; i++) {
        if (ica_column_is_null(row, i)) {
            return true;
        }
    }
    return false;
}

/* Returns about how many bytes the row has. `sha256` is room for the offloaded column. */
static size_t bind_row(struct ica_statement *insert, struct ica_statement *row,
                       const struct columns *columns, char sha256[ICA_SHA256_TEXT_SIZE])
{
    size_t bytes = 0;
    /* Clearing forgets the types, so PostgreSQL has to parse the statement again. */
    if (has_null(row, columns)) {
        ica_bind_clear(insert);
    }
    for (int i = 0; i < (int)columns->n; i++) {
        if (ica_column_is_null(row, i)) {
            continue;
        }
        switch (columns->items[i].type) {
        case INTEGER:
            ica_bind_int(insert, i + 1, ica_column_int64(row, i));
            break;
        case BOOLEAN:
            ica_bind_bool(insert, i + 1, ica_column_int64(row, i) != 0);
            break;
        case REAL:
            ica_bind_double(insert, i + 1, ica_column_double(row, i));
            break;
        case TEXT:
            ica_bind_text(insert, i + 1, ica_column_string(row, i));
            break;
        case OFFLOADED:
            ica_offloaded_hash(row, i, sha256);
            ica_bind_bytes(insert, i + 1, sha256);
            break;
        case BLOB: {
            const void *blob = ica_column_blob(row, i);
            ica_bind_blob(insert, i + 1, blob ? blob : "", ica_column_size(row, i));
            bytes += ica_column_size(row, i);
            break;
        }
        }
    }
    return bytes;
}

struct copy {
    const struct ica_table_pair *pair;
    struct columns columns;
    struct ica_statement *select;
    struct ica_statement *insert;
    size_t n_rows; /* rows in the target so far */
    bool has_more;
};

static enum ica_status insert_batch(struct copy *copy, struct ica_error *err)
{
    const struct ica_table_pair *pair = copy->pair;
    enum ica_status status = ICA_OK;
    char sha256[ICA_SHA256_TEXT_SIZE];
    size_t bytes = 0;
    for (int n = 0; n < MAX_BATCH_ROWS && bytes < MAX_BATCH_BYTES && !status; n++) {
        status = ica_database_step(pair->source, copy->select, &copy->has_more, err);
        if (status || !copy->has_more) {
            break;
        }
        bytes += bind_row(copy->insert, copy->select, &copy->columns, sha256);
        status = ica_database_enqueue(pair->target, copy->insert, err);
        copy->n_rows++;
    }
    return status;
}

/* Step `copy->select` past the rows that the target has. */
static enum ica_status skip_copied_rows(struct copy *copy, struct ica_error *err)
{
    const struct ica_table_pair *pair = copy->pair;
    struct checksum source = {0};
    struct checksum target = {0};
    enum ica_status status = ica_database_begin(pair->target, err);
    if (!status) {
        status =
            checksum_table(pair, pair->target, pair->target_name, &copy->columns, &target, err);
        status = ica_database_end(pair->target, status, err);
    }
    if (!status) {
        status =
            add_rows(pair, pair->source, copy->select, &copy->columns, target.n_rows, &source, err);
    }
    copy->n_rows = target.n_rows;
    return status || is_same(&source, &target)
               ? status
               : ica_error_set(err, ICA_ECONFLICT, "Table %s differs from its partial copy.",
                               pair->source_name);
}

enum ica_status ica_table_copy(const struct ica_table_pair *pair, struct ica_error *err)
{
    struct copy copy = {.pair = pair, .has_more = true};
    enum ica_status status = find_shared_columns(pair, &copy.columns, err);
    status = status ? status
                    : prepare_select(pair->source, pair->source_name, &copy.columns, pair->key,
                                     &copy.select, err);
    status = status ? status : skip_copied_rows(&copy, err);
    status = status ? status : prepare_insert(pair, &copy.columns, &copy.insert, err);
    while (!status && copy.has_more) {
        status = ica_database_begin(pair->target, err);
        status = status ? status : ica_database_end(pair->target, insert_batch(&copy, err), err);
        status = status ? status : report(pair, ICA_STAGE_COPYING, copy.n_rows, err);
    }
    ica_statement_free(copy.insert);
    ica_statement_free(copy.select);
    return status;
}
