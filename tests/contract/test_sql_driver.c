/* SPDX-License-Identifier: Apache-2.0 */
/* The contract of the SQL drivers and their pools. */
#include "support/cmocka_all.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "support/sql/statement.h"
#include "support/sql/test_stores.h"

#define N_ROWS    2048 /* several fetches, and more than one pipeline */
#define N_THREADS 24   /* more than a pool has connections */
#define N_ROUNDS  5

struct fixture {
    char folder[32];
    struct ica_sql_pool *pool;
    const struct ica_database *database; /* a write connection */
    struct ica_error err;
};

static void require(const struct fixture *f, enum ica_status status)
{
    if (status) {
        fail_msg("%s", f->err.text);
    }
}

static void run(struct fixture *f, const char *sql)
{
    require(f, ica_database_run(f->database, sql, &f->err));
}

static struct ica_statement *prepare(struct fixture *f, const char *sql)
{
    struct ica_statement *statement = NULL;
    require(f, ica_database_prepare(f->database, sql, &statement, &f->err));
    return statement;
}

static bool step(struct fixture *f, struct ica_statement *statement)
{
    bool row = false;
    require(f, ica_database_step(f->database, statement, &row, &f->err));
    return row;
}

/* -1 if it fails; also for other threads. */
static int64_t ask(const struct ica_database *database, const char *sql)
{
    struct ica_statement *statement = NULL;
    bool row = false;
    bool has_row = !ica_database_prepare(database, sql, &statement, NULL) &&
                   !ica_database_step(database, statement, &row, NULL) && row;
    int64_t answer = has_row ? ica_column_int64(statement, 0) : -1;
    ica_statement_free(statement);
    return answer;
}

static void take(struct fixture *f)
{
    require(f, ica_pool_take(f->pool, ICA_CONNECTION_WRITE, &f->database, &f->err));
}

static void give_back(struct fixture *f)
{
    (void)ica_pool_give_back(f->pool, f->database, ICA_OK);
    f->database = NULL;
}

static int set_up(void **state)
{
    char path[48];
    struct fixture *f = calloc(1, sizeof *f);
    assert_non_null(f);
    (void)snprintf(f->folder, sizeof f->folder, "/tmp/ica-sql-XXXXXX");
    assert_non_null(mkdtemp(f->folder));
    (void)snprintf(path, sizeof path, "%s/store.db", f->folder);
    f->pool = test_pool_open(path);
    take(f);
    run(f, "CREATE TABLE t (n bigint PRIMARY KEY)");
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    char command[48];
    give_back(f);
    ica_pool_release(f->pool);
    (void)snprintf(command, sizeof command, "rm -r %s", f->folder);
    assert_int_equal(system(command), 0); /* NOLINT(cert-env33-c) */
    free(f);
    return 0;
}

static void values_come_back_as_they_were_bound(void **state)
{
    struct fixture *f = *state;
    struct ica_statement *row = prepare(f, "SELECT ?1, ?3, ?4, ?5, ?6, ?7, ?8, ?10, '?2'");
    ica_bind_int(row, 1, INT64_MIN + 1);
    ica_bind_int(row, 2, 5);
    ica_bind_bool(row, 3, true);
    ica_bind_double(row, 4, -0.1);
    ica_bind_text(row, 5, "it's ?1 \\ \xc3\xa9");
    ica_bind_blob(row, 6, "\0\xff", 2);
    ica_bind_blob(row, 7, "", 0);
    ica_bind_text(row, 8, NULL);
    ica_bind_int(row, 99, 5);
    assert_true(step(f, row));
    assert_int_equal(ica_column_count(row), 9);
    assert_int_equal(ica_column_int64(row, 0), INT64_MIN + 1);
    assert_int_equal(ica_column_int(row, 1), 1);
    assert_true(ica_column_double(row, 2) == -0.1);
    assert_string_equal(ica_column_string(row, 3), "it's ?1 \\ \xc3\xa9");
    assert_int_equal(ica_column_size(row, 4), 2);
    assert_memory_equal(ica_column_blob(row, 4), "\0\xff", 2);
    assert_false(ica_column_is_null(row, 5));
    assert_null(ica_column_string(row, 6));
    assert_true(ica_column_is_null(row, 7));
    assert_string_equal(ica_column_string(row, 8), "?2");
    assert_false(step(f, row));
    ica_statement_free(row);
}

static void invalid_utf8_is_no_error(void **state)
{
    struct fixture *f = *state;
    struct ica_statement *row = prepare(f, "SELECT ?1");
    ica_bind_text(row, 1, "Caf\xe9\n");
    assert_true(step(f, row));
    assert_string_equal(ica_column_string(row, 0),
                        ica_database_choose(f->database, "Caf\xe9\n", "Caf\xef\xbf\xbd\n"));
    ica_statement_free(row);
}

