/* SPDX-License-Identifier: Apache-2.0 */
#ifndef ICA_HTTP_METRICS_METRICS_STATE_H
#define ICA_HTTP_METRICS_METRICS_STATE_H

#include "http/metrics/metrics_text.h"
#include "http/server/service.h"

/* Tell how the server is at this moment: its queues, memory, caches, and the process. */
void ica_metrics_write_state(struct ica_metrics_text *text, const struct ica_http_service *service);

#endif
