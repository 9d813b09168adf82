/* SPDX-License-Identifier: Apache-2.0 */
/* A small HTTP server for testing clients. Each connection carries one request and has its own
 * thread, in which the test writes the raw response. */
#ifndef ICA_TESTS_SUPPORT_TEST_HTTP_SERVER_H
#define ICA_TESTS_SUPPORT_TEST_HTTP_SERVER_H

#include <stddef.h>
#include <stdint.h>

struct test_http_request {
    size_t number; /* request counter, from 0 */
    char *head;    /* request line and headers, with their line ends */
    char *body;
    size_t body_size;
};

/* Called in a thread of its own; the connection is closed afterwards. */
typedef void test_http_handler(void *context, const struct test_http_request *request, int fd);

struct test_http_server;

/* Listen on a free port of 127.0.0.1; a failure fails the test. */
struct test_http_server *test_http_server_open(test_http_handler *handler, void *context);

uint16_t test_http_server_port(const struct test_http_server *server);

/* The number of requests received. */
size_t test_http_server_count(struct test_http_server *server);

/* End all connections, wait for their threads, and free. */
void test_http_server_close(struct test_http_server *server);

/* Copy a header's value; false if it is missing or repeated. */
bool test_http_header(const struct test_http_request *request, const char *name, char *value,
                      size_t size);

/* Send bytes; false when the client has gone. */
bool test_http_send(int fd, const void *bytes, size_t size);

/* Send a complete response. `headers` has extra headers with their line ends, or is "". */
void test_http_answer(int fd, int status, const char *headers, const char *type, const char *body);

/* Wait up to `ms` for the client to disconnect. */
void test_http_linger(int fd, int ms);

#endif
