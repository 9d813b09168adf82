/* SPDX-License-Identifier: Apache-2.0 */
/* Broadcasts server-sent events to subscribers ("listeners") by topic. Recent events are retained,
 * so that a client can reconnect and resume after its Last-Event-ID. */
#include "http/events/event_feed.h"

#include <inttypes.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"
#include "http/events/event_source.h"

#define HIGH_WATER_BYTES ((size_t)64 << 10) /* buffered per client at a time */

struct event {
    char topic[ICA_MAX_FEED_TOPIC];
    struct ica_buffer text;
};

/* A subscriber. Its pending events are copies, because the shared list may drop them meanwhile. */
struct listener {
    struct ica_http_feed *feed;
    struct ica_http_request *request;
    char topic[ICA_MAX_FEED_TOPIC];
    uint64_t serial; /* unique per listener */
    bool is_disconnected;
    uint64_t next_id;
    struct ica_buffer pending;
    double last_output_s; /* time of its last output */
    LIST_ENTRY(listener) link;
};

struct ica_http_feed {
    struct ica_http_upkeep *upkeep;
    struct ica_clock *clock;
    struct ica_http_reminder reminder;
    pthread_mutex_t mutex; /* guards the members below and the listeners */
    struct event *events[ICA_MAX_FEED_EVENTS];
    size_t n;
    size_t n_bytes;
    uint64_t first_id; /* id of the oldest event; ids are consecutive */
    LIST_HEAD(, listener) listeners;
    uint64_t n_subscribed;
    bool is_over;
};

/* ---- The list ---------------------------------------------------------------------------------
 * The static functions here need the mutex held. */

static void drop_first(struct ica_http_feed *feed)
{
    struct event *event = feed->events[0];
    feed->n_bytes -= event->text.size;
    ica_buffer_clear(&event->text);
    free(event);
    feed->n--;
    feed->first_id++;
    memmove(feed->events, feed->events + 1, feed->n * sizeof *feed->events);
}

/* Events before `id` are lost. */
static void restart_at(struct ica_http_feed *feed, uint64_t id)
{
    while (feed->n > 0) {
        drop_first(feed);
    }
    feed->first_id = id;
}

static enum ica_status add(struct ica_http_feed *feed, const char *topic, const char *name,
                           const char *data, struct ica_error *err)
{
    while (feed->n == ICA_MAX_FEED_EVENTS || feed->n_bytes > ICA_MAX_FEED_BYTES) {
        drop_first(feed);
    }
    struct event *event = calloc(1, sizeof *event);
    if (!event) {
        return ica_error_nomem(err, "an event");
    }
    (void)snprintf(event->topic, sizeof event->topic, "%s", topic);
    ica_buffer_init(&event->text, ICA_MAX_FEED_EVENT);
    enum ica_status status =
        ica_buffer_printf(&event->text, err, "id: %" PRIu64 "\nevent: %s\ndata: %s\n\n",
                          feed->first_id + feed->n, name, data);
    if (status) {
        free(event);
        return status;
    }
    feed->n_bytes += event->text.size;
    feed->events[feed->n++] = event;
    return ICA_OK;
}

/* Wake the listeners of `topic`; NULL = all. */
static void wake(const struct ica_http_feed *feed, const char *topic)
{
    for (struct listener *one = LIST_FIRST(&feed->listeners); one; one = LIST_NEXT(one, link)) {
        if (!topic || strcmp(one->topic, topic) == 0) {
            ica_http_wake_events(one->request);
        }
    }
}

enum ica_status ica_http_feed_add(struct ica_http_feed *feed, uint64_t id, const char *topic,
                                  const char *name, const char *data, struct ica_error *err)
{
    (void)pthread_mutex_lock(&feed->mutex);
    bool has_gap = id != feed->first_id + feed->n;
    if (has_gap) {
        restart_at(feed, id);
    }
    enum ica_status status = add(feed, topic, name, data, err);
    if (status) {
        restart_at(feed, id + 1);
    }
    wake(feed, status || has_gap ? NULL : topic);
    (void)pthread_mutex_unlock(&feed->mutex);
    return status;
}

