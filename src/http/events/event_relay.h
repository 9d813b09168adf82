/* SPDX-License-Identifier: Apache-2.0 */
/* Copies the store's event log into this server's feed, in a thread of its own, so that clients
 * hear of the work of all processes. */
#ifndef ICA_HTTP_EVENTS_EVENT_RELAY_H
#define ICA_HTTP_EVENTS_EVENT_RELAY_H

#include "http/server/service.h"

/* Borrows `shared` and `log`. Close it even on failure: ICA_ENOMEM. */
enum ica_status ica_http_relay_open(struct ica_http_relay **out, struct ica_http_shared *shared,
                                    struct ica_event_log *log,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Relay all events committed so far. May block. */
void ica_http_relay_sync(struct ica_http_relay *relay);

/* Accepts NULL. */
void ica_http_relay_close(struct ica_http_relay *relay);

#endif
