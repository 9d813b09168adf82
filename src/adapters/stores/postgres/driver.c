/* SPDX-License-Identifier: Apache-2.0 */
/* The SQL driver for PostgreSQL, over libpq.
 *
 * Statements are prepared on the client only: a pooler would lose named ones. */
#include "adapters/stores/postgres/driver.h"

#include <ctype.h>
#include <endian.h>
#include <inttypes.h>
#include <libpq-fe.h>
#include <math.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/stores/postgres/connection.h"
#include "base/text.h"

/* ---- Numbers in PostgreSQL's binary format ---- */

/* The fixed ids of built-in types (pg_type.dat). */
enum postgres_type {
    POSTGRES_INFERRED = 0,
    POSTGRES_BOOL = 16,
    POSTGRES_BYTEA = 17,
    POSTGRES_INT8 = 20,
    POSTGRES_INT2 = 21,
    POSTGRES_INT4 = 23,
    POSTGRES_TEXT = 25,
    POSTGRES_FLOAT4 = 700,
    POSTGRES_FLOAT8 = 701,
    POSTGRES_NUMERIC = 1700,
};

#define NUMERIC_HEADER   8 /* bytes: number of digits, weight, sign, scale */
#define NUMERIC_BASE     10000
#define NUMERIC_NEGATIVE 0x4000

/* A signed big-endian number of 1 to 8 bytes. */
static int64_t read_integer(const char *bytes, int size)
{
    uint64_t value = (unsigned char)bytes[0] & 0x80 ? UINT64_MAX : 0;
    for (int i = 0; i < size; i++) {
        value = value << 8 | (unsigned char)bytes[i];
    }
    return (int64_t)value;
}

/* What sum() returns. A long double holds every 64-bit integer exactly. */
static long double read_numeric(const char *bytes, int size)
{
    long double value = 0;
    int64_t weight = read_integer(bytes + 2, 2) + 1;
    for (int at = NUMERIC_HEADER; at + 2 <= size; at += 2, weight--) {
        value = value * NUMERIC_BASE + (long double)read_integer(bytes + at, 2);
    }
    long double scale = powl(NUMERIC_BASE, fabsl((long double)weight));
    value = weight < 0 ? value / scale : value * scale;
    return read_integer(bytes + 4, 2) == NUMERIC_NEGATIVE ? -value : value;
}

/* A field of a binary result that is not NULL, converted from any numeric type or boolean; 0 for
 * other types. */
static long double read_number(const PGresult *result, int row, int column)
{
    const char *bytes = PQgetvalue(result, row, column);
    int size = PQgetlength(result, row, column);
    switch (PQftype(result, column)) {
    case POSTGRES_BOOL:
    case POSTGRES_INT2:
    case POSTGRES_INT4:
    case POSTGRES_INT8:
        return (long double)read_integer(bytes, size);
    case POSTGRES_FLOAT4: {
        int32_t bits = (int32_t)read_integer(bytes, size);
        float value;
        memcpy(&value, &bits, sizeof value);
        return value;
    }
    case POSTGRES_FLOAT8: {
        int64_t bits = read_integer(bytes, size);
        double value;
        memcpy(&value, &bits, sizeof value);
        return value;
    }
    case POSTGRES_NUMERIC:
        return read_numeric(bytes, size);
    default:
        return 0;
    }
}

/* ---- Statements ------------------------------------------------------------------------------ */

#define MAX_PARAMETERS  64
#define MAX_VALUE_BYTES (((size_t)1 << 30) - ((size_t)1 << 20)) /* a message holds under 1 GiB */
#define FIRST_FETCH     128 /* rows; a caller may only want a page */
#define LATER_FETCH     1024

struct statement {
    struct ica_statement base;
    struct ica_postgres_connection *connection;
    char *sql;
    enum ica_status bind_status;

    int n_parameters;
    bool is_used[MAX_PARAMETERS];
    Oid types[MAX_PARAMETERS];
    const char *values[MAX_PARAMETERS];
    int sizes[MAX_PARAMETERS];
    int formats[MAX_PARAMETERS];
    uint64_t numbers[MAX_PARAMETERS]; /* big-endian */
    char *repaired[MAX_PARAMETERS];   /* copies of texts that were not UTF-8 */

