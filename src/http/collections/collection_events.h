/* SPDX-License-Identifier: Apache-2.0 */
/* The event streams of collections and jobs (http/events/event_feed.h). */
#ifndef ICA_HTTP_COLLECTIONS_COLLECTION_EVENTS_H
#define ICA_HTTP_COLLECTIONS_COLLECTION_EVENTS_H

#include "http/server/service.h"

/* End the event streams whose key, session or role is gone. May wait. */
void ica_http_review_streams(struct ica_http_service *service);

#endif
