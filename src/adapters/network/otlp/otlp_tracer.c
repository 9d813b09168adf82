/* SPDX-License-Identifier: Apache-2.0 */
/* Sends trace spans to an OpenTelemetry collector, as JSON over HTTP
 * (https://opentelemetry.io/docs/specs/otlp/#otlphttp). Pending spans are buffered as JSON. */
#include "adapters/network/otlp/otlp_tracer.h"

#include <curl/curl.h>
#include <inttypes.h>
#include <jansson.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/buffer.h"
#include "base/deadline.h"
#include "base/log.h"
#include "base/random_id.h"
#include "base/text.h"
#include "support/curl/defaults.h"
#include "support/curl/retry.h"

/* ---- Messages ---- */

/* A message is an ExportTraceServiceRequest: a head, comma-separated spans, and OTLP_END. */

#define MAX_OTLP_BYTES ((size_t)1 << 20) /* a message holds about 3,000 spans */
#define OTLP_END       "]}]}]}"

#define KIND_INTERNAL 1
#define KIND_SERVER   2
#define STATUS_ERROR  2

/* Call `add` for each pair of "name=value,name=value" with the value decoded. False if a pair is
 * malformed, or `add` says so. */
static bool otlp_read_pairs(const char *text,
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

/* ---- The head ---- */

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

/* The message head, which identifies this service; the caller frees it. NULL if out of memory or
 * the attributes are malformed. */
static char *otlp_head(const struct ica_otlp_config *config)
{
    json_t *attributes = json_array();
    bool good = add_attribute(attributes, "service.name", "image-cluster-ai") &&
                add_attribute(attributes, "service.version", config->version) &&
                otlp_read_pairs(config->attributes, add_attribute, attributes) &&
                (!*config->service || add_attribute(attributes, "service.name", config->service));
    char *text = good ? json_dumps(attributes, JSON_COMPACT) : NULL;
    json_decref(attributes);
    struct ica_buffer head = {.max_bytes = MAX_OTLP_BYTES};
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

/* ---- Spans ---- */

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

/* Append a span and a trailing comma. Fails with ICA_ETOOLARGE or ICA_ENOMEM. */
static enum ica_status otlp_append_span(struct ica_buffer *out, const struct ica_span *span)
{
    const struct ica_trace *trace = span->trace;
    char id[ICA_RANDOM_ID_SIZE];
    ica_unique_id(id);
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

/* ---- Recording ------------------------------------------------------------------------------- */

#define AREA            "otlp"
#define FLUSH_BYTES     (MAX_OTLP_BYTES / 4) /* a batch of this size is sent without delay */
#define LAST_TIMEOUT_MS 2000                 /* timeout for sending at shutdown */
#define MAX_ATTEMPTS    5
#define FIRST_RETRY_S   1.0
#define RANDOM_DIGITS   14 /* random digits at the end of a trace id (W3C Trace Context, level 2) */

struct otlp_tracer {
    struct ica_tracer base;
    char *url;
    char *head; /* start of each message; identifies this service */
    struct curl_slist *headers;
    double drop_share;
    bool follows_parent;
    uint32_t delay_ms;
    uint32_t timeout_ms;
    pthread_t thread;
    bool has_thread;
    pthread_mutex_t mutex; /* guards the members below */
    pthread_cond_t changed;
    struct ica_buffer spans; /* pending spans, each followed by a comma */
    bool is_closing;
};

static bool is_dropped(const struct otlp_tracer *self, const struct ica_trace *trace)
{
    size_t length = strlen(trace->trace_id);
    if (length < RANDOM_DIGITS || (self->follows_parent && *trace->parent_id)) {
        return false;
    }
    uint64_t number = strtoull(trace->trace_id + length - RANDOM_DIGITS, NULL, 16);
    return number < (uint64_t)(self->drop_share * (double)(UINT64_C(1) << (4 * RANDOM_DIGITS)));
}

static void record(struct ica_tracer *tracer, const struct ica_span *span)
{
    struct otlp_tracer *self = (struct otlp_tracer *)tracer;
    if (is_dropped(self, span->trace)) {
        return;
    }
    (void)pthread_mutex_lock(&self->mutex);
    size_t size = self->spans.size;
    if (otlp_append_span(&self->spans, span)) {
        self->spans.size = size; /* the buffer is full: drop this span */
    }
    if (self->spans.size > FLUSH_BYTES) {
        (void)pthread_cond_signal(&self->changed);
    }
    (void)pthread_mutex_unlock(&self->mutex);
}

/* ---- Sending ---- */

/* Discard the response body; only the status matters. */
static size_t discard_body(char *bytes, size_t unit, size_t count, void *context)
{
    (void)bytes;
    (void)context;
    return unit * count;
}

struct response {
    long status; /* HTTP status; 0 if there was no response */
    curl_off_t retry_after_s;
};

static CURLcode post(const struct otlp_tracer *self, const struct ica_buffer *body,
                     uint32_t timeout_ms, struct response *response)
{
    CURL *curl = curl_easy_init();
    if (!curl) {
        return CURLE_OUT_OF_MEMORY;
    }
    (void)curl_easy_setopt(curl, CURLOPT_FAILONERROR, 1L);
    (void)curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS, (long)timeout_ms);
    (void)curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, discard_body);
    (void)curl_easy_setopt(curl, CURLOPT_HTTPHEADER, self->headers);
    (void)curl_easy_setopt(curl, CURLOPT_POSTFIELDSIZE_LARGE, (curl_off_t)body->size);
    CURLcode code = ica_curl_set_defaults(curl, ica_curl_is_near(self->url));
    code = code ? code : curl_easy_setopt(curl, CURLOPT_URL, self->url);
    code = code ? code : curl_easy_setopt(curl, CURLOPT_POSTFIELDS, ica_buffer_text(body));
    code = code ? code : curl_easy_perform(curl);
    (void)curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &response->status);
    (void)curl_easy_getinfo(curl, CURLINFO_RETRY_AFTER, &response->retry_after_s);
    curl_easy_cleanup(curl);
    return code;
}

