/* SPDX-License-Identifier: Apache-2.0 */
/* Which web pages that are open in a user's browser may use the API.
 *
 * The option `origins` lists some, "https://photos.example.org https://example.org:8443", which may
 * use all of it, as the server's own pages do. "*" lets pages of any origin use what is not private
 * (routes.h), as they could in the proof of concept. */
#ifndef ICA_HTTP_ACCESS_SAME_ORIGIN_H
#define ICA_HTTP_ACCESS_SAME_ORIGIN_H

#include "http/replies/reply.h"

/* Whether the request comes from a non-browser client, this server's own pages or a listed origin.
 * False if the browser reports another origin (Sec-Fetch-Site, Origin), or if a loopback server is
 * addressed by a foreign host name, as in DNS rebinding. Call in the port's thread. */
bool ica_http_is_same_origin(const struct ica_http_request *request);

/* Record which origin may read the reply (CORS). Call in the port's thread, after routing. */
void ica_http_note_origin(struct ica_http_request *request);

#endif
