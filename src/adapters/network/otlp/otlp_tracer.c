/* SPDX-License-Identifier: Apache-2.0 */
/* Sends trace spans to an OpenTelemetry collector, as JSON over HTTP
 * (https://opentelemetry.io/docs/specs/otlp/#otlphttp). Pending spans are buffered as JSON. */
#include "adapters/network/otlp/otlp_tracer.h"

#include <inttypes.h>
#include <jansson.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/buffer.h"
#include "base/deadline.h"
#include "base/log.h"
#include "base/random_id.h"
#include "base/text.h"
#include "support/curl/client.h"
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

#define AREA             "otlp"
#define FLUSH_BYTES      (MAX_OTLP_BYTES / 4) /* a batch of this size is sent without delay */
#define LAST_TIMEOUT_MS  2000                 /* timeout for sending at shutdown */
#define MAX_ANSWER_BYTES ((size_t)64 << 10)
#define MAX_RETRIES      4
#define FIRST_RETRY_S    1.0
#define RANDOM_DIGITS 14 /* random digits at the end of a trace id (W3C Trace Context, level 2) */

struct otlp_tracer {
    struct ica_tracer base;
    char *url;
    char *head;           /* start of each message; identifies this service */
    struct ica_call call; /* of the sending thread, as are `retries` */
    struct ica_retries retries;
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

/* The statuses are those that the protocol calls retryable. */
static struct ica_retries *judge(void *context)
{
    struct otlp_tracer *self = context;
    CURLcode code = self->call.response.code;
    long status = self->call.response.status;
    bool is_retryable = code == CURLE_COULDNT_CONNECT || code == CURLE_GOT_NOTHING ||
                        status == 429 || status == 502 || status == 503 || status == 504;
    return is_retryable ? &self->retries : NULL;
}

/* When the program ends, an attempt may finish, but no retry is waited for. */
static bool may_go_on(void *context)
{
    struct otlp_tracer *self = context;
    (void)pthread_mutex_lock(&self->mutex);
    bool is_closing = self->is_closing;
    (void)pthread_mutex_unlock(&self->mutex);
    return !is_closing || self->call.state != ICA_CALL_WAITING;
}

/* NULL if the collector took the message, else the reason. */
static const char *post(struct otlp_tracer *self, const struct ica_buffer *body,
                        uint32_t timeout_ms)
{
    self->call.request = (struct ica_call_request){
        .url = self->url,
        .body = body->data,
        .body_size = body->size,
        .timeout_ms = timeout_ms,
        .max_answer_bytes = MAX_ANSWER_BYTES,
        .is_direct = ica_url_is_near(self->url),
        .context = self,
        .may_go_on = may_go_on,
    };
    self->retries = (struct ica_retries){.max = MAX_RETRIES,
                                         .first_wait_s = FIRST_RETRY_S,
                                         .max_retry_after_s = ICA_MAX_RETRY_AFTER_S};
    ica_client_send(NULL, &self->call, judge);
    const struct ica_call_response *response = &self->call.response;
    if (response->status / 100 == 2) {
        return NULL;
    }
    return curl_easy_strerror(response->status ? CURLE_HTTP_RETURNED_ERROR : response->code);
}

static void send_spans(struct otlp_tracer *self, struct ica_buffer *spans, uint32_t timeout_ms)
{
    static atomic_long last_warning;
    struct ica_buffer body = {.max_bytes = 2 * MAX_OTLP_BYTES};
    spans->size--; /* the last comma */
    enum ica_status status = ica_buffer_printf(&body, NULL, "%s%.*s" OTLP_END, self->head,
                                               (int)spans->size, ica_buffer_text(spans));
    const char *reason = status ? "Out of memory" : post(self, &body, timeout_ms);
    if (reason && ica_log_is_due(&last_warning)) {
        ica_log(ICA_LOG_WARNING, AREA, "dropping spans: cannot send them to the collector: %s",
                reason);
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

static bool add_header(void *call, const char *name, const char *value)
{
    ica_call_add_header(call, "%s: %s", name, value);
    return !strpbrk(value, "\r\n");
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
    ica_call_clear(&self->call);
    free(self->head);
    free(self->url);
    free(self);
}

static const struct ica_tracer_ops ops = {.record = record, .destroy = destroy};

enum ica_status ica_otlp_tracer_open(struct ica_tracer **out, const struct ica_otlp_config *config,
                                     struct ica_error *err)
{
    *out = NULL;
    struct otlp_tracer *self = calloc(1, sizeof *self);
    if (!self) {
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
                add_header(&self->call, "Content-Type", "application/json") &&
                otlp_read_pairs(config->headers, add_header, &self->call);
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
