/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the settings, which never change after opening; chat.c does the work. */
#include "adapters/describers/openai/openai_model.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/describers/openai/chat.h"
#include "base/log.h"
#include "base/network_address.h"
#include "base/text.h"
#include "support/curl/url.h"

#define DEFAULT_PATH  "/v1"
#define METHOD_PATH   "/chat/completions"
#define MAX_URL_BYTES 4096

struct openai_model {
    struct ica_vision_model base;
    struct ica_chat_settings settings; /* its texts are the ones below */
    struct ica_buffer url;
    char *model;
    char *key;
};

static enum ica_status open_chat(const struct ica_vision_model *self, size_t *n_requests,
                                 struct ica_vision_chat **out, struct ica_error *err)
{
    return ica_openai_chat_open(out, &((const struct openai_model *)self)->settings, n_requests,
                                err);
}

static void destroy(struct ica_vision_model *self)
{
    struct openai_model *server = (struct openai_model *)self;
    ica_buffer_clear(&server->url);
    if (server->key) {
        explicit_bzero(server->key, strlen(server->key));
    }
    free(server->model);
    free(server->key);
    free(server);
}

static enum ica_status read_base_url(struct ica_url *base, const char *text, struct ica_error *err)
{
    const char *slashes = strstr(text, "://"); /* libcurl forgives missing ones, and a third */
    bool is_url = slashes && slashes[3] != '/' && ica_text_is_utf8(text, strlen(text)) &&
                  ica_url_read(base, text) && base->is_web;
    if (!is_url) {
        /* Without its text: it may hold a password. */
        return ica_error_set(err, ICA_EINVALID,
                             "Invalid URL: it must start with http:// or https://.");
    }
    if (ica_url_has(base, CURLUPART_USER) || ica_url_has(base, CURLUPART_PASSWORD) ||
        ica_url_has(base, CURLUPART_QUERY) || ica_url_has(base, CURLUPART_FRAGMENT)) {
        return ica_error_set(err, ICA_EINVALID,
                             "The URL may have a host, a port and a path, but no user name, "
                             "password, query or fragment.");
    }
    return ICA_OK;
}

/* The URL is the base, DEFAULT_PATH if it has no path, and METHOD_PATH once at its end. */
static enum ica_status set_endpoint(struct openai_model *server, const struct ica_url *base,
                                    struct ica_error *err)
{
    const char *colon = ica_url_has(base, CURLUPART_PORT) ? ":" : "";
    const char *port = *colon ? base->port : "";
    const char *path = base->path[strspn(base->path, "/")] ? base->path : DEFAULT_PATH;
    size_t length = strlen(path);
    size_t added = strlen(METHOD_PATH);
    while (path[length - 1] == '/') {
        length--;
    }
    bool is_complete = length >= added && memcmp(path + length - added, METHOD_PATH, added) == 0;
    (void)snprintf(server->settings.host, ICA_MAX_HOST, "%.*s%s%s", ICA_MAX_HOST - 10, base->host,
                   colon, port);
    return ica_buffer_printf(&server->url, err, "%s://%s%s%s%.*s%s", base->scheme, base->host,
                             colon, port, (int)length, path, is_complete ? "" : METHOD_PATH);
}

static enum ica_status fill(struct openai_model *server, const struct ica_openai_config *config,
                            struct ica_error *err)
{
    struct ica_chat_settings *settings = &server->settings;
    server->base = (struct ica_vision_model){open_chat, destroy, config->n_parallel};
    server->model = ica_text_copy(config->model);
    server->key = ica_text_copy(config->key);
    if (!server->model || !server->key) {
        return ica_error_nomem(err, "the captioning server");
    }
    ica_buffer_init(&server->url, MAX_URL_BYTES);
    struct ica_url base = {0};
    enum ica_status status = read_base_url(&base, config->url, err);
    if (!status) {
        status = set_endpoint(server, &base, err);
    }
    if (!status && *config->key && !base.is_tls && !ica_is_loopback(base.host)) {
        ica_log(ICA_LOG_WARNING, "openai",
                "The API key is sent to %s unencrypted: use https if the server supports it.",
                settings->host);
    }
    ica_url_clear(&base);
    settings->config = *config;
    settings->config.url = ica_buffer_text(&server->url);
    settings->config.model = server->model;
    settings->config.key = server->key;
    return status;
}

enum ica_status ica_openai_model_open(struct ica_vision_model **out,
                                      const struct ica_openai_config *config, struct ica_error *err)
{
    *out = NULL;
    struct openai_model *server = calloc(1, sizeof *server);
    if (!server) {
        return ica_error_nomem(err, "the captioning server");
    }
    enum ica_status status = fill(server, config, err);
    if (status) {
        destroy(&server->base);
        return status;
    }
    *out = &server->base;
    return ICA_OK;
}
