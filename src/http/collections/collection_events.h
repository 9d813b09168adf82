/* SPDX-License-Identifier: Apache-2.0 */
/* Telling clients what happens to collections and jobs, as server-sent events
 * (http/events/event_feed.h).
 */
#ifndef ICA_HTTP_COLLECTIONS_COLLECTION_EVENTS_H
#define ICA_HTTP_COLLECTIONS_COLLECTION_EVENTS_H

#include "http/server/service.h"

/* Tell from now on how jobs get on, each time that this is written down. */
void ica_http_jobs_listen(struct ica_http_service *service);

/* The jobs' thread will not call the service any more. */
void ica_http_jobs_leave(struct ica_http_service *service);

/* The collection has this revision now. */
void ica_http_tell_change(struct ica_http_service *service, const char *id, int64_t revision);

/* End the event streams whose key, session or role is gone. May wait. */
void ica_http_review_streams(struct ica_http_service *service);

#endif