/* ---- A client -------------------------------------------------------------------------------- */

/* Send "missed" if the listener's next id is no longer retained, or is unknown. */
static enum ica_status catch_up(struct listener *listener)
{
    const struct ica_http_feed *feed = listener->feed;
    if (listener->next_id >= feed->first_id && listener->next_id <= feed->first_id + feed->n) {
        return ICA_OK;
    }
    listener->next_id = feed->first_id;
    return ica_buffer_printf(&listener->pending, NULL,
                             "id: %" PRIu64 "\nevent: missed\ndata: {}\n\n", feed->first_id - 1);
}

/* Copy the next events of the listener's topic. */
static enum ica_status refill(struct listener *listener)
{
    const struct ica_http_feed *feed = listener->feed;
    enum ica_status status = catch_up(listener);
    while (!status && listener->next_id < feed->first_id + feed->n &&
           listener->pending.size < HIGH_WATER_BYTES) {
        const struct event *event = feed->events[listener->next_id++ - feed->first_id];
        if (strcmp(event->topic, listener->topic) == 0) {
            status =
                ica_buffer_append(&listener->pending, event->text.data, event->text.size, NULL);
        }
    }
    return status;
}

static ssize_t read_feed(void *context, char *bytes, size_t max_bytes)
{
    struct listener *listener = context;
    struct ica_http_feed *feed = listener->feed;
    (void)pthread_mutex_lock(&feed->mutex);
    enum ica_status status =
        listener->pending.size || listener->is_disconnected ? ICA_OK : refill(listener);
    size_t n = ica_http_take_events(&listener->pending, bytes, max_bytes);
    bool is_over = feed->is_over || listener->is_disconnected;
    if (n) {
        listener->last_output_s = ica_clock_now_s(feed->clock);
    }
    (void)pthread_mutex_unlock(&feed->mutex);
    return n         ? (ssize_t)n
           : status  ? ICA_HTTP_STREAM_BROKEN
           : is_over ? ICA_HTTP_STREAM_OVER
                     : ICA_HTTP_STREAM_QUIET;
}

static void close_listener(void *context)
{
    struct listener *listener = context;
    struct ica_http_feed *feed = listener->feed;
    (void)pthread_mutex_lock(&feed->mutex);
    LIST_REMOVE(listener, link);
    (void)pthread_mutex_unlock(&feed->mutex);
    ica_buffer_clear(&listener->pending);
    free(listener);
}

/* Resume after the client's last event. A new client is sent its starting id, so that it can resume
 * later. The caller holds the mutex. */
static enum ica_status begin(struct listener *listener, const char *last_id)
{
    struct ica_http_feed *feed = listener->feed;
    uint64_t last;
    listener->serial = ++feed->n_subscribed;
    LIST_INSERT_HEAD(&feed->listeners, listener, link);
    if (last_id) {
        bool is_number = ica_text_parse_uint(last_id, 0, UINT64_MAX - 1, &last);
        listener->next_id = is_number ? last + 1 : 0;
        return ICA_OK;
    }
    listener->next_id = feed->first_id + feed->n;
    return ica_buffer_printf(&listener->pending, NULL, "id: %" PRIu64 "\n\n",
                             listener->next_id - 1);
}

enum MHD_Result ica_http_feed_reply(struct ica_http_feed *feed, struct ica_http_request *request,
                                    const char *topic)
{
    struct listener *listener = calloc(1, sizeof *listener);
    if (!listener) {
        return MHD_NO;
    }
    listener->feed = feed;
    listener->request = request;
    listener->last_output_s = ica_clock_now_s(feed->clock);
    (void)snprintf(listener->topic, sizeof listener->topic, "%s", topic);
    ica_buffer_init(&listener->pending, HIGH_WATER_BYTES + 2 * ICA_MAX_FEED_EVENT);
    (void)pthread_mutex_lock(&feed->mutex);
    enum ica_status status = begin(listener, ica_http_header(request, "Last-Event-ID"));
    (void)pthread_mutex_unlock(&feed->mutex);
    if (status) {
        close_listener(listener);
        return MHD_NO;
    }
    const struct ica_http_event_source source = {
        .read = read_feed, .close = close_listener, .context = listener};
    return ica_http_reply_events(request, source);
}

