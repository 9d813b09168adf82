/* SPDX-License-Identifier: Apache-2.0 */
/* Periodic housekeeping in one thread: connections that were answered before their request was read
 * are given time to notice, and who asks for it is called every second. */
#ifndef ICA_HTTP_SERVER_UPKEEP_H
#define ICA_HTTP_SERVER_UPKEEP_H

#include "base/error.h"

struct ica_http_upkeep;

/* Memory of the caller's, while it is called. */
struct ica_http_reminder {
    void (*call)(void *context); /* must not wait, nor stop the reminder */
    void *context;
    struct ica_http_reminder *next; /* the upkeep's own */
    struct ica_http_reminder *previous;
};

/* ICA_ENOMEM, also when the system gives no thread. */
enum ica_status ica_http_upkeep_open(struct ica_http_upkeep **out,
                                     struct ica_error *err) ICA_MUST_CHECK;

void ica_http_upkeep_start(struct ica_http_upkeep *upkeep, struct ica_http_reminder *reminder);

/* It is not called any more when this returns. */
void ica_http_upkeep_stop(struct ica_http_upkeep *upkeep, struct ica_http_reminder *reminder);

/* The reply went out before the request was read, and the connection of `socket` is about to be
 * closed. Its system would answer the rest of the request with a reset, and the client might never
 * see the reply. So end our side, and read on for a moment. `socket` stays the caller's. */
void ica_http_upkeep_linger(struct ica_http_upkeep *upkeep, int socket);

void ica_http_upkeep_close(struct ica_http_upkeep *upkeep);

#endif
