/* SPDX-License-Identifier: Apache-2.0 */
/* The description of the API for programs (OpenAPI 3.1): api/openapi.json, with what the tables of
 * the program know put in. */
#ifndef ICA_HTTP_ROUTES_API_DOCUMENT_H
#define ICA_HTTP_ROUTES_API_DOCUMENT_H

#include <jansson.h>

#include "base/error.h"
#include "http/routes/embedded.h"
#include "http/server/server.h"

/* A JSON schema for each field of a form that is an option, by the field's name, with what counts
 * without it. NULL when memory is short. */
json_t *ica_http_options_schema(const struct ica_grouping_options *defaults);

/* Make the all-zero `*out`, whose text is owned. ICA_ENOMEM. */
enum ica_status ica_http_api_document_make(struct ica_embedded_file *out,
                                           const struct ica_http_config *config,
                                           struct ica_error *err) ICA_MUST_CHECK;

void ica_http_api_document_clear(struct ica_embedded_file *document);

#endif