    PGresult *result; /* NULL: it has not run */
    int row;
    int n_requested; /* rows requested by the last fetch */
    bool is_streamed;
    uint64_t cursor;      /* 0: none is open */
    uint64_t transaction; /* the transaction that owns the cursor */
};

static struct statement *as_statement(struct ica_statement *statement)
{
    return (struct statement *)statement;
}

/* ---- Parameters ---- */

static void invalidate_parse(struct statement *statement)
{
    if (statement->connection->parsed == statement) {
        statement->connection->parsed = NULL;
    }
}

/* False if the statement lacks the parameter. */
static bool bind_value(struct statement *statement, int parameter, Oid type, const void *bytes,
                       size_t size)
{
    int i = parameter - 1;
    if (i < 0 || i >= statement->n_parameters || !statement->is_used[i]) {
        return false;
    }
    if (size > MAX_VALUE_BYTES) {
        statement->bind_status = ICA_EIO;
        return false;
    }
    if (statement->types[i] != type) {
        invalidate_parse(statement);
    }
    free(statement->repaired[i]);
    statement->repaired[i] = NULL;
    statement->types[i] = type;
    statement->values[i] = bytes;
    statement->sizes[i] = (int)size;
    return true;
}

static void bind_bits(struct statement *statement, int parameter, Oid type, uint64_t bits)
{
    if (bind_value(statement, parameter, type, NULL, sizeof bits)) {
        statement->numbers[parameter - 1] = htobe64(bits);
        statement->values[parameter - 1] = (const char *)&statement->numbers[parameter - 1];
    }
}

static void bind_int(struct ica_statement *self, int parameter, int64_t value)
{
    bind_bits(as_statement(self), parameter, POSTGRES_INT8, (uint64_t)value);
}

static void bind_bool(struct ica_statement *self, int parameter, bool value)
{
    (void)bind_value(as_statement(self), parameter, POSTGRES_BOOL, value ? "\1" : "", 1);
}

static void bind_double(struct ica_statement *self, int parameter, double value)
{
    uint64_t bits;
    memcpy(&bits, &value, sizeof bits);
    bind_bits(as_statement(self), parameter, POSTGRES_FLOAT8, bits);
}

static void bind_text(struct ica_statement *self, int parameter, const char *text)
{
    struct statement *statement = as_statement(self);
    size_t size = text ? strlen(text) : 0;
    if (size == 0 || ica_text_is_utf8(text, size)) {
        (void)bind_value(statement, parameter, POSTGRES_TEXT, text, size);
        return;
    }
    char *copy = ica_text_copy_exact(text, size);
    if (!copy) {
        statement->bind_status = ICA_ENOMEM;
    } else if (bind_value(statement, parameter, POSTGRES_TEXT, copy, strlen(copy))) {
        statement->repaired[parameter - 1] = copy;
    } else {
        free(copy);
    }
}

static void bind_blob(struct ica_statement *self, int parameter, const void *bytes, size_t size)
{
    (void)bind_value(as_statement(self), parameter, POSTGRES_BYTEA, bytes, size);
}

void ica_postgres_bind_binary(struct ica_statement *statement, int parameter, const void *bytes,
                              size_t size)
{
    (void)bind_value(as_statement(statement), parameter, POSTGRES_INFERRED, bytes, size);
}

static void bind_clear(struct ica_statement *self)
{
    as_statement(self)->bind_status = ICA_OK;
    for (int i = 1; i <= as_statement(self)->n_parameters; i++) {
        (void)bind_value(as_statement(self), i, POSTGRES_INFERRED, NULL, 0);
    }
}

/* ---- Preparing ---- */

/* Turn each ?N outside quotes into $N. False if a number is out of range. */
static bool number_parameters(struct statement *statement)
{
    bool is_quoted = false;
    for (char *at = statement->sql; *at; at++) {
        is_quoted ^= *at == '\'';
        if (is_quoted || *at != '?' || !isdigit((unsigned char)at[1])) {
            continue;
        }
        long number = strtol(at + 1, NULL, 10);
        if (number < 1 || number > MAX_PARAMETERS) {
            return false;
        }
        *at = '$';
        statement->is_used[number - 1] = true;
        if (number > statement->n_parameters) {
            statement->n_parameters = (int)number;
        }
    }
    for (int i = 0; i < statement->n_parameters; i++) { /* even a gap needs a type */
        statement->types[i] = statement->is_used[i] ? POSTGRES_INFERRED : POSTGRES_TEXT;
        statement->formats[i] = 1;
    }
    return true;
}

