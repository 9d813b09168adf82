/* SPDX-License-Identifier: Apache-2.0 */
/* Broadcasts server-sent events, such as "job 7 is done", to any number of clients. Recent events
 * are retained, so that a client can reconnect and resume after its Last-Event-ID. No thread waits
 * for a client: each reads from the same list at its own pace.
 *
 * A client should open the stream first and then query the current state. If events that it missed
 * are no longer retained, it gets a "missed" event and must query again. Ids come from the store's
 * event log (event_relay.h), so they are valid across servers and restarts. */
#ifndef ICA_HTTP_EVENTS_EVENT_FEED_H
#define ICA_HTTP_EVENTS_EVENT_FEED_H

#include "http/replies/reply.h"
#include "http/server/upkeep.h"
#include "ports/clock.h"

#define ICA_MAX_FEED_EVENTS ((size_t)1000)     /* events retained for replay */
#define ICA_MAX_FEED_BYTES  ((size_t)4 << 20)  /* total size of retained events */
#define ICA_MAX_FEED_EVENT  ((size_t)64 << 10) /* bytes per event */
#define ICA_MAX_FEED_TOPIC  128                /* bytes with the final 0 */

struct ica_http_feed;

/* Borrows upkeep and clock. ICA_ENOMEM. */
enum ica_status ica_http_feed_open(struct ica_http_feed **out, struct ica_http_upkeep *upkeep,
                                   struct ica_clock *clock, struct ica_error *err) ICA_MUST_CHECK;

/* Publish an event to the subscribers of `topic`, such as "jobs/7". Ids ascend; after a gap or a
 * failure, clients get "missed". `data` is one line of JSON without a newline. Thread-safe; never
 * blocks. Fails with ICA_ETOOLARGE or ICA_ENOMEM. */
enum ica_status ica_http_feed_add(struct ica_http_feed *feed, uint64_t id, const char *topic,
                                  const char *name, const char *data,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Reply with the events of `topic` from now on, or after Last-Event-ID, until the client goes. */
enum MHD_Result ica_http_feed_reply(struct ica_http_feed *feed, struct ica_http_request *request,
                                    const char *topic);

/* Whether a subscriber is still authorised. `caller` dates from the stream's start. May block. */
typedef bool ica_http_may_listen(void *context, struct ica_http_caller *caller, const char *topic);

/* End the streams that `may_listen` rejects. Must not be called in a port's thread. */
void ica_http_feed_review(struct ica_http_feed *feed, ica_http_may_listen *may_listen,
                          void *context);

/* End all streams, and new ones at once. */
void ica_http_feed_end(struct ica_http_feed *feed);

/* No request may use it any more. */
void ica_http_feed_close(struct ica_http_feed *feed);

#endif
