/* SPDX-License-Identifier: Apache-2.0 */
/* The event feed: subscriptions, resuming after a broken connection, and closing. */
#include "support/cmocka_all.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "http/events/event_feed.h"
#include "http/routes/routes.h"
#include "support/http/served.h"

#define DONE    "{\"done\":1}"
#define A_LOT   (2 * ICA_MAX_FEED_EVENTS)
#define MAX_GOT ((size_t)32 << 20)

static struct ica_http_feed *_Atomic feed; /* known once a client has listened */
static uint64_t next_id;

static enum MHD_Result listen_to_job(struct ica_http_request *request)
{
    char topic[ICA_MAX_FEED_TOPIC];
    (void)snprintf(topic, sizeof topic, "jobs/%s", ica_http_path_part(&request->parts, "id"));
    feed = request->service->feed;
    return ica_http_feed_reply(request->service->feed, request, topic);
}

static const struct ica_http_route routes[] = {
    {"GET", "/v1/jobs/{id}/events", .reply = listen_to_job},
    {0},
};

static int open_server(void **state)
{
    next_id = 1;
    *state = served_open(routes);
    return 0;
}

/* On a busy machine, a client that stalls on purpose would meet the usual idle timeout. */
static int open_patient_server(void **state)
{
    struct ica_http_config config = served_config();
    config.routes = routes;
    config.idle_timeout_s = 300;
    next_id = 1;
    *state = served_open_with(&config);
    return 0;
}

static int close_server(void **state)
{
    served_close(*state);
    return 0;
}

/* Subscribe to a job's events after `last`; 0 means only new ones. */
static int start_listening(const struct ica_http_server *server, int job, uint64_t last)
{
    char request[256];
    char header[64] = "";
    int fd = served_dial(server);
    if (last) {
        (void)snprintf(header, sizeof header, "Last-Event-ID: %" PRIu64 "\r\n", last);
    }
    int size = snprintf(request, sizeof request,
                        "GET /v1/jobs/%d/events HTTP/1.1\r\nHost: test\r\nConnection: close\r\n%s"
                        "\r\n",
                        job, header);
    assert_int_equal(send(fd, request, (size_t)size, 0), size);
    return fd;
}

static char got[MAX_GOT];

/* Read until `words` have come, or the end if they are NULL. */
static void read_until(int fd, const char *words)
{
    size_t length = words ? strlen(words) : 0;
    size_t size = 0;
    ssize_t n = 1;
    bool has_come = false;
    while (n > 0 && !has_come) {
        assert_true(size < sizeof got - 1);
        n = recv(fd, got + size, sizeof got - 1 - size, 0);
        size_t searched = size > length ? size - length : 0;
        size += n > 0 ? (size_t)n : 0;
        got[size] = 0;
        has_come = words && strstr(got + searched, words);
    }
    if (words && !has_come) {
        fail_msg("expected %s, not: %.1000s", words, got);
    }
}

/* The id of the last event received. */
static uint64_t last_id(void)
{
    const char *last = NULL;
    for (const char *id = strstr(got, "id: "); id; id = strstr(id + 4, "id: ")) {
        last = id;
    }
    assert_non_null(last);
    return strtoull(last + 4, NULL, 10);
}

static void tell(const char *topic, const char *data)
{
    assert_int_equal(ica_http_feed_add(feed, next_id++, topic, "progress", data, NULL), ICA_OK);
}

static void test_each_hears_its_topic(void **state)
{
    int first = start_listening(*state, 1, 0);
    int second = start_listening(*state, 2, 0);
    read_until(first, "\n\n");
    read_until(second, "\n\n");
    assert_non_null(strstr(got, "Content-Type: text/event-stream"));
    tell("jobs/2", "{\"for\":2}");
    tell("jobs/1", "{\"for\":1}");
    read_until(first, "event: progress\ndata: {\"for\":1}\n\n");
    assert_null(strstr(got, "{\"for\":2}"));
    read_until(second, "event: progress\ndata: {\"for\":2}\n\n");
    (void)close(first);
    (void)close(second);
}

static void test_goes_on_where_it_broke(void **state)
{
    int fd = start_listening(*state, 1, 0);
    read_until(fd, "id: ");
    read_until(fd, "\n\n");
    (void)close(fd);
    tell("jobs/1", "1");
    tell("jobs/1", "2");
    fd = start_listening(*state, 1, 999);
    read_until(fd, "data: 2\n\n"); /* An unknown id replays all events. */
    assert_non_null(strstr(got, "event: missed\ndata: {}\n\n"));
    assert_non_null(strstr(got, "data: 1\n\n"));
    uint64_t last = last_id();
    (void)close(fd);
    tell("jobs/1", "3");
    fd = start_listening(*state, 1, last - 1);
    read_until(fd, "data: 3\n\n");
    assert_null(strstr(got, "missed"));
    assert_null(strstr(got, "data: 1\n\n"));
    assert_non_null(strstr(got, "data: 2\n\n"));
    (void)close(fd);
}

/* A client that does not read blocks no other, and is notified of the events that it missed. */
static void test_a_slow_client_is_told(void **state)
{
    static char data[ICA_MAX_FEED_EVENT / 8];
    int fd = start_listening(*state, 1, 0);
    read_until(fd, "id: ");
    memset(data, '1', sizeof data - 1);
    for (size_t i = 0; i < A_LOT; i++) {
        tell("jobs/1", data);
    }
    tell("jobs/1", DONE);
    read_until(fd, DONE);
    assert_non_null(strstr(got, "event: missed"));
    (void)close(fd);
}

static void test_ends_with_the_server(void **state)
{
    int fd = start_listening(*state, 1, 0);
    read_until(fd, "id: ");
    ica_http_server_drain(*state);
    read_until(fd, NULL);
    (void)close(fd);
}

static void test_what_is_too_large(void **state)
{
    char *data = malloc(ICA_MAX_FEED_EVENT + 1);
    assert_non_null(data);
    memset(data, '1', ICA_MAX_FEED_EVENT);
    data[ICA_MAX_FEED_EVENT] = 0;
    int fd = start_listening(*state, 1, 0);
    read_until(fd, "id: ");
    assert_int_equal(ica_http_feed_add(feed, 1, "jobs/1", "progress", data, NULL), ICA_ETOOLARGE);
    read_until(fd, "id: 1\nevent: missed");
    (void)close(fd);
    free(data);
}

static void test_a_gap_in_the_ids(void **state)
{
    int fd = start_listening(*state, 1, 0);
    read_until(fd, "id: ");
    next_id = 50;
    tell("jobs/2", DONE);
    read_until(fd, "id: 49\nevent: missed");
    (void)close(fd);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, open_server, close_server)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(test_each_hears_its_topic),
        TEST(test_goes_on_where_it_broke),
        cmocka_unit_test_setup_teardown(test_a_slow_client_is_told, open_patient_server,
                                        close_server),
        TEST(test_ends_with_the_server),
        TEST(test_what_is_too_large),
        TEST(test_a_gap_in_the_ids),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
