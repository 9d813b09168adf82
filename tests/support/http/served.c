/* SPDX-License-Identifier: Apache-2.0 */
#include "support/http/served.h"

#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#include "adapters/stores/sqlite/server_state/server_state.h"
#include "adapters/system/system_clock/system_clock.h"
#include "support/cmocka_all.h"
#include "support/serial_executor.h"

#define SIDE 8

static enum ica_status decode(struct ica_decoder *self, const struct ica_decode_request *request,
                              struct ica_decoded *out, struct ica_error *err)
{
    (void)self;
    if (request->bytes[0] == SERVED_NO_IMAGE) {
        return ica_error_set(err, ICA_EFORMAT, "This is no image.");
    }
    out->info.format = "letter";
    enum ica_status status = ica_pixels_init(&out->model, SIDE, SIDE, ICA_PIXELS_RGB, err);
    if (!status) {
        memset(out->model.samples, request->bytes[0], ica_pixels_row_bytes(&out->model) * SIDE);
    }
    return status;
}

static const struct ica_decoder_ops decoder_ops = {.decode = decode};
static struct ica_decoder decoder = {.ops = &decoder_ops};

static enum ica_status embed(struct ica_embedder *self, size_t n, const struct ica_pixels images[],
                             float *vectors, float *logits, struct ica_error *err)
{
    (void)logits;
    for (size_t i = 0; i < n; i++) {
        if (images[i].samples[0] == SERVED_MODEL_FAILS) {
            return ica_error_set(err, ICA_EMODEL, "The model cannot be used.");
        }
        for (size_t k = 0; k < self->model.dim; k++) {
            vectors[i * self->model.dim + k] = (float)(k + 1);
        }
    }
    return ICA_OK;
}

static const struct ica_embedder_ops embedder_ops = {.name = "test", .embed = embed};
static struct ica_embedder embedder = {
    .ops = &embedder_ops,
    .model = {.name = "test", .crop = {.short_side = SIDE, .size = SIDE}, .dim = 4},
};

/* A report that is slow if the image's name asks for it. */
static enum ica_status write_report(const struct ica_result *result,
                                    const struct ica_report_options *options,
                                    struct ica_buffer *out, struct ica_error *err)
{
    (void)options;
    if (strcmp(result->images[0].id, "slow") == 0) {
        const struct timespec pause = {.tv_sec = SERVED_SLOW_MS / 1000,
                                       .tv_nsec = SERVED_SLOW_MS % 1000 * 1000000L};
        (void)nanosleep(&pause, NULL);
    }
    return ica_buffer_append_text(out, "{\"answer\":1}", err);
}

const struct ica_report served_report = {.name = "test", .write = write_report};
struct ica_engine served_engine = {
    .decoder = &decoder,
    .embedder = &embedder,
    .clock = &ica_system_clock,
};

static struct ica_server_state state;

struct ica_http_config served_config(void)
{
    struct ica_http_config config = {
        .listen = "127.0.0.1",
        .max_file_bytes = 1024,
        .max_request_bytes = 65536,
        .idle_timeout_s = SERVED_IDLE_TIMEOUT_S,
        .max_images = 100,
        .grouping = ica_grouping_options_default(),
        .version = "1.2.3",
        .max_pixels = 5,
        .max_requests = 4,
    };
    config.grouping.describer = "none";
    return config;
}

struct ica_http_server *served_open(const struct ica_http_route *routes)
{
    struct ica_http_config config = served_config();
    config.routes = routes;
    return served_open_with(&config);
}

struct ica_http_server *served_open_with(const struct ica_http_config *config)
{
    struct ica_http_server *server = NULL;
    struct ica_http_config with_state = *config;
    assert_int_equal(ica_sqlite_server_state_open(&state, NULL, NULL, NULL), ICA_OK);
    with_state.state = state;
    assert_int_equal(ica_serial_executor_open(&served_engine.executor, NULL), ICA_OK);
    assert_int_equal(
        ica_http_server_open(&server, &with_state, &served_engine, &served_report, NULL), ICA_OK);
    return server;
}

void served_close(struct ica_http_server *server)
{
    ica_http_server_close(server);
    ica_server_state_close(&state);
    ica_executor_destroy(served_engine.executor);
}

int served_dial(const struct ica_http_server *server)
{
    const struct sockaddr_in address = {
        .sin_family = AF_INET,
        .sin_port = htons(ica_http_server_port(server)),
        .sin_addr.s_addr = htonl(INADDR_LOOPBACK),
    };
    int fd = socket(AF_INET, SOCK_STREAM, 0);
    assert_true(fd >= 0);
    assert_int_equal(connect(fd, (const struct sockaddr *)&address, sizeof address), 0);
    return fd;
}

void served_ask(const struct ica_http_server *server, const char *request,
                char reply[SERVED_MAX_REPLY])
{
    int fd = served_dial(server);
    assert_int_equal(send(fd, request, strlen(request), 0), strlen(request));
    size_t size = 0;
    ssize_t n = 1;
    while (n > 0 && size < SERVED_MAX_REPLY - 1) {
        n = recv(fd, reply + size, SERVED_MAX_REPLY - 1 - size, 0);
        size += n > 0 ? (size_t)n : 0;
    }
    reply[size] = 0;
    (void)close(fd);
}

int served_request(const struct ica_http_server *server, const char *method, const char *path,
                   const char *headers, const char *body, char reply[SERVED_MAX_REPLY])
{
    char request[SERVED_MAX_REPLY];
    char length[64] = "";
    if (*body) {
        (void)snprintf(length, sizeof length, "Content-Length: %zu\r\n", strlen(body));
    }
    int size = snprintf(request, sizeof request,
                        "%s %s HTTP/1.1\r\nHost: test\r\nConnection: close\r\n%s%s\r\n%s", method,
                        path, length, headers, body);
    assert_in_range(size, 1, sizeof request - 1);
    served_ask(server, request, reply);
    assert_memory_equal(reply, "HTTP/1.1 ", 9);
    return (int)strtol(reply + 9, NULL, 10);
}

void served_header(const char *reply, const char *name, char value[SERVED_MAX_HEADER])
{
    char line[64];
    (void)snprintf(line, sizeof line, "\r\n%s: ", name);
    const char *found = strcasestr(reply, line);
    const char *from = found ? found + strlen(line) : "";
    (void)snprintf(value, SERVED_MAX_HEADER, "%.*s", (int)strcspn(from, "\r"), from);
}

void served_assert_reply(const char *reply, const char *status, const char *content)
{
    if (strncmp(reply, "HTTP/1.1 ", 9) != 0 || strncmp(reply + 9, status, strlen(status)) != 0 ||
        !strstr(reply, content)) {
        fail_msg("expected %s and %s, not: %s", status, content, reply);
    }
}