static void sums_and_literals_are_numbers(void **state)
{
    struct fixture *f = *state;
    run(f, "INSERT INTO t VALUES (9223372036854775806), (1), (-20000), (0)");
    assert_int_equal(ica_database_changes(f->database), 4);
    assert_int_equal(ask(f->database, "SELECT sum(n) FROM t WHERE n > 0"), INT64_MAX);
    assert_int_equal(ask(f->database, "SELECT sum(n) FROM t WHERE n <= 0"), -20000);
    assert_int_equal(ask(f->database, "SELECT sum(n) FROM t WHERE n = 0"), 0);
    assert_int_equal(ask(f->database, "SELECT -7"), -7);
    struct ica_statement *row = prepare(f, "SELECT 12345.0625");
    assert_true(step(f, row));
    assert_true(ica_column_double(row, 0) == 12345.0625);
    ica_statement_free(row);
}

static enum ica_status enqueue_rows(struct fixture *f, int64_t modulus)
{
    struct ica_statement *insert = prepare(f, "INSERT INTO t VALUES (?1)");
    enum ica_status status = ica_database_begin(f->database, &f->err);
    for (int64_t i = 0; i < N_ROWS && !status; i++) {
        ica_bind_int(insert, 1, i % modulus);
        status = ica_database_enqueue(f->database, insert, &f->err);
    }
    ica_statement_free(insert);
    return ica_database_end(f->database, status, &f->err);
}

static void a_failed_bulk_write_leaves_nothing(void **state)
{
    struct fixture *f = *state;
    assert_int_not_equal(enqueue_rows(f, N_ROWS - 5), ICA_OK);
    assert_false(ica_database_in_transaction(f->database));
    assert_non_null(strcasestr(f->err.text, "unique"));
    assert_int_equal(ask(f->database, "SELECT count(*) FROM t"), 0);
}

static void other_statements_run_while_one_is_streamed(void **state)
{
    struct fixture *f = *state;
    require(f, enqueue_rows(f, N_ROWS));
    require(f, ica_database_begin(f->database, &f->err));
    struct ica_statement *rows = prepare(f, "SELECT n FROM t WHERE n >= ?1 ORDER BY n");
    ica_statement_stream(rows);
    for (int64_t first = 0; first < 2; first++) {
        int64_t expected = first;
        ica_bind_int(rows, 1, first);
        while (step(f, rows)) {
            assert_true(expected % 500 || ask(f->database, "SELECT 3") == 3);
            assert_int_equal(ica_column_int64(rows, 0), expected++);
        }
        assert_int_equal(expected, N_ROWS);
        ica_statement_reset(rows);
    }
    assert_true(step(f, rows));
    ica_statement_free(rows);
    require(f, ica_database_end(f->database, ICA_OK, &f->err));
}

static void a_reader_keeps_its_snapshot(void **state)
{
    struct fixture *f = *state;
    const struct ica_database *reader = NULL;
    require(f, ica_pool_take(f->pool, ICA_CONNECTION_READ, &reader, &f->err));
    assert_int_equal(ask(reader, "SELECT count(*) FROM t"), 0);
    run(f, "INSERT INTO t VALUES (1)");
    assert_int_equal(ask(reader, "SELECT count(*) FROM t"), 0);
    (void)ica_pool_give_back(f->pool, reader, ICA_OK);
}

static void giving_back_rolls_back(void **state)
{
    struct fixture *f = *state;
    require(f, ica_database_begin(f->database, &f->err));
    run(f, "INSERT INTO t VALUES (1)");
    give_back(f);
    take(f);
    assert_int_equal(ask(f->database, "SELECT count(*) FROM t"), 0);
}

struct attempts {
    const char *failure; /* run by the first attempt */
    int n;
};

static enum ica_status fail_once(const struct ica_database *database, void *context,
                                 struct ica_error *err)
{
    struct attempts *attempts = context;
    enum ica_status status =
        ica_database_run(database, "INSERT INTO t SELECT count(*) FROM t", err);
    return status || attempts->n++ ? status : ica_database_run(database, attempts->failure, err);
}

