/* SPDX-License-Identifier: Apache-2.0 */
/* The OpenAPI 3.1 document: api/openapi.json, completed from the program's own tables. */
#ifndef ICA_HTTP_ROUTES_API_DOCUMENT_H
#define ICA_HTTP_ROUTES_API_DOCUMENT_H

#include <jansson.h>

#include "base/error.h"
#include "http/routes/embedded.h"
#include "http/server/config.h"

/* The JSON schema and default of each form field that is an option, keyed by field name. NULL if
 * out of memory. */
json_t *ica_http_options_schema(const struct ica_grouping_options *defaults);

/* Build the document in the all-zero `*out`, which owns the text. Fails with ICA_ENOMEM. */
enum ica_status ica_http_api_document_make(struct ica_embedded_file *out,
                                           const struct ica_http_config *config,
                                           struct ica_error *err) ICA_MUST_CHECK;

void ica_http_api_document_clear(struct ica_embedded_file *document);

#endif