/* ---- Access that has ended --------------------------------------------------------------------
 * The access check may block while I/O threads need the mutex, so it works on copies. */

struct review {
    uint64_t serial;
    struct ica_http_caller caller;
    char topic[ICA_MAX_FEED_TOPIC];
};

/* Owned; NULL when memory is short. */
static struct review *copy_listeners(struct ica_http_feed *feed, size_t *n)
{
    (void)pthread_mutex_lock(&feed->mutex);
    size_t count = 0;
    for (struct listener *one = LIST_FIRST(&feed->listeners); one; one = LIST_NEXT(one, link)) {
        count++;
    }
    struct review *copies = ica_array_new(count, sizeof *copies);
    *n = 0;
    for (struct listener *one = LIST_FIRST(&feed->listeners); one && copies;
         one = LIST_NEXT(one, link)) {
        copies[*n] = (struct review){.serial = one->serial, .caller = one->request->caller};
        memcpy(copies[(*n)++].topic, one->topic, sizeof one->topic);
    }
    (void)pthread_mutex_unlock(&feed->mutex);
    return copies;
}

static void disconnect(struct ica_http_feed *feed, uint64_t serial)
{
    (void)pthread_mutex_lock(&feed->mutex);
    for (struct listener *one = LIST_FIRST(&feed->listeners); one; one = LIST_NEXT(one, link)) {
        if (one->serial == serial) {
            one->is_disconnected = true;
            ica_http_wake_events(one->request);
        }
    }
    (void)pthread_mutex_unlock(&feed->mutex);
}

void ica_http_feed_review(struct ica_http_feed *feed, ica_http_may_listen *may_listen,
                          void *context)
{
    size_t n;
    struct review *copies = copy_listeners(feed, &n);
    for (size_t i = 0; i < n; i++) {
        if (!may_listen(context, &copies[i].caller, copies[i].topic)) {
            disconnect(feed, copies[i].serial);
        }
    }
    free(copies);
}

/* ---- Opening and closing --------------------------------------------------------------------- */

/* Send the keep-alives that are due. Called every second. */
static void send_keep_alives(void *context)
{
    struct ica_http_feed *feed = context;
    (void)pthread_mutex_lock(&feed->mutex);
    double now_s = ica_clock_now_s(feed->clock);
    for (struct listener *one = LIST_FIRST(&feed->listeners); one; one = LIST_NEXT(one, link)) {
        if (one->pending.size == 0 && now_s - one->last_output_s >= ICA_HTTP_SILENCE_S &&
            !ica_buffer_append_text(&one->pending, ICA_HTTP_SIGN_OF_LIFE, NULL)) {
            ica_http_wake_events(one->request);
        }
    }
    (void)pthread_mutex_unlock(&feed->mutex);
}

enum ica_status ica_http_feed_open(struct ica_http_feed **out, struct ica_http_upkeep *upkeep,
                                   struct ica_clock *clock, struct ica_error *err)
{
    struct ica_http_feed *feed = *out = calloc(1, sizeof *feed);
    if (!feed) {
        return ica_error_nomem(err, "the feed of events");
    }
    feed->upkeep = upkeep;
    feed->clock = clock;
    feed->first_id = 1;
    feed->reminder = (struct ica_http_reminder){.call = send_keep_alives, .context = feed};
    (void)pthread_mutex_init(&feed->mutex, NULL);
    ica_http_upkeep_start(upkeep, &feed->reminder);
    return ICA_OK;
}

void ica_http_feed_end(struct ica_http_feed *feed)
{
    (void)pthread_mutex_lock(&feed->mutex);
    feed->is_over = true;
    wake(feed, NULL);
    (void)pthread_mutex_unlock(&feed->mutex);
}

void ica_http_feed_close(struct ica_http_feed *feed)
{
    if (feed) {
        ica_http_upkeep_stop(feed->upkeep, &feed->reminder);
        restart_at(feed, 0);
        (void)pthread_mutex_destroy(&feed->mutex);
        free(feed);
    }
}