static void only_transient_failures_are_retried(void **state)
{
    static const char *const transient[] = {
        "DO $$ BEGIN RAISE serialization_failure; END $$",
        "DO $$ BEGIN RAISE deadlock_detected; END $$",
        "SELECT pg_terminate_backend(pg_backend_pid())",
    };
    struct fixture *f = *state;
    size_t n_transient = test_uses_postgres() ? ICA_ARRAY_LEN(transient) : 0;
    struct attempts attempts = {"INSERT INTO t VALUES (0)", 0};
    give_back(f);
    assert_int_not_equal(ica_pool_write(f->pool, fail_once, &attempts, &f->err), ICA_OK);
    assert_int_equal(attempts.n, 1);
    for (size_t i = 0; i < n_transient; i++) {
        attempts = (struct attempts){transient[i], 0};
        require(f, ica_pool_write(f->pool, fail_once, &attempts, &f->err));
        assert_int_equal(attempts.n, 2);
    }
    take(f);
    assert_int_equal(ask(f->database, "SELECT count(*) FROM t"), n_transient);
}

/* PostgreSQL only. The second insert returns once the server has ended the first session. */
static void a_stalled_bulk_writer_loses_its_locks(void **state)
{
    struct fixture *f = *state;
    const struct ica_database *other = NULL;
    struct ica_statement *insert = prepare(f, "INSERT INTO t VALUES (1)");
    require(f, ica_database_begin(f->database, &f->err));
    assert_int_equal(ask(f->database, "SELECT current_setting("
                                      "'idle_in_transaction_session_timeout') <> '0'"),
                     1);
    run(f, "INSERT INTO t VALUES (0)");
    run(f, "SET LOCAL idle_in_transaction_session_timeout = 200");
    enum ica_status status = ica_database_enqueue(f->database, insert, &f->err);
    require(f, ica_pool_take(f->pool, ICA_CONNECTION_WRITE, &other, &f->err));
    require(f, ica_database_run(other, "INSERT INTO t VALUES (0)", &f->err));

    assert_int_equal(ica_database_end(f->database, status, &f->err), ICA_EBUSY);
    assert_int_equal(ask(other, "SELECT count(*) FROM t"), 1);
    ica_statement_free(insert);
    (void)ica_pool_give_back(f->pool, other, ICA_OK);
}

static enum ica_status log_event(const struct ica_database *database, void *context,
                                 struct ica_error *err)
{
    (void)context;
    return ica_database_run(database,
                            "INSERT INTO events (kind, collection) VALUES ('changed', '')", err);
}

/* Returns NULL if every write succeeded and no snapshot had a gap. */
static void *write_and_read_events(void *pool)
{
    bool is_good = true;
    for (int i = 0; i < N_ROUNDS && is_good; i++) {
        const struct ica_database *outer = NULL;
        const struct ica_database *inner = NULL;
        is_good = !ica_pool_write(pool, log_event, NULL, NULL) &&
                  !ica_pool_take(pool, ICA_CONNECTION_READ, &outer, NULL) &&
                  !ica_pool_take(pool, ICA_CONNECTION_READ, &inner, NULL) &&
                  ask(inner, "SELECT max(id) - count(*) FROM events") == 0;
        (void)ica_pool_give_back(pool, inner, ICA_OK);
        (void)ica_pool_give_back(pool, outer, ICA_OK);
    }
    return is_good ? NULL : pool;
}

static void event_ids_become_visible_in_order(void **state)
{
    struct fixture *f = *state;
    pthread_t threads[N_THREADS];
    size_t n_failed = 0;
    give_back(f);
    for (size_t i = 0; i < N_THREADS; i++) {
        assert_int_equal(pthread_create(&threads[i], NULL, write_and_read_events, f->pool), 0);
    }
    for (size_t i = 0; i < N_THREADS; i++) {
        void *failed = NULL;
        assert_int_equal(pthread_join(threads[i], &failed), 0);
        n_failed += failed != NULL;
    }
    assert_int_equal(n_failed, 0);
    take(f);
    assert_int_equal(ask(f->database, "SELECT max(id) FROM events"), N_THREADS * N_ROUNDS);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(values_come_back_as_they_were_bound),
        TEST(invalid_utf8_is_no_error),
        TEST(sums_and_literals_are_numbers),
        TEST(a_failed_bulk_write_leaves_nothing),
        TEST(other_statements_run_while_one_is_streamed),
        TEST(a_reader_keeps_its_snapshot),
        TEST(giving_back_rolls_back),
        TEST(only_transient_failures_are_retried),
        TEST(event_ids_become_visible_in_order),
    };
    const struct CMUnitTest postgres_tests[] = {TEST(a_stalled_bulk_writer_loses_its_locks)};
    return cmocka_run_group_tests(tests, NULL, NULL) +
           (test_uses_postgres() ? cmocka_run_group_tests(postgres_tests, NULL, NULL) : 0);
}
