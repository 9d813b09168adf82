/* SPDX-License-Identifier: Apache-2.0 */
/* Redacts the server's file paths from error messages. They belong in the log, not in replies. */
#ifndef ICA_HTTP_SERVER_SERVER_PATHS_H
#define ICA_HTTP_SERVER_SERVER_PATHS_H

#include "http/replies/reply.h"

enum ica_http_hidden {
    ICA_HTTP_HIDE_STORE, /* paths within the store of collections */
    ICA_HTTP_HIDE_ALL,   /* also every absolute path */
};

/* Copy `text` with a placeholder for each hidden path. Returns whether any was replaced. */
bool ica_http_hide_paths(const struct ica_http_service *service, enum ica_http_hidden hidden,
                         const char *text, char out[ICA_MAX_ERROR_TEXT]);

/* Redact according to the caller's rights. For admins only the store is hidden: they name server
 * folders themselves and need to know what is wrong with them. */
bool ica_http_hide_paths_from(const struct ica_http_request *request, const char *text,
                              char out[ICA_MAX_ERROR_TEXT]);

#endif
