/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the settings, which never change after opening; caption_run.c does the work. */
#include "adapters/describers/openai/openai_describer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/describers/openai/caption_run.h"
#include "adapters/describers/openai/chat_request.h"
#include "base/log.h"
#include "base/network_address.h"
#include "base/text.h"
#include "support/curl/url.h"

#define DEFAULT_PATH  "/v1"
#define METHOD_PATH   "/chat/completions"
#define MAX_URL_BYTES 4096

struct openai_describer {
    struct ica_describer base;
    struct ica_caption_settings settings; /* its texts are the ones below */
    struct ica_buffer url;
    char *model;
    char *key;
    char *prompt;
};

static enum ica_status describe(struct ica_describer *self,
                                const struct ica_describe_request *request,
                                const struct ica_monitor *monitor, struct ica_group_caption *out,
                                struct ica_error *err)
{
    const struct openai_describer *describer = (const struct openai_describer *)self;
    if (!request->pictures) {
        return ica_error_set(
            err, ICA_EUNAVAILABLE,
            "The images are not available, so they cannot be sent to a captioning server.");
    }
    return ica_caption_run(&describer->settings, request, monitor, out, err);
}

static void destroy(struct ica_describer *self)
{
    struct openai_describer *describer = (struct openai_describer *)self;
    ica_buffer_clear(&describer->url);
    if (describer->key) {
        explicit_bzero(describer->key, strlen(describer->key));
    }
    free(describer->model);
    free(describer->key);
    free(describer->prompt);
    free(describer);
}

static const struct ica_describer_ops ops = {
    .name = ICA_OPENAI_DESCRIBER,
    .describe = describe,
    .destroy = destroy,
};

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
static enum ica_status set_endpoint(struct openai_describer *describer, const struct ica_url *base,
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
    (void)snprintf(describer->settings.host, ICA_MAX_HOST, "%.*s%s%s", ICA_MAX_HOST - 10,
                   base->host, colon, port);
    return ica_buffer_printf(&describer->url, err, "%s://%s%s%s%.*s%s", base->scheme, base->host,
                             colon, port, (int)length, path, is_complete ? "" : METHOD_PATH);
}

static enum ica_status fill(struct openai_describer *describer,
                            const struct ica_openai_config *config, struct ica_error *err)
{
    struct ica_caption_settings *settings = &describer->settings;
    describer->base.ops = &ops;
    describer->model = ica_text_copy(config->model);
    describer->key = ica_text_copy(config->key);
    describer->prompt = ica_text_copy(*config->prompt ? config->prompt : ica_chat_default_prompt);
    if (!describer->model || !describer->key || !describer->prompt) {
        return ica_error_nomem(err, "the describer");
    }
    ica_buffer_init(&describer->url, MAX_URL_BYTES);
    struct ica_url base = {0};
    enum ica_status status = read_base_url(&base, config->url, err);
    if (!status) {
        status = set_endpoint(describer, &base, err);
    }
    if (!status && *config->key && !base.is_tls && !ica_is_loopback(base.host)) {
        ica_log(ICA_LOG_WARNING, "openai",
                "The API key is sent to %s unencrypted: use https if the server supports it.",
                settings->host);
    }
    ica_url_clear(&base);
    settings->config = *config;
    settings->config.url = ica_buffer_text(&describer->url);
    settings->config.model = describer->model;
    settings->config.key = describer->key;
    settings->config.prompt = describer->prompt;
    return status;
}

enum ica_status ica_openai_describer_open(struct ica_describer **out,
                                          const struct ica_openai_config *config,
                                          struct ica_error *err)
{
    *out = NULL;
    struct openai_describer *describer = calloc(1, sizeof *describer);
    if (!describer) {
        return ica_error_nomem(err, "the describer");
    }
    enum ica_status status = fill(describer, config, err);
    if (status) {
        destroy(&describer->base);
        return status;
    }
    *out = &describer->base;
    return ICA_OK;
}
