/* SPDX-License-Identifier: Apache-2.0 */
#ifndef ICA_HTTP_METRICS_METRICS_STATE_H
#define ICA_HTTP_METRICS_METRICS_STATE_H

#include "http/metrics/metrics_text.h"
#include "http/server/service.h"

/* Write the current state of the server's queues, memory, caches and process. */
void ica_metrics_write_state(struct ica_metrics_text *text, const struct ica_http_service *service);

#endif
