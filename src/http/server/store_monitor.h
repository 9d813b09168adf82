/* SPDX-License-Identifier: Apache-2.0 */
/* Measures the job queue once a second, in a thread of its own, so that probes and metrics never
 * wait for the database. Thread-safe. */
#ifndef ICA_HTTP_SERVER_STORE_MONITOR_H
#define ICA_HTTP_SERVER_STORE_MONITOR_H

#include "http/server/service.h"

struct ica_http_store_state {
    bool is_down; /* the database cannot be reached, or does not answer */
    bool are_blobs_down;
    bool has_queue; /* the last measurement succeeded */
    struct ica_queue_length queue;
};

/* Borrows `shared`, whose services have jobs. Close it even on failure: ICA_ENOMEM. */
enum ica_status ica_http_store_monitor_open(struct ica_http_store_monitor **out,
                                            struct ica_http_shared *shared,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* All zero for a server without a store. */
struct ica_http_store_state ica_http_store_state(const struct ica_http_service *service);

/* Accepts NULL. */
void ica_http_store_monitor_close(struct ica_http_store_monitor *monitor);

#endif
