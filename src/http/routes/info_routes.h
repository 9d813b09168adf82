/* SPDX-License-Identifier: Apache-2.0 */
/* Server information and health checks. */
#ifndef ICA_HTTP_ROUTES_INFO_ROUTES_H
#define ICA_HTTP_ROUTES_INFO_ROUTES_H

#include "http/replies/reply.h"

enum MHD_Result ica_http_info_reply(struct ica_http_request *request);

/* GET /health: whether the last run that reached the model succeeded. */
enum MHD_Result ica_http_health_reply(struct ica_http_request *request);

/* GET /livez: the process responds. GET /readyz: it is healthy and accepts requests. */
enum MHD_Result ica_http_live_reply(struct ica_http_request *request);
enum MHD_Result ica_http_ready_reply(struct ica_http_request *request);

#endif
