/* SPDX-License-Identifier: Apache-2.0 */
/* Counters since the server's start, for GET /metrics. Thread-safe. */
#ifndef ICA_HTTP_METRICS_METRICS_H
#define ICA_HTTP_METRICS_METRICS_H

#include <microhttpd.h>

#include "base/error.h"
#include "domain/result.h"

struct ica_http_metrics;
struct ica_http_request;
struct ica_http_route;

/* Create counters for the table `routes`, which must outlive them. Fails with ICA_ENOMEM. */
enum ica_status ica_http_metrics_open(struct ica_http_metrics **out,
                                      const struct ica_http_route *routes,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Count a finished request. `route` is NULL for static files and unknown paths. */
void ica_http_metrics_count_request(struct ica_http_metrics *metrics,
                                    const struct ica_http_route *route, unsigned status,
                                    double duration_s);

/* Count the result of a clustering run. */
void ica_http_metrics_count_result(struct ica_http_metrics *metrics,
                                   const struct ica_result *result);

/* GET /metrics, in the text format of Prometheus. */
enum MHD_Result ica_http_metrics_reply(struct ica_http_request *request);

/* Accepts NULL. */
void ica_http_metrics_close(struct ica_http_metrics *metrics);

#endif
