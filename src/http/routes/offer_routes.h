/* SPDX-License-Identifier: Apache-2.0 */
/* Offers: models that the running server can install or switch to. Covers their entries in GET
 * /v1/models, /v1/models/{name}/use and /v1/models/{name}/install. */
#ifndef ICA_HTTP_ROUTES_OFFER_ROUTES_H
#define ICA_HTTP_ROUTES_OFFER_ROUTES_H

#include <jansson.h>

#include "http/replies/reply.h"

/* Add the members "offered" and "change" to the reply object `models`, if the caller may change the
 * model. False if out of memory. */
bool ica_http_add_offers(const struct ica_http_request *request, json_t *models);

enum MHD_Result ica_http_model_use_reply(struct ica_http_request *request);

enum MHD_Result ica_http_model_install_reply(struct ica_http_request *request);

enum MHD_Result ica_http_model_leave_reply(struct ica_http_request *request);

#endif
