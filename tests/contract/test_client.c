/* SPDX-License-Identifier: Apache-2.0 */
/* The HTTP client and its retries, against a server on loopback. */
#include "support/cmocka_all.h"

#include <stdio.h>
#include <string.h>

#include "support/curl/client.h"
#include "support/test_http_server.h"

struct fixture {
    struct test_http_server *server;
    char url[64];
    size_t n_busy;       /* the first requests get status 503 ... */
    const char *headers; /* ... with these headers */
    struct ica_call call;
    struct ica_retries retries;
    struct ica_buffer received;
};

/* Unless it is busy, it answers with the head of the request. */
static void handle(void *context, const struct test_http_request *request, int fd)
{
    const struct fixture *it = context;
    if (request->number < it->n_busy) {
        test_http_answer(fd, 503, it->headers, "text/plain", "busy");
    } else {
        test_http_answer(fd, 200, "X-Name:  a value \r\n", "text/plain", request->head);
    }
}

/* Starts the server, after the test has said how it answers. */
static void serve(struct fixture *it, size_t n_busy, const char *headers)
{
    it->n_busy = n_busy;
    it->headers = headers;
    it->server = test_http_server_open(handle, it);
    (void)snprintf(it->url, sizeof it->url, "http://127.0.0.1:%u/",
                   test_http_server_port(it->server));
}

static int setup(void **state)
{
    static struct fixture it;
    it = (struct fixture){.retries = {.max = 2, .max_retry_after_s = 3600},
                          .received.max_bytes = 1024};
    it.call.request = (struct ica_call_request){
        .url = it.url, .max_answer_bytes = 1024, .is_direct = true, .context = &it};
    *state = &it;
    return 0;
}

static int teardown(void **state)
{
    struct fixture *it = *state;
    ica_call_clear(&it->call);
    ica_buffer_clear(&it->received);
    test_http_server_close(it->server);
    return 0;
}

static struct ica_retries *retry_if_busy(void *context)
{
    struct fixture *it = context;
    return it->call.response.status == 503 ? &it->retries : NULL;
}

static enum ica_status receive(void *context, const void *bytes, size_t size, struct ica_error *err)
{
    struct fixture *it = context;
    return ica_buffer_append(&it->received, bytes, size, err);
}

static bool never_waits(void *context)
{
    const struct fixture *it = context;
    return it->call.state != ICA_CALL_WAITING;
}

static void test_nothing_is_repeated_unasked(void **state)
{
    struct fixture *it = *state;
    serve(it, 1, "Retry-After: 7\r\n");
    ica_client_send(NULL, &it->call, NULL);
    assert_int_equal(it->call.response.status, 503);
    assert_true(it->call.response.retry_after_s == 7);
    assert_string_equal(ica_buffer_text(&it->call.response.answer), "busy");
    assert_int_equal(test_http_server_count(it->server), 1);
}

static void test_only_the_good_response_is_received(void **state)
{
    struct fixture *it = *state;
    serve(it, 2, "X-Busy: yes\r\n");
    it->call.request.receive = receive;
    ica_client_send(NULL, &it->call, retry_if_busy);
    assert_int_equal(it->call.response.status, 200);
    assert_int_equal(strncmp(ica_buffer_text(&it->received), "GET / ", 6), 0);
    assert_string_equal(ica_call_header(&it->call, "x-name"), "a value");
    assert_string_equal(ica_call_header(&it->call, "X-Busy"), "");
}

static void test_retries_run_out(void **state)
{
    struct fixture *it = *state;
    serve(it, 100, "");
    ica_client_send(NULL, &it->call, retry_if_busy);
    assert_int_equal(it->call.response.status, 503);
    assert_int_equal(test_http_server_count(it->server), 1 + it->retries.max);
}

static void test_too_long_a_wait_is_refused(void **state)
{
    struct fixture *it = *state;
    serve(it, 1, "Retry-After: 3601\r\n");
    ica_client_send(NULL, &it->call, retry_if_busy);
    assert_int_equal(it->call.response.status, 503);
    assert_false(it->call.response.was_cancelled);
}

static void test_a_wait_can_be_cancelled(void **state)
{
    struct fixture *it = *state;
    serve(it, 1, "Retry-After: 3600\r\n");
    it->call.request.may_go_on = never_waits;
    ica_client_send(NULL, &it->call, retry_if_busy);
    assert_true(it->call.response.was_cancelled);
    assert_int_equal(test_http_server_count(it->server), 1);
}

static void test_retry_after_holds_back_other_calls(void **state)
{
    struct fixture *it = *state;
    struct ica_client client = {0};
    struct ica_call other = {.request = it->call.request};
    serve(it, 1, "Retry-After: 3600\r\n");
    ica_client_send(&client, &it->call, NULL);
    assert_true(ica_client_retry(&client, &it->call, &it->retries));
    ica_client_start(&client, &other);
    ica_client_work(&client, 0);
    assert_int_equal(other.state, ICA_CALL_WAITING);
    ica_client_cancel(&client, &other);
    ica_client_cancel(&client, &it->call);
    ica_client_clear(&client);
}

static void test_a_value_cannot_add_a_header(void **state)
{
    struct fixture *it = *state;
    serve(it, 0, "");
    ica_call_add_header(&it->call, "X-Key: %s", "abc\r\nX-Other: 1");
    ica_client_send(NULL, &it->call, NULL);
    const char *head = ica_buffer_text(&it->call.response.answer);
    assert_non_null(strstr(head, "\r\nX-Key: abc\r\n"));
    assert_null(strstr(head, "X-Other"));
}

static void test_answers_have_a_limit(void **state)
{
    struct fixture *it = *state;
    serve(it, 0, "");
    for (size_t limit = 0; limit < 2; limit++) {
        it->call.request.max_answer_bytes = limit;
        ica_client_send(NULL, &it->call, NULL);
        assert_int_equal(it->call.response.code, CURLE_FILESIZE_EXCEEDED);
        assert_int_equal(it->call.response.answer.size, 0);
    }
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)
    const struct CMUnitTest tests[] = {
        TEST(test_nothing_is_repeated_unasked),
        TEST(test_only_the_good_response_is_received),
        TEST(test_retries_run_out),
        TEST(test_too_long_a_wait_is_refused),
        TEST(test_a_wait_can_be_cancelled),
        TEST(test_retry_after_holds_back_other_calls),
        TEST(test_a_value_cannot_add_a_header),
        TEST(test_answers_have_a_limit),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
