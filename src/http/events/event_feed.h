/* SPDX-License-Identifier: Apache-2.0 */
/* What happens in the server, as server-sent events for any number of clients: "job 7 is done". The
 * last events are kept, so that a client whose connection broke goes on after the one that it names
 * in Last-Event-ID. No thread waits for a client: each reads from the same list when it can.
 *
 * Who wants to know how things are opens the stream first, and asks then. A client that missed
 * events which are not kept any more gets one called "missed", and has to ask again. Ids are those
 * of the store's event log (event_relay.h), so they hold on every server and over a restart. */
#ifndef ICA_HTTP_EVENTS_EVENT_FEED_H
#define ICA_HTTP_EVENTS_EVENT_FEED_H

#include "http/replies/reply.h"
#include "http/server/upkeep.h"
#include "ports/clock.h"

#define ICA_MAX_FEED_EVENTS ((size_t)1000)     /* that are kept */
#define ICA_MAX_FEED_BYTES  ((size_t)4 << 20)  /* of them together */
#define ICA_MAX_FEED_EVENT  ((size_t)64 << 10) /* bytes of one */
#define ICA_MAX_FEED_TOPIC  128                /* with its end */

struct ica_http_feed;

/* Borrows upkeep and clock. ICA_ENOMEM. */
enum ica_status ica_http_feed_open(struct ica_http_feed **out, struct ica_http_upkeep *upkeep,
                                   struct ica_clock *clock, struct ica_error *err) ICA_MUST_CHECK;

/* Send an event to all who listen to `topic`, "jobs/7". Ids ascend; after a gap, or a failure,
 * clients get "missed". `data` is a line of JSON without its end. From any thread; never waits.
 * ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_http_feed_add(struct ica_http_feed *feed, uint64_t id, const char *topic,
                                  const char *name, const char *data,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Reply with the events of `topic` from now on, or after Last-Event-ID, until the client goes. */
enum MHD_Result ica_http_feed_reply(struct ica_http_feed *feed, struct ica_http_request *request,
                                    const char *topic);

/* Whether a caller, as it was when its stream began, may go on listening. It may wait. */
typedef bool ica_http_may_listen(void *context, struct ica_http_caller *caller, const char *topic);

/* End the streams of those who may not. From any thread but a port's. */
void ica_http_feed_review(struct ica_http_feed *feed, ica_http_may_listen *may_listen,
                          void *context);

/* End all streams, and new ones at once. */
void ica_http_feed_end(struct ica_http_feed *feed);

/* No request may use it any more. */
void ica_http_feed_close(struct ica_http_feed *feed);

#endif
