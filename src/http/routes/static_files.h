/* SPDX-License-Identifier: Apache-2.0 */
/* Serves the web client and the API documentation from files embedded in the program. */
#ifndef ICA_HTTP_ROUTES_STATIC_FILES_H
#define ICA_HTTP_ROUTES_STATIC_FILES_H

#include "http/replies/reply.h"
#include "http/routes/embedded.h"

/* The file at `path`, or NULL. Covers /openapi.json, /docs and below, and, if `has_web_client`, the
 * web client's files, with "/" as index.html. */
const struct ica_embedded_file *ica_static_file_find(const struct ica_http_service *service,
                                                     const char *path, bool has_web_client);

/* Reply with the file, or with 304 if the client has it already. */
enum MHD_Result ica_static_file_reply(struct ica_http_request *request,
                                      const struct ica_embedded_file *file);

#endif
