/* SPDX-License-Identifier: Apache-2.0 */
/* Log-ins, quotas and idempotency keys, as two servers of one store see them. */
#include "support/cmocka_all.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "adapters/stores/sql/server_state/server_state.h"
#include "adapters/stores/sqlite/server_state/server_state.h"
#include "base/file_io.h"
#include "support/sql/test_stores.h"

static double time_s;

static double now_s(struct ica_clock *self)
{
    (void)self;
    return time_s;
}

static struct ica_clock test_clock = {.now_s = now_s};
static char folder[64];
static char path[96];
static struct ica_server_state one;
static struct ica_server_state two;

static void reopen(struct ica_server_state *server, const char *file)
{
    ica_server_state_close(server);
    if (test_uses_postgres()) {
        struct ica_sql_pool *pool = test_pool_open(file);
        assert_int_equal(ica_sql_server_state_open(server, pool, &test_clock, NULL), ICA_OK);
        ica_pool_release(pool);
    } else {
        assert_int_equal(ica_sqlite_server_state_open(server, file, &test_clock, NULL), ICA_OK);
    }
}

static int set_up(void **state)
{
    (void)state;
    time_s = 1e6;
    (void)snprintf(folder, sizeof folder, "/tmp/ica-state-XXXXXX");
    assert_non_null(mkdtemp(folder));
    (void)snprintf(path, sizeof path, "%s/state.db", folder);
    reopen(&one, path);
    reopen(&two, path);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    ica_server_state_close(&one);
    ica_server_state_close(&two);
    return (!test_uses_postgres() && unlink(path)) || rmdir(folder);
}

/* ---- Idempotency keys ---- */

static enum ica_claim claim(const struct ica_server_state *server, int key, const char *request)
{
    struct ica_idempotency_store *store = server->idempotency;
    char text[16];
    struct ica_stored_response response;
    enum ica_claim result;
    (void)snprintf(text, sizeof text, "%d", key);
    assert_int_equal(store->ops->claim(store, text, request, &result, &response, NULL), ICA_OK);
    if (result == ICA_CLAIM_ANSWERED) {
        assert_int_equal(response.status, key);
        assert_string_equal(response.location, "/there");
        assert_string_equal(response.etag, "");
        assert_int_equal(response.body.data[0], 'x');
        ica_buffer_clear(&response.body);
    }
    return result;
}

/* Store a response of so many bytes; 0 frees the key. */
static void finish(const struct ica_server_state *server, int key, size_t size)
{
    struct ica_idempotency_store *store = server->idempotency;
    char text[16];
    struct ica_stored_response response = {
        .status = (unsigned)key, .location = "/there", .body = {.size = size}};
    response.body.data = malloc(size + 1);
    assert_non_null(response.body.data);
    memset(response.body.data, 'x', size);
    (void)snprintf(text, sizeof text, "%d", key);
    assert_int_equal(store->ops->finish(store, text, size ? &response : NULL, NULL), ICA_OK);
    free(response.body.data);
}

static void test_claims(void **state)
{
    (void)state;
    assert_int_equal(claim(&one, 1, "a"), ICA_CLAIM_GRANTED);
    assert_int_equal(claim(&two, 1, "a"), ICA_CLAIM_PENDING);
    finish(&one, 1, 1);
    assert_int_equal(claim(&two, 1, "a"), ICA_CLAIM_ANSWERED);
    assert_int_equal(claim(&two, 1, "b"), ICA_CLAIM_MISMATCH);
    assert_int_equal(claim(&one, 2, "a"), ICA_CLAIM_GRANTED);
    finish(&one, 2, 0);
    assert_int_equal(claim(&two, 2, "b"), ICA_CLAIM_GRANTED);
    time_s += ICA_STORED_RESPONSE_S - 1;
    assert_int_equal(claim(&one, 1, "a"), ICA_CLAIM_ANSWERED);
    time_s += 2;
    assert_int_equal(claim(&one, 1, "a"), ICA_CLAIM_GRANTED);
}