static void reset(struct ica_statement *self)
{
    struct statement *statement = as_statement(self);
    struct ica_postgres_connection *connection = statement->connection;
    PQclear(statement->result);
    statement->result = NULL;
    if (statement->cursor && statement->transaction == connection->n_transactions &&
        PQtransactionStatus(connection->libpq) == PQTRANS_INTRANS) {
        char sql[48];
        (void)snprintf(sql, sizeof sql, "CLOSE c%" PRIu64, statement->cursor);
        (void)ica_postgres_run(&connection->database, sql, NULL);
    }
    statement->cursor = 0;
}

static void destroy(struct ica_statement *self)
{
    reset(self);
    bind_clear(self);
    invalidate_parse(as_statement(self));
    free(as_statement(self)->sql);
    free(self);
}

static enum ica_status prepare(const struct ica_database *database, const char *sql,
                               struct ica_statement **out, struct ica_error *err)
{
    *out = NULL;
    struct statement *statement = calloc(1, sizeof *statement);
    char *copy = ica_text_copy(sql);
    if (!statement || !copy) {
        free(statement);
        free(copy);
        return ica_error_nomem(err, "a SQL statement");
    }
    statement->base.driver = &ica_postgres_driver;
    statement->connection = database->handle;
    statement->sql = copy;
    if (!number_parameters(statement)) {
        destroy(&statement->base);
        return ica_error_set(err, ICA_EIO, "A SQL statement can have at most %d parameters.",
                             MAX_PARAMETERS);
    }
    *out = &statement->base;
    return ICA_OK;
}

/* ---- Running ---- */

static struct ica_postgres_query as_query(const struct statement *statement)
{
    return (struct ica_postgres_query){statement->sql,   statement->n_parameters,
                                       statement->types, statement->values,
                                       statement->sizes, statement->formats};
}

static enum ica_status check_bindings(const struct statement *statement, struct ica_error *err)
{
    if (statement->bind_status == ICA_EIO) {
        return ica_error_set(err, ICA_EIO, "The database %.200s cannot store a value of 1 GiB.",
                             statement->connection->database.path);
    }
    return statement->bind_status ? ica_error_nomem(err, "a SQL parameter") : ICA_OK;
}

static enum ica_status fetch(struct statement *statement, int n_rows, struct ica_error *err)
{
    char sql[48];
    const struct ica_postgres_query query = {.sql = sql};
    (void)snprintf(sql, sizeof sql, "FETCH %d FROM c%" PRIu64, n_rows, statement->cursor);
    statement->n_requested = n_rows;
    PQclear(statement->result);
    statement->row = 0;
    return ica_postgres_query(statement->connection, &query, &statement->result, err);
}

/* A cursor, unlike single-row mode, lets other statements run between two steps. */
static enum ica_status open_cursor(struct statement *statement, struct ica_error *err)
{
    struct ica_postgres_connection *connection = statement->connection;
    struct ica_postgres_query query = as_query(statement);
    uint64_t cursor = ++connection->n_cursors;
    char *sql;
    if (asprintf(&sql, "DECLARE c%" PRIu64 " NO SCROLL CURSOR FOR %s", cursor, query.sql) < 0) {
        return ica_error_nomem(err, "a SQL statement");
    }
    query.sql = sql;
    enum ica_status status = ica_postgres_query(connection, &query, &statement->result, err);
    free(sql);
    if (status) {
        return status;
    }
    statement->cursor = cursor;
    statement->transaction = connection->n_transactions;
    return fetch(statement, FIRST_FETCH, err);
}

static enum ica_status start(struct statement *statement, struct ica_error *err)
{
    const struct ica_postgres_query query = as_query(statement);
    enum ica_status status = check_bindings(statement, err);
    statement->row = 0;
    if (status) {
        return status;
    }
    return statement->is_streamed && ica_postgres_in_transaction(&statement->connection->database)
               ? open_cursor(statement, err)
               : ica_postgres_query(statement->connection, &query, &statement->result, err);
}

