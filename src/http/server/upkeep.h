/* SPDX-License-Identifier: Apache-2.0 */
/* The housekeeping thread. It runs periodic callbacks ("reminders") every second, and performs the
 * lingering close of connections that were answered before their request was read. */
#ifndef ICA_HTTP_SERVER_UPKEEP_H
#define ICA_HTTP_SERVER_UPKEEP_H

#include <sys/queue.h>

#include "base/error.h"

struct ica_http_upkeep;

/* A periodic callback. The caller owns it and keeps it alive until it is stopped. */
struct ica_http_reminder {
    void (*call)(void *context); /* must not block or stop the reminder */
    void *context;
    LIST_ENTRY(ica_http_reminder) link; /* internal */
};

/* Fails with ICA_ENOMEM, also if the thread cannot be created. */
enum ica_status ica_http_upkeep_open(struct ica_http_upkeep **out,
                                     struct ica_error *err) ICA_MUST_CHECK;

void ica_http_upkeep_start(struct ica_http_upkeep *upkeep, struct ica_http_reminder *reminder);

/* The callback is not called again after this returns. */
void ica_http_upkeep_stop(struct ica_http_upkeep *upkeep, struct ica_http_reminder *reminder);

/* Lingering close, for a reply sent before the request was fully read. After a plain close, the
 * kernel would answer further data with a reset and the client might miss the reply. So shut down
 * the sending side and keep reading briefly. The caller still owns `socket`. */
void ica_http_upkeep_linger(struct ica_http_upkeep *upkeep, int socket);

void ica_http_upkeep_close(struct ica_http_upkeep *upkeep);

#endif
