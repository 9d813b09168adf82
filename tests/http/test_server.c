/* SPDX-License-Identifier: Apache-2.0 */
/* The HTTP server with an engine made for the test: a slow answer, a model that fails. */
#include "support/cmocka_all.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#include "support/http/served.h"

static int open_server(void **state)
{
    *state = served_open(NULL);
    return 0;
}

static int close_server(void **state)
{
    served_close(*state);
    return 0;
}

/* Nobody is silent here, so only the speed can be what ends it. */
static void assert_is_too_slow(const struct ica_http_server *server, const char *request)
{
    const struct timespec pause = {.tv_nsec = 50000000};
    char byte;
    int fd = served_dial(server);
    assert_int_equal(send(fd, request, strlen(request), 0), strlen(request));
    size_t sent = 0;
    while (sent < 2000 && recv(fd, &byte, 1, MSG_DONTWAIT) < 0 && errno == EAGAIN) {
        sent += send(fd, "-", 1, MSG_NOSIGNAL) == 1;
        (void)nanosleep(&pause, NULL);
    }
    assert_in_range(sent, 1, 1999);
    (void)close(fd);
}

static void test_too_slow_a_body_is_ended(void **state)
{
    assert_is_too_slow(*state,
                       "POST /cluster-images HTTP/1.1\r\nHost: test\r\nContent-Length: 2000\r\n"
                       "Content-Type: multipart/form-data; boundary=b\r\n\r\n");
    assert_is_too_slow(*state,
                       "POST /v1/library/update HTTP/1.1\r\nHost: test\r\nContent-Length: 2000\r\n"
                       "Content-Type: application/json\r\n\r\n");
}

static void test_info(void **state)
{
    char reply[SERVED_MAX_REPLY];
    served_ask(*state, "GET /v1/info HTTP/1.1\r\nHost: test\r\nConnection: close\r\n\r\n", reply);
    served_assert_reply(reply, "200", "\"version\":\"1.2.3\"");
    served_assert_reply(reply, "200",
                        "\"limits\":{\"max_images\":100,\"max_file_bytes\":1024,"
                        "\"max_request_bytes\":65536,\"max_pixels\":5,\"max_requests\":4}");
    served_assert_reply(
        reply, "200",
        "\"describers\":[\"none\"],\"languages\":[\"en\",\"pt\",\"es\"],\"defaults\":{\"strategy\":"
        "\"auto\",\"describer\":\"none\",\"language\":\"en\"},\"options\":{\"strategy\":{\"type\":"
        "\"string\",");
    served_assert_reply(
        reply, "200",
        "\"min_cluster_size\":{\"type\":\"integer\",\"minimum\":2,\"maximum\":1000000,"
        "\"default\":5,");
    served_assert_reply(reply, "200", "\"formats\":[\"jpeg\",");
    served_assert_reply(reply, "200",
                        "{\"format\":\"mov\",\"title\":\"MOV\",\"suffixes\":[\"mov\",\"qt\"],"
                        "\"read\":false,\"foreign\":true}");
}

static void assert_health(const struct ica_http_server *server, const char *status,
                          const char *content)
{
    char reply[SERVED_MAX_REPLY];
    served_ask(server, "GET /health HTTP/1.1\r\nHost: test\r\nConnection: close\r\n\r\n", reply);
    served_assert_reply(reply, status, content);
}

/* Upload one file. */
static void assert_upload(const struct ica_http_server *server, const char *name, char letter,
                          const char *status, const char *content)
{
    char body[512];
    char request[1024];
    char reply[SERVED_MAX_REPLY];
    int size = snprintf(body, sizeof body,
                        "--b\r\nContent-Disposition: form-data; name=\"files\"; filename=\"%s\"\r\n"
                        "\r\n%c\r\n--b--\r\n",
                        name, letter);
    (void)snprintf(request, sizeof request,
                   "POST /cluster-images HTTP/1.1\r\nHost: test\r\nConnection: close\r\n"
                   "Content-Type: multipart/form-data; boundary=b\r\nContent-Length: %d\r\n\r\n%s",
                   size, body);
    served_ask(server, request, reply);
    served_assert_reply(reply, status, content);
}

/* The time that the server works is no silence of the client. */
static void test_slow_answer_arrives(void **state)
{
    assert_upload(*state, "slow", SERVED_GOOD, "200", "{\"answer\":1}");
}

static void test_health_follows_the_model(void **state)
{
    const struct ica_http_server *server = *state;
    assert_health(server, "200", "{\"status\":\"ok\"}");
    assert_upload(server, "a", SERVED_NO_IMAGE, "400", "This is no image.");
    assert_health(server, "200", "{\"status\":\"ok\"}");
    assert_upload(server, "a", SERVED_MODEL_FAILS, "500", "The model cannot be used.");
    assert_health(server, "503", "The model failed");
    assert_health(server, "503", "application/problem+json");
    assert_upload(server, "a", SERVED_NO_IMAGE, "400", "This is no image.");
    assert_health(server, "503", "The model failed");
    assert_upload(server, "a", SERVED_GOOD, "200", "{\"answer\":1}");
    assert_health(server, "200", "{\"status\":\"ok\"}");
}

/* The last bytes and the end arrive in one segment, and no idle time ends the connection instead.
 */
static void test_who_leaves_in_the_headers_is_let_go(void **state)
{
    (void)state;
    static const char beginning[] = "GET /health HT";
    struct ica_http_config config = served_config();
    config.idle_timeout_s = 86400;
    struct ica_http_server *server = served_open_with(&config);
    int client = served_dial(server);
    char byte;
    assert_int_equal(send(client, beginning, strlen(beginning), MSG_MORE), strlen(beginning));
    assert_int_equal(shutdown(client, SHUT_WR), 0);
    assert_int_equal(recv(client, &byte, 1, 0), 0);
    (void)close(client);
    served_close(server);
}

static void test_config_is_checked(void **state)
{
    (void)state;
    struct ica_http_config configs[5];
    for (size_t i = 0; i < 5; i++) {
        configs[i] = served_config();
    }
    configs[0].max_images = 0;
    configs[1].max_images = ICA_MAX_IMAGES + 1;
    configs[2].max_file_bytes = 0;
    configs[3].max_request_bytes = 0;
    configs[4].grouping.describer = "nobody";
    for (size_t i = 0; i < 5; i++) {
        struct ica_http_server *server;
        struct ica_error err = {0};
        assert_int_equal(
            ica_http_server_open(&server, &configs[i], &served_engine, &served_report, &err),
            ICA_EINVALID);
        assert_null(server);
        assert_int_equal(err.status, ICA_EINVALID);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_slow_answer_arrives, open_server, close_server),
        cmocka_unit_test_setup_teardown(test_health_follows_the_model, open_server, close_server),
        cmocka_unit_test_setup_teardown(test_info, open_server, close_server),
        cmocka_unit_test_setup_teardown(test_too_slow_a_body_is_ended, open_server, close_server),
        cmocka_unit_test(test_who_leaves_in_the_headers_is_let_go),
        cmocka_unit_test(test_config_is_checked),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
