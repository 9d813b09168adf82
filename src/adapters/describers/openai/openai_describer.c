/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the settings, which never change after opening; caption_run.c does the work. */
#include "adapters/describers/openai/openai_describer.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/describers/openai/caption_run.h"
#include "adapters/describers/openai/chat_request.h"
#include "base/log.h"
#include "base/text.h"
#include "support/curl/defaults.h"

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
                                const struct ica_monitor *monitor, struct ica_description *out,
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
    curl_global_cleanup();
}

static const struct ica_describer_ops ops = {
    .name = ICA_OPENAI_DESCRIBER,
    .looks_at_pictures = true,
    .describe = describe,
    .destroy = destroy,
};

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
    enum ica_status status =
        ica_http_endpoint(config->url, METHOD_PATH, &describer->url, settings->host, err);
    if (!status && *config->key && !ica_curl_is_near(ica_buffer_text(&describer->url)) &&
        strncmp(ica_buffer_text(&describer->url), "http:", 5) == 0) {
        ica_log(ICA_LOG_WARNING, "openai",
                "The API key is sent to %s unencrypted: use https if the server supports it.",
                settings->host);
    }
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
    if (curl_global_init(CURL_GLOBAL_DEFAULT)) {
        free(describer);
        return ica_error_nomem(err, "the HTTP client");
    }
    enum ica_status status = fill(describer, config, err);
    if (status) {
        destroy(&describer->base);
        return status;
    }
    *out = &describer->base;
    return ICA_OK;
}