static bool is_retryable(CURLcode code, const struct response *response)
{
    long status = response->status;
    return code == CURLE_COULDNT_CONNECT || code == CURLE_GOT_NOTHING ||
           ((status == 429 || status == 502 || status == 503 || status == 504) &&
            (double)response->retry_after_s <= ICA_MAX_RETRY_AFTER_S);
}

/* False if the program ends meanwhile. */
static bool pause_for(struct otlp_tracer *self, double seconds)
{
    const struct timespec deadline = ica_deadline_after((uint32_t)(seconds * 1000));
    (void)pthread_mutex_lock(&self->mutex);
    while (!self->is_closing &&
           pthread_cond_timedwait(&self->changed, &self->mutex, &deadline) == 0) {
    }
    bool is_running = !self->is_closing;
    (void)pthread_mutex_unlock(&self->mutex);
    return is_running;
}

static CURLcode post_with_retries(struct otlp_tracer *self, const struct ica_buffer *body,
                                  uint32_t timeout_ms)
{
    for (size_t attempt = 1;; attempt++) {
        struct response response = {0};
        CURLcode code = post(self, body, timeout_ms, &response);
        if (!is_retryable(code, &response) || attempt == MAX_ATTEMPTS ||
            !pause_for(self, ica_retry_delay_s(FIRST_RETRY_S, attempt, body->size,
                                               (double)response.retry_after_s))) {
            return code;
        }
    }
}

static void send_spans(struct otlp_tracer *self, struct ica_buffer *spans, uint32_t timeout_ms)
{
    static atomic_long last_warning;
    struct ica_buffer body = {.max_bytes = 2 * MAX_OTLP_BYTES};
    spans->size--; /* the last comma */
    CURLcode code = ica_buffer_printf(&body, NULL, "%s%.*s" OTLP_END, self->head, (int)spans->size,
                                      ica_buffer_text(spans))
                        ? CURLE_OUT_OF_MEMORY
                        : post_with_retries(self, &body, timeout_ms);
    if (code && ica_log_is_due(&last_warning)) {
        ica_log(ICA_LOG_WARNING, AREA, "dropping spans: cannot send them to the collector: %s",
                curl_easy_strerror(code));
    }
    ica_buffer_clear(&body);
    ica_buffer_clear(spans);
}

