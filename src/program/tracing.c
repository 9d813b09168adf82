/* SPDX-License-Identifier: Apache-2.0 */
/* Tracing is configured by OpenTelemetry's environment variables, and is off without them:
 * https://opentelemetry.io/docs/specs/otel/configuration/sdk-environment-variables/ */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "adapters/network/otlp/otlp_tracer.h"
#include "base/log.h"
#include "base/text.h"
#include "program/program.h"

#define MAX_URL_BYTES 4096

/* An empty variable counts as unset. */
static const char *get_env(const char *name, const char *fallback)
{
    const char *value = getenv(name);
    return value && *value ? value : fallback;
}

static uint32_t milliseconds(const char *name, uint32_t fallback)
{
    uint64_t value = fallback;
    return ica_text_parse_uint(get_env(name, ""), 1, UINT32_MAX, &value) ? (uint32_t)value
                                                                         : fallback;
}

/* The collector's URL; "" = tracing is off. */
static void find_collector(char url[MAX_URL_BYTES])
{
    const char *base = get_env("OTEL_EXPORTER_OTLP_ENDPOINT", "");
    const char *own = get_env("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", "");
    size_t length = strlen(base);
    length -= length > 0 && base[length - 1] == '/';
    bool is_off = strcasecmp(get_env("OTEL_SDK_DISABLED", ""), "true") == 0 ||
                  strcmp(get_env("OTEL_TRACES_EXPORTER", ""), "none") == 0;
    url[0] = 0;
    if (*own && !is_off) {
        (void)snprintf(url, MAX_URL_BYTES, "%s", own);
    } else if (length > 0 && !is_off) {
        (void)snprintf(url, MAX_URL_BYTES, "%.*s/v1/traces", (int)length, base);
    }
}

static double sampling_ratio(void)
{
    const char *text = get_env("OTEL_TRACES_SAMPLER_ARG", "1");
    double ratio = 1;
    if (!ica_text_parse_double(text, 0, 1, &ratio)) {
        ica_log(ICA_LOG_WARNING, "otlp",
                "OTEL_TRACES_SAMPLER_ARG must be 0 to 1, not %.40s: all traces are sent", text);
        return 1;
    }
    return ratio;
}

static void read_sampler(struct ica_otlp_config *config)
{
    static const char prefix[] = "parentbased_";
    const char *sampler = get_env("OTEL_TRACES_SAMPLER", "parentbased_always_on");
    config->follows_parent = strncasecmp(sampler, prefix, strlen(prefix)) == 0;
    const char *root = sampler + (config->follows_parent ? strlen(prefix) : 0);
    if (strcasecmp(root, "always_off") == 0) {
        config->drop_share = 1;
    } else if (strcasecmp(root, "traceidratio") == 0) {
        config->drop_share = 1 - sampling_ratio();
    } else if (strcasecmp(root, "always_on") != 0) {
        ica_log(ICA_LOG_WARNING, "otlp", "the sampler %.40s is not supported: all traces are sent",
                sampler);
    }
}

enum ica_status ica_program_open_tracer(struct program *program, struct ica_error *err)
{
    char url[MAX_URL_BYTES];
    find_collector(url);
    if (!*url) {
        return ICA_OK;
    }
    const char *protocol = get_env("OTEL_EXPORTER_OTLP_TRACES_PROTOCOL",
                                   get_env("OTEL_EXPORTER_OTLP_PROTOCOL", "http/json"));
    if (strcmp(protocol, "http/json") != 0) {
        ica_log(ICA_LOG_WARNING, "otlp", "traces are sent as http/json, not as %.40s", protocol);
    }
    struct ica_otlp_config config = {
        .url = url,
        .headers =
            get_env("OTEL_EXPORTER_OTLP_TRACES_HEADERS", get_env("OTEL_EXPORTER_OTLP_HEADERS", "")),
        .attributes = get_env("OTEL_RESOURCE_ATTRIBUTES", ""),
        .service = get_env("OTEL_SERVICE_NAME", ""),
        .version = ICA_VERSION,
        .delay_ms = milliseconds("OTEL_BSP_SCHEDULE_DELAY", 5000),
        .timeout_ms = milliseconds("OTEL_EXPORTER_OTLP_TIMEOUT", 10000),
    };
    read_sampler(&config);
    return ica_otlp_tracer_open(&program->tracer, &config, err);
}
