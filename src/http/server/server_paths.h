/* SPDX-License-Identifier: Apache-2.0 */
/* Messages name files of the server. Those names are for the log, not for clients. */
#ifndef ICA_HTTP_SERVER_SERVER_PATHS_H
#define ICA_HTTP_SERVER_SERVER_PATHS_H

#include "http/replies/reply.h"

enum ica_http_hidden {
    ICA_HTTP_HIDE_STORE, /* paths within the store of collections */
    ICA_HTTP_HIDE_ALL,   /* and every absolute path */
};

/* Copy `text` with a placeholder for each such path. Returns whether there was one. */
bool ica_http_hide_paths(const struct ica_http_service *service, enum ica_http_hidden hidden,
                         const char *text, char out[ICA_MAX_ERROR_TEXT]);

/* The same for the request's caller. Admins name folders of the server themselves, and need to know
 * what is wrong with them: from them only the store is hidden. */
bool ica_http_hide_paths_from(const struct ica_http_request *request, const char *text,
                              char out[ICA_MAX_ERROR_TEXT]);

#endif