static void *sender_main(void *argument)
{
    struct otlp_tracer *self = argument;
    struct ica_buffer spans = {.max_bytes = MAX_OTLP_BYTES};
    (void)pthread_mutex_lock(&self->mutex);
    for (bool is_last = false; !is_last;) {
        const struct timespec deadline = ica_deadline_after(self->delay_ms);
        while (!self->is_closing && self->spans.size <= FLUSH_BYTES &&
               pthread_cond_timedwait(&self->changed, &self->mutex, &deadline) == 0) {
        }
        is_last = self->is_closing;
        ica_buffer_move(&spans, &self->spans);
        (void)pthread_mutex_unlock(&self->mutex);
        if (spans.size > 0) {
            send_spans(self, &spans, is_last ? LAST_TIMEOUT_MS : self->timeout_ms);
        }
        (void)pthread_mutex_lock(&self->mutex);
    }
    (void)pthread_mutex_unlock(&self->mutex);
    return NULL;
}

/* ---- Opening ---- */

static bool add_header(void *context, const char *name, const char *value)
{
    struct curl_slist **headers = context;
    struct ica_buffer line = {.max_bytes = 8192};
    bool good =
        !value[strcspn(value, "\r\n")] && !ica_buffer_printf(&line, NULL, "%s: %s", name, value);
    struct curl_slist *longer = good ? curl_slist_append(*headers, ica_buffer_text(&line)) : NULL;
    *headers = longer ? longer : *headers;
    ica_buffer_clear(&line);
    return longer != NULL;
}

static void destroy(struct ica_tracer *tracer)
{
    struct otlp_tracer *self = (struct otlp_tracer *)tracer;
    (void)pthread_mutex_lock(&self->mutex);
    self->is_closing = true;
    (void)pthread_cond_signal(&self->changed);
    (void)pthread_mutex_unlock(&self->mutex);
    if (self->has_thread) {
        (void)pthread_join(self->thread, NULL);
    }
    (void)pthread_cond_destroy(&self->changed);
    (void)pthread_mutex_destroy(&self->mutex);
    ica_buffer_clear(&self->spans);
    curl_slist_free_all(self->headers);
    free(self->head);
    free(self->url);
    free(self);
    curl_global_cleanup();
}

static const struct ica_tracer_ops ops = {.record = record, .destroy = destroy};

enum ica_status ica_otlp_tracer_open(struct ica_tracer **out, const struct ica_otlp_config *config,
                                     struct ica_error *err)
{
    *out = NULL;
    struct otlp_tracer *self = calloc(1, sizeof *self);
    if (!self || curl_global_init(CURL_GLOBAL_DEFAULT)) {
        free(self);
        return ica_error_nomem(err, "the tracer");
    }
    self->base.ops = &ops;
    self->drop_share = config->drop_share;
    self->follows_parent = config->follows_parent;
    self->delay_ms = config->delay_ms;
    self->timeout_ms = config->timeout_ms;
    self->url = ica_text_copy(config->url);
    self->head = otlp_head(config);
    (void)pthread_mutex_init(&self->mutex, NULL);
    (void)ica_condition_init(&self->changed);
    ica_buffer_init(&self->spans, MAX_OTLP_BYTES);
    bool good = self->url && self->head &&
                add_header(&self->headers, "Content-Type", "application/json") &&
                otlp_read_pairs(config->headers, add_header, &self->headers);
    self->has_thread = good && pthread_create(&self->thread, NULL, sender_main, self) == 0;
    if (!self->has_thread) {
        destroy(&self->base);
        return ica_error_set(err, ICA_EINVALID,
                             "Cannot send traces: headers and attributes must have the form "
                             "\"name=value,name=value\".");
    }
    *out = &self->base;
    return ICA_OK;
}