static void test_a_claim_expires_without_heartbeats(void **state)
{
    (void)state;
    assert_int_equal(claim(&one, 1, "a"), ICA_CLAIM_GRANTED);
    for (int i = 0; i < 3 * ICA_CLAIM_LEASE_S; i++) {
        time_s++;
        assert_int_equal(one.idempotency->ops->renew(one.idempotency, NULL), ICA_OK);
        assert_int_equal(claim(&two, 1, "a"), ICA_CLAIM_PENDING);
    }
    time_s += ICA_CLAIM_LEASE_S + 1;
    assert_int_equal(claim(&two, 1, "a"), ICA_CLAIM_GRANTED);
    finish(&one, 1, 1); /* too late */
    assert_int_equal(claim(&one, 1, "a"), ICA_CLAIM_PENDING);
}

static void test_number_of_responses(void **state)
{
    (void)state;
    for (int i = 0; i < ICA_MAX_STORED_RESPONSES; i++) {
        assert_int_equal(claim(&one, i, "a"), ICA_CLAIM_GRANTED);
    }
    assert_int_equal(claim(&one, ICA_MAX_STORED_RESPONSES, "a"), ICA_CLAIM_NO_ROOM);
    finish(&one, 5, 1);
    finish(&one, 6, 1);
    assert_int_equal(claim(&one, ICA_MAX_STORED_RESPONSES, "a"), ICA_CLAIM_GRANTED);
    assert_int_equal(claim(&one, 4, "a"), ICA_CLAIM_PENDING);
    assert_int_equal(claim(&one, 6, "a"), ICA_CLAIM_ANSWERED);
}

static void test_bytes_of_responses(void **state)
{
    (void)state;
    for (int i = 0; i < 3; i++) {
        assert_int_equal(claim(&one, i, "a"), ICA_CLAIM_GRANTED);
        finish(&one, i, ICA_MAX_STORED_RESPONSE_BYTES / 2);
    }
    assert_int_equal(claim(&one, 2, "a"), ICA_CLAIM_ANSWERED);
    assert_int_equal(claim(&one, 1, "a"), ICA_CLAIM_ANSWERED);
    assert_int_equal(claim(&one, 0, "a"), ICA_CLAIM_GRANTED);
    finish(&one, 0, ICA_MAX_STORED_RESPONSE_BYTES + 1);
    assert_int_equal(claim(&one, 0, "a"), ICA_CLAIM_ANSWERED);
    assert_int_equal(claim(&one, 2, "a"), ICA_CLAIM_GRANTED);
}

/* ---- Log-ins ---- */

static void log_in(const struct ica_server_state *server, const char *token)
{
    assert_int_equal(server->logins->ops->add(server->logins, token, "key", NULL), ICA_OK);
}

static bool is_logged_in(const struct ica_server_state *server, const char *token)
{
    char key[ICA_SHA256_TEXT_SIZE];
    assert_int_equal(server->logins->ops->find(server->logins, token, key, NULL), ICA_OK);
    return strcmp(key, "key") == 0;
}

static void test_logins(void **state)
{
    (void)state;
    assert_int_equal(strlen(one.logins->realm), ICA_RANDOM_ID_SIZE - 1);
    assert_string_equal(one.logins->realm, two.logins->realm);
    log_in(&one, "a");
    log_in(&one, "b");
    assert_true(is_logged_in(&two, "a"));
    assert_int_equal(two.logins->ops->remove(two.logins, "a", NULL), ICA_OK);
    assert_false(is_logged_in(&one, "a"));
    time_s += ICA_LOGIN_S - 1;
    assert_true(is_logged_in(&two, "b"));
    time_s += 2;
    assert_false(is_logged_in(&two, "b"));
}

