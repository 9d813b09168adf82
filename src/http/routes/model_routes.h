/* SPDX-License-Identifier: Apache-2.0 */
/* GET /v1/models and /v1/models/{name}: the models that a request may choose from. */
#ifndef ICA_HTTP_ROUTES_MODEL_ROUTES_H
#define ICA_HTTP_ROUTES_MODEL_ROUTES_H

#include <jansson.h>

#include "http/replies/reply.h"

/* The JSON that identifies a model in replies. A new reference; NULL if out of memory. */
json_t *ica_http_model_json(const struct ica_model *model);

enum MHD_Result ica_http_models_reply(struct ica_http_request *request);

enum MHD_Result ica_http_model_reply(struct ica_http_request *request);

#endif
