/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/network/otlp/otlp_message.h"

#include <curl/curl.h>
#include <inttypes.h>
#include <jansson.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/random_id.h"

#define KIND_INTERNAL 1
#define KIND_SERVER   2
#define STATUS_ERROR  2

/* Call `add` for each pair of "name=value,name=value"; false if `add` fails or a pair is
 * malformed. */
bool ica_otlp_read_pairs(const char *text,
                         bool (*add)(void *context, const char *name, const char *value),
                         void *context)
{
    bool good = true;
    for (size_t size; good && *(text += strspn(text, ", ")); text += size) {
        size = strcspn(text, ",");
        char *pair = strndup(text, size);
        char *equals = pair ? strchr(pair, '=') : NULL;
        char *value = equals ? curl_easy_unescape(NULL, equals + 1, 0, NULL) : NULL;
        good = value && equals > pair;
        if (good) {
            *equals = 0;
            good = add(context, pair, value);
        }
        curl_free(value);
        free(pair);
    }
    return good;
}

/* ---- The head -------------------------------------------------------------------------------- */

/* Keys must be unique: a later value replaces an earlier one. */
static bool add_attribute(void *context, const char *name, const char *value)
{
    json_t *attribute = json_pack("{s:s, s:{s:s}}", "key", name, "value", "stringValue", value);
    for (size_t i = 0; i < json_array_size(context); i++) {
        if (strcmp(json_string_value(json_object_get(json_array_get(context, i), "key")), name) ==
            0) {
            return !json_array_set_new(context, i, attribute);
        }
    }
    return !json_array_append_new(context, attribute);
}

char *ica_otlp_head(const struct ica_otlp_config *config)
{
    json_t *attributes = json_array();
    bool good = add_attribute(attributes, "service.name", "image-cluster-ai") &&
                add_attribute(attributes, "service.version", config->version) &&
                ica_otlp_read_pairs(config->attributes, add_attribute, attributes) &&
                (!*config->service || add_attribute(attributes, "service.name", config->service));
    char *text = good ? json_dumps(attributes, JSON_COMPACT) : NULL;
    json_decref(attributes);
    struct ica_buffer head;
    ica_buffer_init(&head, ICA_MAX_OTLP_BYTES);
    if (!text || ica_buffer_printf(&head, NULL,
                                   "{\"resourceSpans\":[{\"resource\":{\"attributes\":%s},"
                                   "\"scopeSpans\":[{\"scope\":{\"name\":\"image-cluster-ai\"},"
                                   "\"spans\":[",
                                   text)) {
        ica_buffer_clear(&head);
    }
    free(text);
    return (char *)head.data;
}

/* ---- Spans ----------------------------------------------------------------------------------- */

static uint64_t ns_before_now(double seconds)
{
    struct timespec now;
    (void)clock_gettime(CLOCK_REALTIME, &now);
    return (uint64_t)now.tv_sec * 1000000000 + (uint64_t)now.tv_nsec - (uint64_t)(seconds * 1e9);
}

static enum ica_status append_request(struct ica_buffer *out, const struct ica_span *span)
{
    return ica_buffer_printf(
        out, NULL,
        "\"name\":\"%s %s\",\"kind\":%d,\"status\":{\"code\":%d},\"attributes\":["
        "{\"key\":\"http.request.method\",\"value\":{\"stringValue\":\"%s\"}},"
        "{\"key\":\"http.route\",\"value\":{\"stringValue\":\"%s\"}},"
        "{\"key\":\"http.response.status_code\",\"value\":{\"intValue\":\"%u\"}}]",
        span->method, span->route, KIND_SERVER, span->status >= 500 ? STATUS_ERROR : 0,
        span->method, span->route, span->status);
}

enum ica_status ica_otlp_append_span(struct ica_buffer *out, const struct ica_span *span)
{
    const struct ica_trace *trace = span->trace;
    char id[ICA_RANDOM_ID_SIZE];
    ica_random_id(id);
    enum ica_status status = ica_buffer_printf(
        out, NULL,
        "{\"traceId\":\"%s\",\"spanId\":\"%s\",\"parentSpanId\":\"%s\","
        "\"startTimeUnixNano\":\"%" PRIu64 "\",\"endTimeUnixNano\":\"%" PRIu64 "\",",
        trace->trace_id, span->stage ? id : trace->span_id,
        span->stage ? trace->span_id : trace->parent_id, ns_before_now(span->began_s),
        ns_before_now(span->ended_s));
    if (!status) {
        status = span->stage ? ica_buffer_printf(out, NULL, "\"name\":\"%s\",\"kind\":%d",
                                                 span->stage, KIND_INTERNAL)
                             : append_request(out, span);
    }
    return status ? status : ica_buffer_append_text(out, "},", NULL);
}