static void test_the_oldest_login_is_dropped(void **state)
{
    (void)state;
    for (int i = 0; i <= ICA_MAX_LOGINS; i++) {
        char token[16];
        (void)snprintf(token, sizeof token, "%d", i);
        log_in(&one, token);
    }
    assert_false(is_logged_in(&two, "0"));
    assert_true(is_logged_in(&two, "1"));
}

/* ---- Quotas ---- */

/* Take one of a quota of two a minute. Returns the seconds to wait. */
static int take(const struct ica_server_state *server, const char *key, const char *unit)
{
    const struct ica_quota quota = {.key = key, .unit = unit, .max = 2, .period_s = 60};
    double wait_s;
    assert_int_equal(server->quotas->ops->take(server->quotas, &quota, &wait_s, NULL), ICA_OK);
    return (int)wait_s;
}

static void test_quotas(void **state)
{
    (void)state;
    assert_int_equal(take(&one, "a", "images"), 0);
    assert_int_equal(take(&two, "a", "images"), 0);
    assert_int_equal(take(&one, "a", "images"), 30);
    assert_int_equal(take(&one, "a", "requests"), 0);
    assert_int_equal(take(&one, "b", "images"), 0);
    time_s -= 86400; /* the clock is set back */
    assert_int_equal(take(&two, "a", "images"), 30);
    time_s += 30;
    assert_int_equal(take(&two, "a", "images"), 0);
}

/* ---- Two servers at once ---- */

#define N_RACES 50

static atomic_int n_units;
static atomic_int n_claims;

static void *race(void *context)
{
    const struct ica_server_state *server = context;
    const struct ica_quota quota = {
        .key = "a", .unit = "images", .max = N_RACES, .period_s = 60 * N_RACES};
    for (int i = 0; i < N_RACES; i++) {
        const char key[] = {(char)('A' + i), 0};
        struct ica_stored_response response;
        enum ica_claim result;
        double wait_s;
        n_units += !server->quotas->ops->take(server->quotas, &quota, &wait_s, NULL) && wait_s <= 0;
        n_claims += !server->idempotency->ops->claim(server->idempotency, key, "a", &result,
                                                     &response, NULL) &&
                    result == ICA_CLAIM_GRANTED;
    }
    return NULL;
}

static void test_nothing_is_granted_twice(void **state)
{
    pthread_t other;
    (void)state;
    assert_int_equal(pthread_create(&other, NULL, race, &two), 0);
    (void)race(&one);
    assert_int_equal(pthread_join(other, NULL), 0);
    assert_int_equal(n_units, N_RACES);
    assert_int_equal(n_claims, N_RACES);
}

/* ---- The file ---- */

static void test_a_damaged_file_is_replaced(void **state)
{
    static const char garbage[4096] = "no database";
    (void)state;
    ica_server_state_close(&one);
    ica_server_state_close(&two);
    assert_int_equal(ica_file_replace(path, garbage, sizeof garbage, NULL), ICA_OK);
    reopen(&one, path);
    reopen(&two, path);
    log_in(&one, "a");
    assert_true(is_logged_in(&two, "a"));
}

static void test_without_a_file_the_state_is_private(void **state)
{
    (void)state;
    reopen(&one, NULL);
    reopen(&two, "/dev/null/state.db");
    log_in(&one, "a");
    log_in(&two, "b");
    assert_true(is_logged_in(&one, "a") && is_logged_in(&two, "b"));
    assert_false(is_logged_in(&one, "b") || is_logged_in(&two, "a"));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(test_claims),
        TEST(test_a_claim_expires_without_heartbeats),
        TEST(test_number_of_responses),
        TEST(test_bytes_of_responses),
        TEST(test_logins),
        TEST(test_the_oldest_login_is_dropped),
        TEST(test_quotas),
        TEST(test_nothing_is_granted_twice),
    };
    const struct CMUnitTest file_tests[] = {
        TEST(test_a_damaged_file_is_replaced),
        TEST(test_without_a_file_the_state_is_private),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) +
           (test_uses_postgres() ? 0 : cmocka_run_group_tests(file_tests, NULL, NULL));
}