static enum ica_status step(const struct ica_database *database, struct ica_statement *self,
                            bool *row, struct ica_error *err)
{
    struct statement *statement = as_statement(self);
    enum ica_status status = ICA_OK;
    (void)database;
    if (!statement->result) {
        status = start(statement, err);
    } else if (++statement->row == statement->n_requested && statement->cursor) {
        status = fetch(statement, LATER_FETCH, err);
    }
    *row = !status && statement->row < PQntuples(statement->result);
    if (!*row) {
        reset(self);
    }
    return status;
}

static enum ica_status enqueue(const struct ica_database *database, struct ica_statement *self,
                               struct ica_error *err)
{
    struct statement *statement = as_statement(self);
    const struct ica_postgres_query query = as_query(statement);
    if (!ica_postgres_in_transaction(database)) { /* no commit would report a failure */
        return ica_database_execute(database, self, err);
    }
    enum ica_status status = check_bindings(statement, err);
    return status ? status : ica_postgres_send(statement->connection, &query, statement, err);
}

static void stream(struct ica_statement *self)
{
    as_statement(self)->is_streamed = true;
}

/* ---- Columns ---- */

static int column_count(struct ica_statement *row)
{
    return PQnfields(as_statement(row)->result);
}

static bool column_is_null(struct ica_statement *row, int column)
{
    return PQgetisnull(as_statement(row)->result, as_statement(row)->row, column);
}

static long double column_number(struct ica_statement *row, int column)
{
    return column_is_null(row, column)
               ? 0
               : read_number(as_statement(row)->result, as_statement(row)->row, column);
}

static int64_t column_int64(struct ica_statement *row, int column)
{
    long double value = column_number(row, column);
    if (value >= (long double)INT64_MIN && value <= (long double)INT64_MAX) {
        return (int64_t)value;
    }
    return value < 0 ? INT64_MIN : INT64_MAX;
}

static double column_double(struct ica_statement *row, int column)
{
    return (double)column_number(row, column);
}

/* libpq ends binary values with a 0 too. */
static const char *column_string(struct ica_statement *row, int column)
{
    return column_is_null(row, column)
               ? NULL
               : PQgetvalue(as_statement(row)->result, as_statement(row)->row, column);
}

static const void *column_blob(struct ica_statement *row, int column)
{
    return column_string(row, column);
}

static size_t column_size(struct ica_statement *row, int column)
{
    return (size_t)PQgetlength(as_statement(row)->result, as_statement(row)->row, column);
}

/* ---- The connection ---- */

static int64_t changes(const struct ica_database *database)
{
    return ((const struct ica_postgres_connection *)database->handle)->n_changes;
}

static enum ica_sql_failure failure(const struct ica_database *database)
{
    return ((const struct ica_postgres_connection *)database->handle)->failure;
}

/* It applies from the next transaction on. */
static void set_lock_timeout(const struct ica_database *database, int milliseconds)
{
    ((struct ica_postgres_connection *)database->handle)->lock_timeout_ms = milliseconds;
}

const struct ica_sql_driver ica_postgres_driver = {
    .dialect = ICA_SQL_POSTGRES,
    .run = ica_postgres_run,
    .begin = ica_postgres_begin,
    .end = ica_postgres_end,
    .in_transaction = ica_postgres_in_transaction,
    .changes = changes,
    .failure = failure,
    .set_lock_timeout = set_lock_timeout,
    .prepare = prepare,
    .step = step,
    .enqueue = enqueue,
    .stream = stream,
    .reset = reset,
    .destroy = destroy,
    .bind_int = bind_int,
    .bind_bool = bind_bool,
    .bind_double = bind_double,
    .bind_text = bind_text,
    .bind_blob = bind_blob,
    .bind_clear = bind_clear,
    .column_count = column_count,
    .column_is_null = column_is_null,
    .column_int64 = column_int64,
    .column_double = column_double,
    .column_string = column_string,
    .column_blob = column_blob,
    .column_size = column_size,
};
